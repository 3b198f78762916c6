"""A decision that has left is superseded by a further one, never erased."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.appeals.current_decision import DecryptedPart, changes, decision_in_force
from disclosures.appeals.procedure_warnings import late_filing_warning
from disclosures.appeals.rules import objectors
from disclosures.appeals.services import course, hearing, reversals
from disclosures.appeals.services.parties import Person
from disclosures.appeals.statistics import results_after_appeal
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import awaited_executions, close_request, reopen_request
from disclosures.deadlines.services.extending import extend_request, notify_mass
from disclosures.decisions.services.deciding import AlreadySent, notify_outcome, remove_outcome, withdraw_request
from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.referring import answer_referral, remove_referral
from disclosures.decisions.services.revisions import abandon_revision, revise_outcome
from disclosures.execution.recipients import Recipient
from disclosures.execution.services import recipients, third_parties
from disclosures.kinds import RequestKind
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import Appeal, Outcome, OutcomeKind, Proves, RequestStatus, Revision, TermPolicy
from disclosures.requesters.services.people import Proof
from disclosures.requesters.services.representation import report_authority_loss
from disclosures.statistics.breakdowns import breakdowns
from disclosures.statistics.reading import figures_of
from nerima_core.common.regime import Regime
from nerima_core.dispatches import kinds
from nerima_core.dispatches.services.after_issue import cancel_dispatch
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures import letters, steps
from tests.disclosures.factories import RECEIVED_ON, ground, proof_kind, received, reference, requester_kind, terms
from tests.disclosures.pages import tab, whole_page
from tests.disclosures.redaction import records
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, TITLE, name_withheld
from tests.dispatches.desk import dispatch_of
from tests.home.dashboards import tasks
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

LATE = RECEIVED_ON + timedelta(days=40)  # after the deadline
WHY = "不開示情報に当たらないことが分かったため。"
BY = {"on": LATE, "actor": SYSTEM}
FULL, PARTIAL, REFUSED = OutcomeKind.FULL, OutcomeKind.PARTIAL, OutcomeKind.REFUSED


def _first():
    """A 部分開示 whose letter was posted."""
    letters.ward()
    case = received()
    (referral,) = steps.asked(case, Department.objects.get(name="健康推進課"))
    steps.answered(referral, Found(TITLE, 3, [name_withheld()]))
    return sent(steps.decided(case, PARTIAL)).outcome


def sent(outcome):
    return letters.issued(letters.drafted(again(outcome.case), paper_day=outcome.decided_on, outcome=outcome))


_rows, first = shared(_first)
_office, office = shared(partial(signed_in, Role.OFFICE))


def fresh(outcome):
    return Outcome.objects.get(pk=outcome.pk)


def revised(outcome, revision=Revision.CHANGE):
    return revise_outcome(outcome, revision=revision, revision_reason=WHY, **BY).case


def further(case, kind=FULL, **given):
    return notify_outcome(steps.decided(case, kind, decided_on=LATE, on=LATE, **given), notified_on=LATE, **BY)


def counted():
    found = figures_of(2024)[2024]
    return found.groups, found.days, breakdowns(2024)[0].total.cells[:-4]  # without the executions


def url(name, outcome):
    return reverse(name, args=[outcome.case_id, outcome.pk])


def test_a_change_has_its_own_day_reason_letter_and_advice_and_the_first_stays_in_time(first, office):
    before = counted()
    assert url("revise_outcome", first) in tab(office, first.case, "course")
    assert office.post(url("revise_outcome", first), {"revision": "change", "revision_reason": WHY}).status_code == 303
    case = steps.documented(again(first.case), Found(TITLE, 3))
    assert (case.due_on, counted()) == (None, before)
    assert "日超過" not in whole_page(office, case)
    assert (
        office.post(reverse("decide_request", args=[case.pk]), {"kind": "full", "decided_on": LATE}).status_code == 303
    )
    second = case.outcomes.last()
    letter = sent(second)
    words = decrypt_letter(letter)
    assert words["title"] == "保有個人情報開示決定通知書（変更決定）"
    assert words["lead"].startswith(
        "令和6年6月13日付けの「部分開示」の決定（令和6年6月13日付け6総第1号で通知）を変更し、"
    )
    assert (letters.text(letter, "revision"), "審査請求" in letters.text(letter, "appeal")) == (WHY, True)
    assert [(one.kind, one.notified_on) for one in case.outcomes.standing()] == [(PARTIAL, ON), (FULL, LATE)]
    page = whole_page(office, case)
    assert ("期限後の決定" in page, "相談に同席した人の氏名" in page, "変更決定：全部開示" in page) == (
        False,
        True,
        True,
    )
    assert (again(case).status, counted()) == (RequestStatus.DECIDED, before)
    assert [(one.outcome, one.apply_by) for one in awaited_executions(case)] == [(second, date(2024, 8, 13))]
    with refused(DomainError, "見直し後の決定"):
        steps.executed(first, on=LATE)
    assert steps.executed(second, on=LATE)


def test_a_posted_decision_is_not_erased_but_revoked_by_a_notice(first, office):
    before = counted()
    with refused(AlreadySent):
        remove_outcome(first, reason="誤り", actor=SYSTEM)
    assert url("revise_outcome", first) in office.get(url("remove_outcome", first)).text
    assert office.post(url("remove_outcome", first), {"reason": "誤り"}).status_code == 422
    case = again(revised(first, Revision.REVOCATION))
    assert "通知していない決定があります" in refusals(case)
    words = decrypt_letter(sent(case.outcomes.last()))
    assert "6総第1号で通知）を、令和6年7月13日に職権により取り消した" in words["lead"]
    assert [one["key"] for one in words["sections"]] == ["subject", "revision", "appeal", "contact"]
    for step, why in (
        (partial(withdraw_request, case, withdrawn_on=LATE, **BY), "取り下げられません"),
        (partial(abandon_revision, first, reason="誤り", **BY), "通知済み"),
        (partial(close_request, case, retention_years=5, **BY), "見直しが完了していません"),
        (partial(steps.executed, first, on=LATE), "職権取消し"),
        (
            partial(
                extend_request,
                case,
                extended_on=ON,
                extension_reason="確認",
                extension_days=30,
                sends_later=False,
                lock=case.lock,
                **BY,
            ),
            "期限はなく",
        ),
    ):
        with refused(DomainError, why):
            step()
    with refused(ValidationError, "令和6年7月13日以後"):
        steps.decided(case, REFUSED, reason="理由", decided_on=ON, on=LATE)
    anew = steps.decided(case, REFUSED, reason="理由", decided_on=LATE, on=LATE)
    assert "6総第1号で通知）を職権により取り消したので、改めて、" in decrypt_letter(sent(anew))["lead"]
    assert (counted(), "期限後の決定" in whole_page(office, case)) == (before, False)


def test_the_page_asks_whether_a_typed_notice_is_false(office):
    one = steps.notified()
    assert 'name="is_false_entry"' in office.get(url("remove_outcome", one)).text
    typed = {"reason": "誤り"}
    assert "通知した決定は、取り消せません" in office.post(url("remove_outcome", one), typed).text
    assert office.post(url("remove_outcome", one), typed | {"is_false_entry": "on"}).status_code == 303
    assert fresh(one).is_removed


def test_the_page_asks_also_where_the_posted_letter_was_cancelled(first, office):
    cancel_dispatch(dispatch_of(first.letters.get()), reason="誤り", **BY)
    assert 'name="is_false_entry"' in office.get(url("remove_outcome", first)).text


def test_a_revision_is_a_task_also_during_an_appeal_and_marks_the_first_letter_once_it_has_left(first):
    clerk, letter, case = person(Role.OFFICE), first.letters.get(), revised(first)
    assert [one.url for one in tasks(clerk, "requests_to_finish")] == [case.get_absolute_url()]
    change, marks = steps.decided(case, PARTIAL, decided_on=LATE, on=LATE), kinds.of(dispatch_of(letter)).marks
    assert marks([letter.pk]) == {}
    change = notify_outcome(change, notified_on=LATE, **BY)
    assert marks([letter.pk]) == {letter.pk: "後の決定で取消し・変更"}
    letters.row(Appeal, case, outcome=change, filed_on=LATE)
    revised(change)
    assert [one.url for one in tasks(clerk, "appeals")] == [case.get_absolute_url()]


def test_a_revocation_has_its_letter_for_other_kinds_and_under_the_ordinance():
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    old = {"regime": Regime.ORDINANCE, "valid_to": date(2023, 4, 1), "days": 20, "article": "条例", "basis": "条例"}
    reference(TermPolicy, kind=RequestKind.STOP_USE, **old)
    for kind, day in ((RequestKind.CORRECTION, RECEIVED_ON), (RequestKind.STOP_USE, letters.ORDINANCE)):
        outcome = letters.decided(OutcomeKind.DECLINED, letters.asked(kind, day))
        notify_outcome(outcome, notified_on=outcome.decided_on, **BY)
        words = decrypt_letter(sent(revised(outcome, Revision.REVOCATION).outcomes.last()))
        assert words["title"] == f"{kind.label}に対する決定の取消通知書"


def test_the_loss_of_authority_ends_a_request_whose_decision_was_revoked():
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    outcome = steps.notified(received(values=agent, person={"principal_name": "本人"}, proofs=proofs))
    case = report_authority_loss(revised(outcome, Revision.REVOCATION), reported_on=LATE, **BY)
    assert (case.status, refusals(case)) == (RequestStatus.DECIDED, [])


def test_a_document_found_after_the_closing_gets_a_further_decision(first):
    execution = steps.executed(first, paid_on=ON)
    close_request(first.case, retention_years=5, on=ON, actor=SYSTEM)
    before, case = counted(), revised(first, Revision.SUPPLEMENT)
    (referral,) = steps.asked(case, case.referrals.get().department, due_on=LATE, on=LATE)
    steps.answered(referral, Found(TITLE, 3, [name_withheld()]), Found("電話の記録", 1), on=LATE)
    second = steps.decided(case, decided_on=LATE, on=LATE)
    letter = sent(second)
    assert "6総第1号で通知）に追加して、" in decrypt_letter(letter)["lead"]
    assert letters.text(letter, "documents") == "1｜電話の記録｜1枚"
    assert "令和6年8月13日までに" in letters.text(letter, "application")
    assert list(case.executions.standing()) == [execution]
    steps.executed(second, on=LATE, paid_on=LATE)
    assert (decision_in_force(fresh(first)).discloses, counted()) == (True, before)
    assert close_request(case, retention_years=5, **BY)


def test_abandoning_restores_the_documents_also_after_a_further_decision_was_taken_back(first):
    case = steps.documented(again(revised(first)), Found("別の件名", 1), Found("電話の記録"))
    remove_outcome(steps.decided(case, decided_on=LATE, on=LATE), reason="誤り", actor=SYSTEM)
    with refused(DomainError, "追加した対象文書"):
        abandon_revision(first, reason="不要", **BY)
    assert steps.documented(again(case)).status == RequestStatus.OPEN
    abandon_revision(first, reason="不要", **BY)
    document, case = case.documents.standing().get(), again(case)
    assert (document.opened("title"), document.pages, document.outcome) == (TITLE, 3, first)
    assert [one.opened("part") for one in document.withholdings.standing()] == [name_withheld().part]
    assert (case.status, case.due_on) == (RequestStatus.DECIDED, RECEIVED_ON + timedelta(days=30))


def test_only_a_notified_decision_in_force_is_revised_and_one_at_a_time(first):
    untold = steps.decided(received())
    with refused(DomainError, "通知していない"):
        revised(untold)
    with refused(ValidationError, "理由"):
        revise_outcome(first, revision=Revision.CHANGE, revision_reason=" ", **BY)
    case = revised(first)
    with refused(DomainError, "手続中"):
        revised(first, Revision.SUPPLEMENT)
    with refused(ValidationError, "1件の決定"):
        further(case, PARTIAL, documents=list(case.documents.standing()), leaves_rest=True)
    second = further(case, PARTIAL)
    with refused(DomainError, "効力のある"):
        revised(first)
    assert further(revised(second), REFUSED, reason="理由").earlier == second


def test_a_part_under_the_special_term_is_changed_while_the_rest_keeps_its_deadline(office):
    case, rest_by = steps.documented(received(), Found(TITLE), Found("録音")), RECEIVED_ON + timedelta(days=120)
    notify_mass(
        case, mass_notified_on=ON, rest_by=rest_by, mass_reason="大量のため", lock=case.lock, sends_later=False, **BY
    )
    document = case.documents.first()
    part = steps.notified(case, kind=REFUSED, documents=[document], reason="理由")
    with refused(DomainError, "残りの部分"):
        revised(part, Revision.SUPPLEMENT)
    assert again(revised(part)).due_on == rest_by
    with refused(ValidationError, "残りの部分は後日"):
        further(case)
    initial = office.get(reverse("decide_request", args=[case.pk])).context["form"].initial
    assert (initial["documents"], initial["leaves_rest"]) == ([str(document.pk)], True)
    assert further(case, documents=[document], leaves_rest=True).earlier == part
    assert (again(case).status, again(case).due_on) == (RequestStatus.OPEN, rest_by)
    assert (further(case).earlier, again(case).status) == (None, RequestStatus.DECIDED)


def test_who_objected_is_told_again_and_has_two_weeks_from_the_further_decision(first):
    case = revised(first)
    given = {"name": "見本　次郎", "address": "", "asked_on": LATE, "due_on": LATE}
    third = third_parties.ask_third_party(
        case, document=case.documents.standing().get(), sends_later=False, **given, **BY
    )
    third_parties.answer_third_party(third, answered_on=LATE, opposes=True, opinion="", **BY)
    second = further(case, PARTIAL)
    with refused(DomainError, "通知していません"):
        steps.executed(second, on=LATE + timedelta(days=20))
    third_parties.tell_third_party(third, told_on=LATE, **BY)
    with refused(DomainError, "第三者が反対"):
        steps.executed(second, on=LATE + timedelta(days=13))
    assert steps.executed(second, on=LATE + timedelta(days=20))
    assert objectors(course.file_appeal(first, filed_on=LATE, claim="", **BY)) == [third]


def test_each_decision_has_its_own_term_of_appeal(first):
    second, day = further(revised(first), PARTIAL), ON + timedelta(days=100)
    appeals = [course.file_appeal(one, filed_on=day, claim="", on=day, actor=SYSTEM) for one in (first, second)]
    assert [bool(late_filing_warning(one)) for one in appeals] == [True, False]


def upheld(appeal):
    course.consult_appeal(appeal, consulted_on=ON, number="1", **BY)
    course.report_appeal(appeal, reported_on=ON, **BY)
    return course.rule_appeal(appeal, ruled_on=LATE, ruling="upheld", **BY)


def test_a_ruling_binds_the_decision_as_it_was_changed_during_the_appeal(first):
    appeal = course.file_appeal(first, filed_on=ON, claim="", appellant=Person(name="不服法人"), **BY)
    second, before = further(steps.documented(again(revised(first)), Found(TITLE))), figures_of(2024)[2024].appeals
    upheld(appeal)
    with refused(DomainError, "裁決により"):
        steps.executed(second, on=LATE)
    assert figures_of(2024)[2024].appeals == before
    assert reversals.undo_appeal_ruling(appeal, reason="誤り", actor=SYSTEM).outcome == first


def test_the_papers_of_an_appeal_do_not_argue_for_a_part_that_was_opened_since(first, office):
    (referral,) = steps.asked(received(), first.case.referrals.get().department)
    view = Held("所見", "率直な記載が困難になるため。", ground())
    steps.answered(referral, Found(TITLE, 3, [view, name_withheld()]))
    outcome = sent(steps.decided(referral.case, PARTIAL)).outcome
    appeal = course.file_appeal(outcome, filed_on=ON, claim="取消しを求める。", **BY)

    def drafted(kind):
        return letters.drafted(again(outcome.case), kind, LATE)

    def defend(answer):
        letters.issued(letters.edited(drafted("defence"), answer=answer))

    def open_the_view():
        further(steps.documented(again(revised(outcome)), Found(TITLE, 3, [name_withheld()])), PARTIAL)

    def ruling(result):
        course.report_appeal(appeal, reported_on=LATE, **BY)
        course.rule_appeal(appeal, ruled_on=LATE, ruling=result, reason="理由", **BY)
        return drafted("ruling")

    opened = f"変更決定（部分開示）をした。\n・新たに開示した部分　{TITLE}：所見"
    with rolled_back():
        open_the_view()
        defend("氏名は第三者の情報である。")
        consultation = drafted("consultation")
        assert (opened in letters.text(consultation, "reason"), "率直" in str(decrypt_letter(consultation))) == (
            True,
            False,
        )
        assert "氏名は第三者の情報である。" in letters.text(consultation, "why")
        course.consult_appeal(appeal, consulted_on=LATE, number="1", **BY)
        assert letters.text(ruling("rejected"), "defence").endswith("氏名は第三者の情報である。")
    defend("所見は開示できない。")
    course.consult_appeal(appeal, consulted_on=LATE, number="1", **BY)
    open_the_view()
    assert "審査会に知らせてください" in whole_page(office, outcome.case)
    for result in ("rejected", "upheld"):
        with rolled_back(result):
            letter = ruling(result)
            argued = letters.text(letter, "defence")
            assert ("所見" in argued, steps.REASON in argued, TO_FILL in argued) == (False, True, False)
            assert letters.text(letter, "later").endswith(opened)
            assert any("転記していません" in one for one in warnings_of(letter, decrypt_letter(letter)))


def test_a_change_after_a_ruling_starts_from_the_decision_that_followed_it(first):
    appeal = upheld(course.file_appeal(first, filed_on=ON, claim="", **BY))
    with refused(DomainError, "裁決に基づく決定"):
        revised(first)
    document = first.documents.get()
    withheld = [DecryptedPart(document, "電話番号", ground(), "理由")]
    hearing.redecide_appeal(appeal, kind=PARTIAL, decided_on=LATE, notified_on=LATE, withheld=withheld, reason="", **BY)
    before = changes(Appeal.objects.get())
    revised(first)
    assert [one.opened("part") for one in document.withholdings.standing()] == ["電話番号"]
    assert changes(Appeal.objects.get()) == before


def test_recipients_are_told_again_of_what_a_change_corrects():
    case = steps.correction()
    outcome = steps.notified(case, kind=OutcomeKind.PARTLY_ACCEPTED, reason="理由")
    recipients.list_recipients(steps.remedied(again(case)), recipients=[Recipient("見本市長")], actor=SYSTEM)
    recipients.tell_recipient(case.recipient_notices.get(), notified_on=ON, needless_reason="", **BY)
    assert refusals(case) == []
    further(revised(outcome), OutcomeKind.ACCEPTED)
    assert refusals(case) == ["訂正または利用停止の実施を登録していません", "通知していない提供先があります"]


def test_a_grant_that_was_changed_into_a_refusal_is_owed_by_nobody():
    case = steps.correction()
    further(
        revised(steps.notified(case, kind=OutcomeKind.ACCEPTED, reason="理由")), OutcomeKind.DECLINED, reason="理由"
    )
    assert refusals(case) == ["訂正した情報の提供先を確認していません"]  # it may have been carried out meanwhile


def test_the_copy_of_the_first_decision_is_void_and_its_marks_go_on():
    clerk = person(Role.OFFICE)
    document = records.with_original(records.a_document(), clerk)
    records.finished(document)
    outcome = steps.notified(document.case, kind=PARTIAL)
    assert records.submitted(document, clerk)
    case = steps.documented(again(revised(outcome)), Found(TITLE, 9, [name_withheld("電話番号")]))
    second, draft = further(case, PARTIAL), records.draft(document)
    assert (draft.document.outcome, draft.copy, len(draft.leaves), len(draft.orphans)) == (second, None, 3, 1)


def test_a_request_that_was_closed_while_open_is_open_again():
    case = steps.notified(kind=REFUSED, part="録音", reason="理由", leaves_rest=True).case
    close_request(case, retention_years=5, **BY)
    assert reopen_request(case, reason="誤り", actor=SYSTEM).status == RequestStatus.OPEN


def test_every_reader_gets_both_rounds_when_a_record_is_found_during_the_appeal(first, office):
    department = first.case.referrals.get().department
    (referral,) = steps.asked(received(), department)
    answer = {"is_held": False, "found": [], "opinion": "見当たらない。", "lock": referral.lock}
    answer_referral(referral, **answer, on=ON, actor=SYSTEM)
    absent = steps.notified(referral.case, kind=OutcomeKind.ABSENT, reason="保有していないため。")
    appeal = course.file_appeal(absent, filed_on=ON, claim="取消しを求める。", **BY)
    case = revised(absent)
    (referral,) = steps.asked(case, department, due_on=LATE, on=LATE)
    with rolled_back():
        remove_referral(referral, reason="不要となったため", **BY)
        assert list(case.referrals.standing().values_list("asked_on", "answered_on", "is_held")) == [(ON, ON, False)]
    steps.answered(referral, on=LATE)
    further(again(case))
    assert referral.asked_on == LATE
    for page in (whole_page(office, case), office.get(referral.get_absolute_url()).text):
        assert all(words in page for words in ("先の回答", "保有していない", "見当たらない。"))
    assert "が未了です" not in office.get(url("rule_appeal", appeal)).text
    course.rule_appeal(appeal, ruled_on=LATE, ruling="inadmissible", reason="利益が失われた。", **BY)
    ruling = letters.drafted(again(case), "ruling", LATE)
    assert letters.text(ruling, "defence") == TO_FILL
    assert "変更決定（全部開示）をした。" in letters.text(ruling, "later")
    assert results_after_appeal(2024) == [("不存在", "却下", "全部開示", 1)]


def test_a_second_answer_on_the_day_of_the_decision_leaves_the_first_readable(first, office):
    department = first.case.referrals.get().department
    (referral,) = steps.asked(received(), department)
    steps.answered(referral, opinion="最初の意見")
    outcome = steps.notified(referral.case)
    case = revise_outcome(outcome, revision=Revision.CHANGE, revision_reason=WHY, on=ON, actor=SYSTEM).case
    assert "先の回答" not in office.get(referral.get_absolute_url()).text
    (referral,) = steps.asked(case, department)
    steps.answered(referral, Found("別の記録", 1), opinion="再度の意見")
    for page in (whole_page(office, case), office.get(referral.get_absolute_url()).text):
        assert all(words in page for words in ("先の回答", "最初の意見", "再度の意見"))


def test_a_year_without_requests_has_figures_of_its_appeals_and_rulings(first, office):
    filed_on = ON.replace(year=2025)
    ruled_on = ON.replace(year=2026)
    appeal = course.file_appeal(first, filed_on=filed_on, claim="取消しを求める。", on=filed_on, actor=SYSTEM)
    course.rule_appeal(appeal, ruled_on=ruled_on, ruling="inadmissible", reason="期間経過", on=ruled_on, actor=SYSTEM)
    address = reverse("request_figures")
    assert "審査請求が1件" in office.get(address, {"year": 2025}).text
    assert "裁決：却下" in office.get(address, {"year": 2026, "export": "csv-utf8"}).text


def test_the_department_is_told_which_disclosure_a_correction_is_about(first, office):
    department = first.case.referrals.get().department
    (referral,) = steps.asked(steps.correction(information="相談票の2枚目"), department)
    referral.case.store_as(SYSTEM, action="edit_reference", reason="試験のため", disclosure=first.case)
    page = office.get(referral.get_absolute_url()).text
    assert all(words in page for words in ("令和6年5月20日", first.case.number, "相談票の2枚目", TITLE))
    (other,) = steps.asked(again(referral.case), DepartmentFactory(name="別の課"))
    assert TITLE not in office.get(other.get_absolute_url()).text
    page = signed_in(Role.AUDITOR).get(referral.get_absolute_url()).text
    assert not any(words in page for words in ("相談票の2枚目", TITLE))
