"""A form shows the ordinary case on one screen, and the rest when it is asked for, without a script."""

from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.organization.models import Department
from tests.disclosures.factories import received
from tests.disclosures.steps import asked
from tests.e2e.rows import add_row


def test_the_intake_reveals_help_and_rows(ward):
    page = ward.window("kokai-tanto", java_script_enabled=False)
    page.goto(reverse("receive_request"))
    expect(page.get_by_role("button", name="受付", exact=True)).to_be_in_viewport(ratio=1)
    papers = page.get_by_role("combobox", name="書類")
    rare = [
        page.get_by_text("遺族は死者の代理人"),
        page.get_by_text("住民票の写し等も必要"),
        page.get_by_label("作成日").nth(1),
    ]
    expect(papers).to_have_count(1)
    assert [element.is_visible() for element in rare] == [False, False, False]
    page.get_by_text("亡くなった方の情報の請求のとき").click()
    page.get_by_label("受付の方法").select_option("郵送")
    add_row(page, "確認した書類")
    expect(papers).to_have_count(2)
    papers.last.select_option("戸籍謄本")
    assert [element.is_visible() for element in rare] == [True, True, True]


def test_each_document_of_an_answer_reveals_its_own_parts(ward):
    today = timezone.localdate()
    (referral,) = asked(received(today), Department.objects.get(name="健康推進課"), on=today, due_on=today)
    page = ward.window("suishin-tanto", java_script_enabled=False)
    page.goto(reverse("answer_referral", args=[referral.pk]))
    titles = page.get_by_role("textbox", name="文書の件名")
    expect(titles).to_have_count(0)
    page.get_by_label("保有している", exact=True).check()
    expect(titles).to_have_count(1)
    expect(page.get_by_role("button", name="情報公開課に回答")).to_be_in_viewport(ratio=1)
    add_row(page, "文書")
    page.get_by_role("radio", name="ある", exact=True).last.check()
    part = page.get_by_role("textbox", name="開示しない部分")
    expect(part).to_have_attribute("name", "document-2-part-1-part")
    part.fill("氏名")
    page.get_by_role("radio", name="ない", exact=True).last.check()
    expect(part).to_be_visible()  # nothing is sent unseen
