"""A 電算結合 with its 外部委託, read as the council, the office and the auditor get it."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import parse
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.interview.question_definitions import page_url, questions_of
from registry.records.models import Proposal
from registry.records.papers import extracting
from registry.records.papers.layouts import sections_of, unfinished
from registry.records.papers.services.papers import create_paper
from registry.records.papers.sheet_facts import text_from_sheets
from registry.records.proposals.services import drafting, steps
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, kind_of
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.paper_factories import layout, texts_of
from tests.records.test_interview import answer_all, clerk_of, send, start
from tests.records.test_interview_answers import answer
from tests.registry.factories import registered_activity

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def first_texts(record, code="paper-linkage"):
    return texts_of(create_paper(record.proposal, layout=layout(code), actor=SYSTEM))


@pytest.mark.parametrize(
    ("kind", "code", "field"),
    [(LINKAGE, "paper-linkage", "linkage_form"), (OUTSOURCING, "paper-outsourcing-sheet", "protection")],
)
def test_every_choice_stands_under_the_side_that_acts(kind, code, field):
    record = made.the_record(made.draft(kind))
    answer(record, contact="none")
    writing = [question for question in questions_of(record) if field in question.into]
    sentences = [line for question in writing for line in question.sentences([*question.choices])]
    made.edited(record, **{field: "\n".join(sentences)})
    texts = first_texts(record, code)
    sections = sections_of(layout(code).wording, "measures")
    found = {line for part in sections for line in extracting.partner_measures(part, texts[part["key"]])}
    by_partner = ("相手方", "操作の記録は、相手方が", "作業場所")
    assert found == {line for line in sentences if line.startswith(by_partner)}
    assert all(any(line in texts[part["key"]] for part in sections) for line in sentences)


def test_a_new_paper_says_what_was_entered_and_nothing_else():
    record = made.the_record(made.draft(LINKAGE, linked_on="R9.4.1", linkage_form="通信は暗号化する。"))
    answer(record, logs="monthly", terms="no_contract")
    texts = first_texts(record)
    assert (texts["outline"], texts["start"]) == (record.purpose, "令和9年4月")
    assert texts["attachments"] == "・電算結合記録票"
    assert texts["protection"].startswith("・通信は暗号化する。\n【区が")
    assert "特記事項" not in texts["protection"]
    assert unfinished(layout().wording, texts) == ["current", "protection"]
    answer(record, erasure="other:30日後に消去する。")
    texts = first_texts(record)
    assert texts["protection"].endswith("【結合先が講じる保護措置】\n(1) 30日後に消去する。")
    assert unfinished(layout().wording, texts) == ["current"]


def test_a_paper_proposes_the_days_of_each_sheet_and_of_an_end():
    east = OUTSOURCING.model(period_from=parse("R8.4.1"), period_to=parse("R9.3.31"))
    west = OUTSOURCING.model(period_from=parse("R8.5.1"), period_to=parse("R8.9.30"))
    assert text_from_sheets("period", "", "paper-outsourcing-sheet", [east, west]).splitlines() == [
        "令和8年4月1日から令和9年3月31日まで",
        "令和8年5月1日から令和8年9月30日まで",
    ]
    east.ends_on = date(2026, 12, 31)
    for key in ("start", "period"):
        assert text_from_sheets(key, "", "paper-outsourcing", [east]) == "令和8年12月31日で終了"


@pytest.mark.parametrize("kinds", [("outsourcing", "linkage"), ("linkage",)])
def test_the_contractor_handles_what_is_received_and_the_title_keeps_both_kinds(client, kinds):
    given = {"cloud": "yes", "received_items": "氏名、登降園時刻", "subject": "保育ICT運用委託"}
    _, asked = answer_all(client, start(client, *kinds), **given)
    proposal = Proposal.objects.get()

    def items():
        sheets = {kind_of(record): record for record in proposal.records()}
        return sheets[OUTSOURCING].items, sheets[LINKAGE].provided_items

    assert (items(), asked.count("items")) == (("氏名、病歴\n登降園時刻", "氏名、病歴"), 1)
    assert proposal.title == "保育ICT運用委託（電算結合を含む）"
    given |= {"items": "氏名、住所\n登降園時刻", "provided_items": "氏名、住所", "volume": "約9人", "handover": "line"}
    saved = send(client, proposal.records()[0], **given)
    assert items() == ("氏名、住所\n登降園時刻", "氏名、住所")
    assert "2枚目" not in client.get(saved["Location"]).text


def test_the_offered_title_follows_the_sheets(client):
    proposal = start(client, "linkage").context["proposal"]
    other = registered_activity(proposal.department, name="還付に関する業務")
    (added,) = drafting.add_records(proposal, kind=LINKAGE, activities=[other], actor=SYSTEM)
    assert Proposal.objects.get().title == "収納に関する業務ほか1業務に係る電算結合"
    drafting.remove_record(added, actor=proposal.written_by)
    assert Proposal.objects.get().title == "収納に関する業務に係る電算結合"


def test_another_kind_is_added_on_the_page_that_holds_the_answers(client):
    clerk_of(client, made.section("収納課"))
    url = reverse("find_procedures", query={"kind": "linkage"})
    data = {"activity": "new", "activity_name": "保育", "purpose": "連絡のため。", "makes_file": "no"}
    client.post(url, data | {"further_kinds": "outsourcing", "then": "pause"})
    filed = {kind_of(record): record.purpose for record in Proposal.objects.get().records()}
    assert filed == {LINKAGE: "連絡のため。", OUTSOURCING: "連絡のため。"}


def test_a_missing_title_of_the_head_is_proposed_with_the_reason(client):
    record = made.the_record(made.draft(LINKAGE, responsible=""))
    clerk_of(client, record.proposal.department)
    page = client.get(page_url(record))
    assert page.context["form"]["responsible"].value() == "収納課長"
    assert "責任者が未入力のため" in page.text


def test_a_provision_may_demand_no_measure(client):
    record = made.the_record(made.draft(PROVISION, demanded_measures=""))
    clerk_of(client, record.proposal.department)
    assert "同時には選択できません" in send(client, record, measures=["none", "staff"], then="").text
    send(client, record, measures="none")
    assert record.demanded_measures == "措置は求めない。"


def test_the_second_review_has_the_reason_of_the_return_and_the_way_to_a_consultation(client):
    proposal = steps.approve_proposal(made.awaiting_head(LINKAGE), actor=SYSTEM, on=timezone.localdate())
    office = person(Role.OFFICE)
    steps.return_proposal(proposal, reason="点検は毎月に", actor=office)
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    client.force_login(office)
    page = client.get(reverse("accept_proposal", args=[proposal.pk]))
    assert "点検は毎月に" in dict(page.context["filing"].reasons)["前回の差戻し"]
    assert "「論点を諮問する」" in page.text
