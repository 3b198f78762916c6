"""Whoever has to answer a request of the secretariat gets a notice."""

import pytest
from django.urls import reverse

from councils.follow_ups.services import create_followup, edit_followup
from councils.minutes.services.minutes import begin_minutes, return_minutes, send_minutes
from councils.models import FollowUp
from nerima_core.history.writing import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.councils.sittings import sitting, told
from tests.organization.factories import person
from tests.records.factories import section

pytestmark = pytest.mark.django_db


def notified():
    found = list(Notice.objects.values_list("user", "url"))
    Notice.objects.all().delete()
    return found


def test_a_review_goes_to_the_rest_of_the_secretariat_else_to_the_office_and_its_answer_comes_back(client):
    meeting = sitting(members=0)
    told(meeting)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    url, sender, office = minutes.get_absolute_url(), person(Role.SECRETARIAT), person(Role.OFFICE)
    notified()
    client.force_login(sender)
    page = client.get(client.post(reverse("send_minutes", args=[minutes.pk]))["Location"])
    assert f"{office.name}にお知らせを送りました" in page.text
    assert notified() == [(office.pk, url)]
    return_minutes(minutes, reason="発言の確認のため", actor=office)
    assert notified() == [(sender.pk, url)]
    colleague = person(Role.SECRETARIAT)
    notified()
    send_minutes(minutes, actor=sender)
    assert notified() == [(colleague.pk, url)]


def test_a_follow_up_goes_to_its_department_once_and_to_the_one_that_takes_it_over():
    first, second, secretary = section("収納課"), section("税務課"), person(Role.SECRETARIAT)
    clerks = [person(Role.CLERK, department) for department in (first, second)]
    notified()
    given = {"kind": FollowUp._meta.get_field("kind").choices[0][0], "task": "確認" * 100, "actor": secretary}
    row = create_followup(sitting(members=0), department=first, **given)
    assert notified() == [(clerks[0].pk, row.get_absolute_url())]
    for department in (first, second):
        row = edit_followup(row, department=department, passage="", due_on=None, lock=row.lock, **given)
    assert notified() == [(clerks[1].pk, row.get_absolute_url())]
