"""A meeting's page: its three views, what waits for its agenda, its packet, and the day by which matters are due."""

from datetime import time, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item, remove_agenda_item
from councils.meetings.services.convening import convene_meeting
from councils.meetings.services.outcomes import record_outcome
from councils.models import Distribution, LetterKind, Result, Subject
from councils.papers.packet_digest import contents_digest
from councils.papers.services import add_paper, distribute
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.letters import asked, drafted
from tests.councils.sittings import adjourned, sitting, told
from tests.dispatches.desk import choose, office, read_and_approve
from tests.files.conftest import pdf
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records.factories import accepted, accepted_under_the_act, draft
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.wards import shared

pytestmark = pytest.mark.django_db


def day(days):
    return timezone.localdate() + timedelta(days=days)


def coming_meeting():
    seed_layouts(SYSTEM)
    return meeting_of(TermFactory(), day(20), papers_due_on=day(6), starts_at=time(14), place="第1会議室")


_rows, meeting = shared(coming_meeting)
_people, secretary = shared(lambda: person(Role.SECRETARIAT))


def press(visitor, page, label, **typed):
    button = next(button for button in page.buttons() if words_of(button).startswith(label))
    return visitor.press(page, button, typed)


def current_view(visitor, url):
    return next(one["label"] for one in visitor.open(url).response.context["sections"] if one["is_current"])


def test_the_meetings_address_shows_the_view_that_it_has_reached(meeting, secretary):
    visitor = Visitor(secretary)
    for route in ("view_meeting", "view_agenda"):
        assert current_view(visitor, reverse(route, args=[meeting.pk])) == "準備"
    held = sitting(members=1, term=meeting.term)
    assert current_view(visitor, held.get_absolute_url()) == "当日"
    assert current_view(Visitor(person(Role.CLERK)), held.get_absolute_url()) == "準備"
    assert current_view(visitor, adjourned(held).get_absolute_url()) == "事後"
    assert current_view(visitor, reverse("meeting_minutes", args=[held.pk])) == "事後"


def test_the_roster_opens_in_the_present_view_and_stays_there_when_refused(meeting, secretary):
    held = sitting(members=1, term=meeting.term)
    visitor = Visitor(secretary)
    page = visitor.open(reverse("meeting_attendance", args=[held.pk]))
    assert [words_of(button) for button in page.primary()] == ["出欠を保存"]
    refused = press(visitor, page, "出欠を保存", **{"when*": "不明"})
    assert refused.status == 422
    for shown in (page, refused):
        assert "councils/meeting/day.html" in [template.name for template in shown.response.templates]


def test_one_press_adds_all_that_waits_with_papers_and_a_second_press_nothing(meeting, secretary):
    earlier = sitting(members=1, term=meeting.term)
    record_outcome(told(earlier, "持ち越した報告"), result=Result.CONTINUED, actor=SYSTEM)
    proposals = [accepted_under_the_act(draft(kind)) for kind in (LINKAGE, OUTSOURCING)]
    visitor = Visitor(secretary)
    page = visitor.open(meeting.get_absolute_url())
    assert [words_of(button) for button in page.primary()] == ["すべて追加"]
    other_tab = visitor.open(page.url)
    assert "3件を次第に追加しました" in press(visitor, page, "すべて追加").response.text
    assert "既に次第にある" in press(visitor, other_tab, "すべて追加").response.text
    assert [item.proposal for item in meeting.items.all()] == [None, *proposals]
    assert [(paper.label, paper.item.proposal) for paper in meeting.papers.all()] == [
        ("資料1", proposals[0]),
        ("資料2", proposals[1]),
    ]


def test_a_proposal_that_would_change_its_route_is_added_only_by_its_own_button(meeting, secretary):
    overdue = accepted()
    for kind in (LINKAGE, OUTSOURCING):
        accepted_under_the_act(draft(kind))
    visitor = Visitor(secretary)
    page = press(visitor, visitor.open(meeting.get_absolute_url()), "2件を追加")
    assert not meeting.items.filter(proposal=overdue).exists()
    assert "元の手続区分には戻せません" in page.response.text


def test_a_consultation_by_kind_gets_its_number_with_the_press(secretary):
    meeting, proposal = meeting_of(TermFactory()), accepted()
    visitor = Visitor(secretary)
    press(visitor, visitor.open(reverse("choose_meeting", args=[proposal.pk])), "次第に追加")
    assert meeting.items.get().consultation.number == 1


def test_the_pdf_of_an_item_is_asked_for_alone_and_is_ready(meeting, secretary, client):
    item = add_item(add_block(meeting, kind="report", actor=SYSTEM), title="研修について", actor=SYSTEM)
    client.force_login(secretary)
    url = f"{reverse('add_meeting_paper', args=[meeting.pk])}?item={item.pk}"
    form = client.get(url).context["form"]
    assert [field.name for field in form.visible_fields()] == ["number", "branch", "title", "file", "on_desk"]
    given = {field.name: field.value() or "" for field in form.hidden_fields()}
    client.post(url, given | {"file": SimpleUploadedFile("研修.pdf", pdf())})
    assert (item.papers.get().label, item.papers.get().is_ready) == ("資料1", True)


def test_a_packet_is_made_then_sent_and_its_link_stays_in_each_view(meeting, secretary, monkeypatch):
    add_paper(told(meeting), title="監査", text="本文", is_ready=True, actor=SYSTEM)
    visitor = Visitor(secretary)
    page = press(visitor, visitor.open(meeting.get_absolute_url()), "資料一式を確定")
    assert 'hx-trigger="every 2s"' in page.response.text
    jobs.run(Job.objects.get().pk)
    packet = Distribution.objects.get()
    assert packet.distributed_on is None
    assert tasks(secretary, "meetings")[0].verb == "資料一式を送付する"
    with monkeypatch.context() as clock:
        on_the_day = timezone.now() + (meeting.held_on - day(0))
        clock.setattr(timezone, "now", lambda: on_the_day)
        assert "資料一式は未送付" in tasks(secretary, "meetings")[0].detail

    page = visitor.open(meeting.get_absolute_url())
    assert "hx-trigger" not in page.response.text
    assert "作成した日" in press(visitor, page, "送付を登録", distributed_on=str(day(-1))).response.text
    press(visitor, page, "送付を登録")
    assert Distribution.objects.get().distributed_on == day(0)
    for route in ("view_agenda", "run_meeting", "meeting_results"):
        text = visitor.open(reverse(route, args=[meeting.pk])).response.text
        assert reverse("download_file", args=[packet.file_id]) in text
    press(visitor, visitor.open(reverse("record_distribution", args=[packet.pk])), "未送付に戻す")
    assert Distribution.objects.get().distributed_on is None


def test_a_day_after_the_meeting_is_neither_offered_nor_taken_for_its_packet(client, meeting, secretary, monkeypatch):
    add_paper(told(meeting), title="監査", text="本文", is_ready=True, actor=SYSTEM)
    packet = distribute(meeting, pdf(), source_digest=contents_digest(meeting), actor=SYSTEM, is_sent=False)
    later = timezone.now() + timedelta(days=21)
    monkeypatch.setattr(timezone, "now", lambda: later)
    client.force_login(secretary)
    url = reverse("record_distribution", args=[packet.pk])
    card = client.get(reverse("view_agenda", args=[meeting.pk])).context["sending_form"]
    assert [form["distributed_on"].value() for form in (card, client.get(url).context["form"])] == [None, None]
    assert "）までの日にしてください" in client.post(url, {"distributed_on": str(day(0))}).text
    assert client.post(url, {"distributed_on": str(meeting.held_on)}).status_code == 303


def test_papers_are_renumbered_along_the_agenda_until_one_has_been_sent(meeting, secretary):
    numbers = [(3, 0), (1, 0), (1, 1), (2, 0)]
    papers = [
        add_paper(told(meeting), title="監査", text="本文", is_ready=True, number=number, branch=branch, actor=SYSTEM)
        for number, branch in numbers
    ]
    visitor = Visitor(secretary)
    page = visitor.open(meeting.get_absolute_url())
    other_tab = visitor.open(page.url)
    assert "次第の順に変更" not in press(visitor, page, "資料番号を次第の順に変更").response.text
    assert [meeting.papers.get(pk=paper.pk).label for paper in papers] == ["資料1", "資料2", "資料2-1", "資料3"]
    distribute(meeting, pdf(), source_digest=contents_digest(meeting), actor=SYSTEM)
    assert "振り直せません" in press(visitor, other_tab, "資料番号を次第の順に変更").response.text


def test_a_packet_that_failed_says_why_and_can_be_made_with_marks(meeting, secretary):
    add_paper(told(meeting), title="監査", text="外字\ue000です", is_ready=True, actor=SYSTEM)
    visitor = Visitor(secretary)
    press(visitor, visitor.open(meeting.get_absolute_url()), "資料一式を確定")
    jobs.run(Job.objects.get().pk)
    page = visitor.open(meeting.get_absolute_url())
    assert "外字・未対応文字" in page.response.text
    press(visitor, page, "外字を〓にして作成")
    jobs.run(Job.objects.latest("pk").pk)
    assert Distribution.objects.get().distributed_on is None


def test_adding_a_proposal_is_due_with_the_papers_and_its_clerk_reads_the_same_day(meeting, secretary):
    meeting_of(meeting.term, day(3), papers_due_on=day(-1))  # too late for what is accepted today
    proposal = accepted_under_the_act(draft(LINKAGE))
    (task,) = tasks(secretary, "candidates")
    assert (task.day, task.countdown.days > 0) == (meeting.papers_due_on, True)
    page = Visitor(person(Role.CLERK, proposal.department)).open(proposal.get_absolute_url())
    assert f"資料の期限 {format_date(meeting.papers_due_on, 'weekday')}" in page.response.text

    visitor = Visitor(secretary)
    page = visitor.open(task.step_url)
    visitor.press(page, page.primary()[0])
    assert meeting.items.get().proposal == proposal


def test_a_consultation_letter_is_drafted_issued_and_sent_from_its_row(meeting, secretary):
    item = asked(meeting)
    visitor = Visitor(secretary)
    press(visitor, visitor.open(meeting.get_absolute_url()), "諮問書を作成")
    page = press(visitor, visitor.open(meeting.get_absolute_url()), "発出してPDFを作成", document_number="見本第3号")
    assert (page.url, item.letters.get().document_number) == (meeting.get_absolute_url(), "見本第3号")
    page = press(visitor, page, "送付を登録", way="visit")
    assert "送付済" in page.response.text
    assert item.papers.get().title == "諮問第1号の諮問書"


@pytest.mark.parametrize("waits", ["開催通知", "諮問書"])
def test_the_packet_is_not_the_main_button_while_a_paper_awaits_its_approval(meeting, waits):
    secretary = person(Role.SECRETARIAT, office().department)
    visitor = Visitor(secretary)
    told(meeting)
    if waits == "諮問書":
        item = asked(meeting)
        add_paper(item, title="概要", text="１ 概要", is_ready=True, actor=SYSTEM)
        convene_meeting(meeting, particulars=IssueDetails(sent_on=timezone.localdate()), actor=SYSTEM)
        drafted(item, LetterKind.CONSULTATION)
    choose()
    page = press(visitor, visitor.open(meeting.get_absolute_url()), "決裁依頼", document_number="見本第4号")
    assert Dispatch.objects.to_approve().get().number == "見本第4号"
    assert "資料一式を確定" in map(words_of, page.buttons())
    assert page.primary() == []


@pytest.mark.parametrize(("typed", "shown"), [("見本第5号", True), ("", False)])
def test_the_last_number_is_shown_only_if_somebody_typed_it(meeting, secretary, typed, shown):
    convene_meeting(meeting_of(meeting.term, day(10), place="会議室"), document_number=typed, actor=SYSTEM)
    told(meeting)
    page = Visitor(secretary).open(meeting.get_absolute_url())
    assert (f"最後に使用した番号は、{typed}" in page.response.text) == shown
    assert page.root.xpath("//input[@name='document_number']/@value") == []


@pytest.mark.parametrize("subject", [Subject.FREE, Subject.AUDIT])
def test_an_oral_report_lacks_no_paper(meeting, secretary, subject):
    item = add_item(add_block(meeting, kind="report", actor=SYSTEM), title="近況", subject=subject, actor=SYSTEM)
    visitor = Visitor(secretary)
    lack = "資料のない報告" if subject == Subject.FREE else "資料がありません"
    assert lack in visitor.open(meeting.get_absolute_url()).response.text
    page = press(visitor, visitor.open(reverse("edit_agenda_item", args=[item.pk])), "保存", is_oral="on")
    assert [words for words in ("資料がありません", "資料のない報告", "未提出") if words in page.response.text] == []
    assert "口頭" in words_of(page.root.get_element_by_id(f"item-{item.pk}"))
    assert "資料一式を確定" in map(words_of, page.buttons())
    assert "資料のない議題" not in visitor.open(reverse("home")).response.text

    url = reverse("edit_agenda_item", args=[item.pk])
    press(visitor, visitor.open(url), "保存", title="近況の報告")
    assert meeting.items.values_list("title", "is_oral").get() == ("近況の報告", True)
    press(visitor, visitor.open(url), "保存", is_oral=[])
    assert not meeting.items.get().is_oral

    adding = visitor.open(reverse("add_agenda_item", args=[meeting.pk]))
    assert press(visitor, adding, "追加", title="指針", block="consultation", is_oral="on").status == 422
    press(visitor, adding, "追加", title="予定", is_oral="on")
    assert meeting.items.get(title="予定").is_oral


def test_an_older_tab_does_not_blank_the_number_of_an_approved_notice(meeting):
    desk = office()
    visitor = Visitor(person(Role.SECRETARIAT, desk.department))
    told(meeting)
    choose()
    older, newer = (visitor.open(meeting.get_absolute_url()) for _ in range(2))
    press(visitor, newer, "決裁依頼", document_number="見本第4号")
    read_and_approve(Dispatch.objects.get(), on=timezone.localdate(), actor=desk.head)
    press(visitor, older, "決裁依頼")
    assert Dispatch.objects.values_list("approval", "number").get() == ("approved", "見本第4号")


def test_renumbering_closes_the_gaps_of_removed_items(meeting, secretary):
    *dropped, kept = (add_paper(told(meeting), title=title, text="本文", actor=SYSTEM) for title in "甲乙丙")
    for paper in dropped:
        remove_agenda_item(paper.item, reason="見送るため", actor=SYSTEM)
    visitor = Visitor(secretary)
    press(visitor, visitor.open(meeting.get_absolute_url()), "資料番号を次第の順に変更")
    assert meeting.papers.get(pk=kept.pk).label == "資料1"
