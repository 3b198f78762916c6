"""Every link on the page of an activity, a file or a record opens, in each state of the entry."""

from urllib.parse import urldefrag, urljoin, urlsplit

import pytest
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import services
from registry.activities.transfers.services import transfer_activity
from registry.file_register.services.steps import request_file_abolition
from registry.filing.procedure import transitions
from registry.filing.timeline import timeline_of
from registry.records.proposals.services import steps
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import KINDS
from tests.ending import end_transaction
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.records import factories as made
from tests.registry import factories as activities
from tests.registry.answers import request_plan_change
from tests.registry.test_plans import (
    BEGAN,
    DAY,
    MARCH,
    REGISTERS,
    TODAY,
    WHY,
    build,
    change,
    draft_change,
    end,
    entry,
    in_force,
    plan_of,
    press,
    replan,
    undo,
)
from tests.registry.test_relations import sheet
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
_rows, ward = shared(build)
CHANGED = "改めた目的"
YESTERDAY = TODAY - DAY


def new_draft(ward, code):
    if code == "activity":
        return activities.activity_draft(ward.department)
    if code == "file":
        return files.file_draft(ward.department, activities=[ward.version.activity])
    return sheet(ward, KINDS[code])


def coming(ward, code):
    if code in KINDS:
        return in_force(ward, KINDS[code], starts=MARCH)
    return transitions.register(transitions.submit(new_draft(ward, code), actor=SYSTEM), on=MARCH, actor=SYSTEM)


def changing(ward, row):
    if hasattr(row, "proposal"):
        return made.the_record(draft_change(ward, row, MARCH + DAY, purpose=CHANGED))
    return (files if hasattr(row, "file") else activities).change_of(row, purpose=CHANGED)


def ending(ward, row):
    options = {"reason": WHY, "actor": ward.clerk}
    if hasattr(row, "proposal"):
        return made.the_record(end_record(row, title="終了", ends_on=MARCH, **options))
    request = request_file_abolition if hasattr(row, "file") else services.request_activity_abolition
    return request(row, on=MARCH, **options)


def ask_head(ward, row):
    if hasattr(row, "proposal"):
        steps.request_approval(row.proposal, actor=SYSTEM)
    elif row.status == "draft":
        transitions.submit(row, actor=SYSTEM, to="awaiting_head")


def approve(ward, row):
    if hasattr(row, "proposal"):
        steps.approve_proposal(row.proposal, actor=SYSTEM, on=timezone.localdate())
    elif row.status == "awaiting_head":
        transitions.approve(row, actor=ward.head)


def send_back(ward, row):
    if hasattr(row, "proposal"):
        steps.return_proposal(row.proposal, reason=WHY, actor=ward.office)
    else:
        transitions.send_back(row, reason=WHY, actor=ward.office)


def withdraw(ward, row):
    if hasattr(row, "proposal"):
        steps.withdraw_proposal(row.proposal, reason=WHY, actor=ward.clerk)
    else:
        transitions.withdraw(row, reason=WHY, actor=ward.clerk)


def ask_to_move(ward, row):
    request_plan_change(plan_of(row, MARCH), on=MARCH + DAY, reason=WHY, actor=ward.head)


def transfer(ward, day):
    transfer_activity(ward.version, department=made.section("国保課"), on=day, reason=WHY, actor=ward.office)


FILINGS = {
    "new": new_draft,
    "change": lambda ward, code: changing(ward, entry(ward, code)),
    "change-before-start": lambda ward, code: changing(ward, coming(ward, code)),
    "end": lambda ward, code: ending(ward, entry(ward, code)),
}
OF_AN_ENTRY_IN_FORCE = {
    "in force": lambda ward, row: None,
    "changed": lambda ward, row: change(ward, row, YESTERDAY, purpose=CHANGED),
    "change to come": lambda ward, row: change(ward, row, MARCH, purpose=CHANGED),
    "change undone": lambda ward, row: undo(ward, change(ward, row, MARCH, purpose=CHANGED)),
    "change called off": lambda ward, row: replan(ward, change(ward, row, MARCH, purpose=CHANGED), MARCH, None),
    "changed twice": lambda ward, row: changing(ward, change(ward, row, YESTERDAY, purpose="前の目的")),
    "ended": lambda ward, row: end(ward, row, YESTERDAY),
    "end to come": lambda ward, row: end(ward, row, MARCH),
    "transferred": lambda ward, row: transfer(ward, YESTERDAY),
    "transfer to come": lambda ward, row: transfer(ward, MARCH),
}
OF_A_COMING_ENTRY = {
    "start to come": lambda ward, row: None,
    "start waits to be moved": ask_to_move,
    "start called off": lambda ward, row: replan(ward, row, MARCH, None),
}


class Reader:
    """Follows each link of an entry's page and of its filing's sheet, as the department, the office and the auditor."""

    def __init__(self, ward):
        users = {"clerk": ward.clerk, "head": ward.head, "office": ward.office, "auditor": person(Role.AUDITOR)}
        self.visitors = {role: Visitor(user) for role, user in users.items()}
        self.broken = []
        self.followed = 0

    def read(self, row, state):
        end_transaction()
        start = timeline_of(row).url(row)
        printed = set()  # a file costs most, and is the same for all
        for role, visitor in self.visitors.items():
            first = visitor.open(start)
            if first.status == 404 and role != "clerk":  # a department's draft may be its own
                continue
            self._check(first, state, role, "")
            seen = {start, *printed}
            pages = [first]
            for page in pages:
                for link in page.root.xpath("//main//a[@href]"):
                    url = urldefrag(urljoin(page.url, link.get("href"))).url
                    if url in seen or urlsplit(url).netloc:
                        continue
                    seen.add(url)
                    with rolled_back(url):
                        opened = visitor.open(url)
                    self._check(opened, state, role, words_of(link))
                    if "html" not in opened.response.get("Content-Type", ""):
                        printed.add(url)
                    elif urlsplit(opened.url).path == urlsplit(start).path or opened.root.find_class("sheet-tabs"):
                        pages.append(opened)

    def _check(self, page, state, role, words):
        self.followed += 1
        if page.status != 200:
            self.broken.append(f"{state}, {role}: {page.status} {page.url} 「{words}」")

    def assert_all_opened(self):
        assert self.followed > 50
        assert not self.broken, "\n".join(self.broken)


@pytest.mark.parametrize("code", ["activity", "file"])
def test_the_page_shows_a_submitted_change_as_it_will_be(ward, code):
    row = entry(ward, code)
    transitions.submit(changing(ward, row), actor=SYSTEM)
    for user in (ward.clerk, ward.office):
        visitor = Visitor(user)
        page = press(visitor, visitor.open(timeline_of(row).url(row)), "変更後の内容を表示")
        assert page.status == 200
        assert page.response.context["page"].shown.purpose == CHANGED
    corrections = [url for _, url in page.response.context["page"].corrections if "/correct" in url]
    assert corrections
    assert {visitor.open(url).response.context["version"] for url in corrections} == {row}


@pytest.mark.sweep
@pytest.mark.parametrize("filing", FILINGS)
@pytest.mark.parametrize("code", REGISTERS)
def test_every_link_opens_at_each_step_of_a_filing(ward, code, filing):
    reader = Reader(ward)
    row = FILINGS[filing](ward, code)
    reader.read(row, "drafted")
    for step in (ask_head, approve, send_back, withdraw):
        step(ward, row)
        row = type(row).objects.get(pk=row.pk)
        reader.read(row, step.__name__)
    reader.assert_all_opened()


@pytest.mark.sweep
@pytest.mark.parametrize("code", REGISTERS)
def test_every_link_of_a_registered_entry_opens(ward, code):
    reader = Reader(ward)
    for make, states in ((entry, OF_AN_ENTRY_IN_FORCE), (coming, OF_A_COMING_ENTRY)):
        with rolled_back(make.__name__):  # a second sheet of one 業務 and partner would be refused
            made_row = make(ward, code)
            for state, bring_about in states.items():
                with rolled_back(state):
                    row = type(made_row).objects.get(pk=made_row.pk)
                    bring_about(ward, row)
                    reader.read(row, state)
    reader.assert_all_opened()


@pytest.mark.sweep
def test_every_link_of_a_published_file_opens(ward):
    reader = Reader(ward)
    files.published(files.counted(ward.file, "1,200人"))
    reader.read(ward.file, "published")
    changed = files.changed_file(ward.file, BEGAN + DAY, purpose=CHANGED)
    reader.read(changed, "published, and changed since")
    end(ward, changed, YESTERDAY)
    reader.read(changed, "published, and abolished since")
    reader.assert_all_opened()


@pytest.mark.sweep
def test_every_link_of_a_record_opens_on_its_way_through_the_council(ward):
    reader = Reader(ward)
    made.in_each_state(
        made.draft(department=ward.department),
        lambda proposal: reader.read(made.the_record(proposal), proposal.status),
        but=["draft", "awaiting_head", "submitted", "withdrawn"],
    )
    reader.assert_all_opened()
