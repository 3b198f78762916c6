"""Text that an earlier release's editor autosaved is shown on the sheet, to its owner alone."""

import json
from datetime import UTC, datetime

import pytest
from cryptography.fernet import Fernet
from django.db import DEFAULT_DB_ALIAS
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import casekeys
from nerima_core.organization.models import Role
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer
from nerima_core.signin.services import tidy
from registry.records import upgrading
from registry.records.filings.links import sheet_url
from registry.records.models import EditBuffer
from registry.records.proposals.services import drafting
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.disclosures.dump import whole_database
from tests.organization.factories import person
from tests.records.factories import LINKAGE_VALUES, add_sheet, draft, the_record
from tests.records.test_filings import press
from tests.visiting import Visitor, words_of
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
TYPED = "打ちかけの<b>目的</b>"
LONG_AGO = datetime(2020, 4, 1, tzinfo=UTC)

_rows, record = shared(lambda: the_record(draft()))


def leave_unsaved(record, kind, **data):
    """Store the row as release 1.0.0 did, upgrade, and return its owner."""
    clerk = person(Role.CLERK, record.proposal.department)
    sent = {name: [value] for name, value in data.items()}
    target = f"{kind.code}:{record.pk}"
    EditBuffer.objects.create(user=clerk, target=target, data=sent, base_lock=record.lock, saved_at=LONG_AGO)
    upgrading.after_migrate(DEFAULT_DB_ALIAS)
    return clerk


def unsaved_lines(page):
    terms = page.root.xpath("//*[@id='unsaved']//dt")
    return {words_of(term): words_of(term.getnext()) for term in terms}


def test_the_sheet_shows_what_differs_until_it_is_discarded(record):
    typed = {"purpose": TYPED, "linked_on": "令和4年13月", "partner_name": LINKAGE_VALUES["partner_name"]}
    clerk = Visitor(leave_unsaved(record, LINKAGE, **typed))
    page = clerk.open(sheet_url(record))
    assert unsaved_lines(page) == {LINKAGE.label_of("purpose"): TYPED, LINKAGE.label_of("linked_on"): "令和4年13月"}
    discarded = press(clerk, page, "一時保存を破棄")
    assert (discarded.url, "未保存" in discarded.response.text) == (page.url, False)
    record.refresh_from_db()
    assert (FormBuffer.objects.exists(), record.purpose) == (False, LINKAGE_VALUES["purpose"])


def test_a_text_stays_while_another_is_copied_into_its_cell(record):
    clerk = leave_unsaved(record, LINKAGE, purpose=TYPED, linkage_form="専用回線")
    drafting.edit_record(record, values={"purpose": TYPED}, lock=record.lock, actor=clerk)
    assert list(unsaved_lines(Visitor(clerk).open(sheet_url(record))).values()) == ["専用回線"]


def test_what_was_typed_on_top_of_it_is_shown_and_discarded_too(record):
    user = leave_unsaved(record, LINKAGE, purpose=TYPED)
    typed = json.dumps({"fields": [{"key": "linkage_form", "label": "結合の形態", "value": "専用回線"}]})
    buffering.keep(user, f"/records/linkage/{record.pk}/edit/#0", "1", typed, at=timezone.now())
    clerk = Visitor(user)
    page = clerk.open(sheet_url(record))
    assert list(unsaved_lines(page).values()) == [TYPED, "専用回線"]
    press(clerk, page, "一時保存を破棄")
    assert not FormBuffer.objects.exists()


def test_a_colleague_neither_sees_nor_discards_it(record):
    leave_unsaved(record, LINKAGE, purpose=TYPED)
    colleague = Visitor(person(Role.CLERK, record.proposal.department))
    assert "打ちかけ" not in colleague.open(sheet_url(record)).response.text
    colleague.client.post(reverse("discard_buffer", args=[LINKAGE, record.pk]))
    assert FormBuffer.objects.exists()


def test_it_is_encrypted_once_the_keys_fit_and_never_expires(record, settings):
    casekeys.bind_ward_keys()
    own_keys = settings.CASE_KEYS
    settings.CASE_KEYS = [Fernet.generate_key().decode()]
    clerk = leave_unsaved(record, LINKAGE, purpose="kakikake")
    assert (EditBuffer.objects.count(), FormBuffer.objects.count()) == (1, 0)
    settings.CASE_KEYS = own_keys
    upgrading.after_migrate(DEFAULT_DB_ALIAS)
    tidy(timezone.now())
    assert (EditBuffer.objects.count(), FormBuffer.objects.get().saved_at) == (0, LONG_AGO)
    assert "kakikake" not in whole_database()
    assert list(unsaved_lines(Visitor(clerk).open(sheet_url(record))).values()) == ["kakikake"]


def test_the_proposal_and_the_other_tabs_lead_to_it_and_rows_are_shown_too(record):
    contract = add_sheet(record.proposal, OUTSOURCING)
    column = contract._meta.get_field("subcontracts").columns[0].name
    clerk = Visitor(leave_unsaved(contract, OUTSOURCING, **{f"subcontracts.{column}": "見本の再委託先"}))
    for url in (record.proposal.get_absolute_url(), sheet_url(record)):
        page = clerk.open(url)
        assert "未保存の入力があります" in page.response.text
        assert sheet_url(contract) in page.root.xpath("//main//a/@href")
    assert list(unsaved_lines(clerk.open(sheet_url(contract))).values()) == ["再委託先：見本の再委託先"]
