"""Dates and numbers in URLs: whatever stands there, the answer is a page or 404."""

import re
from functools import cache
from urllib.parse import urlencode

import pytest
from django.urls import URLResolver, get_resolver, resolve

from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.organization.permissions import PUBLISHED, RULES
from tests.e2e import pages
from tests.home.test_every_form import _ward, signed_in  # noqa: F401

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.usefixtures("_ward")]
NUMBERS = ["0", "1872", "9999", "2147483648", "9" * 25]
DAYS = ["0001-01-01", "1872-12-31", "1873-01-01", "9999-12-31"]
NUMBER_PARAMETERS = (
    "activity body charge copy department holder issue item member months number of one organ other outcome page "
    "part partner reply said than user utterance year"
)
QUERIES = [
    *(dict.fromkeys(NUMBER_PARAMETERS.split(), number) for number in ("0", "9999", "9" * 25)),
    *({"as_of": day, "day": day, "since": day, "until": day, "month": day[:7], "year": day[:4]} for day in DAYS),
]


def failures(client, urls):
    responses = ((url, client.get(url)) for url in urls)
    return [(url[:90], repr(response.exc_info[1])) for url, response in responses if response.status_code >= 500]


def test_a_day_before_the_calendar_or_at_its_end_is_no_server_error():
    assert failures(signed_in("kokai-tanto"), [f"/impact/activity/1/{day}.pdf" for day in DAYS]) == []


def routes(resolver, prefix):
    """Yield the name and the whole pattern of every URL."""
    for entry in resolver.url_patterns:
        pattern = prefix + str(entry.pattern)
        if isinstance(entry, URLResolver):
            yield from routes(entry, pattern)
        else:
            yield entry.name, pattern


@pytest.mark.sweep
@pytest.mark.parametrize("username", ["kokai-tanto", "kanri", "shuno-tanto"])
def test_no_number_in_a_path_is_a_server_error(username):
    user = User.objects.get(username=username)
    named = [(name, pattern) for name, pattern in routes(get_resolver(), "/") if "<int:" in pattern]
    # The permission table refuses the others before any view reads a number.
    patterns = {pattern for name, pattern in named if name not in RULES or name in PUBLISHED or rules.may(user, name)}
    words = {"<kind:kind>": "linkage", "<slug:kind>": "activity", "<slug:day>": DAYS[0], "<slug:rule>": "K8"}
    words["<slug:slug>"] = "items"
    urls = set()
    for pattern in patterns:
        path = re.sub("|".join(words), lambda found: words[found[0]], pattern)
        for number in NUMBERS:
            last = re.sub(r"<int:\w+>(?!.*<int:)", number, path)
            urls.add(re.sub(r"<int:\w+>", "1", last))
    assert failures(signed_in(username), sorted(urls)) == []


@pytest.mark.sweep
@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_no_number_or_date_in_a_query_is_a_server_error(part):
    found, signed = [], cache(signed_in)
    for page in {page.name: page for page in part()}.values():
        path = page.address.partition("?")[0]
        if "<int:pk>" not in resolve(path).route or page.query:
            found += failures(signed(page.username), [f"{path}?{urlencode(query)}" for query in QUERIES])
    assert found == []
