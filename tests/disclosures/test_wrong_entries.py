"""A request that was entered twice, with the wrong kind or day, or with a wrong address."""

from datetime import date, timedelta
from urllib.parse import urlencode

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.parties import Person, edit_address, join_appeal
from disclosures.cases.services.receiving import correct_request_day, strike_out_request
from disclosures.deadlines.services.corrections import ask_request_correction
from disclosures.deadlines.services.extending import extend_request
from disclosures.decisions.services.documents import Found
from disclosures.execution.services.third_parties import ask_third_party
from disclosures.letters.fact_snapshots import changes_of
from disclosures.letters.services import drafts, encrypted_texts
from disclosures.models import DisclosureRequest, LetterKind, Mark, OriginalPage, OutcomeKind, Requester
from disclosures.redaction import storage
from disclosures.requesters.services.people import look_at_requester
from disclosures.statistics.reading import figures_of
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.after_issue import cancel_dispatch
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.files.models import StoredFile
from nerima_core.history import verification
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role, SavedList
from nerima_core.organization.saved_lists import save_list
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer
from oversight.audits.models import IndexedChange
from oversight.audits.trail import indexing
from tests.disclosures import letters
from tests.disclosures.factories import PERSON, RECEIVED_ON, received
from tests.disclosures.redaction import records
from tests.disclosures.standing import again, closed
from tests.disclosures.steps import ON, answered, asked, correction, decided, documented, heard, name_withheld, notified
from tests.dispatches.desk import dispatch_of
from tests.ending import end_transaction
from tests.home.dashboards import groups
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db

WHY = {"reason": "二重に入力したため"}
BY = {"on": letters.LATER, "actor": SYSTEM}


def _office():
    letters.ward()
    return signed_in(Role.OFFICE)


_rows, office = shared(_office)


def edit(office, case, **typed):
    url = reverse("edit_request", args=[case.pk])
    return office.post(url, boxes(office, url) | typed)


def test_a_second_entry_is_struck_out_and_its_number_stays_void(office):
    first, second = received(), received()
    url = reverse("strike_out_request", args=[second.pk])
    assert url in office.get(second.get_absolute_url()).text
    with nothing_written():
        assert "氏名" in office.post(url, {"reason": "見本花子さんの請求と重複"}).context["form"].errors["reason"][0]
    assert office.post(url, WHY).status_code == 303
    assert (list(DisclosureRequest.objects.all()), Requester.objects.get()) == ([first], first.requester)
    assert CaseKey.objects.get(pk=second.key_id).secret is None
    figures = figures_of(2024)[2024]
    assert (figures.requests.total, figures.requesters.total, figures.handled) == (1, 1, 1)
    assert "受付を取り消しました" in office.get(reverse("request_list"), {"q": second.number}).text
    assert received().serial == 3


@pytest.mark.both_engines
def test_all_that_has_not_left_goes_with_it_and_the_trail_still_reads(office):
    first = received()
    case, department = received(same_as=first), DepartmentFactory(name="収納課")
    clerk = person(Role.CLERK, department)
    look_at_requester(case, purpose="確認", actor=SYSTEM)
    answered(*asked(case, department), Found("相談票", 1, [name_withheld()]))
    original = storage.keep(storage.ORIGINAL, case.documents.get(), b"%PDF", SYSTEM)
    decided(case, OutcomeKind.PARTIAL)
    draft = letters.drafted(again(case))
    letter = letters.issued(draft, particulars=IssueDetails(), on=draft.paper_day)
    with refused(DomainError, "通知書等1件"):
        strike_out_request(case, **WHY, **BY)
    cancel_dispatch(dispatch_of(letter), **WHY, **BY)
    strike_out_request(case, **WHY, **BY)
    end_transaction()
    connection.check_constraints()
    original.refresh_from_db()
    assert original.discarded_at
    assert not Dispatch.objects.exists()
    assert again(first).opened("subject")
    assert "受付は取り消されました" in str(list(Notice.objects.filter(user=clerk).values()))
    assert not groups(clerk, ON)
    assert list(verification.verify()) == []
    auditor = signed_in(Role.AUDITOR)
    indexing.complete()
    assert case.number in auditor.get(reverse("change_list"), WHY | {"who": "システム"}).text
    assert IndexedChange.objects.filter(action="strike_out_request").count() > 8
    for register, pk in (("disclosurerequest", case.pk), ("letter", letter.pk)):
        assert "取消済" in auditor.get(reverse("recorded_changes", args=[f"disclosures.{register}", pk])).text
    with refused(DomainError, "別の画面で取り消されています"):
        strike_out_request(case, **WHY, **BY)


def test_a_strike_out_takes_originals_marks_saved_lists_and_unsent_forms(office):
    clerk, case = person(Role.OFFICE), documented(received(), Found("相談票", 1, [name_withheld()]))
    records.finished(records.with_original(records.fresh(case.documents.get()), clerk), clerk)
    assert OriginalPage.objects.exists()
    save_list(clerk, path="/", query=urlencode({"q": PERSON["name"]}), name="条件")
    buffering.keep(clerk, "/requests/receive/", "1", f"name={PERSON['name']}", at=timezone.now())
    assert office.post(reverse("strike_out_request", args=[case.pk]), WHY).status_code == 303
    connection.check_constraints()
    assert [model.objects.count() for model in (OriginalPage, Mark, SavedList, FormBuffer)] == [0] * 4
    assert not StoredFile.objects.filter(discarded_at=None)


def test_an_act_whose_letter_has_not_left_does_not_keep_a_second_entry(office):
    case = received()
    extend_request(
        case, extended_on=ON, extension_reason="確認のため", lock=case.lock, sends_later=True, extension_days=30, **BY
    )
    ask_request_correction(case, text="年度の記載", asked_on=ON, due_on=None, sends_later=True, **BY)
    third = {"document": None, "name": "見本　次郎", "address": "", "due_on": date(2030, 1, 1)}
    ask_third_party(case, **third, asked_on=ON, sends_later=True, **BY)
    strike_out_request(case, **WHY, **BY)
    assert not DisclosureRequest.objects.filter(pk=case.pk).exists()


def test_a_request_stays_once_something_has_left_for_it(office):
    case = received()
    extension = {"extended_on": ON, "extension_reason": "確認のため", "lock": case.lock}
    for words, act in {
        "処理の結果1件": lambda: notified(case),
        "第三者への意見照会1件": lambda: heard(case),
        "期限の延長": lambda: extend_request(case, extension_days=30, sends_later=False, **extension, **BY),
        "終了": lambda: closed(notified(case, kind=OutcomeKind.ABSENT, reason="理由").case),
    }.items():
        with rolled_back(words):
            act()
            with refused(DomainError, words):
                strike_out_request(case, **WHY, **BY)


def test_a_day_before_the_years_end_brings_that_years_number_and_its_deadline(office):
    received(date(2025, 3, 28))
    case = received(date(2025, 4, 2))
    assert edit(office, case, received_on="2025-03-30").status_code == 303
    assert (again(case).number, again(case).due_on) == ("令和6年度第2号", date(2025, 4, 29))
    assert figures_of(2024, 2025).keys() == {2024}
    assert "令和6年度第2号に付け直しました" in office.get(reverse("request_list"), {"q": "R7-1"}).text
    assert received(date(2025, 4, 3)).number == "令和7年度第2号"


def test_the_day_is_corrected_after_the_decision_with_a_reason(office):
    case = notified().case
    url = reverse("correct_request_day", args=[case.pk])
    assert office.post(url, {"received_on": "2024-05-01", "reason": ""}).status_code == 422
    assert office.post(url, {"received_on": "2024-05-01"} | WHY).status_code == 303
    assert again(case).due_on == date(2024, 5, 31)
    for day, words in ((ON + timedelta(1), "その日以前の日"), (date(2023, 3, 31), "制度の異なる日")):
        with refused(ValidationError, words):
            correct_request_day(case, received_on=day, **WHY, **BY)


def test_the_kind_is_corrected_while_nothing_rests_on_it(office):
    correction()
    case = received()
    (referral,) = asked(case, DepartmentFactory(name="収納課"))
    assert "開示を受けた日が必要です" in edit(office, case, kind="correction").text
    assert edit(office, case, kind="correction", disclosed_on="2024-05-20").status_code == 303
    assert again(case).kind == "correction"
    assert edit(office, case, kind="disclosure").status_code == 303
    assert (again(case).kind, again(case).disclosed_on) == ("disclosure", None)
    answered(referral)
    assert "対象文書の登録があるため" in edit(office, case, kind="correction", disclosed_on="2024-05-20").text


def test_a_corrected_address_outdates_the_drafts_to_that_person(office):
    case = received(RECEIVED_ON)
    third = heard(case)
    appellant = Person(name="不服法人", address="旧町1-1")
    appeal = file_appeal(notified(case), filed_on=ON, claim="", appellant=appellant, **BY)
    joined = join_appeal(appeal, person=Person(third), joined_on=ON, opposes=True, **BY)
    named = case.appeal_parties.get(role="appellant")
    for route, row, kind, about in [
        ("edit_third_party_address", third, LetterKind.THIRD_PARTY_TOLD, {}),
        ("edit_party_address", named, LetterKind.DEFENCE, {"party": named}),
        ("edit_party_address", joined, LetterKind.DEFENCE, {"party": joined}),
    ]:
        with rolled_back(row):
            draft, url = letters.drafted(again(case), kind, **about), reverse(route, args=[case.pk, row.pk])
            assert url in office.get(case.get_absolute_url(), {"tab": "course"}).text
            assert office.post(url, {"address": "新町2-2"}).status_code == 303
            assert boxes(office, url)["address"] == "新町2-2"
            draft.refresh_from_db()
            assert "宛先の住所" in [one.label for one in changes_of(draft, encrypted_texts.decrypt_letter(draft))]
            redrafted = drafts.redraft_letter(draft, actor=SYSTEM)
            assert encrypted_texts.decrypt_letter(redrafted)["to_address"] == "新町2-2"
    with refused(DomainError, "請求者を表示"):
        edit_address(case.appeal_parties.get(role="requester"), address="新町2-2", actor=SYSTEM)
