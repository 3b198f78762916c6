"""Two pages of one draft's sheet are open at once."""

from urllib.parse import urlencode

import pytest
from django import forms
from django.http import QueryDict
from django.urls import reverse

from nerima_core.common import submitted_input
from nerima_core.common.row_fields import RowsFormField
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.interview.cells import all_questions
from registry.records.models.parts import SUBCONTRACTS
from registry.records.proposals.services.steps import request_approval
from registry.records.sheets.kinds import OUTSOURCING
from tests.file_register.factories import file_in
from tests.forms.served import came_back, form_at, is_taken
from tests.organization.factories import person
from tests.records.factories import draft, the_record, the_section
from tests.records.test_at_once import all_at_once
from tests.registry.factories import activity_draft, registered_activity
from tests.seeds import seed_layouts
from tests.visiting import Page, Visitor, words_of
from tests.writes import nothing_written

pytestmark = [pytest.mark.both_engines, pytest.mark.usefixtures("layouts")]


def record_cells():
    record = the_record(draft(OUTSOURCING, department=the_section()))
    return record, {name: question_url(record, field=name) for name in ("purpose", "work")}


def activity_cells():
    version = activity_draft(the_section())
    return version, {name: reverse("edit_cell_of_activity", args=[version.pk, name]) for name in ("purpose", "name")}


def file_cells():
    version = file_in("draft", the_section())
    route = "edit_cell_of_personal_file"
    return version, {name: reverse(route, args=[version.pk, name]) for name in ("purpose", "name")}


SHEETS = [record_cells, activity_cells, file_cells]


@pytest.fixture
def layouts(db):
    seed_layouts(SYSTEM)


def clerk():
    return Visitor(person(Role.CLERK, the_section()))


def assert_both_saved(row, cells):
    row.refresh_from_db()
    assert [getattr(row, name) for name in cells] == [f"見本の{name}" for name in cells]


@pytest.mark.django_db
@pytest.mark.parametrize("sheet", SHEETS)
def test_two_people_who_save_different_cells_both_succeed(sheet):
    row, cells = sheet()
    opened = {name: form_at(clerk(), url) for name, url in cells.items()}
    assert [served.send({name: f"見本の{name}"}).status_code for name, served in opened.items()] == [303, 303]
    assert_both_saved(row, cells)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("sheet", [record_cells, activity_cells])
def test_they_do_so_at_the_same_moment_too(sheet):
    row, cells = sheet()
    opened = [(name, form_at(clerk(), url)) for name, url in cells.items()]

    def save(number):
        return [served.send({name: f"見本の{name}"}).status_code for name, served in opened[number : number + 1]]

    assert all_at_once(save)[:2] == [[303], [303]]
    assert_both_saved(row, cells)


@pytest.mark.django_db
@pytest.mark.parametrize("sheet", SHEETS)
def test_a_cell_that_ones_own_other_tab_has_saved_shows_both_texts_and_blames_nobody(sheet):
    row, cells = sheet()
    visitor = clerk()
    first, second = (form_at(visitor, cells["purpose"]) for _ in range(2))
    first.send({"purpose": "先の目的"})
    with nothing_written():
        refusal = second.send({"purpose": "後の目的"})
    assert refusal.status_code == 422
    assert [words in refusal.text for words in ("先の目的", "後の目的", "他の利用者")] == [True, True, False]
    assert is_taken(came_back(second, refusal).send())
    row.refresh_from_db()
    assert row.purpose == "後の目的"


@pytest.mark.django_db
def test_two_choices_of_one_column_merge_and_two_answers_to_one_choice_conflict():
    record, _ = record_cells()
    one, other = [question for question in all_questions(record) if question.key in ("method", "logs")]
    first, second, third = (form_at(clerk(), question_url(record, question=it.key)) for it in (one, other, one))
    answers = {one: list(one.choices)[:1], other: list(other.choices)[:1]}
    assert is_taken(first.send({one.key: answers[one]}))
    assert is_taken(second.send({other.key: answers[other]}))
    with nothing_written():
        assert third.send({one.key: list(one.choices)[1:2]}).status_code == 422
    record.refresh_from_db()
    assert {question: question.answer(record) for question in answers} == answers


@pytest.mark.django_db
def test_a_changed_line_of_a_cell_is_not_dropped_by_an_older_tab():
    version, _ = file_cells()
    used = [registered_activity(version.department, name=name).name for name in ("甲の業務", "乙の業務")]
    url = reverse("edit_cell_of_personal_file", args=[version.pk, "business"])
    first, second = (form_at(clerk(), url) for _ in range(2))
    assert is_taken(first.send({"activities": used[:1]}))
    with nothing_written():
        assert second.send({"activities": used[1:]}).status_code == 422


def listed_after_the_request(field, typed):
    """What 「入力した内容」 lists for a cell that is saved after approval was requested in another tab."""
    record, _ = record_cells()
    served = form_at(clerk(), question_url(record, field=field))
    request_approval(record.proposal, actor=SYSTEM)
    page = Page(served.page.url, served.send(typed))
    return {words_of(term): words_of(term.getnext()) for term in page.root.xpath("//*[@aria-labelledby='typed']//dt")}


@pytest.mark.django_db
def test_a_closed_sheet_lists_no_choice_that_was_not_made():
    listed = listed_after_the_request("contract_number", {"contract_number": "見本第1号"})
    assert list(listed.values()) == ["見本第1号"]


@pytest.mark.django_db
def test_a_closed_sheet_names_the_columns_of_a_row():
    listed = listed_after_the_request(
        "subcontracts", {"subcontracts.name": ["見本運送"], "subcontracts.work": ["配送"]}
    )
    assert listed == {"再委託": "再委託先：見本運送 再委託する業務：配送"}


def test_a_form_that_is_gone_names_the_columns_of_a_row_too():
    form = forms.Form()
    form.fields["rows"] = RowsFormField(columns=SUBCONTRACTS, label="再委託")
    sent = QueryDict(
        urlencode({submitted_input.FIELD: submitted_input.labels_of(form), "rows.name": "見本運送", "rows.work": ""})
    )
    assert submitted_input.typed_in(sent) == [("rows.name", "再委託", "再委託先：見本運送")]
