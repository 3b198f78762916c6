"""点検の実施: every rule asked of a file, with the answers that the department gave."""

from dataclasses import dataclass, replace
from functools import cached_property

from registry.records.interview.unconfirmed import Unconfirmed
from registry.records.models import CheckAnswer, Proposal, RecordVersion
from registry.records.review.checks import RULES, Finding, Level, Rule
from registry.records.review.checks.loading import read_file
from registry.records.review.checks.reading import Reading
from registry.records.sheets.kinds import RecordKind

_UNDECIDED = "K12"  # whatever is 未確認 is not settled either
_LATE = "F12"  # 事後届出 is about each filing


@dataclass(frozen=True)
class Checked:
    """点検の結果: a rule, what it found (None: nothing), the answer that stands, and whether the text changed since.

    `lock` is that of the row which holds the answer, also of one taken back; 0 for none.
    """

    rule: Rule
    finding: Finding | None
    answer: CheckAnswer | None
    changed_after: bool
    lock: int = 0
    unconfirmed: tuple[Unconfirmed, ...] = ()  # what keeps it from being passed, whatever was found or answered
    is_earlier: bool = False  # the sheets that this proposal changes had the same warning

    @property
    def words(self) -> str:
        """The message."""
        return self.rule.words(self.finding) if self.finding else ""

    @property
    def is_stop(self) -> bool:
        """Whether it keeps the file back."""
        return self.finding is not None and self.rule.level is Level.STOP

    @property
    def is_hint(self) -> bool:
        """Whether what was found asks nobody to act."""
        return self.finding is not None and self.rule.level is Level.HINT

    @property
    def is_answered(self) -> bool:
        """Whether a warning found has its answer."""
        return self.finding is not None and self.answer is not None

    @property
    def is_open(self) -> bool:
        """Whether somebody has to do something: to mend it, or to answer."""
        return self.finding is not None and self.answer is None and not (self.is_earlier or self.is_hint)


@dataclass(frozen=True)
class Checks:
    """案件の点検: the results in the order of the rules, with what was read."""

    reading: Reading
    results: list[Checked]

    @cached_property
    def found(self) -> list[Checked]:
        """What was found: first what keeps the file back, then what is open, the hints, and the answered."""
        found = [result for result in self.results if result.finding is not None and not result.is_earlier]
        return sorted(found, key=lambda one: (not one.is_stop, one.is_answered, one.is_hint))

    @cached_property
    def earlier(self) -> list[Checked]:
        """The warnings that a change has only inherited."""
        return [result for result in self.results if result.is_earlier and not result.is_hint]

    @cached_property
    def newly_unconfirmed(self) -> list[Unconfirmed]:
        """What is 未確認, and was not so before the change."""
        before = self.reading.before_change
        inherited = {answer.label for answer in before.unconfirmed} if before else set()
        return [answer for answer in self._stated_unconfirmed if answer.label not in inherited]

    @property
    def _stated_unconfirmed(self) -> list[Unconfirmed]:
        return [answer for answer in self.reading.unconfirmed if not answer.is_optional]

    @property
    def left_open(self) -> list[Unconfirmed]:
        """The optional questions that were not answered."""
        return [answer for answer in self.reading.unconfirmed if answer.is_optional]

    @cached_property
    def earlier_unconfirmed(self) -> list[Unconfirmed]:
        return [answer for answer in self._stated_unconfirmed if answer not in self.newly_unconfirmed]

    @property
    def earlier_count(self) -> int:
        return len(self.earlier) + len(self.earlier_unconfirmed)

    @cached_property
    def stops(self) -> list[Checked]:
        """What keeps the file back."""
        return [one for one in self.results if one.is_stop]

    @cached_property
    def open(self) -> list[Checked]:
        """The warnings without an answer."""
        return [one for one in self.results if one.is_open and not one.is_stop]

    @cached_property
    def hints(self) -> list[Checked]:
        """The hints without an answer."""
        return [checked for checked in self.found if checked.is_hint and not checked.is_answered]

    @cached_property
    def left_out(self) -> list[Checked]:
        """What names a missing sheet, also where the department has answered that none is needed."""
        return [one for one in self.found if one.finding and one.finding.missing_kinds]

    @cached_property
    def offers(self) -> list[RecordKind]:
        """The missing sheets."""
        return [kind for one in self.open if one.finding for kind in one.finding.missing_kinds]

    @cached_property
    def settled(self) -> list[Checked]:
        """Answers to what is no longer found: the text says it now."""
        return [one for one in self.results if one.finding is None and one.answer is not None]

    @cached_property
    def clear(self) -> list[Checked]:
        """Rules that had something to examine, and found nothing."""
        silent = [one for one in self.results if not (one.finding or one.answer or one.unconfirmed)]
        return [one for one in silent if one.rule.examines(self.reading)]


def check_file(proposal: Proposal, records: list[RecordVersion] | None = None) -> Checks:
    """Every rule that is about this file; an answer that was taken back counts as none."""
    reading = read_file(proposal, records)
    rows = CheckAnswer.objects.filter(proposal=proposal.pk).select_related("answered_by")
    answers = {answer.rule: answer for answer in rows}
    asking = [rule for rule in RULES.values() if rule.asks(reading) or rule.code in answers]
    return Checks(reading, [_checked(rule, reading, answers.get(rule.code)) for rule in asking])


def _checked(rule: Rule, reading: Reading, row: CheckAnswer | None) -> Checked:
    finding = finding_of(rule, reading) if rule.asks(reading) else None
    answer = None if row is None or row.is_taken_back else row
    changed = answer is not None and answer.text_digest != digest_of(rule, reading, finding)
    unconfirmed = tuple(one for one in reading.unconfirmed if rule.code in (one.check, _UNDECIDED))
    is_earlier = finding is not None and answer is None and _was_found_before(rule, finding, reading)
    return Checked(rule, finding, answer, changed, row.lock if row else 0, unconfirmed, is_earlier)


def _was_found_before(rule: Rule, finding: Finding, reading: Reading) -> bool:
    before = reading.before_change
    if before is None or rule.level is Level.STOP or rule.code == _LATE or not rule.asks(before):
        return False
    former = finding_of(rule, before)
    if former is None:
        return False
    has_no_more = set(finding.parts) <= set(former.parts) and set(finding.lines) <= set(former.lines)
    return has_no_more and former.fill == finding.fill


def finding_of(rule: Rule, reading: Reading) -> Finding | None:
    """What the rule finds, without what a choice of the interview has answered."""
    finding = rule.find(reading) if rule.code not in reading.settled and rule.examines(reading) else None
    if finding is None or not reading.settled.intersection(finding.parts):
        return finding
    parts = tuple(part for part in finding.parts if part not in reading.settled)
    return replace(finding, parts=parts) if parts else None


def digest_of(rule: Rule, reading: Reading, finding: Finding | None) -> str:
    """What an answer to `rule` was given on: the texts that it is about, and what it found in them."""
    also = [*finding.parts, *finding.lines] if finding else []
    return reading.digest(rule.about, also)
