"""業務登録の変更の起案: a new draft beside the version in force."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import ActivityVersion
from registry.activities.services import register_activity, revise_activity
from tests.records.cast import REASON, all_but
from tests.registry.custom_fields.factories import send, served
from tests.registry.factories import activity_in, change_of, registered_activity, submitted_change_of
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def call(version, actor, reason=REASON):
    return revise_activity(version, reason=reason, actor=actor)


def test_copies_the_version_in_force_which_stays_as_it_is(ward):
    version = registered_activity(ward.department, number_as_printed="（1309-14）")
    draft = call(version, ward.people["担当"])
    assert (draft.status, draft.replaces, draft.activity) == ("draft", version, version.activity)
    assert (draft.purpose, draft.items, draft.number_as_printed) == (version.purpose, version.items, "（1309-14）")
    assert (draft.valid_from, draft.registered_on) == (None, None)
    assert draft.history.latest().history_change_reason == REASON
    version.refresh_from_db()
    assert (version.status, version.valid_to) == ("registered", None)


def test_needs_a_reason(ward):
    version, clerk = ward.versions["registered"], ward.people["担当"]
    with refused(ReasonRequired):
        call(version, clerk, reason="")


def test_is_refused_while_a_change_is_under_way(ward):
    version, clerk = ward.versions["registered"], ward.people["担当"]
    call(version, clerk)
    with refused(DomainError, "手続中の変更があります"):
        call(version, clerk, reason="ほかの理由")


def test_starts_from_the_newest_version_only(ward):
    first, clerk = ward.versions["registered"], ward.people["担当"]
    register_activity(submitted_change_of(first), on=date(2022, 4, 1), actor=SYSTEM)
    with refused(DomainError, "既に変更されています"):
        call(first, clerk)


def test_is_refused_from_every_other_state(ward):
    for status in ["draft", "submitted"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["担当"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["registered"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, clerk = ward.versions["registered"], ward.people["担当"]
    with trail_breaks():
        call(version, clerk)


def cell_url(version):
    return reverse("revise_activity", args=[version.pk], query={"cell": "purpose"})


def test_page_leads_to_the_new_draft(ward):
    version, client = ward.versions["registered"], ward.client("担当")
    answer = send(client, cell_url(version), purpose="別の目的", reason=REASON)
    draft = ActivityVersion.objects.get(replaces=version)
    assert answer["Location"].startswith(reverse("submit_activity", args=[draft.pk]))


def test_page_begins_no_change_without_its_cell_or_its_lock(ward):
    version, client = ward.versions["registered"], ward.client("担当")
    sent = {"purpose": "別の目的", "reason": REASON}
    assert client.post(reverse("revise_activity", args=[version.pk]), sent | {"lock": version.lock}).status_code == 404
    assert list(client.post(cell_url(version), sent).context["form"].errors) == ["lock"]
    assert not version.replaced_by.exists()


def test_page_sent_twice_makes_one_draft_and_leads_to_it_twice(ward):
    version, client = ward.versions["registered"], ward.client("担当")
    sent = served(client.get(cell_url(version))) | {"purpose": "別の目的", "reason": REASON}
    answers = [client.post(cell_url(version), sent) for _ in range(2)]
    assert answers[0]["Location"] == answers[1]["Location"]
    assert ActivityVersion.objects.filter(replaces=version).count() == 1


def test_page_says_when_somebody_else_began_a_change(ward):
    version = ward.versions["registered"]
    change_of(version)
    client = ward.client("担当")
    answer = send(client, cell_url(version), purpose="別の目的", reason="まったく別の理由")
    assert answer.status_code == 422
    assert "この業務には手続中の変更があります。" in answer.content.decode()
    assert answer.context["form"]["reason"].value() == "まったく別の理由"
