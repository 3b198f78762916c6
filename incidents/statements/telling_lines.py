"""The lines that papers print for the contacts (報告・通知先): their fields, or a line that the office ticks."""

from collections.abc import Iterable, Iterator
from copy import copy

from incidents.audiences.messages import COMMISSION
from incidents.duties.standing import duties_of
from incidents.models import ActorKind, Audience, Means, Reach, Telling
from incidents.models.tellings import WRITTEN_TO_BEFORE, ReportKind
from incidents.statements.facts import Facts
from incidents.timeline import printed_rows
from incidents.timeline.printed_rows import Entry
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.models import Way

_ADDRESSEES: dict[str, str] = {Audience.PERSONS: "対象の方", Audience.OTHER: "関係者"}
_BY_MEANS: dict[str, str] = {
    Means.LETTER: "{}に文書で",
    Means.VISIT: "{}を訪問して",
    Means.PHONE: "{}に電話で",
    Means.MAIL: "{}に電子メールで",
    Means.MEETING: "{}に会議で",
    Means.WEB: "{}にホームページで",
    Means.FORM: "{}に報告フォームで",
}


def offered_line(telling: Telling, others: Iterable[Telling] = ()) -> str:
    """Return what the office may tick for outsiders. The department's own words may identify somebody.

    `others` are the contacts that are offered with it.
    """
    addressee = _ADDRESSEES.get(telling.audience, telling.get_audience_display())
    if telling.is_commission:
        addressee = COMMISSION
    if telling.persons:
        addressee += f"（{telling.persons:,}名）"
    if telling.reach == Reach.UNDELIVERED:
        return f"{addressee}への通知が不達"
    maker = f"{telling.get_made_by_display()}が、" if telling.made_by not in ("", ActorKind.WARD) else ""
    return maker + _BY_MEANS.get(telling.means, "{}に").format(addressee) + _deed(telling, others)


def _deed(telling: Telling, others: Iterable[Telling]) -> str:
    if telling.report_kind == ReportKind.PROMPT and any(_is_earlier_report(other, telling) for other in others):
        return "追加の報告を提出"
    if telling.report_kind:
        return f"{telling.get_report_kind_display()}を提出"
    # Never 通知: the line outlasts an added item, after which these persons no longer count as notified.
    # The line of a letter that was issued here has its group as its name.
    is_repeat = any(telling.reach == reach or telling.name == reach.label for reach in WRITTEN_TO_BEFORE)
    return "再度連絡" if is_repeat else "連絡"


def _is_earlier_report(other: Telling, report: Telling) -> bool:
    if not other.report_kind or other.incident_id != report.incident_id:
        return False
    return bool(other.told_on.end and report.told_on.start and other.told_on.end < report.told_on.start)


def reported_lines(facts: Facts) -> list[str]:
    """Return a report's row for each contact with the persons, and the numbers that the desk counts."""
    rows = printed_rows.by_column(printed_rows.in_order(_contacts(facts)), repeats_day=True)
    if not rows:
        return []
    lines = [f"{row.when}　{row.text}" for row in rows]
    groups = duties_of(facts.incident, facts.day).notice.groups
    if groups.total and not groups.is_outnumbered:
        # Below an upper bound nobody knows how many remain.
        remaining = [] if groups.bound else groups.remaining_words("名")
        lines.append("本人通知の状況：" + "、".join([groups.notified_words("名"), *remaining]))
    if groups.unaffected:
        lines.append(f"当初の通知を受けた本人のうち、追加した項目に該当しない人数：{groups.unaffected:,}名")
    return lines


def _contacts(facts: Facts) -> Iterator[Entry]:
    """A letter that was issued here counts by its own record, with or without its line among the contacts."""
    tellings = {telling.pk: telling for telling in facts.tellings if telling.audience == Audience.PERSONS}
    letters = []
    for notice in facts.notices:
        addressed = notice.coverage or {}
        line = tellings.pop((vars(notice)["options"] or {}).get("telling", 0), None)
        row = copy(line) or Telling(told_on=PartialDate.of(notice.sent_on or notice.paper_day))
        if not row.reach:
            row.reach = addressed.get("reach") or Reach.OWED
            row.persons = addressed.get("recipients")
        way = vars(notice)["way"]
        letters.append(_row(row, f"通知文（{Way(way).label}）" if way else "通知文"))
    for telling in tellings.values():
        yield _row(telling, telling.get_means_display())
    yield from letters


def _row(telling: Telling, means: str) -> Entry:
    whom = telling.get_reach_display() if telling.reach in WRITTEN_TO_BEFORE else "本人"
    maker = telling.get_made_by_display()
    if maker and telling.by_whom:
        maker += f"（{telling.by_whom}）"
    as_notice = {"": "通知以外の連絡", Reach.UNDELIVERED: "通知の不達"}.get(telling.reach, "本人への通知")
    values = [
        (telling.name or whom) + (f"（{telling.persons:,}名）" if telling.persons else ""),
        means,
        _labelled("実施者", maker or telling.by_whom),
        _labelled("依頼事項", telling.asked),
    ]
    return Entry(telling.told_on, "", _labelled(as_notice, "、".join(filter(None, values))))


def _labelled(label: str, value: str) -> str:
    return f"{label}：{value}" if value else ""
