"""Publishing all migrated files in one step."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.file_register.models import PublicEntry, PublishedState
from tests.file_register.factories import counted, published, registered_file
from tests.organization.factories import DepartmentFactory, person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def migrated_file(department, name, count="", **values):
    version = registered_file(department, name=name, **values)
    version.is_migrated = True
    version.save_as(SYSTEM, action="load_demo")
    return counted(version, count) if count else version


def test_the_files_that_the_page_showed_are_published_as_the_rule_asks(client):
    department, url = DepartmentFactory(), reverse("publish_migrated_files")
    migrated_file(department, "大きいファイル", "1,200人")
    migrated_file(department, "1,000人未満のファイル", "20人")
    published(migrated_file(department, "公表済のファイル", "1,200人"))
    counted(registered_file(department, name="手続を経たファイル"), "1,200人")
    client.force_login(person(Role.OFFICE))
    stale = client.get(url).context["form"].initial["seen"]
    migrated_file(department, "人数のないファイル", on=date(2024, 4, 1))

    def publish(**typed):
        return client.post(url, {"on": "R5.6.1", "seen": client.get(url).context["form"].initial["seen"]} | typed)

    def names():
        return list(PublishedState.objects.order_by("pk").values_list("version__name", flat=True))[1:]

    assert publish(seen=stale).status_code == 409
    assert "「人数のないファイル」" in publish(with_undecided="on").context["form"].errors["on"][0]
    assert names() == []
    assert publish().status_code == 303
    assert names() == ["大きいファイル"]
    assert "対象になるファイルがありません" in publish().text
    publish(with_undecided="on", on="R6.4.1")
    assert names() == ["大きいファイル", "人数のないファイル"]
    entry = PublicEntry.objects.latest("pk")
    assert (entry.register, entry.history.get().action) == ("act", "publish_migrated_files")
