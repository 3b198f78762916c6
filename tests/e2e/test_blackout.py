"""写しの作成 in the browser, from the department's upload to the handed-out copy."""

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from disclosures.decisions.services.deciding import notify_outcome
from disclosures.decisions.services.documents import Found
from disclosures.models import Execution
from disclosures.redaction.marks import MM, content_of, marks_of
from nerima_core.files.storage import digest_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, User
from nerima_privacy.home.demo.originals import sample_record
from tests.disclosures.factories import PERSON, received
from tests.disclosures.redaction.records import NAME, a_document, draft, fresh, url, with_original
from tests.disclosures.steps import answered, asked, decided, name_withheld
from tests.e2e import keyboard
from tests.e2e.access import axe_findings
from tests.e2e.filing import field
from tests.e2e.test_request_case import press
from tests.printing.papers import text_of

pytestmark = pytest.mark.sweep
ENLARGED_TOGETHER = """() => {
  const [one, other] = document.activeElement.closest(".rd-pair").querySelectorAll(".rd-pane");
  const isLarge = (pane) => pane.querySelector("img").width > 2.9 * pane.clientWidth;
  const isMoved = (way) => one[way] > 0 && one[way] === other[way];
  return isLarge(one) && isLarge(other) && isMoved("scrollLeft") && isMoved("scrollTop");
}"""


def saving(page, action):
    """Do what sends one request, and wait until its answer is shown."""
    overlay = page.locator("#overlay").element_handle()
    action()
    page.wait_for_function("old => !old.isConnected", arg=overlay)


def key(page, name):
    saving(page, lambda: page.keyboard.press(name))


def black(document):
    return [content_of(one, document.case.key) for one in marks_of(document).filter(state="accepted")]


def test_by_keyboard_alone_from_the_upload_to_the_handed_out_copy(ward, monkeypatch):
    keyboard.take_the_pointer_away(monkeypatch)
    ward.check_each_state(monkeypatch, with_tree=True)
    today = timezone.localdate()
    case = received(today)
    department = Department.objects.filter(name="収納課", assignments__isnull=False).distinct().get()
    (referral,) = asked(case, department, on=today, due_on=today)
    answered(referral, Found("見本：相談記録", 2, [name_withheld("開示請求者以外の個人の氏名・連絡先")]), on=today)
    document = fresh(case.documents.get())

    clerk = ward.window("shuno-tanto")
    clerk.goto(referral.get_absolute_url())
    clerk.get_by_role("link", name="原本を添付").click()
    upload = {"name": "相談記録.pdf", "mimeType": "application/pdf", "buffer": sample_record(PERSON["name"], today)}
    clerk.get_by_label("原本のファイル").set_input_files(upload)
    press(clerk, "添付")
    expect(clerk.get_by_text("原本を添付しました（2ページ）")).to_be_visible()
    clerk.close()
    ward.work()

    office = ward.window("kokai-tanto")
    office.goto(case.get_absolute_url())
    office.get_by_role("link", name="墨塗りを編集").click()
    office.get_by_role("link", name="追加").click()
    field(office, "開示しない部分").fill("今後の対応の方針")
    field(office, "条文・文例").select_option(label="　文例：検討中の内容")
    field(office, "理由").fill("入所の選考の前であるため。")
    press(office, "保存")
    office.get_by_role("group", name="ページの画像").focus()
    office.keyboard.press("t")
    expect(office.locator("#said")).to_contain_text("選択中：")
    office.keyboard.press("Shift+ArrowRight")
    key(office, "Enter")
    assert [len(one.text) for one in black(document)] == [2]
    key(office, "Control+z")
    assert black(document) == []
    for name in ["n", *["Control+ArrowDown"] * 8, *["Control+Shift+ArrowRight"] * 4, *["Shift+ArrowDown"] * 4]:
        office.keyboard.press(name)
    key(office, "Enter")
    (box,) = black(document)[0].boxes
    assert (round(box.width / MM), round(box.height / MM)) == (70, 10)
    office.keyboard.press("1")
    key(office, "ArrowDown")
    key(office, "Enter")
    office.get_by_role("group", name="ページの画像").focus()
    ward.picture(office, "office-redaction")
    assert axe_findings(office) == []
    for _page in range(2):
        while office.locator(".rd-word.is-suggested").count():
            office.locator(".rd-word[aria-current]").focus()
            key(office, "Enter")
        saving(office, office.get_by_role("button", name="確認済にして次へ").click)
    assert sum(one.text.endswith("次郎") for one in black(document)) == 4
    press(office, "確認を依頼")
    ward.work()
    expect(office.get_by_text("別の職員の確認を待っています")).to_be_visible()

    head = ward.window("kokai-kacho")
    head.goto("/")
    head.get_by_role("link", name=f"{document}の写し").first.click()
    head.get_by_label("1ページの表示倍率").focus()
    head.keyboard.press("End")
    for name in ("Tab", "ArrowRight", "ArrowDown"):
        head.keyboard.press(name)
    head.wait_for_function(ENLARGED_TOGETHER)
    for number in (1, 2):
        head.get_by_label(f"{number}ページを確認しました").check()
        expect(head.get_by_role("img", name=f"写しの{number}ページ")).not_to_have_js_property("naturalWidth", 0)
    press(head, "写しを承認")
    head.close()

    outcome = decided(fresh(document).case, "partial", decided_on=today, on=today)
    notify_outcome(outcome, notified_on=today, on=today, actor=SYSTEM)
    office.goto(case.get_absolute_url())
    office.get_by_role("link", name="方法や日の申出があった", exact=True).click()
    office.get_by_label("電子データの提供", exact=True).check()
    press(office, "申出を登録")
    with office.expect_download() as download:
        office.get_by_role("link", name="写しをダウンロード").click()
    press(office, "電子データの提供を登録")
    ward.settle()
    content, execution = download.value.path().read_bytes(), Execution.objects.get(case=case)
    assert (execution.copy_digest, execution.sheets, text_of(content).strip()) == (digest_of(content), 2, "")


def test_the_pointer_draws_moves_sizes_and_selects(ward):
    document = with_original(a_document(), User.objects.get(username="kokai-tanto"))
    office = ward.window("kokai-tanto")
    office.goto(url("edit_redaction", document))
    keyboard.loaded(office)

    def drag(*points):
        """From one place to another, in points of the page."""
        frame = office.locator("#sheet").bounding_box()
        scale = frame["width"] / float(office.locator("#overlay").get_attribute("viewBox").split()[2])
        start, end = ((frame["x"] + x * scale, frame["y"] + y * scale) for x, y in (points[:2], points[2:]))
        office.mouse.move(*start)
        office.mouse.down()
        office.mouse.move(*end, steps=3)
        saving(office, office.mouse.up)

    def last_box():
        return pytest.approx(tuple(black(document)[-1].boxes[0]), abs=1)

    drag(200, 150, 100, 120)
    assert last_box() == (100, 120, 200, 150)
    drag(150, 130, 150, 130)  # a click selects it
    drag(150, 130, 160, 140)
    assert last_box() == (110, 130, 210, 160)
    drag(210, 160, 250, 180)
    assert last_box() == (110, 130, 250, 180)
    with office.expect_response("**/*.json"):
        office.get_by_role("button", name="文字を選択").click()
    name = content_of(marks_of(document).first(), document.case.key).boxes[0]
    drag(name.left + 3, name.middle[1], name.right - 3, name.middle[1])
    assert NAME in [one.text for one in black(document)]

    office.get_by_text("回転など").click()
    saving(office, office.get_by_role("button", name="右に90度回転").click)
    office.get_by_role("button", name="枠で囲む").click()
    expect(office.locator("#picture")).to_be_visible()
    drag(10, 20, 40, 80)
    height = draft(document).document.originals.get().pages.first().height / 100
    assert last_box() == (20, height - 40, 80, height - 10)
