"""The rows as they stand after a step: each table is read once, for the invariants and for the next choice."""

from collections import defaultdict
from datetime import date
from functools import cached_property

from django.utils import timezone

from councils.models import AgendaItem, Attendance, Meeting, Minutes, Outcome
from nerima_core.history.write_context import SYSTEM
from registry.activities.consistency import queries
from registry.activities.entry_updates.queries import waiting
from registry.activities.models import ActivityTransfer, ActivityVersion, EntryUpdate, PlanChange
from registry.file_register.models import FileActivity, FilePolicy, PersonalFile, PersonalFileVersion, PublicEntry
from registry.filing.timeline import timeline_of
from registry.records.models import Paper, Partner, Proposal, RenewalBatch
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import SETTLED, WAITING, Route, Status
from tests.records.machine.owners import OrganizationRows


def table(rows):
    return cached_property(lambda self: list(rows.order_by("pk")))


def grouped(rows, key):
    groups = defaultdict(list)
    for row in rows:
        groups[key(row)].append(row)
    return groups


def identity(version):
    """What it is a version of."""
    name = {ActivityVersion: "activity", PersonalFileVersion: "file"}.get(type(version)) or version.IDENTITY
    return name, getattr(version, f"{name}_id")


def has_effect(record):
    return record.status in SETTLED or (record.status in WAITING and record.route == Route.REPORT)


def is_ending(record):
    return record.is_end and has_effect(record) and not record.is_called_off


def route_of(item):
    return Route.CONSULTATION if item.block.kind == "consultation" else Route.REPORT


class Rows(OrganizationRows):
    activities = table(ActivityVersion.objects.select_related("activity"))
    transfers = table(ActivityTransfer.objects.all())
    updates = table(EntryUpdate.objects.all())
    plan_changes = table(PlanChange.objects.all())
    policies = table(FilePolicy.objects.all())
    files = table(PersonalFileVersion.objects.all())
    personal_files = table(PersonalFile.objects.all())
    links = table(FileActivity.objects.filter(is_linked=True))
    entries = table(PublicEntry.objects.all())
    proposals = table(Proposal.objects.all())
    papers = table(Paper.objects.all())
    partners = table(Partner.objects.all())
    batches = table(RenewalBatch.objects.all())
    meetings = table(Meeting.objects.all())
    attendances = table(Attendance.objects.all())
    minutes = table(Minutes.objects.all())
    items = table(AgendaItem.objects.filter(is_removed=False).select_related("block", "consultation"))
    outcomes = table(Outcome.objects.filter(is_undone=False).select_related("vote"))

    def __init__(self):
        self.today = timezone.localdate()

    @cached_property
    def by_kind(self):
        found = {kind: list(kind.model.objects.order_by("pk")) for kind in KINDS.values()}
        for records in found.values():
            for record in records:
                record.proposal = self.proposal[record.proposal_id]
        return found

    @cached_property
    def records(self):
        return [record for records in self.by_kind.values() for record in records]

    @property
    def uses(self):
        return self.by_kind[OUT_OF_PURPOSE]

    @property
    def outsourcings(self):
        return self.by_kind[OUTSOURCING]

    @cached_property
    def proposal(self):
        return {one.pk: one for one in self.proposals}

    @cached_property
    def meeting(self):
        return {one.pk: one for one in self.meetings}

    @cached_property
    def outcome(self):
        """By the key of its item."""
        return {one.item_id: one for one in self.outcomes}

    @cached_property
    def misfits(self):
        """Sorted, because the rules have the order in which their modules happened to be imported."""
        return sorted(queries.of_departments(None, self.today, SYSTEM), key=lambda one: one.rule.code)

    @cached_property
    def plans(self):
        return [plan for one in self.versions for plan in timeline_of(one).plans([one], self.today)]

    @cached_property
    def passed_plans(self):
        plans = [plan for version in self.versions for plan in timeline_of(version).plans([version], date.min)]
        return [plan for plan in plans if plan.day <= self.today]

    @cached_property
    def outdated(self):
        return waiting(self.today)

    @property
    def versions(self):
        return [*self.activities, *self.files, *self.records]

    @property
    def open_items(self):
        return [item for item in self.items if item.pk not in self.outcome]

    def sheets(self, proposal):
        """Without the merged copies, which replace a sheet of the same proposal."""
        own = [one for one in self.records if one.proposal_id == proposal.pk and one.status != Status.WITHDRAWN]
        return [one for one in own if not any(type(it) is type(one) and it.pk == one.replaces_id for it in own)]

    def waits(self, proposal, route):
        return any(one.status in WAITING and one.route == route for one in self.sheets(proposal))

    def course(self, version):
        """The versions of the same thing that have a first day, oldest first."""
        return self.courses[identity(version)]

    @cached_property
    def courses(self):
        return grouped(
            sorted((one for one in self.versions if one.valid_from), key=lambda one: one.valid_from), identity
        )

    def is_last(self, version):
        return self.course(version)[-1:] == [version]
