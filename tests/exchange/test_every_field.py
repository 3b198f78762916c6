"""What an editor asks for is exported and imported, but for the exceptions named here.

Each form is filled with a distinct value in every field that it has, so a new field is tried without a line here.
What the sheets print is declared in tests/papers.
"""

import unicodedata
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial

import pytest
from django import forms
from django.db import transaction

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.row_fields import RowsFormField
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.common.wareki import format_date
from nerima_core.exchange import importing, registers
from nerima_core.exchange.exports import whole
from nerima_core.exchange.versioned import ID
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import services as activity_services
from registry.activities.forms import EditActivityForm
from registry.file_register.forms import EditPersonalFileForm
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import register_personal_file
from registry.filing.procedure import transitions
from registry.records.proposals.services import drafting
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, OUTSOURCING
from tests.file_register.factories import file_draft
from tests.organization.factories import DepartmentFactory, person
from tests.records import factories as records
from tests.registry.factories import activity_draft, registered_activity
from tests.seeds import seed_layouts
from tests.wards import shared

TODAY = date(2024, 6, 3)
EXPORT, IMPORT = "export", "import"


def off_the_table(reason, *names):
    return {(name, place): reason for name in names for place in (EXPORT, IMPORT)}


DEPARTMENT = "the table names the department itself, and an import words its name anew"
EXCEPTIONS = {
    "linkage": off_the_table(DEPARTMENT, "department_name")
    | off_the_table("a link to another record, set on the page (docs/import.md)", "over_outsourcing"),
    "out-of-purpose": off_the_table(DEPARTMENT, "department_name", "providing_department_name"),
    "outsourcing": off_the_table(DEPARTMENT, "department_name"),
    "provision": off_the_table(DEPARTMENT, "department_name"),
    "activity": {},
    "file": {},
}

# For the fields that do not take any text or any day.
SAMPLES = {
    "activity_number": "0701-02",
    "activity_name": "見本の収納業務",
    "providing_number": "0801-03",
    "providing_activity_name": "見本の保険業務",
    "number_as_printed": "0901-04",
    "activities": "0701-02",
    "over_outsourcing": "見本の封入委託",
    "volume": "4,321件",
    "persons": "5,432人",
    "period_to": "令和6年3月31日",
}
# Fields that exclude or hide others: the form is filled once without each group.
EITHER = [{"continues_from", "withheld_parts", "published_items"}, {"period_from", "period_to"}]


@dataclass(frozen=True)
class Editor:
    form: type[forms.ModelForm]
    register: registers.Register
    draft: Callable
    save: Callable


def record_draft(kind, department):
    proposal = drafting.create_proposal(title="見本", department=department, actor=SYSTEM)
    return drafting.add_records(proposal, kind=kind, activities=[], actor=SYSTEM)[0]


def save_record(draft, form):
    return drafting.edit_record(draft, values=form.values(), lock=draft.lock, actor=SYSTEM)


def save_activity(draft, form):
    clerk = person(Role.CLERK, draft.department)
    draft = activity_services.edit_activity(draft, values=form.cleaned_data, lock=draft.lock, actor=clerk)
    return activity_services.register_activity(transitions.submit(draft, actor=SYSTEM), on=TODAY, actor=SYSTEM)


def save_file(draft, form):
    given = {"values": form.cleaned_data, "activities": form.cleaned_data["activities"], "lock": draft.lock}
    draft = edit_personal_file(draft, actor=SYSTEM, **given)
    return register_personal_file(transitions.submit(draft, actor=SYSTEM), on=TODAY, actor=SYSTEM)


TABLES = {register.list_url: register for register in registers.every()}
EDITORS = {
    code: Editor(FORMS[code], TABLES[kind.list_page], partial(record_draft, kind), save_record)
    for code, kind in KINDS.items()
} | {
    "activity": Editor(EditActivityForm, registers.get("registry"), activity_draft, save_activity),
    "file": Editor(EditPersonalFileForm, registers.get("files"), file_draft, save_file),
}


def build():
    seed_layouts(SYSTEM)
    records.ensure_criteria()
    department = DepartmentFactory(name="収納課")
    # The last of the choices and no activity's department, so that an import cannot guess it.
    DepartmentFactory(name="国保年金課", parent=department.parent)
    for name, number in (("activity_name", "activity_number"), ("providing_activity_name", "providing_number")):
        registered_activity(department, name=SAMPLES[name], number_as_printed=SAMPLES[number])
    records.migrated(OUTSOURCING, department=department, subject=SAMPLES["over_outsourcing"])
    return department


_rows, department = shared(build)


def sample(name, field, place):
    """What is typed into a field, and the texts by which it is recognised; a choice has none."""
    text, day = f"見本{place:02}番", format_date(date(2023, 5, 1) + timedelta(days=place))
    if name in SAMPLES:
        return SAMPLES[name], [SAMPLES[name]]
    if isinstance(field, RowsFormField):
        columns = field.widget.columns
        texts = {one.name: day if one.is_date else f"{text}{one.name}" for one in columns if not one.choices}
        return [texts | {one.name: next(iter(one.choices)) for one in columns if one.choices}], [*texts.values()]
    if isinstance(field, forms.BooleanField):
        return True, []
    if isinstance(field, forms.ModelChoiceField):
        return field.queryset.order_by("pk").last().pk, []
    if isinstance(field, forms.ChoiceField):
        groups = field.widget.optgroups(name, [])
        codes = [option["value"] for _, options, _ in groups for option in options if option["value"]]
        return codes if isinstance(field, forms.MultipleChoiceField) else codes[0], []
    if isinstance(field, PartialDateFormField):
        return day, [day]
    assert isinstance(field, forms.CharField), f"{name} needs a line in SAMPLES"
    return text, [text]


def holds(page, texts):
    """By letters and digits alone, in any width."""
    page, *texts = ("".join(filter(str.isalnum, unicodedata.normalize("NFKC", text))) for text in (page, *texts))
    return all(text in page for text in texts)


def imported(editor, header, cells):
    """The row that the exported line gives in a register that does not have it."""
    line = {heading: cell for heading, cell in zip(header, cells, strict=True) if heading != ID}
    table = importing.read("a.csv", csv_bytes(list(line), [list(line.values())], "utf-8").content)
    resource, checked = importing.check(editor.register, table, today=TODAY, locking=True)
    assert [(draft.outcome, draft.faults) for draft in checked.drafts] == [("new", [])]
    resource.write(checked.written, actor=SYSTEM, reason="a.csv")
    return editor.form._meta.model.objects.latest("pk")


def reached(editor, department, left_out):
    """The form's fields, and each (field, place) at which the typed value arrives."""
    model = editor.form._meta.model
    found = set()
    with transaction.atomic():
        draft = editor.draft(department)
        fields = {field.name: field.field for field in editor.form(instance=draft).visible_fields()}
        samples = {name: sample(name, fields[name], at) for at, name in enumerate(fields) if name not in left_out}
        typed = {name: value for name, (value, _) in samples.items()}
        form = editor.form(typed | {"lock": draft.lock}, instance=model.objects.get(pk=draft.pk))
        assert form.errors == {}
        row = editor.save(draft, form)
        header, (cells,) = whole(editor.register.resource, model.objects.filter(pk=row.pk))
        transaction.set_rollback(True)
    with transaction.atomic():
        again = imported(editor, header, cells)
        for name, (_, texts) in samples.items():
            is_back = same(getattr(again, name, None), form.cleaned_data[name])
            # A choice that comes back was in the file.
            is_out = holds("|".join(map(str, cells)), texts) if texts else is_back
            found |= {(name, place) for place, is_there in ((EXPORT, is_out), (IMPORT, is_back)) if is_there}
        transaction.set_rollback(True)
    return set(fields), found


def same(stored, typed):
    """A table lists ticked boxes in its own order."""
    if isinstance(stored, list) and isinstance(typed, list):
        return sorted(stored, key=str) == sorted(typed, key=str)
    return stored == typed


@pytest.mark.parametrize("code", EDITORS)
def test_every_field_reaches_the_export_and_the_import(code, department):
    fields, found = reached(EDITORS[code], department, EITHER[0])
    if fields & EITHER[0]:
        found |= reached(EDITORS[code], department, EITHER[1])[1]
    lost = {(name, place) for name in fields for place in (EXPORT, IMPORT)} - found
    excepted = set(EXCEPTIONS[code])
    assert lost - excepted == set(), "carry the field there, or name it in EXCEPTIONS with the reason"
    assert excepted - lost == set(), "no longer an exception"
