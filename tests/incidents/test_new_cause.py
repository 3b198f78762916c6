"""After a notice that the law required, the office is asked once whether to tell the persons a new cause."""

import pytest

from incidents.cases.services.reporting import close_incident
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home.dashboards import tasks
from tests.incidents.factories import answered, confirmed, known, sent
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, change, owed, record_call, submit
from tests.incidents.test_statements import complete, drafted, issued
from tests.incidents.test_steps import CLEAR, listed
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

CAUSE = {"cause": "印刷の設定の誤り", "cause_certainty": "confirmed"}
_rows, people = shared(_people)


def notify(office, incident, means, **typed):
    if means == "letter":
        confirmed(incident)
        sent(incident, LETTER, TODAY)
    else:
        record_call(office, incident, **{"means": means, "persons": 140} | typed)


@pytest.mark.parametrize("means", ["letter", "visit"])
def test_the_office_is_asked_where_the_cause_has_become_known_or_is_another(people, means):
    for told, now, is_asked in (
        ({}, CAUSE, True),
        ({}, CAUSE | {"cause_certainty": "presumed"}, True),
        ({"cause": "調査しても分からない", "cause_certainty": "unknown"}, CAUSE, True),
        ({"cause": "かばんからの落下"}, CAUSE, True),
        (CAUSE, {"finder": "職員"}, False),
    ):
        with rolled_back((told, now)):
            incident = leak("140名分", **told)
            notify(people[0], incident, means)
            change(incident, **now)
            assert owed() == ["account"] * is_asked


def test_telling_all_of_them_or_a_reason_ends_it(people):
    office = people[0]
    incident = leak("140名分", **FACTS | {"cause": ""})
    notify(office, incident, "phone")
    incident = change(incident, **CAUSE)
    (task,) = tasks(person(Role.OFFICE), "incident_updates")
    assert task.verb == "対外説明を見直す"
    confirmed(incident)
    assert listed(office, incident)["本人への再通知"].button.label == "通知文を作成"
    with rolled_back():
        issued(complete(drafted(incident, LETTER, day=TODAY)), TODAY)
        assert owed() == []
    with rolled_back():
        notify(office, incident, "phone", persons="", reach="")  # an apology, which counts nobody
        notify(office, incident, "phone", persons=100, reach="told")
        assert owed() == ["persons"]
        notify(office, incident, "visit", persons=40, reach="told")
        assert owed() == []
    submit(office, "waive_update", incident, audience="persons", reason="本人の対応は変わらないため")
    assert owed() == []


def test_the_question_outlives_the_closing(people):
    incident = leak("140名分")
    notify(people[0], incident, "letter")
    incident = change(incident, **CAUSE)
    sent(incident, FINAL, TODAY, "act")
    close_incident(incident, on=TODAY, actor=SYSTEM)
    assert owed() == ["account"]
    confirmed(incident)
    assert owed() == ["persons"]
    submit(people[0], "waive_update", incident, audience="persons", reason="公表済みのため")
    assert owed() == []


def test_nobody_is_asked_after_a_voluntary_call_or_one_that_was_no_notice(people):
    voluntary = answered(known(str(TODAY), figures="2名分", **CLEAR), TODAY)
    notify(people[0], voluntary, "phone", persons=2)
    change(voluntary, "2名分", **CAUSE)
    required = leak("140名分")
    notify(people[0], required, "phone", reach="uncounted")
    change(required, **CAUSE)
    assert owed() == []
