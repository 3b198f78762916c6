"""The audit items that follow from the Act take the place of the samples of earlier releases."""

from datetime import date, timedelta

import pytest

from nerima_core.history.write_context import SYSTEM
from oversight.audits.models import AuditItem
from oversight.audits.services.items import SAMPLE_NOTE, fill_item_registers, replace_sample_items
from oversight.audits.standard_items import standard_items
from tests.audits.factories import HELD_ON, AuditItemFactory, settled

pytestmark = pytest.mark.django_db


def sample(mark="ア"):
    return AuditItemFactory(mark=mark, valid_from=date(2023, 4, 1), source_note=SAMPLE_NOTE)


def test_the_samples_end_after_the_last_audit_that_answered_them():
    old = sample()
    settled()
    items = replace_sample_items(actor=SYSTEM, on=HELD_ON)
    assert list(AuditItem.objects.as_of(HELD_ON)) == [old]
    assert list(AuditItem.objects.as_of(HELD_ON + timedelta(days=1))) == items
    cited = "".join(item.text for item in items if "見本" not in item.source_note)
    assert [number for number in (61, 62, 63, 64, 65, 66, 68, 69, 70, 71, 72, 75) if f"第{number}条" not in cited] == []
    assert replace_sample_items(actor=SYSTEM, on=HELD_ON) == []


def test_items_that_the_office_has_edited_stay():
    sample()
    edited = sample("イ")
    edited.text = "区の手引に沿っている"
    edited.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    assert replace_sample_items(actor=SYSTEM, on=date(2026, 12, 1)) == []


def test_a_stored_standard_item_gets_its_register_unless_the_office_has_edited_it():
    checks, leaks = (
        AuditItemFactory(**item | {"register": ""})
        for item in standard_items()
        if item["register"] in ("self_checks", "leak_reports")
    )
    checks.save_as(SYSTEM, action="edit_reference", reason="台帳を使わないため")
    fill_item_registers(actor=SYSTEM)
    assert dict(AuditItem.objects.values_list("pk", "register")) == {checks.pk: "", leaks.pk: "leak_reports"}
