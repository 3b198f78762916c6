"""A reason is read until its request is erased, and by nobody afterwards; what was stored in clear is named."""

from contextlib import contextmanager
from datetime import date

import pytest
from django.urls import reverse

from disclosures.cases.services.entries import enter
from disclosures.cases.services.erasing import erase_request
from disclosures.cases.sheets import erasure
from disclosures.deadlines.services.extending import extend_request
from disclosures.models import DisclosureRequest, Look, Outcome, OutcomeKind, RecipientNotice
from disclosures.models.requests import AboutRequest
from disclosures.redaction.services.originals import attach_original
from disclosures.requesters.services.people import look_at_requester
from nerima_core.history import bulk, encrypted_texts, verification
from nerima_core.history.links import Link
from nerima_core.history.sealed import STAND_IN
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.models import IndexedChange
from oversight.audits.trail import evidence, indexing
from tests.audits.change_search import listed
from tests.disclosures import steps
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import received
from tests.disclosures.redaction import records
from tests.disclosures.standing import again, closed, decided, row_of
from tests.ending import end_transaction
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory

pytestmark = pytest.mark.django_db
TRACE = "見本沢千鶴"  # whom the request does not record, so the guard cannot refuse it


def erased(case):
    end_transaction()
    case = erase_request(again(case), on=date(2031, 4, 1), actor=SYSTEM)
    end_transaction()
    return again(case)


def extended(case):
    given = {"extended_on": steps.ON, "extension_reason": f"{TRACE}の記録が多いため", "on": steps.ON}
    return extend_request(case, lock=case.lock, extension_days=30, sends_later=False, actor=SYSTEM, **given)


def recorded(auditor, row):
    return auditor.get(reverse("recorded_changes", args=[row._meta.label_lower, row.pk])).text


@pytest.mark.both_engines
def test_the_reason_for_removing_an_original_is_read_until_the_erasure():
    document, auditor = records.a_document(), signed_in(Role.AUDITOR)
    original = attach_original(document, name="見本.pdf", content=records.record(), actor=SYSTEM)
    address = records.url("remove_original", document, original.pk)
    assert signed_in(Role.OFFICE).post(address, {"reason": f"{TRACE}の記録を誤って添付"}).status_code == 303
    end_transaction()

    def readable():
        found = listed(auditor.get(reverse("change_list"), {"reason": TRACE}))
        pages = [auditor.get(reverse("change_list"), asked).text for asked in ({}, {"export": "csv-utf8"})]
        assert encrypted_texts.PREFIX not in "".join(pages)
        return [len(found) == 1, *(TRACE in page for page in (*pages, recorded(auditor, original)))]

    assert (readable(), TRACE in whole_database()) == ([True] * 4, False)
    steps.notified(again(document.case), kind=OutcomeKind.REFUSED, reason="見本の理由")
    case = erased(closed(again(document.case)))
    assert (readable(), TRACE in whole_database(), case.erasure.remains) == ([False] * 4, False, "")
    assert original.history.latest().history_change_reason == STAND_IN
    assert list(verification.verify()) == []


def test_a_reason_in_a_column_is_read_like_any_text_and_a_later_save_does_not_change_it():
    case, auditor = extended(received()), signed_in(Role.AUDITOR)
    assert TRACE in signed_in(Role.OFFICE).get(case.get_absolute_url()).text
    case = closed(decided(again(case)))
    assert len(set(case.history.exclude(extension_reason="").values_list("extension_reason"))) == 1
    end_transaction()
    indexing.complete()
    assert (TRACE in recorded(auditor, case), TRACE in whole_database()) == (True, False)
    assert (erased(case).extension_reason, TRACE in recorded(auditor, case)) == (STAND_IN, False)


def test_rows_written_together_have_the_reason_each_under_its_own_key():
    first, second = closed(), closed()
    bulk.save_all_as(list(Outcome.objects.order_by("pk")), SYSTEM, action="load_demo", reason=TRACE)
    erased(first)
    reasons = [case.outcomes.get().history.latest().history_change_reason for case in (first, second)]
    assert (reasons, TRACE in whole_database()) == ([STAND_IN, TRACE], False)


def test_a_second_click_finds_the_row_with_the_same_reason_and_its_link_does_not_leave():
    case, values = received(), {"name": "なし", "needless_reason": TRACE}
    assert [enter(RecipientNotice(case=case), SYSTEM, "list_recipients", values, {})[1] for _ in "12"] == [True, False]
    end_transaction()
    assert evidence.is_withheld(Link.objects.get(table=RecipientNotice.history.model._meta.db_table))


def test_the_ciphertext_of_a_name_does_not_open_as_a_reason():
    case, department = received(), DepartmentFactory()
    pasted = f"{encrypted_texts.PREFIX}{case.key_id}:{case.identity.name}"
    department.save_as(SYSTEM, action="edit_organization", reason=pasted)
    assert department.history.latest().history_change_reason == STAND_IN


@contextmanager
def an_earlier_release():
    with pytest.MonkeyPatch.context() as patched:
        for model, name in ((DisclosureRequest, "text_key"), (AboutRequest, "text_key"), (Look, "sealing_key")):
            patched.setattr(model, name, None)
        yield


@pytest.mark.both_engines
@pytest.mark.parametrize("is_indexed", [True, False])
def test_an_earlier_releases_text_stays_in_the_signed_history_alone_and_the_certificate_names_it(is_indexed):
    with an_earlier_release():
        case = extended(received())
        look_at_requester(case, purpose=f"{TRACE}の件", actor=SYSTEM)
        notice = row_of(case, RecipientNotice, name="東京都", needless_reason=f"{TRACE}が伝えた", is_removed=True)
        notice.save_as(SYSTEM, action="remove_recipient", reason=f"{TRACE}の申出")
        closed(decided(again(case)))
        other = extended(received())
    end_transaction()
    if is_indexed:
        indexing.complete()
    case = erased(case)
    if not is_indexed:
        indexing.complete()
    rows = [model.objects.filter(case=case).values() for model in (Look, RecipientNotice)]
    assert TRACE not in str([*map(list, rows), *DisclosureRequest.objects.filter(pk=case.pk).values()])
    assert [one["record"] for one in IndexedChange.objects.values() if TRACE in str(one)] == [other.pk]
    named = "「延長の理由」「提供先の取消しの理由」「目的」「通知しない理由」は、暗号化の対象となる前に入力されたため"
    assert named in erasure.values(case.erasure)["texts"]
    assert list(verification.verify()) == []
