"""Lists what is public today, page by page. The export, its search and the office's task all use `SOURCES`."""

import json
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass
from datetime import date
from functools import partial
from hashlib import sha256
from typing import NamedTuple

from django.db.models import Model, Q
from django.forms import model_to_dict
from django.urls import reverse

from councils.letters.queries import published as published_opinions
from councils.minutes import editions
from councils.minutes.search_minutes import public_texts
from councils.models import CorrectionStatus, MinutesCorrection
from councils.models.minutes import HEADINGS
from disclosures.cases.sheets.request_form import REQUEST_FORM
from nerima_core.common import municipality
from nerima_core.history.result_cache import ResultCache
from nerima_core.printing.models import SheetLayout
from nerima_privacy.public import activities, assessments, incidents, meetings, opinions, papers, request_guide
from nerima_privacy.public.annual import issued_reports
from nerima_privacy.public.councils import published_minutes
from nerima_privacy.public.models import SynonymList
from nerima_privacy.public.registers import REGISTERS, Register
from nerima_privacy.public.searching import GUIDE_WORDS
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.topics import MINUTES_WORDS
from nerima_privacy.public.yearly import issued_tables
from nerima_privacy.reports.models import Erratum
from registry.activities.models import CustomField


@dataclass(frozen=True)
class Item:
    """One public page with its PDF and data, or a part shared by many pages if its URL contains "#".

    texts      the text that the search matches; an item without any is not searchable
    facts      everything else on the page that can change
    is_urgent  whether the site must be updated at once when the item is new or changed
    leads      a query that contains one of these words finds the item
    kind       a register entry's kind, for search words that stand for the whole kind (`public.topics`)
    summary    shown under a title that says too little
    edition    the first day of an entry's version; a change (変更) moves it and a correction (訂正) does not
    """

    url: str
    label: str
    title: str
    texts: Sequence[str] = ()
    facts: object = None
    where: str = ""
    is_urgent: bool = False
    leads: Sequence[str] = ()
    kind: str = ""
    summary: str = ""
    edition: date | None = None


class PageSummary(NamedTuple):
    """The summary of a public page that an export stores, with a digest of its content to detect changes."""

    label: str
    title: str
    digest: str
    is_urgent: bool


def _entries(register: Register, setting: Setting) -> Iterator[Item]:
    rows = list(register.rows(setting, setting.today))
    updated = register.updated(rows, setting)
    for entry in register.entries(rows, setting):
        yield Item(
            entry.ref.url,
            str(register.label),
            entry.ref.title,
            texts=entry.texts,
            facts=[register.code, entry.withheld, entry.published_on, updated.get(entry.ref.key)],
            where=f"{entry.organ}　{entry.section}",
            is_urgent=register.kind == incidents.KIND or bool(entry.withheld),
            kind=register.kind,
            summary=entry.values.get("content", ""),
            edition=entry.valid_from,
        )


def _minutes(setting: Setting) -> Iterator[Item]:
    rows = editions.as_published(published_minutes())
    texts = public_texts(rows)
    corrections = MinutesCorrection.objects.filter(status=CorrectionStatus.PUBLISHED).order_by("pk")
    notes = list(corrections.values_list("minutes", "corrected_on", "note"))
    for row in rows:
        said = [text for line in texts[row.pk] for text in line]
        yield Item(
            reverse("public_minutes", args=[row.meeting.token]),
            "審議会の会議要録",
            row.title,
            texts=[row.title, *MINUTES_WORDS, *said],
            facts=[[getattr(row, name) for name in HEADINGS], [note[1:] for note in notes if note[0] == row.pk]],
            where=row.when,
        )


def _meetings(setting: Setting) -> Iterator[Item]:
    if not setting.has_announcements:
        return
    for url, contents in meetings.announced():
        yield Item(url, meetings.LABEL, contents.title, facts=asdict(contents), is_urgent=True)


def _opinions(setting: Setting) -> Iterator[Item]:
    for opinion in published_opinions():
        title = opinions.title_of(opinion)
        texts = [title, *opinions.texts_of(opinion).values()]
        yield Item(
            opinions.url_of(opinion),
            opinions.LABEL,
            title,
            texts,
            opinion.clearance,
            opinions.format_opinion_date(opinion.answered_on, opinion.paper_day),
        )


def _reports(setting: Setting) -> Iterator[Item]:
    lines = list(Erratum.objects.filter(withdrawn_on=None).values_list("report", "place", "wrong", "right", "note"))
    for report in issued_reports(setting).defer("printed"):
        errata = [line[1:] for line in lines if line[0] == report.pk]
        yield Item(reverse("public_report", args=[report.fiscal_year]), "運用状況", str(report), [str(report)], errata)


def _incident_tables(setting: Setting) -> Iterator[Item]:
    for table in issued_tables():
        url, facts = reverse("public_incident_year", args=[table.fiscal_year]), [table.printed, table.note]
        yield Item(url, "事故の年度別一覧", str(table), [str(table)], [*facts, table.issued_on])


def _assessments(setting: Setting) -> Iterator[Item]:
    if found := assessments.entries(setting):
        texts, title = ["マイナンバー 意見募集 評価書", *(one["name"] for one in found)], assessments.TITLE
        yield Item(reverse("public_assessments"), title, title, [title, *texts], found, is_urgent=True)


def _guide(setting: Setting) -> Iterator[Item]:
    title, facts = "開示等の請求の手続", [request_guide.steps(setting.today), setting.hours]
    yield Item(reverse("public_request_guide"), "手続の案内", title, [title], facts, leads=GUIDE_WORDS)


def _shared_parts(setting: Setting) -> Iterator[Item]:
    """Yield the items for content shared by many public pages, such as the contact details and the PDF layouts.

    Each public field of the activity register (業務登録) is a separate item, so that hiding a field counts as a
    removal.
    """
    front, label, town = reverse("public_front"), "各ページの共通部分", municipality.current()
    names = ("licence", "licence_url", "contact", "request_url", "postal_guide", "notice", "keeps_names")
    chosen = [getattr(setting.policy, name, "") or "" for name in names]
    links = [setting.public_url, setting.accessibility_url, setting.contact_url]
    facts = [town.name, town.address, town.telephone, town.office, chosen, links]
    yield Item(f"{front}#frame", label, "名称、問合せ先、注記、利用条件", facts=facts)
    yield Item(f"{front}#synonyms", label, "言い換え辞書", facts=SynonymList.current().text)
    codes = Q(code__in=papers.PRINTED.values()) | Q(code__startswith=REQUEST_FORM)
    layouts = SheetLayout.objects.as_of(setting.today).filter(codes).order_by("code")
    yield Item(f"{front}#layouts", label, "PDFの様式", facts=[one.as_mapping() for one in layouts])
    for field in activities.fields(setting):
        yield Item(f"{front}#{field.key}", "業務登録簿の項目", field.page_label or field.label)
    for custom in setting.custom_fields_of(CustomField.Register.FILE):
        yield Item(f"{front}#{custom.name}", "個人情報ファイル簿の項目", custom.label)


Source = Callable[[Setting], Iterable[Item]]
PUBLICATIONS: list[Source] = [
    *(partial(_entries, register) for register in REGISTERS.values()),
    _minutes,
    _meetings,
    _opinions,
    _reports,
    _incident_tables,
    _assessments,
]
SOURCES: list[Source] = [_guide, *PUBLICATIONS, _shared_parts]
_LISTED: ResultCache[dict[str, PageSummary]] = ResultCache()


def listing(setting: Setting, sources: Iterable[Source] = SOURCES) -> dict[str, PageSummary]:
    """Return a dict from URL to the summary of each public page. Each source is cached until its tables are written."""
    state = memo_key(setting)
    trail: dict[int, object] = {}
    parts = (_LISTED.get((source, state), partial(_listed, source, setting), trail) for source in sources)
    return {url: listed for part in parts for url, listed in part.items()}


def memo_key(setting: Setting) -> Hashable:
    """Return a cache key for what a public page depends on besides its queries: `setting` and the municipality's
    settings.
    """
    return _digest(asdict(setting)), municipality.last_read()


def _listed(source: Source, setting: Setting) -> dict[str, PageSummary]:
    return {
        item.url: PageSummary(item.label, item.title, _digest([item.title, item.texts, item.facts]), item.is_urgent)
        for item in source(setting)
    }


def _digest(facts: object) -> str:
    return sha256(json.dumps(facts, default=_plain, sort_keys=True).encode()).hexdigest()[:20]


def _plain(value: object) -> object:
    return model_to_dict(value) if isinstance(value, Model) else str(value)
