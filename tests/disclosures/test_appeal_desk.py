"""An appeal at the desk: its waits, the answers that it asks for, and its papers that share one 決裁."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from lxml import html

from disclosures.appeals import part_rulings
from disclosures.appeals.current_decision import parts_after
from disclosures.appeals.effective_dates import effective_on
from disclosures.appeals.services import course, hearing, public_notices
from disclosures.appeals.services.parties import Person, join_appeal, notify_party
from disclosures.cases.open_points import refusals
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found
from disclosures.execution.services.executing import why_not_executable
from disclosures.letters.fact_snapshots import changes_of
from disclosures.letters.services import drafts, issuance
from disclosures.letters.services.bundled_drafts import draft_companions
from disclosures.letters.services.decisions import rule_with_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import EventKind, FeeSchedule, LetterKind, OutcomeKind, Ruling
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import LAPSED, Mode
from nerima_core.dispatches.services import after_issue, approvals
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.home.inbox import inbox_of
from tests.disclosures.factories import received, reference
from tests.disclosures.letters import drafted, edited, issued, text, ward
from tests.disclosures.pages import desk_form
from tests.disclosures.redaction.records import with_original
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, documented, executed, name_withheld, notified
from tests.dispatches import desk as papers
from tests.dispatches.desk import TODAY, browser, dispatch_of
from tests.home.dashboards import tasks
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
DAY = timedelta(days=1)
LEFT = {"issuing": "left", "sent_on": TODAY, "means": "letter"}
NEXT = {"next_paper": "1"}
SUBMIT = {"submit_for_approval": "1"}


def _appealed():
    ward()
    people = papers.office()
    case = documented(received(), Found("相談票", 2, [name_withheld("同席者の氏名"), name_withheld("所見の欄")]))
    outcome = notified(case, kind=OutcomeKind.PARTIAL)
    issued(edited(drafted(again(case), paper_day=ON), purpose="健康相談のため"))
    executed(outcome, fee=0)
    appeal = course.file_appeal(outcome, filed_on=ON, claim="全部の開示を求める。", grounds="既に知っている。", **BY)
    papers.choose()
    clients = {"clerk": browser(people.clerk), "head": browser(people.head)}
    return SimpleNamespace(people=people, case=case, outcome=outcome, appeal=appeal, **clients)


_rows, w = shared(_appealed)


def desk(w, client=None):
    return (client or w.clerk).get(w.case.get_absolute_url())


def present(page):
    return html.fromstring(page.text).xpath("string(//*[@aria-current='step']//h3)").strip()


def follow(page, label):
    return page.client.get(
        html.fromstring(page.text).xpath("//main//a[normalize-space()=$label]/@href", label=label)[0]
    )


def post(page, texts=None, **typed):
    """Send the form as it was served; `texts` are those of a letter, by the keys of their sections."""
    action, values = desk_form(page)
    for key, words in (texts or {}).items():
        values[next(name for name in values if name.startswith(f"text_{key}_"))] = words
    return page.client.post(action or page.wsgi_request.get_full_path(), values | typed)


def press(page, texts=None, **typed):
    response = post(page, texts, **typed)
    assert response.status_code == 303, html.fromstring(response.text).xpath("string(//*[@id='page-form'])").split()
    return page.client.get(response["Location"])


def appeal_of(w):
    return again(w.case).appeals.get(pk=w.appeal.pk)


def letter_of(w, kind):
    return again(w.case).letters.filter(appeal=w.appeal, kind=kind).latest("pk")


def tell(w, day, *fields):
    for party in w.appeal.parties.all():
        notify_party(party, days=dict.fromkeys(fields, day), **BY)


def consult(w, day=ON):
    course.consult_appeal(w.appeal, consulted_on=day, number="諮問第3号", **BY)
    tell(w, day, "defence_told_on", "consultation_told_on")


def report(w):
    consult(w)
    opened = {part_rulings.key_of(part_rulings.parts_at_issue(appeal_of(w))[1]): ""}
    advice = {"conclusion": Ruling.PARTLY_UPHELD, "summary": "所見は事実である。", "opened": opened}
    course.report_appeal(w.appeal, reported_on=ON, **advice, **BY)
    tell(w, ON, "conclusion_told_on")
    return opened


def ruling_and_decision(w, day=TODAY):
    rule_with_letter(w.appeal, ruled_on=None, ruling=Ruling.PARTLY_UPHELD, reason="理由", opened=report(w), **BY)
    ruling, decision = draft_companions(
        edited(drafted(again(w.case), LetterKind.RULING, day), number="第8号"), actor=SYSTEM
    )
    return ruling, edited(decision, number="第9号")


def home_row(w, day=TODAY):
    (task,) = tasks(w.people.clerk, "appeals", day)
    return task.is_awaited, task.detail if task.is_awaited else task.verb


def test_a_partly_allowed_appeal_recites_its_hearing_and_has_two_joint_approvals(w):
    def approve(*titles):
        assert len(tasks(w.people.head, "papers_to_approve")) == 1
        page = desk(w, w.head)
        shown = html.fromstring(page.text).xpath("//*[@id='paper']//article/@aria-label")
        assert all(title in label for title, label in zip(titles, shown, strict=True))
        assert post(page).status_code == 303
        rows = next(iter(inbox_of(w.people.clerk, TODAY))).rows
        (task,) = [row.task for row in rows if row.source.code in ("appeals", "papers_to_send")]
        assert titles[0] in task.verb + task.title

    def submit_two(kind, first_number, second_number):
        first = edited(drafted(again(w.case), kind, TODAY), number=first_number)
        _, second = draft_companions(first, actor=SYSTEM)
        papers.submitted(edited(second, number=second_number), w.people)

    def send(*kinds):
        for kind in kinds:
            letter = letter_of(w, kind)
            issuance.issue_letter(letter, lock=letter.lock, particulars=IssueDetails(sent_on=TODAY), **BY)

    # test_desk_costs.py writes and sends each of these papers at the desk.
    post(desk(w), {"answer": "第三者の情報である。"}, number="第1号", **SUBMIT)
    approve("弁明書")
    send(LetterKind.DEFENCE)
    assert "棄却する" in text(letter_of(w, LetterKind.DEFENCE), "purport")
    page = press(follow(desk(w), "口頭意見陳述の申立てがあった"))
    page = press(page, due_on=TODAY + DAY)
    page = press(follow(page, "反論書が届いた"), note="所見は本人に説明済みである。")
    post(follow(page, "口頭意見陳述を実施した"), note="同席者は実の姉である。")
    submit_two(LetterKind.CONSULTATION, "第2号", "第3号")
    approve("諮問書", "諮問について")
    send(LetterKind.CONSULTATION, LetterKind.CONSULTATION_TOLD)
    assert text(letter_of(w, LetterKind.CONSULTATION_TOLD), "consulted_on") == format_date(TODAY)
    form = w.clerk.get(reverse("report_appeal", args=[w.case.pk, w.appeal.pk]))
    advice = {"conclusion": "partly_upheld", "part_0": "kept", "part_1": "opened"}
    post(form, number="答申第12号", summary="所見は事実である。", **advice)
    tell(w, TODAY, "conclusion_told_on")
    post(desk(w), ruling="as_advised")
    submit_two(LetterKind.RULING, "第4号", "第5号")
    approve("裁決書", "部分開示")
    assert "送達されるまで" in why_not_executable(again(w.case).outcomes.get(), TODAY)
    send(LetterKind.RULING, LetterKind.DECISION)

    ruling = letter_of(w, LetterKind.RULING)
    assert all(words in text(ruling, "course") for words in ("反論書の提出", "口頭意見陳述を実施", "終結"))
    assert all(words in text(ruling, "submissions") for words in ("本人に説明済み", "実の姉"))
    assert "答申（答申第12号）を受けた" in text(ruling, "outline")
    assert "不開示のままとなる部分に不服があるとき" in text(ruling, "appeal")
    notice = letter_of(w, LetterKind.DECISION)
    assert decrypt_letter(notice)["lead"].startswith(f"{format_date(TODAY)}にした裁決に基づき")
    assert ("同席者の氏名" in text(notice, "withheld"), "所見" in text(notice, "withheld")) == (True, False)
    assert (effective_on(appeal_of(w)), w.case.outcomes.count()) == (TODAY, 1)
    assert (len(tasks(w.people.clerk, "requests_to_finish")), tasks(w.people.clerk, "appeals")) == (1, [])
    page = desk(w)
    assert not any(words in page.text for words in ("効力が生じました", "効力の発生"))
    executed(again(w.case).outcomes.get(), fee=0, executed_on=TODAY, **BY)
    course_of_events = ["開示の実施", "審査請求の受付", "裁決に基づく開示の実施"]
    finished = [step.title for step in steps_of(again(w.case), (), TODAY) if step.done]
    assert [title for title in finished if title in course_of_events] == course_of_events


def test_the_home_names_the_next_deed(w):
    assert home_row(w) == (False, "弁明書を作成して送付する")
    consult(w)
    course.report_appeal(w.appeal, reported_on=ON, **BY)
    assert home_row(w) == (False, "審理手続の終結を通知する")
    tell(w, ON, "conclusion_told_on")
    assert home_row(w) == (False, "裁決を入力する")
    course.rule_appeal(w.appeal, ruled_on=ON, ruling=Ruling.REJECTED, reason="理由", **BY)
    assert home_row(w) == (False, "裁決書を送付する")


def test_an_unapproved_ruling_is_not_offered_for_issue(w):
    _, decision = ruling_and_decision(w)
    page = w.clerk.get(w.case.get_absolute_url(), {"letter": decision.pk}).text
    assert ("裁決書の下書きを確認" in page, "確認して発出" in page) == (True, False)


def test_a_decision_is_cited_by_the_day_of_its_notice_and_an_older_draft_stays_valid(w, monkeypatch):
    w.outcome.refresh_from_db()
    w.outcome.store_as(SYSTEM, action="load_demo", decided_on=ON - DAY)
    with rolled_back("as an earlier release drafted it"), monkeypatch.context() as patch:
        patch.setattr("disclosures.letters.revisions.as_notified", str)
        older = drafted(again(w.case), LetterKind.DEFENCE, ON)
        patch.undo()
        assert format_date(ON - DAY) in text(older, "decision")
        assert changes_of(letter_of(w, LetterKind.DEFENCE), decrypt_letter(older)) == []
    cited = text(drafted(again(w.case), LetterKind.DEFENCE, ON), "decision")
    assert cited.endswith(f"に対する「部分開示」の決定（{format_date(ON)}付け6総第1号で通知）")


def test_the_board_is_awaited_until_a_day_that_can_be_moved_and_no_untouched_form_records_a_verdict(w):
    consult(w)
    page = desk(w)
    assert (present(page), 'id="page-form"' in page.text) == ("審査会の答申を待っています", False)
    assert home_row(w) == (False, "審査会に審議の状況を確認する")
    press(follow(page, "確認する日を変更"), review_on=TODAY + 30 * DAY)
    assert home_row(w, TODAY + 30 * DAY) == (True, "審査会の答申を待っています。")
    assert home_row(w, TODAY + 31 * DAY)[0] is False
    form = follow(page, "答申が届いた")
    assert (post(form).status_code, post(form, part_0="kept").status_code, appeal_of(w).reported_on) == (422, 422, None)
    press(form, conclusion="rejected")
    tell(w, TODAY, "conclusion_told_on")
    form = desk(w)
    assert (present(form), post(form).status_code) == ("裁決", 422)
    assert "答申と異なります" in post(form, ruling="as_advised", part_0="opened", part_1="kept").text
    assert appeal_of(w).draft_ruling == ""


def test_a_correction_and_a_rebuttal_are_awaited_until_their_days(w):
    hearing.record_appeal_event(w.appeal, kind=EventKind.ORDER, happened_on=ON, due_on=TODAY, note="理由", **BY)
    assert home_row(w)[0] is False
    tell(w, ON, "order_told_on")
    assert home_row(w) == (True, "審査請求人の補正を待っています。")
    assert home_row(w, TODAY + DAY) == (False, "補正されない審査請求に対応する")
    assert present(press(follow(desk(w), "補正書が届いた"))).startswith("弁明書")
    tell(w, ON, "defence_told_on")
    assert home_row(w, ON + 21 * DAY) == (True, "審査請求人の反論書を待っています。")
    assert home_row(w) == (False, "反論書の提出の有無を確認する")
    assert present(press(follow(desk(w), "反論書の提出がなかった"))) == "審査会への諮問"


def test_a_joint_request_that_lapses_by_its_second_paper_is_a_task(w):
    ruling, decision = ruling_and_decision(w)
    dispatch = papers.submitted(decision, w.people)
    reference(FeeSchedule, request_fee=0, sheet_cost=20, payment="窓口")
    approvals.lapse_if_changed(dispatch)
    assert [dispatch_of(letter).stage for letter in (ruling, decision)] == ["draft", LAPSED]
    assert [task.title for task in tasks(w.people.clerk, "papers_to_send")] == [dispatch.title]


def test_a_joint_request_is_returned_withdrawn_or_voided_as_a_whole(w):
    ruling, decision = ruling_and_decision(w)
    dispatch = papers.submitted(decision, w.people)
    changes = [
        (lambda: approvals.return_dispatch(dispatch, reason="再検討", actor=w.people.head), "returned", "returned"),
        (lambda: approvals.withdraw_dispatch(dispatch, actor=w.people.clerk), "draft", "draft"),
        (lambda: edited(decision, number="第10号"), "draft", "draft"),
        (lambda: drafts.drop_letter(ruling, actor=SYSTEM), "dropped", "draft"),
        (lambda: course.withdraw_appeal(w.appeal, ruled_on=TODAY, **BY), "dropped", "dropped"),
        (lambda: course.report_appeal(w.appeal, reported_on=ON, opened={}, **BY), "dropped", "dropped"),
    ]
    for change, *stages in changes:
        with rolled_back(stages):
            change()
            assert [dispatch_of(letter).stage for letter in (ruling, decision)] == stages
    page = desk(w, w.head)
    papers.submitted(edited(decision, number="第10号"), w.people)
    assert (post(page).status_code, appeal_of(w).ruled_on) == (409, None)


def test_a_ruling_says_that_a_jointly_approved_notice_cites_no_pages_if_there_is_an_original(w):
    rule_with_letter(w.appeal, ruled_on=None, ruling=Ruling.PARTLY_UPHELD, reason="理由", opened=report(w), **BY)
    assert "ページを記載しません" not in desk(w).text
    with_original(again(w.case).documents.get(), w.people.clerk)
    assert "ページを記載しません" in desk(w).text


def test_a_return_after_the_joint_approval_keeps_both_drafts_and_the_decision_follows_a_changed_ruling(w):
    ruling, decision = ruling_and_decision(w)
    approvals.return_dispatch(papers.approved(ruling, w.people), reason="再検討", actor=w.people.head)
    assert (appeal_of(w).ruled_on, appeal_of(w).new_decided_on) == (None, None)
    assert decrypt_letter(letter_of(w, LetterKind.DECISION))["lead"].startswith("（決裁の日）")
    assert len(tasks(w.people.clerk, "papers_to_send")) == 1
    page = press(follow(desk(w), "案を修正"), part_0="opened", part_1="kept", departure_reason="既知のため。")
    press(press(page, **NEXT), **SUBMIT)
    press(desk(w, w.head))
    decision.refresh_from_db()
    assert (dispatch_of(decision).stage, "所見の欄" in text(decision, "withheld")) == ("approved", True)
    assert [part.part for part in parts_after(appeal_of(w))] == ["所見の欄"]


def test_a_later_joint_approval_moves_the_two_weeks_of_an_opposing_participant(w):
    join_appeal(w.appeal, person=Person(name="参加法人"), joined_on=ON, opposes=True, **BY)
    ruling, decision = ruling_and_decision(w, ON)
    before = text(decision, "execution").splitlines()[-1]
    papers.approved(ruling, w.people, ON + 7 * DAY)
    after = text(letter_of(w, LetterKind.DECISION), "execution").splitlines()[-1]
    assert before.endswith("以後となります。")
    assert (after != before, approvals.is_void(dispatch_of(decision))) == (True, False)


def test_an_approval_on_paper_is_typed_once_for_both_and_the_decision_cannot_go_first(w):
    papers.choose(Mode.RECORDED)
    _, decision = ruling_and_decision(w)
    with refused(DomainError, match="裁決の後に"):
        issuance.issue_letter(decision, lock=decision.lock, **BY)
    page = desk(w)
    assert len(html.fromstring(page.text).xpath("//*[@id='paper']//article")) == 2
    page = press(press(page, approved_on=TODAY, approver="総務部長"), way="letter")
    with rolled_back("rewritten after the approval"):
        edited(decision, number="第10号")
        assert not desk_form(desk(w))[1].get("approver")
    press(page, **LEFT)
    assert (dispatch_of(decision).approver, appeal_of(w).new_decided_on) == ("総務部長", TODAY)


def test_without_approvals_each_letter_is_issued_in_its_turn(w):
    papers.choose(Mode.NONE)
    tell(w, ON, "defence_told_on")
    hearing.record_appeal_event(w.appeal, kind=EventKind.NO_REBUTTAL, happened_on=TODAY, **BY)
    page = desk(w)
    assert "next_paper" not in page.text
    page = press(press(page, {"why": "適法であるため。"}, number="第2号"), **LEFT)
    assert present(page) == "諮問をした旨の通知（審査請求人）"


def test_an_application_for_a_stay_is_a_task_until_it_is_refused_or_granted(w):
    course.withdraw_appeal(w.appeal, ruled_on=ON, **BY)
    form = w.clerk.get(reverse("file_appeal", args=[w.case.pk, w.outcome.pk]))
    assert post(form).status_code == 422
    page = press(form, who="other", name="不服法人", asks_stay="on")
    assert [task.is_awaited for task in tasks(w.people.clerk, "stay_applications")] == [False]
    assert (post(page).status_code, post(page, result="refused").status_code) == (422, 422)
    for result, following in (("refused", "申立人への結果の通知"), ("granted", "執行停止の通知")):
        with rolled_back(result):
            assert present(press(page, result=result, note="理由")).startswith(following)
            assert tasks(w.people.clerk, "stay_applications") == []
            assert ("執行停止中" in why_not_executable(again(w.case).outcomes.get(), TODAY)) == (result == "granted")


def test_a_ruling_that_came_back_is_served_by_public_notice_and_the_report_is_published_later(w):
    papers.choose(Mode.NONE)
    consult(w)
    course.report_appeal(w.appeal, reported_on=ON, **BY)
    course.rule_appeal(w.appeal, ruled_on=ON, ruling=Ruling.REJECTED, reason="理由", **BY)
    ruling = issued(drafted(again(w.case), LetterKind.RULING, ON))
    after_issue.record_return(dispatch_of(ruling), returned_on=ON + DAY, **BY)
    form = follow(desk(w), "送付できないとき（公示送達）")
    assert "掲示場" in form.text
    with rolled_back("on the last day"):
        page = press(form, happened_on=TODAY - 14 * DAY, note="転居先が不明")
        assert (present(page), home_row(w)[0]) == ("公示送達の期間の経過を待っています", True)
        assert tasks(w.people.clerk, "papers_to_send") == []
        with refused(DomainError, match="2週間"):
            public_notices.complete_public_notice(w.appeal.parties.get(), **BY)
    page = press(form, happened_on=TODAY - 20 * DAY, note="転居先が不明")
    assert (effective_on(appeal_of(w)), home_row(w)) == (None, (False, "公示送達の完了を登録する"))
    page = press(page)
    assert (effective_on(appeal_of(w)), dispatch_of(ruling).way, refusals(w.case)) == (TODAY - 5 * DAY, "public", [])
    assert "掲示場に掲示" in press(follow(page, "答申の内容が公表された"), note="掲示場に掲示").text


def test_a_ruling_on_inaction_names_the_decision_that_was_made_meanwhile(w):
    appeal = course.file_inaction_appeal(received(), filed_on=ON, claim="決定を求める。", **BY)
    notified(appeal.case, kind=OutcomeKind.ABSENT, reason="作成していないため。")
    course.rule_appeal(appeal, ruled_on=ON, ruling=Ruling.INADMISSIBLE, reason="理由", **BY)
    ruling = drafted(again(appeal.case), LetterKind.RULING, ON)
    assert f"{format_date(ON)}に「不存在」" in text(ruling, "later")
    assert "(3)" not in text(ruling, "appeal")
