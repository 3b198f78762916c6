"""Every text has a limit; a longer one that is stored already stays usable."""

from io import StringIO

import pytest
from django import forms
from django.contrib import admin
from django.core.management import call_command
from django.urls import reverse

from nerima_core.common.forms import WardFormMixin
from nerima_core.common.limits import MAX_TEXT, has_limit
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
LONG = "あ" * (MAX_TEXT + 1)


class PurposeForm(WardFormMixin, forms.Form):
    purpose = forms.CharField(label="業務の目的")


def test_a_text_over_the_limit_is_refused_unless_it_is_the_stored_one():
    assert PurposeForm({"purpose": "あ\r\n" * (MAX_TEXT // 2)}).is_valid()
    assert PurposeForm({"purpose": LONG}).errors["purpose"] == [
        "業務の目的は10000文字以内で入力してください（現在10001文字です）。"
    ]
    assert PurposeForm({"purpose": LONG}, initial={"purpose": LONG}).is_valid()


def unlimited(form):
    form.full_clean()
    texts = {name: field for name, field in form.fields.items() if isinstance(field, forms.CharField)}
    return {f"{type(form).__name__}.{name}" for name, field in texts.items() if not has_limit(field)}


def test_every_text_field_of_the_admin_has_a_limit(rf):
    request = rf.get("/")
    request.user = person(Role.ADMIN)
    editable = [table for table in admin.site._registry.values() if table.has_add_permission(request)]
    assert len(editable) > 10
    assert set().union(*(unlimited(table.get_form(request)()) for table in editable)) == set()


def test_an_imported_text_over_the_limit_is_a_wrong_cell(tmp_path):
    department = registered_activity().department.name
    header = "業務登録番号,業務の名称,所管課,登録年月日,業務の目的"
    (tmp_path / "a.csv").write_text(f"{header}\n1309-77,見本の業務,{department},R3.4.1,{LONG}")
    said = StringIO()
    with pytest.raises(SystemExit):
        call_command("import_register", "registry", tmp_path / "a.csv", "--dry-run", stdout=said)
    assert "10,000文字以内にしてください" in said.getvalue()


def test_a_longer_stored_text_opens_and_prints_as_a_job():
    seed_layouts(SYSTEM)
    version, office = registered_activity(purpose=LONG), signed_in(Role.OFFICE)
    assert LONG in office.get(reverse("view_activity", args=[version.activity_id])).text
    url = reverse("print_activity", args=[version.pk])
    assert "一括処理で印刷します" in office.get(url).text
    office.post(url, {"missing": "geta"})
    jobs.run(Job.objects.get().pk)
    assert Job.objects.get().message.startswith("1件の票")
