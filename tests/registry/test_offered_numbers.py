"""Two officers are offered the same 業務登録番号, and the second is offered the next."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
from django.core.exceptions import ValidationError
from django.db import connection, connections, transaction
from django.utils import timezone

from councils.members.services.members import begin_term
from councils.models import Term
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.models import Activity
from registry.activities.services import number_activity
from registry.filing.procedure import transitions
from tests.councils.factories import TermFactory
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import choose_one_officer
from tests.records.test_at_once import all_at_once
from tests.registry.factories import activity_draft, registered_activity, submitted_activity
from tests.visiting import Visitor

OFFERED, NEXT = "1309-15", "1309-16"


def open_form(action, make):
    """Return the second officer, their page, and the activity of the first."""
    department = DepartmentFactory()
    registered_activity(department, number_as_printed="1309-14")
    version = make(department)
    officer = Visitor(person(Role.OFFICE))
    end_transaction()
    page = officer.open(transitions.register_of(version).url(version, action))
    assert page.root.xpath("//input[@name='number']/@value") == [OFFERED]
    return officer, page, registered_activity(department, name="先に付番する業務")


def send(officer, page):
    (button,) = [button for button in page.primary() if button.tag == "button"]
    return officer.press(page, button)


def assert_offers_the_next(page):
    assert page.status == 422, page
    assert page.root.xpath("//input[@name='number']/@value") == [NEXT]
    (error,) = page.response.context["form"].errors["number"]
    assert f"{OFFERED} は、他の業務で使用されています" in error


STEPS = [("register_activity", submitted_activity), ("number_activity", registered_activity)]


@pytest.mark.django_db
@pytest.mark.parametrize(("action", "make"), STEPS)
def test_a_number_that_was_taken_since_the_page_was_opened(action, make):
    officer, page, first = open_form(action, make)
    number_activity(first, number=OFFERED, actor=SYSTEM)
    refused = send(officer, page)
    assert_offers_the_next(refused)
    assert send(officer, refused).status == 200
    assert Activity.objects.filter(number=NEXT).exists()


@pytest.mark.django_db
def test_the_only_officer_is_offered_the_next_too():
    choose_one_officer()
    officer, page, first = open_form("submit_activity", activity_draft)
    number_activity(first, number=OFFERED, actor=SYSTEM)
    (button,) = page.primary()
    paper = {"paper_approved_on": str(timezone.localdate()), "paper_approver": "総務課長"}
    assert_offers_the_next(officer.press(page, button, paper))


@pytest.mark.django_db(transaction=True)
@pytest.mark.only_on("postgresql")
@pytest.mark.parametrize(("action", "make"), STEPS)
def test_a_number_that_is_taken_at_the_same_moment(action, make):
    officer, page, first = open_form(action, make)
    has_checked = Event()

    def watch(execute, sql, *arguments):
        if sql.startswith('UPDATE "registry_activity" '):
            has_checked.set()
        return execute(sql, *arguments)

    def second_officer():
        try:
            with connection.execute_wrapper(watch):
                return send(officer, page)
        finally:
            connections.close_all()

    with ThreadPoolExecutor(1) as pool, transaction.atomic():
        number_activity(first, number=OFFERED, actor=SYSTEM)
        second = pool.submit(second_officer)
        assert has_checked.wait(timeout=30)
    assert_offers_the_next(second.result())


@pytest.mark.django_db(transaction=True)
@pytest.mark.only_on("postgresql")
def test_the_offered_number_of_a_councils_term_is_taken_once():
    body = TermFactory(number=7).body
    results = all_at_once(lambda _: begin_term(body, number=8, actor=SYSTEM))
    assert {type(result) for result in results} == {Term, ValidationError}
