"""Builds a proposal's filing text (起案文) as it was at acceptance, ignoring later moves and renames."""

from dataclasses import replace
from datetime import date, datetime

from django.apps import apps
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Min

from nerima_core.history.point_in_time import tables_at
from nerima_core.organization.models import Department, User
from registry.records.models import Proposal
from registry.records.proposals.filing import Filing, filing
from registry.records.sheets.kinds import KINDS
from registry.records.states import UNDER_REVIEW, Status

_BEFORE_ACCEPTANCE = [Status.DRAFT, *UNDER_REVIEW]


def accepted_at(proposal: Proposal) -> datetime | None:
    """Return when the proposal's last acceptance finished being written, or None if it is not accepted."""
    if proposal.status in (*_BEFORE_ACCEPTANCE, Status.MIGRATED):
        return None
    trail = Proposal.history.filter(id=proposal.pk).order_by("history_id")
    last_open = trail.filter(status__in=_BEFORE_ACCEPTANCE).last()
    acceptance = trail.filter(history_id__gt=last_open.history_id if last_open else 0).first()
    if acceptance is None or acceptance.status == Status.WITHDRAWN:
        return None
    moments: list[datetime] = [acceptance.history_date]
    for kind in KINDS.values():
        # The same step writes the records a moment later. Accepting a later change writes them again under the same
        # action, so only each record's first entry counts.
        entries = kind.model.history.filter(proposal=proposal.pk, action=acceptance.action)
        entries = entries.exclude(status__in=_BEFORE_ACCEPTANCE).exclude(replaces__proposal=proposal.pk)
        if last_open:
            entries = entries.filter(history_date__gte=last_open.history_date)
        moments += [entry["first"] for entry in entries.order_by().values("id").annotate(first=Min("history_date"))]
    return max(moments)


def filing_of(proposal: Proposal, today: date) -> Filing:
    """Return the proposal's filing text (起案文), as of its acceptance if it has been accepted.

    The document number (文書番号) and retention period (保存年限) are the current ones, because they may be entered
    later.
    """
    moment = accepted_at(proposal)
    if moment is None:
        return filing(proposal, proposal.records(), day=today)
    retention = proposal.retention
    # Filing texts approved before the upgrade to 1.1.0 did not include a change's reason or the former partner.
    upgrade = MigrationRecorder.Migration.objects.filter(app="records", name="0025_partner_starts")
    tells_changes = not upgrade.filter(applied__gt=moment).exists()
    with tables_at(moment, [*apps.get_app_config("records").get_models(), Department, User], subject=proposal):
        accepted = Proposal.objects.get(pk=proposal.pk)
        accepted.document_number = proposal.document_number
        accepted.retention = retention
        text = filing(accepted, accepted.records(), day=today, tells_changes=tells_changes)
        return replace(text, is_as_accepted=True)
