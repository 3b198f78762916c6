"""A letter, a release and a council's paper print one confirmed account, and nothing else that was typed."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.urls import reverse
from lxml import html

from incidents import occurrence
from incidents.cases.services.measures import edit_measures
from incidents.external_documents.drafts import former_words
from incidents.models import Incident, Statement, StatementKind
from incidents.public_explanation.facts import source_of
from incidents.public_explanation.status import AccountNotReady, explanation_url
from incidents.public_explanation.text_suggestions import suggested_texts
from incidents.statements import services
from incidents.statements.checks import finished_page
from incidents.statements.contacts import contact_on
from incidents.statements.paper_kind import STATEMENTS
from incidents.statements.personal_name_check import LooksLikeName
from incidents.statements.staff_names import NamesStaff
from incidents.statements.wording_baselines import adopt_wording
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from tests.dispatches import desk as approval
from tests.ending import end_transaction
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import confirmed, edited
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_statements import complete, drafted, event, issued, page, texts
from tests.incidents.test_statements import edited as reworded
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import nothing_written, refused

pytestmark = pytest.mark.django_db

LETTER = StatementKind.NOTICE
RELEASE = StatementKind.PRESS_RELEASE
COUNCIL = StatementKind.COUNCIL_REPORT
EARLIER = TODAY - timedelta(days=2)
PARTS = {
    "title": "通知書の誤送付",
    "summary": "通知書の一部に、別の方の書類を誤って同封しました。",
    "data_items": "氏名、住所",
    "state": "全て回収しました。",
    "cause": "枚数の照合を行っていませんでした。",
    "measures": "封入と照合を別の職員が行います。",
    "course": "",
    "advice": "",
    "contact": "収納課\n電話　03-0000-0000",
}
_rows, officer = shared(officer_with_policy)


def fresh(row):
    return type(row).objects.get(pk=row.pk)


def accounted(figures="150名分", head="rule43_4", parts=None, **facts):
    incident = leak(figures, head, **{"secondary_damage": "none"} | facts)
    confirm(incident, **parts or {})
    return fresh(incident)


def confirm(incident, **parts):
    return confirmed(fresh(incident), **PARTS | parts)


def draft(incident, kind, day=TODAY):
    return drafted(fresh(incident), kind, day=day)


def lines(paper):
    sheet = html.fromstring(finished_page(fresh(paper)))
    return [block.text_content() for block in sheet.xpath("//p | //h1 | //h2 | //td")]


def whole(paper):
    return "\n".join(lines(paper))


def standing(paper):
    return ApprovalState.of(STATEMENTS, fresh(paper))


def at_desk(officer, paper):
    user = DeskUser(officer)
    user.page = user.open(f"{paper.incident.get_absolute_url()}?paper={paper.pk}")
    return user


@pytest.mark.parametrize("kind", [LETTER, RELEASE, COUNCIL])
def test_nothing_that_the_department_typed_is_printed(officer, kind):
    typed = ("title", "summary", "cause", "data_items", "recovery_note", "secondary_damage_note", "actor_note")
    incident = leak(actor="contractor", secondary_damage="none", **dict.fromkeys(typed, "内部の語　氏名"))
    event(incident, str(TODAY), "内部の語")
    edit_measures(incident, values={"text": "内部の語"}, on=TODAY, actor=SYSTEM)
    confirm(incident, damage_note="", actor_note="")
    text = whole(draft(incident, kind))
    assert "内部の語" not in text
    assert all(PARTS[name] in text for name in ("summary", "data_items", "state", "cause", "measures"))


@pytest.mark.parametrize("kind", [LETTER, RELEASE, COUNCIL])
def test_the_offices_note_on_the_source_is_printed(officer, kind):
    incident = accounted(parts={"actor_note": "印刷業務"}, actor="contractor", actor_note="内部の語")
    assert "委託事業者（印刷業務）" in whole(draft(incident, kind))


def test_no_paper_is_drafted_without_an_account(officer):
    incident = leak()
    with refused(AccountNotReady, match="確定していません"):
        services.draft_statement(incident, kind=LETTER, law="", paper_day=TODAY, actor=SYSTEM)


def test_a_new_paper_and_a_stored_draft_lead_to_the_account_that_they_lack(officer):
    incident = leak()
    stored = Statement(incident=incident, kind=RELEASE, paper_day=TODAY, title="以前の件名", token=uuid4())
    user = DeskUser(officer)
    for url, label, typed in (
        (reverse("draft_statement", args=[incident.pk]), "下書き作成", {"kind": RELEASE}),
        (stored.save_as(SYSTEM, action="load_demo").get_absolute_url(), "最新の内容を反映", {}),
    ):
        user.page = user.open(url)
        assert user.click(label, **typed).page.url == explanation_url(incident, RELEASE)


def test_a_letter_to_a_guardian_can_be_sent_as_it_is(officer):
    day = str(TODAY - timedelta(days=4))
    incident = accounted("1名分", "rule43_1", has_special_care=True, noticed_on=day)
    letter = draft(incident, LETTER)
    user = at_desk(officer, letter)
    assert not user.page.root.xpath("//input[@name='addressee'][@checked]")
    user.click("保存して確認", status=422, number="第1号")
    user.click("保存して確認", addressee="保護者の皆様").click("発出してPDFを作成")
    printed = lines(letter)
    assert "保護者の皆様" in printed
    assert "個人情報の取扱いに関するお詫びとお知らせ" in printed
    headings = ["1 概要", "2 対象となった個人情報", "3 現在の状況", "4 原因", "5 今後の対応"]
    assert [line for line in printed if line[:2] in ("1 ", "2 ", "3 ", "4 ", "5 ", "6 ")] == headings
    assert "現時点で、二次被害は確認されていません。" in printed
    assert [line for line in printed if incident.occurred_words in line] == [
        f"発生日・発覚日：{incident.occurred_words}"
    ]
    assert [words for words in ("あなた", "皆様の個人情報") if words in whole(letter)] == []


def test_a_form_that_was_open_before_a_new_version_rewords_nothing(officer):
    incident = accounted()
    letter = draft(incident, LETTER)
    user = DeskUser(officer)
    user.page = user.open(page("complete_statement", letter))
    confirm(incident, cause="設定を誤っていました。")
    services.refresh_statement(letter, on=TODAY, actor=SYSTEM)
    user.click("保存して確認", status=422, number="第1号", addressee=True).click("保存して確認")
    assert texts(letter)["cause"] == "設定を誤っていました。"


def test_an_addressee_may_be_typed(officer):
    letter = draft(accounted(), LETTER)
    user = at_desk(officer, letter)
    user.click("保存して確認", status=422, number="第1号", addressee="typed")
    user.click("保存して確認", text_to="図書館をご利用の皆様")
    assert texts(letter)["to"] == "図書館をご利用の皆様"


@pytest.mark.parametrize(
    ("facts", "state"),
    [
        ({"leakage": "no", "loss": "yes"}, "書類は溶解処理されており、外部への漏えいはありません。"),
        ({"leakage": "feared", "recovery": "none"}, "該当のページは、判明した日に削除しました。"),
    ],
)
@pytest.mark.parametrize("kind", [LETTER, RELEASE])
def test_only_the_account_says_what_became_of_the_data_and_a_period_stays_one(officer, kind, facts, state):
    week = occurrence.parse(f"{format_date(TODAY - timedelta(days=12))}～{format_date(TODAY - timedelta(days=5))}")
    incident = accounted(parts={"state": state}, occurred_on=week, **facts)
    text = whole(draft(incident, kind))
    assert all(words in text for words in (state, f"発生期間：{incident.occurred_words}", "03-0000-0000"))
    assert [words for words in ("漏えいし", "回収", "不審") if words in text] == []


@pytest.mark.parametrize("kind", [LETTER, RELEASE, COUNCIL])
def test_typed_lines_stay_apart_and_keep_their_endings(officer, kind):
    measures = ["宛名を2人で確認する", "封入後に件数を照合する"]
    incident = accounted(parts={"measures": "\n".join(measures), "cause": "封筒に別人の書類が混じる。\nなし"})
    printed = [line.removeprefix("原因：") for line in lines(draft(incident, kind))]
    assert {*measures, "封筒に別人の書類が混じる。", "なし"} <= set(printed)


def test_a_report_keeps_the_lines_of_a_measure_apart(officer):
    incident = leak()
    edit_measures(incident, values={"text": "宛名を確認する\n件数を照合する"}, on=TODAY, actor=SYSTEM)
    assert "件数を照合する" in lines(drafted(incident, StatementKind.FINAL, "act", TODAY))


def test_a_later_paper_is_whole_and_names_the_earlier_one(officer):
    incident = accounted(parts={"state": "漏えいしたおそれがあります。"}, leakage="feared")
    for kind in (LETTER, RELEASE):
        issued(complete(draft(incident, kind, EARLIER)), EARLIER)
    edited(fresh(incident), "150名分", leakage="no")
    confirm(incident, state="調査の結果、漏えいはありませんでした。")
    day = format_date(EARLIER)
    for kind, lead in ((LETTER, f"{day}付けでお知らせした件について"), (RELEASE, f"{day}に発表した件について")):
        paper = draft(incident, kind)
        assert paper.title.endswith("（続報）")
        assert all(words in whole(paper) for words in (lead, PARTS["summary"], "漏えいはありませんでした。"))
        assert "おそれ" not in whole(paper)
        assert whole(paper).index("漏えいはありませんでした。") < whole(paper).index(PARTS["summary"])
        issued(complete(paper), TODAY)
    final = texts(drafted(fresh(incident), StatementKind.FINAL, "act", TODAY))
    assert ["続報の通知文" in line for line in final["person_response"].splitlines()[:2]] == [False, True]
    assert f"{day}　プレスリリース、{format_date(TODAY)}　続報のプレスリリース" in final["publication"]


def test_a_final_report_names_a_release_and_its_sequel_of_one_day(officer):
    incident = accounted(parts={"state": "漏えいしたおそれがあります。"}, leakage="feared")
    issued(complete(draft(incident, RELEASE)), TODAY)
    confirm(fresh(incident), state="調査の結果、漏えいはありませんでした。")
    issued(complete(draft(incident, RELEASE)), TODAY)
    final = texts(drafted(fresh(incident), StatementKind.FINAL, "act", TODAY))
    day = format_date(TODAY)
    assert f"{day}　プレスリリース、{day}　続報のプレスリリース" in final["publication"]


def test_a_draft_keeps_its_approval_until_something_that_it_prints_differs(officer):
    approval.choose()
    incident = accounted()
    letter = complete(draft(incident, LETTER))
    release = draft(incident, RELEASE)
    desk = approval.office()
    for paper in (letter, release):
        approval.approved(paper, desk)
    edited(fresh(incident), "140名分")
    assert standing(letter).is_approved
    with refused(AccountNotReady, match="要見直し"):
        issued(letter, TODAY)
    version = confirm(incident)
    assert [change.label for change in standing(release).changes] == ["対象の件数・人数"]
    with refused(FactsChanged):
        issued(release, TODAY)
    assert issued(letter, TODAY).account_version == version
    assert "第2版" in DeskUser(officer).client.get(letter.get_absolute_url()).text


def test_one_press_makes_a_draft_anew_and_shows_what_was_written_beside_it(officer):
    incident = accounted()
    own = {"overview": "お子様の通知書を誤って送りました。", "other": "説明会を開きます。"}
    letter = reworded(draft(incident, LETTER), to="保護者の皆様", **own)
    confirm(incident, cause="設定を誤っていました。")
    user = at_desk(officer, letter).click("最新の内容を反映")
    text = whole(letter)
    assert all(words in text for words in ("保護者の皆様", letter.number, PARTS["summary"], "設定を誤っていました。"))
    assert [(words in text, words in user.text) for words in own.values()] == [(False, True)] * 2
    user.click("保存して確認", text_other=own["other"])
    assert former_words(fresh(letter)) == [("概要", own["overview"])]
    assert not standing(letter).changes


@pytest.mark.parametrize("kind", [RELEASE, COUNCIL])
def test_only_a_letter_rewords_a_part(officer, kind):
    paper = draft(accounted(), kind)
    for change in ({"overview": "別の概要"}, {"title": "別の件名"}):
        with refused(DomainError, match="言い換えられません"):
            reworded(paper, **change)
    user = DeskUser(officer)
    user.page = user.open(page("complete_statement", paper))
    assert not user.page.root.xpath("//*[@name='text_overview' or @name='text_cause' or @name='title']")
    end_transaction()
    with nothing_written():
        user.click("プレビューを更新", text_attachment="別紙のとおり")
    assert "別紙のとおり" in user.page.root.get_element_by_id("paper").text_content()
    user.click("保存して確認")
    assert "別紙のとおり" in lines(paper)


def test_a_letter_cannot_lose_an_item_of_the_law(officer):
    letter = reworded(draft(accounted(), LETTER), secondary_damage="")
    with refused(DomainError, match="二次被害"):
        issued(letter, TODAY)


def test_what_a_paper_adds_is_checked_for_names_when_it_is_issued(officer):
    person(Role.CLERK, name="例示 保")
    release = reworded(draft(accounted(), RELEASE), response="担当の例示 保が訪問しました。")
    with refused(NamesStaff, match="例示 保"):
        issued(release, TODAY, names_checked=True)
    reworded(release, response="例示保育園で説明会を開きます。")
    with refused(LooksLikeName, match="例示保育園"):
        issued(release, TODAY)
    at_desk(officer, release).click("発出してPDFを作成", names_checked=True)
    assert fresh(release).issued_on == TODAY


@pytest.mark.parametrize("is_confirmed_again", [False, True])
def test_a_letter_that_has_left_is_recorded_with_its_words_whatever_has_changed(officer, is_confirmed_again):
    incident = accounted()
    letter = complete(draft(incident, LETTER, EARLIER))
    edited(fresh(incident), "150名分", cause="設定の誤り")
    if is_confirmed_again:
        confirm(incident, cause="設定を誤っていました。")
    user = DeskUser(officer)
    user.page = user.open(page("issue_statement", letter))
    assert "発出してPDFを作成" not in user.text
    label = "この文面のまま" if is_confirmed_again else "送付済みとして登録"
    user.click("既に送付した書類を登録").click(label, sent_on=str(EARLIER), means="letter")
    letter = fresh(letter)
    assert (letter.issued_on, letter.account_version.number, texts(letter)["cause"]) == (EARLIER, 1, PARTS["cause"])


def test_a_letter_and_a_release_go_for_approval_together(officer):
    approval.choose()
    desk = approval.office()
    incident = accounted("2名分", "rule43_1", has_special_care=True)
    letter = draft(incident, LETTER)
    typed = {"number": "第1号", "addressee": True, "with_release": True}
    user = at_desk(desk.clerk, letter).click("プレビューを更新", **typed)
    assert PARTS["title"] in user.page.root.get_element_by_id("paper").text_content()
    user.click("保存して決裁依頼")
    release = Statement.objects.get(kind=RELEASE)
    assert fresh(incident).publication == "at_once"
    head = DeskUser(desk.head).visit(incident)
    assert all(paper.title in head.text for paper in (letter, release))
    head.click("2件を決裁")
    assert [issued(paper, TODAY).issued_on for paper in (letter, release)] == [TODAY] * 2


def test_a_release_that_was_not_ticked_is_not_submitted(officer):
    approval.choose()
    incident = accounted("2名分", "rule43_1", has_special_care=True)
    release = draft(incident, RELEASE)
    at_desk(approval.office().clerk, draft(incident, LETTER)).click("保存して決裁依頼", number="第1号", addressee=True)
    assert (standing(release).approval, fresh(incident).publication) == ("", "")


def test_a_correction_is_made_from_the_present_snapshot(officer):
    incident = accounted()
    letter = issued(reworded(draft(incident, LETTER), to="保護者の皆様", cause="照合の漏れ", other="説明会"), TODAY)
    confirm(incident, cause="設定を誤っていました。")
    correction = STATEMENTS.draft_correction(fresh(letter), "訂正します。", TODAY, SYSTEM)
    said = texts(correction)
    assert [said[key] for key in ("to", "other", "cause")] == ["保護者の皆様", "説明会", "設定を誤っていました。"]
    assert correction.title == "個人情報の取扱いに関するお詫びとお知らせ（訂正）"
    assert (former_words(fresh(correction)), standing(correction).changes) == ([("原因", "照合の漏れ")], [])


@pytest.mark.parametrize(
    ("typed", "heirs", "expected"),
    [
        ("練馬区　区民部 税務課", ["収納課"], "練馬区　区民部 収納課"),
        ("区民部税務課管理係", ["区民税務課"], "区民部 区民税務課管理係"),
        ("税務課（旧税務課）", ["課税課", "納税課"], "課税課、納税課（旧税務課）"),
    ],
)
def test_a_contact_from_before_a_reorganization_does_not_go_out(officer, typed, heirs, expected):
    old = DepartmentFactory(name="税務課")
    incident = accounted(parts={"contact": typed})
    release = draft(incident, RELEASE)
    heirs = [NewDepartment(name, old.parent, "課長") for name in heirs]
    reorganize([old], heirs, on=TODAY, actor=SYSTEM, reason="改正")
    with refused(AccountNotReady, match="組織改正"):
        issued(release, TODAY)
    confirm(incident, contact=suggested_texts(source_of(fresh(incident)), TODAY)["contact"])
    assert texts(issued(release, TODAY, facts_checked=True))["contact"] == expected


@pytest.mark.parametrize(
    ("before", "after"), [("税務課", "課税課"), ("税務課", "区民税務課"), ("区民税務課", "税務課")]
)
def test_a_contact_follows_a_renamed_department_unless_another_has_its_former_name(before, after):
    DepartmentFactory(name=before).store_as(SYSTEM, action="edit_organization", name=after)
    assert contact_on(f"{before}管理係", TODAY) == f"{after}管理係"
    DepartmentFactory(name="納税課").store_as(SYSTEM, action="edit_organization", name=before)
    assert contact_on(f"{before}管理係", TODAY) == f"{before}管理係"


def of_an_earlier_release(paper):
    paper.sections.get(key="cause").store_as(SYSTEM, action="load_demo", text="以前の文", drafted="以前の文")
    return fresh(paper).store_as(SYSTEM, action="load_demo", account_version=None, wording_edition=3)


def test_a_stored_draft_keeps_its_approval_until_a_fact_changes_and_any_other_is_made_anew(officer):
    approval.choose()
    incident = accounted()
    letter = complete(draft(incident, LETTER))
    approval.approved(reworded(letter, cause="以前の文"), approval.office())
    release = draft(incident, RELEASE)
    for paper in (letter, release):
        of_an_earlier_release(paper)
    adopt_wording()
    with nothing_written():
        adopt_wording()
    assert (standing(letter).is_approved, bool(standing(release).changes)) == (True, True)
    services.refresh_statement(release, on=TODAY, actor=SYSTEM)
    assert [texts(paper)["cause"] for paper in (letter, release)] == ["以前の文", PARTS["cause"]]
    edited(fresh(incident), "150名分", cause="設定の誤り")
    confirm(incident)
    assert not standing(letter).is_approved


def test_two_incidents_stand_one_after_the_other_and_each_must_be_confirmed(officer):
    first = accounted()
    second = accounted(parts={"title": "名簿の盗難", "summary": "名簿が盗まれました。"})
    user = DeskUser(officer)
    user.page = user.open(reverse("draft_statement", args=[first.pk]))
    user.click("下書き作成", kind=RELEASE, others=str(second.pk))
    release = Statement.objects.get()
    text = whole(release)
    order = [
        "「通知書の誤送付」、「名簿の盗難」の2件",
        "お詫び",
        "事案１",
        "同封しました",
        "事案２",
        "盗まれました",
        "収納課",
    ]
    assert sorted(order, key=text.index) == order
    assert text.count("お詫び") == text.count("収納課") == 1
    edited(Incident.objects.get(pk=second.pk), "150名分", recovery="all")
    with refused(AccountNotReady):
        issued(release, TODAY)
    version = confirm(second, title="名簿の盗難", summary="名簿は見つかりました。")
    services.refresh_statement(release, on=TODAY, actor=SYSTEM)
    assert "名簿は見つかりました。" in whole(issued(release, TODAY))
    assert release.joint.get().account_version == version


@pytest.mark.parametrize("kind", [StatementKind.PROMPT, StatementKind.FINAL, LETTER])
def test_a_paper_is_edited_beside_its_preview_with_few_fields_in_view(officer, kind):
    """A report's gaps stand in view on the same page, so it has none here."""
    paper = complete(drafted(accounted(), kind, "" if kind == LETTER else "act", TODAY))
    shown = DeskUser(officer).open(page("complete_statement", paper)).root
    in_view = shown.xpath("//form[@id='page-form']//*[self::textarea or self::input][not(ancestor::details)]")
    names = {field.name for field in in_view if field.get("type") != "hidden"}
    assert len(names) <= 9
    assert not any(name.startswith("heading_") for name in names)
    assert paper.title in shown.get_element_by_id("paper").text_content()
