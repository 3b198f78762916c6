"""The demo ward with a few of each bulk sample, for `keep`. The rows' hashes in the trail are what fills a backup."""

import json
from contextlib import contextmanager
from unittest.mock import patch

from django.utils import timezone

from nerima_core.organization.demo import read_fixture
from nerima_privacy.home.demo import loading
from nerima_privacy.home.demo.scenario import Scenario
from registry.activities.demo import samples
from registry.records.demo.demo import load_ward

WARD = "nerima"


def few_activities(data):
    """Return the sample activities that the other samples need, and two to end early and to begin late."""
    today = read_fixture(f"{WARD}-today")
    texts = json.dumps([data["survey"], today], ensure_ascii=False)
    linked_departments = {item["department"] for item in today["past"]}
    needed = []
    others = []
    for sample in samples(data):
        is_named = sample.name in texts or f'["{sample.theme}", "{sample.work["word"]}"]' in texts
        is_linked = sample.department in linked_departments and sample.work == data["works"][0]
        if is_named or is_linked:
            needed.append(sample)
        else:
            others.append(sample)
    return [*needed, *others[:2]]


def few_requests():
    """Return the requests of 2021 with one of each outcome."""
    data = read_fixture(f"{WARD}-requests")
    year = data["year"]
    for group in (*year["outcomes"], *year["days"]):
        group["requests"] = 1
    year["days"][0]["requests"] = len(year["outcomes"]) - len(year["days"])  # the withdrawn one has no length
    year["residents"] = {"persons": 2, "requests": len(year["outcomes"]) - 1}
    year["others"] = {"persons": 1, "requests": 1}
    return data


def few_of_today(ward, today):
    data = read_fixture(f"{ward}-today")
    data["in_force"] = {"outsourcing": 12, "linkage": 36}
    data["requests_a_year"] = [[outcome, 1] for outcome, _ in data["requests_a_year"]]
    data["closed_incidents"] = data["closed_incidents"][:3]
    return Scenario(ward, data, today)


@contextmanager
def small_fixtures():
    data = read_fixture(f"{WARD}-samples")
    activities = few_activities(data)
    data["activities"] |= {"in_force": len(activities) - 2, "ended_before": 1, "begun_later": 1}
    data["files"] = {"in_force": 15, "published": 1}
    data["records"] |= {"outsourcings": 4, "linkages": 2}
    with (
        patch("registry.records.demo.demo.read_samples", return_value=data),
        patch("registry.activities.demo.samples", return_value=activities),
        patch("disclosures.demo.demo_requests.read_fixture", return_value=few_requests()),
        patch("nerima_privacy.home.demo.loading.scenario_of", few_of_today),
    ):
        yield


def load_papers():
    """Load what `load_demo --papers-only` does."""
    with small_fixtures():
        load_ward(WARD)


def load_samples():
    """Load the rest of the demo, and issue last year's report with its approval."""
    today = timezone.localdate()
    with small_fixtures():
        loading.load_samples(WARD, today)
        loading.finish.call(WARD, today.isoformat())
