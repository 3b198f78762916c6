"""Text that is pasted or indented is stored as it was meant, and a letter that cannot be printed is named at once."""

import pytest
from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.organization.models import Role
from registry.activities.forms import ActivityForm
from registry.file_register.forms import PersonalFileForm
from registry.records.sheets.kinds import OUTSOURCING
from tests.organization.factories import person
from tests.records.cells import send_cell
from tests.records.factories import draft, the_record
from tests.records.fragments import sheet_fragment


class TextForm(ProjectForm):
    text = forms.CharField(widget=forms.Textarea)
    line = forms.CharField(required=False)


@pytest.mark.parametrize(
    ("entered", "stored"),
    [
        ("\uf06c\t封入\n\uf06c\t発送", "・封入\n・発送"),
        ("\uf0b7 封入\n　\uf0d8\t点検\n•\t発送", "・封入\n　・点検\n・発送"),
        ("　印刷する。\r\n　消去する。\r\n", "　印刷する。\n　消去する。"),
        (" \n\n　印刷する。\n消去する。　", "　印刷する。\n消去する。"),
        ("　一行だけ。", "一行だけ。"),
        ("\ue000田", "\ue000田"),
    ],
)
def test_bullets_become_printable_and_the_first_paragraph_keeps_its_indent(entered, stored):
    form = TextForm({"text": entered, "line": "　見本　"})
    assert form.is_valid()
    assert form.cleaned_data == {"text": stored, "line": "見本"}


def test_blank_lines_alone_are_no_text():
    assert "text" in TextForm({"text": "　\n　"}).errors


@pytest.mark.django_db
@pytest.mark.usefixtures("module_layouts")
def test_a_sheet_names_an_unprintable_letter_at_its_field_and_prints_the_indent(client):
    record = the_record(draft(OUTSOURCING))
    client.force_login(person(Role.CLERK, record.proposal.department))
    refusal = send_cell(client, record, "work", work="見本の\ue000作業")
    (message,) = refusal.context["form"].errors["work"]
    assert ["U+E000" in message, "見本の■作業" in message] == [True, True]

    send_cell(client, record, "work", work="　印刷する。\n　消去する。")
    record.refresh_from_db()
    assert ["　印刷する。" in sheet_fragment(record), "　消去する。" in sheet_fragment(record)] == [True, True]

    record.work = "取り込んだ\ue000作業"
    record.save_as(person(Role.CLERK, record.proposal.department), action="edit_record")
    assert send_cell(client, record, "work", work="取り込んだ\ue000作業と発送").status_code == 303


@pytest.mark.django_db
@pytest.mark.parametrize("form_class", [ActivityForm, PersonalFileForm])
def test_the_other_registers_name_it_too(form_class):
    assert "U+E000" in form_class({"purpose": "\ue000"}).errors["purpose"][0]
