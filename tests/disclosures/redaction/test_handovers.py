"""Handing over is recorded for each document; sheets, cost and the closing follow from that."""

import json
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.services.closing import NotFinished, close_request, reopen_request
from disclosures.cases.services.entries import remove_row, write
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.execution.handovers import documents_left
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import why_outdated
from disclosures.models import Execution, FeeSchedule
from disclosures.redaction.copies import FitCopy
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.disclosures import letters
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import received, reference
from tests.disclosures.redaction.records import browser, draft, finished, fresh, press, submitted, with_original
from tests.disclosures.redaction.test_copies import approve, disclosed
from tests.disclosures.redaction.test_findings import SHELTER, hide
from tests.disclosures.standing import again, row_of
from tests.disclosures.steps import ON, answered, asked, documented, executed, name_withheld, notified
from tests.files.redaction_engine.test_comparison import given
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = "架空院さんから不要との申出があったため"
PAID = {"method": "copy", "identity_proof": "licence", "payment": "received", "file": ""}
CLOSING = {"retention_years": 5, "on": ON, "actor": SYSTEM}


def requests():
    """One with two originals, each typed as 9 sheets, and a copy of the first; one on paper, which is decided."""
    letters.ward()
    reference(FeeSchedule, sheet_cost=10, payment="窓口")
    section, case = DepartmentFactory(), received()
    maker, checker = person(Role.OFFICE, section), person(Role.OFFICE, section)
    answered(asked(case)[0], *(Found(title, 9, [name_withheld()]) for title in ("相談受付票", "支援経過")))
    first, second = map(fresh, case.documents.all())
    finished(with_original(first, maker, given("1-first")), maker)
    submitted(first, maker)
    approve(first, checker)
    with_original(second, maker, given("1-second"))
    paper = notified(documented(received(), Found("相談票", 3), Found("受付簿", 1), Found("連絡票", 1)))
    return SimpleNamespace(first=first, second=second, maker=maker, checker=checker, paper=paper)


_rows, built = shared(requests)


def opened(client, outcome):
    return client.get(reverse("execute_disclosure", args=[outcome.case_id, outcome.pk]))


def proposed(page):
    form = page.context["form"]
    return [int(key) for key in form["documents"].value()], str(form["sheets"].value()), str(form["fee"].value())


def left(outcome):
    return [one.name for one in documents_left(again(outcome.case))]


def copy_second(built):
    hide(built.second, "避難先")
    finished(built.second, built.maker)
    submitted(built.second, built.maker)
    return approve(built.second, built.checker)


def test_a_copy_that_waits_for_its_check_is_not_its_makers_task_for_a_week(built):
    def task_after(days):
        (group,) = groups(built.maker, ON + timedelta(days), "requests_to_finish")
        return group.rows[0].verb, group.rows[0].is_awaited

    disclosed(built.first)
    hide(built.second, "避難先")
    finished(built.second, built.maker)
    assert task_after(0) == ("写しを作成する", False)
    submitted(built.second, built.maker)
    assert task_after(7) == ("写しの承認の状況を確認する", True)
    assert task_after(8) == ("写しの承認の状況を確認する", False)


def test_a_request_does_not_close_over_a_document_whose_copy_never_left(built):
    outcome, office = disclosed(built.first), browser(built.maker)
    with refused(ValidationError, match="実施する文書を選択"):
        executed(outcome, documents=[])
    page = opened(office, outcome)
    assert proposed(page) == ([built.first.pk], "1", "10")
    both = {"documents": [built.first.pk, built.second.pk], "sheets": "2", "fee": "20"} | PAID
    assert "文書2は交付できません。承認済みの写しがありません" in press(office, page, "を登録", **both).text
    press(office, page, "を登録", **PAID)
    (tasks,) = groups(built.maker, ON, "requests_to_finish")
    assert [one.verb for one in tasks.rows] == ["写しを作成する", "申出のない請求者に連絡する"]
    for days in (0, 400):
        with refused(NotFinished, match="^終了できません。文書2を交付していません"):
            close_request(outcome.case, **CLOSING | {"on": ON + timedelta(days)})
    page = office.get(reverse("close_request", args=[outcome.case_id]))
    assert "文書2を交付しない理由を入力して" in press(office, page, "終了", retention_years="5").text
    press(office, page, "終了", retention_years="5", undelivered_reason=WHY)
    assert (again(outcome.case).status, left(outcome)) == ("closed", [])
    assert WHY in office.get(outcome.case.get_absolute_url(), {"tab": "course"}).text
    assert WHY not in browser(person(Role.AUDITOR)).get(outcome.case.get_absolute_url(), {"tab": "course"}).text
    assert not any(form in whole_database() for form in (WHY, json.dumps(WHY)[1:-1]))
    reopen_request(outcome.case, reason="誤り", actor=SYSTEM)
    assert left(outcome) == ["文書2"]


def test_the_second_execution_takes_only_the_second_copy(built):
    outcome, office = disclosed(built.first), browser(built.maker)
    press(office, opened(office, outcome), "を登録", **PAID)
    copy = copy_second(built)
    page = opened(office, outcome)
    assert proposed(page) == ([built.second.pk], "1", "10")
    assert "相談受付票（1枚、交付済み）" in page.text
    press(office, page, "を登録", sheets="", **PAID)
    first, second = outcome.executions.all()
    assert (first.copies.get().document, second.copies.get()) == (built.first, copy)
    assert (second.sheets, second.copy_digest) == (1, copy.digest)
    assert close_request(outcome.case, **CLOSING).status == "closed"


def test_sheets_and_cost_follow_the_choice_and_nothing_is_charged_twice(built):
    outcome, office = built.paper, browser(built.maker)
    keys = list(outcome.documents.values_list("pk", flat=True))
    page, sent = opened(office, outcome), PAID
    assert proposed(page) == (keys, "5", "50")
    assert "実施する文書を選択して" in press(office, page, "を登録", documents=[], **sent).text
    recounted = press(office, page, "を登録", documents=keys[:1], fee="160", **sent)
    assert (recounted.status_code, proposed(recounted)) == (422, (keys[:1], "3", "140"))  # with 110円 of postage
    for _click in range(2):
        press(office, recounted, "を登録", **sent)
    assert "文書1は交付済みです" in press(office, page, "を登録", **sent).text  # a page that was opened before
    assert proposed(opened(office, outcome)) == (keys[1:], "2", "20")
    for key in keys[1:]:  # alike in all but their document
        press(office, opened(office, outcome), "を登録", documents=[key], sheets="1", fee="10", **sent)
    assert [one.fee for one in outcome.executions.all()] == [140, 10, 10]
    press(office, page, "を登録", is_repeated="on", **sent)
    assert outcome.executions.count() == 4


def test_a_reading_settles_a_document_and_leaves_its_copy_to_be_asked_for(built):
    outcome, office = built.paper, browser(built.maker)
    press(office, opened(office, outcome), "を登録", method="reading", identity_proof="licence", file="")
    reading = outcome.executions.get()
    assert (reading.method, reading.sheets, reading.fee) == ("reading", None, 0)
    assert (left(outcome), proposed(opened(office, outcome))[1:]) == ([], ("5", "50"))
    remove_row(reading, action="remove_execution", reason="誤り", actor=SYSTEM)
    assert left(outcome) == ["文書1", "文書2", "文書3"]
    with refused(DomainError, match="この決定で開示しない文書"):
        executed(outcome, documents=[built.first])


def test_an_execution_of_an_earlier_release_counts_for_all_documents(built):
    row_of(built.paper.case, Execution, outcome=built.paper, method="copy", executed_on=ON)
    assert proposed(opened(browser(built.maker), built.paper)) == ([], "None", "None")
    assert not close_request(built.paper.case, **CLOSING).handovers.exists()


def test_a_disclosure_that_nobody_asked_for_in_time_closes_as_before_and_says_so(built):
    case = built.paper.case
    page = browser(built.maker).get(reverse("close_request", args=[case.pk]))
    assert "文書1、文書2、文書3を交付しない理由" in page.text
    assert page.context["form"]["undelivered_reason"].value().startswith("申出の期限（")
    with refused(NotFinished, match="開示を実施していません"):
        close_request(case, **CLOSING)
    case = close_request(case, **CLOSING | {"on": ON + timedelta(days=60)})
    assert [one.opened("reason") for one in case.handovers.all()] == ["実施の登録がないまま終了"] * 3


def test_a_changed_decision_owes_only_the_documents_that_it_changes(built):
    executed(built.paper, paid_on=ON)
    case = revise_outcome(built.paper, revision="change", revision_reason="誤り", on=ON, actor=SYSTEM).case
    case = documented(again(case), Found("相談票", 3), Found("受付簿", 1, [name_withheld()]), Found("連絡票", 1))
    assert left(notified(case, kind="partial")) == ["文書2"]


def test_the_comparison_stops_a_printed_copy_and_a_copy_that_left_stays_known(built):
    outcome, copy = disclosed(built.first), FitCopy(draft(built.first).copy.digest)
    with rolled_back("marked between the print and the handover"):
        hide(built.second, SHELTER)
        with refused(DomainError, match="文書1の写しが承認されていない"):
            executed(outcome, documents=[built.first])
    executed(outcome, copy, documents=[built.first])
    repeated = executed(outcome, copy, documents=[built.first], is_repeated=True, fee=0)
    remove_row(repeated, action="remove_execution", reason="誤り", actor=SYSTEM)
    hide(built.second, SHELTER)
    assert Notice.objects.filter(text__contains="交付済みの写し（文書1、第1版）", user=built.checker).count() == 1


def test_a_notice_follows_the_copies_or_shows_the_difference(built):
    write(fresh(built.first), SYSTEM, "edit_documents", {"pages": 9}, {})  # typed again after the copy was made
    outcome, office = disclosed(built.first), browser(built.maker)
    letter = letters.drafted(outcome.case, paper_day=ON, outcome=outcome)
    assert "全10枚で100円" in letters.text(letter, "execution")
    with rolled_back("a draft"):
        copy_second(built)
        assert "写しの作成に要する費用" in why_outdated(letter, decrypt_letter(letter))
    letter = letters.issued(letter)
    assert "写しと異なります" not in opened(office, outcome).text
    copy_second(built)
    assert "写しの作成に要する費用" in [one.label for one in LETTERS.changes_since_issue(LETTERS.get(letter.pk))]
    for page in (opened(office, outcome), office.get(letter.get_absolute_url())):
        assert all(words in page.text for words in ("写しと異なります", "全10枚で100円", "全2枚で20円"))
