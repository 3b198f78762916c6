"""Every page asks for the last day of a period."""

from datetime import date

import pytest
from django.contrib import admin
from django.urls import reverse

from nerima_core.administration.master_data.forms import form_for
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.organization.models import Role
from oversight.safeguards.forms.people import DesignationForm
from registry.records.models import ReminderDay
from tests.organization.factories import DepartmentFactory, person
from tests.papers.rows import stored
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db
APRIL = date(2031, 4, 1)


def test_no_form_asks_for_the_day_after(rf):
    request = rf.get("/")
    request.user = person(Role.ADMIN)
    classes = [DesignationForm, *(form_for(master) for master in all_masters().values() if master.has_period)]
    classes += [page.get_form(request) for page in admin.site._registry.values() if isinstance(page, ReferenceAdmin)]
    forms = [form for form in (cls(initial={"valid_to": APRIL}) for cls in classes) if "valid_to" in form.fields]
    assert len(forms) > 40
    for form in forms:
        assert form["valid_to"].label.endswith("最終日"), form
        assert 'name="last_day" value="令和13年3月31日"' in str(form["valid_to"]), type(form)


@pytest.mark.parametrize("route", ["edit_master", "end_master", "admin"])
def test_the_last_day_is_included(route):
    row = ReminderDay(days=45, valid_from=date(2031, 3, 31)).save_as(SYSTEM, action="edit_reference")
    (master,) = [master for master in all_masters().values() if master.model is ReminderDay]
    url = reverse("admin:records_reminderday_change", args=[row.pk])
    if route != "admin":
        url = reverse(route, args=[master.code, row.pk])
    client = Visitor(person(Role.OFFICE)).client
    values = {"days": 45, "valid_from": "R13.3.31", "basis": "見本", "change_reason": "見直し"}
    values["lock"] = row.history.get().history_id
    assert "初日（令和13年3月31日）以後の日に" in client.post(url, values | {"last_day": "R13.3.30"}).text
    assert client.post(url, values | {"last_day": "R13.3.31"}).status_code in (302, 303)
    row.refresh_from_db()
    assert row.valid_to == APRIL
    lists = [master.list_url, reverse("admin:records_reminderday_changelist")]
    for shown in (url, reverse("view_master", args=[master.code, row.pk]), *lists):
        page = client.get(shown).text
        assert ("適用の最終日" in page, "13年4月1日" in page or "13.4.1" in page) == (True, False), shown


def test_a_saved_condition_on_the_end_compares_the_day_that_files_hold():
    admin_user = person(Role.ADMIN)
    ReminderDay(days=45, valid_to=APRIL).save_as(SYSTEM, action="edit_reference")
    DepartmentFactory(valid_to=APRIL)
    stored(person(Role.CLERK).assignments.get(), valid_to=APRIL)
    client = Visitor(admin_user).client
    lists = {
        all_masters()["reminder-days"].list_url: "適用終了日の翌日",
        reverse("department_list"): "廃止日",
        reverse("people_list"): "終了日",
    }
    for url, heading in lists.items():
        for condition in ({f"f.{heading}": "2031"}, {f"f.{heading}.from": "R13.4.1"}):
            page = client.get(url, condition).text
            assert "R13.3.31" in page, (url, condition)
            assert "最終日の翌日：" in page
