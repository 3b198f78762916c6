"""What people do in the browser, step by step, and the real texts that they type."""

import re

from playwright.sync_api import Locator, Page, expect

from nerima_core.organization.demo import DEMO_PASSWORD
from nerima_core.web.menu import MENU, PAGES
from tests.councils.factories import internal_meeting
from tests.printing.papers import fold, source, text_of

COLLECTION_TITLE = "特別区民税・都民税、軽自動車税および国民健康保険料に関する業務に係る電子計算組織の結合について"
COLLECTION_SHEETS = {  # business: name of its sheet's text in tests/sources
    "特別区民税・都民税に関する業務": "linkage-resident-tax",
    "軽自動車税に関する業務": "linkage-light-vehicle-tax",
    "国民健康保険に関する業務": "linkage-health-insurance",
}
PURPOSE = (
    "滞納者の金融機関への預金調査をオンラインで照会することにより、滞納整理業務の効率化を図る。\n"
    "また、紙や郵送代の経費削減および回答書の入力などの業務量を削減する。"
)
SCHOOL_TITLE = "「指導に関する業務」における目的外利用に関する審議会事前一括承認基準の適用について"
CHOICES = {  # what a linkage is asked for the council's paper
    "回線": "LGWAN",
    "頻度": "毎日",
    "管理の範囲": "未確認",
    "停止時の対応": "紙や郵送で代替",
    "従事者の操作": "閲覧しない",
    "記録の点検": "所管課が毎月",
    "消去の時期": "契約の終了時（バックアップも）",
    "契約の条件": "従事者の誓約書",
}

BOXES = re.compile("[□☑]")  # printed, but lost in the text of the sources


def sign_in(page: Page, username: str) -> None:
    """Through the sign-in page, to the first page."""
    page.goto("/")
    page.get_by_label("利用者名").fill(username)
    page.get_by_label("パスワード").fill(DEMO_PASSWORD)
    page.get_by_role("button", name="ログイン").click()
    expect(page.get_by_role("region", name="要対応")).to_be_visible()


def sign_out(page: Page) -> None:
    """The end of a day."""
    page.get_by_role("button", name="ログアウト").click()
    expect(page.get_by_label("利用者名")).to_be_visible()


def open_from_the_menu(page: Page, label: str) -> None:
    """Through its entry to the page of that name, which then says that it is the present one."""
    menu = page.get_by_role("navigation", name="主なメニュー")
    action = next(action for action, one in PAGES.items() if one.label == label)
    entry = next(entry for entry in MENU if action in entry.all_pages)
    with page.expect_event("domcontentloaded"):
        menu.locator(f"a.entry[title^='{entry.label[:2]}']").click()  # a department's 事故 has no 苦情
    if not menu.locator(".pages").count():  # the entry's only page
        expect(heading(page)).to_contain_text(label)
        return
    line = menu.locator(".pages").get_by_text(PAGES[action].short or label, exact=True)
    if not line.get_attribute("aria-current"):
        if not line.is_visible():
            menu.get_by_text("その他の一覧").click()
        with page.expect_event("domcontentloaded"):
            line.click()
    expect(line).to_have_attribute("aria-current", "page")


def create_proposal(page: Page, title: str) -> None:
    """From the list to an empty file."""
    page.goto("/proposals/")
    page.get_by_role("link", name="案件を作成").click()
    field(page, "件名").fill(title)
    page.get_by_role("button", name="作成して次へ").click()
    expect(heading(page)).to_have_text("記録票の追加")


def add_records(page: Page, kind: str, businesses: list[str]) -> None:
    """From the page 記録票の追加 to the page of questions."""
    page.get_by_label(kind).check()
    for business in businesses:
        page.get_by_label(business).check()
    page.get_by_role("button", name="追加").click()
    page.wait_for_url("**/questions/**")


def choose(page: Page, choices: dict[str, str]) -> None:
    for question, choice in choices.items():
        page.get_by_role("group", name=question).get_by_label(choice, exact=True).check()


def describe_linkage(page: Page, purpose: str, partner: str, start: str) -> None:
    """Answer the page of a linkage, but for its 業務."""
    fill(page, {"電算結合の目的": purpose, "相手方の名称": partner, "相手方の住所": "見本町1-1", "結合年月日": start})
    choose(page, {"クラウドへの保存": "保存しない"})
    fill(page, {"渡す項目": "氏名、住所", "受け取る項目": "口座の有無", "件数・人数": "約20,000人"})
    choose(page, {"病歴・障害など": "含まない", "マイナンバー": "含まない"})
    page.locator("summary", has_text="審議会の資料に記載する事項").click()
    choose(page, CHOICES)


def fill(page: Page, texts: dict[str, str]) -> None:
    """Type into the fields with these labels."""
    for label, text in texts.items():
        unfolded(field(page, label)).fill(text)


def unfolded(target):
    """`target`, after opening the fold that hides it."""
    fold = target.locator("xpath=ancestor::details[not(@open)]/summary")
    target.wait_for(state="attached")
    if fold.count():
        fold.first.click()
    return target


def save(page: Page) -> None:
    """保存, and wait for the word that it was done."""
    page.get_by_role("button", name="保存", exact=True).click()
    expect(page.locator(".messages")).to_contain_text("保存しました")


def mend_purpose(page: Page, text: str) -> None:
    """From the page of a returned linkage through its cell to 承認依頼."""
    page.get_by_role("link", name="編集", exact=True).first.click()
    page.get_by_role("link", name="電算結合の目的").click()
    field(page, "何のために行いますか").fill(text)
    save(page)
    page.get_by_role("button", name="承認依頼").click()
    page.wait_for_url(re.compile(r"/proposals/\d+/$"))


def task_row(page: Page, text: str) -> Locator:
    """The rows of the home's list with this text. Where only a folded line has it, that line is opened."""
    page.wait_for_load_state()
    rows = page.get_by_role("region", name="要対応").get_by_role("listitem").filter(has_text=text)
    folded = page.locator(".later:not([open])").filter(has_text=text)
    if not rows.count() and folded.count():
        folded.first.locator("summary").first.click()
    return rows


def open_waiting(page: Page, title: str) -> None:
    """From the first page to a file that waits there."""
    page.goto("/")
    if not task_row(page, title).count():
        page.get_by_text("他の課などの対応待ち").click()
    page.get_by_role("main").get_by_role("link", name=title).first.click()
    expect(heading(page)).to_have_text(title)


def take_step(page: Page, link: str, button: str = "", texts: dict[str, str] | None = None) -> None:
    """From the file's page through the page of a step and back."""
    page.get_by_role("link", name=link, exact=True).first.click()
    fill(page, texts or {})
    page.get_by_role("button", name=button or link, exact=True).click()
    page.wait_for_url(re.compile(r"/proposals/\d+/$"))


def accept_for_the_council(page: Page) -> None:
    """From the file's page through the acceptance: every sheet goes by 諮問, as a ward with an internal meeting may."""
    internal_meeting()
    page.get_by_role("link", name="受理", exact=True).click()
    choices = page.get_by_role("radio", name="諮問")
    expect(choices.first).to_be_visible()
    for choice in choices.all():
        choice.check()
    page.get_by_role("button", name="受理", exact=True).click()
    page.wait_for_url(re.compile(r"/proposals/\d+/$"))


def field(page: Page, label: str):
    """The input of that label, without the words about being needed that follow it."""
    exactly = re.compile(f"^{re.escape(label)}( (必須|任意)| [^ ]+)?$")
    return page.locator("main").get_by_label(exactly)


def heading(page: Page):
    """The page's first heading."""
    return page.locator(".head").get_by_role("heading", level=1)  # the sheets have titles of their own


def state(page: Page):
    """The chip behind the heading."""
    return page.locator(".head .chip").first


def printed(page: Page, record: str) -> str:
    """The folded text of the PDF behind the link 様式をPDF出力 of that record."""
    return fold(text_of(downloaded(page, page.get_by_role("link", name=re.compile(f"様式をPDF出力.*{record}")))))


def downloaded(page: Page, link) -> bytes:
    """The PDF that a link of the page leads to, fetched as the person signed in there."""
    answer = page.request.get(link.get_attribute("href"))
    assert (answer.status, answer.headers["content-type"]) == (200, "application/pdf")
    return answer.body()


def paper(name: str, *corrections: tuple[str, str]) -> str:
    """The folded text of a sheet of January 2022; each correction replaces a first occurrence that must be there."""
    text = fold(source(name))
    for old, new in corrections:
        assert old in text
        text = text.replace(old, new, 1)
    return text
