"""The facts as outsiders are told them: no line of the department's timeline, and in です・ます.

A list is put into です・ます only if each of its lines can be. Otherwise all stay as typed, as the notes that they are.
"""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace

from incidents.models import Strand
from incidents.publication.polite_style import plain_sentences, polite, stays_a_note
from incidents.statements.facts import Facts
from incidents.statements.measure_notes import measure_note
from incidents.timeline.printed_rows import Entry
from nerima_core.common.wareki import BLANK

MEASURES_LEAD = "再発防止策は、つぎのとおりです。"


def for_outside(facts: Facts) -> Facts:
    """An incident that came from a published table keeps its words."""
    if not facts.incident.has_private_note:
        return facts
    incident = copy(facts.incident)
    for name in ("cause", "public_summary", "recovery_note", "secondary_damage_note"):
        setattr(incident, name, polite(getattr(incident, name)))
    strands = {strand: list(public_lines(lines)) for strand, lines in facts.strands.items()}
    facts = replace(facts, incident=incident, strands=strands, measures=_measure_lines(facts), is_polite=True)
    typed = [line.text for line in strands[Strand.COURSE] + strands[Strand.RESPONSE]]
    typed += [telling.public_text for telling in facts.tellings]
    if any(stays_a_note(text) for text in typed):
        return facts
    return _with_polite_rows(facts)


def _with_polite_rows(facts: Facts) -> Facts:
    strands = {}
    for strand, lines in facts.strands.items():
        strands[strand] = [line._replace(text=polite(line.text)) for line in lines]
    tellings = [copy(telling) for telling in facts.tellings]
    for telling in tellings:
        telling.public_text = polite(telling.public_text)
    return replace(facts, strands=strands, tellings=tellings)


def _measure_lines(facts: Facts) -> list[str]:
    is_prose = not any(plain_sentences(_measure(text)) for text in facts.measures)
    lines = [] if is_prose else [MEASURES_LEAD]
    for text in facts.measures:
        line = _measure(text) if is_prose else f"・{text}"
        lines.append(line + measure_note(facts, text))
    return lines


def as_named(facts: Facts, text: str, *, with_measures: bool) -> Facts:
    """Return the facts without the contacts, and the measures, of which `text` says nothing."""
    measures = [one for one in facts.measures if not with_measures or _measure(one) in text or one in text]
    tellings = [row for row in facts.tellings if row.public_text in text or polite(row.public_text) in text]
    return replace(facts, tellings=tellings, measures=measures)


def _measure(text: str) -> str:
    return polite(text.replace("\n", "").removesuffix("。").removesuffix("こと") + "。")


def public_lines(lines: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the lines that the office has ticked or written, in its words."""
    day = BLANK
    for line in lines:
        day = line.day or day
        if text := line.text if line.public_text is None else line.public_text:
            yield Entry(day, line.time, text)
