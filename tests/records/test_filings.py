"""回答の確認: a draft is corrected on its sheet, and a 変更 starts on the sheet in force."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url, sheet_url
from registry.records.models import Proposal
from registry.records.proposals.services import steps
from registry.records.register.services import record_ends
from registry.records.review.commenting import places_of
from registry.records.review.services.comments import comment_on_proposal
from registry.records.sheets.kinds import KINDS, OUTSOURCING
from registry.records.states import Status
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.test_interview import answer_all, start
from tests.visiting import Visitor, words_of
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
SOON = timezone.localdate() + timedelta(days=30)
LATER = SOON + timedelta(days=60)
COMMENT = "経費削減の効果も記載してください。"
CATEGORIES = {"sensitive_data": "yes", "number_data": "unconfirmed"}
WHEN_AND_WHY = {"starts_on": str(SOON), "reason": "連絡に必要なため"}


def give_back(proposal, fields):
    """Return a draft with a comment on each of `fields` ({part: names})."""
    office = person(Role.OFFICE)
    proposal = steps.approve_proposal(
        steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=made.SUBMITTED_ON
    )
    for part, names in fields.items():
        places = [place for place in places_of(part) if place.name in names]
        comment_on_proposal(proposal, part=part, places=places, texts=dict.fromkeys(names, COMMENT), actor=office)
    return steps.return_proposal(proposal, reason="修正してください。", actor=office)


def clerk_of(proposal):
    return Visitor(person(Role.CLERK, proposal.department))


def resume(visitor, proposal):
    return visitor.open(reverse("resume_proposal", args=[proposal.pk]))


def press(visitor, page, label, **typed):
    buttons = [button for button in page.buttons() if words_of(button) == label]
    assert buttons, str(page)
    return visitor.press(page, buttons[0], typed)


def cell(page, key):
    return words_of(page.root.get_element_by_id(f"cell-{key}"))


def main_buttons(page):
    return [words_of(button) for button in page.primary()]


def contract(**values):
    return made.the_record(made.proposal_in(Status.NOTIFIED, OUTSOURCING, items="氏名", **values))


@pytest.mark.sweep
@pytest.mark.parametrize("code", KINDS)
def test_every_field_that_takes_a_comment_is_answered_from_that_comment(code):
    record = made.the_record(made.draft(KINDS[code]))
    proposal = give_back(record.proposal, {record: [place.name for place in places_of(record)]})
    clerk = clerk_of(proposal)
    sheet = resume(clerk, proposal)
    assert proposal.comments.count() > 20
    for comment in proposal.comments.all():
        edit_url, reply_url = sheet.root.get_element_by_id(f"comment-{comment.pk}").xpath(".//@action | .//a/@href")
        question = clerk.open(edit_url)
        names = question.fields(question.root.get_element_by_id("questions"))
        asked = "activity" if comment.field == "activity_number" else comment.field  # the list gives the number
        assert asked in {name.partition(".")[0] for name in names}
        assert COMMENT in question.response.text
        clerk.client.post(reply_url, {"reply": "記載のとおりです。"})
    assert main_buttons(resume(clerk, proposal)) == ["承認依頼"]


def test_a_returned_filing_opens_on_its_comment_and_goes_on_once_all_are_answered(client):
    answer_all(client, start(client, "outsourcing", "linkage"))
    linkage = Proposal.objects.get().records()[1]
    proposal = give_back(linkage.proposal, {linkage: ["purpose", "volume"]})
    end_transaction()
    clerk = clerk_of(proposal)
    page = clerk.open(Notice.objects.filter(text__contains="差し戻しました").first().url)
    assert main_buttons(page) == ["コメントに対応（残り2件）"]
    assert page.root.xpath("//*[@autofocus]/@aria-label") == ["電算結合の目的"]
    assert "「委託理由」にも反映します" in cell(page, "purpose")
    with nothing_written():
        assert "未対応のコメントがあります" in clerk.client.post(page.url).text
    assert main_buttons(press(clerk, page, "修正を保存")) == ["コメントに対応（残り2件）"]
    with nothing_written():
        assert press(clerk, page, "修正を保存", purpose="").status == 422
        assert press(clerk, page, "回答を保存").status == 422

    mended = press(clerk, page, "修正を保存", purpose="経費を削減するため。")
    assert [sheet.purpose for sheet in proposal.records()] == ["経費を削減するため。"] * 2
    assert proposal.comments.get(field="purpose").state == "done"
    end_transaction()
    stale = press(clerk, page, "修正を保存", purpose="古い画面の入力")
    assert (stale.status, "古い画面の入力" in stale.response.text) == (422, True)
    press(clerk, press(clerk, mended, "回答を保存", reply="実績どおりです。"), "承認依頼")
    assert press(clerk, page, "修正を保存", purpose="遅い入力").status == 409

    head = Visitor(person(Role.HEAD, proposal.department))
    approval = head.open(reverse("approve_proposal", args=[proposal.pk], query={"sheet": 2}))
    assert "差戻し時：案内のため。" in cell(approval, "purpose")
    assert "実績どおりです。" in approval.response.text
    assert not [link for link in approval.buttons() if words_of(link).startswith("変更")]
    press(head, approval, "承認")
    review = Visitor(person(Role.OFFICE)).open(reverse("accept_proposal", args=[proposal.pk]))
    assert "実績どおりです。" in review.response.text


def test_only_the_department_opens_a_cell_and_only_in_a_draft():
    record = made.the_record(made.draft(OUTSOURCING))
    routes = ("answer_cell", "open_sheet")
    urls = [reverse(route, args=[OUTSOURCING, record.pk], query={"cell": "purpose"}) for route in routes]
    clerk = clerk_of(record.proposal)
    stranger = Visitor(person(Role.CLERK, made.section("別の課")))
    assert [clerk.open(url).status for url in urls] == [200, 200]
    assert [stranger.open(url).status for url in urls] == [404, 404]
    steps.request_approval(record.proposal, actor=SYSTEM)
    assert [clerk.open(url).status for url in urls] == [409, 409]


def test_a_sentence_opens_its_own_choice(client):
    answer_all(client, start(client, "outsourcing"))
    proposal = Proposal.objects.get()
    clerk = clerk_of(proposal)
    question = press(clerk, resume(clerk, proposal), "変更：消去の時期")
    assert len(question.root.find_class("question")) == 1
    assert "契約の終了時に、バックアップ" in cell(press(clerk, question, "保存", erasure="contract_end"), "protection")


def test_a_comment_on_a_removed_sheet_or_an_edited_title_holds_nothing_up():
    proposal = made.draft()
    spare = made.add_sheet(proposal, OUTSOURCING)
    proposal.refresh_from_db()
    proposal = give_back(proposal, {spare: ["work"], proposal: ["title"]})
    clerk = clerk_of(proposal)
    press(clerk, resume(clerk, proposal), "この記録票を削除")
    page = resume(clerk, proposal)
    assert main_buttons(page) == ["コメントに対応（残り1件）"]
    press(clerk, press(clerk, page, "修正：件名"), "保存", title="別の件名")
    assert main_buttons(resume(clerk, proposal)) == ["承認依頼"]


def test_an_end_is_checked_and_answered_on_the_same_page():
    record = contract()
    actor = person(Role.CLERK, record.proposal.department)
    proposal = record_ends.end_record(record, title="終了", ends_on=SOON, reason="廃止", actor=actor)
    give_back(proposal, {made.the_record(proposal): ["reason"]})
    clerk = Visitor(actor)
    press(clerk, press(clerk, resume(clerk, proposal), "変更：終了の理由"), "保存", reason="事業の廃止")
    page = resume(clerk, proposal)
    assert (main_buttons(page), "事業の廃止" in page.response.text) == (["承認依頼"], True)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_no_link_of_a_draft_leads_to_the_editor(role):
    proposal = made.draft(purpose="")
    for kind in KINDS.values():
        last = made.add_sheet(proposal, kind, activity_name="別の業務")
    visitor = Visitor(person(role, proposal.department))
    sheet = visitor.open(sheet_url(last))
    assert sheet.root.xpath("//@data-sheet") == ["provision-record"]
    others = [visitor.open(reverse(route, args=[proposal.pk])) for route in ("view_proposal", "proposal_checks")]
    for page in [sheet, *others]:
        assert page.status == 200


@pytest.mark.parametrize("code", KINDS)
def test_a_change_of_the_items_takes_the_cell_the_categories_the_day_and_the_reason(code):
    record = made.the_record(made.migrated(KINDS[code]))
    clerk = clerk_of(record.proposal)
    key = "kinds" if code == "out-of-purpose" else "items"
    typed = WHEN_AND_WHY | {"*items": "氏名、病歴", "kinds": ["health"]}
    end_transaction()
    with nothing_written():
        sheet = clerk.open(question_url(record))
        question = clerk.press(sheet, sheet.root.xpath(f"//*[@id='cell-{key}']//a")[0])
        assert not question.root.xpath("//input[@type='radio'][@checked]")
        refused = press(clerk, question, "変更の案件を作成", **typed)
        assert set(refused.response.context["form"].errors) == set(CATEGORIES)
    for _click in range(2):
        page = press(clerk, refused, "変更の案件を作成", **CATEGORIES)
        assert "変更前：" in cell(page, key)
    draft = record.replaced_by.get()
    assert (KINDS[code].period(draft)[0], draft.sensitive_data, draft.number_data) == (SOON, "yes", "")
    assert WHEN_AND_WHY["reason"] in page.response.text
    again = press(clerk, clerk.open(question.url), "手続中の案件を開く")
    assert again.url == reverse("request_approval", args=[draft.proposal_id])
    (link,) = again.root.xpath("//a[contains(., '変更する日') or contains(., '結合変更年月日')]")
    day_page = clerk.press(again, link)
    (box,) = day_page.root.xpath("//label[contains(., '変更する日')]/@for")
    later = SOON + timedelta(days=14)
    press(clerk, day_page, "保存", **{box.removeprefix("id_"): later.isoformat()})
    assert KINDS[code].period(record.replaced_by.get())[0] == later


@pytest.mark.sweep
@pytest.mark.parametrize("code", KINDS)
def test_every_link_of_an_accepted_sheet_asks_for_a_change_and_takes_none_untouched(code):
    record = made.the_record(made.proposal_in(Status.NOTIFIED, KINDS[code]))
    clerk = clerk_of(record.proposal)
    urls = clerk.open(question_url(record)).root.xpath("//main//a[contains(@href, '/revise/?')]/@href")
    assert len(urls) > 10
    for url in urls:
        assert press(clerk, clerk.open(url), "変更の案件を作成", **WHEN_AND_WHY).status == 422, url


def test_a_change_that_is_refused_leaves_no_draft():
    record = contract()
    clerk = clerk_of(record.proposal)
    question = clerk.open(question_url(record, cell="work"))
    for typed, words in [({}, "変更前と同じ"), ({"work": "別の作業", "starts_on": "R1.5.1"}, "より後の日")]:
        assert words in press(clerk, question, "変更の案件を作成", **WHEN_AND_WHY | typed).response.text
    assert not record.replaced_by.exists()


def test_a_change_of_the_contractor_asks_whether_it_is_the_same_company():
    record = contract(contract_number="第1号")
    clerk = clerk_of(record.proposal)
    question = clerk.open(question_url(record, cell="partner"))
    asked = press(clerk, question, "変更の案件を作成", partner_name="見本商事", **WHEN_AND_WHY)
    for answer, number in {"same": "第1号", "another": ""}.items():
        with rolled_back():
            press(clerk, asked, "変更の案件を作成", partner_change=answer)
            assert record.replaced_by.get().contract_number == number


def test_a_record_goes_on_from_the_day_after_its_end():
    record = contract(continues_from="", period_from="R5.4.1", period_to=PartialDate.of(SOON))
    clerk = clerk_of(record.proposal)
    question = clerk.open(question_url(record, continuing="1"))
    page = press(clerk, question, "変更の案件を作成", period_to=str(LATER), reason="延長")
    assert main_buttons(page) == ["承認依頼"]
    assert OUTSOURCING.period(record.replaced_by.get()) == (record.valid_to, LATER + timedelta(days=1))


def test_a_choice_that_answers_its_own_comment_leaves_the_comment_on_the_other_sentences_open(client):
    answer_all(client, start(client, "outsourcing"))
    record = Proposal.objects.get().records()[0]
    proposal = give_back(record.proposal, {record: ["subcontracts", "protection"]})
    clerk = clerk_of(proposal)
    other = ({"forbidden", "with_consent"} - set(record.answers["subcontracting"])).pop()
    page = press(clerk, clerk.open(question_url(record, field="subcontracts")), "修正を保存", subcontracting=other)
    assert dict(proposal.comments.values_list("field", "state")) == {"subcontracts": "done", "protection": "open"}
    assert main_buttons(page) == ["コメントに対応（残り1件）"]
    page = press(clerk, press(clerk, page, "変更：消去の時期"), "保存", erasure="contract_end")
    assert main_buttons(page) == ["承認依頼"]


def test_a_comment_is_mended_by_any_field_of_its_cell():
    record = made.the_record(made.draft(OUTSOURCING, continues_from="", period_from=str(SOON), period_to=str(LATER)))
    clerk = clerk_of(give_back(record.proposal, {record: ["period_from"]}))
    question = clerk.open(question_url(record, cell="period_from"))
    page = press(clerk, question, "修正を保存", period_to=str(LATER + timedelta(days=1)))
    assert "対応済" in cell(page, "period_from")


def test_a_linkage_that_a_cell_adds_is_announced_and_its_end_is_asked(client):
    answer_all(client, start(client, "outsourcing"))
    record = made.edited(
        Proposal.objects.get().records()[0], continues_from="", period_from="R30.1.1", period_to="R30.3.31"
    )
    clerk = clerk_of(record.proposal)
    page = press(clerk, clerk.open(question_url(record, question="handover")), "保存", handover="line")
    assert "電算結合記録票を追加しました" in page.response.text
    linkage = record.proposal.records()[1]
    assert (
        "電算結合の末日がありません"
        in clerk.open(sheet_url(linkage)).root.get_element_by_id("cell-linked_on").text_content()
    )
    question = clerk.open(question_url(linkage, field="linked_until"))
    assert question.root.xpath("//details[@open]//*[@name='linked_until']")
    page = press(clerk, question, "保存", linked_until="R30.3.31")
    assert "電算結合の末日がありません" not in page.response.text
