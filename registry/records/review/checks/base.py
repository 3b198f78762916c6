"""点検の形: what a rule says about itself, and what it answers."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import NamedTuple

from nerima_core.common.municipality import localize
from registry.records.models import RecordVersion
from registry.records.proposals.wording import is_model_ward
from registry.records.review.checks.parts import label_of
from registry.records.review.checks.reading import Facet, Reading
from registry.records.sheets.kinds import RecordKind

UNWRITTEN = "未記載の事項"


class Level(Enum):
    """重さ: whether the file may go on without an answer."""

    STOP = "要修正"
    WARNING = "注意"
    HINT = "参考"  # worth knowing, but a sound proposal has these too, so nobody is asked to act


@dataclass(frozen=True)
class Passage:
    """典拠: the words that a rule follows from, and where they stand; not `quoted`: what they come to."""

    words: str
    source: str
    quoted: bool = True


class Spot(NamedTuple):
    """A sheet that a finding is about, what is said of it, and its field where the rule's facets do not tell that."""

    record: RecordVersion
    words: str = ""
    field: str = ""


@dataclass(frozen=True)
class Finding:
    """見つかったこと: which parts are not told, sentences about single sheets, and what the message names."""

    parts: tuple[str, ...] = ()
    lines: tuple[str, ...] = ()
    fill: Mapping[str, str] = field(default_factory=dict)
    # Without any, it is about every sheet of the rule's kinds.
    spots: tuple[Spot, ...] = ()
    # What an editor says in place of the rule's message.
    hint: str = ""
    # The sheets that the page offers to add.
    missing_kinds: tuple[RecordKind, ...] = ()

    @property
    def part_labels(self) -> list[str]:
        """The parts in the words of a screen."""
        return [label_of(part) for part in self.parts]


@dataclass(frozen=True)
class Rule:
    """点検の項目: one question to a file. `find` answers None when there is nothing to be said."""

    code: str
    name: str
    message: str
    passages: tuple[Passage, ...]
    find: Callable[[Reading], Finding | None]
    # Kinds of records that it asks about; empty: all.
    kinds: frozenset[str] = frozenset()
    # Where the answer is written, and what an answer given to the rule depends on.
    fill_in: tuple[Facet, ...] = ()
    about: tuple[Facet, ...] = ()
    level: Level = Level.WARNING
    # What the parts of a finding are.
    parts_label: str = UNWRITTEN
    # Whether there is anything to examine. Without, the rule has neither found anything nor been passed.
    examines: Callable[[Reading], bool] = lambda reading: True
    # Whether it reads the prose of the papers for the council. A sheet has answers instead, and is not asked for prose.
    reads_papers: bool = False
    # Whether it is also asked of a proposal that only ends records, though nothing can be written on such a sheet.
    reads_ends: bool = False

    def asks(self, reading: Reading) -> bool:
        """Whether the file has anything that the rule is about."""
        # Nothing in a closed proposal can be edited or answered. 台帳の点検 reports what no longer fits the registers.
        if reading.proposal.is_closed and self.level is not Level.HINT:
            return False
        if self.level is not Level.STOP and reading.only_ends and not self.reads_ends:
            return False
        if self.reads_papers:
            return bool(reading.papers_on(*self.kinds))
        return not self.kinds or bool(self.kinds & reading.kinds)

    @property
    def own_passages(self) -> tuple[Passage, ...]:
        """The passages quote the model ward's council, so no other municipality is shown them as its own."""
        return self.passages if is_model_ward() else ()

    def words(self, finding: Finding) -> str:
        """The message with what was found in its places."""
        return localize(self.message).format(**finding.fill)


def council_questions(*rules: Rule) -> tuple[Rule, ...]:
    """Return the rules as hints on a paper: what the council has asked of such papers before."""
    return tuple(replace(rule, level=Level.HINT, reads_papers=True) for rule in rules)


def of_parts(told_of: Mapping[str, bool], fill: Mapping[str, str] | None = None) -> Finding | None:
    """A finding of the parts that are not told of (`told_of`: part → whether it is)."""
    parts = tuple(part for part, is_told in told_of.items() if not is_told)
    return Finding(parts=parts, fill=fill or {}) if parts else None
