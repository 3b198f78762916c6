"""Generates the summary page of a proposal's meeting paper. The proposal's record sheets follow it in the packet."""

from collections.abc import Iterator, Sequence

from django.db.models import TextField

from councils.agenda.agenda import fullwidth
from councils.models import MeetingPaper
from nerima_core.common.wareki import format_date
from nerima_core.printing.text_diff import IGNORES_MOVES, added_items, removed_items
from registry.records.models import RecordVersion
from registry.records.models.grounds import SensitiveData
from registry.records.papers.changed_sheets import reason_of
from registry.records.register.superseded import filed_against
from registry.records.review.comparing import text_of
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.values import written

COMPANY_LISTS = ("subcontracts", "onward_partners")


def has_summary(paper: MeetingPaper) -> bool:
    """Return whether a meeting paper on a department's proposal gets a generated summary page.

    Only the proposal's main paper (`is_from_filing`) can. If the department wrote it, it needs one only if it has a
    supplementary note (補足), the council is asked a specific question (論点), or a record is being changed.
    """
    if not paper.is_from_filing:
        return False
    if paper.is_generated or paper.addition or paper.item.point:
        return True
    return any(record.is_change for record in _records(paper))


def summary_text(paper: MeetingPaper) -> str:
    """Return the text of the meeting paper's summary page, in the markup of `printing.prose`."""
    sections = []
    if paper.item.point:
        sections.append(("諮問する論点", paper.item.point))
    for record in _records(paper):
        sections.append((f"{kind_of(record).short}の{record.event}", _facts(record, paper)))
    if paper.addition.strip():
        sections.append(("補足", paper.addition))
    return "\n".join(f"{fullwidth(number)}　{heading}\n{text}" for number, (heading, text) in enumerate(sections, 1))


def _records(paper: MeetingPaper) -> Sequence[RecordVersion]:
    proposal = paper.item.proposal
    return proposal.records() if proposal else []


def _facts(record: RecordVersion, paper: MeetingPaper) -> str:
    facts = {
        "業務": record.activity_name,
        "件名": getattr(record, "subject", ""),
        "相手方": getattr(record, "partner_name", ""),
        "情報を提供する課": getattr(record, "providing_department_name", ""),
        "目的": record.purpose,
        f"{record.event}の時期": _effective_date_text(record),
        f"{record.event}の理由": reason_of(record),
    }
    is_change = record.is_change and not record.is_end
    unmarked = ""
    if is_change and paper.lists_changes and (before := filed_against(record)):
        for label, added, removed in _changed_items(before, record):
            facts[f"「{label}」に追加"] = "、".join(added)
            facts[f"「{label}」から削除"] = "、".join(removed)
            if removed:
                unmarked = "（削除した項目を除く。）"
        facts |= _changed_categories(before, record)
    lines = [f"・{label}：{text.strip()}" for label, text in facts.items() if text.strip()]
    if is_change:
        lines.append(f"※変更箇所{unmarked}は、{kind_of(record).label}に太字と下線で示します。")
    return "\n".join(lines)


def _changed_items(before: RecordVersion, record: RecordVersion) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield (field label, added items, removed items) for each company list or text field of a changed record.

    The printed record (記録票) does not mark removals. Additions are listed too, since removals alone would read as the
    whole change.
    """
    kind = kind_of(record)
    for name in kind.editable:
        if name in COMPANY_LISTS:
            yield kind.label_of(name), _new_companies(record, before, name), _new_companies(before, record, name)
        elif type(record._meta.get_field(name)) is TextField:
            text = text_of(record, name)
            former = text_of(before, name)
            added = added_items(text, former)
            removed = removed_items(text, former)
            yield kind.label_of(name), _with_moves(added, removed), _with_moves(removed, added)


def _with_moves(items: list[str], opposite: list[str]) -> list[str]:
    """Return the `items` added to (or removed from) a record's field, labelling as moved those also in `opposite`.

    `opposite` has the items removed (or added). Nothing is labelled while `IGNORES_MOVES` is set.
    """
    if IGNORES_MOVES.get():
        return items
    return [f"{item}（記載箇所の移動）" if item in opposite else item for item in items]


def _new_companies(record: RecordVersion, other: RecordVersion, name: str) -> list[str]:
    """Return the distinct company names in the list field `name` of `record` that `other` does not have.

    A company may have one row for each part of the work.
    """
    known = {row["name"] for row in getattr(other, name)}
    companies = dict.fromkeys(row["name"] for row in getattr(record, name))
    return [company for company in companies if company not in known]


def _changed_categories(before: RecordVersion, record: RecordVersion) -> dict[str, str]:
    """Return a dict from label to description for a record's changed answers on sensitive and My Number data.

    The printed record (記録票) does not show these answers. A first answer of "not included" (含まない) is no change
    from what the council has heard.
    """
    lines = {}
    for name in CATEGORIES:
        text = text_of(record, name)
        former = text_of(before, name)
        if text and text != (former or SensitiveData.NO.label):
            lines[kind_of(record).label_of(name)] = f"{text}（変更前：{former or UNCONFIRMED}）"
    return lines


def _effective_date_text(record: RecordVersion) -> str:
    """Return "until" (まで) with the record's end date if it has one, or else its change or start date, or "".

    The change or start date is worded as on the record's sheet, and may be only a month.
    """
    if record.ends_on is not None:
        return f"{format_date(record.ends_on)}まで"
    names = ["changed_on" if record.is_change else "linked_on", "period_from", "continues_from"]
    days = [written(getattr(record, name)) for name in names if hasattr(record, name)]
    return next(filter(None, days), "")
