"""An empty 市 moves in as docs/first-thirty-minutes.md says and carries a case of each kind, all in its own words."""

import re
from io import BytesIO, StringIO

import pytest
from django.core.management import call_command
from django.db import connections
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook
from playwright.sync_api import expect

from nerima_core.common.wareki import format_date
from tests import migrated
from tests.e2e import city_files, filing
from tests.e2e import test_incident_case as incident
from tests.e2e import test_request_case as request_case
from tests.e2e.conftest import WardOffice
from tests.e2e.databases import connected_to, copy_of
from tests.e2e.filing import downloaded, field, fill, heading
from tests.e2e.serving import served
from tests.e2e.test_batch_print import work
from tests.printing.papers import fold, text_of

pytestmark = pytest.mark.sweep

PASSWORD = "yuki-no-hi-no-tokeidai"
ADDRESS = "札幌市見本町1丁目1番地"
PROPOSAL = "軽自動車税に関する業務に係る電子計算組織の結合について"
# 区 in any sense of a ward: not 区分, 区切り and the like, nor the bare choice among the types of municipality.
FOREIGN = re.compile(r".{0,12}(?:練馬|(?<![地市])区(?![分別切画域間]|\s+市\s)|札幌市市[長役]).{0,12}")
# Hidden text, the choices of a list, what a field holds and what a screen reader is told count as well.
TELL_THE_TEXT = """addEventListener("DOMContentLoaded", () => {
    const named = [...document.querySelectorAll("*")].flatMap((element) =>
        ["aria-label", "title", "alt", "placeholder", "value"].map((name) => element.getAttribute(name) ?? ""));
    window.pageSays(location.pathname, [document.documentElement.textContent, ...named].join("\\n"));
})"""


class City(WardOffice):
    """The served city, which keeps the text of every page and paper that its people see."""

    def __init__(self, *args):
        super().__init__(*args)
        self.texts = []

    def window(self):
        page = super().window(own=True)
        page.context.expose_function("pageSays", lambda place, text: self.texts.append((place, text)))
        page.context.add_init_script(TELL_THE_TEXT)
        return page

    def paper(self, page, link):
        """The folded text of the PDF behind the link of that name."""
        found = page.get_by_role("link", name=link).first
        text = fold(text_of(downloaded(page, found)))
        self.texts.append((found.get_attribute("href"), text))
        return text


@pytest.fixture
def city(django_db_setup, django_db_blocker, profiles, monkeypatch):
    """What the first start and create_admin leave: the layouts and one administrator."""
    monkeypatch.setattr("getpass.getpass", lambda prompt: PASSWORD)
    with django_db_blocker.unblock(), copy_of(migrated.template()) as empty, connected_to(empty):
        call_command("seed_layouts", stdout=StringIO())
        call_command("create_admin", "kanri", "管理者", municipality="札幌市")
        with served() as (address, application):
            office = City(address, profiles, application)
            yield office
            office.close()
    connections.close_all()  # see _served_ward
    assert office.complaints == [], "\n".join(office.complaints)


def test_an_empty_city_moves_in_and_no_page_or_paper_speaks_of_a_ward(city):
    admin = sign_in(city, "kanri", PASSWORD)
    passwords = set_up(city, admin)
    office, secretary, clerk, head = (
        first_sign_in(city, name, passwords[name]) for name in ("joho", "jimu", "zei", "zei-kacho")
    )
    bring_in_the_registers(city, office)
    carry_a_proposal(city, clerk, head, office)
    carry_a_request(city, clerk, office)
    carry_an_incident(city, clerk, office)
    hold_a_meeting(city, secretary)
    read_the_public_pages(city)
    for page in (admin, office):
        page.goto("/")
        open_the_menu(page)

    assert len({place for place, _text in city.texts}) > 100
    assert sorted({(words, place) for place, text in city.texts for words in FOREIGN.findall(text)}) == []


def press(page, role, name):
    """The first link or button whose name begins so, and the page that it leads to."""
    with page.expect_navigation():
        page.get_by_role(role, name=re.compile(rf"^\s*{re.escape(name)}")).first.click()


def today():
    return format_date(timezone.localdate(), "short")


def open_each(page, part, at):
    """Every page that `part` of the page `at` links to. Returns how many."""
    page.goto(at)
    links = part.locator("a[href^='/']").evaluate_all("links => links.map((link) => link.pathname)")
    addresses = [address for address in links if address.endswith("/")]
    for address in addresses:
        assert page.goto(address).ok, address
    return len(addresses)


def open_the_menu(page):
    """Every page of the menu, and their related pages."""
    links, addresses = page.locator("#menu a, .related-pages a"), ["/"]
    for address in addresses:  # grows on the way
        assert page.goto(address).ok, address
        found = links.evaluate_all("links => links.map((link) => link.pathname)")
        addresses.extend(sorted(set(found) - set(addresses)))
    assert len(addresses) > 7


def sign_in(city, username, password):
    page = city.window()
    page.goto("/")
    page.get_by_label("利用者名").fill(username)
    page.get_by_label("パスワード").fill(password)
    press(page, "button", "ログイン")
    return page


def first_sign_in(city, username, issued):
    """The issued password is good only for choosing one's own."""
    page = sign_in(city, username, issued)
    for name, text in {"old_password": issued, "new_password1": PASSWORD, "new_password2": PASSWORD}.items():
        page.locator(f"[name={name}]").fill(text)
    with page.expect_navigation():
        page.keyboard.press("Enter")
    return page


def confirm_setting(page, title):
    """Of those that 初期設定 lists as 未確認."""
    page.goto("/first-steps/")
    with page.expect_navigation():
        page.get_by_role("link", name=title).click()


def open_master(page, code):
    page.goto(f"{reverse('create_master', args=[code])}?next=/first-steps/")


def open_import(page, code):
    page.goto(reverse("import_register", args=[code]))


def save_reference(page, texts):
    """A form of マスタ管理, which leads back to the first steps."""
    for label, text in texts.items():
        page.get_by_label(label).first.fill(text)
    with page.expect_navigation():
        page.locator("#page-form .btn-p").click()
    assert page.url.endswith("/first-steps/")


def upload(page, files):
    page.get_by_label("取り込むファイル").set_input_files(files)
    press(page, "button", "内容を確認")


def confirm(page, new):
    press(page, "button", f"この内容で取り込む（新規{new}件、")
    expect(page.get_by_text("取込み済")).to_be_visible()


def set_up(city, page):
    """The administrator's steps; gives back the issued passwords by user name."""
    open_import(page, "departments")
    upload(page, city_files.chart())
    confirm(page, 11)
    page.goto("/first-steps/")
    page.get_by_label("担当する課の名称は何ですか").fill("行政情報課")
    duties = ("委託・結合等の記録票", "特定個人情報保護評価", "自己点検・研修", "監査")
    for answer in ("市", "5人以上", "紙や文書管理システム", *duties, "ある（会議もここで管理）"):
        page.get_by_label(answer, exact=True).check()
    expect(page.locator("#outlook")).to_contain_text("メニュー（7項目）")
    press(page, "button", "この内容で開始")
    open_master(page, "municipality")
    save_reference(page, {"所在地": ADDRESS, "電話番号": "011-000-0000", "業務登録番号の形式": "999", "理由": "移行"})
    open_import(page, "users")
    upload(page, city_files.staff())
    confirm(page, 4)

    page.goto("/first-steps/")
    press(page, "link", "初期パスワードを発行")
    field(page, "理由").fill("移行")
    press(page, "button", "発行")
    work(city)
    with page.expect_download() as download:
        page.get_by_role("link", name="結果を開く").click()
    issued = load_workbook(BytesIO(download.value.path().read_bytes())).active.iter_rows(min_row=2, values_only=True)

    confirm_setting(page, "審議会の定め")
    fill(page, {"名称": "札幌市個人情報保護審議会（見本）", "略称": "審議会", "事務局": "行政情報課"})
    for label, choice in {"会議の回の数え方": "年度ごと", "諮問番号の数え方": "通し", "定足数": "委員の過半数"}.items():
        field(page, label).select_option(choice)
    press(page, "button", "登録")
    confirm_setting(page, "事故の公表の基準")
    save_reference(page, {"根拠": "公表基準（見本）"})
    confirm_setting(page, "業務登録の公表の範囲")
    for box in page.locator("[name=activity_fields]").all():
        box.check()
    save_reference(page, {"根拠": "施行条例（見本）"})
    open_master(page, "approval-policy")
    page.locator("[name=mode]").select_option("none")
    save_reference(page, {"理由": "移行"})
    open_master(page, "organ-heads")
    page.get_by_label("実施機関").first.select_option("市長")
    save_reference(page, {"職名": "市長", "氏名": "見本 太郎"})
    return {username: password for _department, _name, username, password in issued}


def bring_in_the_registers(city, page):
    open_import(page, "registry")
    upload(page, city_files.businesses())
    page.get_by_label("登録年月日に設定する値").fill("R5.4.1")
    press(page, "button", "全行に設定")
    choice = page.get_by_label(re.compile("^「保育運営課」の"))
    choice.select_option(choice.get_by_role("option", name="保育課").inner_text())
    press(page, "button", "確定")
    confirm(page, 4)
    press(page, "link", "業務登録の一覧へ")
    expect(page.get_by_role("row").filter(has_text="保育課")).to_have_count(2)
    press(page, "link", city_files.TAX)
    assert city_files.TAX in city.paper(page, "PDF出力")

    open_import(page, "files")
    upload(page, city_files.single_forms())
    page.get_by_label("登録年月日に設定する値").fill("R5.4.1")
    press(page, "button", "全行に設定")
    confirm(page, 2)
    press(page, "link", "個人情報ファイルの一覧へ")
    files = page.url
    press(page, "link", "移行分の一括公表")
    with page.expect_navigation():
        page.get_by_role("button", name="公表").click()
    page.goto(files)
    press(page, "link", next(iter(city_files.FILES)))
    assert "札幌市長" in city.paper(page, "PDF出力")

    page.goto(reverse("import_list"))
    page.get_by_text("ファイルを取り込む", exact=True).click()
    page.locator(".menu-actions").get_by_role("link", name="外部委託").click()
    upload(page, city_files.outsourcings())
    confirm(page, 3)
    page.get_by_role("link", name="の一覧へ").click()
    press(page, "link", city_files.WORK)
    assert "見本印刷" in city.paper(page, "PDF出力")

    page.goto("/council/members/")
    page.get_by_text("その他の操作").click()
    press(page, "link", "名簿を取り込む")
    upload(page, city_files.members())
    confirm(page, 3)


def carry_a_proposal(city, clerk, head, office):
    filing.create_proposal(clerk, PROPOSAL)
    filing.add_records(clerk, "電算結合記録票", [city_files.TAX])
    filing.describe_linkage(clerk, "見本の照会のため", "見本情報株式会社", today())
    press(clerk, "button", "記録票を確認")
    press(clerk, "link", PROPOSAL)
    proposal = clerk.url

    press(clerk, "link", "資料を追加")
    clerk.get_by_label("電算結合の資料").check()
    press(clerk, "button", "作成")
    for box in clerk.locator("main textarea[id^=id_text_]:visible").all():
        box.fill(box.input_value() + "見本")
    filing.save(clerk)
    clerk.goto(proposal)
    assert "【市が講じる保護措置】" in city.paper(clerk, re.compile("^PDF出力"))

    filing.take_step(clerk, "承認依頼")
    filing.open_waiting(head, PROPOSAL)
    filing.take_step(head, "承認")
    filing.open_waiting(office, PROPOSAL)
    press(office, "link", "受理")
    office.get_by_role("radio", name="報告").check()
    press(office, "button", "受理")
    assert "見本情報株式会社" in city.paper(office, "様式をPDF出力")


def carry_a_request(city, clerk, office):
    address, title = request_case.receive(office, residence="市民", address="見本町9丁目9番地")
    field(office, "照会する課1").select_option("市民税課")
    request_case.press(office, "照会")
    ground = "法第78条第1項第2号（開示請求者以外の個人に関する情報）"
    reason = "ほかの個人を識別できるため"
    request_case.answer(clerk, title, is_held=True, ground=ground, reason=reason, office="行政情報課")
    office.reload()
    request_case.decide_and_notify(office)
    assert "札幌市長見本太郎" in city.paper(office, "PDF")
    office.goto(address)
    request_case.hand_out(office)


def carry_an_incident(city, clerk, office):
    incident.report(clerk, "101")
    incident.take_over(office)
    case = office.url
    incident.answer(office, "101")
    law = "個人情報の保護に関する法律第68条第1項"
    for kind, under, words in (
        ("漏えい等報告（速報）", law, "御中札幌市長"),
        ("本人への通知", "", "札幌市長"),
        ("プレスリリース", "", "札幌市プレスリリース"),
        ("審議会への報告", "", "税政部市民税課"),
    ):
        office.goto(case)  # a sent paper leads on to the next step's own page
        incident.draft(office, kind, under, is_first_for_outside=kind == "本人への通知")
        incident.fill_gaps(office, "なし")
        assert words in city.paper(office, "PDF出力"), kind
        incident.issue(office)


def hold_a_meeting(city, page):
    page.goto("/council/meetings/")
    press(page, "link", "会議を登録")
    page.locator("#id_body").select_option(label="札幌市個人情報保護審議会（見本）")
    fill(page, {"開催日": today(), "開会の時刻": "午前10時", "場所": "本庁舎 会議室"})
    press(page, "button", "登録")
    with page.expect_navigation():
        page.get_by_role("button", name=PROPOSAL).click()
    expect(heading(page)).to_contain_text("第1回")
    page.locator("summary", has_text="その他の操作").click()
    assert "札幌市個人情報保護審議会" in city.paper(page, "開催通知をPDF出力")

    packet = city.paper(page, "現在の内容を確認")
    assert all(words in packet for words in ("次第", PROPOSAL, "【市が講じる保護措置】"))

    press(page, "button", "全員出席で開会")
    expect(page.locator(".messages")).to_contain_text("3人を出席としました。")
    page.locator("select[name=result]").select_option("reported")
    press(page, "button", "結果を記録")
    expect(page.get_by_text("結果を記録しました。")).to_be_visible()
    page.get_by_label("閉会の時刻").fill("11:00")
    page.get_by_label("傍聴人の数").fill("0")
    press(page, "button", "閉会して会議要録を作成")

    page.get_by_label("発言の追加：閉会").fill("（会長）本日の審議会はこれで終了いたします。")
    press(page, "button", "確認依頼")
    press(page, "button", "確定")
    expect(page.get_by_label("市側の出席者")).to_be_visible()
    press(page, "button", "確定")
    press(page, "button", "公開")
    minutes = city.paper(page, "PDF出力")
    assert all(words in minutes for words in ("午前10時から11時まで", "本日の審議会はこれで終了いたします。"))


def read_the_public_pages(city):
    page = city.window()
    assert open_each(page, page.locator("body"), at="/public/")
    shown = "".join(text for place, text in city.texts if place.startswith("/public/"))
    assert all(words in shown for words in (ADDRESS, city_files.TAX, *city_files.FILES))
