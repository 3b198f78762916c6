"""Striking out, and the small undos. That each leads back to what users saw is run in tests/reverses."""

from datetime import date

import pytest
from django.db import connection
from django.urls import reverse

from councils import strike_outs as kinds
from councils.agenda.services import agenda
from councils.amendments.services import enact_amendment, undo_enactment
from councils.follow_ups.services import create_followup, drop_followup
from councils.meetings.quorum import quorum_needed
from councils.meetings.services.attendance import record_presence
from councils.meetings.services.outcomes import record_outcome
from councils.members.services.members import hold_office
from councils.minutes.services.minutes import publish_minutes, send_minutes, settle_minutes
from councils.minutes.services.minutes_corrections import unpublish_minutes
from councils.models import AgendaItem, Appointment, Attendance, Consultation, Meeting, Member, Minutes
from nerima_core.administration.layouts.services import adopt_layout, edit_layout, undo_adoption
from nerima_core.files.models import KeptPaper
from nerima_core.history import deleted_rows, verification
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.related_objects import dependants, with_parts
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.strike_outs import strike_out
from nerima_core.printing.layout_parts import PRINTED
from nerima_core.printing.models import SheetLayout
from nerima_core.search.models import SearchDocument
from nerima_privacy.reports.commission_visits.services import add_visit_finding
from nerima_privacy.reports.models import MatterKind
from nerima_privacy.reports.strike_outs import MATTER
from oversight.audits.models import IndexedChange
from registry.records.contracts.services.partners import PARTNER, create_partner
from registry.records.models import Partner, Party
from registry.records.review.services.inquiries import Participant, ask_inquiry, close_inquiry, reopen_inquiry
from tests.client import Client
from tests.councils.factories import AppointmentFactory, TermFactory, an_amendment
from tests.councils.minutes import settled
from tests.councils.sittings import adjourned, consulted, sitting
from tests.councils.test_import_minutes import SHORT, seventh_term, taken_over
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import accepted, draft, submitted
from tests.reports.factories import matter
from tests.seeds import seed_layouts
from tests.writes import nothing_written, refused

pytestmark = pytest.mark.django_db
REASON = "二重に登録したため"


def strike(row, kind, actor=SYSTEM):
    strike_out(row, kind=kind, reason=REASON, actor=actor)
    connection.check_constraints()


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def a_partner(name="見本商事"):
    return create_partner(values={"name": name}, actor=SYSTEM)


@pytest.mark.both_engines
def test_each_kind_has_a_button_for_those_who_may_and_a_page_that_strikes_it_out():
    seed_layouts(SYSTEM)
    term = seventh_term()
    meeting, spare = taken_over(SHORT).meeting, TermFactory(body=term.body, number=9)
    seat, amendment, asked, partner = AppointmentFactory(term=spare), an_amendment(), matter(), a_partner()
    held = sitting(members=0)
    item = agenda.add_item(agenda.add_block(held, kind="consultation", actor=SYSTEM), title="見本", actor=SYSTEM)
    number, body = agenda.give_number(item, actor=SYSTEM), TermFactory().body
    office, auditor = signed_in(person(Role.OFFICE)), signed_in(person(Role.AUDITOR))
    for action, row, page in [
        ("strike_out_meeting", meeting, meeting.get_absolute_url()),
        ("strike_out_consultation", number, reverse("view_agenda", args=[held.pk])),
        ("strike_out_appointment", seat, reverse("view_member", args=[seat.member_id])),
        ("strike_out_term", spare, reverse("begin_term")),
        ("strike_out_body", body, reverse("create_body")),
        ("strike_out_amendment", amendment, amendment.get_absolute_url()),
        ("strike_out_matter", asked, asked.get_absolute_url()),
        ("strike_out_partner", partner, partner.get_absolute_url()),
    ]:
        url, name = reverse(action, args=[row.pk]), str(row)
        assert url in office.get(page).text
        assert url not in auditor.get(page).text
        assert f"誤って登録した「{name}」" in office.get(url).text
        with nothing_written():
            assert auditor.post(url, {"reason": REASON}).status_code == 403
            assert office.post(url, {"reason": " "}).status_code == 422
        assert f"「{name}」を取り消しました。" in office.get(office.post(url, {"reason": REASON})["Location"]).text
        assert "既に取り消されています" in office.get(office.post(url, {"reason": REASON})["Location"]).text
        assert office.get(reverse(action, args=[row.pk + 1000])).status_code == 404
    assert "strike-out" not in office.get(held.get_absolute_url()).text
    connection.check_constraints()


@pytest.mark.both_engines
def test_the_trail_proves_who_struck_out_what_and_why():
    seat, secretary = AppointmentFactory(), person(Role.SECRETARIAT)
    hold_office(seat, office="chair", actor=SYSTEM)
    name = str(seat)
    strike(seat, kinds.APPOINTMENT, secretary)
    end_transaction()
    assert not Member.objects.exists()
    assert list(verification.verify()) == []
    auditor = signed_in(person(Role.AUDITOR))
    assert name in auditor.get(reverse("change_list"), {"reason": REASON}).text
    told = IndexedChange.objects.filter(action="strike_out_appointment", reason=REASON, actor=secretary.pk)
    assert {one.subject for one in told} == {name, f"会長　{name}", str(seat.member)}
    assert ["姓", seat.member.surname, ""] in told.get(register="councils.member").changes
    page = auditor.get(reverse("recorded_changes", args=["councils.appointment", seat.pk])).text
    assert all(words in page for words in (name, "取消済", "委嘱の取消し", REASON))


def test_the_service_refuses_without_the_permission_a_reason_or_the_row():
    seat, clerk = AppointmentFactory(), person(Role.CLERK)
    with refused(NotPermitted):
        strike(seat, kinds.APPOINTMENT, clerk)
    with refused(ReasonRequired):
        strike_out(seat, kind=kinds.APPOINTMENT, reason=" ", actor=SYSTEM)
    strike(seat, kinds.APPOINTMENT)
    with refused(DomainError, "既に取り消されています"):
        strike(seat, kinds.APPOINTMENT)


def test_a_member_who_attended_stays_and_one_who_did_not_leaves_the_quorum():
    meeting = sitting(members=4, present=3)
    came, *_, absent = meeting.attendances.all()
    other_seat = AppointmentFactory(member=absent.appointment.member, term=TermFactory(body=meeting.body, number=8))
    with refused(DomainError, "出欠1件で使用されているため、取り消せません。出欠や議長"):
        strike(came.appointment, kinds.APPOINTMENT)
    assert quorum_needed(meeting) == 3
    strike(absent.appointment, kinds.APPOINTMENT)
    assert quorum_needed(Meeting.objects.get()) == 2
    assert Appointment.objects.get(member=other_seat.member) == other_seat
    record_presence(came, came=False, actor=SYSTEM)
    adjourned(meeting)
    with refused(DomainError, "出欠1件"):
        strike(came.appointment, kinds.APPOINTMENT)
    record_presence(came, came=None, actor=SYSTEM)
    strike(came.appointment, kinds.APPOINTMENT)


def test_what_is_in_use_is_refused_with_its_dependants_and_the_way_out():
    meeting, visit, seat = sitting(members=1), matter(kind=MatterKind.VISIT), AppointmentFactory()
    add_visit_finding(visit, department=None, text="見本の指摘", due_on=None, on=visit.received_on, actor=SYSTEM)
    assert set(dependants(with_parts([meeting.term], []))) == {Appointment, Meeting}
    for row, kind, words in [
        (meeting.term, kinds.TERM, f"委嘱1件、会議1件（{meeting}）で.*取り消せません。会議のある期"),
        (seat.term, kinds.TERM, "委嘱1件で.*先に、委員のページで"),
        (meeting.body, kinds.BODY, "委員1件.*会議1件"),
        (meeting, kinds.IMPORTED_MEETING, "取り込んだ会議だけ"),
        (visit, MATTER, "委員会の指摘事項1件"),
    ]:
        with refused(DomainError, words):
            strike(row, kind)
    office, url = signed_in(person(Role.OFFICE)), reverse("strike_out_term", args=[meeting.term_id])
    page = office.get(url).text
    assert "委嘱1件" in page
    assert 'name="reason"' not in page
    assert "委嘱1件" in office.post(url, {"reason": REASON}).text


def test_a_refusal_counts_but_does_not_name_what_the_user_may_not_see():
    partner = a_partner()
    record = draft(partner_name=partner.name).records()[0]
    owner, other = person(Role.CLERK, record.proposal.department), person(Role.CLERK, DepartmentFactory())
    with refused(DomainError) as seen:
        strike(partner, PARTNER, owner)
    with refused(DomainError, "1件で使用されている") as unseen:
        strike(partner, PARTNER, other)
    assert str(record) in str(seen.value)
    assert str(record) not in str(unseen.value)


def test_an_amendment_is_struck_out_once_it_has_left_the_agenda():
    block = agenda.add_block(sitting(members=0), kind="report", actor=SYSTEM)
    amendment = an_amendment()
    item = agenda.add_item(block, title="改正", subject="amendment", amendment=amendment, actor=SYSTEM)
    with refused(DomainError, "議題1件"):
        strike(amendment, kinds.AMENDMENT)
    agenda.remove_agenda_item(item, reason=REASON, actor=SYSTEM)
    strike(amendment, kinds.AMENDMENT)
    assert AgendaItem.objects.get().amendment is None


def test_what_was_promulgated_or_sent_to_the_commission_stays():
    day = date(2026, 3, 2)
    amendment = enact_amendment(an_amendment(), enacted_on=day, effective_on=day, actor=SYSTEM)
    with refused(DomainError, "公布済"):
        strike(amendment, kinds.AMENDMENT)
    strike(undo_enactment(amendment, reason=REASON, actor=SYSTEM), kinds.AMENDMENT)
    asked = matter()
    asked.answered_on, asked.answer = asked.received_on, "見本の回答"
    asked.save_as(SYSTEM, action="answer_matter")
    with refused(DomainError, "回答・提出済"):
        strike(asked, MATTER)


def test_an_import_takes_along_the_members_that_it_added_and_no_other_meeting_has():
    seed_layouts(SYSTEM)
    term = seventh_term()
    known = AppointmentFactory(term=term)
    meeting = taken_over(SHORT).meeting
    used, *others = Appointment.objects.exclude(pk=known.pk)
    assert others
    assert meeting.attendances.filter(appointment=known).exists()
    Attendance(meeting=sitting(members=0), appointment=used, position=1).save_as(SYSTEM, action="call_members")
    strike(meeting, kinds.IMPORTED_MEETING)
    assert set(Appointment.objects.all()) == {known, used}
    assert set(Member.objects.all()) == {known.member, used.member}


def test_the_number_of_a_decided_consultation_stays():
    item = consulted(sitting(members=3), accepted())
    record_outcome(item, result="approved", actor=SYSTEM)
    with refused(DomainError, "議題1件"):
        strike(item.consultation, kinds.CONSULTATION)


@pytest.mark.both_engines
def test_an_imported_meeting_goes_with_its_settled_minutes_and_can_be_imported_again():
    seed_layouts(SYSTEM)
    seventh_term()
    minutes = settle_minutes(send_minutes(taken_over(), actor=SYSTEM), reason="原文のまま", actor=SYSTEM)
    owed = create_followup(minutes.meeting, kind="request", task="確認", actor=SYSTEM)
    end_transaction()
    assert all(model.objects.exists() for model in (Consultation, KeptPaper, SearchDocument))
    with refused(DomainError, "要対応事項1件"):
        strike(minutes.meeting, kinds.IMPORTED_MEETING)
    drop_followup(owed, reason=REASON, actor=SYSTEM)
    strike(minutes.meeting, kinds.IMPORTED_MEETING)
    end_transaction()
    assert not any(model.objects.exists() for model in (Meeting, Minutes, Consultation, KeptPaper, SearchDocument))
    assert list(verification.verify()) == []
    assert str(taken_over().meeting) == "第7期第7回審議会"


def test_an_imported_meeting_stays_once_it_has_a_waiting_proposal_or_was_published():
    seed_layouts(SYSTEM)
    seventh_term()
    minutes = taken_over(SHORT)
    meeting = minutes.meeting
    item = AgendaItem(
        meeting=meeting, block=meeting.blocks.get(), position=9, subject="proposal", title="見本", proposal=accepted()
    ).save_as(SYSTEM, action="put_on_agenda")
    with refused(DomainError, "議題1件"):
        strike(meeting, kinds.IMPORTED_MEETING)
    item.is_removed = True
    item.save_as(SYSTEM, action="remove_agenda_item")
    unpublish_minutes(publish_minutes(settled(minutes), actor=SYSTEM), reason=REASON, actor=SYSTEM)
    with refused(DomainError, "公開したことがある"):
        strike(meeting, kinds.IMPORTED_MEETING)


@pytest.mark.only_on("sqlite")
def test_a_migration_does_not_free_the_key_of_a_struck_out_row():
    partner = a_partner()
    strike(partner, PARTNER, person(Role.OFFICE))
    with connection.cursor() as cursor:  # what rebuilding the table does
        cursor.execute("UPDATE sqlite_sequence SET seq = 0 WHERE name = %s", [Partner._meta.db_table])
    deleted_rows.reserve_keys(connection, [(Partner, Partner.history.model._meta.db_table)])
    assert a_partner().pk > partner.pk


def test_an_edited_layout_does_not_become_a_default_again():
    seed_layouts(SYSTEM)
    today, office = date(2026, 3, 2), signed_in(person(Role.OFFICE))
    layout = adopt_layout(SheetLayout.objects.get(code="letter-extension", valid_to=None), actor=SYSTEM, on=today)
    page, undo = (reverse(name, args=[layout.code]) for name in ("edit_layout", "undo_adoption"))
    assert undo in office.get(page).text
    layout.refresh_from_db()
    texts = {name: getattr(layout, name) for name in PRINTED} | {"title": "見本の通知書"}
    edit_layout(layout, texts=texts, valid_from=layout.valid_from, lock=layout.lock, actor=SYSTEM, on=today)
    assert undo not in office.get(page).text
    with refused(DomainError, "初期値のまま採用した様式だけ"):
        undo_adoption(layout, reason=REASON, actor=SYSTEM, on=today)


def test_only_the_side_that_asked_reopens_an_inquiry():
    proposal, office = submitted(), person(Role.OFFICE)
    clerk = person(Role.CLERK, proposal.department)
    inquiry = ask_inquiry(proposal, asked=Participant(Party.DEPARTMENT), text="見本", actor=office)
    close_inquiry(inquiry, actor=office)
    url = reverse("reopen_inquiry", args=[inquiry.pk])
    assert url not in signed_in(clerk).get(inquiry.get_absolute_url()).text
    with refused(DomainError, "照会"):
        reopen_inquiry(inquiry, reason=REASON, actor=clerk)
    client = signed_in(office)
    assert url in client.get(inquiry.get_absolute_url()).text
    assert client.post(url, {"reason": REASON}).status_code == 303
    inquiry.refresh_from_db()
    assert (inquiry.state, inquiry.waits_for) == ("open", Party.DEPARTMENT)
