"""Words the sections of a paper (資料) that say what the sheets (記録票) of its proposal say."""

from collections.abc import Callable, Mapping, Sequence

from nerima_core.common.row_fields import date_in
from nerima_core.common.values import counts
from nerima_core.common.wareki import format_date
from nerima_core.common.wareki.formats import format_month
from nerima_core.common.wareki.partial import PartialDate, Precision
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.paste_cleanup import clean
from registry.activities.kinds import ItemKind
from registry.records.models import Proposal, RecordVersion, UseForm
from registry.records.models.parts import GROUND_CODES, WithGrounds
from registry.records.papers.layouts import first_texts
from registry.records.papers.measure_texts import measure_texts
from registry.records.sheets.kinds import PROVISION, kind_of
from registry.records.sheets.values import written

type DateWriter = Callable[[PartialDate], str]

_START = ("changed_on", "linked_on", "period_from", "continues_from")
# Maps a section's key to the fields that may supply its text. The first one that a sheet has filled in is used.
_FIELDS = {
    "name": ("subject", "activity_name"),
    "purpose": ("purpose",),
    "outline": ("purpose",),
    "content": ("work",),
    "providing": ("providing_department_name",),
    "form": ("linkage_form",),
    "media": ("media",),
    "items": ("items",),
    "start": _START,
    "period": _START,
    "applied_on": ("applied_on", *_START),
}
# The paper for an out-of-purpose use also serves a provision, in which the department is the provider.
_PROVISION_FIELDS = _FIELDS | {"using": ("partner_name",), "providing": ("department_name",)}
# Layouts ending in "-sheet" need the activity's name instead of the subject, and the reason without its legal ground.
_SHEET_FIELDS = {"name": ("activity_name",), "reason": ("purpose",)}
_FOLLOWING = {*_PROVISION_FIELDS, *_SHEET_FIELDS, "partner", "method"}


def sheet_texts(layout: SheetLayout, proposal: Proposal, records: Sequence[RecordVersion]) -> dict[str, str]:
    """Return, by key, the text of each section in which the proposal or its `records` (記録票) have a say.

    A section for which they have nothing yet gets the layout's first words.
    """
    texts = first_texts(layout.wording, proposal)
    found = {}
    for section in layout.wording["sections"]:
        key = section["key"]
        if not section.get("default") and (key in _FOLLOWING or section.get("fill")):
            write = _month_text if section["heading"].endswith("年月") else written
            found[key] = text_from_sheets(key, section.get("starter", ""), layout.code, records, write) or texts[key]
    own_sheets = [record for record in records if kind_of(record).code in layout.code]
    found |= measure_texts(layout.wording, texts, own_sheets)
    return {key: clean(text) for key, text in found.items()}


def _month_text(day: PartialDate) -> str:
    """Return the date without its day, such as 令和5年3月予定. A less precise date is written as on its sheet."""
    if day.start is None or day.basis != Precision.DAY:
        return written(day)
    return format_month(day.start) + day.qualifier


def text_from_sheets(
    key: str, starter: str, layout_code: str, records: Sequence[RecordVersion], write: DateWriter = written
) -> str:
    """Return the text of a meeting paper's section `key`, taken from the proposal's `records` (記録票).

    The text is put under the headings in `starter`. Returns "" if the records have nothing that fits those headings.
    `write` formats the start date or period.
    """
    kinds = ("out-of-purpose", "provision") if "criterion" in layout_code else layout_code
    sheets = [one for one in records if kind_of(one).code in kinds]
    headings = [line for line in starter.splitlines() if line.strip() not in ("", "(1)")]
    fields = _PROVISION_FIELDS if all(kind_of(one) is PROVISION for one in sheets) else _FIELDS
    parts = [_first_filled_values(sheets, fields.get(key, ()))]
    if key == "items" and "linkage" in layout_code:
        parts = [_first_filled_values(sheets, ["provided_items"]), _first_filled_values(sheets, ["received_items"])]
        headings = headings or ["【送信する項目】", "【受信する項目】"]
    elif key == "items" and "criterion" in layout_code:
        used = (_items_used(one) for one in sheets if isinstance(one, WithGrounds))
        parts = ["\n".join(dict.fromkeys(filter(None, used)))]
    elif key == "reason" and "criterion" in layout_code and not starter:
        parts = ["\n".join(dict.fromkeys(line for sheet in sheets for line in _reason_lines(sheet) if line))]
    elif key == "outline":
        parts = ["\n".join(filter(None, [parts[0], _volume_sentence(sheets)]))]
    elif key == "method":
        parts = ["\n".join(dict.fromkeys(filter(None, map(_use_forms, sheets))))]
    elif key == "partner":
        partners = (
            f"{_first_filled_values([sheet], ['partner_name'])}\n{_first_filled_values([sheet], ['partner_address'])}"
            for sheet in sheets
        )
        parts = ["\n".join(dict.fromkeys(partner.strip() for partner in partners))]
    elif key in _SHEET_FIELDS and layout_code.endswith("-sheet"):
        parts = [_first_filled_values(sheets, _SHEET_FIELDS[key])]
    elif key in ("start", "period", "applied_on"):
        days = (_dates_text(sheet, key, write) for sheet in sheets)
        parts = ["\n".join(dict.fromkeys(filter(None, days)))]
    if not any(parts) or len(headings) not in (0, len(parts)):
        return ""
    return "\n".join(f"{heading}\n{part}" for heading, part in zip(headings, parts, strict=False)) or parts[0]


def _volume_sentence(sheets: Sequence[RecordVersion]) -> str:
    """Return a sentence with the sheets' count (件数・人数), or "" unless it is known and they agree on it."""
    volumes = {getattr(sheet, "volume", "").strip().removesuffix("。") for sheet in sheets}
    volume = volumes.pop() if len(volumes) == 1 else ""
    return f"対象は、{volume}である。" if volume and volume not in counts.UNKNOWN else ""


def _dates_text(sheet: RecordVersion, key: str, write: DateWriter) -> str:
    """Return a record's (記録票) start date or period as text for a meeting paper's section `key`.

    For a version that ends the record (終了), return the end date: its other dates are copied from the version that it
    ends, and alone would read as a plan.
    """
    if sheet.ends_on:
        return f"{format_date(sheet.ends_on)}で終了"
    first = _first_filled_values([sheet], _FIELDS[key], write)
    last = _first_filled_values([sheet], ["linked_until", "period_to"], write)
    if key == "period" and first and last:
        return f"{first.removesuffix('から')}から{last.removesuffix('まで')}まで"
    return first


def _items_used(sheet: WithGrounds) -> str:
    """Return the personal data items that a record (記録票) lists, or else its kinds of data (記録の種別).

    The record of an out-of-purpose use lists only the kinds.
    """
    kinds = [ItemKind(code).short for code in sheet.kinds if code != ItemKind.OTHER]
    return getattr(sheet, "items", "") or "、".join(filter(None, [*kinds, sheet.kinds_other]))


def _reason_lines(sheet: RecordVersion) -> list[str]:
    """Return the lines that say why a record's data is used or provided: its purpose, reason, grounds and documents."""
    if not isinstance(sheet, WithGrounds):
        return []
    grounds = [GROUND_CODES["grounds"].get(code, code) for code in sheet.grounds]
    cited = [*grounds, sheet.ground_law, *map(_citation, sheet.ground_documents)]
    listed = [f"・{line}" for line in cited if line]
    return [sheet.purpose, sheet.ground_reason, "【根拠】" if listed else "", *listed]


def _citation(document: Mapping[str, str]) -> str:
    """Return a document as it is cited, such as 令和2年11月20日付 子母発1120第1号 厚生労働省「…について」."""
    day = written(date_in(document, "dated"))
    source = " ".join(filter(None, [day and f"{day}付", document.get("number"), document.get("issued_by")]))
    return f"{source}「{document['subject']}」{document.get('article', '')}"


def _use_forms(sheet: RecordVersion) -> str:
    if not isinstance(sheet, WithGrounds):
        return ""
    forms = [UseForm(code).label for code in sheet.use_forms if code != UseForm.OTHER]
    return "、".join(filter(None, [*forms, sheet.use_forms_other]))


def _first_filled_values(sheets: Sequence[RecordVersion], fields: Sequence[str], write: DateWriter = written) -> str:
    values = (next(filter(None, (getattr(sheet, name, "") for name in fields)), "") for sheet in sheets)
    return "\n".join(dict.fromkeys(value if isinstance(value, str) else write(value) for value in values if value))
