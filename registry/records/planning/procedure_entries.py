"""Finds the entries in other registers that belong to a proposal's related procedures (関連する手続).

Only links and equal names match, never similar names.
"""

from collections.abc import Sequence
from typing import NamedTuple

from django.db.models import Min
from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.filing.states import FilingStatus
from registry.records.models import Proposal


class ProcedureEntry(NamedTuple):
    """A link to an entry in another register, with its name and status label."""

    name: str
    state: str
    url: str


def activity_entries(versions: Sequence[ActivityVersion]) -> list[ProcedureEntry]:
    """Return a link (`ProcedureEntry`) for each activity version, labelled with the activity's number and name."""
    return [
        ProcedureEntry(
            f"{one.activity.number or ''} {one.name}".strip(),
            one.get_status_display(),
            reverse("view_activity", args=[one.activity_id]),
        )
        for one in versions
    ]


def file_entries(activity: Activity, proposal: Proposal, user: User) -> list[ProcedureEntry]:
    """Return entries for the activity's personal files that were created after the proposal and that `user` may view.

    An older file cannot be the new file that the proposal plans. Abolished, withdrawn and migrated ones are left out.
    """
    linked = PersonalFileVersion.objects.serving(activity.pk).filter(file__abolished_on=None, is_migrated=False)
    rows = rules.permitted(linked.exclude(status=FilingStatus.WITHDRAWN), user, "view_personalfileversion")
    created = proposal.history.aggregate(at=Min("history_date"))["at"]
    older = PersonalFile.history.filter(id__in=rows.values("file"), history_date__lt=created).values("id")
    # For each file, use its last registered version, or else the one in progress.
    versions = sorted(rows.exclude(file__in=older), key=lambda row: (row.status == FilingStatus.REGISTERED, row.pk))
    return [
        ProcedureEntry(one.name, one.get_status_display(), reverse("view_personalfile", args=[one.file_id]))
        for one in {one.file_id: one for one in versions}.values()
    ]


def work_entries(activity: Activity, user: User) -> list[ProcedureEntry]:
    """Return links to the activity's current `AssessedWork` rows (My Number assessments) that `user` may view.

    They are read through the reverse relation, because this app may not import theirs.
    """
    rows = rules.permitted(activity.assessed_works.filter(is_removed=False, ended_on=None), user, "view_assessedwork")
    return [
        ProcedureEntry(one.name, "事務の登録済、評価の状況は事務のページで確認", one.get_absolute_url()) for one in rows
    ]
