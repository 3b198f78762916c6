"""Two long cases with approval on. `PAPERS=folder` keeps each paper's PDF, and pictures of the pages of approval."""

import os
from datetime import timedelta
from itertools import count
from pathlib import Path

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from disclosures.models import DisclosureRequest
from incidents.models import Incident
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Department, OrganHead
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.dispatches.desk import TODAY, choose
from tests.e2e import test_request_case as request
from tests.e2e.filing import field, heading
from tests.e2e.leading import Walk, follow, home_link
from tests.e2e.rows import add_row
from tests.e2e.test_incident_case import write_account
from tests.printing.papers import fold, text_of

pytestmark = pytest.mark.sweep
DAY = format_date(TODAY)
CAUSE = "委託先のVPN機器の脆弱性が修正されていなかったため"


class Office:
    """The clerk and the head, each with a window whose page loads are counted."""

    def __init__(self, ward, name):
        choose()
        self.ward, self.name, self.numbers, self.texts = ward, name, count(1), []
        self.clerk, self.head = Walk(ward.window("kokai-tanto")), Walk(ward.window("kokai-kacho"))
        self.page = self.clerk.page

    @property
    def primary(self):
        return self.page.locator("main .btn-p:visible").inner_text().strip()

    def press(self):
        self.clerk.next(self.primary)

    def keep(self, name, content):
        if folder := os.environ.get("PAPERS"):
            Path(folder, f"{self.name}-{name}").write_bytes(content())

    def look(self, page, name):
        self.keep(f"{name}.png", lambda: page.screenshot(caret="initial"))

    def follow_notice(self, walk, username):
        self.ward.settle()
        walk.page.goto(Notice.objects.filter(user__username=username).latest("pk").url)

    def paper(self, fill):
        """From the step's button to the sent paper."""
        number, before = next(self.numbers), (self.clerk.loads, self.head.loads)
        alone = self.page.get_by_role("button", name="この書類のみ決裁依頼")
        is_at_desk = alone.count() or self.primary.endswith("決裁依頼")
        if not is_at_desk:
            self.press()
        field(self.page, "文書番号").fill(f"見本第{number}号")
        fill(self.page)
        for tick in self.page.locator("[name=reread]:visible").all():
            tick.check()
        if alone.count():
            follow(alone)
        else:
            self.clerk.next(self.primary if is_at_desk else "保存して決裁依頼")
        expect(self.page.locator(".messages")).to_contain_text("決裁を依頼しました")
        self.look(self.page, f"{number}-waiting")
        self.follow_notice(self.head, "kokai-kacho")
        expect(self.head.page.locator(".sheet")).to_contain_text(f"見本第{number}号")
        self.look(self.head.page, f"{number}-approve")
        self.head.next("決裁")
        self.follow_notice(self.clerk, "kokai-tanto")
        self.look(self.page, f"{number}-issue")
        online_ways = self.page.locator("[name=means]")
        is_sent_online = online_ways.count() > 0
        if is_sent_online:
            online_ways.first.check()
        self.clerk.next("発出して送付を登録" if is_sent_online else "発出してPDFを作成")
        assert self.clerk.loads - before[0] <= (3 if is_at_desk else 4)
        assert self.head.loads - before[1] in (1, 2)
        self.ward.settle()
        dispatch = Dispatch.objects.latest("pk")
        pdf = self.page.request.get(kinds.of(dispatch).url(dispatch, f"print_{dispatch.kind}")).body()
        self.keep(f"{number}.pdf", lambda: pdf)
        self.texts.append(fold(text_of(pdf)))
        self.look(self.page, f"{number}-issued")
        if not is_sent_online:
            self.page.locator("[name=way]").first.check()
            self.clerk.next("送付を登録")


def fill_letter(page):
    for box in page.locator("main textarea:visible").all():
        box.fill(box.input_value().replace(TO_FILL, "見本") or "見本")
    values = (DAY, format_date(TODAY + timedelta(days=30)), "3", "110円")
    for box, value in zip(page.locator("main [name^=blank_]:visible").all(), values, strict=False):
        box.fill(value)


def test_a_parents_request_to_two_organs_goes_through_a_partly_won_appeal_to_the_new_letter(ward):
    for organ, title in (("区長", "区長"), ("教育委員会", "教育委員会教育長")):
        head = OrganHead(organ=Department.objects.get(name=organ), title=title, name="見本　太郎")
        head.save_as(SYSTEM, action="load_demo")
    office = Office(ward, "request")
    page, walk = office.page, office.clerk

    def letters_until(step):
        while page.locator("main [name=submit_for_approval]").count():
            office.paper(fill_letter)
        expect(page.locator("[aria-current=step] strong").first).to_have_text(step)

    walk.start("請求を受付")
    field(page, "請求者の区分").select_option("法定代理人（未成年者）")
    request.fill_receipt(page)
    field(page, "本人の氏名").fill("見本　みのり")
    add_row(page, "確認した書類")
    page.get_by_role("combobox", name="書類").nth(1).select_option("戸籍謄本")
    page.get_by_role("textbox", name="作成").fill(DAY)
    walk.next("受付")
    address, title = page.url, heading(page).inner_text()
    field(page, "照会する課1").select_option("健康推進課")
    field(page, "照会する課2").select_option("学校教育支援センター")
    walk.next("照会")
    for username, document in (("suishin-tanto", "健康相談票（見本）"), ("shien-tanto", "教育相談の記録（見本）")):
        answer(ward.window(username), title, document)
    page.reload()
    request.adopt_partial_disclosure(page)
    office.paper(fill_letter)
    case = DisclosureRequest.objects.latest("pk")
    assert case.outcomes.get().notified_on is None
    letters_until("請求者の申出を待っています")
    assert case.outcomes.get().notified_on == TODAY

    request.hand_out(page, years="")
    page.goto(reverse("file_appeal", args=[case.pk, case.outcomes.get().pk]))
    field(page, "審査庁").select_option(label="練馬区教育委員会")
    field(page, "審査請求の趣旨").fill("不開示とされた部分の開示を求める。")
    page.get_by_role("radio", name="請求者", exact=True).check()
    office.press()
    letters_until("審査請求人の反論書を待っています")
    walk.next("反論書が届いた")
    office.press()
    letters_until("審査会の答申を待っています")
    walk.next("答申が届いた")
    field(page, "答申の結論").select_option(label="一部認容")
    page.get_by_label("一部を開示する", exact=True).first.check()
    page.locator("[name=opens_0]").fill("相談員の氏名")
    field(page, "答申の要旨").fill("職務の遂行に係る情報は、不開示情報に当たらない。")
    office.press()
    letters_until("裁決")
    page.get_by_label("答申のとおり").check()
    office.press()
    letters_until("請求者の申出を待っています")
    assert "裁決" in office.texts[-1]
    assert "相談員の氏名" in office.texts[-1]
    page.goto(reverse("dispatch_list"))
    expect(page.locator("tbody tr").filter(has_text=case.number)).to_have_count(len(office.texts))
    expect(page.locator("tbody tr").filter(has_text="裁決で取消し・変更")).to_have_count(1)
    office.look(page, "register")
    office.head.page.goto(address)
    office.look(office.head.page, "head")


def answer(page, title, document):
    page.goto("/")
    home_link(page, title, exact=True).click()
    request.press(page, "回答")
    page.get_by_label("保有している", exact=True).check()
    part = "同席した親族の氏名および相談員の氏名"
    reason = "相談に関わった本人以外の個人を識別できるためです。"
    request.fill_document(page, document, part, "　文例：他の個人の氏名など", reason)
    request.press(page, "情報公開課に回答")


def fill_statement(page):
    texts = {
        "cause": CAUSE,
        "finder": "委託先",
        "media": "委託先のサーバー",
        "measures": "委託先の機器の更新を点検する。",
    }
    texts |= {"events": "委託先からの連絡で発覚し、同日から調査を開始した。", "other": "不審な連絡にご注意ください。"}
    for box in page.locator("main textarea:visible").all():
        if (key := box.get_attribute("name").removeprefix("text_")) in texts:
            box.fill(texts[key])
    for box in page.locator("main input[name^=blank_]").all():
        box.fill(box.input_value() or "見本")
    for box in page.locator("[name=measures_due_on]:visible").all():
        box.fill(DAY)
    for choice in page.locator("[name=addressee]").all()[:1]:
        choice.check()


def test_a_contractors_ransomware_case_owes_more_when_its_count_grows(ward):
    office = Office(ward, "incident")
    page, walk = office.page, office.clerk
    walk.start("事故を報告")
    field(page, "件名").fill("委託先のランサムウェア被害（見本）")
    field(page, "報告する課").select_option(label="区民部 収納課")
    field(page, "種別").select_option(index=1)
    field(page, "発生日").fill(DAY)
    field(page, "発覚日").fill(DAY)
    field(page, "内容").fill("納付書の印刷の委託先で、サーバーがランサムウェアに感染した。")
    field(page, "対象の人数").fill("3000")
    field(page, "人数の確度").select_option("exact")
    field(page, "個人情報の項目").fill("氏名、住所、税額")
    for label in ("要配慮個人情報", "特定個人情報", "財産的被害のおそれ"):
        page.get_by_role("group", name=label).locator("[value=no]").check()
    page.get_by_role("group", name="不正の目的のおそれ").get_by_label("あり").check()
    field(page, "発生元").select_option("contractor")
    page.locator("[name=leakage]").select_option("feared")
    walk.next("報告")
    walk.next("この判定で確定")
    office.paper(fill_statement)
    write_account(page, summary="委託先のサーバーが、ランサムウェアに感染しました。", data_items="氏名、住所、税額")
    office.paper(fill_statement)
    walk.next("「直ちに公表」に決定")
    page.get_by_role("link", name="発表せずに公表日を登録").click()
    walk.next("公表日を登録")
    office.paper(fill_statement)  # the 確報, with which the cause becomes known

    incident = Incident.objects.latest("pk")
    page.goto(reverse("edit_incident", args=[incident.pk]))
    field(page, "対象の人数").fill("48213")
    office.press()
    page.locator("[name=tells_public][value=yes]").check()
    for tick in page.locator("[name^=checked_]:visible").all():  # the texts are older than the count
        tick.check()
    walk.next("この内容で確定")
    expect(page.locator("main")).to_contain_text("未通知45,213人")
    office.paper(fill_statement)
    assert "訂正" in office.primary  # of the public page, which still has the first count
    field(page, "訂正の理由").fill("調査で判明したため")
    office.press()
    office.paper(fill_statement)
    assert fold("48,213") in office.texts[-1]
    told = [(one.audience, one.persons) for one in incident.tellings.in_use()]
    assert told == [("state", None), ("persons", 3000), ("state", None), ("persons", 45213), ("state", None)]
    walk.primary("対応を終了")
