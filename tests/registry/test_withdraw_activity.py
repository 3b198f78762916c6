"""業務登録の取下げ: a draft or a submitted change ends without effect, and the business is free for a new one."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import ActivityVersion
from registry.activities.services import abolish_activity, register_activity, revise_activity
from registry.activities.statistics import registration_status
from registry.filing.procedure import transitions
from tests.organization.factories import DivisionFactory
from tests.records.cast import REASON, all_but
from tests.registry.factories import (
    activity_in,
    change_of,
    submitted_change_of,
    withdrawn_activity,
)
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered", "withdrawn"))


def call(version, actor, reason=REASON):
    return transitions.withdraw(version, reason=reason, actor=actor)


def test_ends_the_version_and_keeps_the_reason_in_the_trail(ward):
    for who, status in [
        ("担当", "draft"),
        ("担当", "submitted"),
        ("課長", "draft"),
        ("課長", "submitted"),
        ("情報公開課", "submitted"),
    ]:
        with rolled_back((who, status)):
            version = call(ward.versions[status], ward.people[who])
            assert (version.status, version.valid_from) == ("withdrawn", None)
            assert version.history.latest().history_change_reason == REASON


def test_needs_a_reason(ward):
    version, clerk = ward.versions["draft"], ward.people["担当"]
    with refused(ReasonRequired):
        call(version, clerk, reason=" ")


def test_is_refused_from_every_other_state(ward):
    for status in ["registered", "withdrawn"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["submitted"], ward.people[who])


def test_takes_no_draft_away_from_its_department(ward):
    version, office = ward.versions["draft"], ward.people["情報公開課"]
    with refused(NotPermitted):
        call(version, office)


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, clerk = ward.versions["draft"], ward.people["担当"]
    with trail_breaks():
        call(version, clerk)


def test_of_a_change_leaves_what_is_in_force_and_frees_it_for_a_new_change(ward):
    version = ward.versions["registered"]
    withdrawn = call(submitted_change_of(version, name="新しい名称"), ward.people["情報公開課"])
    again = revise_activity(version, reason="あらためて", actor=ward.people["担当"])
    assert again.pk != withdrawn.pk
    changed = register_activity(transitions.submit(again, actor=SYSTEM), on=date(2023, 4, 1), actor=SYSTEM)
    assert list(ActivityVersion.objects.as_of(date(2023, 3, 31))) == [version]
    assert list(ActivityVersion.objects.as_of(date(2023, 4, 1))) == [changed]


def test_of_a_change_frees_the_business_for_its_abolition(ward):
    version = ward.versions["registered"]
    call(change_of(version), ward.people["担当"])
    abolish_activity(version, on=date(2023, 4, 1), reason=REASON, actor=ward.people["情報公開課"])


def test_is_no_reason_to_keep_a_department_and_does_not_move_with_it(ward):
    version = ward.versions["registered"]
    withdrawn = call(change_of(version), ward.people["担当"])
    withdrawn_activity(ward.department)
    (after,) = reorganize(
        [ward.department],
        [NewDepartment("支援課", DivisionFactory())],
        on=date(2024, 4, 1),
        actor=SYSTEM,
        reason=REASON,
    )
    withdrawn.refresh_from_db()
    assert (withdrawn.replaces, withdrawn.department) == (version, ward.department)
    reorganize([after], [NewDepartment("別名課", DivisionFactory())], on=date(2025, 4, 1), actor=SYSTEM, reason=REASON)


def test_of_a_first_draft_leaves_a_business_that_is_nowhere_counted(ward):
    client, registered = ward.client("担当"), ward.versions["registered"]
    assert registration_status(2026).total.end == 1
    assert client.get(reverse("activity_list")).context["rows"] == [registered]
    listed = client.get(reverse("activity_list"), {"state": "withdrawn"})
    assert listed.context["rows"] == [ward.versions["withdrawn"]]
    assert "取下げ</span>" in listed.text


def test_of_a_first_draft_can_be_read_by_its_department_and_the_office_and_by_nobody_else(ward):
    version = call(ward.versions["draft"], ward.people["担当"])
    url = reverse("view_activity", args=[version.activity_id])
    for who, code in [("担当", 200), ("情報公開課", 200), ("監査", 200), ("他課の担当", 404), ("管理者", 404)]:
        answer = ward.client(who).get(url)
        assert answer.status_code == code
        if code == 200:
            assert REASON in ward.client(who).get(reverse("activity_history", args=[version.activity_id])).text
            assert answer.context["page"].buttons == []


def test_cannot_have_been_in_force(ward):
    version = ward.versions["withdrawn"]
    version.valid_from = date(2022, 4, 1)
    with pytest.raises(ValidationError, match="効力発生日"):
        version.full_clean()


def test_page_withdraws_it(ward):
    version = ward.versions["draft"]
    client, url = ward.client("担当"), reverse("withdraw_activity", args=[version.pk])
    assert "取り消せません" not in client.get(url).content.decode()
    assert client.post(url, {"reason": REASON}).status_code == 303
    version.refresh_from_db()
    assert version.status == "withdrawn"


def test_page_asks_for_the_reason(ward):
    version = ward.versions["draft"]
    answer = ward.client("担当").post(reverse("withdraw_activity", args=[version.pk]), {})
    assert answer.status_code == 422
    assert answer.context["form"].errors["reason"] == ["理由を入力してください。"]
