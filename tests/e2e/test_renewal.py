"""年度更新 of forty contracts, from the home page to their new versions."""

import pytest
from playwright.sync_api import expect

from nerima_core.notices.models import Notice
from registry.records.models import OutsourcingVersion
from tests.e2e.drafts import person
from tests.e2e.filing import state
from tests.e2e.leading import Walk
from tests.records.contracts import NEXT, contract

pytestmark = pytest.mark.sweep
PASTE = """(box, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


def test_forty_contracts_are_renewed_in_five_page_loads(ward):
    department = person("shuno-tanto").assignments_today[0].department
    filled = {"work": "封入", "items": "氏名", "protection": "特記事項", "responsible": "収納課長"}
    records = [
        contract(department, f"見本：納付書の印刷および封入封かん委託（その{number}）", **filled)
        for number in range(1, 43)
    ]
    numbers = [f"見本第{number}号" for number in range(1, 41)]

    clerk = ward.window("shuno-tanto")
    walk = Walk(clerk)
    walk.start("年度更新（収納課）")
    clerk.get_by_label("未選択の契約は").check()
    first = clerk.get_by_label("1行目の新しい契約番号", exact=True)
    first.focus()
    first.evaluate(PASTE, "\n".join(numbers))
    clerk.get_by_label("41行目の扱い").select_option("変更")
    clerk.get_by_label("41行目の変更・終了の理由").fill("複数年の契約にするため")
    clerk.get_by_label("41行目の新しい末日").fill(f"{NEXT.year + 3}-03-31")
    clerk.get_by_label("42行目の扱い").select_option("終了")
    walk.next("承認依頼")
    expect(state(clerk)).to_have_text("課長承認待ち")

    ward.settle()
    head = ward.window("shuno-kacho")
    approval = Walk(head, Notice.objects.get(text__contains="年度更新").url)  # as the head's mail links
    expect(head.get_by_role("heading", name="そのまま更新40件、変更1件、終了1件")).to_be_visible()
    approval.next("承認")
    expect(state(head)).to_have_text("承認済")
    assert walk.loads + approval.loads <= 5

    ward.settle()
    renewed = OutsourcingVersion.objects.as_of(NEXT).filter(replaces__in=records).order_by("replaces")
    assert [record.contract_number for record in renewed] == numbers
