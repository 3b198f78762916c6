"""No open case is without somebody who can move it: in every state that the reverses and the tasks' cases reach."""

from dataclasses import dataclass
from datetime import timedelta
from importlib import import_module
from pkgutil import iter_modules

import pytest
from django.apps import apps

from councils.models import MeetingStatus
from nerima_core.common import fiscal_year
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.charge_holders import SECTION_STAFF
from nerima_core.organization.models import Assignment, User
from nerima_core.organization.services import name_ward
from nerima_privacy.reports.models import AnnualReport
from registry.records.models import ReviewComment
from registry.records.proposals.services.steps import return_proposal
from tests.assessments import factories as works
from tests.reverses import tables
from tests.reverses.pairs import REASON, Start, start
from tests.reverses.tables import councils, proposals
from tests.reverses.tables.complaints import nothing
from tests.reverses.ward import DAY, build_ward
from tests.tasks import ownership
from tests.tasks.cases import CASES
from tests.tasks.driving import faults_of, without_memo
from tests.tasks.ownership import EXEMPT, STATES, state_field, state_of
from tests.visiting import Visitor
from tests.wards import standing
from tests.writes import rolled_back

# A 課 without an account has handed nothing in, so nobody waits for these; its next staff finds them.
ITS_OWN_DRAFTS = {"records.Proposal draft", "records.RenewalBatch draft"}


@dataclass(frozen=True)
class Station:
    start: Start

    def __str__(self):
        return " > ".join(one.build.__name__ for one in self.start.path[-2:])


@start(councils.with_agenda)
def convened(w):
    w.meeting.store_as(SYSTEM, action="convene_meeting", status=MeetingStatus.CONVENED)


@start(councils.published)
def taken_down(w):
    councils.unpublish(w)


@start(proposals.submitted)
def commented(w):
    comment = ReviewComment(proposal=w.proposal, field="title", text="件名を確認", written_by=w.office)
    comment.save_as(SYSTEM, action="load_demo")


@start(commented)
def returned_with_a_comment(w):
    return_proposal(w.proposal, reason=REASON, actor=w.office)


@start(nothing)
def report_begun(w):
    name_ward("見本区", actor=SYSTEM)
    AnnualReport(fiscal_year=fiscal_year.of(DAY) - 1).save_as(SYSTEM, action="edit_annual_report")


@start(nothing)
def far_assessment(w):
    work = works.work(w.department, persons=350_000, held_from=DAY + timedelta(days=200))
    works.started(work, judged_on=DAY, on=DAY)


FURTHER = [convened, taken_down, returned_with_a_comment, report_begun, far_assessment]


def is_sheet(name):
    """A record of another kind has its proposal's states, as the linkage has. The state machine walks all kinds."""
    return name.startswith(("records.OutOfPurposeUseVersion", "records.OutsourcingVersion", "records.ProvisionVersion"))


def stations():
    """Each start, and each step of a pair."""
    modules = [import_module(f"{tables.__name__}.{one.name}") for one in iter_modules(tables.__path__)]
    pairs = [pair for module in modules for pair in module.PAIRS]
    starts = [one for declared in (*pairs, *CASES, *map(Station, FURTHER)) for one in declared.start.path]
    return [Station(one) for one in dict.fromkeys([*starts, *(Start(pair.step, pair.start, None) for pair in pairs)])]


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing(build_ward, django_db_blocker) as ward, pytest.MonkeyPatch.context() as patched:
        patched.setattr(ResultCache, "get", without_memo)
        yield ward


def name_of(row):
    return f"{row._meta.label} {state_of(row)}".strip()


def dismiss(users):
    for user in users:
        user.is_active = False
        user.save_as(SYSTEM, action="edit_organization")


class Check:
    """A state's button is opened, and its 課 deprived of its accounts, where the state is first met."""

    def __init__(self):
        self.seen = set()

    def __call__(self, station, w):
        rows = ownership.open_rows()
        # Whoever has held a row in the same state before is asked first.
        held = ownership.holders_of([row for row in rows if name_of(row) in self.seen], only_known=True)
        held |= ownership.holders_of([row for row in rows if row not in held])
        faults = [f"nobody has {name_of(row)}" for row in rows if row not in held]
        new = {name_of(row): row for row in held if name_of(row) not in self.seen}
        self.seen |= {name_of(row) for row in rows}
        for name, row in new.items():
            faults += self.opens(name, *held[row])
        if given := [row for row in new.values() if held[row][0].roles_today <= {*SECTION_STAFF}]:
            with rolled_back():
                faults += self.without_accounts(given)
        return [f"{station}: {fault}" for fault in faults]

    def opens(self, name, user, task):
        page = Visitor(user).open(task.step_url or task.url)
        return [] if page.status == 200 else [f"{name}: 「{task.verb}」 of {user} leads to {page}"]

    def without_accounts(self, rows):
        staff = Assignment.objects.filter(role__in=SECTION_STAFF)
        dismiss(User.objects.filter(pk__in=staff.values("user")))
        held, faults = ownership.holders_of(rows), []
        for row in rows:
            name = name_of(getattr(row, "proposal", None) or row)
            if row in held:
                faults += self.opens(name, *held[row])
            elif name not in ITS_OWN_DRAFTS:
                faults.append(f"without an account in its 課, nobody has {name_of(row)}")
        return faults


def test_every_model_with_states_says_which_are_its_ends():
    found = {one._meta.label: state_field(one) for one in apps.get_models() if not hasattr(one, "instance_type")}
    assert {label for label, column in found.items() if column} - STATES.keys() == EXEMPT.keys()
    for label, declared in STATES.items():
        assert {*declared.ends.split(), *declared.waits} <= set(dict(found[label].choices) if found[label] else [""])


@pytest.mark.sweep
@pytest.mark.django_db
def test_every_open_state_is_on_the_home_of_somebody_who_can_move_it(ward):
    check = Check()
    faults = faults_of(stations(), ward, check=check)
    states = {
        f"{label} {state}".strip()
        for label, declared in STATES.items()
        for state in dict(getattr(state_field(apps.get_model(label)), "choices", {"": ""}))
        if state not in declared.ends.split()
    }
    faults += [f"never reached: {name}" for name in sorted(states - check.seen) if not is_sheet(name)]
    if faults:
        pytest.fail("\n".join(faults), pytrace=False)
