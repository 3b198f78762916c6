"""What a new 業務登録 is offered from the sheets that started it."""

import pytest

from registry.records.planning.sheet_values import values_from_sheets
from registry.records.sheets.kinds import OUTSOURCING
from tests.records.factories import add_sheet, draft

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("received", "handled", "offered"),
    [
        ("氏名、口座番号", "氏名、住所\n口座番号", "氏名、住所、口座番号"),
        ("送信する項目と同じ。", "住所、氏名、口座（番号、名義）", "氏名、住所、口座（番号、名義）"),
        ("なし", "氏名（カナ）、住所", "氏名、住所、氏名（カナ）"),
    ],
)
def test_each_item_of_the_sheets_is_offered_once(received, handled, offered):
    proposal = draft(activity_name="新しい業務", provided_items="氏名、住所", received_items=received)
    add_sheet(proposal, OUTSOURCING, activity_name="新しい業務", items=handled)
    assert values_from_sheets(proposal, "新しい業務")["items"] == offered
