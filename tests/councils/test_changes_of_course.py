"""What the secretariat meets in a year: a new term, an absent chair, a postponement, a new name."""

from datetime import date, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import add_block
from councils.meetings.chairs import chairs_of
from councils.meetings.services.attendance import call_members, record_presence, take_chair
from councils.meetings.services.outcomes import settle_items
from councils.members.services.members import hold_office
from councils.minutes.drafting import headings_of
from councils.minutes.services.minutes import begin_minutes, publish_minutes, send_minutes
from councils.minutes.services.utterances import MemberNamed, add_utterance
from councils.models import Member, OfficeHolding, Term
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Assignment, Role
from registry.records.papers.services.papers import create_paper
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.councils.factories import AppointmentFactory, MemberFactory, TermFactory, meeting_of
from tests.councils.minutes import settled
from tests.councils.sittings import adjourned, consulted, presented_by, sitting, told
from tests.dispatches.desk import choose
from tests.incidents.factories import known
from tests.organization.factories import person
from tests.records.factories import accepted, draft, section, the_record
from tests.records.paper_factories import layout
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def _secretary():
    seed_layouts(SYSTEM)
    return person(Role.SECRETARIAT)


_rows, staff = shared(_secretary)


@pytest.fixture
def secretary(client, staff):
    client.force_login(staff)
    return client


def send(client, url, **typed):
    """The form as it opens, but for `typed`."""
    form = client.get(url).context["form"]
    shown = {field.name: field.value() for field in form if field.value() not in (None, False) or field.value() == 0}
    return client.post(url, {name: value for name, value in shown.items() if value is not False} | typed)


def seat(term, surname, **values):
    return AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=surname), **values)


def test_a_new_term_begins_from_the_last_roster(secretary):
    old = TermFactory(number=14, starts_on=date(2020, 4, 1), ends_on=date(2022, 3, 31))
    hold_office(seat(old, "甲野", category="assembly"), office="chair", actor=SYSTEM)
    seat(old, "乙川")
    seat(old, "丙田", ends_on=date(2021, 3, 31))
    begun = send(secretary, reverse("begin_term"), ends_on="R6.3.31")
    new = Term.objects.get(number=15, starts_on=date(2022, 4, 1))
    form = secretary.get(begun["Location"]).context["form"]
    assert [(row["surname"], row["category"]) for row in form["seats"].value()] == [("甲野", "assembly"), ("乙川", "")]
    typed = {
        "seats.surname": ["甲野", "", "丁山"],  # a leaver's 区分 stays behind
        "seats.category": ["assembly", "expert", ""],
        "seats.office": ["", "", "chair"],
    }
    assert secretary.post(begun["Location"], {"term": form["term"].value()} | typed).status_code == 303
    first = meeting_of(new, date(2022, 5, 10))
    assert first.numbering == "第15期第1回"
    assert [str(row) for row in call_members(first, actor=SYSTEM)] == ["甲野委員", "丁山委員"]
    assert str(OfficeHolding.objects.as_of(first.held_on).get()) == "会長　丁山委員"
    assert Member.objects.count() == 4


def test_the_roster_of_a_coming_term_is_shown_once_it_is_saved(secretary):
    term = TermFactory(starts_on=timezone.localdate() + timedelta(30), ends_on=None)
    saved = secretary.post(reverse("appoint_members"), {"term": term.pk, "seats.surname": ["甲野"]})
    assert "甲野" in secretary.get(saved["Location"]).text


def test_who_presides_follows_from_the_attendance(secretary):
    meeting = sitting()
    chair, vice, *_ = meeting.attendances.all()
    for row, office in ((chair, "chair"), (vice, "vice_chair")):
        hold_office(row.appointment, office=office, actor=SYSTEM)
    item = consulted(meeting, accepted())
    settle_items(meeting, [item], result="approved", method="none", taken_at=time(11), actor=SYSTEM)

    def speaker():
        return chairs_of(meeting)[item.pk]

    for absent, expected in (([], "会長"), ([chair], "副会長"), ([chair, vice], "議長")):
        with rolled_back():
            take_chair(meeting, office="chair", actor=SYSTEM)
            for row in absent:
                record_presence(row, came=False, actor=SYSTEM)
            assert speaker() == expected
    with rolled_back():
        record_presence(chair, came=True, stretches=[(None, time(10, 30))], actor=SYSTEM)
        assert speaker() == "副会長"

    take_chair(meeting, office="vice_chair", actor=SYSTEM)
    assert speaker() == "副会長"


def test_a_name_is_corrected_or_changed_from_a_day(secretary):
    term = TermFactory()
    renamed = seat(term, "甲の")
    url = reverse("edit_appointment", args=[renamed.pk])
    earlier, later = (sitting(members=0, term=term, held_on=date(2022, month, 10)) for month in (1, 6))
    assert send(secretary, url, surname="甲野").status_code == 303
    assert send(secretary, url, renamed_on="R4.4.1").status_code == 422  # of the same name
    assert send(secretary, url, surname="乙川", renamed_on="R4.4.1").status_code == 303
    assert send(secretary, url, surname="丙田", renamed_on="R4.3.1").status_code == 422
    assert [headings_of(one)["members"] for one in (earlier, later)] == ["甲野委員", "乙川委員"]
    assert "甲野" in secretary.get(reverse("meeting_attendance", args=[earlier.pk])).text
    assert "乙川" not in secretary.get(reverse("member_list"), {"as_of": "R4.3.31"}).text
    with pytest.raises(MemberNamed):
        add_utterance(begin_minutes(earlier, actor=SYSTEM), speaker="甲野委員", text="意見です。", actor=SYSTEM)
    assert Member.objects.count() == 1


def test_the_page_of_a_waiting_proposal_leads_to_a_meeting_that_may_have_to_be_registered(secretary):
    proposal, term = accepted(), TermFactory()
    choice = reverse("choose_meeting", args=[proposal.pk])
    steps = secretary.get(proposal.get_absolute_url()).context["steps"]
    assert [step.button.url for step in steps if step.button and not step.optional] == [choice]
    create = f"{reverse('create_meeting')}?proposal={proposal.pk}"
    assert create in secretary.get(choice).text
    assert send(secretary, create, term=term.pk, held_on="R4.1.12")["Location"] == choice


def test_a_paper_starts_with_what_its_sheets_say(staff):
    def begun(kind, code="", **values):
        proposal = draft(kind, **values)
        paper = create_paper(proposal, layout=layout(f"paper-{code or kind.code}"), actor=SYSTEM)
        return the_record(proposal), dict(paper.sections.values_list("key", "text"))

    sheet, texts = begun(LINKAGE)
    assert texts["partner"].split("\n") == [sheet.partner_name, sheet.partner_address]
    assert texts["start"] == sheet.linked_on.text
    sent, received = texts["items"].split("受信する項目")
    assert (sheet.provided_items[:5] in sent, sheet.received_items[:5] in received) == (True, True)
    sheet, texts = begun(OUTSOURCING)
    assert texts["items"][:5] == sheet.items[:5] != ""
    sheet, texts = begun(OUT_OF_PURPOSE, "criterion", kinds=["family_register", "other"], kinds_other="学校名")
    assert (texts["items"], texts["providing"]) == ("戸籍等事項、学校名", sheet.providing_department_name)
    assert "収納課" in texts["using"]
    sheet, texts = begun(PROVISION, "criterion")
    assert (texts["items"], texts["using"]) == (sheet.items, sheet.partner_name)
    assert texts["providing"] == sheet.department_name


def test_an_incident_is_chosen_as_an_item_without_showing_its_title(secretary):
    meeting, incident = meeting_of(TermFactory(), date(2024, 7, 1)), known(title="見本さんへの誤送付")
    incident.store_as(SYSTEM, action="accept_incident", status="open", receipt_year=2024, receipt_serial=99)
    url = reverse("add_agenda_item", args=[meeting.pk])
    add_block(meeting, kind="consultation", actor=SYSTEM)
    page = secretary.get(url).text
    assert (incident.receipt_number in page, incident.title in page) == (True, False)
    assert send(secretary, url, block="report").status_code == 422
    assert send(secretary, url, incident=incident.pk).status_code == 303
    item = meeting.items.get()
    assert (item.incident, item.subject, item.presenter) == (incident, "incident", incident.department.name)
    assert str(incident.kind) in item.title


def test_minutes_without_the_ward_side_ask_for_it_before_they_are_settled(secretary):
    meeting = sitting()
    item = told(meeting)
    presented_by(item, section("税務課"))
    minutes = send_minutes(begin_minutes(adjourned(meeting), actor=SYSTEM), actor=SYSTEM)
    shown = secretary.get(minutes.get_absolute_url()).context["form"]
    hidden = {"seen": shown["seen"].value()}
    asked = secretary.post(reverse("save_minutes", args=[minutes.pk]), hidden | {"then": "settle"})
    assert asked["Location"] == reverse("settle_minutes", args=[minutes.pk])
    assert send(secretary, asked["Location"], attending="税務課長").status_code == 303
    assert publish_minutes(minutes, actor=SYSTEM).ward_side == "税務課長"
    assert '<span class="attendee">' in secretary.get(minutes.get_absolute_url()).text


def test_the_question_about_the_ward_side_keeps_the_request_for_approval(secretary, staff):
    choose()
    person(Role.HEAD, Assignment.objects.get(user=staff).department)
    meeting = sitting()
    told(meeting)
    minutes = send_minutes(begin_minutes(adjourned(meeting), actor=SYSTEM), actor=SYSTEM)

    def press():
        shown = secretary.get(minutes.get_absolute_url()).context["form"]
        hidden = {"seen": shown["seen"].value()}
        return secretary.post(reverse("save_minutes", args=[minutes.pk]), hidden | {"then": "settle-submit"})

    assert send(secretary, press()["Location"], titles="").status_code == 303
    assert "決裁を依頼しました" in secretary.get(minutes.get_absolute_url()).text


def test_every_page_that_publishes_says_that_the_ward_side_is_missing(secretary):
    meeting = sitting()
    told(meeting)
    minutes = settled(begin_minutes(adjourned(meeting), actor=SYSTEM))
    publication = reverse("confirm_publication", args=[minutes.pk])
    for url in (meeting.get_absolute_url(), minutes.get_absolute_url(), publication):
        assert "区側の出席者の記載がありません" in secretary.get(url).text


def test_published_minutes_tell_the_department_of_a_proposal(staff):
    meeting, proposal = sitting(), accepted()
    clerk, stranger = person(Role.CLERK, proposal.department), person(Role.CLERK)
    consulted(meeting, proposal)
    minutes = settled(begin_minutes(adjourned(meeting), actor=SYSTEM))
    publish_minutes(minutes, actor=staff)
    assert "会議要録が公開されました" in Notice.objects.get(user=clerk).text
    assert not Notice.objects.filter(user=stranger).exists()
