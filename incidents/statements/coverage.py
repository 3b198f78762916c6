"""What a notice or a report covers when it is issued."""

from dataclasses import replace

from history.sealed import STAND_IN
from incidents.duties import found_heads
from incidents.duties.coverage import Coverage, coverage_of, items_in
from incidents.duties.facts import persons_of
from incidents.models import Statement, StatementKind
from incidents.statements.recipients import checked_reach


def named_by(statement: Statement, recipients: int | None, reach: str = "") -> Coverage:
    """The present facts, since nothing else is issued."""
    incident = statement.incident
    quantities = list(incident.quantities.filter(is_removed=False))
    named = coverage_of(incident, quantities, [head.code for head in found_heads(incident)])
    if not named.items:  # 「調査中」 covers none of those that are found later
        written = statement.sections.filter(key="data_items", is_removed=False).first()
        typed_items = items_in(written.text) if written else []
        # `coverage` is in clear, so the words of an encrypted notice are read from it when they are needed.
        named = replace(named, items=[STAND_IN] if typed_items and statement.key_id else typed_items)
    if statement.kind != StatementKind.NOTICE:
        return named
    counted, reach = persons_of(quantities), checked_reach(statement, reach, recipients)
    is_for_all = not reach and counted and recipients and recipients >= counted.least  # as a released call means it
    return replace(named, recipients=None if is_for_all else recipients or None, reach=reach)
