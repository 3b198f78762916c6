"""業務の登録: the office puts a submitted version into force."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import ActivityVersion
from registry.activities.services import NumberTaken, register_activity
from tests.records.cast import all_but
from tests.registry.factories import (
    STARTS,
    activity_in,
    registered_activity,
    submitted_activity,
    submitted_change_of,
)
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
ON = date(2022, 4, 1)
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def call(version, actor=SYSTEM, **values):
    return register_activity(version, actor=actor, **({"on": ON} | values))


def url(version):
    return reverse("register_activity", args=[version.pk])


def test_puts_it_into_force_on_that_day_with_one_history_row_more(ward):
    version = ward.versions["submitted"]
    rows = version.history.count()
    version = call(version, ward.people["情報公開課"])
    assert version.history.count() == rows + 1
    assert version not in ActivityVersion.objects.as_of(date(2022, 3, 31))
    assert version in ActivityVersion.objects.as_of(ON)
    assert (version.status, version.registered_on) == ("registered", ON)


def test_gives_the_business_its_number_and_keeps_the_spelling(ward):
    version = call(submitted_activity(ward.department, number_as_printed="１３０９－１４"))
    assert (version.activity.number, version.number_as_printed) == ("1309-14", "１３０９－１４")


def test_takes_the_number_from_the_office_where_the_department_gave_none(ward):
    version = call(ward.versions["submitted"], number="（1309-14）")
    assert (version.activity.number, version.number_as_printed) == ("1309-14", "（1309-14）")


def test_works_without_a_number(ward):
    assert call(ward.versions["submitted"]).activity.number is None


def test_ends_the_version_that_a_change_replaces_on_the_day_before(ward):
    first = ward.versions["registered"]
    change = call(submitted_change_of(first, purpose="別の目的"))
    first.refresh_from_db()
    assert (first.valid_to, first.last_day) == (ON, date(2022, 3, 31))
    assert list(ActivityVersion.objects.as_of(ON)) == [change]


def test_never_gives_a_number_twice(ward):
    registered_activity(ward.department, number_as_printed="1309-14")
    version, office = submitted_activity(ward.department, number_as_printed="(1309-14)"), ward.people["情報公開課"]
    with refused(NumberTaken):
        call(version, office)


def test_of_a_change_on_the_first_day_of_what_it_replaces_says_so_at_the_field(ward):
    change, office = submitted_change_of(ward.versions["registered"]), ward.people["情報公開課"]
    with refused(ValidationError) as refusal:
        call(change, office, on=STARTS)
    message = "現在の内容の効力は令和3年4月1日に始まりました。それより後の日にしてください。"
    assert refusal.value.message_dict == {"on": [message]}


def test_refuses_another_number_than_the_one_of_the_business(ward):
    change = submitted_change_of(
        registered_activity(ward.department, number_as_printed="1309-14"), number_as_printed=""
    )
    office = ward.people["情報公開課"]
    with refused(ValidationError) as refusal:
        call(change, office, number="1309-15")
    assert list(refusal.value.message_dict) == ["number_as_printed"]


def test_takes_the_number_of_the_business_in_another_spelling(ward):
    change = submitted_change_of(
        registered_activity(ward.department, number_as_printed="1309-14"), number_as_printed="（１３０９－１４）"
    )
    assert call(change).number_as_printed == "（１３０９－１４）"


def test_is_refused_from_every_other_state(ward):
    for status in ["draft", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["情報公開課"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["submitted"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    change = submitted_change_of(ward.versions["registered"], number_as_printed="1309-14")
    office = ward.people["情報公開課"]
    for after in [1, 2, 3]:  # the version that ends, the number, the version that starts
        with rolled_back(after), trail_breaks(after):
            call(change, office)


def test_page_registers_with_the_dates_and_the_number_that_were_typed(ward):
    version = ward.versions["submitted"]
    sent = {"on": "R4.4.1", "registered_on": "令和4年3月20日", "number": "（1309-14）"}
    answer = ward.client("情報公開課").post(url(version), sent)
    version.refresh_from_db()
    assert answer["Location"] == reverse("view_activity", args=[version.activity_id])
    assert (version.valid_from, version.registered_on) == (ON, date(2022, 3, 20))
    assert version.activity.number == "1309-14"


def test_page_takes_blanks_for_no_number(ward):
    version = ward.versions["submitted"]
    answer = ward.client("情報公開課").post(url(version), {"on": "R4.4.1", "number": "　"})
    version.refresh_from_db()
    assert (answer.status_code, version.status, version.activity.number) == (303, "registered", None)


def test_page_asks_for_the_number_only_when_it_is_missing(ward):
    client = ward.client("情報公開課")
    assert "number" in client.get(url(ward.versions["submitted"])).context["form"].fields
    with_number = submitted_activity(ward.department, number_as_printed="1309-14")
    assert "number" not in client.get(url(with_number)).context["form"].fields


def test_page_says_what_is_wrong_beside_the_field(ward):
    version = ward.versions["submitted"]
    client = ward.client("情報公開課")
    for field, typed, message in [
        ("on", "", "効力発生日を入力してください。"),
        ("on", "令和4年4月", "年月日まで入力してください（例：令和4年1月24日）。"),
        ("on", "昭和64年1月8日", "昭和64年1月8日"),
        ("registered_on", "令和0年4月1日", "令和0年"),
        ("number", "1309", "「1309」は業務登録番号として読めません。"),
    ]:
        with rolled_back((field, typed)):
            sent = {"on": "R4.4.1", "registered_on": "", "number": "1309-14"} | {field: typed}
            answer = client.post(url(version), sent)
            assert answer.status_code == 422
            assert message in " ".join(answer.context["form"].errors[field])
            version.refresh_from_db()
            assert version.status == "submitted"


def test_page_refuses_a_change_that_would_start_too_early(ward):
    change = submitted_change_of(ward.versions["registered"])
    answer = ward.client("情報公開課").post(url(change), {"on": "R3.4.1"})
    assert answer.context["form"].errors["on"] == [
        "現在の内容の効力は令和3年4月1日に始まりました。それより後の日にしてください。"
    ]


def test_page_says_so_when_what_would_be_replaced_has_not_started_yet(ward):
    coming = registered_activity(ward.department, date(2999, 4, 1))
    change = submitted_change_of(coming)
    answer = ward.client("情報公開課").post(url(change), {"on": "R4.4.1"})
    assert answer.context["form"].errors["on"] == [
        "つぎの内容の効力が令和981年4月1日に始まることになっています。それより後の日にしてください。"
    ]


def test_page_says_when_the_number_belongs_to_another_business(ward):
    registered_activity(ward.department, number_as_printed="1309-14")
    answer = ward.client("情報公開課").post(url(ward.versions["submitted"]), {"on": "R4.4.1", "number": "1309-14"})
    assert answer.status_code == 422
    assert "業務登録番号 1309-14 は、他の業務で使用されています。" in answer.content.decode()
