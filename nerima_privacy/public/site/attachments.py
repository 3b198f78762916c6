"""Builds the ZIP's `attachments/` folder: all published content as documents, for a CMS that cannot host pages."""

from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath
from typing import NamedTuple

from django.template.loader import render_to_string
from django.urls import reverse

from disclosures.cases.sheets.request_form import blank_forms, title_of
from nerima_core.printing import glyphs, pdf, pdf_cache
from nerima_privacy.public import assessments
from nerima_privacy.public.registers import KINDS
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.site.catalog import PageSummary
from nerima_privacy.public.site.middleware import ROOT

FOLDER = "attachments"
CONTENTS = f"{FOLDER}/contents.xlsx"
HEADINGS = ["ファイル名", "種類", "名称"]
_DOCUMENTS = {".pdf", ".docx", ".xlsx"}


class Attachment(NamedTuple):
    """One row in the index of the attachments folder: a file's name, kind and title."""

    name: str
    label: str
    title: str


def documents_to_copy(
    names: list[str], pages: Mapping[str, PageSummary], setting: Setting
) -> Iterator[tuple[str, Attachment]]:
    """Yield (name in the ZIP, Attachment) for each document among `names` that belongs to one of the public `pages`.

    The documents of single register entries are skipped, because each register's combined document has them.
    """
    entries = assessments.entries(setting)
    titles = {url: f"{entry['name']}　{label}" for entry in entries for url, label in entry["files"]}
    for route in ("public_request_form_pdf", "public_request_form_word"):
        titles |= {reverse(route, args=[kind]): title_of(kind) for kind in blank_forms(setting.today)}
    for name in names:
        path = PurePosixPath(name)
        page = pages.get(f"{ROOT}{path.with_suffix('')}/") or pages.get(f"{ROOT}{path.parent}/")
        if page and path.suffix in _DOCUMENTS and path.parts[0] not in KINDS:
            yield name, Attachment("-".join(path.parts), page.label, titles.get(ROOT + name, page.title))


def assessment_notice(setting: Setting) -> bytes | None:
    """Return a PDF of the public assessments page's text, or None if no assessment is public.

    It has what accompanies the reports (評価書), such as the deadline and the address for comments.
    """
    entries = assessments.entries(setting)
    if not entries:
        return None
    context = {"title": assessments.TITLE, "entries": entries}
    fragment = glyphs.substitute(render_to_string("public/_sheet_assessments.html", context))
    return pdf_cache.get_or_render([fragment], lambda: pdf.render([fragment], title=assessments.TITLE))
