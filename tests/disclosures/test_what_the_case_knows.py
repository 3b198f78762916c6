"""A letter says what its request holds: a mended wording, a further extension, the part that it is about."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from disclosures.cases.current_subject import current_subject_text
from disclosures.cases.services.closing import close_request
from disclosures.deadlines.services import corrections, extending
from disclosures.deadlines.terms import NoticeTooLate, WrongExtensionDays
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import Recipient
from disclosures.execution.services.recipients import list_recipients
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services import encrypted_texts
from disclosures.models import LetterKind, OutcomeKind, RequestStatus
from disclosures.statistics.reading import bases_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import RECEIVED_ON, received
from tests.disclosures.letters import LATER, drafted, edited, issued, text, unfilled_labels, ward
from tests.disclosures.pages import desk_form, whole_page
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, correction, decided, documented, remedied
from tests.disclosures.test_law_requests import page
from tests.incidents.pages import signed_in
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

BY, DAY = {"on": LATER, "actor": SYSTEM}, timedelta(days=1)
EVERYTHING, MENDED = "私に関する一切の情報", "令和5年度の私の滞納整理の記録"


def _case():
    ward()
    return received(subject=EVERYTHING)


_rows, case = shared(_case)


def test_the_mended_wording_is_what_is_asked_for_and_the_first_stays_on_record(case):
    office, asked_on = signed_in(Role.OFFICE), RECEIVED_ON + DAY
    row = corrections.ask_request_correction(
        case, text="記録の特定", asked_on=asked_on, due_on=None, sends_later=False, **BY
    )
    url = reverse("settle_request_correction", args=[case.pk, row.pk])
    assert office.post(url, {"corrected_on": asked_on + 6 * DAY, "wording": MENDED}).status_code == 303
    assert office.get(url).context["form"]["wording"].value() == MENDED
    case = again(case)
    assert (case.due_on, case.opened("subject")) == (RECEIVED_ON + 36 * DAY, EVERYTHING)
    assert all(words in whole_page(office, case) for words in (EVERYTHING, MENDED))
    decided(case, OutcomeKind.ABSENT, reason="作成していないため。")
    assert text(drafted(again(case)), "subject") == f"{MENDED}\n（令和6年6月10日の補正後の内容）"
    assert current_subject_text(again(case), asked_on) == EVERYTHING


def extended(case):
    given = {"extended_on": ON, "extension_days": 14, "extension_reason": "確認のため", "sends_later": True}
    extending.extend_request(case, lock=case.lock, **given, **BY)
    return issued(drafted(again(case), LetterKind.EXTENSION, ON))


def once_more(case, day, days):
    given = {"extended_on": day, "days": days, "reason": "文書が見つかったため", "sends_later": True}
    return extending.extend_again(case, lock=again(case).lock, **given, **BY)


def test_a_deadline_is_extended_again_with_a_notice_of_its_own(case):
    first, day = extended(case), date(2024, 7, 10)
    for sends_later in (True, False):
        with refused(DomainError, match="期限の再延長"):
            given = {"extension_days": 30, "extension_reason": "理由", "lock": again(case).lock}
            extending.extend_request(case, extended_on=day, sends_later=sends_later, **given, **BY)
    with refused(WrongExtensionDays, match="合計で30日まで"):
        once_more(case, day, 17)
    with refused(NoticeTooLate, match="延長後の期限"):
        once_more(case, date(2024, 7, 18), 16)
    assert once_more(case, day, 16).due_on == date(2024, 7, 17)
    assert [one.is_extended for one in bases_of(2024)[2024].cases] == [True]
    second = issued(drafted(again(case), LetterKind.EXTENSION, day))
    assert (again(case).due_on, text(second, "first_due")) == (date(2024, 8, 2), "令和6年7月17日")
    assert text(second, "due").startswith(
        "16日間延長し、令和6年8月2日までとします。\n先に通知した延長と合わせて、30日間"
    )
    assert LETTERS.marks([first.pk, second.pk]) == {}


def test_taking_a_further_extension_back_leaves_the_first(case):
    first, office = extended(case), signed_in(Role.OFFICE)
    url = reverse("extend_again", args=[case.pk])
    typed = {"extended_on": ON + DAY, "days": 5, "reason": "追加", "sends_later": "True"}
    assert office.post(url, desk_form(office.get(url))[1] | typed).status_code == 303
    second = issued(drafted(again(case), LetterKind.EXTENSION, ON + DAY))
    case = extending.take_back_extension(case, reason="誤り", actor=SYSTEM)
    assert (case.due_on, case.extension_days, again(case).extension_reason) == (date(2024, 7, 17), 14, "確認のため")
    assert LETTERS.marks([first.pk, second.pk]) == {second.pk: "延長取消済"}


def test_a_decision_on_a_part_says_what_becomes_of_the_rest(case):
    case = documented(case, Found("相談票"), Found("録音"))
    first = decided(case, documents=[case.documents.first()])
    assert "残りの部分は、令和6年7月3日までに決定し" in text(drafted(again(case), outcome=first), "rest")
    last = decided(case, decided_on=ON + DAY, on=LATER)
    assert (
        text(drafted(again(case), outcome=last), "rest")
        == "請求のうち令和6年6月13日に決定した部分は、別の通知書のとおりです。"
    )


def test_a_partial_correction_names_both_parts_and_each_recipient_is_told_what_was_corrected(case):
    case = correction(information="納付の記録")
    decided(case, OutcomeKind.PARTLY_ACCEPTED, reason="電話のメモは、事実と認められるため。")
    notice = drafted(again(case), paper_day=ON)
    assert unfilled_labels(encrypted_texts.decrypt_letter(notice)) == [
        "請求に応じる部分およびその内容",
        "請求に応じない部分",
    ]
    issued(edited(notice, granted="納付日を5月1日に訂正する。", declined="電話のメモ"))
    remedied(again(case), ON + DAY)
    list_recipients(case, recipients=[Recipient("東京都知事"), Recipient("見本市長")], actor=SYSTEM)
    for row in case.recipient_notices.all():
        letter = drafted(again(case), LetterKind.OWN, ON + 2 * DAY, recipient=row)
        said = page(letter)
        assert all(words in said for words in (f"{row.name}　様", "納付の記録", "5月1日に訂正", "令和6年6月14日"))
        assert not any(words in said for words in (TO_FILL, "電話のメモ"))
        issued(letter)
    assert close_request(case, retention_years=5, **BY).status == RequestStatus.CLOSED
