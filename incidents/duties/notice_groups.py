"""Splits an incident's affected persons by notification status (本人通知の内訳), from its notices, contacts and
exemptions.
"""

import sys
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from incidents.duties.coverage import Coverage, growth, in_words, notice_gap
from incidents.duties.recounts import lowest_between, newcomers
from incidents.models import Reach
from incidents.models.quantities import PERSONS, Total
from nerima_core.common.breach_rules import Law

EXCUSED = "excused"  # the `reach` of an exemption; its number replaces the previous one, and 0 exempts nobody
_ASSUMED = "人数が減る前の通知を含みます。対象外となった人への通知を数えていないか、確認してください。"
_LOWERED = (
    "人数が減った分は、通知済みから除いています。不達または通知しない本人が減った場合は、その人数を修正してください。"
)
_UNSURE = (
    "通知の後で人数や内訳が変わったため、未通知の人数は計算できません。"
    "新たに対象となった人がいないか、名簿で確認してください。"
)
_OUTNUMBERED = "不達または通知しないとして登録した人数が、本人の数を超えています。人数を確認してください。"


@dataclass(frozen=True)
class NoticeGroups:
    """The numbers of an incident's affected persons by notification status.

    `told` (notified), `returned` (undelivered), `excused` (exempt) and `owed` (still to be notified) add up to `total`,
    which is None while the number of persons (名分) is unknown.

    `reached`: persons who received any notice, even if data items were added since.
    `gap`: a description of what the notices so far leave out.
    `is_assumed`: the count fell while some were still to be notified, and those are assumed to be the ones removed.
    `bound`: the text for a `total` that is only an upper bound, in which case `owed` is not an actual number of
    persons.
    `is_gap_counted`: `gap` says no more than `owed` does.
    `unaffected`: persons in `told` who were notified of fewer items, but whom the added items do not concern.
    `excused_by_number`: persons in `excused` whose number was entered, with the exemption or as returned letters.
    `is_lowered`: the count fell, and only `told` was reduced.
    `is_outnumbered`: the count fell below the entered numbers, so the groups cannot be stated.
    `dropped`: notified persons who are outside `total` since it fell. A further letter may go to them too.
    `is_unsure`: persons may have been both removed and added, so `owed` is only a minimum and must not be stated.
    `is_recounted`: the count changed after a notice or an exemption.
    `most_counted`: the highest number of persons that the incident has had.
    """

    total: int | None = None
    told: int = 0
    returned: int = 0
    excused: int = 0
    owed: int = 0
    reached: int = 0
    is_met: bool = False
    gap: str = ""
    is_assumed: bool = False
    bound: str = ""
    is_gap_counted: bool = False
    unaffected: int = 0
    excused_by_number: int = 0
    is_lowered: bool = False
    is_outnumbered: bool = False
    dropped: int = 0
    is_unsure: bool = False
    is_recounted: bool = False
    most_counted: int = 0

    @property
    def handled(self) -> int:
        """The number of persons who were sent a notice or are exempt."""
        return max(self.told, self.reached) + self.returned + self.excused

    @property
    def told_of_less(self) -> int:
        """The number of notified persons whose notice omits a data item that was added to the incident later.

        It includes those who need no further notice.
        """
        return max(self.reached - self.told, 0) + self.unaffected if self.total else 0

    @property
    def owed_again(self) -> int:
        """The number of persons who were notified, but need another notice because data items were added to the
        incident.

        They are included in `owed`.
        """
        return max(min(self.owed, self.reached - self.told), 0)

    def notified_words(self, unit: str) -> str:
        """Return the display text for the number of persons notified, including those who still need a supplementary
        notice.
        """
        again = f"（うち追加の内容が未通知{self.owed_again:,}{unit}）" if self.owed_again else ""
        return f"通知済み{self.told + self.owed_again:,}{unit}{again}"

    def remaining_words(self, unit: str) -> list[str]:
        """Return a display text with the count for each non-empty group that is not notified: undelivered, exempt,
        pending.
        """
        numbers = {"不達": self.returned, "通知しない": self.excused, "未通知": self.owed - self.owed_again}
        return [f"{name}{number:,}{unit}" for name, number in numbers.items() if number]

    def __str__(self) -> str:
        notified = [self.notified_words("人")] if self.told or self.owed_again else []
        if self.is_outnumbered:
            return _OUTNUMBERED
        returned = [f"不達{self.returned:,}人"] if self.returned else []
        if self.is_unsure:
            return "。".join([f"本人は{self.total:,}人です", *returned, _UNSURE])
        if self.bound:
            return "。".join([f"本人は{self.bound}です", *notified, *returned]) + "。"
        if not self.total:
            return "本人の数（名分）は未確定です。"
        words = "、".join([*notified, *self.remaining_words("人")])
        doubt = _ASSUMED * self.is_assumed + _LOWERED * self.is_lowered
        return f"本人{self.total:,}人のうち、{words}。{doubt}"

    def why_not(self, reach: str, persons: int | None, own: int = 0, *, is_letter: bool = False) -> str:
        """Return an error message if a notice is recorded for more `persons` than its group has; otherwise "".

        `reach` is the group, such as those not yet notified. `own` is the number that the edited record already counts.
        Nothing is checked while `total` is unknown.

        One mailing may include persons who were called or have been removed since, and a recount may hide new persons.
        In those cases a notice to those not yet notified is limited only by everybody who was ever counted.
        """
        rooms: dict[str, int] = {Reach.TOLD: self.reached + self.dropped, Reach.UNDELIVERED: self.reached}
        rooms |= {Reach.RETURNED: self.returned, Reach.ADDED: self.owed_again + self.dropped if self.owed_again else 0}
        room = rooms.get(reach, self.owed + self.returned + self.excused) + own
        if reach == Reach.OWED and (is_letter or self.is_recounted):
            room = max(self.most_counted, (self.total or 0) + self.dropped)
        if not (self.total and reach and persons) or persons <= room:
            return ""
        return (
            f"対象となる本人は{room:,}人のため、{persons:,}人は登録できません。{self}"
            "人数と区分を確認してください。本人の数が増えた場合は、先に事故の件数・人数を編集してください。"
        )


def groups_of(
    entries: Sequence[Coverage],
    now: Coverage,
    laws: Collection[Law],
    *,
    is_bounded: bool,
    unaffected: int = 0,
    totals: Sequence[int] = (),
) -> NoticeGroups:
    """Count an incident's affected persons by notification status, applying `entries` in chronological order.

    `entries`: the notices, returned letters and exemptions.
    `is_bounded`: the count has an upper limit, so the duty can be met by numbers alone.
    `unaffected`: how many persons need no new notice, because the data items added later do not concern them.
    `totals`: each number of persons that the incident has had, oldest first.
    """
    total = now.counts.get(PERSONS)
    groups = _apply_entries(entries, now, laws, totals)
    if total:
        counted = [entry for entry in entries if entry.reach != EXCUSED and not entry.is_upper_bound]
        most = max((entry.counts.get(PERSONS, 0) for entry in counted), default=0)
        covered = groups.told + groups.returned + groups.excused + groups.dropped
        groups = replace(
            _fit_to_total(groups, total, unaffected),
            is_assumed=bool(groups.told) and most > max(total, covered),
            is_unsure=groups.is_unsure and not now.is_upper_bound,
            is_recounted=any(entry.part_sizes != now.part_sizes for entry in entries),
            most_counted=max(totals, default=0),
        )
    if now.is_upper_bound:
        groups = replace(groups, bound=Total(total, now.certainty).words)
    entries = [one for one in entries if one.reach != Reach.UNDELIVERED and one.recipients != 0]
    current = [one for one in entries if not notice_gap(one, now, laws)]
    named = {unit: max(one.counts.get(unit, 0) for one in current) for each in current for unit in each.counts}
    left = growth(named | ({PERSONS: total} if total else {}), now.counts)
    if persons := groups.owed + groups.returned:
        left = {PERSONS: persons}
    # A notice from an earlier release has no `reach`, and covered everybody if the count was undetermined.
    is_for_all = any(not one.reach or (one.reach in (Reach.OWED, EXCUSED) and not one.recipients) for one in current)
    if not left and (is_bounded or is_for_all):
        return replace(groups, is_met=True)
    notices = [one for one in entries if one.reach != EXCUSED]
    if notices and not groups.told and (lacking := notice_gap(notices[-1], now, laws)):
        more = in_words(growth(notices[-1].counts, now.counts))
        return replace(groups, gap=f"{lacking}、増加した{more}" if more else lacking)
    if (now.is_upper_bound or groups.is_unsure) and groups.owed:
        return replace(groups, gap="残りの本人（人数は未確定）" if entries else "")
    gap = f"残りの{in_words(left) or '本人（人数不明）'}" if entries else ""
    return replace(groups, gap=gap, is_gap_counted=left == {PERSONS: groups.owed})


def _apply_entries(
    entries: Sequence[Coverage], now: Coverage, laws: Collection[Law], totals: Sequence[int]
) -> NoticeGroups:
    """Return the groups after all `entries`, and after each change of the count between them and up to `now`."""
    groups = NoticeGroups()
    last = Coverage()
    is_numbered = any(entry.reach == EXCUSED and entry.recipients for entry in entries)
    for entry in entries:
        # An entry covers at most the persons counted at its time. If it used another unit that has not grown since, it
        # covered the same persons.
        uncounted = 0 if growth(entry.counts, now.counts) else now.counts.get(PERSONS, 0)
        whole = entry.counts.get(PERSONS) or (sys.maxsize if entry.recipients else uncounted)
        groups = _apply_recount(groups, last, entry, totals)
        is_current = not notice_gap(entry, now, laws)
        groups = _apply_entry(groups, entry, whole, is_current=is_current, keeps_excused=is_numbered)
        if entry.reach in ("", Reach.OWED, EXCUSED):  # only these can cover a person who has joined the count
            last = entry
            is_for_rest = entry.recipients != 0 and groups.handled >= whole
            groups = replace(groups, is_unsure=groups.is_unsure and not is_for_rest)
    return _apply_recount(groups, last, now, totals)


def _apply_recount(groups: NoticeGroups, before: Coverage, after: Coverage, totals: Sequence[int]) -> NoticeGroups:
    """Return the groups without the persons who were removed from the count while others joined it.

    Otherwise the notices to the removed persons would count for the new ones.
    """
    old = before.part_sizes
    new = after.part_sizes
    if not (old and new and groups.handled):
        return groups
    then = sum(old.values())
    total = sum(new.values())
    joined = newcomers(old, new)
    # A count that fell and then rose may be a corrected mistake, or other persons.
    has_dipped = len(new) == 1 and lowest_between(totals, then, total) < min(groups.handled, then, total)
    if joined is None or has_dipped:
        return replace(groups, is_unsure=True)
    if not joined:
        return groups
    kept = _fit_to_total(groups, total - joined, 0)
    # If only some had been notified, it is unknown whether the removed persons were among them.
    is_unsure = total - joined < then and groups.handled + groups.dropped < then
    return replace(
        groups,
        told=kept.told,
        excused=kept.excused,
        reached=kept.reached,
        dropped=kept.dropped,
        is_unsure=groups.is_unsure or is_unsure,
    )


def _fit_to_total(groups: NoticeGroups, total: int, unaffected: int) -> NoticeGroups:
    """Return the groups adjusted to add up to `total`.

    If the count fell, it is unknown who was removed, so the undelivered and exempt groups keep their entered numbers as
    far as `total` allows.
    """
    entered = groups.returned + min(groups.excused_by_number, groups.excused)
    room = max(total - entered, 0)
    returned = min(groups.returned, total)
    reached = min(groups.reached, room)
    unaffected = max(min(unaffected, reached - groups.told), 0)
    told = min(groups.told + unaffected, room)
    excused = min(groups.excused, total - returned - told)
    owed = total - returned - told - excused
    dropped = groups.dropped + groups.reached - reached
    fitted = NoticeGroups(total, told, returned, excused, owed, reached, unaffected=unaffected, dropped=dropped)
    return replace(fitted, is_lowered=bool(entered) and told < groups.told, is_outnumbered=entered > total)


def _apply_entry(
    groups: NoticeGroups, entry: Coverage, whole: int, *, is_current: bool, keeps_excused: bool
) -> NoticeGroups:
    """Return the notification groups after applying one notice, returned letter or exemption.

    An entry without a number applies to its whole group. One that lacks current data items adds nobody to `told`.
    """
    told, returned, excused, reached = groups.told, groups.returned, groups.excused, groups.reached
    number = whole if entry.recipients is None else entry.recipients
    if entry.reach == Reach.UNDELIVERED:
        return replace(groups, told=max(told - number, 0), returned=returned + number, reached=max(reached - number, 0))
    if entry.reach == Reach.TOLD:
        return replace(groups, told=max(told, min(number, reached))) if is_current else groups
    if entry.reach == Reach.ADDED:
        return replace(groups, told=max(told, min(told + number, reached))) if is_current else groups
    number += returned + excused if entry.recipients is None else 0
    owed = 0 if entry.reach == Reach.RETURNED else max(whole - told - returned - excused, 0)
    if entry.reach == EXCUSED:
        number = min(number, excused + returned + owed) if is_current else 0
        of_returned = min(max(number - excused, 0), returned)
        by_number = entry.recipients or groups.excused_by_number + of_returned
        return replace(
            groups, returned=returned - of_returned, excused=number, excused_by_number=min(by_number, number)
        )
    of_owed = min(number, owed)
    # A surplus that the undelivered and exempt persons do not explain is no proof that the notice went to them.
    if entry.recipients and owed and number < whole and (groups.is_unsure or number > owed + returned + excused):
        number = of_owed
    of_returned = min(number - of_owed, returned)
    is_spared = entry.reach == Reach.RETURNED or (keeps_excused and not entry.recipients)
    of_excused = 0 if is_spared else min(number - of_owed - of_returned, excused)
    number = of_owed + of_returned + of_excused
    groups = replace(groups, returned=returned - of_returned, reached=max(reached, min(reached + number, whole)))
    return replace(groups, told=told + number, excused=excused - of_excused) if is_current else groups
