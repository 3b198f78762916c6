"""Taking back a 補正命令 that was entered by mistake."""

from datetime import timedelta

import pytest
from django.urls import reverse

from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.hearing import record_appeal_event
from disclosures.appeals.services.parties import notify_party
from disclosures.models import EventKind
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.steps import ON, notified
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


def test_the_day_of_sending_comes_back_only_with_the_order_that_was_sent(client):
    by = {"on": ON + timedelta(days=30), "actor": SYSTEM}
    appeal = file_appeal(notified(), filed_on=ON, claim="取消しを求める。", **by)
    party = appeal.parties.get()

    def order(days):
        day = ON + timedelta(days=days)
        return record_appeal_event(appeal, kind=EventKind.ORDER, happened_on=day, due_on=by["on"], note="理由", **by)

    def sent_without(event):
        url = reverse("remove_appeal_event", args=[appeal.case_id, event.pk])
        assert client.post(url, {"reason": "誤り"}).status_code == 303
        return appeal.parties.get().order_told_on

    order(0)
    notify_party(party, days={"order_told_on": ON}, **by)
    second, third = order(1), order(2)
    client.force_login(person(Role.OFFICE))
    assert [sent_without(third), sent_without(second)] == [None, ON]
