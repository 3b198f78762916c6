"""Every text that a request's pages write is encrypted under its key, or refused where it names somebody."""

import re
from contextlib import contextmanager, suppress
from copy import copy
from datetime import date

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import connection, models
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures import urls
from disclosures.cases.services.erasing import erase_request
from disclosures.cases.sheets import erasure
from disclosures.models import (
    AppealEvent,
    AppealParty,
    Application,
    CaseNote,
    Copy,
    DisclosureRequest,
    EndReminder,
    Erasure,
    Handover,
    Look,
    Mark,
    NewWithholding,
    Original,
    OriginalPage,
    Payment,
    RecipientNotice,
    RedactionEdit,
    RequestCorrection,
)
from disclosures.redaction import storage
from disclosures.requesters.services import names
from disclosures.requesters.services.people import edit_requester, look_at_requester
from nerima_core.history.errors import DomainError
from nerima_core.history.models import Trail
from nerima_core.history.sealed import SealedField
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.disposal.models import Disposal, DisposalItem
from tests.disclosures import letters, standing
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON, RECEIVED_ON, received
from tests.disclosures.standing import again, row_of
from tests.disclosures.steps import ON, heard
from tests.disclosures.test_steps_and_states import STEPS, ARequest
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
NAME = PERSON["name"]
# What else these pages write, and why no name stays in it. A table that is not here fails the test.
ELSEWHERE = {
    "disclosures.Requester": "a number; no page has a field for its note",
    "history.CaseKey": "no text",
    "history.Link": "a copy of the history rows",
    "history.RecheckResult": "keys of rows and names of tables",
    "files.KeptPaper": "named by number and kind; the PDF is encrypted under the key",
    "files.StoredFile": "the same",
    "notices.Notice": "names a request by its number",
    "search.SearchDocument": "number and kind",
    "signin.Session": "a form that waits for a sign-in is encrypted, and ends with the session",
    "signin.SharedNote": "digests and counters",
}


def a_full_request():
    """With a row in every table."""
    seed_layouts(SYSTEM)
    found = ARequest()
    case, department = found.case, found.another
    STEPS["answer"][1](found)
    look_at_requester(case, purpose="確認", actor=SYSTEM)
    row_of(case, RequestCorrection, {"text": "日付"}, asked_on=RECEIVED_ON, corrected_on=RECEIVED_ON)
    row_of(case, CaseNote, {"text": "電話"}, kind="call", happened_on=ON)
    row_of(case, RecipientNotice, name="東京都")
    row_of(case, EndReminder, ends_on=ON, step="over", told_on=ON)
    row_of(case, AppealParty, {"name": "参加　四郎"}, appeal=found.appeal, role="participant", joined_on=ON)
    row_of(case, AppealEvent, {"note": "反論"}, appeal=found.appeal, kind="rebuttal", happened_on=ON)
    row_of(case, NewWithholding, {"part": "氏名", "reason": "理由"}, appeal=found.appeal)
    row_of(case, Application, outcome=found.refused, applied_on=ON, method="copy")
    row_of(case, Payment, outcome=found.refused, kind="received", amount=10, paid_on=ON)
    letters.drafted(again(case), outcome=found.refused)
    _blacked_out(again(case))
    row_of(case, Erasure, texts=0, digest="0")
    disposal = Disposal(fiscal_year=2030, department=department, drawn_up_on=ON).save_as(SYSTEM, action="load_demo")
    line = {"kind": "request", "document": case.pk, "title": "開示請求", "finished_on": ON}
    DisposalItem(disposal=disposal, department=department, **line).save_as(SYSTEM, action="load_demo")
    return again(case)


def _blacked_out(case):
    document, user = case.documents.standing().first(), person(Role.OFFICE)
    file = storage.keep(storage.ORIGINAL, document, b"%PDF", SYSTEM)
    original = row_of(case, Original, {"name": "a", "digest": "0"}, document=document, file=file, page_count=1)
    page = row_of(case, OriginalPage, original=original, number=1, width=100, height=100)
    row_of(case, Mark, {"content": "[[[0, 0, 1, 1]]]"}, page=page, state="suggested")
    row_of(case, RedactionEdit, {"changes": "[]"}, document=document, made_at=timezone.now())
    row_of(case, Handover, {"reason": "不要"}, document=document, parts_key=0)
    row_of(case, Copy, document=document, version=1, fingerprint=0, file=file, digest="0", sheets=1, maker=user)


_rows, case = shared(a_full_request)


def tables_of_a_request():
    """Found by their foreign keys, not by asking the guard."""
    found = {DisclosureRequest, DisposalItem}
    tables = [model for model in apps.get_models() if not issubclass(model, Trail)]
    while more := {one for one in tables if any(key.related_model in found for key in one._meta.fields)} - found:
        found |= more
    return found


def test_each_column_and_each_reason_is_encrypted_or_refuses_the_name(case):
    unchecked = set()
    for model in tables_of_a_request() - {Look}:  # whose purpose and reason are encrypted: test_names_in_clear
        row = model.objects.first()
        with refused(ValidationError, match="「理由」に、請求者や第三者の氏名"):
            row.save_as(SYSTEM, action="load_demo", reason=f"{NAME}の依頼")
        for field in model._meta.concrete_fields:
            is_text = isinstance(field, models.CharField | models.TextField | models.JSONField | models.FileField)
            if is_text and not field.choices and not isinstance(field, SealedField):
                changed = copy(row)
                setattr(changed, field.name, NAME)
                with rolled_back(field), suppress(ValidationError):
                    changed.save_as(SYSTEM, action="load_demo")
                    unchecked.add(f"{model.__name__}.{field.name}")
    assert unchecked == {
        "Erasure.digest", "Erasure.items", "Erasure.remains", "Execution.copy_digest", "Letter.layout_code",
        "DisposalItem.kind", "DisposalItem.number", "DisposalItem.title", "DisposalItem.remains",
        "DisposalItem.destroyed_files", "Copy.digest", "Outcome.draft_scope", "DisclosureRequest.earlier_extensions",
    }, "only what no form has a field for"  # fmt: skip


@contextmanager
def tables_written():
    found = set()

    def note(execute, sql, *rest):
        found.update(re.findall(r'^\s*(?:INSERT (?:OR \w+ )?INTO|UPDATE) "?(\w+)', sql))
        return execute(sql, *rest)

    with connection.execute_wrapper(note):
        yield found


def addresses(case):
    """Every page with a form, for each row that it may be about."""
    rows = sorted({pk for model in tables_of_a_request() for pk in model.objects.values_list("pk", flat=True)})
    for route in urls.urlpatterns:
        if hasattr(route.callback, "view_class") and "pk" in (parts := route.pattern.converters):
            first = str(route.pattern).partition("/")[0]
            firsts = getattr(case, first).values_list("pk", flat=True) if first.isalpha() else [case.pk]
            rest = [[row] for row in rows] if len(parts) > 1 else [[]]
            yield from (reverse(route.name, args=[first, *more]) for first in firsts for more in rest)


def test_the_name_in_any_field_of_any_form_reaches_no_table_in_clear(client, case):
    client.force_login(person(Role.OFFICE))
    taken = set()
    with tables_written() as written:
        for address in addresses(case):
            page = client.get(address)
            forms = html.fromstring(page.text).xpath("//main//form[@method='post']") if page.status_code == 200 else []
            for form in forms:
                boxes = form.xpath(".//textarea | .//input[@type='text' and @maxlength]")
                usual = dict(form.form_values()) | {box.name: box.value or "確認のため" for box in boxes}
                for box in boxes:
                    with rolled_back((address, box.name)):
                        answer = client.post(address, usual | {box.name: NAME})
                        assert answer.status_code < 500
                        if answer.status_code == 303:
                            end_transaction()
                            taken.add(box.name)
                            assert "花子" not in whole_database()
    assert {"subject", "reason", "claim"} <= taken
    known = {*tables_of_a_request(), *map(apps.get_model, ELSEWHERE)}
    known |= {model.history.model for model in known if hasattr(model, "history")}
    assert written - {model._meta.db_table for model in known} == set()


def test_a_name_in_the_first_form_is_refused_too():
    with pytest.raises(ValidationError, match="「移送元」に"):
        received(values={"transferred_from": "見本花子の転出元", "transferred_on": RECEIVED_ON})


def test_everybody_of_the_request_is_known_in_any_spelling():
    said = {"name": "髙橋　花子", "kana": "タカハシ　ハナコ", "principal_name": "林実", "principal_address": "同上"}
    case = received(person=said)
    heard(case, answers=False, name="John Smith")
    edit_requester(case, person=PERSON | said | {"name": "山田　花子"}, lock=case.lock, actor=SYSTEM)
    pattern = names.pattern_of(case)
    named = [
        "高橋花子", "高 橋・花\n子", "山田花子", "たかはしはなこ", "ﾀｶﾊｼ ﾊﾅｺ", "たかはしさん", "林　実",
        "ＳＭＩＴＨ，ＪＯＨＮ", "豊玉北9-99-99", "山田宛て", "高橋の様式",
    ]  # fmt: skip
    harmless = ["山田様式", "同上", "林の実態", "練馬区長", "6練総情第12号"]
    assert [text for text in named + harmless if names.names_somebody(pattern, text)] == named


def test_a_name_typed_before_it_was_known_hinders_no_step_and_the_certificate_tells_of_it():
    case = received(values={"transferred_from": "架空太郎の転出元", "transferred_on": RECEIVED_ON})
    case = edit_requester(case, person=PERSON | {"name": "架空　太郎"}, lock=case.lock, actor=SYSTEM)
    case = erase_request(standing.closed(standing.decided(case)), on=date(2031, 4, 1), actor=SYSTEM)
    assert "「移送元」に入力された氏名等は" in erasure.values(case.erasure)["texts"]
    clerk = person(Role.OFFICE)
    with refused(DomainError, "消去済みで"):
        RecipientNotice(case=case, name="架空太郎").save_as(clerk, action="list_recipients")
