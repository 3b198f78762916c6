"""A typed 発出日 is printed or refused, never moved silently."""

from datetime import timedelta

import pytest
from django.utils import timezone

from incidents.models import Statement
from tests.dispatches import desk as approval
from tests.incidents.test_desk import _people, leak, opened, press, send
from tests.wards import shared

pytestmark = pytest.mark.django_db

_rows, people = shared(_people)


def test_a_day_before_the_approval_is_refused_and_a_released_post_is_still_moved(people):
    approval.choose()
    office, head = people
    today = timezone.localdate()
    earlier = str(today - timedelta(days=2))
    incident = leak()
    press(office, incident, "保存して決裁依頼", number="第1号", paper_day=earlier, text_finder="受信者")
    press(head, incident, "決裁")
    typed = {"issued_on": earlier, "sending": "now", "means": "mail"}
    refused = send(office, opened(office, incident), "発出", **typed)
    assert (refused.status_code, "発出日は、決裁日" in refused.text) == (422, True)
    assert Statement.objects.get().issued_on is None

    released = opened(office, incident)
    (marker,) = released.xpath("//input[@name='issued_on-asked']")
    marker.drop_tree()
    assert send(office, released, "発出", **typed).status_code == 303
    assert Statement.objects.get().issued_on == today
