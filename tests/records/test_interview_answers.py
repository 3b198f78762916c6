"""What becomes of an answer: the checks that it leaves open, the procedures that it calls for, its cell and code."""

import copy

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM, WriteContext
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from registry.filing.timeline import timeline_of
from registry.records.filings.links import question_url
from registry.records.filings.sheets import RecordSheet
from registry.records.interview import question_definitions, stored_answers
from registry.records.interview.question_definitions import page_url
from registry.records.interview.services import answer_questions
from registry.records.models import Proposal
from registry.records.proposals.services import drafting, steps
from registry.records.proposals.services.drafting import remove_record
from registry.records.review.checks import RULES
from registry.records.review.checks.running import check_file
from registry.records.review.services.checks import answer_check
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, PROVISION, kind_of
from tests.organization.factories import person
from tests.organization.test_features import switch_off
from tests.records.factories import add_sheet, change_of, decided, draft, edited, section, the_record
from tests.records.fragments import sheet_fragment
from tests.records.test_interview import answer_all, clerk_of, send, start
from tests.registry.factories import registered_activity
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
KNOWN = {"sensitive_data": "no", "number_data": "none"}


def answer(record, **given):
    """Make the choices, and remove any sheet that they bring."""
    answers = {question_definitions.questions()[key]: [code] for key, code in given.items()}
    record.refresh_from_db()
    before = record.proposal.records()
    answer_questions(record, questions=list(answers), values={}, answers=answers, lock=record.lock, actor=SYSTEM)
    for sheet in record.proposal.records():
        if sheet not in before:
            remove_record(sheet, actor=person(Role.CLERK, record.proposal.department))
    record.refresh_from_db()


def waiting(proposal):
    checks = check_file(proposal)
    assert not any(one.unconfirmed for one in checks.clear)
    found = checks.reading.unconfirmed
    codes = {code for one in found for code in ("K12", one.check) if code}
    return {code: [one.label for one in found if code in ("K12", one.check)] for code in codes}


def offered(proposal):
    return [kind.code for kind in check_file(proposal).offers]


@pytest.mark.parametrize("code", KINDS)
def test_no_check_is_passed_on_a_choice_that_is_unconfirmed(code):
    record = the_record(draft(KINDS[code], **KNOWN))
    answer(record, **{one.key: "no" for one in question_definitions.questions_of(record) if "no" in one.choices})
    assert waiting(record.proposal) == {}
    for question in (one for one in question_definitions.questions_of(record) if one.choices):
        assert question.check in RULES or not question.settles
        with rolled_back():
            answer(record, **{question.key: "unconfirmed"})
            checks = () if question.may_stay_blank([record]) else ("K12", question.check)
            assert waiting(record.proposal) == {name: [question.label] for name in checks if name}


def test_nor_on_what_is_typed_or_left_open():
    record = the_record(draft(OUTSOURCING, **KNOWN))
    for values, expected in [
        ({"volume": "不明"}, {"K5", "K12"}),
        ({"sensitive_data": ""}, {"K7", "K12"}),
        ({"number_data": ""}, {"K7", "K12"}),
        ({"partner_address": "確認中です。"}, {"K12"}),
        ({"items": "氏名、所在不明", "work": "未確認の口座を照会する。"}, set()),
    ]:
        with rolled_back():
            edited(record, **values)
            assert {*waiting(record.proposal)} == expected, values
    edited(record, protection="操作ログと実績の突合は未確認。")
    assert "突合" not in check_file(record.proposal).reading.text
    answer(record, erasure="other:事業者に確認中")
    assert waiting(record.proposal)["K3"] == ["消去の時期"]


def test_no_page_shows_an_unconfirmed_answer_as_passed(client):
    proposal = answer_all(client, start(client, "outsourcing"), items="氏名", **KNOWN)[0].context["proposal"]
    record, url = the_record(proposal), reverse("request_approval", args=[proposal.pk])
    page = client.get(url)
    passed = " ".join(one.rule.name for one in page.context["checks"].clear)
    assert "指摘なし" in page.text
    assert ("業務登録" in passed, "資料と記録票" in passed) == (True, False)
    answer(record, outage="unconfirmed")
    answer_check(proposal, rule="K6", reason="停止しないため", lock=0, actor=person(Role.CLERK, proposal.department))
    pages = [client.get(url), client.get(reverse("proposal_checks", args=[proposal.pk]))]
    assert all(f'href="{question_url(record, question="outage")}">停止時の対応' in one.text for one in pages)
    assert ("1件 未確認" in pages[1].text, "指摘事項はありません" in pages[1].text) == (True, False)
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    client.force_login(person(Role.OFFICE))
    for page in [pages[0], client.get(reverse("accept_proposal", args=[proposal.pk]))]:
        assert ("未確認 1件" in page.text, "指摘なし" in page.text) == (True, False)


def test_a_choice_whose_sentence_was_reworded_says_so_on_each_sheet_that_has_it(client):
    proposal = answer_all(client, start(client, "outsourcing", "linkage"))[0].context["proposal"]

    def noted():
        records = proposal.records()
        return [[line.label for line in RecordSheet(one, records).unprinted if line.note] for one in records]

    assert noted() == [[], []]
    outsourcing, logs = proposal.records()[0], question_definitions.questions()["logs"]
    (sentence,) = logs.sentences(logs.answer(outsourcing))
    edited(outsourcing, protection=outsourcing.protection.replace(sentence, "操作の記録は、毎日確認する。"))
    assert noted() == [[logs.label]] * 2


@pytest.mark.parametrize(
    ("first", "choice", "missing", "left"),
    [
        ("outsourcing", {"handover": "line"}, "linkage", {"received", "line", "frequency", "boundary"}),
        (
            "linkage",
            {"cloud": "yes"},
            "outsourcing",
            # The period is asked for its end, which a linkage does not need.
            {"subject", "work", "site", "duty", "period", "method", "subcontracting"},
        ),
    ],
)
def test_the_missing_sheet_is_offered_and_asks_only_what_is_new(client, first, choice, missing, left):
    plain = {"items": "氏名", "provided_items": "氏名", "sensitive_data": "no"}
    last, _ = answer_all(client, start(client, first), linkage_end="open", **plain, **choice)
    proposal = last.context["proposal"]
    drafting.remove_record(proposal.records()[1], actor=person(Role.CLERK, proposal.department))
    last = client.get(last.request["PATH_INFO"])
    assert f"{KINDS[missing].label}も必要です" in last.text
    (form,) = [one for one in html.fromstring(last.text).forms if "kind" in one.fields]
    resume = client.post(form.action, dict(form.form_values()))["Location"]
    page = client.get(client.get(resume)["Location"])
    with nothing_written():
        client.post(form.action, dict(form.form_values()))
    last, asked = answer_all(client, page)
    assert ({*asked}, last.context["obstacle"], last.context["checks"].open) == (left, None, [])
    source, added = proposal.records()
    assert (kind_of(added).code, added.activity, added.partner_name) == (missing, source.activity, source.partner_name)


def test_a_sheet_is_called_for_by_any_way_in_and_only_while_it_is_missing():
    department = section("収納課")
    for kind, values, expected in [
        (OUTSOURCING, {"media": "クラウドサービス"}, ["linkage"]),
        (OUTSOURCING, {"protection": "データはLGWANで受け渡す。"}, ["linkage"]),
        (OUTSOURCING, {"protection": "クラウドには保存しない。", "work": "電話回線での受付"}, []),
        (LINKAGE, {"purpose": "クラウドの申込フォームを使う。"}, ["outsourcing"]),
        (LINKAGE, {"linkage_form": "専用回線"}, []),
    ]:
        with rolled_back():
            assert offered(draft(kind, department=department, **values)) == expected, values
    provision = the_record(draft(PROVISION, department=department))
    answer(provision, connects="yes")
    assert offered(provision.proposal) == ["linkage"]
    add_sheet(provision.proposal, LINKAGE)
    assert offered(provision.proposal) == []

    same = {"department": department, "activity_name": "見本の業務", "partner_name": "見本株式会社"}
    cloud = draft(OUTSOURCING, media="クラウド", **same)
    with rolled_back():
        steps.withdraw_proposal(draft(LINKAGE, **same), reason="中止のため", actor=person(Role.CLERK, department))
        assert offered(cloud) == ["linkage"]
        decided(LINKAGE, **same)
        assert offered(cloud) == []
    name_ward("練馬区", actor=SYSTEM)
    switch_off("linkage")
    assert offered(cloud) == []


def test_a_record_that_was_struck_out_does_not_count_as_filed():
    same = {"department": section("収納課"), "activity_name": "見本の業務", "partner_name": "見本株式会社"}
    cloud, linkage = draft(OUTSOURCING, media="クラウド", **same), the_record(decided(LINKAGE, **same))
    assert offered(cloud) == []
    timeline_of(linkage).strike_out(linkage, WriteContext(SYSTEM, "strike_duplicate", "重複のため"))
    assert offered(cloud) == ["linkage"]


def test_what_the_guide_was_told_is_answered_on_the_sheets(client):
    clerk_of(client, section("収納課"))
    told = {"activity": "new", "activity_name": "見本", "makes_file": "no", "uses_numbers": "yes", "persons": "1000"}
    told |= {"answered": "1", "kind": ["outsourcing", "out-of-purpose"], "connects": "yes", "uses_cloud": "no"}
    client.post(reverse("find_procedures", query=told), {"title": "見本"})
    outsourcing, linkage, use = Proposal.objects.get().records()
    said = [
        question_definitions.questions()[key].words(one) for key, one in [("handover", outsourcing), ("cloud", linkage)]
    ]
    assert (said, "回線を通じて" in outsourcing.protection) == (["回線・クラウド", "保存しない"], True)
    assert {outsourcing.volume, linkage.volume, question_definitions.questions()["persons"].words(use)} == {
        "1,000人以上10,000人未満"
    }
    assert {one.number_data for one in (outsourcing, linkage, use)} == {"specific"}


def test_a_file_and_an_assessment_follow_from_the_sheet_as_from_the_guide(client):
    record = start(client, "linkage", makes_file="yes").context["asked"].record
    for volume, is_needed in [("約5,000人", True), ("1万人以上", True), ("300人", False), ("800世帯", None)]:
        record = edited(record, volume=volume, number_data="specific")
        related = client.get(reverse("request_approval", args=[record.proposal_id])).context["related"]
        assert [(one.code, one.is_needed) for one in related] == [("file", is_needed), ("assessment", is_needed)]
        further = client.get(record.proposal.get_absolute_url()).context["further"]
        assert len(further) == (0 if is_needed is False else 2)


def cells(record):
    found = {}
    for cell in html.fromstring(sheet_fragment(record)).xpath("//td[@data-field]"):
        found[cell.get("data-field")] = found.get(cell.get("data-field"), "") + cell.text_content()
    return found


def unprinted_labels(record):
    return [answer.label for answer in RecordSheet(record, [record]).given]


# The cell of each choice that has one, beside 個人情報の保護 and 提供先に求める保護措置, which take the sentences.
CELLS = {"subcontracting": "subcontracts", "handover": "media", "method": "contract", "term": "contract"}


@pytest.mark.parametrize("code", KINDS)
def test_each_choice_reaches_its_cell_or_is_listed_as_not_printed(code):
    record = the_record(draft(KINDS[code]))
    before, prose = cells(record), {"outsourcing": "protection", "provision": "demanded_measures"}.get(code)
    for question in (one for one in question_definitions.questions_of(record) if one.choices):
        for chosen in [*question.choices, "other:独自の回答"]:
            with rolled_back():
                answer(record, **{question.key: chosen})
                now, sentences = cells(record), question.sentences([chosen])
                expected = {prose: sentences[0]} if sentences and prose in question.into else {}
                expected |= {CELLS[question.key]: question.words(record)} if question.key in CELLS else {}
                assert {name for name in now if now[name] != before[name]} == {*expected}, (question.key, chosen)
                assert all(text in now[name] for name, text in expected.items())
                assert (question.label in unprinted_labels(record)) != bool(expected), (question.key, chosen)


def test_own_words_that_are_no_sentence_stand_behind_their_label_and_replace_those_of_an_earlier_release():
    stored = {"protection": "退園時", "answers": {"erasure": ["other:退園時"]}}
    record = the_record(draft(KINDS["outsourcing"])).store_as(SYSTEM, action="edit_record", **stored)
    answer(record, erasure="other:退園の1年後")
    assert cells(record)["protection"].strip() == "消去の時期：退園の1年後"


def test_a_text_that_the_choices_wrote_is_not_called_blank():
    record = the_record(draft(LINKAGE, linkage_form=""))
    answer(record, line="lgwan")
    blank = RecordSheet(record, [record]).folded
    assert [row.label for row in blank if "linkage_form" in row.url] == ["結合の形態の補足"]


TYPED = {
    "activity_number": "0701-01",
    "onward_partners": [{"role": "via", "name": "経由先", "note": ""}],
    "subcontracts": [{"name": "再委託先", "work": "封入", "permitted_on": ""}],
    "providing_number": "0701-02",
    "kinds": ["other"],
    "use_forms": ["other"],
    "grounds": ["act_law", "act_special"],
    "foreign_basis": "consent",
    "sensitive_data": "yes",
    "number_data": "specific",
}
LINKS = {"over_outsourcing", "providing_department"}  # chosen rows; the sheet prints a name, if anything


@pytest.mark.parametrize("code", KINDS)
def test_each_typed_answer_is_on_the_sheet_just_when_it_is_listed_as_printed(code):
    record = the_record(draft(KINDS[code]))
    names = {name for one in question_definitions.questions_of(record) for name in one.names(record)} - LINKS
    for name in {"kinds", "use_forms", "grounds"} & names:  # their boxes open the brackets
        setattr(record, name, TYPED[name])
    for name in names:
        other, is_date = copy.copy(record), hasattr(getattr(record, name), "is_blank")
        value = record._meta.get_field(name).to_python("R30.5.6") if is_date else TYPED.get(name, "別の文")
        setattr(other, name, value[:0] if value == getattr(record, name) else value)
        filled = record if value == getattr(record, name) else other
        assert (KINDS[code].label_of(name) in unprinted_labels(filled)) == (cells(other) == cells(record)), name


def test_no_subcontracting_beside_a_subcontractor_is_pointed_out():
    record = the_record(draft(OUTSOURCING, subcontracts=TYPED["subcontracts"]))
    for code, is_wrong in {"with_consent": False, "forbidden": True}.items():
        answer(record, subcontracting=code)
        assert ("F5" in [one.rule.code for one in check_file(record.proposal).open]) == is_wrong


RELEASED = {"回線": ["専用回線"], "頻度": ["daily"], "管理の範囲": ["未確認"], "契約の条件": ["誓約書", "特記事項"]}


def test_answers_stored_under_their_labels_are_kept_also_after_a_rewording(client, monkeypatch):
    registered = registered_activity(department=section("収納課"))
    record = the_record(draft(LINKAGE, department=registered.department))
    record.answers = RELEASED
    record.save_as(SYSTEM, action="edit_record")
    line = stored_answers.fixture("interview")["questions"]["line"]
    monkeypatch.setitem(line, "label", "通信の経路")
    monkeypatch.setitem(line["choices"], "dedicated", {"label": "専用線"})
    clerk_of(client, registered.department)
    form = client.get(page_url(record)).context["form"]
    assert [form[name].value() for name in ("line", "frequency", "frequency_other", "boundary")] == [
        "dedicated",
        "other",
        "daily",
        "unconfirmed",
    ]
    send(client, record, contact="viewing")
    assert record.answers == {
        "line": ["dedicated"],
        "frequency": ["other:daily"],
        "boundary": ["unconfirmed"],
        "terms": ["oath", "clauses"],
        "contact": ["viewing"],
    }
    history = client.get(reverse("proposal_history", args=[record.proposal_id])).text
    assert ("通信の経路：専用線" in history, "dedicated" in history) == (True, False)


def test_an_interview_stopped_before_a_question_was_added_opens_its_page(client):
    record = the_record(draft(LINKAGE, **KNOWN))
    record.answers = {
        "回線": ["LGWAN"],
        "頻度": ["毎日"],
        "管理の範囲": ["相手方との接続点まで"],
        "停止時の対応": ["復旧を待つ"],
    }
    record.save_as(SYSTEM, action="edit_record")
    clerk_of(client, record.proposal.department)
    assert client.get(reverse("resume_proposal", args=[record.proposal_id]))["Location"] == page_url(record)
    assert waiting(record.proposal)["F13"] == ["クラウドへの保存"]


def test_every_released_choice_still_has_its_code():
    for key, released in stored_answers.fixture("interview-released").items():
        assert {*released["choices"].values()} <= {*question_definitions.questions()[key].choices}


def test_a_change_keeps_the_answers_but_those_about_last_time():
    record = the_record(decided(OUTSOURCING))
    record.answers = {"契約の期間": ["複数年"], "outage": ["unconfirmed"], "verification": ["nothing"]}
    record.save_as(SYSTEM, action="edit_record")
    change = the_record(change_of(record, purpose="新しい目的"))
    assert change.answers == {"term": ["several_years"], "outage": ["unconfirmed"]}
