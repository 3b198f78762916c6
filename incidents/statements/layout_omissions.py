"""Renders a report to the Commission with a given layout, to warn about content that an edited layout omits."""

from incidents.models import Statement
from incidents.statements.checks import drafted_from, layout_of
from incidents.statements.facts import Facts, facts_of
from nerima_core.dispatches.kinds import LayoutUse
from nerima_core.printing.catalog import Layout


def layout_use(report: Statement) -> LayoutUse:
    def render(layout: Layout) -> str:
        sections = drafted_from(facts_of(report.incident, report.paper_day), report, layout["wording"])
        return "\n".join(section.text for section in sections)

    def entered() -> object:
        return _entered(facts_of(report.incident, report.paper_day))

    return LayoutUse(layout_of(report).as_mapping(), report.paper_day, entered, render)


def _entered(facts: Facts) -> list[object]:
    incident = facts.incident
    texts = [getattr(incident, field.attname) for field in incident._meta.concrete_fields if not field.choices]
    events = [entry.text for entry in facts.events]
    return [texts, events, facts.figures, [measure.text for measure in facts.measures]]
