"""Filing by questions: each kind reaches 回答の確認 without a warning, and choices write and settle what they say."""

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from registry.activities.corrections import correct_activity
from registry.activities.models import ActivityVersion
from registry.activities.transfers.services import transfer_activity
from registry.records.interview import pages as interview_pages
from registry.records.interview import steps as interview_steps
from registry.records.interview.question_definitions import page_url, questions_for
from registry.records.models import Proposal
from registry.records.papers.layouts import offered
from registry.records.papers.services.papers import create_paper
from registry.records.proposals.services import steps
from registry.records.review.checks import RULES
from registry.records.review.checks.running import check_file
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, PROVISION
from tests.interviews import drawn_questions, served
from tests.organization.factories import person
from tests.organization.test_features import switch_off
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


def send(client, record, **given):
    """Save the page with what it holds and `given`; by 保存して中断 unless `then` says otherwise."""
    response = client.post(page_url(record), served(client.get(page_url(record))) | {"then": "pause"} | given)
    record.refresh_from_db()
    return response


def answer_all(client, page, seen=None, **given):
    """Answers page after page, a choice that is not `given` with its first.

    Returns the last page and the questions that were in view. `seen` collects the pages.
    """
    keys = []
    while "asked" in page.context:
        asked = page.context["asked"]
        if seen is not None:
            seen.append(page)
        keys += [block.question.key for block in asked.blocks if not block.is_shut]
        data = {one.key: asked.form.fields[one.key].choices[0][0] for one in asked.choices}
        data |= {"erasure": "after_processing"} if given.get("cloud") == "yes" else {}
        data |= dict.fromkeys(["sensitive_data", "number_data"], "unconfirmed")
        data |= TYPED | {name: values for name, values in served(page).items() if any(values)}
        if "continues_from" in data:
            del data["period_from"], data["period_to"]
        sent = client.post(page_url(asked.record), data | {"cloud": "no", "connects": "no"} | given)
        assert sent.status_code == 303, sent.context["form"].errors
        page = client.get(sent["Location"])
    return page, keys


def start(client, *kinds, makes_file="no", **typed):
    """Return the page of a draft that was left with its 業務 and its purpose."""
    department = section("収納課")
    clerk_of(client, department)
    own = registered_activity(
        department=department, name="収納に関する業務", number_as_printed="0901-01", items="氏名、住所、生年月日、病歴"
    )
    other = registered_activity(department=section("税務課"), name="課税に関する業務", number_as_printed="0902-01")
    url = reverse("find_procedures", query={"kind": kinds})
    data = {"activity": own.pk, "providing_activity": other.pk, "purpose": "案内のため。", "makes_file": makes_file}
    data = served(client.get(url)) | data | typed | {"then": "pause"}
    assert [client.post(url, data).status_code for _ in range(2)] == [303, 303]  # as after the browser's Back
    return client.get(page_url(Proposal.objects.get().records()[0]))


def test_the_script_names_only_what_exists():
    for code in KINDS:
        fields = FORMS[code].base_fields
        questions = questions_for(code)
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
    assert "restriction" not in the_record(proposal).answers


def test_what_two_kinds_share_is_asked_once_and_follows_until_one_sheet_says_otherwise(client):
    last, keys = answer_all(client, start(client, "outsourcing", "linkage"))
    outsourcing, linkage = Proposal.objects.get().records()
    assert (len(keys), last.context["obstacle"]) == (len({*keys}), None)
    assert (linkage.purpose, linkage.partner_name) == (outsourcing.purpose, outsourcing.partner_name)
    assert (linkage.linked_on, linkage.provided_items) == (outsourcing.period_from, outsourcing.items)
    assert "個人情報を閲覧しない" in linkage.linkage_form
    edited(linkage, provided_items="氏名")
    written = outsourcing.history.count()
    send(client, outsourcing, items="住所", volume="約9人", handover="media")
    linkage.refresh_from_db()
    assert outsourcing.history.count() == written + 1, "texts and choices are one write"
    assert (linkage.provided_items, linkage.volume) == ("氏名", "約9人")


@pytest.mark.parametrize("kind", [OUT_OF_PURPOSE, PROVISION], ids=["use", "provision"])
def test_a_change_answers_for_last_time_by_a_choice(client, kind):
    grounds = {"grounds": ["council"], "criterion_article": None, "criterion_type": None, "applied_on": ""}
    proposal = change_of(the_record(decided(kind, **grounds)), purpose="新しい目的")
    clerk_of(client, proposal.department)
    send(client, the_record(proposal), duty="unconfirmed", verification="other", verification_other="苦情1件")
    filing = client.get(reverse("request_approval", args=[proposal.pk])).context["filing"]
    assert "新しい目的" in [line.cell.text for line in filing.shown.lines if line.earlier]
    assert [one.text for one in filing.shown.given if one.label == "前回分の検証"] == ["苦情1件"]


def test_a_choice_replaces_only_its_own_sentence_and_the_head_sees_them_all(client):
    record = the_record(draft(LINKAGE, volume="約300人"))
    clerk = clerk_of(client, record.proposal.department)
    send(client, record, **CONNECTION, linkage_form="通信は暗号化する。")
    settled = check_file(record.proposal).reading.settled
    assert ({"頻度", "K6"} <= settled, "K2" in settled) == (True, False)
    reworded = record.linkage_form.replace("毎日行う", "毎朝行う")
    send(client, record, **CONNECTION | {"line": "dedicated"}, linkage_form=reworded)
    assert record.linkage_form.splitlines()[:3] == [
        "通信は暗号化する。",
        "専用回線により送受信する。",
        "送受信は、毎朝行う。",
    ]
    page = send(client, record, **CONNECTION | {"frequency": "monthly"}, linkage_form=record.linkage_form)
    assert "以前の内容が残っていないか" in client.get(page["Location"]).text

    layout = next(one for one in offered(timezone.localdate()) if one.code == "paper-linkage")
    paper = create_paper(record.proposal, layout=layout, actor=SYSTEM)
    assert "LGWANにより送受信する。" in paper.sections.get(key="protection").text
    steps.request_approval(record.proposal, actor=clerk)
    late = client.post(page_url(record), CONNECTION | {"lock": record.lock, "linkage_form": "遅れた入力"})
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
        for given, words in [
            ({"partner_name": "見本社", "then": ""}, "結合年月日を入力してください。"),
            ({"linked_on": "R9.2.30", "then": ""}, "という日はありません"),
            ({"then": ""}, "「未確認」を選択します。"),
            ({"line": "other", "then": ""}, "「その他」の内容を入力してください。"),
            ({"terms": ["oath", "unconfirmed"], "then": ""}, "同時には選択できません"),
            ({"terms": ["clauses", "no_contract"], "then": ""}, "同時には選択できません"),
            ({"lock": 99}, "保存"),
        ]:
            refused = send(client, record, **given)
            assert refused.status_code == 422
            assert words in str(refused.context["form"].errors)
    assert send(client, record, partner_name="見本社")["Location"] == reverse("home")
    resume = reverse("resume_proposal", args=[record.proposal_id])
    [row] = [one for one in client.get(reverse("home")).context["inbox"].own.rows if one.task.step_url == resume]
    assert (row.task.button, row.days <= 7) == ("再開", True)
    assert (client.get(resume)["Location"], record.partner_name) == (page_url(record), "見本社")
    clerk_of(client, section("別の課"))
    questions = reverse("answer_questions", args=[LINKAGE, record.pk])
    assert client.get(questions).status_code == client.get(resume).status_code == 404


def test_without_a_kind_the_questionnaire_opens_and_leads_to_each_kind(client):
    clerk_of(client, section("収納課"))
    page = client.get(reverse("find_procedures")).text
    assert ("必要な手続を確認" in page, 'href="?kind=linkage"' in page) == (True, True)


def test_the_kinds_of_a_provision_are_named_but_never_ticked_for_the_clerk(client):
    record = start(client, "provision").context["asked"].record
    send(client, record, items="氏名、病歴")
    assert (record.items, record.kinds) == ("氏名、病歴", [])
    refused = send(client, record, then="")
    assert "kinds" in refused.context["form"].errors
    assert "候補（未選択）：戸籍等事項、心身健康。" in refused.text


def test_number_data_narrows_the_grounds(client):
    record = start(client, "provision").context["asked"].record
    form = send(client, record, number_data="specific", grounds="act_law", then="").context["form"]
    assert "使えない根拠があります" in form.errors["grounds"][0]
    assert [code for code, _ in form.fields["grounds"].choices] == ["number_19", "act_law"]
    form = send(client, record, number_data="specific", grounds="number_19", then="").context["form"]
    assert "grounds" not in form.errors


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
    late = client.post(page_url(record), {"lock": record.lock, "work": "<b>印刷</b>"})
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
    for page in (client.get(url), client.get(url, {"kind": "linkage"}), client.get(adding)):
        assert ('value="provision"' in page.text, 'value="linkage"' in page.text) == (True, False)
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
def test_the_items_of_the_activity_are_offered_without_their_numbering(client, registered, offered):
    activity = registered_activity(section("収納課"), items=registered, persons="")
    clerk_of(client, activity.department)
    page = client.get(reverse("find_procedures"), {"kind": "linkage", "activity": activity.pk})
    assert html.fromstring(page.text).xpath("//*[@data-fills='provided_items']/@value") == offered
    assert "業務登録の変更も必要" in page.text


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
    saved = send(client, record, volume="約9人")
    assert saved.status_code == 303
    assert "data-counts" not in client.get(page_url(record)).text


@pytest.mark.parametrize("code", list(KINDS))
def test_every_question_shows_its_fields(client, monkeypatch, code):
    for module in (interview_steps, interview_pages):
        monkeypatch.setattr(module, "applies", lambda *arguments: True)  # no one sheet meets all conditions
    record = the_record(draft(KINDS[code]))
    clerk_of(client, record.proposal.department)
    response = client.get(page_url(record))
    blocks = [block for column in response.context["columns"] for section in column for block in section.blocks]
    drawn = dict(drawn_questions(response, blocks))
    for question in questions_for(code):
        expected = {question.key} if question.choices else set(question.names(record))
        assert expected, question.key
        assert expected - {"activity_number"} <= {name.partition(".")[0] for name in drawn[question]}  # "field.column"


@pytest.mark.parametrize(("started_on", "start"), [("令和29年4月1日", "令和29年4月1日"), ("平成12年4月1日", "")])
def test_a_sheet_offers_the_persons_of_its_activity_and_opens_with_a_start_that_is_to_come(client, started_on, start):
    department = section("収納課")
    clerk_of(client, department)
    activity = registered_activity(
        department=department, number_as_printed="0701-02", persons="約1,200人", started_on=started_on
    )
    sheet = the_record(draft(department=department, activity_number=activity.activity.number, linked_on=""))
    assert client.get(page_url(sheet)).context["form"]["linked_on"].value() == start
    page = client.get(page_url(sheet)).text
    assert html.fromstring(page).xpath("//*[@value='約1,200人']/@data-fills") == ["volume"]
    assert ("業務登録から引き継ぎました" in page) == bool(start)
