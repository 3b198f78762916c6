"""The sheet of a change says that it is one, and when the record first began."""

import pytest
from django.utils.html import strip_tags

from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.records.factories import UNDER_THE_ACT, accepted_under_the_act, change_of, draft, the_record
from tests.records.fragments import sheet_fragment

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


@pytest.mark.parametrize("kind", [OUTSOURCING, OUT_OF_PURPOSE, PROVISION], ids=lambda kind: kind.code)
def test_every_change_names_the_first_start(kind):
    period = {"period_from": "", "period_to": "", "continues_from": "令和5年6月1日"}
    record = the_record(accepted_under_the_act(draft(kind, **UNDER_THE_ACT.get(kind.code, {}) | period)))
    assert "当初" not in sheet_fragment(record)
    for day in ("令和5年8月1日", "令和5年10月1日"):
        record = the_record(accepted_under_the_act(change_of(record, continues_from=day, purpose=f"{day}からの目的")))
        assert "（変更　当初の開始　令和5年6月1日）" in strip_tags(sheet_fragment(record))
