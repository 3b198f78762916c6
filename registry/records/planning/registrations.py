"""Finds a proposal's records that await an activity registration (業務登録), and the registrations that may match."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import reduce
from operator import or_
from urllib.parse import urlencode

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.activities.models import Activity, ActivityVersion
from registry.filing.states import UNDECIDED, FilingStatus
from registry.records.models import Proposal, RecordVersion
from registry.records.register.hits import read_number
from registry.records.sheets.kinds import KINDS
from registry.records.states import FINAL, Status

_CLOSED = (Status.WITHDRAWN, Status.REJECTED, Status.MIGRATED)
HANDED_ON = [status for status in (Status.AWAITING_HEAD, *FINAL) if status not in _CLOSED]


@dataclass(frozen=True)
class UnlinkedGroup:
    """A proposal's records that name the same business activity but lack its foreign key or registration number."""

    sheets: Sequence[RecordVersion]
    candidates: Sequence[ActivityVersion]  # matching activities, registered or in progress

    @property
    def name(self) -> str:
        """The activity's name as the group's first record spells it."""
        return self.sheets[0].activity_name

    @property
    def linkable(self) -> list[ActivityVersion]:
        """The registered candidate activities that the records can be linked to.

        If an activity number was entered, only the activity with that number qualifies.
        """
        typed = read_number(self.sheets[0].activity_number)
        registered = [one for one in self.candidates if one.status == FilingStatus.REGISTERED]
        return [one for one in registered if not typed or typed == one.activity.number]

    @property
    def has_taken_effect(self) -> bool:
        """Whether any record of the group has an effective date, so that linking it requires a correction (正誤)."""
        return any(sheet.valid_from for sheet in self.sheets)


def start_registration_url(proposal: Proposal, name: str) -> str:
    """Return the URL of the page that drafts the activity registration (業務登録) of `name` for this proposal."""
    return f"{reverse('start_registration', args=[proposal.pk])}?{urlencode({'name': name})}"


def unlinked_groups(proposal: Proposal, records: Sequence[RecordVersion], actor: Actor) -> list[UnlinkedGroup]:
    """Return the records that still need their activity link or number, grouped by activity with candidate matches.

    `_needs_activity_link` says which do. A linked record is left out if its activity is abolished or hidden from
    `actor`. Groups follow the order of the records. It takes one query, or none if no record needs either.
    """
    groups: dict[tuple[int | None, str, str], list[RecordVersion]] = defaultdict(list)
    for record in filter(_needs_activity_link, records):
        groups[record.activity_id, read_number(record.activity_number), name_key(record.activity_name)].append(record)
    if not groups:
        return []
    known = Q(department=proposal.department_id) | Q(activity__number__in=[number for _, number, _ in groups])
    known |= Q(activity__in=[pk for pk in (proposal.new_activity_id, *(pk for pk, _, _ in groups)) if pk])
    latest = ActivityVersion.objects.latest_of_each().filter(known, abolished_on=None)
    rows = rules.permitted(latest.exclude(status=FilingStatus.WITHDRAWN), actor, "view_activityversion")
    versions = list(rows.select_related("activity").order_by("pk"))
    found = [UnlinkedGroup(sheets, _candidates(sheets[0], versions, proposal)) for sheets in groups.values()]
    # The registration started from this proposal may have been given another name.
    taken = {one.activity_id for group in found for one in group.candidates} | {one.activity_id for one in records}
    renamed = [one for one in versions if one.activity_id == proposal.new_activity_id and one.activity_id not in taken]
    return [
        group if group.candidates else replace(group, candidates=renamed)
        for group in found
        if group.candidates or group.sheets[0].activity_id is None
    ]


def _needs_activity_link(record: RecordVersion) -> bool:
    """Return whether the record still needs the foreign key to the business activity that it names, or its number.

    A withdrawn, rejected, migrated or expired version does not, nor does an end (終了). Nor does a change (変更) with
    no effective date yet: it gets the link from the version that it replaces.
    """
    is_over = record.valid_to is not None and record.valid_to <= timezone.localdate()
    if record.status in _CLOSED or is_over or record.is_end or (record.is_change and record.valid_from is None):
        return False
    if record.activity is None:
        return bool(record.activity_name.strip())
    return bool(record.activity.number) and not record.activity_number.strip()


def _candidates(sheet: RecordVersion, versions: list[ActivityVersion], proposal: Proposal) -> list[ActivityVersion]:
    if sheet.activity_id:
        return [one for one in versions if one.activity_id == sheet.activity_id]
    number, name = read_number(sheet.activity_number), name_key(sheet.activity_name)
    namesakes = [one for one in versions if name_key(one.name) == name]
    return (
        [one for one in versions if number and one.activity.number == number]
        or [one for one in namesakes if one.activity_id == proposal.new_activity_id]
        or [one for one in namesakes if one.department_id == proposal.department_id]
    )


def awaits_department(today: date) -> Q:
    """Return a filter for proposals past the draft stage with a record whose activity the department must register.

    Such a record has no activity link, and no registration started from the proposal is in progress. Withdrawn,
    rejected, migrated and expired records do not count, nor do ends (終了) and changes (変更) with no effective date.
    """
    under_way = ActivityVersion.objects.filter(status__in=UNDECIDED, activity=OuterRef("new_activity"))
    waits = Q(activity=None, ends_on=None) & (Q(replaces=None) | Q(valid_from__isnull=False))
    waits &= ~Q(status__in=_CLOSED) & ~Q(valid_to__lte=today)
    # This uses the index once to find the few unlinked records. `Exists` would search them for every proposal.
    sheets = (Q(pk__in=kind.model.objects.filter(waits).values("proposal")) for kind in KINDS.values())
    return Q(reduce(or_, sheets), ~Exists(under_way), status__in=HANDED_ON)


def awaits_office(today: date) -> Q:
    """Return a Q for proposals with a record that the privacy office still has to link to a registered activity.

    Only records in force today or later count. A linked record counts too if it lacks its activity's number.
    """
    registered = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, valid_to=None)
    # The `IN` lists are evaluated once. The per-record subquery comes last, so it runs only for the few name matches.
    namesake = registered.filter(name=OuterRef("activity_name"), department=OuterRef("proposal__department"))
    named = Q(proposal__new_activity__in=registered.values("activity"))
    named |= Q(activity_name__in=registered.values("name")) & Q(Exists(namesake))
    is_known = Q(activity_number__in=registered.values("activity__number")) | (Q(activity_number="") & named)
    waits = (Q(activity=None) & is_known) | Q(activity__number__isnull=False, activity_number="")
    return reduce(or_, (Q(pk__in=sheets.filter(waits).values("proposal")) for sheets in _effective_sheets(today)))


def unnumbered_activities(today: date) -> QuerySet:
    """Return the registered business activities that have no number, so that records of theirs show a blank one.

    Only records in force today or later count. The result is empty in a municipality that does not number its
    activities.
    """
    gaps = (Q(activity__in=sheets.filter(activity_number="").values("activity")) for sheets in _effective_sheets(today))
    gives_numbers = Exists(Activity.objects.filter(number__isnull=False))
    registered = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, valid_to=None)
    return registered.filter(gives_numbers, reduce(or_, gaps), activity__number=None)


def _effective_sheets(today: date) -> list[QuerySet]:
    """Return one QuerySet per record kind of the versions that are in force today or from a later day."""
    is_effective = Q(valid_from__isnull=False) & ~Q(valid_to__lte=today) & ~Q(status__in=_CLOSED)
    return [kind.model.objects.filter(is_effective) for kind in KINDS.values()]
