"""初期パスワードの一括発行."""

from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from nerima_core.notices import jobs
from nerima_core.notices.models import Job, Notice
from nerima_core.organization.models import AccessChange, Role, User
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
PAGE = "issue_first_passwords"


def imported(role=Role.CLERK):
    user = person(role)
    user.set_unusable_password()
    user.save(update_fields=["password"])
    return user


def issue(client, **more):
    """The address of the list, and its passwords by user name."""
    for _click in range(2):
        assert client.post(reverse(PAGE), {"reason": "導入のため", **more}).status_code == 303
    job = Job.objects.get(state="waiting")
    jobs.run(job.pk)
    job.refresh_from_db()
    _, *rows = load_workbook(BytesIO(client.get(job.result_url).content)).active.values
    return job.result_url, {username: password for _, _, username, password in rows}


def opens(passwords):
    return [User.objects.get(username=name).check_password(password) for name, password in passwords.items()]


def test_all_who_have_never_signed_in_get_one_to_be_changed(client):
    admin, new, known = person(Role.ADMIN), [imported(), imported(Role.ADMIN), imported(Role.AUDITOR)], imported()
    known.last_login = timezone.now()  # through the directory
    known.save(update_fields=["last_login"])
    client.force_login(admin)
    assert client.post(reverse(PAGE), {"reason": ""}).status_code == 422

    url, passwords = issue(client)

    assert set(passwords) == {user.username for user in new}
    assert len(set(passwords.values())) == 3
    assert opens(passwords) == [True] * 3
    assert User.objects.filter(has_first_password=True).count() == 3
    assert AccessChange.objects.filter(status="done", reason="導入のため", actor=admin).count() == 3
    assert Notice.objects.filter(text__contains="権限が変更されました").count() == 1
    assert "発行する利用者がいません" in client.post(reverse(PAGE), {"reason": "導入のため"}).text
    assert client.get(reverse(PAGE), {"list": "x"}).status_code == 410
    client.force_login(User.objects.get(pk=new[1].pk))
    assert client.get(url).status_code == 410


@pytest.mark.both_engines
def test_a_second_administrator_decides_on_all_at_once(client):
    admin, second, _, _ = person(Role.ADMIN), person(Role.ADMIN), imported(), imported()
    client.force_login(second)
    client.force_login(admin)

    for step, is_open in (("reject_access_change", False), ("approve_access_change", True)):
        client.force_login(admin)
        _, passwords = issue(client, again="on")
        request = AccessChange.objects.filter(status="pending").first()
        client.post(reverse("approve_access_change", args=[request.pk]))  # not one's own
        assert opens(passwords) == [False] * 2
        client.force_login(second)
        assert "ほか1人を一括" in client.get(reverse("access_change_list")).text
        client.post(reverse(step, args=[request.pk]))
        assert opens(passwords) == [is_open] * 2
        assert not AccessChange.objects.exclude(password="").exists()
