"""An appeal's papers begin from one another, and its 裁決 is made by the 決裁 of its 裁決書."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.appeals import letter_facts, part_rulings
from disclosures.appeals.current_decision import parts_after
from disclosures.appeals.procedure_warnings import pending_hearing_matters
from disclosures.appeals.services import course
from disclosures.appeals.services.parties import notify_party
from disclosures.appeals.services.reversals import remove_appeal, undo_appeal_ruling
from disclosures.appeals.statistics import results_after_appeal
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import NotFinished, close_request
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found
from disclosures.letters.services import encrypted_texts, issuance
from disclosures.letters.services.decisions import rule_with_letter
from disclosures.letters.validation import validation_errors
from disclosures.models import LetterKind, OutcomeKind, RequestStatus, Ruling
from disclosures.requesters.services.people import edit_requester
from disclosures.upgrading import update_reference_data
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services import after_issue, approvals
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.permissions import RULES
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.steps import current_step
from tests.disclosures.factories import PERSON, received
from tests.disclosures.letters import LATER, drafted, edited, issued, text, ward
from tests.disclosures.pages import desk_form, tab
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, documented, executed, name_withheld, notified
from tests.disclosures.test_law_requests import page
from tests.dispatches import desk as papers
from tests.dispatches.desk import browser, dispatch_of, has_left, read_and_approve
from tests.records.test_record_pages import text_of
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

BY, DAY = {"on": LATER, "actor": SYSTEM}, timedelta(days=1)
FILED, REPORTED, ENTERED, APPROVED = date(2024, 7, 1), date(2024, 11, 1), date(2024, 11, 15), date(2024, 11, 22)
PARTS = ("同席者の氏名", "所見の欄", "担当者の連絡先")


def _ward():
    ward()
    people = papers.office()
    case = documented(received(), Found("相談票", 2, [name_withheld(part) for part in PARTS]))
    outcome = notified(case, kind=OutcomeKind.PARTIAL)
    executed(outcome, fee=0)
    case = close_request(case, retention_years=5, on=ON, actor=SYSTEM)
    return SimpleNamespace(people=people, office=browser(people.clerk), case=case, outcome=outcome)


_rows, w = shared(_ward)


def filed(outcome):
    return course.file_appeal(outcome, filed_on=FILED, claim="全部の開示を求める。", grounds="既に知っている。", **BY)


def consulted(outcome):
    appeal = course.consult_appeal(filed(outcome), consulted_on=FILED, number="諮問第1号", **BY)
    days = dict.fromkeys(("defence_told_on", "consultation_told_on", "conclusion_told_on"), FILED)
    notify_party(appeal.parties.get(), days=days, **BY)
    return appeal


def post(w, route, appeal, **typed):
    """The page's own values, with these typed over them."""
    url = reverse(route, args=[appeal.case_id, appeal.pk])
    return w.office.post(url, desk_form(w.office.get(url))[1] | typed)


def advised(w, **typed):
    appeal = consulted(w.outcome)
    given = {"reported_on": REPORTED, "summary": "所見は事実の記録である。", "part_1": "opened"}
    given |= {"conclusion": "partly_upheld", "part_0": "kept", "part_2": "kept"} | typed
    assert post(w, "report_appeal", appeal, **given).status_code == 303
    return appeal


def draft(w, **typed):
    papers.choose()
    appeal = advised(w, **typed)
    assert post(w, "rule_appeal", appeal, ruling="as_advised").status_code == 303
    return appeal, edited(drafted(again(w.case), LetterKind.RULING, ENTERED))


def now(appeal):
    return again(appeal.case).appeals.get(pk=appeal.pk)


def next_step(case):
    return current_step(steps_of(again(case), set(RULES), LATER)).title


def test_the_defence_gives_a_day_for_the_rebuttal_and_the_consultation_begins_from_it(w):
    appeal = filed(w.outcome)
    defence = drafted(again(w.case), LetterKind.DEFENCE, FILED)
    assert "令和6年7月22日までに" in text(defence, "rebuttal")
    defence = edited(defence, answer="第三者の情報である。")
    defence = issued(edited(defence, paper_day=FILED + 7 * DAY))
    assert "令和6年7月29日までに" in text(defence, "rebuttal")
    assert ["7月29日" in one for one in pending_hearing_matters(now(appeal), date(2024, 7, 29))] == [True]
    assert pending_hearing_matters(now(appeal), date(2024, 7, 30)) == []
    consultation = drafted(again(w.case), LetterKind.CONSULTATION, FILED + 30 * DAY)
    assert text(consultation, "why").endswith("第三者の情報である。")
    assert TO_FILL not in page(consultation)


def test_a_ruling_is_a_draft_until_the_approval_of_its_paper_and_takes_that_day(w):
    issued(edited(drafted(w.case, paper_day=ON), purpose="健康相談のため"))
    appeal, letter = draft(w, part_2="narrowed", opens_2="所属の名称")
    submitted = papers.submitted(letter, w.people, ENTERED)
    assert (now(appeal).ruled_on, now(appeal).ruling, now(appeal).new_kind) == (None, "", "")
    assert "一部認容" not in "".join(one.title + one.note for one in steps_of(again(w.case), set(RULES), LATER))
    read_and_approve(submitted, on=APPROVED, actor=w.people.head)
    letter.refresh_from_db()
    letter = issuance.issue_letter(letter, lock=letter.lock, particulars=has_left(letter), **BY)
    assert (now(appeal).ruled_on, now(appeal).ruling) == (APPROVED, Ruling.PARTLY_UPHELD)
    assert (text(letter, "ruled_on"), letter.paper_day) == ("令和6年11月22日", APPROVED)
    first, *rest = text(letter, "ruling").splitlines()
    assert first.endswith("6総第1号で通知）のうち、つぎの情報を開示しないとした部分を取り消す。")
    assert rest == [
        "・相談票の「所見の欄」",
        "・相談票の「担当者の連絡先」のうち、所属の名称",
        "その余の審査請求を棄却する。",
    ]
    assert [one.part for one in parts_after(now(appeal))] == ["同席者の氏名", "担当者の連絡先（所属の名称を除く。）"]
    assert next_step(w.case) == "裁決に基づく決定の通知"
    notice = drafted(again(w.case), paper_day=APPROVED, appeal=now(appeal))
    assert text(notice, "purpose") == "健康相談のため"
    assert text(notice, "newly_shown") == "・相談票：所見の欄\n・相談票：担当者の連絡先のうち、所属の名称"


@pytest.mark.parametrize("verdicts", [("kept", "opened", "kept"), ("kept",) * 3, ("opened",) * 3])
def test_the_conclusion_of_a_report_is_never_derived_from_its_parts(w, verdicts):
    appeal = consulted(w.outcome)
    parts = {f"part_{number}": verdict for number, verdict in enumerate(verdicts)}
    response = post(w, "report_appeal", appeal, reported_on=REPORTED, **parts)
    assert (response.status_code, now(appeal).reported_on) == (422, None)
    assert list(response.context["form"].errors) == ["conclusion"]


def test_an_appeal_that_wins_the_only_part_it_contests_is_upheld_and_the_other_parts_stay_withheld(w):
    appeal, letter = draft(w, conclusion="upheld")
    papers.approved(letter, w.people, APPROVED)
    letter.refresh_from_db()
    first, *rest = text(letter, "ruling").splitlines()
    assert (first.endswith("つぎの情報を開示しないとした部分を取り消す。"), rest) == (True, ["・相談票の「所見の欄」"])
    assert "「認容」が相当である" in text(letter, "outline")
    assert "第14条第3項" not in text(letter, "appeal")
    assert "一部認容" not in tab(w.office, w.case, "course")
    assert [one.part for one in parts_after(now(appeal))] == [PARTS[0], PARTS[2]]
    assert results_after_appeal(2024) == [("部分開示", "認容", "未決定", 1)]  # the new decision is still a draft
    assert letter_facts.facts_of(letter, now(appeal), {})["change"] == "裁決により、この決定の一部が取り消されました。"


def test_a_ruling_takes_the_day_of_an_approval_on_paper_but_none_before_the_report(w):
    appeal, letter = draft(w)
    papers.choose(Mode.RECORDED)
    given = {"approver": "区長", "sent_on": APPROVED, "is_day_confirmed": True}
    with refused(ValidationError, match="答申のあった日より前"):
        issuance.issue_letter(letter, lock=letter.lock, particulars=IssueDetails(approved_on=FILED, **given), **BY)
    letter = issuance.issue_letter(
        letter, lock=letter.lock, particulars=IssueDetails(approved_on=APPROVED, **given), **BY
    )
    assert (now(appeal).ruled_on, text(letter, "ruled_on")) == (APPROVED, "令和6年11月22日")
    assert now(appeal).parties.get().ruling_told_on == APPROVED


def test_a_return_after_the_approval_makes_the_ruling_a_draft_again_and_its_paper_follows_a_change(w):
    appeal, letter = draft(w)
    approvals.return_dispatch(papers.approved(letter, w.people, APPROVED), reason="再検討", actor=w.people.head)
    assert (now(appeal).ruled_on, now(appeal).new_kind, parts_after(now(appeal))) == (None, "", [])
    assert post(w, "rule_appeal", appeal, part_0="opened", departure_reason="既知のため。").status_code == 303
    letter.refresh_from_db()
    assert ("同席者の氏名" in text(letter, "ruling"), text(letter, "departure")) == (True, "既知のため。")
    papers.approved(letter, w.people, APPROVED + DAY)
    assert (now(appeal).ruled_on, [one.part for one in parts_after(now(appeal))]) == (APPROVED + DAY, [PARTS[2]])


@pytest.mark.parametrize(
    ("typed", "words"),
    [
        ({"part_0": "opened"}, "答申の部分ごとの判断と異なる理由"),
        ({"ruling": "rejected", "part_1": "kept"}, "答申の結論（一部認容）と異なる理由"),
        ({"ruling": "rejected", "departure_reason": "理由"}, "「棄却」は、部分ごとの判断と合いません"),
        ({"part_0": "narrowed"}, "開示する箇所を入力"),
        ({"opens_0": "姓"}, "箇所を入力したときは"),
    ],
)
def test_a_ruling_that_departs_from_the_report_or_from_its_own_parts_is_asked_about(w, typed, words):
    as_advised = {"ruling": "partly_upheld", "part_0": "kept", "part_1": "opened", "part_2": "kept"}
    response = post(w, "rule_appeal", advised(w), **as_advised | typed)
    assert (response.status_code, words in response.text) == (422, True)


def test_the_main_text_names_every_opened_part_and_a_changed_report_ends_the_draft(w):
    appeal, letter = draft(w)
    letter = edited(letter, ruling="本件審査請求の一部を認容する。")
    assert [gap.label for gap in validation_errors(letter, encrypted_texts.decrypt_letter(letter))] == ["主文"]
    assert post(w, "report_appeal", appeal, part_1="kept", conclusion="rejected").status_code == 303
    assert (now(appeal).draft_ruling, now(appeal).report_conclusion) == ("", Ruling.REJECTED)
    assert (w.case.letters.get().status, next_step(w.case)) == ("dropped", "裁決")


def test_of_a_refusal_a_document_that_the_ruling_does_not_open_stays_withheld_as_a_whole(w):
    case = documented(received(), *(Found(title, 1, [name_withheld()]) for title in ("相談票", "調査票")))
    appeal = consulted(notified(case, kind=OutcomeKind.REFUSED, reason="理由"))
    opened = {part_rulings.key_of(part_rulings.parts_at_issue(appeal)[0]): ""}
    course.report_appeal(appeal, reported_on=REPORTED, conclusion=Ruling.PARTLY_UPHELD, opened=opened, **BY)
    rule_with_letter(appeal, ruled_on=APPROVED, ruling=Ruling.PARTLY_UPHELD, opened=opened, **BY)
    assert list(map(part_rulings.name_of, parts_after(now(appeal)))) == ["調査票の「全部」"]


def test_a_closed_request_runs_again_with_its_appeal_and_closes_as_before_if_that_was_a_mistake(w):
    appeal = filed(w.outcome)
    assert (again(w.case).shown_state.label, next_step(w.case)) == ("決定済", "弁明書の送付（審査請求人）")
    remove_appeal(appeal, reason="誤り", actor=SYSTEM)
    assert (again(w.case).status, again(w.case).closed_on) == (RequestStatus.CLOSED, ON)


def test_an_upgrade_reopens_a_request_that_was_left_closed_during_its_appeal(w):
    filed(w.outcome)
    again(w.case).store_as(SYSTEM, action="load_demo", status=RequestStatus.CLOSED, closed_on=ON)
    update_reference_data()
    assert again(w.case).status == RequestStatus.DECIDED


def test_a_request_that_was_closed_before_the_board_could_be_told_stays_closed(w):
    course.withdraw_appeal(consulted(w.outcome), ruled_on=REPORTED, **BY)
    again(w.case).store_as(SYSTEM, action="load_demo", status=RequestStatus.CLOSED, closed_on=ON)
    update_reference_data()
    assert (again(w.case).status, refusals(w.case)) == (RequestStatus.CLOSED, [])


def test_a_withdrawn_appeal_has_no_ruling_and_the_board_is_told(w):
    appeal = consulted(w.outcome)
    assert reverse("withdraw_appeal", args=[w.case.pk, appeal.pk]) in w.office.get(w.case.get_absolute_url()).text
    assert post(w, "withdraw_appeal", appeal, ruled_on=REPORTED).status_code == 303
    assert [one.title for one in steps_of(again(w.case), set(RULES), LATER) if "裁決" in one.title] == []
    assert "<dt>裁決</dt>" not in tab(w.office, w.case, "course")
    assert next_step(w.case) == "審査会への諮問の取下げ"
    with refused(NotFinished, match="審査会に通知していません"):
        close_request(w.case, retention_years=5, **BY)
    letter = issued(drafted(again(w.case), LetterKind.CONSULTATION_DROPPED, REPORTED))
    assert (text(letter, "why"), "審査会　会長" in page(letter)) == (
        "令和6年11月1日に審査請求が取り下げられたため。",
        True,
    )
    assert (now(appeal).board_told_on, refusals(w.case), next_step(w.case)) == (REPORTED, [], "終了")
    with refused(DomainError, match="取下げに基づく発出済みの書類"):
        undo_appeal_ruling(appeal, reason="誤り", actor=SYSTEM)


def test_a_step_whose_purpose_has_gone_is_not_the_next_one(w):
    course.consult_appeal(filed(w.outcome), consulted_on=FILED, number="1", **BY)
    assert next_step(w.case) == "諮問をした旨の通知（審査請求人）"
    course.file_inaction_appeal(case := received(), filed_on=ON, claim="", **BY)
    notified(case, kind=OutcomeKind.ABSENT, reason="作成していないため。")
    assert next_step(case) == "裁決"


def test_a_ruling_that_came_back_leaves_again_as_it_was_issued_under_a_new_cover(w, tmp_path):
    appeal = advised(w, conclusion="rejected", part_1="kept")
    course.rule_appeal(appeal, ruled_on=ENTERED, ruling=Ruling.REJECTED, reason="答申のとおり。", **BY)
    letter = issued(drafted(again(w.case), LetterKind.RULING, ENTERED))
    words, case = encrypted_texts.decrypt_letter(letter), again(w.case)
    dispatch = after_issue.record_return(dispatch_of(letter), returned_on=APPROVED, **BY)
    assert refusals(case) == ["裁決書を送付していない関係人がいます"]
    edit_requester(case, person=PERSON | {"address": "転居先町9-9-9"}, lock=case.lock, actor=SYSTEM)
    with refused(DomainError, match="作り直しません"):
        after_issue.correct_dispatch(dispatch, **BY)
    sending = reverse("record_sending", args=[dispatch.pk])
    assert current_step(steps_of(again(case), set(RULES), LATER)).button.url == sending
    cover = text_of(w.office.get(reverse("print_address", args=[case.pk, letter.pk])).getvalue(), tmp_path)
    assert ("転居先町" in cover, "豊玉北九丁目" in cover, "返戻されました" in cover) == (True, False, True)
    assert w.office.post(sending, {"sent_on": APPROVED + 7 * DAY, "way": "registered"}).status_code == 303
    assert (encrypted_texts.decrypt_letter(case.letters.get()), refusals(case)) == (words, [])
    assert (now(appeal).ruled_on, appeal.parties.get().ruling_told_on) == (ENTERED, APPROVED + 7 * DAY)


def test_the_desk_keeps_the_finished_steps_of_a_running_appeal_in_view_and_says_that_it_runs(w):
    appeal, clerk = consulted(w.outcome), w.office
    course.report_appeal(appeal, reported_on=REPORTED, **BY)
    rule_with_letter(appeal, ruled_on=APPROVED, ruling=Ruling.REJECTED, **BY)
    page = clerk.get(w.case.get_absolute_url())
    done = [one.title for one in page.context["steps"] if one.done]
    assert {"審査請求の受付", "審査会への諮問", "審査会の答申", "裁決（棄却）"} <= {*done}
    assert "審査請求中" in page.text  # its 裁決書 is yet to be sent
    remove_appeal(appeal, reason="誤り", actor=SYSTEM)
    assert "審査請求中" not in clerk.get(w.case.get_absolute_url()).text
