"""Words that were published by mistake cannot be read for a past day once their correction is published."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.publishing import correct_file_entry
from tests.file_register.factories import changed_file, counted, published, registered_file
from tests.organization.factories import DepartmentFactory

pytestmark = pytest.mark.django_db
PAST = date(2024, 4, 1)


@pytest.fixture
def version():
    version = counted(registered_file(DepartmentFactory(), name="見本太郎のファイル"), "1,500人")
    published(version)
    return version


def correct(version):
    version.refresh_from_db()
    values = {"name": "相談ファイル"}
    correct_personal_file(version, values=values, lock=version.lock, reason="誤りのため", actor=SYSTEM)


def past_list(client):
    return client.get(reverse("public_register", args=["files"], query={"as_of": PAST})).text


def test_a_past_day_shows_the_correction_once_it_is_published(version, client):
    correct(version)
    assert "相談ファイル" not in past_list(client)
    correct_file_entry(version.file, on=timezone.localdate(), actor=SYSTEM)
    page = past_list(client)
    assert ("見本太郎" in page, "相談ファイル" in page, "このほかに" in page) == (False, True, False)
    (entry,) = client.get("/public/files.json", {"as_of": PAST}).json()["entries"]
    assert entry["name"] == "相談ファイル"


def test_an_earlier_version_is_left_out_when_it_is_corrected_but_not_when_it_is_only_changed(version, client):
    day = date(2025, 4, 1)
    changed_file(version, day, name="変更後のファイル")
    correct_file_entry(version.file, on=day, actor=SYSTEM)
    assert "見本太郎のファイル" in past_list(client)
    correct(version)
    page = past_list(client)
    assert ("見本太郎" in page, "誤りを訂正した記載" in page) == (False, True)
