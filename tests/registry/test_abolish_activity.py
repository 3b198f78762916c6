"""業務の廃止: from its day a business is not in force, and its number stays its own for ever."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import ActivityVersion
from registry.activities.services import NumberTaken, abolish_activity, register_activity, revise_activity
from tests.audits.sheet_history.pages import HistoryPage
from tests.organization.factories import person
from tests.records.cast import REASON, all_but
from tests.registry.factories import (
    STARTS,
    abolished_activity,
    activity_in,
    change_of,
    submitted_activity,
    submitted_change_of,
)
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
ON = date(2023, 3, 31)
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def call(version, actor, on=ON, reason=REASON):
    return abolish_activity(version, on=on, reason=reason, actor=actor)


def url(version):
    return reverse("abolish_activity", args=[version.pk])


def test_takes_it_out_of_force_from_that_day_and_keeps_day_actor_and_reason(ward):
    office = person(Role.OFFICE, name="公開 太郎")
    version = call(ward.versions["registered"], office)
    assert (version.abolished_on, version.valid_to, version.abolition_reason) == (ON, ON, REASON)
    assert version in ActivityVersion.objects.as_of(date(2023, 3, 30))
    assert version not in ActivityVersion.objects.as_of(ON)
    written = version.history.latest()
    assert (written.action, written.actor_name, written.history_change_reason) == (
        "abolish_activity", "公開 太郎", REASON,
    )  # fmt: skip


def test_needs_a_reason(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    with refused(ReasonRequired):
        call(version, office, reason=" ")


def test_before_it_took_effect_is_refused(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    for on in [STARTS, date(2020, 1, 1)]:
        with rolled_back(on), refused(ValidationError):
            call(version, office, on=on)


def test_is_refused_while_a_change_is_under_way(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    change_of(version)
    with refused(DomainError, "手続中の変更があります"):
        call(version, office)


def test_of_a_version_that_was_replaced_is_refused(ward):
    first, office = ward.versions["registered"], ward.people["情報公開課"]
    register_activity(submitted_change_of(first), on=date(2022, 4, 1), actor=SYSTEM)
    with refused(DomainError, "既に変更されています"):
        call(first, office)


def test_happens_once_and_no_change_follows_it(ward):
    version, office = abolished_activity(ward.department), ward.people["情報公開課"]
    with refused(DomainError, "既に廃止されています"):
        call(version, office)
    with refused(DomainError, "既に廃止されています"):
        revise_activity(version, reason=REASON, actor=office)


def test_leaves_the_number_with_the_business(ward):
    abolished_activity(ward.department, number_as_printed="1309-14")
    other, office = submitted_activity(ward.department, number_as_printed="１３０９－１４"), ward.people["情報公開課"]
    with refused(NumberTaken):
        register_activity(other, on=date(2024, 4, 1), actor=office)


@pytest.mark.both_engines
def test_leaves_the_number_with_the_business_in_the_database_too(ward):
    abolished_activity(ward.department, number_as_printed="1309-14")
    other = ward.versions["submitted"].activity
    other.number = "1309-14"
    with pytest.raises(IntegrityError), transaction.atomic():
        other.save_as(SYSTEM, action="register_activity")


@pytest.mark.both_engines
@pytest.mark.parametrize(
    "changes",
    [
        {"abolished_on": ON, "abolition_reason": REASON},
        {"abolished_on": ON, "valid_to": ON, "abolition_reason": ""},
        {"abolished_on": None, "valid_to": None, "abolition_reason": REASON},
        {"abolished_on": ON, "valid_to": date(2023, 4, 1), "abolition_reason": REASON},
    ],
)
def test_is_whole_or_refused_by_the_database(changes, ward):
    version = ward.versions["registered"]
    for name, value in changes.items():
        setattr(version, name, value)
    with pytest.raises(IntegrityError), transaction.atomic():
        version.save_as(SYSTEM, action="edit_activity")


def test_is_refused_from_every_other_state(ward):
    for status in ["draft", "submitted"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["情報公開課"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["registered"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    with trail_breaks():
        call(version, office)


def test_page_abolishes_and_the_business_says_so_with_day_actor_and_reason(sign_in, ward):
    version, client = ward.versions["registered"], sign_in(person(Role.OFFICE, name="公開 太郎"))
    answer = client.post(url(version), {"on": "R5.3.31", "reason": "事業の終了のため"})
    assert answer["Location"] == reverse("view_activity", args=[version.activity_id])
    page = client.get(answer["Location"])
    assert page.context["page"].state == ("ended", "廃止")
    assert page.context["page"].buttons == []
    history = HistoryPage(client, reverse("activity_history", args=[version.activity_id]))
    assert history.steps[0].endswith("業務の廃止 廃止年月日 理由：事業の終了のため 公開 太郎")
    assert page.context["page"].shown.abolished_on == ON
    assert "事業の終了のため" in page.content.decode()


def test_page_says_what_is_wrong_beside_the_field(ward):
    version = ward.versions["registered"]
    client = ward.client("情報公開課")
    for sent, field, message in [
        ({"on": "", "reason": REASON}, "on", "廃止年月日（この日から廃止）を入力してください。"),
        ({"on": "R3.4.1", "reason": REASON}, "on", "現在の内容の効力は令和3年4月1日に始まりました。"),
        ({"on": "R5.4.1", "reason": ""}, "reason", "理由を入力してください。"),
    ]:
        with rolled_back((sent, field)):
            answer = client.post(url(version), sent)
            assert answer.status_code == 422
            assert message in " ".join(answer.context["form"].errors[field])


def test_page_answers_by_the_permission_table(ward):
    for who, status, code in [
        ("情報公開課", "registered", 200),
        ("担当", "registered", 403),
        ("情報公開課", "draft", 409),
    ]:
        version = ward.versions[status]
        assert ward.client(who).get(url(version)).status_code == code, (who, status)


def test_is_found_in_the_list_under_its_own_filter(ward):
    abolished_activity(ward.department, on=date(2022, 10, 1))
    client = ward.client("担当")
    counted = [client.get("/activities/", {"state": "abolished", "as_of": day}) for day in ("R4.9.30", "R4.10.1")]
    assert [len(answer.context["rows"]) for answer in counted] == [0, 1]
