"""A member joins or is replaced in the middle of a term."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.attendance import call_members
from councils.members.services.members import hold_office
from councils.models import Appointment, OfficeHolding
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import adjourned, sitting
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db
HELD_ON = date(2026, 6, 3)


def closed_meeting():
    term = TermFactory(starts_on=date(2026, 4, 1), ends_on=timezone.localdate() + timedelta(days=400))
    return adjourned(sitting(members=3, present=2, held_on=HELD_ON, term=term))


_rows, held = shared(closed_meeting)


@pytest.fixture
def secretary(client):
    client.force_login(person(Role.SECRETARIAT))
    return client


def replace(client, seat, day, **typed):
    given = {"surname": "後任", "starts_on": str(day), "category": seat.category, "lock": seat.lock}
    return client.post(reverse("replace_member", args=[seat.pk]), given | typed)


def test_one_step_ends_a_seat_and_gives_it_to_the_successor(held, secretary):
    seat = held.attendances.first().appointment
    hold_office(seat, office="chair", ends_on=held.term.ends_on, actor=SYSTEM)
    coming = meeting_of(held.term, held_on=date(2026, 12, 1))
    call_members(coming, actor=SYSTEM)
    assert replace(secretary, seat, "2026-10-01", office="chair").status_code == 303
    before, after = (list(Appointment.objects.as_of(day)) for day in (date(2026, 9, 30), date(2026, 10, 1)))
    (successor,) = set(after) - set(before)
    assert (set(before) - set(after), successor.member.surname, successor.position) == ({seat}, "後任", seat.position)
    assert {row.appointment for row in coming.attendances.seated()} == set(after)
    assert {row.appointment for row in held.attendances.seated()} == set(before)
    chairs = [OfficeHolding.objects.as_of(day).get().appointment for day in (HELD_ON, coming.held_on)]
    assert chairs == [seat, successor]
    assert [
        row.meeting for row in secretary.get(reverse("view_member", args=[seat.member_id])).context["page"].rows
    ] == [held]


@pytest.mark.parametrize(
    ("came", "day", "words"),
    [
        (True, "2026-04-01", "交代の日は"),
        (True, "2040-04-01", "交代の日は"),
        (True, "2026-06-03", "会議に出席しています"),
        (False, "2026-06-03", "チェックを入れてください"),
    ],
)
def test_a_day_that_does_not_fit_saves_nothing(held, secretary, came, day, words):
    answer = replace(secretary, held.attendances.filter(came=came).first().appointment, day)
    assert (answer.status_code, words in answer.text) == (422, True)
    assert list(Appointment.objects.values_list("ends_on", flat=True)) == [None] * 3


def test_the_form_for_one_more_member_opens_on_the_current_term(held, secretary):
    page = secretary.get(reverse("appoint_members"))
    assert (page.context["heading"], page.context["form"]["term"].value()) == ("委員の登録", held.term_id)
    assert "前の期の名簿" not in page.text


def test_a_seat_on_the_day_of_a_closed_meeting_is_asked_about(held, secretary):
    url, given = reverse("appoint_members"), {"term": held.term_id, "seats.surname": "後任"}
    asked = secretary.post(url, given)
    assert (asked.status_code, f"{held}の開催日の名簿" in asked.text, Appointment.objects.count()) == (422, True, 3)
    ((key, _),) = asked.context["form"].fields["confirmed"].widget.choices
    assert secretary.post(url, given | {"confirmed": key}).status_code == 303
    assert secretary.post(url, given | {"seats.surname": "新任", "starts_on": "2026-06-04"}).status_code == 303
    seat = Appointment.objects.get(member__surname="新任")
    edited = secretary.post(reverse("edit_appointment", args=[seat.pk]), {"lock": seat.lock, "member_lock": 0})
    assert f"{held}の開催日の名簿" in edited.text
