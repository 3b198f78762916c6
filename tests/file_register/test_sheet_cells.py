"""An activity and a file are checked, corrected and changed on their sheets."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import links
from registry.activities.models import ActivityVersion
from registry.activity_filing.cells import AnswerSheet, placed_comments
from registry.activity_filing.questions import QUESTIONS, kind_of, tab_of, url_for
from registry.file_register.kinds import EXCLUSIONS
from registry.file_register.models import PersonalFileVersion
from registry.filing.procedure import transitions
from tests.ending import end_transaction
from tests.file_register.factories import file_draft, registered_file
from tests.file_register.test_interview import (
    CATEGORIES,
    answer,
    change,
    send,
)
from tests.organization.factories import person
from tests.registry.custom_fields.factories import browser, custom_field
from tests.registry.factories import activity_draft, registered_activity
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.usefixtures("layouts")

# Columns that no sheet prints and no question asks.
OF_THE_PROCEDURE = {
    "id", "lock", "activity", "file", "department", "status", "replaces", "supersedes", "filed_with", "valid_from",
    "valid_to", "registered_on", "ends_on", "end_reason", "abolition_reason", "return_reason", "source_note", "moved",
    "is_migrated", "is_published_copy", "persons_lowest", "persons_highest", "custom_values", "keeps_files",
}  # fmt: skip
# Another answer, by cell. Every other cell takes a text.
ANSWERS = {
    "number": {"number_as_printed": "0909-09"},
    "persons": {"persons": "77人"},
    "item_kinds": {"item_kinds": ["other"]},
    "items": {"items": "別の項目", **CATEGORIES},
    "collected_from": {"collection_note": "別の収集先"},
    "forms": {"form-0-name": "別の申請書"},
    "sensitive": {"has_sensitive": "True"},
    "deceased": {"has_deceased": "True"},
    "started_on": {"started_on": "H20.4.1"},
    "ordinance_sensitive": {"has_ordinance_sensitive": "True"},
    "kind": {"keeping": "manual"},
    "twin": {"keeping": "both"},
    "invites_proposals": {"invites_proposals": "True"},
    "keeping": {"keeping": "none"},
    "business": {"activities": "別の業務"},
    "file_start": {"held_from": "H20.4.1"},
    "exclusions": {"exclusions": [next(iter(EXCLUSIONS))]},
    "withholding": {"is_withheld": "on", "withholding_reason": "支障があるため"},
}
DRAFTS = pytest.mark.parametrize("make", [activity_draft, file_draft])


@pytest.fixture
def clerk(department):
    return browser(person(Role.CLERK, department))


@pytest.fixture
def office(db):
    return browser(person(Role.OFFICE))


@pytest.fixture
def own_fields(db):
    return [custom_field(register) for register in ("activity", "file")]


def another_answer(key):
    return ANSWERS.get(key, {key: "別の内容"})


def element(page, key):
    return html.fromstring(page.text).get_element_by_id(f"cell-{key}")


def main_button(page):
    (button,) = html.fromstring(page.text).find_class("btn-p")
    return button.text_content().strip()


def send_back(office, version, **comments):
    def post(query, **typed):
        tokens = office.tokens_for(url_for("register", version))
        assert office.post(url_for("review", version) + query, typed | tokens).status_code == 303

    for key, text in comments.items():
        post(f"?sheet={tab_of(version)}&cell={key}", comment=text)
    post("", do="return")


def returned(office, version, **comments):
    send_back(office, transitions.submit(version, actor=SYSTEM), **comments)


@DRAFTS
def test_every_field_and_every_cell_is_declared(department, make):
    draft = make(department)
    kind = kind_of(draft)
    columns = {field.name for field in draft._meta.concrete_fields}
    assert columns - OF_THE_PROCEDURE - {field.name for field in kind.fields} == set()
    printed = {line.key for line in AnswerSheet(draft).lines} - set(links.BOXES)
    assert printed == {field.cell for field in kind.fields if field.cell}
    for field in kind.fields:
        if field.name in transitions.register_of(draft).editable and field.question != "keeping":
            assert field.name in QUESTIONS[field.question].fields


@pytest.mark.sweep
@pytest.mark.parametrize("make", [activity_draft, file_draft, registered_activity, registered_file])
def test_each_cell_leads_to_its_question_and_back(clerk, department, own_fields, make):
    registered_activity(department, name="別の業務", number_as_printed="0808-08")
    version = make(department, has_sensitive=False)
    with nothing_written():
        sheet = clerk.get(url_for("revise" if version.valid_from else "submit", version))
    shown = sheet.context["shown"]
    lines = [line for line in [*shown.lines, *shown.unprinted] if line.question]
    assert {field.name for field in own_fields} & {line.key for line in lines}
    for line in lines:
        if version.valid_from and line.key == "persons" and not line.cell:
            continue  # a file's count is no 変更
        with rolled_back():
            with nothing_written():
                page = clerk.get(element(sheet, line.key).xpath(".//a/@href")[0])
            if version.valid_from and line.key == "forms":
                page = send(clerk, page, reason="見直し")
            page = send(clerk, page, reason="見直し", **another_answer(line.key))
            assert page.location.endswith(f"#cell-{line.key}"), (line.key, page.context["form"].errors)
            after = page.context["shown"]
            texts = {other.key: other.text for other in [*after.lines, *after.unprinted]}
            changed = {other.key for other in lines if texts[other.key] != other.text}
            assert line.key in changed
            assert changed <= {line.key, "kind", "twin"}


@DRAFTS
def test_each_comment_is_answered_from_its_cell(clerk, office, department, own_fields, make):
    version = transitions.submit(make(department, has_sensitive=False), actor=SYSTEM)
    keys = html.fromstring(office.get(url_for("register", version)).text).xpath("//td[last()]/button/@value")
    assert len(keys) > 14
    send_back(office, version, **dict.fromkeys(keys, "見直してください。"))
    sheet = clerk.get(url_for("submit", version))
    assert main_button(sheet) == f"コメントに対応（残り{len(keys)}件）"
    with rolled_back():
        page = send(clerk, clerk.get(url_for("edit_cell_of", version, "purpose")), **another_answer("purpose"))
        assert "対応済" in element(page, "purpose").text_content()
    lines = {line.key: line for line in sheet.context["filing"].shown.lines}
    for key in keys:
        cell = element(sheet, key)
        assert "見直してください。" in cell.text_content()
        *inline, reply = cell.forms
        if inline:
            with rolled_back(key):
                saved = clerk.post(inline[0].action, dict(inline[0].fields) | another_answer(key))
                assert saved["Location"].endswith(f"#cell-{key}")
                edited = type(version).objects.get(pk=version.pk)
                assert [placed.is_open for placed in placed_comments(edited) if placed.field == key] == [False]
        else:  # test_each_cell_leads_to_its_question_and_back takes this link
            assert cell.xpath(".//a/@href")[0] == lines[key].url
        assert clerk.post(reply.action, {"reply": "規則のとおりです。"})["Location"].endswith(f"#cell-{key}")
    assert main_button(clerk.get(url_for("submit", version))) == "提出"
    transitions.submit(version, actor=SYSTEM)
    assert "修正しない理由：規則のとおりです。" in office.get(url_for("register", version)).text


def test_a_comment_holds_the_filing_back_until_it_is_answered(clerk, office, department):
    draft = activity_draft(department)
    returned(office, draft, purpose="具体的に。")
    assert clerk.get(url_for("resume", draft))["Location"].endswith("#cell-purpose")
    page = send(clerk, clerk.get(url_for("edit_cell_of", draft, "purpose")))
    (placed,) = placed_comments(draft)
    assert clerk.post(url_for("reply_on", draft, str(10**30)), {"reply": "十分です。"}).status_code == 404
    assert clerk.post(placed.reply_url, {"reply": " "}).status_code == 422
    assert main_button(page) == "コメントに対応（残り1件）"
    clerk.post(placed.reply_url, {"reply": "十分です。"})
    returned(office, draft, purpose="やはり具体的に。")
    assert main_button(clerk.get(url_for("submit", draft))) == "コメントに対応（残り1件）"
    assert "未対応のコメントがあります" in clerk.post(url_for("submit", draft)).text
    draft.refresh_from_db()
    assert draft.status == "draft"


def test_a_mend_of_a_returned_file_reaches_its_activity_or_is_pointed_out_there(clerk, office):
    send(clerk, answer(clerk))
    activity, file = ActivityVersion.objects.get(), PersonalFileVersion.objects.get()
    send_back(office, file, **dict.fromkeys(["persons", "collection_method", "twin"], "確認してください。"))
    send(clerk, clerk.get(url_for("edit_cell_of", file, "persons")), persons="2,400人")
    send(clerk, clerk.get(url_for("edit_cell_of", file, "collection_method")), collection_method="学校から収集")
    send(clerk, clerk.get(url_for("edit_cell_of", file, "twin")), keeping="computer")
    transitions.submit(activity, actor=SYSTEM)
    filing = office.get(url_for("register", file)).context["filing"]
    assert ActivityVersion.objects.get().persons == "2,400人"
    spots = [(spot.tab, spot.field) for finding in filing.findings for spot in finding.spots]
    assert spots == [(tab_of(activity), "collected_from")]
    assert [filing.sheets[1].line_named(key).earlier for key in ("kind", "twin")] == [[], [("差戻し時", "有")]]


def test_the_history_quotes_a_comment_on_an_answer_that_is_not_printed(clerk, office, department):
    file = file_draft(department)
    returned(office, file, file_start="開始日を確認してください。")
    send(clerk, clerk.get(url_for("edit_cell_of", file, "file_start")), **another_answer("file_start"))
    history = office.get(reverse("personal_file_history", args=[file.file_id]), {"cell": "held_from"})
    assert "のコメント「開始日を確認してください。」" in history.text


def test_other_items_of_an_imported_entry_ask_about_both_categories_afresh(clerk, office, department):
    activity = registered_activity(department, items="氏名", has_sensitive=False)
    file = registered_file(department, items="氏名", activities=[activity.activity])
    file.store_as(SYSTEM, action="edit_personal_file", is_migrated=True, has_sensitive=None, request_office="")
    page = change(clerk, activity, "items")
    assert f"個人情報ファイル「{file.name}」の「記録項目」にも反映します。" in page.text
    with nothing_written():
        assert "現在の内容と同じです" in send(clerk, page, reason="追加", **CATEGORIES).text
        refused = send(clerk, page, items="氏名、個人番号", reason="追加")
    assert set(refused.context["form"].errors) == set(CATEGORIES)
    page = send(clerk, refused, has_sensitive="True", has_my_number="True")
    parts = page.context["parts"]
    assert [(part.has_sensitive, part.has_my_number) for part in parts] == [(True, True)] * 2
    assert main_button(page) == "未回答の欄を入力（残り1件）"
    send(clerk, send(clerk, clerk.get(page.context["missing"][0]), request_office="総務課"))
    assert "含む" in element(office.get(url_for("register", parts[0])), "my_number").text_content()


def test_removing_an_item_does_not_ask_again_about_the_categories(clerk, department):
    activity = registered_activity(department, items="1氏名、2住所、3電話番号", has_sensitive=False)
    draft = send(clerk, change(clerk, activity, "items"), items="1氏名、2電話番号", reason="削除").context["lead"]
    assert (draft.items, draft.has_sensitive) == ("1氏名、2電話番号", False)


@DRAFTS
def test_removing_an_item_from_a_draft_keeps_the_answers_on_the_categories(clerk, department, make):
    draft = make(department)
    url = url_for("edit_cell_of", draft, "items")
    send(clerk, clerk.get(url), items="氏名、住所", has_sensitive="False", has_my_number="False")
    send(clerk, clerk.get(url), items="氏名")
    draft.refresh_from_db()
    assert (draft.items, draft.has_sensitive, draft.has_my_number) == ("氏名", False, False)


def test_a_required_question_starts_without_a_selected_answer(clerk):
    page = html.fromstring(clerk.get(reverse("create_activity")).text)
    boxes = page.xpath("//input[@name='has_sensitive']")
    assert [(box.get("value"), box.checked) for box in boxes] == [("True", False), ("False", False)]


def test_a_further_cell_of_a_change_reaches_the_activity_unless_that_is_unticked(clerk, department):
    activity = registered_activity(department, purpose="助成", subjects="申請者")
    file = registered_file(department, purpose="助成", scope="申請者", activities=[activity.activity])
    draft = send(clerk, change(clerk, file, "remarks"), remarks="備考", reason="見直し").context["lead"]
    send(clerk, clerk.get(url_for("edit_cell_of", draft, "purpose")), purpose="給付")
    send(clerk, clerk.get(url_for("edit_cell_of", draft, "scope")), scope="受給者", followers=[])
    day = timezone.localdate() + timedelta(days=30)
    page = send(clerk, clerk.get(url_for("edit_cell_of", draft, "change_day")), starts_on=day)
    lead = page.context["lead"]
    assert (lead.replaces, lead.purpose, lead.subjects, lead.starts_on) == (activity, "給付", "申請者", day)


@DRAFTS
def test_a_cell_that_somebody_else_has_saved_shows_both_answers(clerk, department, make):
    url = url_for("edit_cell_of", make(department), "items")
    end_transaction()
    page = clerk.get(url)
    send(clerk, page, items="氏名", **CATEGORIES)
    end_transaction()
    refused = send(clerk, page, items="住所", **CATEGORIES)
    assert [(row.before, row.after) for row in refused.context["differences"]] == [("氏名", "住所")]
