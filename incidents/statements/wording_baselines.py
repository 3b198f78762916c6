"""At the upgrade, lets the drafts of an earlier release stand although the default wording has changed."""

from datetime import datetime

from django.db import transaction

from dispatches.models import Dispatch
from history.errors import DomainError
from history.writing import SYSTEM
from incidents.audiences.conversion import REASON, facts_at
from incidents.models import (
    Measure,
    Statement,
    StatementKind,
    StatementSection,
    StatementStatus,
    Telling,
    TimelineEvent,
)
from incidents.models.statements import WORDING_EDITION
from incidents.statements.checks import behind_the_facts
from incidents.statements.joint_releases import incidents_of


@transaction.atomic
def adopt_wording() -> None:
    """Make today's draft the baseline of each section whose facts have not changed. Its text and approval stay."""
    drafts = Statement.objects.filter(status=StatementStatus.DRAFT, wording_edition__lt=WORDING_EDITION)
    for draft in drafts.filter(key__erased_at=None):
        try:
            sections = behind_the_facts(draft) if _has_same_facts(draft) else []
        except DomainError:  # it has no layout, which its own page says
            sections = []
        for section in sections:
            section.drafted = vars(section)["now"]
            section.save_as(SYSTEM, action="redraft_section", reason=REASON)
        draft.wording_edition = WORDING_EDITION
        draft.save_as(SYSTEM, action="redraft_section", reason=REASON)


def _has_same_facts(draft: Statement) -> bool:
    moment = _last_compared(draft)
    if moment is None:
        return False
    incidents = incidents_of(draft)
    since = {"incident__in": incidents, "history_date__gt": moment}
    measures = Measure.history.filter(**since).exclude(action="report_measure")
    if draft.kind == StatementKind.NOTICE:  # a letter stays true beside a further measure, and prints no timeline
        written = [measures.exclude(history_type="+")]
    else:
        written = [measures, TimelineEvent.history.filter(**since)]
    if draft.law:
        written.append(Telling.history.filter(**since).exclude(history_user_id=None))  # the conversion has no user
    if any(rows.exists() for rows in written):
        return False
    return all(facts_at(incident, moment) == facts_at(incident, None) for incident in incidents)


def _last_compared(draft: Statement) -> datetime | None:
    """Return when it last took the facts, or was found to have them on its way to the approver."""
    taken = StatementSection.history.filter(statement=draft, action__in=("draft_statement", "redraft_section"))
    submitted = Dispatch.history.filter(kind=Statement.PAPER_KIND, row=draft.pk).exclude(digest="")
    moments = [*taken.values_list("history_date", flat=True), *submitted.values_list("history_date", flat=True)]
    return max(moments, default=None)
