"""Whether an activity has records of a kind is public only where the policy says so."""

import pytest
from django.urls import reverse

from nerima_privacy.public import activities, setting
from tests.public.factories import public_policy
from tests.registry.test_plans import FEBRUARY, TODAY, build, end, entry

pytestmark = pytest.mark.django_db


def test_only_the_chosen_boxes_are_told_and_each_of_its_day(client):
    ward = build()
    contract = entry(ward, "outsourcing")
    entry(ward, "linkage")
    end(ward, contract, FEBRUARY)
    public_policy(activity_fields=["name", "outsourcing", "out_of_purpose"])
    response = client.get(reverse("public_entry_json", args=["activities", ward.version.activity.token]))
    told = response.json()["entry"]
    assert (told["outsourcing"], told["out_of_purpose"], "linkage" in told) == ("あり", "なし", False)
    assert contract.partner_name not in response.text
    known = setting.read(TODAY)
    for day, ticked in [(TODAY, "yes"), (FEBRUARY, "no")]:
        boxes = activities.boxes(activities.versions(known, day).get(pk=ward.version.pk), known)
        assert (boxes["outsourcing"], boxes["linkage"]) == ([ticked], activities.NOT_PUBLIC)
