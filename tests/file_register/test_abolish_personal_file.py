"""個人情報ファイルの廃止: the file ends on a day, with a reason, and nothing follows."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.file_register.services.steps import abolish_personal_file, revise_personal_file
from tests.file_register.factories import STARTS, change_of, changed_file, file_in, token
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
ON = date(2026, 4, 1)
_rows, ward = shared(lambda: SmallWard(file_in, "registered"))


def call(version, actor, on=ON, reason="事業の終了"):
    return abolish_personal_file(version, on=on, reason=reason, actor=actor)


def test_ends_the_file_and_its_version_on_that_day_with_actor_and_reason(ward):
    office = ward.people["情報公開課"]
    version = call(ward.versions["registered"], office)
    assert (version.file.abolished_on, version.file.abolition_reason, version.valid_to) == (ON, "事業の終了", ON)
    assert version in PersonalFileVersion.objects.as_of(date(2026, 3, 31))
    assert not PersonalFileVersion.objects.as_of(ON).exists()
    assert version.file.history.latest().actor_name == office.name


def test_happens_once(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    call(version, office)
    with refused(DomainError, "既に廃止されています"):
        call(version, office)


def test_leaves_nothing_to_be_changed(ward):
    office = ward.people["情報公開課"]
    version = call(ward.versions["registered"], office)
    with refused(DomainError, "既に廃止されています"):
        revise_personal_file(version, reason="変更", actor=office)


def test_is_refused_while_a_change_is_under_way(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    change_of(version)
    with refused(DomainError, "手続中の変更があります"):
        call(version, office)


def test_is_refused_for_a_version_that_another_has_replaced(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    changed_file(version, date(2025, 4, 1))
    with refused(DomainError, "既に変更されています"):
        call(version, office)


def test_needs_a_reason(ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    with refused(ReasonRequired):
        call(version, office, reason="")


def test_before_the_file_began_is_refused_and_said_beside_the_day(sign_in, ward):
    version, office = ward.versions["registered"], ward.people["情報公開課"]
    with refused(ValidationError):
        call(version, office, on=STARTS)
    url = reverse("abolish_personal_file", args=[version.pk])
    answer = sign_in(office).post(url, {"on": "R5.4.1", "reason": "終了"})
    assert "より後の日にしてください" in answer.context["form"].errors["on"][0]


@pytest.mark.both_engines
@pytest.mark.parametrize("values", [{"abolished_on": ON}, {"abolition_reason": "理由だけ"}])
def test_the_database_refuses_a_day_without_a_reason_and_a_reason_without_a_day(values):
    with pytest.raises(IntegrityError), transaction.atomic():
        PersonalFile(token=token(), **values).save_as(SYSTEM, action="abolish_personal_file", reason="試験")
