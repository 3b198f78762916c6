"""The lines that a report to the Commission prints for the contacts with the persons."""

from collections.abc import Iterator
from copy import copy

from incidents.duties.standing import duties_of
from incidents.models import Reach, Telling
from incidents.models.tellings import WRITTEN_TO_BEFORE
from incidents.statements.facts import Facts
from incidents.timeline import printed_rows
from incidents.timeline.printed_rows import Entry
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.models import Way


def reported_lines(facts: Facts) -> list[str]:
    """Return a report's lines for the contacts with the affected persons, or `[]` if there were none.

    The totals by notification status follow, if they are known and do not exceed the number of affected persons.
    """
    rows = printed_rows.by_column(printed_rows.in_order(_contacts(facts)))
    if not rows:
        return []
    lines = [f"{row.when}　{row.text}" for row in rows]
    groups = duties_of(facts.incident, facts.day).notice.groups
    if groups.total and not (groups.is_outnumbered or groups.is_unsure):
        # If the total is only an upper bound, the number remaining is unknown.
        remaining = [] if groups.bound else groups.remaining_words("名")
        # The rows above count everybody who was notified, so they exceed the totals by these persons.
        dropped = f"（このほか、通知後に対象外と判明した者{groups.dropped:,}名）" if groups.dropped else ""
        lines.append("本人通知の状況：" + "、".join([groups.notified_words("名"), *remaining]) + dropped)
    elif groups.is_unsure and groups.owed:
        lines.append("本人通知の状況：未通知の本人あり（人数は未確定）")
    if groups.unaffected:
        lines.append(f"当初の通知を受けた本人のうち、追加した項目に該当しない人数：{groups.unaffected:,}名")
    return lines


def _contacts(facts: Facts) -> Iterator[Entry]:
    """Yield a report entry for each call, visit or letter to the affected persons.

    A letter issued in this system appears exactly once, whether or not it also has a `Telling` row.
    """
    tellings = {telling.pk: telling for telling in facts.tellings}
    letters = []
    for notice in facts.notices:
        addressed = notice.coverage or {}
        line = tellings.pop((vars(notice)["options"] or {}).get("telling", 0), None)
        row = copy(line) or Telling(told_on=PartialDate.of(notice.sent_on or notice.paper_day))
        if not row.reach:
            row.reach = addressed.get("reach") or Reach.OWED
            row.persons = addressed.get("recipients")
        way = vars(notice)["way"]
        name = "続報の通知文" if row.reach in WRITTEN_TO_BEFORE else "通知文"
        letters.append(_row(row, f"{name}（{Way(way).label}）" if way else name))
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
