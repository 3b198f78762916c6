"""A line of an incident's history says what the person did, and no more."""

from dataclasses import astuple

import pytest
from django.urls import reverse

from incidents.duties.services.duties import settle_duties
from incidents.external_documents.services import write_paper
from incidents.models import Statement, StatementKind
from incidents.public_explanation.services import put_on_page
from incidents.statements.services import draft_statement
from nerima_core.common import breach_rules
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.models import Role
from tests.dispatches.desk import dispatch_of
from tests.incidents.factories import confirmed, edited
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_statements import issued
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


def own_lines(office, incident):
    entries = office.open(incident.get_absolute_url() + "?tab=history").response.context["entries"]
    return [entry for entry in entries if entry.actor_name != SYSTEM.acting_as().name]


def test_a_judgement_names_the_article_that_changed():
    incident = leak()
    office = Visitor(person(Role.OFFICE))
    incident = edited(incident, data_items="氏名、住所、病歴", item_change="added")
    form = office.open(reverse("answer_duties", args=[incident.pk]))
    same = {f"reply_{answer.head}": answer.reply for answer in incident.duty_answers.all()}
    office.press(form, form.primary()[0], same | {"reply_rule43-1": "yes"})
    (line,) = own_lines(office, incident)
    told = line.subject + "".join(change.label for change in line.changes)
    assert {head.code for head in breach_rules.REPORT_CRITERIA if head.article in told} == {"rule43-1"}


def test_saving_a_paper_is_one_line():
    seed_layouts(SYSTEM)
    incident = leak()
    paper = draft_statement(incident, kind=StatementKind.PROMPT, law="act", paper_day=TODAY, actor=SYSTEM)
    office = Visitor(person(Role.OFFICE))
    form = office.open(reverse("complete_statement", args=[incident.pk, paper.pk]))
    office.press(form, form.primary()[0], {"text_cause": "宛先の確認を怠った。"})
    labels = [line.action_label for line in own_lines(office, incident)]
    assert ("書類の編集" in labels, [label for label in labels if "再作成" in label or "反映" in label]) == (True, [])


def test_each_click_on_a_release_is_told_by_what_it_did():
    seed_layouts(SYSTEM)
    incident = leak()
    confirmed(incident)
    clerk = person(Role.OFFICE)
    office = Visitor(clerk)
    by = {"on": TODAY, "actor": clerk}
    with request_id("write"):
        unsaved = Statement(incident=incident, kind=StatementKind.PRESS_RELEASE)
        paper = write_paper(unsaved, texts={"response": "窓口を設けました。"}, issuer="", paper_day=TODAY, lock=0, **by)
    *later, first = own_lines(office, incident)
    assert (first.action_label, {line.action_label for line in later}) == ("書類の作成", {"書類の編集"})
    paper = issued(paper, TODAY)
    with request_id("correct"):
        correct_dispatch(dispatch_of(paper), **by)
    assert [line.action for line in own_lines(office, incident)].count("correct_dispatch") == 1


def test_a_judgement_that_repeats_the_facts_edits_nothing():
    incident = leak()
    clerk = person(Role.OFFICE)
    office = Visitor(clerk)
    facts = {"has_special_care": incident.has_special_care}
    settle_duties(incident, facts=facts, replies={}, lock=incident.lock, on=TODAY, actor=clerk)
    assert [line.action for line in own_lines(office, incident)] == ["answer_duties"]


def test_a_version_and_a_correction_of_the_page_are_told_against_the_version_before():
    incident = leak("31名分", data_items="氏名")
    put_on_page(confirmed(incident), actor=SYSTEM, action="publish_incident")
    version = confirmed(edited(incident, "35名分"), data_items="氏名、口座番号")
    with request_id("correction"):
        put_on_page(version, actor=SYSTEM, action="decide_publication")
    entries = (
        Visitor(person(Role.OFFICE)).open(incident.get_absolute_url() + "?tab=history").response.context["entries"]
    )
    told = [[astuple(change) for change in entry.changes] for entry in entries if entry.subject == "事故の対外説明"]
    figures = ("件数・人数", "31名分", "35名分")
    ticked = ("読み直して正しいと確認した欄", "", "何が起きたか、現在の状況")
    assert told[:2] == [
        [("公表ページの版", "第1版", "第2版"), figures],
        [("版", "第1版", "第2版"), ("対象の情報", "氏名", "氏名、口座番号"), figures, ticked],
    ]


def test_the_departments_words_stay_in_the_history_when_the_office_cleans_them_for_a_report():
    seed_layouts(SYSTEM)
    incident = leak(summary="見本さんが誤って郵送した。")
    paper = draft_statement(incident, kind=StatementKind.PROMPT, law="act", paper_day=TODAY, actor=SYSTEM)
    office = Visitor(person(Role.OFFICE))
    form = office.open(reverse("complete_statement", args=[incident.pk, paper.pk]))
    office.press(form, form.primary()[0], {"fact_summary": "誤って郵送した。"})
    told = [(change.before, change.after) for line in own_lines(office, incident) for change in line.changes]
    assert ("見本さんが誤って郵送した。", "誤って郵送した。") in told
