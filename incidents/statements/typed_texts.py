"""How an incident's paper is made from its layout, for the warning about what an edited one leaves out."""

from functools import cache

from incidents.models import Statement, StatementStatus
from incidents.publication.wording import public_title
from incidents.statements import composition
from incidents.statements.checks import drafted_from, layout_of
from incidents.statements.facts import Facts, facts_of
from incidents.statements.joint_releases import incidents_of
from nerima_core.dispatches.kinds import LayoutUse
from nerima_core.printing.catalog import Layout


def layout_use(statement: Statement) -> LayoutUse | None:
    if statement.status != StatementStatus.DRAFT:
        return None

    @cache
    def all_facts() -> list[Facts]:
        return [facts_of(incident, statement.paper_day) for incident in incidents_of(statement)]

    def render(layout: Layout) -> str:
        wording = layout["wording"]
        title = composition.title_of(all_facts()[0], statement.law, wording, statement.kind)
        sections = drafted_from(all_facts(), statement, wording)
        return "\n".join([title, *(section.text for section in sections)])

    layout = layout_of(statement).as_mapping()
    return LayoutUse(layout, statement.paper_day, lambda: [_entered(facts) for facts in all_facts()], render)


def _entered(facts: Facts) -> list[object]:
    incident = facts.incident
    texts = [getattr(incident, field.attname) for field in incident._meta.concrete_fields if not field.choices]
    events = [entry.text for entries in facts.strands.values() for entry in entries]
    return [public_title(incident), texts, events, facts.figures, facts.measures]
