"""開示等請求の一覧: by urgency and by number in any spelling; it names nobody and asks the same for many as for one."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone

from disclosures.appeals.services.course import file_appeal, rule_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.kinds import RequestKind
from disclosures.models import LetterKind, OutcomeKind, Referral, Ruling
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.disclosures.factories import PERSON, SUBJECT, received, terms
from tests.disclosures.letters import drafted, issued, ward
from tests.disclosures.standing import again, closed, decided, row_of
from tests.disclosures.steps import ON, asked, executed, notified
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.web.test_exports import exported, shown
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
LIST = "request_list"


_office, office = shared(partial(signed_in, Role.OFFICE))


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def of(client, query=""):
    return client.get(f"{reverse(LIST)}{query}")


def cases(client, query=""):
    return of(client, query).context["rows"]


def referred(case, department):
    row_of(case, Referral, department=department, asked_on=case.received_on, due_on=case.received_on)


def test_what_is_late_stands_on_top_and_what_is_closed_at_the_end(office):
    fresh, late, old = received(days_ago(3)), received(days_ago(40)), closed(decided(received(date(2024, 6, 3))))
    done = decided(received(days_ago(50)))
    page = of(office)
    assert page.context["rows"] == [late, fresh, done, old]
    text = page.content.decode()
    assert "<b>10</b>日超過" in text
    assert not [words for words in (*PERSON.values(), SUBJECT) if words in text]


def test_it_is_narrowed_by_number_boxes_and_day(office):
    terms(RequestKind.CORRECTION)
    first, second = received(date(2024, 6, 3)), received(date(2024, 6, 4))
    other = received(date(2025, 6, 3), kind=RequestKind.CORRECTION)
    section = DepartmentFactory(name="収納課")
    referred(second, section)
    for query in ("R6-2", "令和6年度第2号", "2024-2", "2"):
        assert cases(office, f"?q={query}") == [second], query
    assert cases(office, "?q=1") == [first, other]
    assert cases(office, "?q=見本") == []
    assert cases(office, "?kind=correction") == [other]
    assert cases(office, "?year=2024") == [first, second]
    assert cases(office, "?status=closed") == []
    assert cases(office, f"?department={section.pk}") == [second]
    assert cases(office, "?as_of=R6.6.3") == [first]
    assert cases(office, "?kind=x&year=9&department=a") == [first, second, other]


def test_what_it_waits_for_is_told(office):
    case = received()
    referred(case, DepartmentFactory())
    done = decided()
    page = of(office)
    assert {row.pk: row.waits_for for row in page.context["rows"]} == {case.pk: "referral", done.pk: "done"}
    assert "所管課の回答" in page.content.decode()


def test_a_department_sees_what_it_was_asked_about_and_an_auditor_everything():
    mine = DepartmentFactory()
    asked, other = received(), received()
    referred(asked, mine)
    assert cases(signed_in(Role.CLERK, mine)) == [asked]
    assert cases(signed_in(Role.HEAD)) == []
    assert cases(signed_in(Role.AUDITOR)) == [other, asked]
    assert of(signed_in(Role.IT)).status_code == 403


def test_what_was_kept_long_enough_is_found(office):
    old = closed(years=1, on=date(2024, 7, 1))
    closed(years=50, on=date(2024, 7, 1))
    assert cases(office, "?status=kept") == [old]


def test_many_requests_ask_for_no_more_than_one_does():
    section = DepartmentFactory()
    visitors = [Visitor(person(role, section)) for role in (Role.OFFICE, Role.AUDITOR, Role.CLERK)]
    referred(received(), section)
    urls = [
        reverse(LIST) + query for query in ("", "?q=R6-1&kind=disclosure&year=2024&status=open", "?export=csv-utf8")
    ]

    def counted():
        return [[statements(lambda url=url, one=one: one.get(url)) for url in urls] for one in visitors]

    few = counted()
    for _ in range(3):
        referred(received(), section)
    assert counted() == few
    assert max(map(max, few)) <= 9  # one of them reads the 移行値


def test_the_list_and_its_file_agree():
    decided(received(days_ago(30)))
    received(days_ago(40))
    received(days_ago(4))
    office = Visitor(person(Role.OFFICE))
    page = shown(office, reverse(LIST))
    assert len(page) == 4
    released = {"未了の事項": "待っていること", "決定済": "決定ずみ"}
    assert set(released) <= {cell for row in page for cell in row}
    assert exported(office, reverse(LIST), "csv-utf8") == [[released.get(cell, cell) for cell in row] for row in page]


def test_a_day_of_the_past_shows_the_states_of_that_day(office):
    case = closed()

    def states(day):
        return [row.state for row in office.get(reverse("request_list"), {"as_of": day}).context["rows"]]

    assert [states(day) for day in ("R6.6.2", "R6.6.12", "R6.6.13", "R6.7.1")] == [
        [],
        ["open"],
        ["decided"],
        ["closed"],
    ]
    running = office.get(reverse("request_list"), {"as_of": "R6.6.12", "status": "open"}).context["rows"]
    assert [row.pk for row in running] == [case.pk]


def test_a_department_does_not_learn_whom_else_the_office_asked():
    own, other = DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課")
    asked(received(), own, other)
    clerk = signed_in(Role.CLERK, own)
    found = {
        one.name: clerk.get(reverse("request_list"), {"department": one.pk}).context["rows"] for one in (own, other)
    }
    assert (len(found["健康推進課"]), len(found["収納課"])) == (1, 0)


def test_a_request_under_appeal_does_not_read_as_closed_nor_as_ready_to_close(office):
    ward()
    outcome = notified(received())
    executed(outcome, on=ON, paid_on=ON)
    filed_on, ruled_on = ON + timedelta(days=5), ON + timedelta(days=50)
    by = {"on": ruled_on, "actor": SYSTEM}
    appeal = file_appeal(outcome, filed_on=filed_on, claim="", **by)

    def states(query=""):
        return [row.shown_state.label for row in cases(office, query)]

    with rolled_back():  # an earlier register closed requests without waiting for the ruling
        again(outcome.case).store_as(SYSTEM, action="load_demo", status="closed", closed_on=ON)
        assert (states(), states(f"?as_of={ON}"), states("?status=closed")) == (["審査請求中"], ["終了"], [])
    assert states() == states("?status=appealed") == ["審査請求中"]
    appeal = rule_appeal(appeal, ruled_on=ruled_on, ruling=Ruling.UPHELD, reason="全部を開示する。", **by)
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=ruled_on, notified_on=ruled_on, **by)
    issued(drafted(outcome.case, LetterKind.RULING, ruled_on))
    assert [(row.shown_state.label, row.waits_for) for row in cases(office)] == [("決定済", "execute")]
