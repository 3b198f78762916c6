"""The council's page does not grow with the years: it names the newest opinions, and leads to pages of all."""

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from councils.letters.services.publication import publish_opinion
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public import councils, setting
from nerima_privacy.public.framing import EXPORTED
from tests.councils import letters
from tests.councils.factories import TermFactory
from tests.councils.sittings import adjourned, sitting
from tests.councils.test_letters import elect
from tests.organization.factories import OrganFactory
from tests.public.factories import ward
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


def test_older_opinions_are_on_pages_of_their_own_and_an_export_lists_all(client, monkeypatch):
    monkeypatch.setattr(councils, "NEWEST_OPINIONS", 1)
    seed_layouts(SYSTEM)
    ward()
    OrganFactory()
    term = TermFactory()
    elect(term, "見本甲")
    meeting = sitting(members=0, term=term, held_on=timezone.localdate())
    drafts = [letters.opinion_draft(meeting) for _ in range(2)]
    adjourned(meeting)
    for draft in drafts:
        publish_opinion(letters.issued(draft), **letters.by_system())
    url = reverse("public_minutes_list")

    first = client.get(url).text
    assert first.count("/council/opinions/") == 1
    (link,) = html.fromstring(first).xpath("//a[.='答申書の一覧']/@href")
    listing = client.get(url + link).text
    assert (listing.count("/council/opinions/"), "1〜2件目" in listing) == (2, True)

    token = EXPORTED.set(setting.read(timezone.localdate()))
    try:
        assert client.get(url).text.count("/council/opinions/") == 2
    finally:
        EXPORTED.reset(token)
