"""The pages from the 照会 to the complaint, as the office, a department and an auditor use them."""

from datetime import date, timedelta
from functools import partial

import pikepdf
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from disclosures.cases.services.erasing import erase_request
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.referring import answer_referral
from disclosures.models import Execution, OutcomeKind, Phrase, Referral
from nerima_core.files.models import StoredFile
from nerima_core.files.storage import digest_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.disclosures.factories import PERSON, SUBJECT, ground, received, reference
from tests.disclosures.pages import tab, whole_page
from tests.disclosures.standing import again, closed
from tests.disclosures.steps import (
    ON,
    REASON,
    TITLE,
    answered,
    asked,
    correction,
    documented,
    executed,
    name_withheld,
    notified,
    remedied,
)
from tests.disclosures.test_answer_page import document, part
from tests.files.test_redaction import BLACK, changed, written
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.web.test_exports import exported, shown
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


_case, case = shared(received)
_office, office = shared(partial(signed_in, Role.OFFICE))
_outcome, outcome = shared(notified)


def url(name, *arguments):
    return reverse(name, args=arguments)


def text(client, address):
    answer = client.get(address)
    assert answer.status_code == 200
    return answer.content.decode()


def rows(name, *given):
    """Numbered rows as a browser sends them."""
    names = list(given[0]) if given else []
    return {f"{name}.{column}": [row[column] for row in given] for column in names}


def test_a_department_is_asked_answers_with_a_phrase_and_the_office_reads_it(office, case):
    department = DepartmentFactory(name="健康推進課")
    phrase = reference(Phrase, ground=ground(), title="ほかの個人の氏名", text=REASON)
    clerk = signed_in(Role.CLERK, department)
    due = (timezone.localdate() + timedelta(days=7)).isoformat()
    typed = {"first": department.pk, "second": "", "third": "", "question": "録音もさがしてください。", "due_on": due}
    assert office.post(url("refer_request", case.pk), typed).headers["Location"] == case.get_absolute_url()
    referral = Referral.objects.get()
    assert "文書の有無を回答する" in text(clerk, "/")
    page = text(clerk, url("answer_referral", referral.pk))
    assert SUBJECT in page
    assert "録音もさがしてください。" in page
    assert not [words for words in PERSON.values() if words in page]
    answer = {"is_held": "yes", "lock": 0} | document(1, title=TITLE, pages="３枚", has_withheld="yes")
    answer |= part(1, 1, part="氏名", ground=f"{phrase.ground_id}-{phrase.pk}")
    assert clerk.post(url("answer_referral", referral.pk), answer).status_code == 303
    assert "文書の有無を回答する" not in text(clerk, "/")
    page = tab(office, case, "course")
    assert all(words in page for words in ("回答済", TITLE, "3枚", REASON, "法第78条第1項第2号"))


def test_what_is_wrong_in_the_documents_is_named_with_its_row_and_what_was_typed_stays(office, case):
    typed = {
        "lock": case.lock, **rows("documents", {"title": TITLE, "pages": "3"}),
        **rows("withheld", {"document": "1", "part": "同席者の氏名", "ground": str(ground().pk), "reason": REASON}),
    }  # fmt: skip
    cases = [
        ({"documents.title": "", "documents.pages": "3"}, "1行目：「文書の件名」を入力してください。"),
        ({"documents.pages": "三枚"}, "1行目：「枚数」は、1から99,999まで"),
        ({"withheld.document": "2"}, "1行目：「文書の行」は、1から1まで"),
        ({"withheld.reason": ""}, "1行目：「理由」を入力するか、文例を選択してください。"),
        ({"withheld.ground": "99"}, "選択肢の中から選択してください"),
    ]
    for wrong, words in cases:
        answer = office.post(url("edit_documents", case.pk), typed | wrong)
        assert (answer.status_code, words in answer.text, "同席者の氏名" in answer.text) == (422, True, True)
    assert not case.documents.exists()


def test_after_a_return_a_department_finds_its_answer_and_the_reason(office, case):
    (referral,) = asked(case)
    answered(referral, Found(TITLE, 3, [name_withheld()]))
    typed = {"reason": "録音もさがしてください。", "due_on": timezone.localdate().isoformat()}
    assert office.post(url("return_referral", referral.pk), typed).status_code == 303
    page = text(signed_in(Role.CLERK, referral.department), url("answer_referral", referral.pk))
    assert all(words in page for words in ("録音もさがしてください。", TITLE, "相談に同席した人の氏名", REASON))


def test_the_office_decides_and_is_told_what_is_missing_and_what_is_late(office, case):
    (referral,) = asked(case)
    typed = {"kind": "full", "part": "", "reason": "", "decided_on": ON.isoformat()}
    refused = office.post(url("decide_request", case.pk), typed)
    assert (refused.status_code, "健康推進課の回答を待っています" in refused.content.decode()) == (422, True)
    answered(referral)
    late = timezone.localdate().isoformat()
    assert office.post(url("decide_request", case.pk), typed | {"decided_on": late}).status_code == 303
    page = whole_page(office, case)
    assert all(words in page for words in ("経過した後の決定です", "全部開示", "期限後の決定", "決定済"))


def test_an_answer_due_after_the_decision_and_a_disclosure_of_nothing_are_warned_of(office):
    today = timezone.localdate()
    case = received(today)
    for name, days in (("健康推進課", 0), ("収納課", 1)):
        typed = {"first": DepartmentFactory(name=name).pk, "due_on": case.due_on + timedelta(days=days)}
        page = text(office, office.post(url("refer_request", case.pk), typed)["Location"])
        assert ("回答の期限が、決定の期限" in page) is bool(days)
    for referral in case.referrals.all():
        assert "保有していないと回答" not in text(office, url("decide_request", case.pk))
        answer_referral(referral, is_held=False, found=[], opinion="", lock=referral.lock, on=today, actor=SYSTEM)
    assert "「不存在」を選択してください" in text(office, url("decide_request", case.pk))
    page = text(office, office.post(url("decide_request", case.pk), {"kind": "full", "decided_on": today})["Location"])
    assert "開示の決定に誤りがないか" in page


def test_a_phrase_stands_in_the_reason_with_its_article(office, case):
    phrase = reference(Phrase, ground=ground(), title="氏名", text=REASON)
    typed = {"kind": "refused", "part": "", "reason": "", "phrase": phrase.pk, "decided_on": ON.isoformat()}
    assert office.post(url("decide_request", case.pk), typed).status_code == 303
    assert case.outcomes.get().opened("reason") == f"{REASON}（法第78条第1項第2号）"


def test_of_what_is_to_be_corrected_only_the_documents_are_asked(office):
    case = correction()
    ground("92", kind="correction", article="法第92条")
    page = url("edit_documents", case.pk)
    assert "開示しない部分" not in text(office, page)
    typed = {"lock": case.lock, **rows("documents", {"title": TITLE, "pages": "3"})}
    assert office.post(page, typed).status_code == 303
    assert case.documents.get().opened("title") == TITLE


def send(office, outcome, content, **typed):
    given = {"method": "online", "executed_on": ON.isoformat(), "sheets": "3", "fee": "30", "priced": "0"}
    given |= {"payment": "unpaid"} | typed
    copy = {"file": SimpleUploadedFile("写し.pdf", content, "application/pdf")} if content is not None else {}
    return office.post(url("execute_disclosure", outcome.case_id, outcome.pk), given | copy)


def test_a_copy_that_still_holds_what_was_blackened_is_stopped_with_the_place(office, outcome):
    answer = send(office, outcome, written(more=f'<div style="{BLACK}"></div>'))
    page = answer.content.decode()
    assert answer.status_code == 422
    assert all(
        words in page for words in ("交付できません", "塗りつぶしの下に文字", "1ページ、左から22mm", 'value="30"')
    )
    assert not Execution.objects.exists()


def test_a_copy_that_cannot_be_examined_is_refused_in_words(office, outcome):
    for content, words in ((b"broken", "壊れているか"), (None, "PDFを選択してください"), (b"", "ファイルが空です")):
        with rolled_back(words):
            answer = send(office, outcome, content)
            assert (answer.status_code, words in answer.content.decode()) == (422, True)
            assert not Execution.objects.exists()


def test_an_encrypted_copy_gets_a_clear_answer(office, outcome):
    locked = changed(written(), lambda opened: None, encryption=pikepdf.Encryption(owner="secret", user="secret"))
    answer = send(office, outcome, locked)
    assert (answer.status_code, "パスワード" in answer.content.decode()) == (422, True)


def test_of_a_clean_copy_the_digest_alone_is_kept(office, outcome):
    copy = written()
    assert send(office, outcome, copy).status_code == 303
    assert Execution.objects.get().copy_digest == digest_of(copy)
    assert not StoredFile.objects.exists()


def test_a_copy_found_fit_is_not_asked_for_again_when_another_box_is_refused(office, outcome):
    copy = written()
    refused = send(office, outcome, copy, executed_on="きのうの夜")
    token = refused.context["form"]["examined"].value()
    assert (refused.status_code, "検査済みのPDFがあります" in refused.content.decode()) == (422, True)
    assert send(office, outcome, None, examined=f"{token}x").status_code == 422
    assert send(office, outcome, None, examined=token).status_code == 303
    assert Execution.objects.get().copy_digest == digest_of(copy)


def test_a_row_is_taken_back_on_its_page_with_a_reason(office, outcome):
    execution = executed(outcome)
    address = url("remove_execution", execution.case_id, execution.pk)
    assert [office.post(address, {"reason": reason}).status_code for reason in ("", "書きまちがい", "もういちど")] == [
        422, 303, 404,
    ]  # fmt: skip


def test_an_auditor_sees_numbers_days_and_results_and_no_sealed_text(case):
    case = documented(case, Found(TITLE, 3, [name_withheld()]))
    asked(case)
    answered(case.referrals.get(), Found("所管課の票"), opinion="意見の文")
    notified(case, kind=OutcomeKind.PARTIAL, reason="理由の文")
    auditor = signed_in(Role.AUDITOR)
    whole = whole_page(auditor, case)
    for page in (whole, text(auditor, url("view_referral", case.referrals.get().pk))):
        hidden = (SUBJECT, TITLE, "所管課の票", "相談に同席した人", REASON, "理由の文", "意見の文", *PERSON.values())
        assert not [words for words in hidden if words in page]
    assert all(words in whole for words in ("部分開示", "令和6年6月13日", "10日目"))


def test_a_department_finds_its_own_answer_on_the_page_and_nothing_of_the_decision(case):
    case = documented(case, Found(TITLE))
    first, second = asked(case, DepartmentFactory(name="健康推進課"), DepartmentFactory(name="収納課"))
    answered(first, Found("健康推進課の票"))
    answered(second, Found("収納課の票"))
    notified(case)
    page = whole_page(signed_in(Role.CLERK, second.department), case)
    assert "収納課" in page
    assert not [words for words in ("健康推進課", TITLE, "全部開示") if words in page]


def test_a_department_still_reads_the_days_of_what_it_answered_once_the_request_is_erased(case):
    department = DepartmentFactory(name="健康推進課")
    (referral,) = asked(case, department, question="いつの相談ですか。")
    answered(referral)
    executed(notified(case), paid_on=ON)
    erase_request(closed(again(case)), on=date(2030, 4, 1), actor=SYSTEM)
    page = text(signed_in(Role.CLERK, department), referral.get_absolute_url())
    assert ("（消去済）" in page, case.number in page) == (True, True)


def test_the_page_asks_no_more_for_more_documents_and_results(office):
    asked_for = []
    for number in (1, 3):
        case = documented(received(), *(Found(f"文書{one}", 1, [name_withheld()]) for one in range(number)))
        for row in case.documents.all():
            notified(case, kind=OutcomeKind.PARTIAL, documents=[row])
        office.get(case.get_absolute_url())
        with CaptureQueriesContext(connection) as queries:
            whole_page(office, case)
        asked_for.append(len(queries))
    assert asked_for[0] == asked_for[1]


def test_recipients_are_told_from_the_page_of_a_correction(office):
    case = correction()
    remedied(notified(case, kind=OutcomeKind.ACCEPTED).case)
    typed = {"names": "東京都（見本）\r\n\r\n東京都（見本）"}
    assert office.post(url("list_recipients", case.pk), typed).status_code == 303
    notice = case.recipient_notices.get()
    assert "未通知" in tab(office, case, "course")
    told = {"notified_on": ON.isoformat(), "needless_reason": ""}
    assert office.post(url("tell_recipient", case.pk, notice.pk), told).status_code == 303
    assert "令和6年6月13日に通知" in tab(office, case, "course")


def test_nobody_else_opens_the_pages_of_the_office(case):
    (referral,) = asked(case)
    answered(referral)
    outcome = notified(case)
    for role in (Role.CLERK, Role.AUDITOR):
        with rolled_back(role):
            client = signed_in(role, referral.department)
            for name in ("refer_request", "edit_documents", "decide_request", "withdraw_request", "ask_third_party"):
                assert client.get(url(name, case.pk)).status_code == 403
            for name in ("notify_outcome", "remove_outcome", "revise_outcome", "execute_disclosure", "file_appeal"):
                assert client.get(url(name, case.pk, outcome.pk)).status_code == 403
            for name in ("return_referral", "remove_referral"):
                assert client.get(url(name, referral.pk)).status_code == 403


def test_a_department_has_a_list_that_can_be_taken_along_and_asks_the_same_for_many():
    department, statements_asked = DepartmentFactory(name="健康推進課"), []
    clerk, address = Visitor(person(Role.CLERK, department)), url("referral_list")
    for number in (1, 4):
        for _each in range(number):
            asked(received(), department)
        clerk.get(address)
        statements_asked.append(statements(lambda: clerk.get(address)))
    answered(Referral.objects.order_by("pk").first())
    table = shown(clerk, address)
    assert [row[-1] for row in table[1:]] == ["", "", "", "", "R6.6.13"]
    assert exported(clerk, address, "csv-utf8") == table
    assert statements_asked[0] == statements_asked[1]


def test_what_was_typed_stays_when_the_request_was_withdrawn_meanwhile(office, case):
    withdraw_request(case, withdrawn_on=ON, on=ON, actor=SYSTEM)
    refused = office.post(
        url("decide_request", case.pk), {"kind": "refused", "decided_on": "R6.6.13", "reason": REASON}
    )
    page = refused.content.decode()
    assert (refused.status_code, "現在「取下げ」のため" in page, REASON in page) == (422, True, True)
    assert office.get(url("decide_request", case.pk)).status_code == 409


def test_a_correction_is_not_closed_before_its_recipients_are_looked_for(office):
    case = correction()
    remedied(notified(case, kind=OutcomeKind.ACCEPTED).case)
    closing = {"retention_years": "5"}
    refused = office.post(url("close_request", case.pk), closing)
    assert "提供先を確認していません" in refused.content.decode()
    none = {"names": "", "none_reason": "外部に提供していない業務の記録のため。"}
    assert office.post(url("list_recipients", case.pk), none).status_code == 303
    assert office.post(url("close_request", case.pk), closing).status_code == 303
