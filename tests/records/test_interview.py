"""Filing by questions: each kind reaches 回答の確認 without a warning, and choices write and settle what they say."""

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from registry.activities.corrections import correct_activity
from registry.activities.models import ActivityVersion
from registry.activities.transfers.services import transfer_activity
from registry.records.interview import steps as interview_steps
from registry.records.interview.forms import PageForm
from registry.records.interview.script import pages
from registry.records.models import Proposal
from registry.records.papers.layouts import offered
from registry.records.papers.services.papers import create_paper
from registry.records.proposals.services import steps
from registry.records.review.checks import RULES
from registry.records.review.checks.running import check_file
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, PROVISION, kind_of
from tests.interviews import drawn_questions
from tests.organization.factories import person
from tests.organization.test_modules import switch_off
from tests.records.factories import change_of, decided, draft, edited, section, the_record
from tests.registry.factories import registered_activity
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
TYPED = {
    "purpose": "案内のため。",
    "work": "通知の印刷",
    "partner_name": "見本株式会社",
    "linked_on": "R29.4.1",
    "period_from": "R29.4.1",
    "period_to": "R30.3.31",
    "items": "氏名、病歴",
    "provided_items": "氏名、病歴",
    "received_items": "なし",
    "volume": "約300人",
    "kinds": ["family_register"],
    "grounds": ["act_law"],
    "ground_law": "地方税法",
}
CONNECTION = {"line": "lgwan", "frequency": "daily", "boundary": "unconfirmed", "outage": "wait"}


def clerk_of(client, department):
    user = person(Role.CLERK, department)
    client.force_login(user)
    return user


def address(record, slug):
    return reverse("answer_questions", args=[kind_of(record), record.pk, slug])


def send(client, record, slug, **given):
    record.refresh_from_db()
    response = client.post(address(record, slug), {"lock": record.lock} | given)
    record.refresh_from_db()
    return response


def answer_all(client, page, seen=None, **given):
    """Answers page after page, a choice that is not `given` with its first.

    Returns the last page and the questions that were asked. `seen` collects the pages.
    """
    keys = []
    while "asked" in page.context:
        asked = page.context["asked"]
        if seen is not None:
            seen.append(page)
        keys += [one.key for one in asked.questions]
        data = {field.name: field.value() or TYPED.get(field.name, "") for field in asked.form}
        data = {name: value for name, value in data.items() if value}
        data = (
            {one.key: asked.form.fields[one.key].choices[0][0] for one in asked.choices}
            | data
            | {"lock": asked.record.lock}
        )
        data |= {"cloud": "no", "connects": "no"} | given
        sent = client.post(address(asked.record, page.context["page"].slug), data)
        assert sent.status_code == 303, sent.context["form"].errors
        page = client.get(sent["Location"])
    return page, keys


def start(client, *kinds, makes_file="no", **typed):
    department = section("収納課")
    clerk_of(client, department)
    own = registered_activity(
        department=department, name="収納に関する業務", number_as_printed="0901-01", items="氏名、住所、生年月日、病歴"
    )
    other = registered_activity(department=section("税務課"), name="課税に関する業務", number_as_printed="0902-01")
    url = reverse("find_procedures", query={"started": 1, "kind": kinds})
    data = {"activity": own.pk, "providing_activity": other.pk, "purpose": "案内のため。", "makes_file": makes_file}
    data |= typed | client.tokens_for(url)
    client.post(url, data)
    return client.get(client.post(url, data)["Location"])  # as after the browser's Back


def keyword_warnings(proposal):
    return [one.rule.code for one in check_file(proposal).found if one.rule.code.startswith("K")]


def test_the_script_names_only_what_exists():
    for code, of_kind in pages().items():
        fields = FORMS[code].base_fields
        questions = [one for page in of_kind for one in page.questions]
        assert max(len(page.questions) for page in of_kind) <= 4
        assert {*KINDS[code].required} <= {
            name for one in questions for name in (*one.names(KINDS[code].model()), *one.into)
        }
        assert all(one.key not in fields if one.choices else one.names(KINDS[code].model()) for one in questions)
        assert {name for one in questions for name in one.settles if name.isascii()} <= {*RULES}


@pytest.mark.parametrize("code", KINDS)
def test_each_kind_is_filed_without_a_keyword_warning(client, code):
    last, _ = answer_all(client, start(client, code))
    proposal = Proposal.objects.get()
    assert last.request["PATH_INFO"] == reverse("request_approval", args=[proposal.pk])
    found = [finding.words for finding in last.context["filing"].findings if finding.words]
    assert (last.context["obstacle"], [words for words in found if "項目に「病歴」" not in words]) == (None, [])
    assert "未回答" not in last.text
    assert "未確認 2件" in last.text
    assert reverse("print_record", args=[KINDS[code], the_record(proposal).pk]) in last.text
    assert the_record(proposal).answers["restriction"] if code != "out-of-purpose" else "人数" in last.text


def test_what_two_kinds_share_is_asked_once_and_follows_until_one_sheet_says_otherwise(client):
    last, keys = answer_all(client, start(client, "outsourcing", "linkage"))
    outsourcing, linkage = Proposal.objects.get().records()
    assert (len(keys), last.context["obstacle"], keyword_warnings(linkage.proposal)) == (len({*keys}), None, [])
    assert (linkage.purpose, linkage.partner_name) == (outsourcing.purpose, outsourcing.partner_name)
    assert (linkage.linked_on, linkage.provided_items) == (outsourcing.period_from, outsourcing.items)
    assert "個人情報を閲覧しない" in linkage.linkage_form
    edited(linkage, provided_items="氏名")
    written = outsourcing.history.count()
    send(client, outsourcing, "items", items="住所", volume="約9人", handover="media")
    linkage.refresh_from_db()
    assert outsourcing.history.count() == written + 1, "texts and choices are one write"
    assert (linkage.provided_items, linkage.volume) == ("氏名", "約9人")


@pytest.mark.parametrize("kind", [OUT_OF_PURPOSE, PROVISION], ids=["use", "provision"])
def test_a_change_answers_for_last_time_by_a_choice(client, kind):
    grounds = {"grounds": ["council"], "criterion_article": None, "criterion_type": None, "applied_on": ""}
    proposal = change_of(the_record(decided(kind, **grounds)), purpose="新しい目的")
    clerk_of(client, proposal.department)
    assert "K11" in keyword_warnings(proposal)
    send(
        client, the_record(proposal), "further", duty="unconfirmed", verification="other", verification_other="苦情1件"
    )
    assert "K11" not in keyword_warnings(proposal)
    filing = client.get(reverse("request_approval", args=[proposal.pk])).context["filing"]
    assert "新しい目的" in [line.cell.text for line in filing.shown.lines if line.earlier]
    assert [one.text for one in filing.shown.given if one.label == "前回分の検証"] == ["苦情1件"]


def test_a_choice_replaces_only_its_own_sentence_and_the_head_sees_them_all(client):
    record = the_record(draft(LINKAGE, volume="約300人"))
    clerk = clerk_of(client, record.proposal.department)
    send(client, record, "connection", **CONNECTION, linkage_form="通信は暗号化する。")
    assert {"K4", "K6"}.isdisjoint(keyword_warnings(record.proposal))
    assert "K2" in keyword_warnings(record.proposal)
    reworded = record.linkage_form.replace("毎日行う", "毎朝行う")
    send(client, record, "connection", **CONNECTION | {"line": "dedicated"}, linkage_form=reworded)
    assert record.linkage_form.splitlines()[:3] == [
        "通信は暗号化する。",
        "専用回線により送受信する。",
        "送受信は、毎朝行う。",
    ]
    page = send(client, record, "connection", **CONNECTION | {"frequency": "monthly"}, linkage_form=record.linkage_form)
    assert "以前の内容が残っていないか" in client.get(page["Location"]).text

    layout = next(one for one in offered(timezone.localdate()) if one.code == "paper-linkage")
    paper = create_paper(record.proposal, layout=layout, actor=SYSTEM)
    assert "LGWANにより送受信する。" in paper.sections.get(key="protection").text
    steps.request_approval(record.proposal, actor=clerk)
    late = send(client, record, "connection", **CONNECTION, linkage_form="遅れた入力")
    assert (late.status_code, "遅れた入力" in late.text) == (409, True)
    client.force_login(person(Role.HEAD, record.proposal.department))
    shown = client.get(reverse("approve_proposal", args=[record.proposal_id]))
    rows = {one.label: one.text for one in shown.context["filing"].shown.given}
    assert rows.items() >= {"回線": "LGWAN", "件数・人数": "約300人", "管理の範囲": "未確認"}.items()
    assert rows["結合の形態"] == "通信は暗号化する。\n送受信は、毎朝行う。"
    assert ("約300人" in shown.text, "/cell/" in shown.text) == (True, False)


def test_one_can_stop_half_way_and_resume_but_not_go_on(client):
    page = start(client, "linkage")
    record = page.context["asked"].record
    with nothing_written():
        for slug, given, words in [
            ("partner", {"partner_name": "見本社"}, "結合年月日を入力してください。"),
            ("partner", {"linked_on": "R9.2.30", "then": "pause"}, "という日はありません"),
            ("connection", CONNECTION | {"line": ""}, "「未確認」を選択します。"),
            ("connection", CONNECTION | {"line": "other"}, "「その他」の内容を入力してください。"),
            ("handling", {"terms": ["oath", "unconfirmed"], "then": "pause"}, "同時には選択できません"),
            ("handling", {"terms": ["clauses", "no_contract"], "then": "pause"}, "同時には選択できません"),
            ("connection", CONNECTION | {"lock": 0}, "保存"),
        ]:
            refused = send(client, record, slug, **given)
            assert refused.status_code == 422
            assert words in str(refused.context["form"].errors)
    assert send(client, record, "partner", partner_name="見本社", then="pause")["Location"] == reverse("home")
    resume = reverse("resume_proposal", args=[record.proposal_id])
    [row] = [one for one in client.get(reverse("home")).context["inbox"].own.rows if one.task.step_url == resume]
    assert (row.task.button, row.days <= 7) == ("再開", True)
    assert (client.get(resume)["Location"], record.partner_name) == (address(record, "partner"), "見本社")
    assert send(client, record, "items", then="back")["Location"] == address(record, "partner")
    assert client.get(address(record, "nothing")).status_code == 404
    clerk_of(client, section("別の課"))
    assert client.get(address(record, "partner")).status_code == client.get(resume).status_code == 404


def test_the_first_page_needs_an_answer_and_keeps_it_on_the_way_back(client):
    clerk_of(client, section("収納課"))
    url = reverse("find_procedures")
    assert client.get(url, {"started": "1"}).status_code == 422
    assert client.get(url, {"started": "1", "kind": "activity"})["Location"] == reverse("create_activity")
    assert 'href="?ticked=linkage"' in client.get(url, {"started": "1", "kind": "linkage"}).text
    assert client.get(url, {"ticked": "linkage"}).context["ticked"] == ["linkage"]
    assert "必要な手続を確認" in client.get(url, {"guide": "1"}).text


def test_the_kinds_of_a_provision_are_named_but_never_ticked_for_the_clerk(client):
    record = start(client, "provision").context["asked"].record
    send(client, record, "items", items="氏名、病歴", then="pause")
    assert (record.items, record.kinds) == ("氏名、病歴", [])
    refused = send(client, record, "items", items="氏名、病歴")
    assert "kinds" in refused.context["form"].errors
    assert "候補（未選択）：戸籍等事項、心身健康。" in refused.text


def test_number_data_narrows_the_grounds(client):
    record = start(client, "provision").context["asked"].record

    def grounds():
        return [code for code, _ in client.get(address(record, "grounds")).context["form"].fields["grounds"].choices]

    assert grounds() == ["act_law", "act_consent", "act_public_body", "act_special"]
    edited(record, number_data="specific")
    assert grounds() == ["number_19"]


def test_the_answers_take_a_corrected_activity_in_place_also_in_the_offered_titles(client):
    last, _ = answer_all(client, start(client, "outsourcing", "linkage"))
    url, proposal = last.request["PATH_INFO"], Proposal.objects.get()
    version = ActivityVersion.objects.get(name="収納に関する業務")
    correct_activity(version, values={"name": "徴収の業務"}, lock=version.lock, reason="誤記のため", actor=SYSTEM)
    for labels in (["業務の名称", "件名"], ["業務の名称"]):
        (panel,) = html.fromstring(client.get(url).text).xpath("//*[@aria-labelledby='changed-facts']")
        assert panel.xpath(".//dt/text()") == labels
        assert client.get(client.post(panel.xpath(".//form/@action")[0])["Location"])["Location"] == url
    proposal.refresh_from_db()
    outsourcing, linkage = proposal.records()
    assert (proposal.title, outsourcing.subject) == ("徴収の業務に係る外部委託・電算結合", "徴収の業務に係る外部委託")
    assert (linkage.activity_name, client.get(url).context["obstacle"]) == ("徴収の業務", None)


def test_a_page_whose_activity_has_moved_gives_back_what_was_typed(client):
    record = start(client, "outsourcing").context["asked"].record
    version = ActivityVersion.objects.get(name="収納に関する業務")
    transfer_activity(version, department=section("保育課"), on=timezone.localdate(), reason="分掌の変更", actor=SYSTEM)
    late = send(client, record, "work", work="<b>印刷</b>")
    assert late.status_code == 404
    assert ("移管" in late.text, html.fromstring(late.text).xpath("//*[@id='typed']/li/text()")) == (
        True,
        ["<b>印刷</b>"],
    )
    assert "印刷" not in client.post("/nowhere/", {"work": "印刷"}).text


def test_only_the_kinds_in_use_are_offered(client):
    name_ward("練馬区", actor=SYSTEM)
    switch_off("linkage")
    department = section("収納課")
    clerk_of(client, department)
    url = reverse("find_procedures")
    adding = reverse("add_record", args=[draft(PROVISION, department=department).pk])
    for page in (client.get(url), client.get(url, {"guide": "1"}), client.get(adding)):
        assert ('value="provision"' in page.text, 'value="linkage"' in page.text) == (True, False)
    assert client.get(url, {"started": "1", "kind": "linkage"}).status_code == 422
    answers = {"answered": "1", "activity": "new", "activity_name": "見本", "makes_file": "no", "uses_numbers": "no"}
    for connects in ("yes", "unknown"):
        found = client.get(url, answers | {"uses_cloud": "yes", "connects": connects}).context
        assert (found["plan"].kinds, found["open_sheets"]) == ([KINDS["outsourcing"]], [])


@pytest.mark.parametrize(
    ("registered", "offered"),
    [
        ("1氏名、２．住所、(3) 3歳児健診の結果", ["氏名", "住所", "3歳児健診の結果"]),
        ("1月の所得、氏名", ["1月の所得", "氏名"]),
        ("1月の所得", ["1月の所得"]),
    ],
)
def test_the_items_of_the_activity_are_offered_without_their_numbering(registered, offered):
    page = next(one for one in pages()["linkage"] if one.slug == "items")
    form = PageForm(None, the_record(draft(LINKAGE, provided_items="")), page.questions, registered).form
    assert [value for value, _ in form.fields["registered_items"].choices] == offered


@pytest.mark.parametrize("provided", ["", "氏名"])
def test_the_items_question_says_that_a_new_item_changes_the_activity_too(provided):
    page = next(one for one in pages()["linkage"] if one.slug == "items")
    record = the_record(draft(LINKAGE, provided_items=provided))
    for registered in ("氏名、住所", ""):
        form = PageForm(None, record, page.questions, registered).form
        assert ("業務登録の変更も必要" in form["provided_items"].help_text) == bool(registered)


def test_the_head_is_told_of_a_new_file(client):
    proposal = answer_all(client, start(client, "linkage", makes_file="yes"))[0].context["proposal"]
    steps.request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    client.force_login(person(Role.HEAD, proposal.department))
    assert "名簿やデータベースを新たに作成します" in client.get(reverse("approve_proposal", args=[proposal.pk])).text


def test_an_answer_that_the_items_speak_against_is_pointed_out(client):
    record = the_record(draft(LINKAGE, provided_items="氏名、マイナンバー、病歴", number_data="none"))
    clerk_of(client, record.proposal.department)
    url = reverse("request_approval", args=[record.proposal_id])
    page = client.get(url).text
    assert ("項目に「マイナンバー」" in page, "項目に「病歴」" in page) == (True, True)
    edited(record, number_data="specific", sensitive_data="yes")
    assert "項目に「" not in client.get(url).text


def test_the_page_after_an_answer_does_not_count_the_tasks_again(client):
    department = section("収納課")
    clerk_of(client, department)
    record = the_record(draft(department=department, kind=LINKAGE))
    client.get(reverse("home"))
    saved = send(client, record, "items", then="back")
    assert saved.status_code == 303
    assert "data-counts" not in client.get(saved["Location"], follow=True).text


@pytest.mark.parametrize("code", list(KINDS))
def test_every_question_shows_its_fields(client, monkeypatch, code):
    monkeypatch.setattr(interview_steps, "applies", lambda *arguments: True)  # no one sheet meets all conditions
    record = the_record(draft(KINDS[code]))
    clerk_of(client, record.proposal.department)
    for page in pages()[code]:
        response = client.get(address(record, page.slug))
        drawn = dict(drawn_questions(response, response.context["asked"].blocks))
        for question in page.questions:
            expected = {question.key} if question.choices else set(question.names(record))
            expected = {name.replace("activity_number", "activity") for name in expected}
            assert expected, question.key
            assert expected <= {name.partition(".")[0] for name in drawn[question]}  # rows have "field.column"


@pytest.mark.parametrize(("started_on", "start"), [("令和29年4月1日", "令和29年4月1日"), ("平成12年4月1日", "")])
def test_a_sheet_opens_with_the_persons_of_its_activity_and_with_a_start_that_is_to_come(client, started_on, start):
    department = section("収納課")
    clerk_of(client, department)
    activity = registered_activity(
        department=department, number_as_printed="0701-02", persons="約1,200人", started_on=started_on
    )
    sheet = the_record(draft(department=department, activity_number=activity.activity.number, linked_on=""))
    assert client.get(address(sheet, "partner")).context["form"]["linked_on"].value() == start
    page = client.get(address(sheet, "items")).text
    assert 'value="約1,200人"' in page
    assert "業務登録から引き継ぎました" in page
