"""The facts as a letter or a press release tells them: no line of the department's timeline, and in です・ます."""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace

from common.wareki import BLANK
from incidents.models import Strand
from incidents.publication.polite_style import polite
from incidents.statements.composition import DONE, told_words
from incidents.statements.facts import Facts
from incidents.timeline.printed_rows import Entry, in_order


def for_outside(facts: Facts) -> Facts:
    """An incident that came from a published table keeps its words."""
    if not facts.incident.has_private_note:
        return facts
    incident = copy(facts.incident)
    incident.cause = polite(incident.cause, "によるものです", "したためです")
    for name in ("public_summary", "recovery_note", "secondary_damage_note", "remarks"):
        setattr(incident, name, polite(getattr(incident, name)))
    strands = {strand: list(_public_lines(lines)) for strand, lines in facts.strands.items()}
    days = ((incident.occurred_on, "事故が発生しました。"), (incident.first_known_on, "事故が判明しました。"))
    told = {line.day.start for line in strands[Strand.COURSE]}
    untold = [Entry(day, "", text) for day, text in days if day and day.start not in told]
    strands[Strand.COURSE] = in_order([*strands[Strand.COURSE], *untold])
    measures = [_measure(one) + (DONE if one in facts.done_measures else "") for one in facts.measures]
    return replace(facts, incident=incident, strands=strands, measures=measures, is_polite=True)


def as_named(facts: Facts, text: str, *, with_measures: bool) -> Facts:
    """Without the tellings, and the measures, of which `text` says nothing."""
    measures = [one for one in facts.measures if not with_measures or _measure(one) in text or one in text]
    tellings = [one for one in facts.tellings if told_words(one) in text or told_words(one, True) in text]
    return replace(facts, tellings=tellings, measures=measures)


def _measure(text: str) -> str:
    return polite(text.replace("\n", "").removesuffix("。").removesuffix("こと") + "。", "を行います", "します")


def _public_lines(lines: Sequence[Entry]) -> Iterator[Entry]:
    day = BLANK
    for line in lines:
        day = line.day or day
        if text := line.text if line.public_text is None else line.public_text:
            yield Entry(day, line.time, polite(text))
