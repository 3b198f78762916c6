"""マスタ管理: every table that the admin edits has pages, with the admin's checks, rights and trail."""

from datetime import date

import pytest
from django.contrib import admin as django_admin
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from disclosures.models import TermPolicy
from incidents.models import IncidentKind
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.history.models import Link
from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.organization.models import AccessChange, Assignment, OrganHead, Role, User, Ward
from registry.records.models import ReminderDay
from tests.client import Client
from tests.organization.factories import DepartmentFactory, UserFactory, person
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
PASSWORD = "nagai-kotoba-2022"


def browser(user):
    client = Client()
    client.force_login(user)
    client.user = user
    return client


@pytest.fixture
def office():
    return browser(person(Role.OFFICE))


@pytest.fixture
def admin():
    return browser(person(Role.ADMIN))


def url(route, code, row=None):
    return reverse(route, args=[code, row.pk] if row else [code])


def opened(client, address):
    """What a browser would send from the page as it opens."""
    answer = client.get(address)
    assert answer.status_code == 200, address
    values = {field.html_name: field.value() for field in answer.context["form"]}
    return {name: value for name, value in values.items() if value is not None and value is not False}


def send(client, address, **typed):
    return client.post(address, opened(client, address) | typed)


def test_every_table_of_the_admin_has_a_master_with_the_same_rule_and_checks():
    edited = {model: one for model, one in django_admin.site._registry.items() if isinstance(one, ReferenceAdmin)}
    masters = {master.model: master for master in all_masters().values()}
    assert edited.keys() - masters.keys() == set()
    for model, table in edited.items():
        assert masters[model].action == table.action, model
        assert masters[model].form is table.form or masters[model].code == "layout-periods", model  # has no wording


def test_a_choice_is_added_edited_ended_and_copied_with_its_trail(office):
    new = url("create_master", "incident-kinds")
    sent = opened(office, new) | {"name": "誤送信", "valid_from": "R5.4.1"}
    assert office.post(f"{new}?next=//example.org/", sent)["Location"] == url("master_rows", "incident-kinds")
    kind = IncidentKind.objects.get()
    edit, end = (url(route, "incident-kinds", kind) for route in ("edit_master", "end_master"))
    assert 'value="令和5年4月1日"' in office.get(edit).text
    assert list(send(office, edit, name="誤送付").context["form"].errors) == ["change_reason"]
    assert send(office, f"{edit}?next=/", name="誤送付", change_reason="誤記")["Location"] == "/"
    for day in ("", "R5.3.1", "R6.2.30"):
        assert send(office, end, last_day=day, change_reason="統合").status_code == 422
    assert send(office, end, last_day="R6.3.31", change_reason="統合", name="無視される").status_code == 303
    kind.refresh_from_db()
    assert (kind.name, kind.position, kind.valid_to) == ("誤送付", 1, date(2024, 4, 1))
    trail = kind.history.order_by("history_id").values_list("action", "history_user_id", "history_change_reason")
    assert list(trail)[1:] == [("edit_reference", office.user.pk, reason) for reason in ("誤記", "統合")]
    assert "統合" in office.get(url("view_master", "incident-kinds", kind)).text
    assert send(office, f"{new}?copy={kind.pk}").status_code == 303
    copy = IncidentKind.objects.exclude(pk=kind.pk).get()
    assert (copy.name, copy.valid_from, copy.valid_to) == ("誤送付", kind.valid_to, None)


@pytest.mark.both_engines
def test_a_late_edit_shows_both_versions_without_the_password_and_then_saves(admin):
    user = UserFactory(name="元の氏名")
    address = url("edit_master", "users", user)
    late = opened(admin, address) | {"name": "後の入力", "new_password": PASSWORD, "change_reason": "改姓"}
    send(admin, address, name="先の入力", change_reason="誤記")
    refused = admin.post(address, late)
    assert [(one.before, one.after) for one in refused.context["differences"]] == [("先の入力", "後の入力")]
    assert PASSWORD not in refused.text
    assert not User.objects.get(pk=user.pk).has_usable_password()
    assert admin.post(address, late | {"lock": refused.context["form"]["lock"].value()}).status_code == 303
    user.refresh_from_db()
    assert (user.name, user.check_password(PASSWORD), user.has_first_password) == ("後の入力", True, True)


def test_the_office_reads_the_administrators_masters_and_others_nothing(office):
    own, written = office.user.assignments.get(), Link.objects.count()
    for address in (url("master_rows", "assignments"), url("view_master", "assignments", own)):
        page = office.get(address).text
        assert office.user.name in page
        assert url("edit_master", "assignments", own) not in page
    sent = {
        "user": own.user_id,
        "department": own.department_id,
        "role": Role.ADMIN,
        "lock": 0,
        "change_reason": "兼務",
    }
    for route, row in (("create_master", None), ("edit_master", own), ("end_master", own)):
        address = url(route, "assignments", row)
        assert (office.get(address).status_code, office.post(address, sent).status_code) == (403, 403)
    assert office.get(url("master_rows", "unknown")).status_code == 404
    assert office.get(url("create_master", "layout-periods")).status_code == 404
    assert Link.objects.count() == written
    assert browser(person(Role.CLERK)).get(url("master_rows", "causes")).status_code == 403


def test_a_new_user_leads_to_an_assignment_and_a_reading_role_needs_a_reason(admin):
    new = url("create_master", "users")
    assert "new_password" in send(admin, new, username="u", name="見本", new_password="1234").context["form"].errors
    address = send(admin, new, username="shinnin", name="見本")["Location"]
    user, typed = User.objects.get(username="shinnin"), {"role": Role.OFFICE, "department": DepartmentFactory().pk}
    assert not user.has_usable_password()
    assert list(send(admin, address, **typed).context["form"].errors) == ["change_reason"]
    assert send(admin, address, **typed, change_reason="配属").status_code == 303
    assert user.assignments.get().role == Role.OFFICE
    assert AccessChange.objects.get(user=user).reason == "配属"


def test_more_access_for_an_administrator_waits_for_the_second_one(admin):
    other, department = person(Role.ADMIN), DepartmentFactory()
    typed = {"user": admin.user.pk, "department": department.pk, "role": Role.OFFICE, "change_reason": "兼務"}
    ended = Assignment(user=admin.user, department=department, role=Role.AUDITOR, valid_to=date(2020, 4, 1))
    ended.save_as(other, action="edit_organization", reason="兼務")
    answers = [
        send(admin, url("create_master", "assignments"), **typed),
        send(admin, url("end_master", "assignments", ended), last_day="2099-03-31", change_reason="延長"),
        send(admin, url("edit_master", "users", other), new_password=PASSWORD, change_reason="失念"),
    ]
    assert [answer["Location"] for answer in answers] == [reverse("access_change_list")] * 3
    assert AccessChange.objects.filter(status="pending").count() == 3
    assert User.objects.get(pk=admin.user.pk).roles_today == {Role.ADMIN}
    assert not User.objects.get(pk=other.pk).has_usable_password()


def test_the_one_municipality_is_made_once_and_then_edited_at_the_same_address(admin):
    address = url("create_master", "municipality")
    late = opened(admin, address) | {"name": "見本町", "change_reason": "誤記"}
    assert list(send(admin, address, name="見本").context["form"].errors) == ["kind"]
    assert send(admin, address, name="見本市").status_code == 303
    assert admin.post(address, late).context["differences"]
    assert send(admin, address, telephone="000-000-0000", change_reason="追記").status_code == 303
    assert Ward.objects.values_list("name", "telephone").get() == ("見本市", "000-000-0000")


def test_an_end_that_overlaps_the_next_period_is_refused_above_the_form(admin):
    new = url("create_master", "organ-heads")  # the only 実施機関 is chosen already
    send(admin, new, title="区長", name="前任", last_day="R4.3.31")
    send(admin, new, title="区長", name="後任", valid_from="R4.4.1")
    address = url("end_master", "organ-heads", OrganHead.objects.get(name="前任"))
    form = send(admin, address, last_day="R5.3.31", change_reason="誤記").context["form"]
    assert "期間が重なっています" in form.non_field_errors()[0]


def test_a_form_that_is_sent_twice_makes_one_row(office):
    typed = {"days": 60, "lock": 0}
    first, second = (office.post(url("create_master", "reminder-days"), typed) for _click in range(2))
    assert (first.status_code, second.status_code, ReminderDay.objects.count()) == (303, 422, 1)
    assert "同じ内容の" in second.text


def test_a_term_policy_is_held_to_the_act(office):
    office.post(reverse("starting_choices"))
    edit = url("edit_master", "term-policies", TermPolicy.objects.get(kind="disclosure"))
    assert "days" in send(office, edit, days="99", change_reason="条例").context["form"].errors
    assert send(office, edit, days="15", change_reason="条例").status_code == 303
    assert TermPolicy.objects.get(kind="disclosure").days == 15


@pytest.mark.sweep
class TestOnTheDemoWard:
    @pytest.fixture(scope="class")
    @classmethod
    def _ward(cls, django_db_setup, django_db_blocker):
        with standing_ward("nerima", django_db_blocker):
            yield

    @pytest.mark.usefixtures("_ward")
    def test_every_master_opens_in_few_queries_and_saves_a_row_unchanged(self):
        client = browser(User.objects.get(username="kanri"))
        index = client.get(reverse("master_list")).text
        for code, master in all_masters().items():
            assert master.list_url in index
            addresses, row = [master.list_url, *[master.create_url] * master.can_create], master.model.objects.last()
            for address in addresses + ([url("view_master", code, row)] if row else []):
                with CaptureQueriesContext(connection) as queries:
                    assert client.get(address).status_code == 200, address
                assert len(queries) <= 16, address
            if row:
                before = opened(client, edit := url("edit_master", code, row))
                answer = client.post(edit, before | {"change_reason": "点検"})
                assert answer.status_code == 303, (code, answer.context["form"].errors)
                assert opened(client, edit) | {"lock": 0} == before | {"lock": 0}
