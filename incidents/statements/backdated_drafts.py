"""Drafts a document that was already sent outside the system, using the facts as of its sending date."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.models import Incident, Statement
from incidents.models.statements import NOT_STATED
from incidents.statements import services
from incidents.statements.checks import known_day, require_same_sections
from incidents.statements.text_merge import CONFLICT
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.locks import copy_description, dispatch_for_draft, save
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.printing.prose.placeholders import TO_FILL

_ACTION = "edit_statement"


@transaction.atomic
def draft_already_sent_report(
    incident: Incident,
    *,
    kind: str,
    law: str,
    sent_on: date,
    means: str,
    on: date,
    actor: Actor,
) -> Statement:
    """Return a draft that records a report already sent on `sent_on`, reusing the existing draft or creating one."""
    incident = lock_and_authorize(incident, actor, "draft_statement")
    _require_possible(incident, sent_on, on)
    draft = incident.statements.filter(kind=kind, law=law, status=PaperStatus.DRAFT).order_by("pk").last()
    if draft is None:
        draft = services.draft_statement(incident, kind=kind, law=law, paper_day=sent_on, actor=actor)
    draft = mark_already_sent(draft, sent_on=sent_on, means=means, on=on, actor=actor)
    # Nobody is asked for the blanks of a form that the report was never written on.
    for section in draft.sections.filter(is_removed=False):
        if TO_FILL in section.text and CONFLICT not in section.text:
            section.store_as(actor, action=_ACTION, text=section.text.replace(TO_FILL, NOT_STATED))
    return draft


@transaction.atomic
def mark_already_sent(statement: Statement, *, sent_on: date, means: str, on: date, actor: Actor) -> Statement:
    """Mark a draft as already sent on `sent_on`, which becomes its date.

    A report to the Commission is also tied to that day's facts until it is issued. Any approval is voided. Text that a
    user wrote is kept.
    """
    kind = kinds.get(statement.PAPER_KIND)
    row: Statement = kind.lock(statement.pk)
    rules.require(actor, _ACTION, row.incident)
    issuance.require_draft(row)
    _require_possible(row.incident, sent_on, on)
    require_same_sections(row, sent_on)
    row.store_as(actor, action=_ACTION, paper_day=sent_on)
    approvals.void(kind.code, row, actor=actor, action=_ACTION)
    dispatch = dispatch_for_draft(kind, row)
    dispatch.options = {"sent_on": str(sent_on), "means": means}
    copy_description(dispatch, row, dispatch.options)
    save(dispatch, actor, _ACTION)
    if row.law:  # only reports take the facts; other documents keep their text as sent
        services.take_facts(row, actor)
    services.redate(row, actor, _ACTION)
    row = kind.get(row.pk)
    approvals.store_fact_snapshot(kind.code, row, actor=actor, action=_ACTION)
    return row


def _require_possible(incident: Incident, sent_on: date, on: date) -> None:
    if sent_on > on:
        raise ValidationError({"sent_on": f"送付した日は、本日（{format_date(on)}）までの日にしてください。"})
    first = known_day(incident).start
    if first and sent_on < first:
        words = f"この書類は、{format_date(first)}より前には送付できません。送付した日を確認してください。"
        raise ValidationError({"sent_on": words})
