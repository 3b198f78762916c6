"""A page's checks cannot be skipped by leaving out the hidden fields on which they rest."""

from itertools import product
from uuid import uuid4

import pytest
from django.contrib import admin
from django.urls import NoReverseMatch, get_resolver, reverse

from nerima_core.organization.models import Role
from nerima_core.organization.permissions import PUBLIC_PAGES, RULES
from nerima_privacy.public.registers import KINDS as PUBLIC_KINDS
from nerima_privacy.public.registers import REGISTERS
from registry.records.sheets.kinds import KINDS
from tests.client import Client
from tests.organization.factories import person
from tests.organization.test_permission_walk import page_names
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

WITHOUT_TOKEN = {
    "login": "nobody is signed in yet",
    "account_login": "nobody is signed in yet",
    "mfa_authenticate": "the second step of signing in",
    "openid_connect_login": "it leads to the directory's own sign-in page",
    "openid_connect_callback": "the directory sends it, with a state of its own",
    "logout": "signing out must work from any page, however old",
}
TYPED = "入力した見本の文"
# No row is needed, because the refusal comes before the view.
ARGUMENTS = [1, next(iter(KINDS.values())), "2024-04-01", uuid4(), next(iter(REGISTERS)), next(iter(PUBLIC_KINDS))]


def url_of(name):
    _, parameters = get_resolver().reverse_dict.getlist(name)[0][0][0]
    for arguments in product(ARGUMENTS, repeat=len(parameters)):
        try:
            return reverse(name, args=arguments)
        except NoReverseMatch, AttributeError:  # a converter that wants another type
            continue
    raise AssertionError(f"no arguments fit {name}")


def admin_urls():
    for model in admin.site._registry:
        prefix = f"admin:{model._meta.app_label}_{model._meta.model_name}"
        yield reverse(f"{prefix}_changelist")
        yield reverse(f"{prefix}_add")
        yield reverse(f"{prefix}_change", args=[1])
        yield reverse(f"{prefix}_delete", args=[1])


def test_no_route_writes_without_the_page_token_and_each_gives_back_what_was_typed():
    clients = {role: Client() for role in Role if role != Role.SYSTEM}
    for role, client in clients.items():
        client.force_login(person(role))
    routes = [(name, url_of(name)) for name in sorted(set(page_names()) - PUBLIC_PAGES - {"admin"})]
    routes += [("admin", url) for url in admin_urls()]
    not_refused = {}
    for name, url in routes:
        client = next(clients[role] for role in clients if role in RULES[name].grants)
        with nothing_written():
            response = client.post_as_given(url, {"reason": TYPED})
        if response.status_code != 400 or TYPED not in response.text:
            not_refused[url] = response.status_code
    assert not_refused == {}
    assert len(routes) > 500


def test_of_the_public_routes_only_signing_in_and_out_takes_a_post(client):
    client.force_login(person(Role.OFFICE))
    assert WITHOUT_TOKEN.keys() <= PUBLIC_PAGES
    for name in sorted((PUBLIC_PAGES & set(page_names())) - WITHOUT_TOKEN.keys()):
        with nothing_written():
            assert client.post_as_given(url_of(name), {"reason": TYPED}).status_code == 405, name
    client.post_as_given(reverse("logout"), {})
    assert client.get(reverse("home")).status_code == 302


@pytest.mark.parametrize("token", ["", "1", "見本"])
def test_a_token_that_no_page_has_served_counts_as_missing(client, token):
    client.force_login(person(Role.OFFICE))
    assert client.post(reverse("read_all_notices"), {"page_token": token}).status_code == 400
