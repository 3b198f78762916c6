"""An appeal against a 部分開示, from its receipt to the new disclosure; each visit starts at the home.

`PAPERS=folder` keeps each letter's PDF, and a picture of each desk.
"""

import os
from pathlib import Path

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from disclosures.decisions.services.documents import Found
from disclosures.models import FeeSchedule
from organization.models import Department
from tests.disclosures.factories import received, reference
from tests.disclosures.standing import again
from tests.disclosures.steps import answered, asked, name_withheld
from tests.dispatches.desk import TODAY, choose
from tests.e2e import test_request_case as request
from tests.e2e.filing import field, task_row
from tests.e2e.leading import Walk, follow
from tests.printing.papers import fold, text_of

OPENED, KEPT = "相談員の氏名", "同席した親族の氏名"
CLAIM, GROUNDS = "不開示とされた部分の開示を求める。", "相談員は区の職員であり、氏名を隠す理由がない。"
ANSWER = "いずれも開示請求者以外の個人に関する情報であり、本件処分は適法である。"
SUMMARY = "職務の遂行に係る情報は、不開示情報に当たらない。その余の部分の不開示は妥当である。"


def keep(name, content):
    if folder := os.environ.get("PAPERS"):
        Path(folder, f"appeal-{name}").write_bytes(content())


def picture(page, name):
    keep(f"{name}.png", lambda: page.screenshot(caret="initial"))  # hiding it breaks the CSP


def closed_request(ward):
    case = received(TODAY, person={"name": "見本　あきら"}, values={"wished_method": "copy"})
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answered(referral, Found(request.TITLE, 2, [name_withheld(OPENED), name_withheld(KEPT)]), on=TODAY)
    page = ward.window("kokai-tanto")
    page.goto(case.get_absolute_url())
    request.decide_and_notify(page)
    request.hand_out(page)
    page.close()
    return case


@pytest.mark.main_flow
def test_a_partly_allowed_appeal_takes_32_pages_and_names_the_opened_part_once(ward):
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付してください。（見本）")
    case, letters = closed_request(ward), []
    choose()
    clerk, head = Walk(ward.window("kokai-tanto")), Walk(ward.window("kokai-kacho"), start="")
    office = clerk.page

    def visit(walk):
        walk.page.goto("/")
        follow(task_row(walk.page, case.number).get_by_role("link").last)

    def send(title):
        """Written, approved and issued; the desk then shows the next step."""
        number = f"見本第{len(letters) + 1}号"
        field(office, "文書番号").fill(number)
        office.keyboard.press("Tab")
        expect(office.locator("#paper")).to_contain_text(number)
        expect(office.locator("#paper")).to_contain_text(title)
        picture(office, f"{len(letters) + 1}-write")
        clerk.next("決裁依頼")
        visit(head)
        picture(head.page, f"{len(letters) + 1}-approve")
        head.next("決裁")
        visit(clerk)
        clerk.next("発出")
        url = reverse("print_letter", args=[case.pk, case.letters.get(number=number).pk])
        expect(office.locator(f"a[href='{url}']:visible").first).to_be_visible()
        letters.append(fold(text_of(pdf := office.request.get(url).body())))
        keep(f"{len(letters)}.pdf", lambda: pdf)

    search = office.get_by_role("searchbox").first
    search.fill(case.number)
    search.press("Enter")
    clerk.start(case.number)
    office.get_by_text("事情が変わったとき").click()
    follow(office.get_by_role("link", name="決定に審査請求があった"))
    field(office, "審査請求の趣旨").fill(CLAIM)
    field(office, "審査請求の理由").fill(GROUNDS)
    picture(office, "0-receipt")
    clerk.next("保存")
    expect(office.locator(".head .chip").first).not_to_have_text("終了")

    expect(office.locator("#appeal")).to_contain_text(GROUNDS)
    office.locator("[name^=text_answer]").fill(ANSWER)
    send("弁明書")
    send("諮問")
    send("諮問")

    visit(clerk)
    office.get_by_role("group", name=OPENED).get_by_label("開示する", exact=True).check()
    field(office, "答申の要旨").fill(SUMMARY)
    picture(office, "3-report")
    clerk.next("保存")
    send("終結")
    picture(office, "4-ruling")
    clerk.next("保存")
    send("裁決書")
    send("部分開示")

    visit(clerk)
    picture(office, "7-execution")
    request.hand_out(office)
    assert clerk.loads + head.loads <= 32, [clerk.visited, head.visited]

    defence, consultation, _, _, ruling, notice = letters
    assert all(fold(words) in defence for words in (ANSWER, OPENED, KEPT, "反論書"))
    assert fold(CLAIM) in consultation
    assert all(fold(words) in ruling for words in (OPENED, SUMMARY, "取り消す"))
    assert fold(KEPT) in notice
    assert (again(case).status, case.appeals.get().ruling, case.executions.count()) == ("closed", "partly_upheld", 2)
