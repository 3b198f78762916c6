"""業務登録の起案: a department starts a business with its first draft."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import Activity, ActivityVersion
from registry.activities.services import create_activity
from tests.organization.factories import DepartmentFactory, person
from tests.records.cast import all_but
from tests.registry.factories import VALUES, form_data
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
URL = "/activities/new/"
_rows, ward = shared(SmallWard)


def call(department, actor):
    return create_activity(department=department, values=VALUES, actor=actor)


def test_makes_a_draft_with_one_history_row(ward):
    version = call(ward.department, ward.people["担当"])
    assert (version.status, version.department, version.name) == ("draft", ward.department, VALUES["name"])
    assert [row.action for row in version.history.all()] == ["create_activity"]


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.department, ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    clerk = ward.people["担当"]
    with trail_breaks(after=2):
        call(ward.department, clerk)


def test_page_offers_only_ones_own_departments_but_all_to_the_office(sign_in, ward):
    other = DepartmentFactory(name="収納課")
    choices = [
        list(sign_in(user).get(URL).context["form"].fields["department"].queryset)
        for user in (ward.people["担当"], person(Role.OFFICE, ward.department))
    ]
    assert choices[0] == [ward.department]
    assert {ward.department, other} <= set(choices[1])


def test_page_keeps_the_number_as_it_was_typed(ward):
    client = ward.client("担当")
    for number in ["1309-14", "（1309-14）", "１３０９－１４", "1 3 0 9 _ 1 4"]:
        with rolled_back(number):
            sent = form_data(number_as_printed=number, keeping="none", department=ward.department.pk)
            answer = client.post(URL, sent)
            version = ActivityVersion.objects.get()
            assert answer.status_code == 303
            assert answer["Location"] == reverse("submit_activity", args=[version.pk])
            assert version.number_as_printed == number
            assert (version.items, version.activity.number) == (VALUES["items"], None)


def test_page_sent_twice_makes_one_business_and_lands_on_it_twice(ward):
    client, sent = ward.client("担当"), form_data(keeping="none", department=ward.department.pk)
    sent |= client.tokens_for(URL)
    assert client.post(URL, sent)["Location"] == client.post(URL, sent)["Location"]
    assert Activity.objects.count() == 1


def test_page_keeps_wrong_input_and_says_what_is_wrong_beside_the_field(ward):
    client = ward.client("担当")
    for field, typed, message in [
        ("name", "", "業務の名称を入力してください。"),
        ("number_as_printed", "13-14", "「13-14」は業務登録番号として読めません。"),
        ("started_on", "令和4年2月30日", "令和4年2月30日という日はありません。"),
        ("started_on", "平成32年5月1日", "令和2年5月1日"),
        ("name", "業" * 201, "業務の名称は200文字以内で入力してください（現在201文字です）。"),
    ]:
        with rolled_back((field, typed)):
            answer = client.post(URL, form_data(keeping="none", department=ward.department.pk) | {field: typed})
            page = answer.content.decode()
            assert answer.status_code == 422
            assert message in " ".join(answer.context["form"].errors[field])
            assert "1か所に誤りがあります。" in page
            assert VALUES["purpose"] in page
            assert not Activity.objects.exists()


def test_page_refuses_the_department_of_others(ward):
    other = DepartmentFactory(name="収納課")
    answer = ward.client("担当").post(URL, form_data(department=other.pk))
    assert answer.status_code == 422
    assert answer.context["form"].errors["department"] == ["所管課は、選択肢の中から選択してください。"]


def test_page_sent_empty_is_a_wrong_form_and_not_a_fresh_one(ward):
    assert ward.client("担当").post(URL, {}).status_code == 422
