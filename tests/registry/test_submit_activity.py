"""業務登録の提出: the department hands its draft to the office."""

import pytest
from django.urls import reverse

from nerima_core.history.errors import DomainError
from nerima_core.organization.rules import NotPermitted
from registry.filing.procedure import transitions
from tests.records.cast import all_but
from tests.registry.factories import activity_draft, activity_in
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def test_makes_it_submitted_and_forgets_the_reason_of_the_last_return(ward):
    version = transitions.submit(ward.versions["draft"], actor=ward.people["担当"])
    assert (version.status, version.return_reason) == ("submitted", "")
    assert version.history.latest().action == "submit_activity"


def test_is_refused_from_every_other_state(ward):
    for status in ["submitted", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            transitions.submit(ward.versions[status], actor=ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            transitions.submit(ward.versions["draft"], actor=ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, clerk = ward.versions["draft"], ward.people["担当"]
    with trail_breaks():
        transitions.submit(version, actor=clerk)


def test_needs_purpose_person_in_charge_and_subjects(ward):
    version = activity_draft(ward.department, purpose="", responsible=" ", subjects="")
    clerk = ward.people["担当"]
    with refused(DomainError, "提出するには") as refusal:
        transitions.submit(version, actor=clerk)
    assert "業務の目的、個人情報保護管理責任者、対象者（個人の範囲）の入力が必要です。" in str(refusal.value)


def test_page_submits_and_leads_back_to_the_business(ward):
    version, client = ward.versions["draft"], ward.client("担当")
    url = reverse("submit_activity", args=[version.pk])
    assert client.get(url).status_code == 200
    answer = client.post(url)
    version.refresh_from_db()
    assert (version.status, answer["Location"]) == ("submitted", reverse("view_activity", args=[version.activity_id]))


def test_page_says_what_is_missing(ward):
    version = activity_draft(ward.department, purpose="")
    answer = ward.client("担当").post(reverse("submit_activity", args=[version.pk]))
    assert answer.status_code == 422
    assert "提出するには、業務の目的の入力が必要です。" in answer.content.decode()
