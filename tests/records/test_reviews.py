"""審査 on the sheet, and an entry's own page: the same in all three registers."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.signin.models import FormBuffer
from registry.records.proposals.services.steps import return_proposal, withdraw_proposal
from registry.records.sheets.kinds import LINKAGE, kind_of
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.registers import REGISTERS, SOON, Record
from tests.records.test_filings import cell, main_buttons, press
from tests.visiting import Visitor, words_of
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
COMMENT = "対象も記載してください。"
REASON = "急ぎます。"


@pytest.fixture(params=REGISTERS)
def entry(request):
    return request.param()


@pytest.fixture
def office(db):
    return Visitor(person(Role.OFFICE))


def open_comment(reviewer, page, key, **typed):
    (button,) = page.root.xpath(f"//*[@id='cell-{key}']//button[@value='{key}'][starts-with(., 'コメント')]")
    return reviewer.press(page, button, typed)


def commented(reviewer, url, key="purpose", text=COMMENT):
    return press(reviewer, open_comment(reviewer, reviewer.open(url), key), "コメントを保存", comment=text)


def typed_in(page, name):
    return page.root.xpath(f"//textarea[@name='{name}']")[0].text.strip()


def test_a_comment_is_told_by_the_return_mended_in_its_cell_and_seen_in_the_next_review(entry, office):
    entry.hand_in()
    page = commented(office, entry.url("accept"))
    assert COMMENT in cell(page, "purpose")
    assert COMMENT in cell(Visitor(person(Role.OFFICE)).open(page.url), "purpose")
    history = entry.clerk.open(entry.page_url).root.xpath("//a[contains(., '変更履歴')]/@href")[0]
    assert not [url for url in (entry.page_url, history) if COMMENT in entry.clerk.open(url).response.text]

    press(office, page, "差戻し")
    sheet = entry.clerk.open(entry.url("check"))
    assert (main_buttons(sheet), COMMENT in cell(sheet, "purpose")) == (["コメントに対応（残り1件）"], True)
    press(entry.clerk, sheet, "修正を保存", purpose="滞納者への別の目的")

    entry.hand_in()
    again = office.open(entry.url("accept"))
    assert [
        words for words in ("差戻し時：別の目的", "変更前：", "対応済") if words not in cell(again, "purpose")
    ] == []
    press(office, again, entry.accept_label)
    assert entry.state() in ("notified", "registered")


@pytest.mark.parametrize("step", ["approve", "accept"])
def test_a_comment_on_a_filing_that_goes_on_is_in_the_department_s_notice_and_on_the_page(entry, office, step):
    entry.hand_in(to_head=step == "approve")
    reviewer = office if step == "accept" else Visitor(person(Role.HEAD, entry.department))
    clerk = person(Role.CLERK, entry.department)
    page = commented(reviewer, entry.url(step), text=f"{COMMENT}\n{REASON}")
    press(reviewer, page, entry.accept_label if step == "accept" else "承認")

    notice = Notice.objects.get(user=clerk, text__contains="コメント")
    assert notice.text.splitlines()[0].endswith(("受理されました。", "提出しました。", "日"))
    for url in (reverse("notice_list"), notice.url):
        shown = entry.clerk.open(url).response.text
        assert (COMMENT in shown, REASON in shown) == (True, True)
    assert COMMENT not in Visitor(person(Role.CLERK)).client.get(notice.url).text
    assert [words in notice.mail_text for words in ("コメントがあります", COMMENT, REASON)] == [True, False, False]


def test_only_the_department_and_its_reviewers_read_the_review_in_a_proposal_s_history(office):
    entry = Record()
    entry.hand_in()
    press(office, commented(office, entry.url("accept")), "差戻し", return_reason=REASON)
    press(entry.clerk, entry.clerk.open(entry.url("check")), "修正を保存", purpose="滞納者への別の目的")
    entry.hand_in()
    press(office, office.open(entry.url("accept")), entry.accept_label)
    of_proposal = reverse("proposal_history", args=[entry.draft.proposal_id])
    of_sheet = reverse("record_history", args=[kind_of(entry.draft), entry.draft.pk], query={"cell": "purpose"})
    for reader, reads in ((entry.clerk, True), (Visitor(person(Role.IT)), False)):
        pages = [reader.open(url) for url in (of_proposal, of_sheet)]
        assert [page.status for page in pages] == [200, 200]
        shown = [COMMENT in page.response.text for page in pages] + [REASON in pages[0].response.text]
        assert shown == [reads] * 3


def test_only_the_department_and_its_reviewers_read_why_a_withdrawn_proposal_had_been_returned(office):
    returned = return_proposal(made.submitted(), reason=REASON, actor=person(Role.OFFICE))
    clerk = person(Role.CLERK, returned.department)
    url = withdraw_proposal(returned, reason="中止のため", actor=clerk).get_absolute_url()
    pages = [reader.open(url) for reader in (Visitor(clerk), office, Visitor(person(Role.IT)))]
    assert [(page.status, REASON in page.response.text) for page in pages] == [(200, True), (200, True), (200, False)]


def test_a_typed_reason_for_a_return_is_not_dropped_by_the_acceptance(entry, office):
    entry.hand_in()
    end_transaction()
    refused = press(office, office.open(entry.url("accept")), entry.accept_label, return_reason=REASON)
    assert (refused.status, typed_in(refused, "return_reason")) == (422, REASON)
    press(office, refused, entry.accept_label, return_reason="")
    assert entry.state() in ("notified", "registered")


def test_what_is_typed_stays_while_the_reviewer_goes_from_cell_to_cell(entry, office):
    entry.hand_in()
    page = open_comment(office, office.open(entry.url("accept")), "items", return_reason=REASON)
    page = open_comment(office, page, "purpose", comment=COMMENT)
    assert (COMMENT in cell(page, "items"), typed_in(page, "return_reason")) == (True, REASON)
    assert (REASON in str(dict(office.client.session)), REASON in FormBuffer.objects.get().typed) == (False, True)
    press(office, page, "差戻し", comment="目的も見直してください。")
    sheet = entry.clerk.open(entry.url("check"))
    assert sheet.root.xpath("//*[@autofocus]/@name") == ["purpose"]
    assert (main_buttons(sheet), REASON in sheet.response.text) == (["コメントに対応（残り2件）"], True)
    entry.hand_in()
    assert typed_in(office.open(entry.url("accept")), "return_reason") == ""


def test_a_reviewer_mends_and_deletes_a_comment_and_then_needs_a_reason(entry, office):
    entry.hand_in()
    editing = open_comment(office, commented(office, entry.url("accept")), "purpose")
    assert typed_in(editing, "comment") == COMMENT
    for label, left in {"キャンセル": COMMENT, "コメントを保存": "別の指摘"}.items():
        with rolled_back(label):
            page = press(office, editing, label, comment="別の指摘")
            assert [words for words in (COMMENT, "別の指摘") if words in cell(page, "purpose")] == [left]
    page = press(office, editing, "コメントを削除")
    with nothing_written():
        refused = press(office, page, "差戻し")
    assert (refused.status, "差戻しの理由を入力するか" in refused.response.text) == (422, True)
    press(office, refused, "差戻し", return_reason=REASON)
    assert (entry.state(), COMMENT in entry.clerk.open(entry.url("check")).response.text) == ("draft", False)


def test_the_page_that_back_brings_does_not_restore_a_deleted_comment(entry, office):
    entry.hand_in()
    editing = open_comment(office, commented(office, entry.url("accept")), "purpose")
    press(office, editing, "コメントを削除")
    assert open_comment(office, editing, "items").status == 200
    assert COMMENT not in office.open(entry.url("accept")).response.text


def test_the_reviewer_is_shown_a_reply_as_a_mend_that_was_declined(entry, office):
    entry.hand_in()
    press(office, commented(office, entry.url("accept")), "差戻し")
    press(entry.clerk, entry.clerk.open(entry.url("check")), "回答を保存", reply="規則どおりです。")
    entry.hand_in()
    page = office.open(entry.url("accept"))
    assert "修正せずに回答されたコメント 1件" in words_of(page.root.get_element_by_id("review"))
    assert [words in cell(page, "purpose") for words in ("修正なし", "規則どおりです。", "対応済")] == [
        True,
        True,
        False,
    ]


def test_no_step_drops_a_comment_that_is_being_typed(entry, office):
    entry.hand_in()
    page = open_comment(office, office.open(entry.url("accept")), "purpose")
    with nothing_written():
        refused = press(office, page, entry.accept_label, comment=COMMENT)
    assert (refused.status, typed_in(refused, "comment")) == (422, COMMENT)
    press(office, page, entry.accept_label)
    late = press(office, page, "コメントを保存", comment=COMMENT)
    assert (late.status, COMMENT in late.response.text) == (409, True)


def test_the_head_comments_and_returns_from_the_same_sheet_which_offers_no_change(entry):
    entry.hand_in(to_head=True)
    head = Visitor(person(Role.HEAD, entry.department))
    page = commented(head, entry.url("approve"))
    assert main_buttons(page) == ["差戻し"]
    assert not [link for link in page.buttons() if words_of(link).startswith("変更：")]
    press(head, page, "差戻し")
    assert COMMENT in cell(entry.clerk.open(entry.url("check")), "purpose")


def test_only_a_reviewer_comments(entry, office):
    entry.hand_in()
    page = open_comment(office, office.open(entry.url("accept")), "purpose")
    others = [entry.clerk, Visitor(person(Role.AUDITOR)), Visitor(person(Role.CLERK))]
    assert {press(other, page, "コメントを保存", comment=COMMENT).status for other in others} <= {403, 404}
    assert COMMENT not in office.open(entry.url("accept")).response.text


def test_an_entry_s_page_shows_the_sheet_of_a_day_and_marks_its_change_when_asked(entry):
    entry.change_from_soon(items="氏名、所得")
    assert "所得" not in cell(entry.clerk.open(entry.page_url), "items")
    later = entry.clerk.open(f"{entry.page_url}?as_of={SOON}")
    assert ("所得" in cell(later, "items"), later.root.find_class("chg")) == (True, [])
    marked = press(entry.clerk, later, "変更箇所を表示")
    assert "所得" in words_of(marked.root.get_element_by_id("cell-items").find_class("chg")[0])
    assert "所得" not in entry.clerk.open(f"{entry.page_url}?as_of=H2.4.1").root.xpath("string(//*[@class='desk'])")
    wrong = entry.clerk.open(f"{entry.page_url}?as_of=R4.2.30")
    assert "令和4年2月30日という日はありません。" in wrong.response.text


@pytest.mark.parametrize("button", ["cell", "return"])
def test_no_button_renews_the_page_of_a_filing_that_has_changed(entry, office, button):
    entry.hand_in()
    end_transaction()
    page = office.open(entry.url("accept"))
    entry.draft.refresh_from_db()
    entry.draft.store_as(SYSTEM, action="load_demo", purpose="見ていない目的")
    end_transaction()
    stale = open_comment(office, page, "items") if button == "cell" else press(office, page, "差戻し")
    assert (stale.status, "見ていない目的" in stale.response.text) == (409, True)
    assert open_comment(office, stale, "items").status == 200


def test_a_colleague_s_unseen_comment_holds_the_step_back(entry, office):
    entry.hand_in()
    end_transaction()
    page = office.open(entry.url("accept"))
    commented(Visitor(person(Role.OFFICE)), entry.url("accept"))
    stale = press(office, page, entry.accept_label)
    assert (stale.status, COMMENT in stale.response.text) == (409, True)


def test_what_was_typed_ends_with_the_review_that_a_colleague_ends(entry, office):
    entry.hand_in()
    open_comment(office, office.open(entry.url("accept")), "items", return_reason=REASON)
    colleague = Visitor(person(Role.OFFICE))
    press(colleague, colleague.open(entry.url("accept")), "差戻し", return_reason="別の理由")
    entry.hand_in()
    assert typed_in(office.open(entry.url("accept")), "return_reason") == ""


def test_a_stale_page_names_a_column_that_the_sheet_calls_otherwise(office):
    proposal = made.submitted(LINKAGE)
    end_transaction()
    page = office.open(reverse("accept_proposal", args=[proposal.pk]))
    made.the_record(proposal).store_as(SYSTEM, action="load_demo", provided_items="見ていない項目")
    end_transaction()
    stale = press(office, page, "受理")
    assert [change.label.split("　")[-1] for change in stale.response.context["stale_page"].changes] == [
        "提供する保有個人情報"
    ]
