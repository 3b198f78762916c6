"""A page that creates a row makes one for two presses. With other values it asks before it stores a second."""

import inspect
from copy import copy
from datetime import timedelta

import pytest
from django.db import DatabaseError, connection
from django.urls import reverse
from django.utils import timezone

from councils.models import Meeting
from incidents.models import Spread, Statement
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.signin.models import SharedNote
from nerima_core.web.service_views import FormStep
from nerima_privacy.reports.models import CommissionMatter
from registry.activities.models import Activity
from registry.file_register.models import PersonalFile
from registry.records.filings.links import question_url
from registry.records.models import Inquiry, InquiryEntry, Linkage, Paper, Partner, Proposal, SupervisionEntry, Survey
from registry.records.sheets.kinds import LINKAGE
from tests.councils.factories import TermFactory
from tests.forms.served import came_back, form_at, is_taken
from tests.incidents.factories import known
from tests.organization.factories import person
from tests.records.factories import decided, draft, section, submitted, the_record, the_section
from tests.records.survey_factories import YEAR, record_in_force
from tests.records.test_at_once import WRITERS, all_at_once
from tests.records.test_inquiries import ask
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.web.test_page_versions import views
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.both_engines
ASKED = "この画面からは、既に"
DRAFTED = "収納課には、同じ名称の下書き「見本」が既にあります"


def pages():
    """The URL, the model of the new row, what is typed first, and what is changed after Back."""
    department, today = the_section(), timezone.localdate()
    activity = registered_activity(department, number_as_printed="1309-14")
    record = the_record(decided(department=department, activity_number="1309-14"))
    own, handed_in, incident = draft(department=department), submitted(department=department), known()
    inquiry = ask(handed_in, person(Role.OFFICE))
    record_in_force()
    term, later = TermFactory(), str(today + timedelta(days=30))

    def url(name, *args):
        return reverse(name, args=[getattr(one, "pk", one) for one in args])

    def changed(name, **more):
        return {name: "見本", **more}, {name: "別の見本"}

    report = {"kind": "leak-report-prompt", "law": "act", "is_voluntary": ["on"]}
    clerk, office = person(Role.CLERK, department), person(Role.OFFICE)
    return [
        (clerk, url("create_activity"), Activity, *changed("name", persons="100人", keeping="none")),
        (clerk, url("create_personal_file"), PersonalFile, *changed("name", persons="100人")),
        (clerk, url("create_proposal"), Proposal, *changed("title")),
        (clerk, url("add_record", own), Linkage, {"kind": "linkage"}, {"activities": True}),
        (clerk, url("create_paper", own), Paper, {"layout": "paper-linkage"}, {"layout": "paper-outsourcing"}),
        (clerk, question_url(record, cell="purpose"), Proposal, *changed("purpose", starts_on=later)),
        (clerk, url("end_record", LINKAGE, record), Proposal, *changed("reason")),
        (clerk, url("end_activity_records", activity), Proposal, *changed("reason")),
        (clerk, url("add_supervision", LINKAGE, record), SupervisionEntry, *changed("text")),
        (clerk, url("answer_inquiry", inquiry), InquiryEntry, *changed("text")),
        (clerk, url("create_partner"), Partner, *changed("name")),
        (office, url("ask_inquiry", handed_in), Inquiry, *changed("text")),
        (
            office,
            url("open_survey"),
            Survey,
            {"year": str(YEAR), "due_on": later},
            {"due_on": f"{today.year + 2}-05-01"},
        ),
        (office, url("record_matter"), CommissionMatter, *changed("subject")),
        (office, url("open_spread", incident), Spread, *changed("title", names="第一小学校", due_on=later)),
        (office, url("draft_statement", incident), Statement, report, {"paper_day": str(today - timedelta(days=1))}),
        (person(Role.SECRETARIAT), url("create_meeting"), Meeting, *changed("place", term=str(term.pk))),
    ]


@pytest.mark.django_db
def test_the_same_values_make_one_row_and_others_are_asked_about():
    seed_layouts(SYSTEM)
    for user, url, model, first, other in pages():
        with rolled_back(url):
            served, count = form_at(Visitor(user), url), model.objects.count()
            response, typed = served.fill_and_send(first)
            assert is_taken(response), response.context["form"].errors
            with nothing_written():
                assert served.send(typed)["Location"].endswith(response["Location"])
                asked = served.send(typed | other)
            assert (asked.status_code, ASKED in asked.text) == (422, True)
            assert ("別の見本" in asked.text) == ("別の見本" in other.values())
            assert model.objects.count() == count + 1


@pytest.fixture
def clerk():
    seed_layouts(SYSTEM)
    return Visitor(person(Role.CLERK, the_section()))


ACTIVITY = {"name": "見本", "persons": "100人", "keeping": "none"}
LINKAGE_ANSWERS = {"makes_file": "no", "linked_on": "R29.4.1", "volume": "100人", "cloud": "no"}


def interview():
    return reverse("find_procedures", query={"kind": "linkage"})


@pytest.mark.django_db
def test_the_interview_asks_about_other_answers_and_then_stores_them(clerk):
    activity = registered_activity(the_section())
    served = form_at(clerk, interview())
    first = {"activity": str(activity.pk), "purpose": "一件目の目的"} | LINKAGE_ANSWERS
    _, first = served.fill_and_send(first)
    asked = served.send(first | {"purpose": "二件目の目的"})
    assert ASKED in asked.text
    again = came_back(served, asked)
    assert [again.send().status_code for _ in range(2)] == [303, 303]
    assert sorted(the_record(one).purpose for one in Proposal.objects.all()) == ["一件目の目的", "二件目の目的"]


@pytest.mark.django_db
def test_a_page_that_came_back_with_errors_still_knows_its_row(clerk):
    served = form_at(clerk, reverse("create_proposal"))
    served.fill_and_send({"title": "見本"})
    mistaken = came_back(served, served.send({"title": ""}))
    assert ASKED in mistaken.fill_and_send({"title": "別の見本"})[0].text


@pytest.mark.django_db
def test_a_first_page_that_back_has_loaded_anew_says_that_the_draft_is_there(clerk):
    activity = registered_activity(the_section())
    answers = {"activity": str(activity.pk), "purpose": "見本の目的", "title": "見本"} | LINKAGE_ANSWERS
    for url, model, typed in [
        (reverse("create_activity"), Activity, ACTIVITY),
        (reverse("create_personal_file"), PersonalFile, {"name": "見本", "persons": "100人"}),
        (reverse("create_proposal"), Proposal, {"title": "見本"}),
        (interview(), Proposal, answers),
    ]:
        with rolled_back(url):
            count = model.objects.count()
            _, typed = form_at(clerk, url).fill_and_send(typed)
            anew = form_at(clerk, url)
            asked = anew.send(typed)
            assert (asked.status_code, model.objects.count()) == (422, count + 1)
            assert DRAFTED in words_of(came_back(anew, asked).page.root)
            assert is_taken(came_back(anew, asked).send())
            assert model.objects.count() == count + 2


@pytest.mark.django_db
def test_the_draft_of_another_department_is_not_asked_about(clerk):
    for visitor in (clerk, Visitor(person(Role.CLERK, section("税務課")))):
        assert is_taken(form_at(visitor, reverse("create_activity")).fill_and_send(ACTIVITY)[0])


@pytest.mark.django_db(transaction=True)
def test_the_note_of_a_new_row_is_saved_with_it_or_not_at_all(clerk):
    served = form_at(clerk, reverse("create_proposal"))

    def break_down(execute, sql, params, many, context):
        if sql.startswith(f'INSERT INTO "{SharedNote._meta.db_table}"') and failing in str(params):
            raise DatabaseError
        return execute(sql, params, many, context)

    with connection.execute_wrapper(break_down):
        failing = "created:"
        with pytest.raises(AssertionError, match="create_proposal"):  # the server's error
            served.send({"title": "見本"})
        assert not Proposal.objects.exists()
        failing = "press:"
        assert is_taken(served.send({"title": "見本"}))
    assert ASKED in served.send({"title": "見本"}).text
    assert Proposal.objects.count() == 1


def pressed_at_once(served, typed):
    def press(number):
        own = copy(served)
        own.visitor = Visitor()
        own.visitor.client.cookies.update(served.visitor.client.cookies)
        return own.send(typed(number))

    return all_at_once(press)


@pytest.mark.django_db(transaction=True)
def test_sixteen_presses_at_once_make_one_row_and_all_lead_to_it(clerk):
    served = form_at(clerk, reverse("create_proposal"))
    assert len({one["Location"] for one in pressed_at_once(served, lambda number: {"title": "見本"})}) == 1
    assert Proposal.objects.count() == 1


@pytest.mark.django_db(transaction=True)
def test_of_one_page_sent_at_once_with_other_words_each_but_the_first_is_asked(clerk):
    served = form_at(clerk, reverse("create_proposal"))
    responses = pressed_at_once(served, lambda number: {"title": f"見本{number}"})
    assert sum(ASKED in one.text for one in responses) == WRITERS - 1
    assert Proposal.objects.count() == 1


# By route, with the reason.
MAY_CREATE_AGAIN = {
    "record_attendance": "other people are entered too, and who is entered already is counted as such",
    "undo_migration": "it gives stored rows another token, and creates none",
}


def test_every_step_whose_service_gives_a_new_row_its_token_says_that_it_creates():
    steps = {name: view for name, view in views() if isinstance(view, type) and issubclass(view, FormStep)}
    services = {name: view.service for name, view in steps.items() if hasattr(view, "service")}
    functions = {name: getattr(service, "func", service) for name, service in services.items()}  # some are partials
    creating = {name for name, function in functions.items() if "uuid4()" in inspect.getsource(function)}
    assert "receive_complaint" in creating
    assert {name for name in creating if not steps[name].creates} == MAY_CREATE_AGAIN.keys()
