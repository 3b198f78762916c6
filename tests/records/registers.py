"""The three registers behind one face, for the tests of what they share."""

from datetime import timedelta
from functools import partial

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import services as activities
from registry.activities.corrections import correct_activity
from registry.activity_filing.questions import url_for
from registry.file_register.services.corrections import correct_personal_file
from registry.filing.procedure import transitions
from registry.records.filings.links import question_url
from registry.records.proposals.services import steps
from registry.records.register.services.amending import correct_record
from registry.records.states import Route
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.records import factories as records
from tests.records.test_filings import CATEGORIES, contract
from tests.registry import factories as made
from tests.visiting import Visitor

SOON = timezone.localdate() + timedelta(days=30)


class Record:
    """`version` is in force. `hand_in` files a change of its purpose, which is then `draft`."""

    categories = CATEGORIES
    correct = staticmethod(partial(correct_record, evidence="届出の原本"))
    accept_label = "受理"

    def __init__(self):
        self.version = contract()
        self.department = self.version.proposal.department
        self.clerk = Visitor(person(Role.CLERK, self.department))
        self.items_url = question_url(self.version, cell="items")
        self.page_url = self.version.get_absolute_url()
        self.draft = None

    def change_from_soon(self, **values):
        change = records.change_of(self.version, continues_from=PartialDate.of(SOON), **values)
        return records.the_record(records.accepted_under_the_act(change, Route.NOTIFICATION))

    def hand_in(self, to_head=False):
        if self.draft is None:
            change = records.change_of(self.version, continues_from=PartialDate.of(SOON), purpose="別の目的")
            self.draft = records.the_record(change)
        proposal = steps.request_approval(self.draft.proposal, actor=SYSTEM)
        if not to_head:
            steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())

    def url(self, step):
        routes = {"check": "request_approval", "approve": "approve_proposal", "accept": "accept_proposal"}
        return reverse(routes.get(step, f"{step}_proposal"), args=[self.draft.proposal_id])

    def return_with(self, office, comment):
        """Comment on the purpose and press 差戻し."""
        review = office.open(self.url("accept"))
        (opener,) = review.root.xpath("//button[@name='cell'][@value='purpose']")
        review = office.press(review, opener)
        (button,) = review.root.xpath("//button[@name='do'][@value='return']")
        return office.press(review, button, {"comment": comment})

    def state(self):
        self.draft.refresh_from_db()
        return self.draft.status


class Activity(Record):
    categories = {"has_sensitive": "False", "has_my_number": "False"}
    correct = staticmethod(correct_activity)
    register = staticmethod(made.registered_activity)
    change_of = staticmethod(made.change_of)
    accept_label = "登録"

    def __init__(self):
        self.department = records.section("収納課")
        self.version = self.register(self.department, items="氏名")
        self.clerk = Visitor(person(Role.CLERK, self.department))
        self.items_url = url_for("revise", self.version) + "?cell=items"
        self.page_url = transitions.page_of(self.version)
        self.draft = None

    def change_from_soon(self, **values):
        return activities.register_activity(made.submitted_change_of(self.version, **values), on=SOON, actor=SYSTEM)

    def hand_in(self, to_head=False):
        self.draft = self.draft or self.change_of(self.version, purpose="別の目的")
        transitions.submit(self.draft, actor=SYSTEM, to="awaiting_head" if to_head else "submitted")

    def url(self, step):
        return url_for({"check": "submit", "accept": "register"}.get(step, step), self.draft)


class File(Activity):
    correct = staticmethod(correct_personal_file)
    register = staticmethod(files.registered_file)
    change_of = staticmethod(files.change_of)

    def change_from_soon(self, **values):
        return files.changed_file(self.version, SOON, **values)


REGISTERS = [Record, Activity, File]
