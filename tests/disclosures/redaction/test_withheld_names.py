"""A withheld name leaves neither in a document's title nor in a copy that nobody has checked."""

from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from lxml import html

from disclosures.appeals.current_decision import DecryptedPart
from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.cases.services.entries import write
from disclosures.decisions.services.deciding import Particulars, Scope, decide_request
from disclosures.execution.services.applications import record_application
from disclosures.execution.services.payments import record_payment
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.drafts import redraft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import validation_errors
from disclosures.models import FeeSchedule, LetterKind, Method, Ruling
from disclosures.redaction.copies import FitCopy
from disclosures.redaction.services import copies
from disclosures.redaction.services.originals import remove_original
from nerima_core.dispatches.services.after_issue import cancel_dispatch, record_sending
from nerima_core.dispatches.services.approvals import submit_paper
from nerima_core.dispatches.services.issuance import IssueDetails as Issue
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures import letters
from tests.disclosures.factories import reference
from tests.disclosures.pages import desk_form
from tests.disclosures.redaction.records import (
    NAME,
    a_document,
    browser,
    draft,
    finished,
    fresh,
    press,
    submitted,
    with_original,
)
from tests.disclosures.redaction.test_copies import a_box, approve, disclosed
from tests.disclosures.steps import ON, REASON, TITLE, decided, executed, name_withheld, notified
from tests.disclosures.test_case_page import BLANKS, SUBMIT
from tests.disclosures.test_law_requests import won
from tests.dispatches import desk as papers
from tests.dispatches.desk import TODAY, dispatch_of
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
TELLING = f"{NAME}さんとの面談記録"
UNCHECKED = "件名に、開示しない情報がないことを確認"


def an_original():
    letters.ward()
    reference(FeeSchedule, sheet_cost=10, payment="窓口")
    section = DepartmentFactory()
    maker, checker = person(Role.OFFICE, section), person(Role.OFFICE, section)
    return SimpleNamespace(document=with_original(a_document(), maker), maker=maker, checker=checker)


_rows, built = shared(an_original)


def entitled(document, title):
    write(fresh(document), SYSTEM, "edit_documents", {}, {"title": title})
    return fresh(document).case


def decision_page(office, case):
    """Open the decision's form, which the request's page lists after the copy."""
    (step,) = [step for step in office.get(case.get_absolute_url()).context["steps"] if step.title == "決定"]
    return office.get(step.button.url)


def title_boxes(page):
    """Return the label of each box by its value. None is ticked."""
    boxes = html.fromstring(page.text).xpath("//input[@name='checked_titles'][not(@checked)]")
    return {box.get("value"): box.getparent().text_content() for box in boxes}


def test_the_officer_confirms_each_title_beside_the_names_of_its_original(built):
    papers.choose()
    papers.office()
    case, office = entitled(built.document, TELLING), browser(built.maker)
    page = decision_page(office, case)
    ((key, label),) = title_boxes(page).items()
    assert f"件名に「{NAME}」" in label
    action, served = desk_form(page)
    typed = served | BLANKS | {"kind": "partial", "number": SUBMIT["number"]}
    assert UNCHECKED in office.post(action, typed).text
    renamed = office.post(action, typed | {"checked_titles": key, "found-documents.title": TITLE})
    assert (UNCHECKED in renamed.text, case.outcomes.count()) == (True, 0)
    ((key, label),) = title_boxes(renamed).items()
    assert (TITLE in label, f"原本にある氏名：{NAME}" in label) == (True, True)
    assert office.post(action, desk_form(renamed)[1] | {"checked_titles": key}).status_code == 303

    entitled(built.document, TELLING)
    letter = redraft_letter(case.letters.get(), actor=SYSTEM)
    with refused(DomainError, match="決定の前提"):
        submit_paper(letter.PAPER_KIND, letter, on=TODAY, actor=built.maker)
    assert len(title_boxes(office.get(case.get_absolute_url()))) == 1


def test_every_decision_that_prints_a_title_beside_something_withheld_asks(built):
    case, office = entitled(built.document, TELLING), browser(built.maker)
    given = {"decided_on": ON, "scope": Scope(), "reason": "理由", "on": ON, "actor": SYSTEM}
    for kind in ("partial", "refused"):
        with refused(ValidationError, match=UNCHECKED):
            decide_request(case, kind=kind, **given)
    with rolled_back("the page of the decision"):
        page = office.get(reverse("decide_request", args=[case.pk]))
        assert UNCHECKED in press(office, page, "決定", kind="partial").text
        press(office, page, "決定", kind="partial", checked_titles=list(title_boxes(page)))
        assert case.outcomes.get().kind == "partial"
    refusal = notified(case, kind="refused", reason="理由", particulars=Particulars(hides_titles=True))
    appeal, held = won(refusal, Ruling.PARTLY_UPHELD), name_withheld()
    with rolled_back("a letter that is drafted before its decision is entered"):
        letter = letters.drafted(fresh(built.document).case, paper_day=TODAY, appeal=appeal)
        assert "件名に開示しない情報がないこと" in str(validation_errors(letter, decrypt_letter(letter)))
    parts = [DecryptedPart(built.document, held.part, held.ground, REASON)]
    with refused(ValidationError, match=UNCHECKED):
        redecide_appeal(appeal, kind="partial", decided_on=TODAY, withheld=parts, on=TODAY, actor=SYSTEM)
    page = office.get(reverse("redecide_appeal", args=[case.pk, appeal.pk]))
    press(office, page, "決定の内容を保存", kind="partial", checked_titles=list(title_boxes(page)))
    assert case.appeals.get().new_kind == "partial"


@pytest.mark.parametrize("title", [TELLING, "架空院さんとの面談記録"])
def test_a_name_that_is_blacked_out_after_the_issue_stops_the_sending(built, title):
    outcome, office = decided(entitled(built.document, title), "partial"), browser(built.maker)
    letter = letters.issued(letters.drafted(outcome.case, paper_day=ON), particulars=Issue(), on=ON)
    sending = {"sent_on": ON, "way": "letter", "on": ON, "actor": SYSTEM}
    with rolled_back("nothing is blacked out yet"):
        record_sending(dispatch_of(letter), **sending)
    finished(built.document, built.maker)
    with refused(DomainError, match="墨塗りした語句.*架空院.*書類の取消し"):
        record_sending(dispatch_of(letter), **sending)
    desk = office.get(outcome.case.get_absolute_url())
    assert "送付を登録" not in desk.text
    own_page = office.get(reverse("record_sending", args=[dispatch_of(letter).pk]))
    assert all(
        "この書類は送付できません" in page.text for page in (desk, own_page, office.get(letter.get_absolute_url()))
    )

    cancel_dispatch(dispatch_of(letter), reason="件名の誤り", on=ON, actor=SYSTEM)
    letter = letters.drafted(fresh(built.document).case, paper_day=ON)
    letters.issued(letters.edited(letter, documents=letters.text(letter, "documents").replace(title, "面談記録")))
    assert outcome.case.outcomes.get().notified_on == ON


def test_the_approver_is_told_of_a_name_in_the_title_that_nobody_has_decided_on(built):
    letter = letters.drafted(decided(entitled(built.document, TELLING), "partial").case, paper_day=ON)
    assert f"墨塗りの候補（{NAME}）" in "".join(warnings_of(letter, decrypt_letter(letter)))


def test_only_the_review_board_reads_a_hidden_name_in_the_papers_of_an_appeal(built):
    def is_stopped(letter):
        return "墨塗りした語句" in str(validation_errors(letter, decrypt_letter(letter)))

    outcome = notified(entitled(built.document, TELLING), kind="partial")
    file_appeal(outcome, filed_on=ON, claim="開示を求める。", on=ON, actor=SYSTEM)
    finished(built.document, built.maker)
    case = fresh(built.document).case
    assert not is_stopped(letters.drafted(case, LetterKind.CONSULTATION, ON))
    defence = letters.drafted(case, LetterKind.DEFENCE, ON)
    assert not is_stopped(defence)
    for text in (f"{NAME}の発言である。", f"「{TELLING}」の記載である。"):
        assert is_stopped(letters.edited(defence, reason=text))


def paid_for_posting(built, amount):
    """Return the decision, whose 9 sheets and postage cost 200円."""
    outcome = disclosed(built.document)
    record_application(
        outcome, method="sending", applied_on=TODAY, postage=110, is_late_excused=True, on=TODAY, actor=SYSTEM
    )
    record_payment(outcome, amount=amount, paid_on=TODAY, seen=0, on=TODAY, actor=SYSTEM)
    return outcome


def test_nothing_is_handed_over_while_a_copy_waits_for_its_check(built):
    document, outcome, office = built.document, paid_for_posting(built, 200), browser(built.maker)
    address = reverse("execute_disclosure", args=[outcome.case_id, outcome.pk])
    finished(document, built.maker)
    with rolled_back("its file is still being made"):
        copies.submit_copy(document, actor=built.maker)
        with refused(DomainError, match="写しが承認されていない"):
            executed(outcome)
    copy = submitted(document, built.maker)
    for change in (
        lambda: None,
        lambda: a_box(document, 3),
        lambda: copies.return_copy(document, digest=copy.digest, reason="漏れ", actor=built.checker),
    ):
        with rolled_back(change):
            change()
            assert address not in office.get(outcome.case.get_absolute_url()).text
            for method in Method.values:
                for upload in (None, FitCopy("0" * 64)):
                    with refused(DomainError, match="文書1の写しが承認されていない"):
                        executed(outcome, upload, method=method, documents=[document])
    assert press(office, office.get(address), "を登録", way="letter", file="").status_code == 422
    with rolled_back("the copy is made on paper after all"):
        remove_original(document, original=document.originals.get().pk, reason="紙で作成", actor=built.maker)
        executed(outcome)
    approve(document, built.checker)
    assert address in office.get(outcome.case.get_absolute_url()).text
    press(office, office.get(address), "を登録", way="letter", file="")
    assert outcome.executions.get().copies.get() == draft(document).copy


def test_money_that_was_received_is_never_the_cost(built):
    outcome, office = paid_for_posting(built, 500), browser(built.maker)
    address = reverse("execute_disclosure", args=[outcome.case_id, outcome.pk])
    with rolled_back("the sheets were not counted"):
        write(fresh(built.document), SYSTEM, "edit_documents", {"pages": None}, {})
        assert "費用を入力してください" in press(office, office.get(address), "を登録", way="letter", file="").text
    page = office.get(address)
    assert "500円を受領済み。300円を還付します" in page.text
    press(office, page, "を登録", way="letter", file="")
    assert outcome.executions.values_list("sheets", "fee").get() == (9, 200)
    assert "300円が、実施に充てられていません" in office.get(outcome.case.get_absolute_url()).text
