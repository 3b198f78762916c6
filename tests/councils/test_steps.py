"""The steps of a meeting offer what its services accept, and say what a waiting one needs."""

from datetime import date, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from councils.agenda.services.agenda import put_on_agenda, remove_agenda_item
from councils.meetings.convocation_changes import agenda_difference
from councils.meetings.services.convening import convene_meeting
from councils.meetings.services.outcomes import settle_items
from councils.meetings.services.pending_items import add_missing_filing_papers
from councils.models import Convocation, Distribution, Meeting
from councils.papers.packet_digest import OUTDATED, contents_digest, is_outdated
from councils.papers.services import add_paper, distribute
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.states import Status
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.letters import asked
from tests.councils.sittings import adjourned, consulted, post_previewed, sitting, told
from tests.files.conftest import pdf
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records.factories import carry_on, proposal_in, the_record
from tests.records.paper_factories import paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture
def secretary(client, staff):
    client.force_login(staff)
    return client


def shown(client, meeting):
    return client.get(reverse("view_agenda", args=[meeting.pk])).context


def test_a_coming_meeting_is_led_from_its_notice_to_its_packet(secretary):
    seed_layouts(SYSTEM)
    meeting = meeting_of(TermFactory(), held_on=timezone.localdate() + timedelta(days=7))
    given = {"block": "consultation", "subject": "free", "title": "制度の在り方"}
    secretary.post(f"{reverse('add_agenda_item', args=[meeting.pk])}?numbered=1", given)
    assert meeting.items.get().consultation.number == 1
    assert shown(secretary, meeting)["primary"].button.label == "時刻と場所を入力"
    meeting.store_as(SYSTEM, action="edit_meeting", starts_at=time(10), place="会議室")

    convene = shown(secretary, meeting)["primary"].button.url
    page = secretary.get(convene)
    assert "所在地と電話番号が未設定" in page.content.decode()
    given = {"issuer": page.context["form"]["issuer"].value(), "text": "資料は後日送付します。"}
    given["issuing"] = "print"
    again = secretary.post(convene, given | {"previewed": page.context["previewed"]})
    assert (again.status_code, Convocation.objects.exists()) == (200, False)
    assert secretary.post(convene, given | {"previewed": again.context["previewed"]}).status_code == 303

    sending = shown(secretary, meeting)["primary"].button
    assert sending.label == "送付を登録"
    assert secretary.post(sending.url, {"sent_on": timezone.localdate(), "way": "letter"}).status_code == 303
    assert shown(secretary, meeting)["primary"].button.label == "根拠を選択"
    meeting.body.store_as(SYSTEM, action="edit_reference", omits_letters=True)
    step = shown(secretary, meeting)["primary"]
    assert (step.note, step.button.label) == ("資料がありません：制度の在り方", "資料を追加")
    add_paper(meeting.items.get(), title="制度の在り方", text="１ 概要", is_ready=True, actor=SYSTEM)
    oral = {"block": "other", "subject": "free", "title": "次回の日程"}
    secretary.post(reverse("add_agenda_item", args=[meeting.pk]), oral)
    page = secretary.get(meeting.get_absolute_url())
    assert "次回の日程" in page.text
    assert "未提出" not in page.text
    assert page.text.count("説明担当課は未定") == 1  # of the 諮問 alone
    report = {"block": "report", "subject": "free", "title": "法改正の動向", "outside_body": "見本協会"}
    secretary.post(reverse("add_agenda_item", args=[meeting.pk]), report)
    page = secretary.get(meeting.get_absolute_url())
    assert "資料のない報告が1件あります。" in page.text
    packet = shown(secretary, meeting)["packet"].step.button
    assert packet.label == "資料一式を確定"
    secretary.post(packet.url, packet.fields)
    assert shown(secretary, meeting)["primary"] is None


def test_the_packet_is_out_of_date_after_each_change_of_what_it_prints_but_not_after_a_result(secretary):
    seed_layouts(SYSTEM)
    meeting, paper = sitting(members=1), paper_draft()
    item = consulted(meeting, carry_on(paper.proposal, Status.ACCEPTED))
    (numbered,) = add_missing_filing_papers(meeting, actor=SYSTEM)
    record, attached = the_record(item.proposal), paper.attachments.in_use().first().attachment
    for row, name in [
        (meeting, "place"), (item, "title"), (numbered, "title"), (paper.sections.first(), "text"),
        (attached, "text"), (record, "purpose"),
    ]:  # fmt: skip
        made = distribute(meeting, pdf(), source_digest=contents_digest(meeting), actor=SYSTEM)
        row.refresh_from_db()
        row.save_as(SYSTEM, action="edit_meeting")
        assert not is_outdated(made), row
        setattr(row, name, "変更後")
        row.save_as(SYSTEM, action="edit_meeting")
        assert is_outdated(made), row
    step = shown(secretary, meeting)["packet"].step
    assert (step.done, step.note, step.button.label) == (False, OUTDATED, "資料一式を再作成")
    assert OUTDATED in secretary.get(reverse("view_agenda", args=[meeting.pk])).text

    made = distribute(meeting, pdf(), source_digest=contents_digest(meeting), actor=SYSTEM)
    settle_items(meeting, [item], result="approved", method="none", actor=SYSTEM)
    assert shown(secretary, meeting)["packet"].step.done
    asked(meeting)
    assert shown(secretary, meeting)["packet"].step.button.label == "資料を追加"
    assert not is_outdated(Distribution(meeting=meeting))  # stored by an earlier release
    assert shown(secretary, adjourned(meeting))["packet"].step.done


def test_a_reader_is_offered_no_step(client):
    client.force_login(person(Role.CLERK))
    meeting = meeting_of(TermFactory())
    told(meeting)
    for route in ("view_agenda", "meeting_results"):
        page = html.fromstring(client.get(reverse(route, args=[meeting.pk])).text)
        assert page.xpath("//main//form | //main//*[contains(@class, 'btn-p')]") == []


def test_a_new_meeting_gets_the_term_of_its_day(secretary):
    undated = TermFactory(number=7)
    dated = TermFactory(body=undated.body, number=9, starts_on=date(2020, 4, 1), ends_on=date(2022, 3, 31))

    def create(day):
        given = {"body": undated.body_id, "held_on": day}
        return secretary.post(reverse("create_meeting"), given)

    assert [create(day).status_code for day in ("H25.1.17", "R3.5.1")] == [303, 303]
    assert [meeting.term for meeting in Meeting.objects.order_by("held_on")] == [undated, dated]
    eighth = TermFactory(body=undated.body, number=8)
    assert "期を特定できません" in create("H26.1.17").context["form"].errors["term"][0]
    assert secretary.get(reverse("create_meeting")).context["form"]["term"].value() == eighth.pk


@pytest.fixture
def coming():
    seed_layouts(SYSTEM)
    today = timezone.localdate()
    return meeting_of(TermFactory(), held_on=today + timedelta(days=7), papers_due_on=today + timedelta(days=2))


def test_a_refused_notice_keeps_its_button_and_its_message_follows_the_sending(secretary, coming):
    url = reverse("convene_meeting", args=[coming.pk])
    button = "//form[@id='page-form']//button[contains(., '発出')]"
    assert html.fromstring(secretary.post(url, {"reply_by": "不明"}).text).xpath(button)
    refusal = secretary.post(url, {"issuing": "left", "means": "none"})
    assert (refusal.status_code, "送付済みとして登録" in refusal.text) == (422, True)
    given = {"issuing": "print", "previewed": refusal.context["previewed"]}
    assert secretary.post(url, given).status_code == 303
    assert "PDFを開いて印刷" in secretary.get(coming.get_absolute_url()).text
    sent = post_previewed(secretary, url, {"issuing": "left", "sent_on": timezone.localdate(), "means": "letter"})
    assert "送付を登録しました" in secretary.get(sent["Location"]).text


@pytest.mark.parametrize("change", [{"place": "別館"}, {"starts_at": time(9)}, {"held_on": date(2099, 1, 5)}])
def test_an_unsent_notice_of_a_moved_meeting_is_not_offered_for_sending(secretary, staff, coming, change):
    told(coming)
    coming.store_as(SYSTEM, action="edit_meeting", starts_at=time(10))
    url = reverse("convene_meeting", args=[coming.pk])
    post_previewed(secretary, url, {"issuing": "print"})
    assert len(tasks(staff, "papers_to_send")) == 1
    coming.refresh_from_db()
    coming.store_as(SYSTEM, action="edit_meeting", **change)
    assert shown(secretary, coming)["primary"].button.label == "開催通知を再発出"
    assert not tasks(staff, "papers_to_send")


def test_a_prepared_meeting_is_a_wait_until_its_agenda_changes(secretary, staff, coming):
    item = asked(coming)
    add_paper(item, title="見本", text="１ 概要", is_ready=True, actor=SYSTEM)
    meeting = convene_meeting(
        coming, particulars=IssueDetails(sent_on=timezone.localdate(), way="letter"), actor=SYSTEM
    )
    distribute(meeting, pdf(), source_digest=contents_digest(meeting), actor=SYSTEM)
    assert not tasks(staff, "meetings")[0].is_awaited  # its 諮問書 is missing
    coming.body.store_as(SYSTEM, action="edit_reference", omits_letters=True)
    assert tasks(staff, "meetings")[0].is_awaited
    assert not tasks(staff, "meetings", coming.held_on)[0].is_awaited
    assert shown(secretary, coming)["notice"].step.done
    remove_agenda_item(item, reason="取下げのため", actor=SYSTEM)
    assert not tasks(staff, "meetings")[0].is_awaited
    assert shown(secretary, coming)["notice"].step.button.label == "開催通知を再発出"


@pytest.mark.both_engines
def test_the_page_says_what_of_the_agenda_differs_from_the_notice_that_was_sent(secretary, coming):
    first, second = (put_on_agenda(coming, proposal_in("accepted"), kind="report", actor=SYSTEM) for _ in range(2))
    convene_meeting(coming, particulars=IssueDetails(sent_on=timezone.localdate(), way="letter"), actor=SYSTEM)

    def after(row, **values):
        row.store_as(SYSTEM, action="edit_agenda_item", **values)
        return agenda_difference(coming)

    place, title = first.position, first.title
    assert "順序" in after(first, position=second.position + 1)
    step = shown(secretary, coming)["notice"].step
    assert ("順序" in step.note, step.button.label) == (True, "開催通知を再発出")
    assert after(first, position=place, presenter="別の課") == ""  # the notice prints no presenter
    assert "件名" in after(first, title="別の件名")
    assert "公開の別" in after(first, title=title, is_public=False, closed_ground="個人情報を含むため")
    assert after(first, is_public=True, closed_ground="") == ""
    assert "見出し" in after(first.block, heading="別の見出し")


def test_a_request_for_a_paper_proposes_the_deadline_of_its_meeting(secretary, coming):
    proposal = proposal_in("accepted", linked_on="R29.4.1")
    put_on_agenda(coming, proposal, kind="report", actor=SYSTEM)
    form = secretary.get(reverse("request_paper", args=[proposal.pk])).context["form"]
    assert form.initial["due_on"] == coming.papers_due_on
