"""An appeal against a 部分開示, from its receipt to the new disclosure; each visit starts at the home.

`PAPERS=folder` keeps each letter's PDF, and a picture of each desk.
"""

import os
from pathlib import Path

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from disclosures.cases.services.closing import close_request
from disclosures.decisions.services.deciding import Particulars
from disclosures.decisions.services.documents import Found
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import ExecutionPolicy, FeeSchedule, OutcomeKind
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.disclosures.factories import received, reference
from tests.disclosures.letters import drafted, edited
from tests.disclosures.standing import again
from tests.disclosures.steps import answered, asked, decided, executed, name_withheld
from tests.dispatches.desk import TODAY, choose, has_left
from tests.e2e import test_request_case as request
from tests.e2e.filing import field, task_row
from tests.e2e.leading import Walk, follow
from tests.printing.papers import fold, text_of

OPENED, KEPT = "相談員の氏名", "同席した親族の氏名"
CLAIM, GROUNDS = "不開示とされた部分の開示を求める。", "相談員は区の職員であり、氏名を隠す理由がない。"
ANSWER = "いずれも開示請求者以外の個人に関する情報であり、本件処分は適法である。"
REBUTTAL = "相談員は、名札を着けて応対していた。"
SUMMARY = "職務の遂行に係る情報は、不開示情報に当たらない。その余の部分の不開示は妥当である。"


def keep(name, content):
    if folder := os.environ.get("PAPERS"):
        Path(folder, f"appeal-{name}").write_bytes(content())


def picture(page, name):
    keep(f"{name}.png", lambda: page.screenshot(caret="initial"))  # hiding it breaks the CSP


def closed_request():
    case = received(TODAY, person={"name": "見本　あきら"}, values={"wished_method": "copy"})
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answered(referral, Found(request.TITLE, 2, [name_withheld(OPENED), name_withheld(KEPT)]), on=TODAY)
    as_wished = Particulars(is_as_wished=True)
    outcome = decided(again(case), kind=OutcomeKind.PARTIAL, particulars=as_wished, decided_on=TODAY, on=TODAY)
    letter = edited(drafted(again(case), paper_day=TODAY), purpose="健康相談に応じるため（見本）")
    issue_letter(letter, lock=letter.lock, particulars=has_left(letter), on=TODAY, actor=SYSTEM)
    executed(outcome, on=TODAY, fee=0)
    return close_request(case, retention_years=5, on=TODAY, actor=SYSTEM)


@pytest.mark.sweep
@pytest.mark.by_keyboard
def test_a_partly_allowed_appeal_takes_54_screens_and_names_the_opened_part_once(ward):
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付してください。（見本）")
    reference(ExecutionPolicy, first_day=0, last_day=30, opens="9", closes="17", preparation_days=3, postage=110)
    case, letters = closed_request(), []
    choose()
    clerk, head = Walk(ward.window("kokai-tanto")), Walk(ward.window("kokai-kacho"), start="")
    office = clerk.page

    def visit(walk):
        walk.page.goto("/")
        follow(task_row(walk.page, case.number).get_by_role("link").last)

    def visit_wait(words):
        office.goto("/")
        office.locator(".awaited > summary").click()
        awaited = office.locator(".awaited li").filter(has_text=case.number)
        expect(awaited).to_contain_text(words)
        follow(awaited.get_by_role("link"))

    def send(*titles):
        """The papers are written, approved together and issued; the desk then shows the next step."""
        numbers = [f"見本第{len(letters) + position}号" for position in range(1, len(titles) + 1)]
        buttons = ["保存してつぎの書類へ", "2件をまとめて決裁依頼"] if len(titles) > 1 else ["決裁依頼"]
        for title, number, button in zip(titles, numbers, buttons, strict=True):
            field(office, "文書番号").fill(number)
            office.keyboard.press("Tab")
            expect(office.locator("#paper")).to_contain_text(number)
            expect(office.locator("#paper")).to_contain_text(title)
            picture(office, f"{number}-write")
            clerk.next(button)
        visit(head)
        expect(head.page.locator("#paper article")).to_contain_text(numbers)
        picture(head.page, f"{numbers[0]}-approve")
        head.next("2件を決裁" if len(titles) > 1 else "決裁")
        visit(clerk)
        for number in numbers:
            issue(number)

    def issue(number):
        clerk.next("発出してPDFを作成")
        url = reverse("print_letter", args=[case.pk, case.letters.get(number=number).pk])
        expect(office.locator(f"a[href='{url}']:visible").first).to_be_visible()
        letters.append(fold(text_of(pdf := office.request.get(url).body())))
        keep(f"{len(letters)}.pdf", lambda: pdf)
        office.get_by_label("郵送", exact=True).check()
        clerk.next("送付を登録")

    search = office.get_by_role("searchbox").first
    search.fill(case.number)
    search.press("Enter")
    clerk.start(case.number)
    office.get_by_text("事情が変わったとき").click()
    follow(office.get_by_role("link", name="決定に審査請求があった"))
    field(office, "審査請求の趣旨").fill(CLAIM)
    field(office, "審査請求の理由").fill(GROUNDS)
    picture(office, "0-receipt")
    office.get_by_role("radio", name="請求者", exact=True).check()
    clerk.next("審査請求を受け付けた")
    expect(office.locator(".head .chip").first).not_to_have_text("終了")

    expect(office.locator("#appeal")).to_contain_text(GROUNDS)
    office.locator("[name^=text_answer]").fill(ANSWER)
    send("弁明書")
    picture(office, "1-wait")
    clerk.next("反論書が届いた")
    field(office, "反論の要旨").fill(REBUTTAL)
    clerk.next("反論書を受け付けた")
    send("諮問書", "諮問について")

    visit_wait("審査会の答申を待っています")
    picture(office, "2-wait")
    clerk.next("答申が届いた")
    field(office, "答申番号").fill("答申第12号")
    field(office, "答申の結論").select_option(label="一部認容")
    office.get_by_role("group", name=OPENED).get_by_label("開示する", exact=True).check()
    office.get_by_role("group", name=KEPT).get_by_label("不開示のままとする").check()
    field(office, "答申の要旨").fill(SUMMARY)
    picture(office, "3-report")
    clerk.next("答申を登録")
    send("終結")
    picture(office, "4-ruling")
    office.get_by_label("答申のとおり（一部認容）").check()
    clerk.next("裁決の内容を保存")
    send("裁決書", "部分開示")

    visit_wait("待っています")
    picture(office, "7-execution")
    request.hand_out(office)
    assert clerk.loads + head.loads <= 54, [clerk.visited, head.visited]

    defence, consultation, _, _, ruling, notice = letters
    assert all(fold(words) in defence for words in (ANSWER, OPENED, KEPT, "反論書"))
    assert fold(CLAIM) in consultation
    assert all(fold(words) in ruling for words in (OPENED, SUMMARY, REBUTTAL, "取り消す"))
    assert fold(KEPT) in notice
    assert (again(case).status, case.appeals.get().ruling, case.executions.count()) == ("closed", "partly_upheld", 2)
