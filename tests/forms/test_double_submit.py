"""What counts as a second press. test_every_served_form.py presses every button twice."""

import time
from concurrent.futures import ThreadPoolExecutor
from copy import copy

import pytest
from django.db import connection
from django.db.models.signals import pre_save
from django.urls import reverse

from councils.papers.services import add_paper
from incidents.models import Incident
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from tests.councils.sittings import sitting, told
from tests.forms.served import form_at
from tests.incidents.desk_user import officer_with_policy
from tests.incidents.test_simple_cases import CAUSE, plain
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.writes import nothing_written


def distribution_form():
    seed_layouts(SYSTEM)
    meeting = sitting(members=1, present=1)
    add_paper(told(meeting), title="監査", text="本文", is_ready=True, actor=SYSTEM)
    return form_at(Visitor(person(Role.SECRETARIAT)), reverse("distribute_papers", args=[meeting.pk]))


@pytest.mark.django_db
def test_only_the_same_served_form_with_the_same_values_is_a_second_press():
    served = distribution_form()
    first = served.send({"note": "事前送付"})
    assert served.send({"note": "事前送付"})["Location"] == first["Location"]
    assert "既に受け付けています" in served.visitor.open(first["Location"]).response.text
    assert Job.objects.count() == 1
    served.send({"note": "机上配布"})
    form_at(served.visitor, served.page.url).send({"note": "事前送付"})
    assert Job.objects.count() == 3


@pytest.mark.django_db
def test_the_second_press_on_a_closed_incident_leads_to_it():
    served = form_at(Visitor(officer_with_policy()), reverse("settle_incident", args=[plain().pk]))
    first = served.send({"cause": CAUSE})
    with nothing_written():
        second = served.send({"cause": CAUSE})
    assert (second.status_code, second["Location"]) == (303, first["Location"])
    assert Incident.objects.get().status == "closed"


@pytest.mark.django_db(transaction=True)
@pytest.mark.both_engines
def test_a_press_that_arrives_during_the_first_waits_for_its_answer():
    served = distribution_form()

    def linger(**kwargs):
        time.sleep(0.3)

    def press(_):
        own = copy(served)
        own.visitor = Visitor()
        own.visitor.client.cookies.update(served.visitor.client.cookies)
        try:
            return own.send({"note": "事前送付"})["Location"]
        finally:
            connection.close()

    pre_save.connect(linger, sender=Job)
    try:
        with ThreadPoolExecutor(2) as pool:
            assert len(set(pool.map(press, range(2)))) == 1
    finally:
        pre_save.disconnect(linger, sender=Job)
    assert Job.objects.count() == 1
