"""期限の計算: by when a request is decided, and why that day; nothing here asks the clock.

The days, closed ones too, come from a `TermPolicy`.
What the law leaves open is decided in one place, here (docs/law.md):

- The day of the request is not counted, unless the policy counts it (民法第140条).
- 補正: the days after the one on which the ward asked, up to and including the one on which it was put right, are not
  counted; while it is open the clock stands still, and there is no day.
- An extension, and the notice of 84条, count from the end of the days without it, 補正 included.
- A last day on which the offices are closed moves only where the policy says so, and at the very end; what
  must be done within the term may then be done up to the day that it moved to.
- The person's own terms always move off such days (地方自治法第4条の2第4項).
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from disclosures.deadlines.office_days import OfficeDays
from disclosures.kinds import RequestKind
from disclosures.models import TermPolicy
from disclosures.models.policies import STATUTORY_WAIT
from nerima_core.common.regime import Regime
from nerima_core.common.wareki import format_date, month_day
from nerima_core.history.errors import DomainError

STATUTORY_MAXIMUM = "法の上限"


class WrongTerm(DomainError):
    """期限の事実の誤り: days that cannot be; base of what the count refuses."""


class WrongExtensionDays(WrongTerm):
    """An extension of no day, or of more days than the policy allows."""


class NoticeTooLate(WrongTerm):
    """期限後の通知: an extension, or the notice of 84条, is told within the days that it is about."""


class TooLongAfterDisclosure(WrongTerm):
    """開示から日数のすぎた請求."""


@dataclass(frozen=True)
class Correction:
    """補正: asked for on a day, put right on a day (None: still open)."""

    asked_on: date
    corrected_on: date | None = None


@dataclass(frozen=True)
class MassNotice:
    """期限の特例の通知 (84条, 95条, 103条): told on a day, with the day by which the rest is decided."""

    notified_on: date
    rest_by: date


@dataclass(frozen=True)
class Step:
    """期限の理由: in words and with its article, up to which day one has come (None: the clock stands still)."""

    words: str
    article: str
    day: date | None


@dataclass(frozen=True)
class Deadline:
    """決定の期限: the day (None while a 補正 is open), the day for a part of a mass of documents, and why."""

    day: date | None
    steps: Sequence[Step]
    part_by: date | None = None
    is_statutory_maximum: bool = False
    notes: Sequence[str] = ()  # what whoever relies on the day must know about its policy

    @property
    def why(self) -> str:
        """The steps in one text."""
        return "\n".join(f"{step.words}（{step.article}）" if step.article else step.words for step in self.steps)


@dataclass(frozen=True)
class Facts:
    """期限を動かす事実 of a request: 補正 in the order of their days, extension (the day of its notice), 84条."""

    received_on: date
    corrections: Sequence[Correction] = ()
    extended_on: date | None = None
    mass: MassNotice | None = None
    extension_days: int | None = None  # None: all that the policy allows
    further: Sequence[tuple[date, int]] = ()  # 再延長: the day of each notice, and the days of all extensions so far


def decision_deadline(policy: TermPolicy, facts: Facts) -> Deadline:
    """決定の期限 of a request under the policy of the day on which it was received.

    Raises WrongTerm, WrongExtensionDays, NoticeTooLate.
    """
    return replace(_count(policy, facts), is_statutory_maximum=policy.is_statutory_maximum, notes=_notes(policy))


def _notes(policy: TermPolicy) -> list[str]:
    if beyond := policy.beyond_the_act():
        return [f"期限の方針が法の範囲を超えています。{''.join(beyond.values())}方針を修正してください。"]
    if policy.is_statutory_maximum:
        return [
            f"この期限は{STATUTORY_MAXIMUM}（{policy.days}日）です。条例がこれより短い期限を定めていることがあります。"
            "条例を確認し、期限の方針を「確認済み」にしてください。"
        ]
    return []


def _count(policy: TermPolicy, facts: Facts) -> Deadline:
    first = facts.received_on + timedelta(days=0 if policy.counts_first_day else 1)
    last = first + timedelta(days=policy.days - 1)
    begun = "請求のあった日" if policy.counts_first_day else "請求のあった日の翌日"
    words = f"{begun}（{format_date(first, 'weekday')}）を1日目として{policy.days}日目は{format_date(last, 'weekday')}"
    steps = [Step(words, policy.article, last)]
    _check_corrections(policy, facts, last)
    for correction in facts.corrections:
        if correction.corrected_on is None:
            if facts.extended_on is not None and facts.extension_days is not None:
                _extension(policy, facts, facts.extended_on)  # refused now, not only once the 補正 is made
            asked = format_date(correction.asked_on)
            return Deadline(None, [*steps, Step(f"{asked}に求めた補正を待っています", policy.article, None)])
        last = _stopped(policy, facts, last, correction) + (correction.corrected_on - correction.asked_on)
        steps.append(_corrected(correction.asked_on, correction.corrected_on, policy, last))
    if facts.mass is not None:
        return _mass(policy, facts, facts.mass, last, steps)
    if facts.extended_on is not None:
        extension = _extension(policy, facts, facts.extended_on)
        last += extension
        words = f"{extension.days}日の延長で{format_date(last, 'weekday')}"
        steps.append(Step(words, policy.extension_article, last))
        for notified_on, days in facts.further:
            if notified_on > (end := _moved(policy, last)):
                raise NoticeTooLate(f"再延長は、延長後の期限（{format_date(end, 'weekday')}）までに通知します")
            last, extension = last - extension + timedelta(days=days), timedelta(days=days)
            words = f"{month_day(notified_on)}の再延長により、合計{days}日の延長で{format_date(last, 'weekday')}"
            steps.append(Step(words, policy.extension_article, last))
    return _settled(policy, last, steps)


def open_day(policy: TermPolicy, day: date) -> date:
    """`day`, or the next one on which the municipality is open by its 休日条例."""
    return OfficeDays(policy.closed_days).open_day(day)


def execution_earliest(policy: TermPolicy, decided_on: date) -> date:
    """開示の実施ができる日 where a third party objects: at least `objection_days` lie between it and the decision.

    Under the Act never fewer than its two weeks; before it, the next day where nothing says how many.
    """
    least = STATUTORY_WAIT if (policy.regime, policy.kind) == (Regime.ACT, RequestKind.DISCLOSURE) else 0
    return decided_on + timedelta(days=max(policy.objection_days or 0, least) + 1)


def application_deadline(policy: TermPolicy, notified_on: date) -> date | None:
    """開示の実施の申出の期限: the days after the one of the notice; None where nothing limits it."""
    return open_day(policy, notified_on + timedelta(days=policy.application_days)) if policy.application_days else None


def last_after_disclosure(policy: TermPolicy, disclosed_on: date) -> date | None:
    """The last day for a 訂正 or 利用停止 that follows a disclosure; None where nothing limits it."""
    days = policy.after_disclosure_days
    return None if days is None else open_day(policy, disclosed_on + timedelta(days=days))


def require_soon_after_disclosure(policy: TermPolicy, disclosed_on: date, received_on: date) -> None:
    """Raise TooLongAfterDisclosure for a 訂正 or 利用停止 after the days that follow a disclosure.

    The day of the disclosure is not counted: of 90 days the ninetieth after it is in time, the ninety-first is not.
    """
    last = last_after_disclosure(policy, disclosed_on)
    if last is not None and received_on > last:
        raise TooLongAfterDisclosure(
            f"{policy.get_kind_display()}は、開示を受けた日から{policy.after_disclosure_days}日以内"
            f"（{format_date(last, 'weekday')}まで）です（{policy.after_disclosure_article}）。"
        )


def _end_on(policy: TermPolicy, facts: Facts, day: date) -> date:
    """The end of the days without an extension, as it stood on `day`: with the 補正 that had been asked for by then."""
    first = facts.received_on + timedelta(days=0 if policy.counts_first_day else 1)
    last = first + timedelta(days=policy.days - 1)
    for one in facts.corrections:
        if one.asked_on <= day:
            last = _stopped(policy, facts, last, one) + (min(one.corrected_on or day, day) - one.asked_on)
    return _moved(policy, last)


def _stopped(policy: TermPolicy, facts: Facts, last: date, correction: Correction) -> date:
    """The last day as a 補正 finds it: asked for after a closed last day, the term still had that one day."""
    prolonged_on = facts.mass.notified_on if facts.mass else facts.extended_on
    is_prolonged = prolonged_on is not None and prolonged_on <= correction.asked_on
    return correction.asked_on if not is_prolonged and last < correction.asked_on <= _moved(policy, last) else last


def _moved(policy: TermPolicy, last: date) -> date:
    return open_day(policy, last) if policy.rolls else last


def _check_corrections(policy: TermPolicy, facts: Facts, last: date) -> None:
    """Each 補正 begins after the one before has ended, and before the days are over."""
    before: date | None = facts.received_on
    for correction in facts.corrections:
        if before is None or correction.asked_on < before:
            raise WrongTerm("補正を求めた日が、請求のあった日、または前の補正が完了した日より前です。")
        if correction.corrected_on is not None and correction.corrected_on < correction.asked_on:
            raise WrongTerm("補正された日が、補正を求めた日より前です。")
        longest = last
        if facts.extended_on is not None and facts.extended_on <= correction.asked_on:
            further = [days for notified_on, days in facts.further if notified_on <= correction.asked_on]
            longest += timedelta(days=max(further, default=facts.extension_days or policy.extension_days or 0))
        longest = _moved(policy, longest)
        if facts.mass is not None and facts.mass.notified_on <= correction.asked_on:
            longest = facts.mass.rest_by
        if correction.asked_on > longest:
            raise WrongTerm(f"補正は、期限（{format_date(longest, 'weekday')}）までに求めます。")
        before = correction.corrected_on
        last = _stopped(policy, facts, last, correction) + ((before or correction.asked_on) - correction.asked_on)


def _corrected(asked_on: date, corrected_on: date, policy: TermPolicy, last: date) -> Step:
    period = f"{month_day(asked_on)}に求め、{month_day(corrected_on)}に済んだ補正"
    days = (corrected_on - asked_on).days
    return Step(f"{period}の{days}日を算入せず{format_date(last, 'weekday')}", policy.article, last)


def _extension(policy: TermPolicy, facts: Facts, notified_on: date) -> timedelta:
    if not policy.extension_days:
        raise WrongTerm(f"「{policy}」には、延長の定めが登録されていません。")
    _require_in_time(f"延長（{policy.extension_article}）", policy, facts, notified_on)
    days = policy.extension_days if facts.extension_days is None else facts.extension_days
    if not 1 <= days <= max([days, *(total for _, total in facts.further)]) <= policy.extension_days:
        limit = f"{'合計で' if facts.further else '1日から'}{policy.extension_days}日まで"
        raise WrongExtensionDays(f"延長する日数は、{limit}です（{policy.extension_article}）。")
    return timedelta(days=days)


def _mass(policy: TermPolicy, facts: Facts, mass: MassNotice, last: date, steps: Sequence[Step]) -> Deadline:
    """相当の部分 within its days, with the same 補正, the rest by the day that the notice names."""
    article = policy.mass_article
    if not article:
        raise WrongTerm(f"「{policy}」には、期限の特例の定めが登録されていません。")
    if facts.extended_on is not None:
        raise WrongTerm(f"期限の特例（{article}）を通知した請求は、延長しません。")
    _require_in_time(f"期限の特例（{article}）", policy, facts, mass.notified_on)
    part_by = last + timedelta(days=policy.mass_days - policy.days) if policy.mass_days else None
    if mass.rest_by <= (part_by or last):
        raise NoticeTooLate(f"残りの期限は、{format_date(part_by or last, 'weekday')}より後の日です（{article}）。")
    found = list(steps)
    if part_by is not None:
        words = f"相当の部分は{policy.mass_days}日目の{format_date(part_by, 'weekday')}まで"
        found.append(Step(words, article, part_by))
    found.append(Step(f"残りは通知した{format_date(mass.rest_by, 'weekday')}まで", article, mass.rest_by))
    return Deadline(mass.rest_by, found, part_by)


def _require_in_time(what: str, policy: TermPolicy, facts: Facts, notified_on: date) -> None:
    last = _end_on(policy, facts, notified_on)
    if not facts.received_on <= notified_on <= last:
        told, end = format_date(notified_on), format_date(last, "weekday")
        raise NoticeTooLate(f"{what}は、請求のあった日から期限（{end}）までに通知します。通知した日：{told}")


def _settled(policy: TermPolicy, last: date, steps: Sequence[Step]) -> Deadline:
    day = _moved(policy, last)
    if day == last:
        return Deadline(day, steps)
    words = f"{month_day(last)}は閉庁日のため翌開庁日の{format_date(day, 'weekday')}"
    return Deadline(day, [*steps, Step(words, policy.basis, day)])
