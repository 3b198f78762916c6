"""個人情報ファイル簿（単票）: its boxes, in the order of the standard form (domain.md §3.2)."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import Q

from nerima_core.common import regime
from nerima_core.exchange.batches import Batch
from nerima_core.printing import status_mark
from nerima_core.printing.cells import Filler, Values
from nerima_core.printing.sheets import Sheet
from registry.activities.custom_fields import sheets as custom_sheets
from registry.file_register.kinds import FileKind, WithheldPart
from registry.file_register.models import PersonalFileVersion

CODE = "file-entry"
TITLE = "個人情報ファイル簿（単票）"
TEMPLATE = "file_register/_sheet_file_entry.html"
# The register begins with the law; a version that lasts into that time prints as it stands since then.
FIRST_DAY = regime.FILE_TABLE[0].first

ROWS = (
    "name", "organ_name", "section_name", "purpose", "items", "scope", "collection_method", "sensitive",
    "ordinance_sensitive", "recipients", "request_office", "special_procedure", "kind", "invites_proposals",
    "proposal_office", "anonymised_summary", "anonymised_office", "anonymised_period", "remarks",
)  # fmt: skip


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: the names in ROWS, each a text, but `kind` and `twin` (令第21条第7項), which are lists of the codes in the
    layout's option lists. With `baseline` (the same keys) what differs from it is marked.
    """
    form = Filler(values, layout, baseline)
    rows = [form.option_row(key) if key == "kind" else form.text_row(key) for key in ROWS]
    custom = values.get(custom_sheets.KEY, [])
    rows += custom_sheets.rows([box for box in custom if box.is_public], blank="―")
    # Residents may read the 単票 itself at the counter, so what is not public goes on a page of its own.
    internal_rows = custom_sheets.rows([box for box in custom if not box.is_public and box.text])
    twin = form.option_row("twin", inline=True)
    after_kind = ROWS.index("kind") + 1
    internal_cells = custom_sheets.rows([custom_sheets.with_internal_mark(box) for box in custom if not box.is_public])
    cells = [*rows[:after_kind], twin, *rows[after_kind:], *internal_cells]
    return {"sheet": form.heading(), "rows": rows, "twin": twin, "internal_rows": internal_rows, "cells": cells}


def values(version: PersonalFileVersion) -> Mapping[str, Any]:
    """The values of a 単票 as it is published: what 法第75条第3項 leaves out is left out here too."""
    texts = {name: getattr(version, name) for name in ROWS if name not in _DERIVED}
    hidden = set(version.withheld_parts)
    if WithheldPart.ITEMS in hidden:
        texts["items"] = version.published_items
    for part in hidden & {WithheldPart.COLLECTION, WithheldPart.RECIPIENTS}:
        texts[part] = ""
    twin = version.has_manual_twin if version.kind == FileKind.COMPUTER else None
    return texts | {
        "sensitive": {None: "", True: "含む", False: "含まない"}[version.has_sensitive],
        "ordinance_sensitive": "含む" if version.has_ordinance_sensitive else "含まない",
        "kind": [version.kind] if version.kind else [],
        "twin": {None: [], True: ["yes"], False: ["no"]}[twin],
        "invites_proposals": {None: "", True: "該当", False: "非該当"}[version.invites_proposals],
    }


_DERIVED = frozenset({"sensitive", "ordinance_sensitive", "kind", "invites_proposals"})


def form_date(version: PersonalFileVersion) -> date | None:
    """The day that chooses the layout: the version's first day under the law."""
    return max(version.valid_from, FIRST_DAY) if version.valid_from else None


def has_sheet(version: PersonalFileVersion) -> bool:
    """Whether the version lasts into the time of the 単票; one that ended before has the old registration only."""
    return version.valid_to is None or version.valid_to > FIRST_DAY


def _standing(version: PersonalFileVersion, day: date) -> str:
    state = "公表した内容の控え" if version.is_published_copy else version.printed_state
    return status_mark.mark(version, day, state)


BATCH = Batch(
    code="file-entries",
    sheet=CODE,
    title=TITLE,
    headings=("", "個人情報ファイルの名称"),
    action="print_file_entry",
    number=lambda version: "",
    name=lambda version: version.name,
    place=lambda version: version.department.full_name,
    related=["department__parent"],
)


_LASTING = Q(valid_to__isnull=True) | Q(valid_to__gt=FIRST_DAY)
SHEET = Sheet(
    code=CODE,
    title=TITLE,
    template=TEMPLATE,
    queryset=lambda: PersonalFileVersion.objects.filter(_LASTING).order_by("pk"),
    values=lambda version: {**values(version), **custom_sheets.sheet_values(version)},
    complete=custom_sheets.complete,
    context=context,
    form_date=form_date,
    label=lambda version: f"{version.section_name} {version.name}".strip(),
    standing=_standing,
)
