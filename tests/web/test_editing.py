"""What every form page and button does around its service."""

import pytest
from django.contrib.messages import get_messages
from django.utils import timezone

from nerima_core.organization.models import Role
from tests.organization.factories import person

pytestmark = pytest.mark.urls("tests.web.site")


def told(response):
    return [(one.level_tag, one.message) for one in get_messages(response.wsgi_request)]


def test_the_form_opens_with_the_row_and_the_service_gets_row_arguments_today_and_actor(client, office, partners):
    row = partners[1]
    page = client.get(f"/trial/{row.pk}/")
    assert (page.context["heading"], page.context["form"]["name"].value()) == ("乙の改称", "乙")
    response = client.post(f"/trial/{row.pk}/", {"name": "丁", "lock": row.lock})
    assert (response.status_code, response["Location"]) == (303, row.get_absolute_url())
    assert told(response) == [("success", f"丁 {timezone.localdate():%Y} {office.username}")]


def test_a_refusal_stands_beside_its_field_or_above_the_form_and_what_was_typed_stays(client, office, partners):
    wanted = {
        "業務": {"__all__": ["できません。"]},
        "欄": {"name": ["名称が誤りです。"]},
        "ほかの欄": {"__all__": ["住所が誤りです。"]},
        "使用中": {"name": ["使われています。"]},
    }
    for name, errors in wanted.items():
        response = client.post(f"/trial/{partners[1].pk}/", {"name": name, "lock": partners[1].lock})
        assert (response.status_code, response.context["form"].errors) == (422, errors)
        assert f'value="{name}"' in response.text


def test_an_edit_conflict_shows_both_values_and_the_next_try_counts_from_what_stands(client, office, partners):
    row = partners[1]
    response = client.post(f"/trial/{row.pk}/", {"name": "丁", "lock": row.lock + 1})
    assert response.status_code == 422
    assert [(one.label, one.before, one.after) for one in response.context["differences"]] == [("名称", "乙", "丁")]
    assert "入力した内容" in response.text
    assert response.context["form"]["lock"].value() == row.lock


def test_a_button_takes_only_a_post_and_its_refusal_is_a_message(client, office, partners):
    url = f"/trial/{partners[1].pk}/refused/"
    assert client.get(url).status_code == 405
    response = client.post(url)
    assert (response["Location"], told(response)) == (partners[1].get_absolute_url(), [("error", "できません。")])


def test_a_missing_row_is_404_and_a_missing_permission_403_before_any_form(client, office, partners):
    assert [client.post(f"/trial/0/{tail}").status_code for tail in ("", "refused/")] == [404, 404]
    client.force_login(person(Role.AUDITOR))
    assert client.post(f"/trial/{partners[1].pk}/").status_code == 403
