"""A 諮問 on a point of a filing is the same item as the filing's report, and speaks of the point alone."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda import agenda
from councils.agenda.candidates import candidates
from councils.agenda.lawful import POINT_GROUND, OnlyReported
from councils.agenda.services.agenda import put_on_agenda, remove_agenda_item
from councils.agenda.services.carry_overs import add_carried_items, carried_over
from councils.agenda.services.consultation_points import choose_ground, consult_on_point, withdraw_point
from councils.letters import queries
from councils.meetings.services.outcomes import carry_over, record_outcome, settle_items, undo_outcome
from councils.meetings.services.packet_distribution import record_distribution
from councils.models import AgendaItem, BlockKind, Consultation, CouncilLetter, LetterKind, Method, Result
from councils.papers.packet import print_packet
from councils.papers.packet_digest import contents_digest
from councils.papers.proposal_papers import add_filing_papers
from councils.papers.services import add_paper, distribute
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.dispatches.services.after_issue import record_sending, revoke_sending
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, Notice
from nerima_core.organization.models import Role
from nerima_core.printing import output, sheets
from registry.records.models import Proposal
from registry.records.proposals.services.undoing import undo_decision
from registry.records.states import Status
from tests.councils import letters
from tests.councils.packets import outline_of
from tests.councils.sittings import adjourned, sitting, told
from tests.dispatches.desk import browser
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.records.factories import accepted_under_the_act, draft, the_record
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.web.test_page_versions import opened, refusal
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

HELD_ON = date(2024, 1, 26)
POINT = "映像の保存期間を30日とすること"
OPINION = "設置場所を区民に周知されたい。"


def reported_filing():
    seed_layouts(SYSTEM)
    proposal = accepted_under_the_act(draft(linked_on="令和6年4月1日"))
    return put_on_agenda(sitting(held_on=HELD_ON), proposal, kind=BlockKind.REPORT, actor=SYSTEM)


_rows, item = shared(reported_filing)


def asked(item):
    return consult_on_point(item, point=POINT, actor=SYSTEM)


def settled(item, result, **values):
    (outcome,) = settle_items(item.meeting, [item], result=result, method=Method.NONE, actor=SYSTEM, **values)
    return outcome


def next_meeting(meeting):
    adjourned(meeting)
    return sitting(members=0, held_on=date(2024, 3, 1), term=meeting.term)


def printed(letter):
    pdf = output.print_one(sheets.get(letter.sheet_code), letter, timezone.localdate(), allow_missing=False)
    return "".join("".join(pages_of(pdf)).split())


def test_a_point_is_asked_and_answered_with_an_opinion_under_one_item(item, client):
    secretary = person(Role.SECRETARIAT)
    clerk = person(Role.CLERK, item.proposal.department)
    client.force_login(secretary)
    url = reverse("consult_on_point", args=[item.pk])
    assert "意見を聴く論点を入力してください" in client.post(url, {"point": " "}).text
    for _ in range(2):
        assert client.post(url, {"point": POINT}).status_code == 303
    ((line,),) = [part.lines for part in agenda.read(item.meeting)]
    assert (line.item, line.consultation_mark) == (item, "【諮問第１号】")
    assert not candidates(BlockKind.REPORT).exists()
    assert item.block.history.latest().action == "consult_on_point"

    with refused(DomainError, match="根拠が選択されていません"):
        letters.issued(CouncilLetter.objects.get())
    url = reverse("choose_ground", args=[item.pk])
    assert url in client.get(CouncilLetter.objects.get().get_absolute_url()).text
    assert " checked" not in client.get(url).text
    assert client.post(url, {"ground": POINT_GROUND}).status_code == 303
    request = printed(letters.issued(CouncilLetter.objects.get()))
    for words in ("区長", "会長", "収納課の案件の論点について", f"諮問事項{POINT}", POINT_GROUND):
        assert words in request
    assert "制度の在り方" not in request

    result = {"items": item.pk, "result": Result.APPROVED, "method": Method.NONE, "opinion": OPINION}
    assert client.post(reverse("run_meeting", args=[item.meeting_id]), result).status_code == 303
    opinion = letters.issued(letters.drafted(item))
    answer = printed(opinion)
    for words in (
        "諮問第１号",
        "の論点について（答申）",
        f"「{POINT}」については、差し支えない",
        f"付帯意見{OPINION}",
        POINT,
    ):
        assert words in answer
    assert "条件" not in answer
    assert "原案" not in answer
    follow_up = reverse("create_followup", args=[item.meeting_id], query={"opinion": opinion.pk})
    assert client.get(follow_up).context["form"]["task"].value() == OPINION
    assert Notice.objects.filter(user=clerk, text__contains=OPINION).exists()

    record = the_record(item.proposal)
    assert (record.status, record.valid_from) == (Status.REPORTED, date(2024, 4, 1))
    client.force_login(clerk)
    for row in (item.proposal, record):
        page = client.get(row.get_absolute_url()).text
        for words in ("諮問第1号", POINT, "論点について、差し支えない", OPINION, opinion.get_absolute_url()):
            assert words in page
    assert (record.council_date.start, record.consultation_number) == (HELD_ON, "1")


def test_no_result_changes_the_filing_and_each_can_be_undone(item):
    item = asked(item)
    for result in (Result.CONDITIONAL, Result.REJECTED, Result.CONTINUED, Result.WITHDRAWN):
        with rolled_back(result):
            outcome = settled(item, result, conditions="短縮すること" if result == Result.CONDITIONAL else "")
            proposal = Proposal.objects.get(pk=item.proposal_id)
            assert (proposal.status, proposal.all_conditions, proposal.deferred_on) == (Status.REPORTED, "", None)
            assert the_record(proposal).in_force(date(2024, 4, 1))
            undo_outcome(outcome, reason="誤りのため", actor=SYSTEM)
            record = the_record(proposal)
            assert (record.status, record.consultation_number) == (Status.SCHEDULED, "")


def test_undoing_the_report_undoes_the_result(item):
    outcome = settled(asked(item), Result.APPROVED)
    undo_decision(item.proposal, reason="誤りのため", actor=SYSTEM)
    outcome.refresh_from_db()
    assert outcome.is_undone
    assert the_record(item.proposal).consultation_number == ""


def test_a_point_that_the_council_continues_comes_back_alone_under_its_number(item):
    item = asked(item)
    settled(item, Result.CONTINUED)
    later = next_meeting(item.meeting)
    (again,) = add_carried_items(later, actor=SYSTEM)
    assert (again.point, again.consultation, again.proposal) == (POINT, item.consultation, item.proposal)
    outcome = settled(again, Result.APPROVED)
    record = the_record(item.proposal)
    assert (record.reported_on, record.council_date.start) == (HELD_ON, later.held_on)
    undo_outcome(outcome, reason="誤りのため", actor=SYSTEM)
    assert the_record(item.proposal).status == Status.REPORTED


def test_an_item_that_was_not_heard_comes_back_once_with_its_point(item):
    item = asked(item)
    for way in ("put off", "removed"):
        with rolled_back(way):
            item = AgendaItem.objects.get(pk=item.pk)
            if way == "removed":
                remove_agenda_item(item, reason="延期のため", actor=SYSTEM)
            else:
                carry_over(item.meeting, phrase="次回へ持越し", actor=SYSTEM, action="close_meeting")
            later = next_meeting(item.meeting)
            assert not carried_over(later).exists()
            (proposal,) = candidates(BlockKind.REPORT)
            again = put_on_agenda(later, proposal, kind=BlockKind.REPORT, actor=SYSTEM)
            assert (again.point, again.consultation) == (POINT, item.consultation)


def test_a_point_can_be_reworded_and_withdrawn_until_its_letter_is_issued(item):
    consult_on_point(asked(item), point="別の論点", actor=SYSTEM)
    assert CouncilLetter.objects.get().question == "別の論点"
    with rolled_back("issued"):
        choose_ground(item, ground=POINT_GROUND, actor=SYSTEM)
        letters.issued(CouncilLetter.objects.get())
        with refused(DomainError, match="諮問書を発出済み"):
            withdraw_point(item, reason="誤りのため", actor=SYSTEM)
    item = withdraw_point(item, reason="誤りのため", actor=SYSTEM)
    assert [part.block.kind for part in agenda.read(item.meeting)] == [BlockKind.REPORT]
    assert not Consultation.objects.exists()


def test_the_point_and_its_conditions_are_in_the_department_s_notices_and_in_no_mail(item):
    clerk, secretary = person(Role.CLERK, item.proposal.department), person(Role.SECRETARIAT)
    item = consult_on_point(item, point=POINT, actor=secretary)
    outcome = record_outcome(item, result=Result.CONDITIONAL, conditions=OPINION, actor=secretary)
    notices = Notice.objects.filter(user=clerk)
    for words in (POINT, OPINION, outcome.result_words):
        assert any(words in notice.text for notice in notices)
        assert not any(words in notice.mail_text for notice in notices)


def test_why_a_point_is_withdrawn_is_in_the_department_s_notice_and_in_no_mail(item):
    clerk = person(Role.CLERK, item.proposal.department)
    withdraw_point(asked(item), reason="誤りのため", actor=person(Role.SECRETARIAT))
    notice = Notice.objects.get(user=clerk, text__contains="誤りのため")
    assert notice.mail_text.endswith("取りやめになりました。")


def test_the_letter_follows_its_paper_in_the_packet_and_is_sent_with_it(item):
    add_filing_papers(item, actor=SYSTEM)
    add_paper(told(item.meeting), title="別の資料", text="本文", is_ready=True, actor=SYSTEM)
    consult_on_point(item, point=POINT, ground=POINT_GROUND, actor=SYSTEM)
    letter = letters.issued(CouncilLetter.objects.get())
    today = timezone.localdate()
    content = print_packet(item.meeting, today, False)
    assert [title[:3] for title, _ in outline_of(content)[1:]] == ["資料２", "資料１", "資料３"]
    dispatch = Dispatch.objects.get(kind=letter.PAPER_KIND)
    if dispatch.sent_on:
        revoke_sending(dispatch, reason="誤りのため", on=today, actor=SYSTEM)
    packet = distribute(item.meeting, content, source_digest=contents_digest(item.meeting), actor=SYSTEM, is_sent=False)
    tomorrow, secretary = today + timedelta(days=1), person(Role.SECRETARIAT)
    for day in (today, tomorrow, None):
        record_distribution(packet, distributed_on=day, on=tomorrow, actor=secretary)
        dispatch.refresh_from_db()
        assert (dispatch.sent_on, dispatch.history.first().history_user) == (day, secretary)
    record_sending(dispatch, sent_on=today, way=Way.LETTER, on=today, actor=SYSTEM)
    for day in (today, None):
        record_distribution(packet, distributed_on=day, on=today, actor=SYSTEM)
    dispatch.refresh_from_db()
    assert dispatch.sent_on == today

    revoke_sending(dispatch, reason="誤りのため", on=today, actor=SYSTEM)
    browser(secretary).post(reverse("distribute_papers", args=[item.meeting_id]), {"note": ""})
    jobs.run(Job.objects.get().pk)
    dispatch.refresh_from_db()
    assert (dispatch.sent_on, dispatch.history.first().history_user) == (today, secretary)


def test_an_old_page_does_not_replace_a_colleagues_point(item):
    secretary = browser(person(Role.SECRETARIAT))
    url = reverse("consult_on_point", args=[item.pk])
    version = opened(secretary, url, reverse("view_agenda", args=[item.meeting_id]))
    asked(item)
    assert POINT in refusal(secretary, url, {"point": "別の論点"} | version).text


def test_only_a_filing_has_a_point_and_none_is_asked_without_one(item):
    other = told(item.meeting)
    with refused(DomainError, match="案件の議題のみ"):
        asked(other)
    with refused(OnlyReported):
        put_on_agenda(item.meeting, item.proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)


def test_another_opinion_outdates_the_issued_answer(item):
    item = asked(item)
    outcome = settled(item, Result.APPROVED, opinion=OPINION)
    answer = letters.issued(letters.drafted(item, LetterKind.OPINION))
    assert not queries.outdated().exists()
    undo_outcome(outcome, reason="誤りのため", actor=SYSTEM)
    settled(item, Result.APPROVED)
    assert list(queries.outdated()) == [answer]
