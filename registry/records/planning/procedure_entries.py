"""What the other registers hold for a proposal's 関連する手続. Only links and equal names count, never similar ones."""

from collections.abc import Sequence
from typing import NamedTuple

from django.db.models import Min
from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.filing.states import ActivityStatus
from registry.records.models import Proposal


class ProcedureEntry(NamedTuple):
    """A row of another register, and how far it is."""

    name: str
    state: str
    url: str


def activity_entries(versions: Sequence[ActivityVersion]) -> list[ProcedureEntry]:
    """With the number that the 記録票 needs."""
    return [
        ProcedureEntry(
            f"{one.activity.number or ''} {one.name}".strip(),
            one.get_status_display(),
            reverse("view_activity", args=[one.activity_id]),
        )
        for one in versions
    ]


def file_entries(activity: Activity, proposal: Proposal, user: User) -> list[ProcedureEntry]:
    """The business's files that were begun after the proposal: an older one is not the new file that it plans."""
    linked = PersonalFileVersion.objects.serving(activity.pk).filter(file__abolished_on=None, is_migrated=False)
    rows = rules.permitted(linked.exclude(status=ActivityStatus.WITHDRAWN), user, "view_personalfileversion")
    created = proposal.history.aggregate(at=Min("history_date"))["at"]
    older = PersonalFile.history.filter(id__in=rows.values("file"), history_date__lt=created).values("id")
    # Of each file its last registered version, else the one under way.
    versions = sorted(rows.exclude(file__in=older), key=lambda row: (row.status == ActivityStatus.REGISTERED, row.pk))
    return [
        ProcedureEntry(one.name, one.get_status_display(), reverse("view_personalfile", args=[one.file_id]))
        for one in {one.file_id: one for one in versions}.values()
    ]


def work_entries(activity: Activity, user: User) -> list[ProcedureEntry]:
    """The 事務 that name the business; read through the relation, as their application lies above this one."""
    rows = rules.permitted(activity.assessed_works.filter(is_removed=False, ended_on=None), user, "view_assessedwork")
    return [
        ProcedureEntry(one.name, "事務の登録済、評価の状況は事務のページで確認", one.get_absolute_url()) for one in rows
    ]
