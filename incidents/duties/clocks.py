"""報告期限の進み: each report that is owed, how far its time has run on a day, and whether it went out."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date

from incidents.models import Statement, StatementKind
from nerima_core.common import breach_rules
from nerima_core.common.breach_rules import PROMPT_DAYS, Clock, Law
from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date, month_day

_SHORT = {StatementKind.PROMPT: "速報", StatementKind.FINAL: "確報"}
_PRESSING = 2  # days left; as the chip of the days (`{% due %}`) turns red


@dataclass(frozen=True)
class Deadline:
    """ひとつの報告期限, as it stands on `day`. `first`: the day from which a 速報 is in good time; 確報 has none."""

    law: Law
    kind: StatementKind
    known_on: date
    first: date | None
    last: date
    rule: str  # 3〜5日が目安, 30日以内
    moved: str  # why `last` is not the day itself; "" where it is
    met_on: date | None
    day: date
    # No law asked for it: its days are shown, nothing runs out.
    is_before_the_law: bool = False
    is_met_by_final: bool = False

    @property
    def label(self) -> str:
        """「速報」, 「確報」."""
        return _SHORT[self.kind]

    @property
    def is_guideline(self) -> bool:
        """The law says 速やかに of a 速報. Its days are the Commission's 目安."""
        return self.kind == StatementKind.PROMPT

    @property
    def title(self) -> str:
        """「速報（番号法第29条の4第1項）」."""
        return f"{self.label}（{self.law.label}）"

    @property
    def period(self) -> str:
        """「12月2日（木）から12月4日（土）まで」; of a 確報 「令和4年1月4日（火）まで」."""
        if self.first:
            return f"{month_day(self.first)}から{month_day(self.last)}まで"
        return f"{format_date(self.last, 'weekday')}まで"

    @property
    def is_met(self) -> bool:
        """Whether the report had gone out by `day`."""
        return self.met_on is not None

    @property
    def is_late(self) -> bool:
        """Whether it went out after its last day, or has not by then."""
        return not self.is_before_the_law and (self.met_on or self.day) > self.last

    @property
    def days_left(self) -> int:
        """From `day` to the last day; negative behind it."""
        return (self.last - self.day).days

    @property
    def day_number(self) -> int:
        """「本日は4日目」: the day of knowing is the first."""
        return (self.day - self.known_on).days + 1

    @property
    def percent(self) -> int:
        """How much of the time has run, until the report went out."""
        run = ((self.met_on or self.day) - self.known_on).days + 1
        return max(0, min(100, run * 100 // ((self.last - self.known_on).days + 1)))

    @property
    def is_running(self) -> bool:
        """Whether the page counts its days: of a case before the law only as long as they ran."""
        return not self.is_before_the_law or self.days_left >= 0

    @property
    def is_pressing(self) -> bool:
        """Whether less than three days are left, and the report is not out."""
        return not self.is_met and not self.is_before_the_law and Countdown.to(self.last, self.day).days <= _PRESSING


def deadlines(
    clock: Clock, known_on: date, issued: Iterable[Statement], day: date, *, final_is_both: bool = True
) -> list[Deadline]:
    """速報 and 確報 of `clock` as they stand on `day`; `issued`: what had been sent about the case by then.

    A 確報 that is the first report is the 速報 too: 「１回の報告で速報と確報を兼ねることができる」 (番号法ガイドライン
    別添2 3E※1, and 通則編 in the same words).
    """
    sent: dict[StatementKind, date] = {}
    for statement in issued:
        if statement.law == clock.law and (sent_on := statement.sent_on):
            kind = StatementKind(statement.kind)
            sent[kind] = min(sent.get(kind, sent_on), sent_on)
    first, last = clock.prompt_by
    rule = f"{PROMPT_DAYS[0]}〜{PROMPT_DAYS[1]}日が目安"
    prompt, final = StatementKind.PROMPT, StatementKind.FINAL
    moved = clock.final_reason if clock.last_day != clock.final_by else ""
    within = f"{clock.days}日以内"
    is_both = final_is_both and sent.get(final, date.max) < sent.get(prompt, date.max)
    met_on = sent.get(final if is_both else prompt)
    return [
        Deadline(clock.law, prompt, known_on, first, last, rule, "", met_on, day, is_met_by_final=is_both),
        Deadline(clock.law, final, known_on, None, clock.final_by, within, moved, sent.get(final), day),
    ]


def reference(known_on: date, law: Law, heads: list[breach_rules.ReportCriterion], day: date) -> list[Deadline]:
    """What the days would be, were a report owed: before the law (no `heads`), or while a head is looked into."""
    counted = deadlines(breach_rules.deadlines_under(known_on, law, heads), known_on, (), day)
    return [replace(deadline, is_before_the_law=not heads) for deadline in counted]
