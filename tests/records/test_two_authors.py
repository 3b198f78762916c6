"""Two people answer different questions of one draft at the same time, and both keep their answers."""

import pytest
from django.urls import reverse

from nerima_core.history.form_merge import merge_lines
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.interview.question_definitions import page_url, questions
from registry.records.sheets.kinds import OUTSOURCING
from tests.forms.served import came_back, form_at, is_taken
from tests.organization.factories import person
from tests.records.factories import draft, the_record, the_section
from tests.registry.factories import activity_draft
from tests.visiting import Visitor

PAUSE = "保存して中断"


def open_twice(*urls, button=""):
    return [form_at(Visitor(person(Role.CLERK, the_section())), url, button) for url in urls]


@pytest.fixture
def record(db, module_layouts):
    return the_record(draft(OUTSOURCING, department=the_section()))


def sentence(key, code):
    return questions()[key].sentences([code])[0]


@pytest.mark.parametrize("own_line", ["", "見本の措置を加える。"])
def test_two_answers_that_write_into_one_cell_both_keep_their_sentences(record, own_line):
    first, second = open_twice(question_url(record, question="erasure"), question_url(record, question="logs"))
    assert is_taken(second.send({"logs": ["monthly"]}))
    typed = {"protection": f"{record.protection}\n{own_line}"} if own_line else {}
    assert is_taken(first.send({"erasure": ["after_processing"]} | typed))
    before = record.protection.splitlines()
    record.refresh_from_db()
    added = {sentence("logs", "monthly"), sentence("erasure", "after_processing"), own_line} - {""}
    assert set(record.protection.splitlines()) == {*before, *added}


def test_a_page_of_questions_saves_only_what_its_author_changed(record):
    first, second = open_twice(page_url(record), page_url(record), button=PAUSE)
    assert is_taken(second.send({"subject": "同僚の件名", "logs": ["monthly"]}))
    assert is_taken(first.send({"work": "見本の作業", "erasure": ["after_processing"]}))
    record.refresh_from_db()
    assert (record.subject, record.work) == ("同僚の件名", "見本の作業")
    assert {sentence("logs", "monthly"), sentence("erasure", "after_processing")} <= {*record.protection.splitlines()}


def test_a_conflict_lists_only_what_both_changed_and_the_second_save_loses_nothing_else(record):
    first, second = open_twice(page_url(record), page_url(record), button=PAUSE)
    assert is_taken(second.send({"subject": "同僚の件名", "purpose": "同僚の目的"}))
    refusal = first.send({"work": "見本の作業", "purpose": "自分の目的"})
    assert [(one.before, one.after) for one in refusal.context["differences"]] == [("同僚の目的", "自分の目的")]
    again = came_back(first, refusal)
    (again.button,) = again.form.xpath(".//button[@value='pause']")
    assert is_taken(again.send())
    record.refresh_from_db()
    assert (record.subject, record.purpose, record.work) == ("同僚の件名", "自分の目的", "見本の作業")


def test_an_activitys_page_of_questions_merges_too(db, module_layouts):
    version = activity_draft(the_section())
    url = reverse("answer_activity", args=[version.pk])
    first, second = open_twice(url, url, button=PAUSE)
    assert is_taken(second.send({"name": "同僚の業務"}))
    assert is_taken(first.send({"purpose": "自分の目的"}))
    version.refresh_from_db()
    assert (version.name, version.purpose) == ("同僚の業務", "自分の目的")


@pytest.mark.parametrize(
    ("saved", "entered", "merged"),
    [
        ("甲\n乙\n丙", "新\n甲\n乙", "新\n甲\n乙\n丙"),
        ("乙", "甲\n新\n乙", "新\n乙"),
        ("甲\n丙\n乙", "甲改\n乙", "甲改\n丙\n乙"),
        ("乙", "乙\n新", "乙\n新"),
        ("甲の一\n乙", "甲の二\n乙", None),
    ],
)
def test_lines_merge_unless_both_rewrote_the_same_one(saved, entered, merged):
    assert merge_lines("甲\n乙", saved=saved, entered=entered) == merged
