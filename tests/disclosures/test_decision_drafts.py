"""Until its 決裁 a decision is a draft that is changed at the desk, and its day is that of the 決裁."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.services.course import file_appeal
from disclosures.case_page.services import remember_settings
from disclosures.cases.services.receiving import edit_request
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.decisions.services.documents import Found, Held
from disclosures.execution.services.third_parties import answer_third_party, tell_third_party
from disclosures.letters import objection_period
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services import drafts, issuance
from disclosures.letters.subjects import subjects_of
from disclosures.models import LetterKind, Ruling
from disclosures.statistics.reading import bases_of
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.approvals import record_approval, return_dispatch
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import ground, received
from tests.disclosures.letters import drafted, edited, text
from tests.disclosures.pages import desk_form
from tests.disclosures.standing import again
from tests.disclosures.steps import (
    ON,
    TITLE,
    answered,
    asked,
    correction,
    decided,
    documented,
    executed,
    heard,
    name_withheld,
    notified,
)
from tests.disclosures.test_case_page import (
    BLANKS,
    SUBMIT,
    answered_request,
    named,
    office,
    press,
)
from tests.disclosures.test_law_requests import ruled
from tests.dispatches import desk as papers
from tests.dispatches.desk import TODAY, browser, choose, dispatch_of, read_and_approve
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.reverses.running import clock
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db


def _ward():
    ground()
    return office()


_rows, desk = shared(_ward)
PART = "同席した親族の氏名"


def withheld(reason="相談に同席した親族を識別できるため。"):
    row = {"part": PART, "ground": ground().pk, "reason": reason}
    return {"kind": "partial"} | {f"found-withheld.{name}": cell for name, cell in row.items()}


def sheet(page):
    """The words of the letter on a page, or of a letter's fragment."""
    (paper,) = html.fromstring(f"<main>{page}</main>").xpath(
        "(//*[@id='paper']/div | //main[not(.//*[@id='paper'])])[1]"
    )
    return paper.text_content().replace("下書き", "").split()


def counted(case):
    year = fiscal_year.of(case.received_on)
    return [tuple(one) for row in bases_of(year)[year].cases for one in row.decided]


def test_a_returned_full_disclosure_is_changed_in_place_and_one_letter_leaves_as_previewed(desk):
    case, page = desk.case, desk.clerk.get(desk.case.get_absolute_url())
    typed = {named(page, "text_purpose"): "別の目的", named(page, "line_3"): "北庁舎"}
    assert press(desk.clerk, page, **SUBMIT | BLANKS | typed).status_code == 303
    letter = case.letters.get()
    assert (again(case).status, counted(case), "決定済" in desk.clerk.get(case.get_absolute_url()).text) == (
        "open",
        [],
        False,
    )
    return_dispatch(dispatch_of(letter), reason="第三者の氏名は不開示です。", actor=desk.people.head)
    page = desk.clerk.get(tasks(desk.people.clerk, "papers_to_send")[0].url)
    assert "第三者の氏名は不開示です。" in page.text
    with nothing_written():
        preview = press(desk.clerk, page, preview="1", **withheld())
    assert press(desk.clerk, preview, submit_for_approval="1").status_code == 303
    assert press(desk.head, case).status_code == 303
    assert press(desk.clerk, case).status_code == 303
    issued = case.letters.get()
    assert (issued.pk, issued.number, issued.stage, text(issued, "purpose")) == (
        letter.pk,
        "8総第1号",
        "sent",
        "別の目的",
    )
    assert ("北庁舎" in text(issued, "execution"), PART in text(issued, "withheld")) == (True, True)
    assert sheet(preview.text) == sheet(LETTERS.page(issued, {}))
    assert (case.outcomes.count(), counted(case)) == (1, [("partial", TODAY)])
    assert reverse("print_letter", args=[case.pk, issued.pk]) in desk.clerk.get(case.get_absolute_url()).text


@pytest.mark.parametrize("mode", [Mode.IN_APPLICATION, Mode.RECORDED])
def test_the_wait_of_a_third_party_and_the_figures_count_from_the_approval(desk, monkeypatch, mode):
    choose(mode)
    asked_on, drafted_on, approved_on = (date(TODAY.year + 1, *day) for day in ((1, 18), (2, 1), (2, 8)))
    monkeypatch.setattr(timezone, "now", clock(drafted_on))
    case = documented(received(asked_on), Found(TITLE, 3))
    given = {"answered_on": drafted_on, "opposes": True, "opinion": "", "on": drafted_on, "actor": SYSTEM}
    answer_third_party(heard(case, answers=False, on=asked_on), **given)
    offered = {"blank_1": str(drafted_on + timedelta(15)), "blank_2": str(drafted_on + timedelta(60))}
    page = (clerk := browser(desk.people.clerk)).get(case.get_absolute_url())
    typed = BLANKS | offered | {named(page, "text_purpose"): "相談のため"}
    assert press(clerk, page, **typed | (SUBMIT if mode == Mode.IN_APPLICATION else {"number": "1"})).status_code == 303
    monkeypatch.setattr(timezone, "now", clock(approved_on))
    if mode == Mode.IN_APPLICATION:
        read_and_approve(dispatch_of(case.letters.get()), on=approved_on, actor=desk.people.head)
    paper = {"approved_on": approved_on, "approver": "情報公開課長"} if mode == Mode.RECORDED else {}
    assert press(browser(desk.people.clerk), case, **paper).status_code == 303
    outcome, notice = case.outcomes.get(), case.letters.get()
    assert (outcome.decided_on, outcome.notified_on, notice.paper_day) == (approved_on,) * 3
    assert (counted(case)[-1][1] - case.received_on).days == 21
    about = next(one.key for one in subjects_of(again(case)) if one.kind == LetterKind.THIRD_PARTY_TOLD)
    told = edited(drafts.draft_letter(case, about=about, paper_day=approved_on, actor=SYSTEM), number="2")
    first = text(told, "execute_on")
    assert ("2月8日" in LETTERS.page(told, {}), "2月2" in first) == (True, True)
    assert [one in text(notice, "execution") for one in (f"{first}から", f"{first}以後", "2月16日")] == [
        True,
        True,
        False,
    ]
    choose(Mode.NONE)
    posted = {"particulars": IssueDetails(sent_on=approved_on), "harmless": "題名の一部であるため。"}
    issuance.issue_letter(told, lock=told.lock, on=approved_on, actor=SYSTEM, **posted)
    with pytest.raises(DomainError, match="第三者が反対"):
        executed(outcome, on=approved_on + timedelta(14))


def test_a_paper_approval_and_its_correction_date_the_decision_but_never_before_the_request(desk, monkeypatch):
    choose(Mode.RECORDED)
    case, early = documented(received(TODAY - timedelta(3)), Found(TITLE, 3)), TODAY - timedelta(4)
    page = desk.clerk.get(case.get_absolute_url())
    press(desk.clerk, page, number="1", **BLANKS, **{named(page, "text_purpose"): "相談のため"})
    assert (press(desk.clerk, case).status_code, again(case).status) == (422, "open")
    backdated = press(desk.clerk, case, approved_on=early, approver="情報公開課長")
    assert (backdated.status_code, again(case).status) == (422, "open")
    assert "決裁の対象が生じた日" in backdated.text
    monkeypatch.setattr(timezone, "now", clock(day := TODAY + timedelta(1)))
    assert press(browser(desk.people.clerk), case, approved_on=day, approver="情報公開課長").status_code == 303
    corrected = {"approver": "課長", "on": day, "actor": SYSTEM}
    with pytest.raises(ValidationError, match="決裁の対象が生じた日"):
        record_approval(dispatch_of(case.letters.get()), approved_on=early, **corrected)
    record_approval(dispatch_of(case.letters.get()), approved_on=case.received_on, **corrected)
    assert case.outcomes.get().decided_on == case.received_on


def test_an_approval_before_the_typing_dates_the_decision_and_leaves_a_third_party_its_two_weeks(desk):
    choose(Mode.RECORDED)
    asked_on, approved_on = TODAY - timedelta(12), TODAY - timedelta(10)
    case = documented(received(asked_on), Found(TITLE, 3))
    given = {"answered_on": asked_on, "opposes": True, "opinion": "", "on": TODAY, "actor": SYSTEM}
    answer_third_party(heard(case, answers=False, on=asked_on), **given)
    page = desk.clerk.get(case.get_absolute_url())
    offered = {"blank_1": str(TODAY + timedelta(30)), "blank_2": str(TODAY + timedelta(60)), "number": "1"}
    assert press(desk.clerk, page, **BLANKS | offered | {named(page, "text_purpose"): "相談のため"}).status_code == 303
    first = objection_period.first_day(case.letters.get())
    assert press(desk.clerk, case, approved_on=approved_on, approver="情報公開課長").status_code == 303
    outcome = case.outcomes.get()
    assert (outcome.decided_on, objection_period.first_day(case.letters.get())) == (approved_on, first)
    about = next(one.key for one in subjects_of(again(case)) if one.kind == LetterKind.THIRD_PARTY_TOLD)
    assert text(drafts.draft_letter(case, about=about, paper_day=TODAY, actor=SYSTEM), "execute_on") == format_date(
        first
    )
    tell_third_party(case.third_parties.get(), told_on=approved_on, on=TODAY, actor=SYSTEM)
    with pytest.raises(DomainError, match="第三者が反対"):
        executed(outcome, on=TODAY + timedelta(14))


def test_a_letter_that_was_approved_and_sent_before_its_typing_keeps_both_days(desk):
    choose(Mode.RECORDED)
    case, day = documented(received(TODAY - timedelta(9)), Found(TITLE, 3)), TODAY - timedelta(3)
    page = desk.clerk.get(case.get_absolute_url())
    press(desk.clerk, page, number="1", **BLANKS, **{named(page, "text_purpose"): "相談のため"})
    edited(case.letters.get(), paper_day=day)
    left = {"issuing": "left", "sent_on": day, "means": "letter"}
    assert press(desk.clerk, case, approved_on=day, approver="情報公開課長", **left).status_code == 303
    assert (case.outcomes.get().decided_on, case.outcomes.get().notified_on) == (day, day)


def test_no_corrected_approval_dates_a_disclosure_before_its_mandatory_hearing_has_ended(desk):
    choose(Mode.RECORDED)
    case = documented(received(TODAY - timedelta(9)), Found(TITLE, 3))
    party = heard(case, answers=False, on=case.received_on)
    party = answer_third_party(
        party, answered_on=TODAY - timedelta(2), opposes=False, opinion="", on=TODAY, actor=SYSTEM
    )
    page = desk.clerk.get(case.get_absolute_url())
    press(desk.clerk, page, number="1", **BLANKS, **{named(page, "text_purpose"): "相談のため"})
    assert press(desk.clerk, case, approved_on=TODAY, approver="情報公開課長").status_code == 303
    party.basis = "exception"
    party.save_as(SYSTEM, action="ask_third_party")
    corrected = {"approved_on": TODAY - timedelta(3), "approver": "課長", "on": TODAY, "actor": SYSTEM}
    with pytest.raises(ValidationError, match=format_date(party.answered_on)):
        record_approval(dispatch_of(case.letters.get()), **corrected)


def test_a_return_after_the_approval_leads_back_and_a_stored_decision_is_reopened_by_a_button(desk):
    case = desk.case
    press(desk.clerk, case, **SUBMIT | BLANKS)
    press(desk.head, case)
    assert again(case).status == "decided"
    return_dispatch(dispatch_of(case.letters.get()), reason="再検討", actor=desk.people.head)
    assert (again(case).status, case.documents.get().outcome) == ("open", None)
    assert press(desk.clerk, case, **SUBMIT | withheld()).status_code == press(desk.head, case).status_code == 303

    stored = decided(answered_request(), decided_on=TODAY, on=TODAY)
    letter = edited(drafted(stored.case, paper_day=TODAY))
    return_dispatch(papers.submitted(letter, desk.people), reason="再検討", actor=desk.people.head)
    assert f'name="reopen" value="{stored.pk}"' in desk.clerk.get(stored.case.get_absolute_url()).text
    reopened = desk.clerk.post(reverse("advance_request", args=[stored.case_id]), {"reopen": stored.pk})
    page = desk.clerk.get(reopened["Location"])
    assert press(desk.clerk, page, submit_for_approval="1", **withheld()).status_code == 303
    assert [(one.pk, one.number, one.outcome.kind) for one in stored.case.letters.all()] == [
        (letter.pk, letter.number, "partial")
    ]


@pytest.mark.parametrize("mode", [Mode.IN_APPLICATION, Mode.RECORDED])
def test_the_decision_after_a_ruling_is_changed_in_place_and_dated_by_its_approval(desk, monkeypatch, mode):
    choose(Mode.NONE)
    heard(case := received())
    outcome = notified(documented(again(case), Found("相談票")), kind="refused", reason="理由")
    appeal = ruled(file_appeal(outcome, filed_on=ON, claim="", on=ON, actor=SYSTEM), Ruling.UPHELD, ON)
    choose(mode)
    url, day = reverse("redecide_appeal", args=[case.pk, appeal.pk]), TODAY + timedelta(7)
    assert desk.clerk.get(url).context["form"]["decided_on"].value() is None
    row = {"document": "1", "part": PART, "ground": ground().pk, "reason": "親族を識別できるため。"}
    parts = {f"withheld.{name}": cell for name, cell in row.items()}
    assert desk.clerk.post(url, {"kind": "partial"} | parts).status_code == 303
    letter = edited(drafted(case, paper_day=TODAY, appeal=appeal), purpose="別の目的")
    assert "部分開示の案" in desk.clerk.get(case.get_absolute_url()).text
    with pytest.raises(DomainError, match="決裁前の案"):
        executed(outcome, on=TODAY)
    if mode == Mode.IN_APPLICATION:
        dispatch = papers.approved(letter, desk.people)
        assert case.appeals.get().new_decided_on == TODAY
        return_dispatch(dispatch, reason="全部開示です。", actor=desk.people.head)
    assert decision_in_force(again(case).outcomes.get()).kind == ""
    assert desk.clerk.post(url, {"kind": "full"}).status_code == 303
    changed = case.letters.get()
    assert (changed.pk, changed.number, text(changed, "purpose")) == (letter.pk, letter.number, "別の目的")
    changed, before = edited(changed), objection_period.first_day(changed)
    monkeypatch.setattr(timezone, "now", clock(day))
    given = {"on": day, "actor": SYSTEM}
    if mode == Mode.IN_APPLICATION:
        papers.approved(changed, desk.people, on=day)
        given["particulars"] = IssueDetails(sent_on=day)
    else:
        early = IssueDetails(sent_on=TODAY, approved_on=ON - timedelta(1), approver="課長")
        with pytest.raises(ValidationError, match="決裁の対象が生じた日"):
            issuance.issue_letter(changed, lock=changed.lock, particulars=early, **given)
        with rolled_back():
            before_draft = IssueDetails(sent_on=TODAY, approved_on=TODAY - timedelta(3), approver="課長")
            issuance.issue_letter(changed, lock=changed.lock, particulars=before_draft, **given)
            assert case.appeals.get().new_decided_on == before_draft.approved_on
            assert objection_period.first_day(case.letters.get()) == before
        given["particulars"] = IssueDetails(sent_on=day, approved_on=day, approver="課長")
    sent = issuance.issue_letter(changed, lock=case.letters.get().lock, **given)
    decision, first = decision_in_force(again(case).outcomes.get()), objection_period.first_day(case.letters.get())
    assert (decision.kind, decision.decided_on, "全部を開示" in LETTERS.page(sent, {})) == ("full", day, True)
    assert [objection_period.earliest_day_sentence(one) in text(sent, "execution") for one in (before, first)] == [
        False,
        True,
    ]
    with pytest.raises(DomainError, match="第三者が反対"):
        executed(outcome, on=day + timedelta(14))


@pytest.mark.parametrize("mode", [Mode.IN_APPLICATION, Mode.RECORDED])
def test_a_dismissal_is_a_draft_until_its_approval_although_answers_are_awaited(desk, mode):
    choose(mode)
    asked(case := received(TODAY), Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    bends = {term: url for _, term, url in desk.clerk.get(case.get_absolute_url()).context["bends"]}
    typed = SUBMIT if mode == Mode.IN_APPLICATION else {"number": "1"}
    assert press(desk.clerk, desk.clerk.get(bends["却下"]), reason="補正がないため。", **typed).status_code == 303
    assert (again(case).status, case.outcomes.drafts().get().kind) == ("open", "dismissed")
    if mode == Mode.IN_APPLICATION:
        return_dispatch(dispatch_of(case.letters.get()), reason="理由を詳しく", actor=desk.people.head)
        assert press(desk.clerk, case, reason="期限までに補正がないため。", **SUBMIT).status_code == 303
        assert press(desk.head, case).status_code == 303
    paper = {"approved_on": TODAY, "approver": "情報公開課長"} if mode == Mode.RECORDED else {}
    assert press(desk.clerk, case, **paper).status_code == 303
    assert (counted(case), case.letters.get().stage) == ([("dismissed", TODAY)], "sent")


def test_nobody_decides_or_approves_a_document_that_came_after_their_page(desk):
    case = desk.case
    end_transaction()
    page = desk.clerk.get(case.get_absolute_url())
    documented(again(case), Found(TITLE, 3), Found("録音", 1))
    end_transaction()
    refused = press(desk.clerk, page, **SUBMIT | BLANKS | withheld())
    assert (refused.status_code, case.outcomes.count(), PART in refused.text) == (409, 0, True)
    assert (desk_form(refused)[1]["blank_3"], "録音" in desk_form(refused)[1]["found-documents.title"]) == (
        "8:30",
        True,
    )
    assert press(desk.clerk, refused, **SUBMIT, kind="full").status_code == 303
    documented(again(case), Found(TITLE, 3, [name_withheld()]), Found("録音", 1))
    assert "決裁できません" in desk.head.get(case.get_absolute_url()).text
    assert again(case).status == "open"


def test_the_second_of_two_editors_sees_both_texts_and_so_does_who_comes_too_late(desk):
    case, other = desk.case, browser(person(Role.OFFICE, desk.people.department))
    press(desk.clerk, case, number="1", **BLANKS)
    end_transaction()
    first, second = (one.get(case.get_absolute_url()) for one in (desk.clerk, other))
    typed = {"line_3": "北庁舎", "value_opens": "10", "value_closes": "15"}
    assert press(desk.clerk, first, **{named(first, name): one for name, one in typed.items()}).status_code == 303
    end_transaction()
    conflict = press(other, second, **{named(second, "line_3"): "南庁舎"})
    assert (conflict.status_code, "北庁舎" in conflict.text, "保存しました。</" in conflict.text) == (409, True, False)
    assert press(other, conflict, submit_for_approval="1").status_code == 303
    assert all(words in text(case.letters.get(), "execution") for words in ("南庁舎", "10時から15時まで"))
    withdraw_request(again(case), withdrawn_on=TODAY, on=TODAY, actor=SYSTEM)
    late = press(desk.clerk, first, reason="長く考えた理由")
    assert (late.status_code, "長く考えた理由" in late.text, case.outcomes.drafts().count()) == (409, True, 0)
    assert [label for _, label, _ in late.context["typed"]].count("文書番号") == 1


def test_what_was_typed_outlasts_another_line_that_changes_and_a_kind_without_its_section(desk):
    case, page = desk.case, desk.clerk.get(desk.case.get_absolute_url())
    typed = {named(page, "text_purpose"): "別の目的", named(page, "line_3"): "北庁舎"}
    press(desk.clerk, page, number="1", **BLANKS | typed)
    given = {"answered_on": TODAY, "opposes": True, "opinion": "", "on": TODAY, "actor": SYSTEM}
    answer_third_party(heard(again(case), answers=False, on=TODAY), **given)
    assert press(desk.clerk, case).status_code == 303
    assert all(words in text(case.letters.get(), "execution") for words in ("場所　北庁舎", "以後となります"))
    remember_settings({"place": "本庁舎"}, actor=SYSTEM)
    refusal = {"kind": "refused", "reason": "相談者の生命を害する具体的なおそれがあるため。"}
    assert press(desk.clerk, press(desk.clerk, case, preview="1", **refusal)).status_code == 303
    assert "北庁舎" not in LETTERS.page(case.letters.get(), {})
    assert press(desk.clerk, case, reason="", **withheld()).status_code == 303
    letter = case.letters.get()
    assert ("場所　北庁舎" in text(letter, "execution"), text(letter, "purpose")) == (True, "別の目的")


def test_each_step_of_the_desk_logs_one_look_for_a_visit(desk):
    press(desk.clerk, desk.case, **SUBMIT | BLANKS)
    for reader, acts in ((desk.clerk, False), (desk.head, True), (desk.clerk, True), (desk.clerk, False)):
        before = desk.case.looks.at_names().count()
        for _ in range(2):
            page = reader.get(desk.case.get_absolute_url())
        assert desk.case.looks.at_names().count() == before + 1
        assert not acts or press(reader, page).status_code == 303


def test_a_draft_ends_when_its_request_turns_out_to_be_of_another_kind(desk):
    correction()
    case = received(TODAY)
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answered(referral, on=TODAY)
    documented(again(case))
    refusal = {"kind": "absent", "reason": "該当する相談の記録を作成していないため。"}
    assert press(desk.clerk, press(desk.clerk, case, preview="1", **refusal), **SUBMIT).status_code == 303
    given = {
        "subject": case.opened("subject"),
        "information": "",
        "proofs": None,
        "on": TODAY,
        "actor": SYSTEM,
    }
    edit_request(case, kind="correction", values={"disclosed_on": TODAY}, lock=again(case).lock, **given)
    assert (case.outcomes.drafts().count(), case.letters.get().stage) == (0, "dropped")


def test_a_blank_of_a_phrase_is_filled_in_the_case_and_a_weak_reason_is_shown_before_saving(desk):
    case = answered_request(Found(TITLE, 3, [Held(PART, f"{TO_FILL}を識別できるため。", ground())]))
    page = desk.clerk.get(case.get_absolute_url())
    assert ("文例に未記入" in page.text, [name for name in desk_form(page)[1] if "text_withheld" in name]) == (True, [])
    assert press(desk.clerk, page, **SUBMIT | BLANKS).status_code == 422
    weak = press(desk.clerk, page, **SUBMIT | BLANKS | withheld("個人を識別できるため。"))
    assert (weak.status_code, "条文や結論の繰り返し" in weak.text, case.outcomes.count()) == (422, True, 0)
    assert press(desk.clerk, weak, **SUBMIT).status_code == 303
    assert case.withholdings.get().opened("reason") in text(case.letters.get(), "withheld")


def test_the_desk_takes_as_few_queries_with_a_hundred_documents_and_can_edit_them(desk):
    departments, counts = (Department.objects.get(name="健康推進課"), DepartmentFactory(name="収納課")), []
    for each in (1, 50):
        case = received(TODAY)
        for referral in asked(case, *departments, on=TODAY, due_on=TODAY):
            answered(referral, *(Found(f"記録{referral.pk}-{n}", 1, [name_withheld()]) for n in range(each)), on=TODAY)
        desk.clerk.get(case.get_absolute_url())
        with nothing_written(), CaptureQueriesContext(connection) as viewing:
            page = desk.clerk.get(case.get_absolute_url())
        counts.append(len(viewing))
        pages = ["2", *desk_form(page)[1]["found-documents.pages"][1:]]
        with nothing_written(), CaptureQueriesContext(connection) as previewing:
            page = press(desk.clerk, page, preview="1", **BLANKS, **{"found-documents.pages": pages})
        counts.append(len(previewing))
    assert counts[:2] == counts[2:]
    assert max(counts) <= 60, counts
    assert press(desk.clerk, page).status_code == 303
    assert sum(case.documents.standing().values_list("pages", flat=True)) == 101
