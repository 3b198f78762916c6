"""An incident that proves reportable later can count its days from then."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.duties.standing import duties_of
from incidents.models import Incident
from nerima_core.organization.models import Role
from tests.incidents.factories import answered, edited, known
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_steps import CLEAR
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

FIRST, TENTH = date(2024, 5, 10), date(2024, 5, 20)
LATER = {"reply_rule43-1": "yes", "reportable_on": "R6.5.20", "reportable_reason": "障害者手帳の写しの同封が判明"}


def form_of(incident):
    office, url = signed_in(Role.OFFICE), reverse("answer_duties", args=[incident.pk])
    return lambda typed: office.post(url, boxes(office, url) | typed)


def test_the_days_count_from_the_day_on_which_the_reportable_fact_became_known():
    incident = edited(answered(known(figures="1名分", **CLEAR), FIRST), "1名分", has_special_care=True)
    post = form_of(incident)
    assert post(LATER | {"reason_rule43-1": "確かめたため"}).status_code == 303
    incident = Incident.objects.get(pk=incident.pk)
    duties = duties_of(incident, timezone.localdate())
    assert [(one.label, one.last) for one in duties.running] == [
        ("速報", date(2024, 5, 24)),
        ("確報", date(2024, 6, 18)),
    ]
    assert (duties.notice.is_open, incident.first_known_on.start) == (True, FIRST)
    assert LATER["reportable_reason"] in duties.knowing.words
    assert incident.duty_answers.get(head="rule43-1").reason.startswith("要配慮個人情報を含みます。")
    assert post({"reportable_on": ""}).status_code == 303
    assert duties_of(Incident.objects.get(pk=incident.pk), timezone.localdate()).running[0].known_on == FIRST


def test_the_later_day_needs_a_reason_and_cannot_put_off_what_was_owed_before():
    post = form_of(answered(known(**CLEAR), FIRST))
    for field, value in (("reportable_reason", ""), ("reportable_on", "R6.5.9"), ("reportable_on", "2099-01-01")):
        assert field in post(LATER | {field: value}).context["form"].errors
    post = form_of(answered(known(figures="101名分", **CLEAR), FIRST, rule43_4="yes"))
    with nothing_written():
        assert "判定しています" in post(LATER).context["form"].errors["reportable_on"][0]
