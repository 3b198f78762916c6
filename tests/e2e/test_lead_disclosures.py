"""A request at the counter in six visits, each from the home; afterwards nothing kept says who asked."""

import logging

import pytest
from django.core import mail
from playwright.sync_api import expect

from disclosures.decisions.services.documents import Found, Held
from disclosures.models import DisclosureRequest, FeeSchedule
from nerima_core.organization.models import Department
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import SUBJECT, ground, received, reference
from tests.disclosures.steps import answered, asked, name_withheld
from tests.dispatches.desk import TODAY, choose
from tests.e2e import test_request_case as request
from tests.e2e.filing import downloaded, field, heading, task_row
from tests.e2e.leading import Walk, follow
from tests.e2e.test_request_case import PERSON, TITLE, WITHHELD
from tests.printing.papers import fold, text_of
from tests.registry.factories import registered_activity

SECRETS = [*PERSON.values(), SUBJECT, TITLE, WITHHELD]
PURPOSE = "健康相談に応じるため（見本）"
_LETTER = """() => {
  const desk = document.querySelector("#paper");
  const type = Math.round(parseFloat(getComputedStyle(desk.querySelector(".sheet")).fontSize));
  const hidden = desk.scrollHeight - desk.clientHeight + desk.scrollWidth - desk.clientWidth;
  return { type, width: desk.offsetWidth, hidden };
}"""


def first_letter(ward, department):
    """A 部分開示 without JavaScript, whose letter asks for the office's settings."""
    case = received(TODAY, person={"name": "見本　あきら"})
    (referral,) = asked(case, department, on=TODAY, due_on=TODAY)
    answered(referral, Found(TITLE, 2, [name_withheld(WITHHELD)]), on=TODAY)
    page = ward.window("kokai-tanto", java_script_enabled=False)
    page.goto(case.get_absolute_url())
    request.adopt_partial_disclosure(page)
    request.fill_first_letter(page)
    request.press(page, "決裁依頼")
    expect(page.locator("#paper")).to_contain_text(WITHHELD)
    page.close()


@pytest.mark.main_flow
def test_an_ordinary_disclosure_takes_twenty_screens_and_its_letter_one_typed_field(ward, caplog):
    caplog.set_level(logging.INFO)
    choose()
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付してください。（見本）")
    department = Department.objects.get(name="健康推進課")
    registered_activity(department, name="健康相談（見本）", purpose=PURPOSE)
    first_letter(ward, department)

    def visit(walk, button):
        """From the home, by the button of the request's task."""
        walk.page.goto("/")
        follow(task_row(walk.page, number).get_by_role("link", name=button).last)

    walks = clerk, holder, head = [
        Walk(ward.window(name), start)
        for name, start in (("kokai-tanto", "/"), ("suishin-tanto", ""), ("kokai-kacho", ""))
    ]
    office = clerk.page
    clerk.start("請求を受付")
    expect(field(office, "本人の氏名")).to_be_hidden()
    field(office, "請求者の区分").select_option("任意代理人")
    expect(field(office, "本人の氏名")).to_be_visible()
    field(office, "請求者の区分").select_option("本人")
    request.fill_receipt(office)
    field(office, "照会する課").select_option("健康推進課")
    field(office, "求める開示の実施の方法").select_option("写しの交付（窓口）")
    clerk.next("受付")
    address, title = office.url, heading(office).inner_text()
    number = title.split()[0]

    visit(holder, "回答")
    assert not [words for words in PERSON.values() if words in holder.page.content()]
    holder.page.get_by_label("保有している", exact=True).check()
    holder.page.get_by_role("button", name="対象者を表示").click()
    expect(holder.page.get_by_text(PERSON["name"])).to_be_visible()
    request.fill_document(holder.page, TITLE)
    purpose = holder.page.get_by_role("combobox", name="利用目的")
    purpose.select_option(label=purpose.locator("option", has_text="健康相談（見本）").inner_text())
    holder.next("情報公開課に回答")

    office.goto("/")
    clerk.start(title)
    request.choose_result(office)
    field(office, "文書番号").fill("8総第2号")
    office.keyboard.press("Tab")
    expect(office.locator("#paper")).to_contain_text("8総第2号")
    ward.picture(office, "office-request")
    office.get_by_text("事情が変わったとき").click()
    expect(office.get_by_role("link", name="期限までに決定できない")).to_be_visible()
    clerk.next("決裁依頼")

    visit(head, "決裁")
    expect(head.page.locator("#paper")).to_contain_text("8総第2号")
    assert head.page.evaluate(_LETTER) == {"type": 13, "width": 672, "hidden": 0}
    head.next("決裁")
    result = head.page.locator("#step-result")
    expect(result).to_be_focused()  # so it is read out
    expect(result).to_have_css("outline-width", "0px")

    visit(clerk, "発出")
    expect(clerk.primary("発出してPDFを作成")).to_be_in_viewport(ratio=1)
    clerk.next("発出してPDFを作成")
    notice = fold(text_of(downloaded(office, office.get_by_role("link", name="PDFを開いて印刷"))))
    expect(clerk.primary("送付を登録")).to_be_in_viewport(ratio=1)
    request.say_posted(office)
    said = (PERSON["name"], PERSON["address"], TITLE, PURPOSE, "8時30分から", "110円", "全3枚で30円", "審査請求")
    assert [words for words in said if fold(words) not in notice] == []

    office.goto("/")
    expect(task_row(office, number)).to_have_count(0)
    office.locator(".awaited > summary").click()
    clerk.start(title)
    clerk.primary("請求者が来庁した")
    request.hand_out(office)
    assert sum(walk.loads for walk in walks) <= 20, [walk.visited for walk in walks]
    assert ward.window("hoiku-tanto").goto(address).status == 404

    ward.settle()
    case = DisclosureRequest.objects.latest("pk")
    assert (case.status, case.outcomes.get().kind, case.executions.get().fee) == ("closed", "full", 30)
    told = {"database": whole_database(), "logs": caplog.text, "mails": str([one.message() for one in mail.outbox])}
    assert [(place, words) for place, text in told.items() for words in SECRETS if words in text] == []


@pytest.mark.sweep
def test_a_returned_full_disclosure_becomes_a_partial_one_with_nothing_typed_twice(ward):
    choose()
    case = received(TODAY, person={"name": "見本　あきら"})
    answered(*asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY), on=TODAY)
    office, head = ward.window("kokai-tanto"), ward.window("kokai-kacho")
    office.goto(case.get_absolute_url())
    request.choose_result(office)
    request.fill_first_letter(office)
    request.press(office, "決裁依頼")
    head.goto(case.get_absolute_url())
    field(head, "コメント").fill("同席者の氏名は不開示です。")
    follow(head.get_by_role("button", name="差戻し"))

    office.goto("/")
    follow(task_row(office, case.number).get_by_role("link", name="確認").last)
    office.get_by_label("部分開示", exact=True).check()
    office.get_by_role("textbox", name="開示しない部分").fill(WITHHELD)
    office.get_by_role("combobox", name="条文・文例").select_option(label="　文例：他の個人の氏名など")
    office.locator("#found").get_by_role("textbox", name="理由").fill("相談に同席した親族の氏名です。")
    office.keyboard.press("Tab")
    expect(office.locator("#paper")).to_contain_text(WITHHELD)
    expect(office.locator(".htmx-request")).to_have_count(0)
    request.confirm_titles(office)
    request.press(office, "決裁依頼")
    head.goto(case.get_absolute_url())
    request.press(head, "決裁")
    office.goto(case.get_absolute_url())
    request.press(office, "発出してPDFを作成")
    request.say_posted(office)
    notice = fold(text_of(downloaded(office, office.get_by_role("link", name="PDF出力", exact=True))))
    assert [words for words in ("部分開示", "8総第1号", WITHHELD, "8時30分から") if fold(words) not in notice] == []
    assert (case.letters.count(), case.outcomes.count()) == (1, 1)


def test_the_decision_shows_what_it_asks_for_and_a_late_preview_keeps_what_was_typed(ward):
    choose()
    case = received(TODAY)
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answered(referral, Found(TITLE, 2, [Held(WITHHELD, "不開示情報に該当するため。", ground())]), on=TODAY)
    page = ward.window("kokai-tanto")
    page.goto(case.get_absolute_url())
    expect(page.locator("#rows")).to_contain_text("「対象文書と開示しない部分の編集」で記載")
    expect(page.locator("#found [name$=reason]").first).to_be_visible()
    held = []
    page.route(lambda url: "step=" in url, lambda route: held.append(route), times=1)
    page.locator("[name=kind][value=partial]").check()
    expect(page.locator("[name=absent_part]")).to_be_hidden()
    page.get_by_text("一部を保有していないとき").click()
    expect(page.locator("[name=absent_part]")).to_be_visible()
    purpose = page.locator("[name^=text_purpose]")
    purpose.fill("健康相談")
    title = page.locator("[name=checked_titles]")
    title.check()
    purpose.focus()
    held[0].continue_()
    expect(page.locator("#rows")).not_to_contain_text("決定は未選択です")
    expect(title).to_be_checked()
    page.keyboard.type("のため")
    expect(purpose).to_have_value("健康相談のため")
