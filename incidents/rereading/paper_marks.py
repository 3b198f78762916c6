"""Finds the sections of a draft whose text is older than its facts or contains a superseded count.

A section prints lines built from the facts, the incident's own texts, and lines that the office entered. The last two
kinds date from their last change, or from the last edit or confirmation of a section that contained them, in any draft.
So a line that a later report or correction takes over keeps its age.
"""

import hashlib
import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import dropwhile
from typing import Any, NamedTuple

from django.utils.text import Truncator

from incidents.models import Statement, StatementSection
from incidents.public_explanation.facts import FIGURES
from incidents.rereading.counts import figures_in
from incidents.rereading.fact_trail import FactTrail, fact_trail
from incidents.rereading.name_edits import is_reworded
from incidents.rereading.topics import Topics, describe, typed_line_topics
from incidents.statements.checks import sections_to_edit
from incidents.statements.completeness import label_of
from incidents.statements.joint_releases import incidents_of
from incidents.statements.joint_sections import layout_key
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.printing.prose.placeholders import alphanumerics

TICK = "reread_statement"  # a confirmation is a history row of the section with this action
_EDIT = "edit_statement"


@dataclass(frozen=True)
class OutdatedSection:
    """A warning that a section of an incident's draft document may be out of date.

    Its `lines` were written before the facts in `changes` changed, or contain the superseded numbers in `counts`.
    """

    key: str
    label: str
    lines: Sequence[str]
    changes: Sequence[ChangedFact]
    counts: Sequence[int]

    def __str__(self) -> str:
        quotes = "".join(f"「{Truncator(line).chars(60)}」" for line in self.lines[:2])
        words = f"「{self.label}」の文{quotes}{'など' if self.lines[2:] else ''}"
        counts = "、".join(f"{number:,}" for number in self.counts)
        if not self.changes:
            return f"{words}の{counts}は、変更前の数です。"
        words += f"の入力後に、{describe(self.changes)}が変わりました。"
        return f"{words}{counts}は変更前の数です。" if counts else words


class _Reading(NamedTuple):
    """One edit or confirmation of a document section: its history row and its text at that time."""

    row: Any
    text: str


class _Line(NamedTuple):
    """One line of free text in a section of an incident's document, with the kinds of fact that it describes.

    If the line was copied from one of the incident's texts, `position` is the index of the save that last changed that
    text. It is None if the line was typed into the section itself.
    """

    text: str
    topics: Topics
    position: int | None


def outdated_sections(paper: Statement, *, with_ticked: bool = False) -> list[OutdatedSection]:
    """Return a warning for each section of a draft, saved or not, whose text is outdated.

    A document other than a report to the Commission is checked only if `_has_own_words` is true for it. `with_ticked`
    also includes the sections that the office has already confirmed on this draft.
    """
    if paper.status != PaperStatus.DRAFT or not (paper.law or _has_own_words(paper)):
        return []
    marks: list[OutdatedSection] = []
    for trail in (fact_trail(incident.pk) for incident in incidents_of(paper)):
        if not trail.has_changes:
            continue
        for section in sections_to_edit(paper):
            lines = [line for line in _free_lines(section, trail, paper) if _may_be_outdated(line, trail)]
            if not lines:  # the usual case, which needs no further query
                continue
            readings = _readings(paper.incident_id, "" if paper.law else paper.kind).get(section.key, [])
            if with_ticked:
                readings = [read for read in readings if (read.row.action, read.row.statement_id) != (TICK, paper.pk)]
            marks += _mark(section, lines, trail, readings)
    return marks


def _has_own_words(paper: Statement) -> bool:
    """Return whether staff typed their own text about the facts into a saved draft of an incident's public document.

    It is False for a draft from release 1.0.0, which has no public explanation (対外説明) to compare with.
    """
    if not (paper.pk and paper.account_version_id):
        return False
    return any(_typed_lines(row) for row in sections_to_edit(paper) if typed_line_topics(row.key) != Topics())


def stamp_of(marks: Sequence[OutdatedSection]) -> str:
    """Return a hash of these outdated-text warnings, used as the value of the checkbox that confirms them.

    A confirmation from a page that showed different warnings does not match.
    """
    shown = [(mark.key, mark.lines, mark.counts, [change.after for change in mark.changes]) for mark in marks]
    return hashlib.sha256(json.dumps(shown).encode()).hexdigest()[:20]


def _typed_lines(section: StatementSection) -> list[str]:
    # A later report's generated text includes the contractor entered in the previous one, so treat it as entered.
    drafted = [] if section.key == "contractor" else section.drafted.splitlines()
    not_typed = {"", "なし", *map(alphanumerics, drafted)}
    return [line for line in section.text.splitlines() if alphanumerics(line) not in not_typed]


def _free_lines(section: StatementSection, trail: FactTrail, paper: Statement) -> Iterator[_Line]:
    printed = alphanumerics(section.text)
    sources = [text for text in trail.texts if text.section == section.key] if paper.law else []
    copied = set()
    for source in sources:
        for line in source.text.splitlines():
            if alphanumerics(line) and alphanumerics(line) in printed:
                copied.add(alphanumerics(line))
                yield _Line(line, source.topics, source.position)
    topics = typed_line_topics(layout_key(section.key))
    if topics == Topics():
        return
    for line in _typed_lines(section):
        if alphanumerics(line) not in copied:
            yield _Line(line, topics.for_text(line), None)


def _may_be_outdated(line: _Line, trail: FactTrail) -> bool:
    if figures_in(line.text) & trail.former_counts:
        return True
    if line.position is None:
        return trail.has_changed(line.topics)
    return bool(line.topics.changes(trail.since(line.position), trail.now))


def _mark(
    section: StatementSection, lines: Sequence[_Line], trail: FactTrail, readings: Sequence[_Reading]
) -> list[OutdatedSection]:
    """Return a list with the section's outdated-text warning, or an empty list if its lines are up to date."""
    marked = []
    changes: dict[str, ChangedFact] = {}
    counts: set[int] = set()
    for line in lines:
        seen = [read.row for read in readings if alphanumerics(line.text) in alphanumerics(read.text)]
        positions = [*map(trail.position_of, seen), *([] if line.position is None else [line.position])]
        found = line.topics.changes(trail.since(max(positions)), trail.now) if positions else []
        # An edit elsewhere in the text does not show that an old count was kept on purpose. Only a confirmation does.
        ticked = [trail.saves[trail.position_of(row)].facts[FIGURES] for row in seen if row.action == TICK]
        former = set() if trail.now[FIGURES] in ticked else figures_in(line.text) & trail.former_counts
        former -= _recounted_below(line, section, trail)
        if found or former:
            marked.append(line.text)
            changes |= {change.label: change for change in found}
            counts |= former
    return (
        [OutdatedSection(section.key, label_of(section), marked, list(changes.values()), sorted(counts))]
        if marked
        else []
    )


def _recounted_below(line: _Line, section: StatementSection, trail: FactTrail) -> set[int]:
    """Return the former counts whose successor a later line gives, if `line` is dated and so was true on its day."""
    if not line.topics.is_dated:
        return set()
    rows = dropwhile(lambda row: alphanumerics(line.text) not in alphanumerics(row), section.text.splitlines())
    later = figures_in("\n".join(list(rows)[1:])) & figures_in(trail.now[FIGURES])
    earlier = (figures_in(save.facts[FIGURES]) for save in trail.saves)
    return {number for counts in earlier if later - counts for number in counts}


@request_cached
def _readings(incident_id: int, kind: str) -> dict[str, list[_Reading]]:
    """Return, by section key, each time that staff edited a section's text or confirmed that it is still correct.

    It covers the incident's documents of `kind`, except erased ones. An empty `kind` means the reports to the
    Commission.
    """
    rows = StatementSection.history.filter(statement__incident=incident_id, statement__key__erased_at=None)
    rows = rows.filter(statement__kind=kind) if kind else rows.exclude(statement__law="")
    readings = defaultdict(list)
    before: dict[int, str] = {}
    for row in rows.select_related("statement__key").order_by("history_id"):
        texts = {"text": row.text, "drafted": row.drafted}
        if row.sealed:  # A letter's texts are encrypted.
            texts = json.loads(StatementSection(statement=row.statement, sealed=row.sealed).opened("sealed"))
        is_edit = row.action == _EDIT and is_reworded(before.get(row.id, texts["drafted"]), texts["text"])
        if is_edit or row.action == TICK:
            readings[row.key].append(_Reading(row, texts["text"]))
        before[row.id] = texts["text"]
    return readings
