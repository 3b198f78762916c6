"""Wrong input: 422, what was typed still there, said beside the field and in a summary that leads to it."""

import pytest
from playwright.sync_api import expect

from registry.records.filings.links import question_url
from registry.records.models import Paper
from tests.e2e.drafts import FILLED, collection_draft
from tests.e2e.filing import field, unfolded

BUSINESS = "軽自動車税に関する業務"


def send(page, button):
    """Press the button; the status of the answer."""
    with page.expect_response(lambda answer: answer.request.is_navigation_request()) as answer:
        page.get_by_role("button", name=button, exact=True).click()
    page.wait_for_load_state()
    return answer.value.status


DESCRIPTION = """() => {
    const described = document.activeElement.closest("[aria-describedby]");
    const ids = described?.getAttribute("aria-describedby").split(" ") ?? [];
    return ids.map(id => document.getElementById(id)?.innerText).join(" ");
}"""


def expect_refusal(page, label, message):
    """The summary says it and its link moves the cursor to the field, with which it is read out."""
    expect(page.get_by_role("group", name="入力の誤り")).to_contain_text(message)
    page.get_by_role("group", name="入力の誤り").get_by_role("link", name=label).first.click()
    expect(page.locator(":focus")).to_have_attribute("aria-invalid", "true")
    expect(page.locator(".field.is-error", has=page.locator(":focus")).locator(".err")).to_contain_text(message)
    assert message in page.evaluate(DESCRIPTION)


@pytest.fixture
def editor(ward):
    """The cell of the first day, on a filled sheet of 収納課."""
    draft = collection_draft([BUSINESS], **FILLED)
    page = ward.window("shuno-tanto")
    page.goto(question_url(draft, field="linked_on"))
    return page


def test_a_day_that_is_none_is_refused_and_kept(editor):
    unfolded(editor.locator("#id_linked_on")).fill("令和4年2月30日")
    assert send(editor, "保存") == 422
    expect(editor.locator("#id_linked_on")).to_have_value("令和4年2月30日")
    expect_refusal(editor, "いつからですか", "令和4年2月30日という日はありません")


def test_a_record_of_no_kind_is_refused(ward):
    record = collection_draft([BUSINESS])
    page = ward.window("shuno-tanto")
    page.goto(f"/proposals/{record.proposal_id}/records/new/")
    assert send(page, "追加") == 422
    expect_refusal(page, "記録票の種類", "記録票の種類を選択してください")


def test_a_file_too_large_is_named_before_it_is_sent_and_what_was_typed_stays(ward, tmp_path):
    """Sent, the whole request would be refused, and the text with it."""
    paper = Paper.objects.get(proposal__status="draft", layout_code="paper-linkage")
    attachment = paper.attachments.in_use().first().attachment
    page = ward.window("koseki-tanto")
    page.goto(f"/attachments/{attachment.pk}/edit/")
    field(page, "内容").fill("打った文")
    sent = []
    page.on("request", lambda request: sent.append(request.method))
    large = tmp_path / "構成図.pdf"
    with large.open("wb") as file:
        file.truncate(300 * 1024 * 1024)
    page.locator("input[type=file]").set_input_files(large)
    expect(page.get_by_role("alert")).to_have_text("「構成図.pdf」は大きすぎます（300MB）。50MBまで受け付けます。")
    page.get_by_role("button", name="保存", exact=True).click()
    expect(page.locator("input[type=file]")).to_be_focused()
    expect(field(page, "内容")).to_have_value("打った文")
    assert "POST" not in sent
    empty = tmp_path / "空.pdf"
    empty.touch()
    page.locator("input[type=file]").set_input_files(empty)
    expect(page.get_by_role("alert")).to_have_text("「空.pdf」は空のファイルです。")
    page.locator("input[type=file]").set_input_files([])
    expect(page.get_by_role("alert")).to_have_count(0)
    page.get_by_role("button", name="保存", exact=True).click()
    expect(page.locator(".messages")).to_contain_text("添付資料を保存しました。")
