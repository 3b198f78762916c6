"""残した条件: the filters of a list, kept under a name by one person for themselves."""

import pytest
from django.urls import reverse

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role, SavedList
from nerima_core.organization.saved_lists import MOST, save_list
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
LIST = "department_list"


@pytest.fixture
def officer(client):
    user = person(Role.OFFICE)
    client.force_login(user)
    client.user = user
    return client


def keep(client, query, name="税の課"):
    sent = client.post(reverse("save_list"), {"address": f"{reverse(LIST)}?{query}", "name": name})
    return client.get(sent.headers["Location"])


def test_it_is_offered_where_the_list_is_narrowed_and_then_stands_above_it(officer):
    page, narrowed = reverse(LIST), "q=%E7%A8%8E&as_of="
    assert "この条件を保存" not in officer.get(page).content.decode()
    assert "この条件を保存" in officer.get(f"{page}?{narrowed}").content.decode()
    answer = keep(officer, narrowed)
    assert answer.wsgi_request.get_full_path() == f"{page}?{narrowed}"
    text = answer.content.decode()
    assert ("この条件を保存" in text, "条件「税の課」を保存しました。" in text) == (False, True)
    assert f'href="{page}?q=%E7%A8%8E"' in officer.get(page).content.decode()


def test_the_same_name_takes_the_new_filters_and_the_page_of_a_list_is_none(officer):
    keep(officer, "q=a&page=3")
    keep(officer, "q=b")
    assert [row.query for row in SavedList.objects.all()] == ["q=b"]


def test_nobody_sees_or_removes_those_of_others(officer, client):
    other = save_list(person(Role.OFFICE), path=reverse(LIST), query="q=a", name="ほかの人")
    assert "ほかの人" not in officer.get(reverse(LIST)).content.decode()
    assert officer.post(reverse("remove_saved_list", args=[other.pk])).status_code == 404
    keep(officer, "q=a")
    mine = SavedList.objects.get(user=officer.user)
    assert officer.post(reverse("remove_saved_list", args=[mine.pk])).status_code == 303
    assert list(SavedList.objects.all()) == [other]


@pytest.mark.parametrize("address", ["https://example.com/", "//example.com/?q=a", "/nowhere/?q=a", "", "/login/?q=a"])
def test_only_a_page_of_the_application_is_kept(address, officer):
    answer = officer.post(reverse("save_list"), {"address": address, "name": "a"})
    assert answer.status_code == 404
    assert not SavedList.objects.exists()


def test_there_is_an_end(officer):
    for number in range(MOST):
        save_list(officer.user, path=reverse(LIST), query=f"q={number}", name=str(number))
    with pytest.raises(DomainError, match="保存できる条件は"):
        save_list(officer.user, path=reverse(LIST), query="q=a", name="もうひとつ")
    assert "条件を削除してください" in keep(officer, "q=a").content.decode()
    assert "条件の名称" in keep(officer, "q=a", name="").content.decode()
