"""An upgrade step that keeps an earlier release's drafts valid although the default wording has changed."""

from datetime import datetime

from django.db import transaction

from incidents.follow_up_notices.upgrading import REASON, facts_at
from incidents.models import Measure, Statement, StatementKind, StatementSection, Telling, TimelineEvent
from incidents.models.statements import WORDING_EDITION
from incidents.statements.changes import is_possibly_approved
from incidents.statements.checks import behind_the_facts
from incidents.statements.joint_releases import incidents_of
from incidents.statements.sending_marks import was_already_sent
from incidents.statements.text_merge import CONFLICT, merge_text
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import SUBMITTED, Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import store_fact_snapshot
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM


@transaction.atomic
def adopt_wording() -> None:
    """Update the incident document drafts of an earlier release, so that new default wording does not outdate them.

    Where the facts are unchanged, the text generated now becomes the one that each section is compared with. A draft
    that may have been approved or sent keeps its text. Any other report takes the current wording, except in sections
    that are empty or whose edits conflict with it. Any other external document has to be drafted again from a public
    explanation.
    """
    drafts = Statement.objects.filter(status=PaperStatus.DRAFT, wording_edition__lt=WORDING_EDITION)
    for draft in drafts.filter(key__erased_at=None):
        dispatch = dispatch_for_draft(kinds.get(Statement.PAPER_KIND), draft)
        keeps_text = is_possibly_approved(dispatch) or was_already_sent(draft, dispatch)
        try:
            sections = behind_the_facts(draft) if draft.law and _has_same_facts(draft) else []
            if not draft.law and keeps_text and (dispatch.approval in SUBMITTED or _has_same_facts(draft)):
                store_fact_snapshot(draft.PAPER_KIND, draft, actor=SYSTEM, action="refresh_dispatch")
        except DomainError:  # the draft has no layout; its own page reports that
            sections = []
        for section in sections:
            now = vars(section)["now"]
            text = merge_text(section.drafted, section.text, now)
            if section.text and not keeps_text and CONFLICT not in text:
                section.text = text
            section.drafted = now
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
    written = [measures] if draft.kind == StatementKind.NOTICE else [measures, TimelineEvent.history.filter(**since)]
    if draft.law:
        # rows converted by an upgrade have no user
        written.append(Telling.history.filter(**since).exclude(history_user_id=None))
    if any(rows.exists() for rows in written):
        return False
    return all(facts_at(incident, moment) == facts_at(incident, None) for incident in incidents)


def _last_compared(draft: Statement) -> datetime | None:
    """Return when the draft was last generated from the facts or checked against them on submission, or None."""
    taken = StatementSection.history.filter(statement=draft, action__in=("draft_statement", "redraft_section"))
    submitted = Dispatch.history.filter(kind=Statement.PAPER_KIND, row=draft.pk).exclude(digest="")
    moments = [*taken.values_list("history_date", flat=True), *submitted.values_list("history_date", flat=True)]
    return max(moments, default=None)
