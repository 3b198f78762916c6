"""Every kind of waiting request, against every write to its entry and against the day of its acceptance."""

from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.files import scanning
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, WriteContext
from nerima_core.organization.reorganizing import reorganize
from nerima_privacy.reports.holdings import holdings
from registry.activities import services
from registry.activities.forms import FilingRegistrationForm
from registry.activities.scans import SCANS as ACTIVITY_SCANS
from registry.activities.transfers.services import transfer_activity
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import request_file_abolition, revise_personal_file
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import corrections, transitions
from registry.filing.timeline import TIMELINES, timeline_of
from registry.records.models import Proposal
from registry.records.proposals.services import settling, steps
from registry.records.register.services.amending import correct_record
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING
from registry.records.states import Route
from tests.file_register import factories as files
from tests.home.dashboards import groups
from tests.organization.one_officer import choose_one_officer
from tests.records import factories as made
from tests.registry.answers import request_plan_change
from tests.registry.factories import registered_activity, submitted_activity
from tests.registry.test_plans import (
    APRIL,
    BEGAN,
    DAY,
    FEBRUARY,
    MARCH,
    MAY,
    REGISTERS,
    TODAY,
    WHY,
    build,
    change,
    draft_change,
    end,
    entry,
    in_force,
    on,
    plan_of,
    undo,
)
from tests.registry.test_relations import sheet
from tests.reverses.running import clock
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
_rows, ward = shared(build)
# Files share their code with activities, and the four kinds of records share theirs.
CODES = [
    pytest.param(code, marks=() if code in ("activity", "outsourcing") else pytest.mark.sweep) for code in REGISTERS
]
PLANNED = "予定の目的"
FILED = "届出の目的"


class Entry:
    """An entry of any register. A method that files something for March returns the call that accepts it."""

    def __init__(self, ward, code, row):
        self.ward = ward
        self.code = code
        self.row = row
        self.timeline = timeline_of(row)
        self.awaits_head = False  # if so, the head approves only on the day of the acceptance

    @property
    def last(self):
        return self.timeline.line(self.row)[-1]

    def purposes(self):
        return [getattr(on(day, self.row), "purpose", None) for day in (MARCH - DAY, MARCH, APRIL)]

    def plan_change(self, day=MARCH, **values):
        change(self.ward, self.timeline.line(self.row)[0], day, **values or {"purpose": PLANNED})

    def plan_end(self, day=MARCH):
        end(self.ward, self.last, day)

    def plan_start(self):
        self.file_start()()

    def ask(self, new_day, **options):
        asked = request_plan_change(plan_of(self.row, MARCH), on=new_day, reason=WHY, actor=self.ward.office, **options)
        return partial(plans.accept_plan_change, asked, actor=self.ward.office)

    def file_start(self):
        ward = self.ward
        if self.code in KINDS:
            values = {"provider": ward.other, "of": ward.spare, "starts": MARCH, "purpose": PLANNED}
            self.row = sheet(ward, KINDS[self.code], **values)
            return self.submit(self.row.proposal)
        values = {"name": "新規", "purpose": PLANNED, self.timeline.start_field: format_date(MARCH)}
        if self.code == "file":
            self.row = files.submitted_file(ward.department, activities=[ward.spare.activity], **values)
        else:
            self.row = submitted_activity(ward.department, **values)
        return partial(self.register, self.row)

    def file_change(self):
        clerk = self.ward.clerk
        if self.code in KINDS:
            return self.submit(draft_change(self.ward, self.row, MARCH, purpose=FILED).proposal)
        is_file = self.code == "file"
        revise = revise_personal_file if is_file else services.revise_activity
        edit = edit_personal_file if is_file else services.edit_activity
        draft = revise(self.row, reason=WHY, actor=clerk, starts_on=MARCH)
        edit(draft, values={"purpose": FILED}, lock=draft.lock, actor=clerk)
        return partial(self.register, transitions.hand_on(draft, actor=clerk))

    def file_end(self):
        options = {"reason": WHY, "actor": self.ward.clerk if self.awaits_head else self.ward.head}
        if self.code in KINDS:
            return self.submit(end_record(self.row, title="終了", ends_on=MARCH - DAY, **options))
        request = request_file_abolition if self.code == "file" else services.request_activity_abolition
        return partial(self.register, request(self.row, on=MARCH, **options))

    def submit(self, proposal):
        steps.request_approval(proposal, actor=SYSTEM)
        if self.awaits_head:
            return lambda: self.approve(proposal)()
        return self.approve(proposal)

    def approve(self, proposal):
        steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
        for use in proposal.outofpurposeuseversions.filter(ends_on=None):
            steps.confirm_provision(use, actor=SYSTEM)
        routes = dict.fromkeys(proposal.records(), Route.NOTIFICATION)
        return partial(settling.accept_proposal, proposal, actor=SYSTEM, routes=routes)

    def register(self, filing):
        """The office leaves the day as its form proposes it."""
        if self.awaits_head:
            transitions.approve(filing, actor=self.ward.head)
        filing.refresh_from_db()
        transitions.register(filing, on=FilingRegistrationForm(version=filing).initial["on"], actor=self.ward.office)

    def correct(self):
        last = self.last
        if self.code in KINDS:
            correct_record(
                last, values={"responsible": "正しい課長"}, reason=WHY, lock=last.lock, actor=self.ward.office
            )
        else:
            write = WriteContext(self.ward.office, self.timeline.correct, WHY)
            corrections.correct(self.timeline, last, write, values={"name": "正しい名称"}, lock=last.lock)

    def correct_day(self):
        last = self.last
        day = last.valid_from + DAY
        if self.code in KINDS:
            of_linkage = "changed_on" if last.is_change else "linked_on"
            values = {of_linkage if KINDS[self.code] is LINKAGE else "continues_from": format_date(day)}
            correct_record(last, values=values, reason=WHY, evidence="決裁文書", lock=last.lock, actor=self.ward.office)
        else:
            corrections.correct_day(last, on=day, reason=WHY, actor=self.ward.office)

    def transfer(self):
        versions = TIMELINES["activity"].of_activities(self.timeline.activities(self.row))
        activity = versions.filter(status="registered").earliest("valid_from")
        day = max(TODAY, activity.valid_from + DAY)
        transfer_activity(activity, department=self.ward.target, on=day, reason=WHY, actor=self.ward.office)

    def reorganize(self, day=MAY):
        reorganize([self.ward.department], [self.ward.target], on=day, actor=SYSTEM, reason=WHY)

    def plan_what_an_end_overtakes(self):
        if self.code in KINDS:
            self.plan_change()
        else:
            change(self.ward, in_force(self.ward, OUTSOURCING), MARCH, purpose=PLANNED)
            self.reorganize(MARCH)


class Request(NamedTuple):
    prepare: Callable | None
    file: Callable
    purposes: list  # on the eve of March, in March and in April; OLD stands for the entry's own


OLD = object()
put_off = partial(Entry.ask, new_day=APRIL)
call_off = partial(Entry.ask, new_day=None)
PLAN_CHANGES = {
    "put off a start": Request(Entry.plan_start, put_off, [None, None, PLANNED]),
    "call off a start": Request(Entry.plan_start, call_off, [None, None, None]),
    "strike out a duplicate": Request(Entry.plan_start, partial(call_off, is_duplicate=True), [None, None, None]),
    "put off a change": Request(Entry.plan_change, put_off, [OLD, OLD, PLANNED]),
    "call off a change": Request(Entry.plan_change, call_off, [OLD, OLD, OLD]),
    "bring an end forward": Request(Entry.plan_end, partial(Entry.ask, new_day=MARCH - DAY), [None, None, None]),
    "call off an end": Request(Entry.plan_end, call_off, [OLD, OLD, OLD]),
}
FILINGS = {
    "file a change": Request(None, Entry.file_change, [OLD, FILED, FILED]),
    "file an end": Request(None, Entry.file_end, [OLD, None, None]),
}
FURTHER_DATED_STEPS = {
    "file a start": Request(None, Entry.file_start, [None, PLANNED, PLANNED]),
    "put off an end": Request(Entry.plan_end, put_off, [OLD, OLD, None]),
    "change a plan from its first day": Request(Entry.plan_change, Entry.file_change, [OLD, FILED, FILED]),
    "end before a plan": Request(Entry.plan_what_an_end_overtakes, Entry.file_end, [OLD, None, None]),
}
WRITES = {
    "an earlier change": lambda entry: entry.plan_change(FEBRUARY, purpose="先の目的"),
    "a change of the same day": lambda entry: entry.plan_change(MARCH, purpose="同じ日の目的"),
    "a later change": lambda entry: entry.plan_change(MAY, purpose="後の目的"),
    "an end": lambda entry: entry.plan_end(MAY),
    "an undo": lambda entry: undo(entry.ward, entry.last),
    "a corrected day": Entry.correct_day,
    "a transfer": Entry.transfer,
    "a corrected slip": Entry.correct,
    "a reorganization": Entry.reorganize,
}


@pytest.fixture
def new_entry(ward, code):
    ward.target = made.section("国保課")
    ward.spare = registered_activity(ward.department, BEGAN, name="第三の業務", number_as_printed="1303-05")
    return partial(Entry, ward, code, entry(ward, code))


def begin(case, request):
    """Return the call that accepts the request, and the purposes that must then be in force."""
    expected = [case.row.purpose if purpose is OLD else purpose for purpose in request.purposes]
    if request.prepare:
        request.prepare(case)
    return request.file(case), expected


@pytest.mark.parametrize("code", CODES)
def test_a_request_does_what_was_approved_or_nothing_whatever_is_written_while_it_waits(new_entry):
    written = Counter()
    for name, request in (PLAN_CHANGES | FILINGS).items():
        harmless = {"a corrected slip", "a reorganization"} | ({"a corrected day"} if name in FILINGS else set())
        with rolled_back(name):
            case = new_entry()
            accept, expected = begin(case, request)
            for write_name, write in WRITES.items():
                with rolled_back(write_name):
                    try:
                        transaction.atomic(write)(case)
                    except DomainError, ValidationError:
                        continue  # the entry's state rules this write out
                    written[write_name] += 1
                    if write_name in harmless:
                        accept()
                        assert case.purposes() == expected
                    else:
                        with refused(DomainError):
                            accept()
    assert all(written[name] >= 3 for name in WRITES), written


def outcome(users, day):
    """Return the registers, the year's counts and the tasks."""
    columns = ("status", "valid_from", "valid_to", "purpose")
    return {
        "registers": [
            list(timeline.model.objects.order_by("pk").values_list(*columns)) for timeline in TIMELINES.values()
        ],
        "counts": holdings(fiscal_year.of(day), day),
        "tasks": [{group.code: group.total for group in groups(user, day)} for user in users],
    }


# Reading a user's tasks takes most of the time, so only the sweeps read them for every register.
@pytest.mark.parametrize(
    ("code", "readers"),
    [
        ("activity", []),
        ("outsourcing", ["clerk"]),
        *(pytest.param(code, ["clerk", "office"], marks=pytest.mark.sweep) for code in REGISTERS),
    ],
)
def test_a_step_ends_alike_when_accepted_a_day_early_on_its_day_and_two_days_late(
    ward, new_entry, readers, monkeypatch
):
    users = [getattr(ward, reader) for reader in readers]
    afterwards = MARCH + 3 * DAY
    for name, request in (PLAN_CHANGES | FILINGS | FURTHER_DATED_STEPS).items():
        with rolled_back(name):
            case = new_entry()
            accept, expected = begin(case, request)
            outcomes = []
            for day in (MARCH - DAY, MARCH, MARCH + 2 * DAY):
                with rolled_back(day), monkeypatch.context() as patch:
                    patch.setattr(timezone, "now", clock(day))
                    accept()
                    patch.setattr(timezone, "now", clock(afterwards))
                    assert case.purposes() == expected
                    outcomes.append(outcome(users, afterwards))
                    assert outcomes[-1] == outcomes[0]


@pytest.mark.parametrize("code", ["activity", "file", "outsourcing"])
@pytest.mark.parametrize("name", ["change a plan from its first day", "end before a plan"])
def test_a_filing_ends_alike_when_its_head_approves_it_late(new_entry, name, monkeypatch):
    request = (FILINGS | FURTHER_DATED_STEPS)[name]
    case = new_entry()
    if request.prepare:
        request.prepare(case)
    choose_one_officer(has_one_officer=False, head_approves_filings=True)
    case.awaits_head = True
    accept, expected = begin(case, request._replace(prepare=None))
    outcomes = []
    for day in (MARCH - DAY, MARCH + 2 * DAY):
        with rolled_back(day), monkeypatch.context() as patch:
            patch.setattr(timezone, "now", clock(day))
            accept()
            assert case.purposes() == expected
            assert not Proposal.objects.filter(title__contains="廃止に伴う").exclude(form_date=day).exists()
            outcomes.append(outcome([], MARCH + 3 * DAY))
    assert outcomes[0] == outcomes[1]


@pytest.mark.parametrize("code", ["activity"])
def test_a_superseded_version_takes_no_scan(ward, new_entry):
    case = new_entry()
    case.plan_change()
    superseded = case.last
    case.file_change()()
    with pytest.raises(DomainError, match="置き換えられました"):
        scanning.attach(ACTIVITY_SCANS, superseded, name="写し.pdf", content=b"", title="", actor=ward.office)
