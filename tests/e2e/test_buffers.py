"""A long text is there again after the window was closed, and gone once its form was taken."""

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from councils.agenda.services.agenda import put_on_agenda
from councils.models import BodyKind, Meeting
from nerima_core.history.write_context import SYSTEM
from nerima_core.signin.models import FormBuffer
from tests.councils.sittings import sitting, told
from tests.e2e.filing import field, heading
from tests.e2e.test_incident_case import SUMMARY, TITLE, day, report
from tests.records.factories import accepted_under_the_act, draft

SAVED = "分に一時保存"


@pytest.fixture
def form(ward):
    """The form of an incident in another browser, after the first was closed in the middle of it."""
    first = ward.window("suishin-tanto")
    first.goto("/incidents/")
    first.get_by_role("link", name="事故を報告").click()
    field(first, "件名").fill(TITLE)
    field(first, "種別").select_option("誤送信")
    return reopened(ward, first, SUMMARY)


def reopened(ward, page, summary, label="内容", username="suishin-tanto"):
    with page.expect_response(lambda answer: summary in (answer.request.post_data or "")):
        field(page, label).fill(summary)
    expect(page.get_by_text(SAVED)).to_be_visible()
    again, address = ward.window(username), page.url
    page.close()
    again.goto(address)
    return again


def test_it_is_put_back_refused_sent_and_then_forgotten(ward, form):
    expect(form.get_by_text("に一時保存した内容があります")).to_be_visible()
    form.get_by_role("button", name="一時保存を復元").click()
    expect(field(form, "内容")).to_have_value(SUMMARY)
    form.get_by_role("button", name="情報公開課に報告").click()
    expect(form.get_by_role("group", name="入力の誤り")).to_be_visible()  # the day is missing
    form.context.add_cookies([{"name": "csrftoken", "value": "a" * 32, "url": ward.address}])  # as a new sign-in does
    field(form, "発生日").fill(day(1))
    field(form, "発覚日").fill(day(1))
    form.locator("[name=actor]").select_option("ward")
    form.get_by_role("button", name="情報公開課に報告").click()
    expect(heading(form)).to_have_text(TITLE)
    ward.settle()
    assert not FormBuffer.objects.exists()


@pytest.mark.sweep
def test_it_is_thrown_away_by_who_does_not_want_it(ward, form):
    form.get_by_role("button", name="一時保存を破棄").click()
    expect(form.get_by_text("一時保存を破棄しました")).to_be_visible()
    expect(field(form, "内容")).to_be_empty()
    assert not FormBuffer.objects.exists()


def test_it_does_not_take_the_place_of_what_somebody_saved_since(ward):
    clerk, office = ward.window("suishin-tanto"), ward.window("kokai-tanto")
    report(clerk, "2")
    clerk.get_by_role("link", name="事故を編集").first.click()
    clerk = reopened(ward, clerk, "担当の書きかけ")
    office.goto(clerk.url)
    field(office, "内容").fill("情報公開課が直した内容")
    office.get_by_role("button", name="保存").click()
    expect(heading(office)).to_have_text(TITLE)
    clerk.reload()
    clerk.get_by_role("button", name="一時保存を復元").click()
    expect(clerk.get_by_text("内容：担当の書きかけ")).to_be_visible()
    expect(field(clerk, "内容")).to_have_value("情報公開課が直した内容")


@pytest.mark.sweep
def test_each_row_comes_back_to_its_place_though_something_else_was_typed_in_between(ward):
    page, where = ward.window("kokai-tanto"), ("請求する個人情報の内容", "kokai-tanto")
    page.goto("/requests/receive/")
    page.get_by_role("combobox", name="書類").first.select_option("運転免許証")
    page = reopened(ward, reopened(ward, page, "はじめの請求", *where), "べつの請求", *where)
    page.get_by_role("button", name="一時保存を復元").nth(1).click()
    expect(field(page, where[0])).to_have_value("はじめの請求")
    expect(page.get_by_role("combobox", name="書類").first.locator("option:checked")).to_have_text("運転免許証")


@pytest.mark.sweep
def test_a_text_is_warned_of_and_offered_again_when_another_button_leaves_its_page(ward):
    term = Meeting.objects.exclude(term__body__kind=BodyKind.MANAGEMENT).latest("held_on").term
    meeting = sitting(members=0, present=30, held_on=timezone.localdate(), term=term)
    item = put_on_agenda(meeting, accepted_under_the_act(draft()), kind="report", actor=SYSTEM)
    told(item.meeting)
    page, warnings = ward.window("shingikai"), []
    page.on("dialog", lambda dialog: (warnings.append(dialog.type), dialog.accept()))

    def type_press_and_restore(opener, name, button):
        page.locator(opener).click()
        page.locator(name).fill("書きかけの文")
        with page.expect_navigation():
            page.locator(button).first.dispatch_event("click")
        ward.settle()
        page.reload()
        page.locator(opener).click()
        page.locator(name).focus()
        page.get_by_role("button", name="一時保存を復元").click()
        expect(page.locator(name)).to_be_visible()
        expect(page.locator(name)).to_have_value("書きかけの文")

    page.goto(reverse("view_agenda", args=[item.meeting_id]))
    type_press_and_restore("summary:has-text('論点を諮問する')", "[name=point]", "[name=item-down]")
    assert warnings == ["beforeunload"]
    page.goto(reverse("run_meeting", args=[item.meeting_id]))
    warnings.clear()
    page.locator("[name=items][type=checkbox]").first.check()
    page.locator("[name=at]").evaluate("box => (box.value = '10:30')")
    type_press_and_restore("#settle summary", "[name=opinion]", "[data-takes]")
    assert warnings == ["beforeunload"]
