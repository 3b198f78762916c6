"""A department's report says whether the persons were told, and can give all that the judgement needs."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import accept_incident
from incidents.duties.services.tellings import edit_tellings
from incidents.duties.standing import duties_of
from incidents.models import Audience, DutyReply, Incident, Means, Reach, Recovery
from nerima_core.common.wareki import parse
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import IncidentKindFactory, answered
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

VISIT = {"persons_told": "apologised", "told_means": "visit", "told_on": "R6.5.10"}


def report(**typed):
    department = DepartmentFactory()
    clerk, url = signed_in(Role.CLERK, department), reverse("report_incident")
    facts = {"title": "負担割合証の誤送付", "summary": "別人に送付", "occurred_on": "R6.5.9", "noticed_on": "R6.5.10"}
    facts |= {"department": department.pk, "actor": "ward", "kind": IncidentKindFactory().pk}
    facts |= {"persons": "2", "persons_certainty": "exact"}
    return clerk.post(url, boxes(clerk, url) | facts | typed)


@pytest.mark.parametrize(("answer", "reach"), [("apologised", ""), ("explained", Reach.OWED)])
def test_a_department_that_knows_everything_leaves_the_office_nothing_to_type(answer, reach):
    envelopes = {"count_1_kind": "other", "count_1_value": "1", "count_1_unit": "通"}
    known = {"cause": "確認不足", "recovery": "all", "recovery_note": "訪問して回収しました。"}
    report(**dict.fromkeys(CLEAR, "no") | envelopes | known | VISIT | {"persons_told": answer})
    incident = Incident.objects.get()
    telling = incident.tellings.get()
    assert (telling.audience, telling.means, telling.persons, telling.reach) == (
        Audience.PERSONS,
        Means.VISIT,
        2,
        reach,
    )
    assert (incident.cause, incident.recovery, incident.recovery_note) == (
        "確認不足",
        Recovery.ALL,
        known["recovery_note"],
    )
    asked = duties_of(incident, timezone.localdate()).questions
    assert {one.suggestion.reply for one in asked if one.head.code != "rule43-5"} == {DutyReply.NO}


def test_a_person_who_was_left_out_of_a_voluntary_notice_is_named_at_the_closing():
    report(
        **dict.fromkeys(CLEAR, "no") | VISIT | {"persons_told": "explained", "told_persons": "1", "cause": "確認不足"}
    )
    incident = answered(accept_incident(Incident.objects.get(), actor=SYSTEM), timezone.localdate())
    office = signed_in(Role.OFFICE)
    assert "未通知1人" in office.get(reverse("close_incident", args=[incident.pk])).text
    assert "未通知の本人" not in office.get(incident.get_absolute_url(), {"tab": "tellings"}).text
    assert not duties_of(incident, timezone.localdate()).open_points
    call = {"audience": "persons", "means": "phone", "told_on": parse("R6.5.17"), "persons": 1, "reach": "owed"}
    edit_tellings(incident, values=call, on=timezone.localdate(), actor=SYSTEM)
    assert duties_of(incident, timezone.localdate()).notice.days_words == "5月10日（金）～5月17日（金）"


def test_the_first_contact_says_who_made_it_only_where_a_contractor_is_involved():
    for typed, made_by in (
        ({"actor": "subcontractor", "told_by": "contractor"}, "contractor"),
        ({"actor": "ward", "told_by": "contractor"}, ""),
    ):
        with rolled_back(typed):
            report(**VISIT | typed)
            assert Incident.objects.get().tellings.get().made_by == made_by


@pytest.mark.parametrize(
    ("typed", "fields"),
    [
        ({"told_means": ""}, "told_means"),
        ({"told_on": ""}, "told_on"),
        ({"told_on": "R6.5.1"}, "told_on"),
        ({"told_persons": "3"}, "told_persons"),
        ({"persons_told": ""}, "persons_told told_on"),
        ({"actor": "contractor"}, "told_by"),
        ({"actor": "contractor", "told_by": "recipient"}, "told_by"),
        ({"persons_told": "explained", "persons_certainty": "at_most"}, "told_persons"),
    ],
)
def test_an_impossible_telling_is_refused_with_the_whole_report(typed, fields):
    assert list(report(**VISIT | typed).context["form"].errors) == fields.split()
    assert not Incident.objects.exists()
