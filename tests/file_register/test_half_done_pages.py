"""A page of questions is left half done, or sent too late, by a browser without scripts. Nothing typed is lost."""

from time import time

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role
from nerima_core.signin import visits
from registry.activities.models import ActivityVersion
from registry.activity_filing.questions import url_for
from registry.file_register.models import PersonalFileVersion
from registry.filing.procedure import transitions
from registry.records.models import Proposal
from tests.file_register.test_interview import ENTRY, WHOLE
from tests.interviews import served
from tests.organization.factories import person
from tests.registry.factories import registered_activity
from tests.signin.conftest import PASSWORD

pytestmark = pytest.mark.usefixtures("layouts")


@pytest.fixture
def clerk(department, client):
    user = person(Role.CLERK, department)
    user.set_password(PASSWORD)
    user.save(update_fields=["password"])
    client.force_login(user)
    return user


def send(client, url, **typed):
    return client.post(url, served(client.get(url)) | typed)


def pause(client, url, **typed):
    assert send(client, url, then="pause", **typed).get("Location") == reverse("home")


def resumed(client, version, names):
    """Return the URL that the home leads to, and what these fields hold there."""
    url = client.get(url_for("resume", version))["Location"]
    values = served(client.get(url))
    return url, {name: "".join(values.get(name, [])) for name in names}


@pytest.mark.parametrize(
    ("route", "model", "day"),
    [("create_activity", ActivityVersion, "started_on"), ("create_personal_file", PersonalFileVersion, "held_from")],
)
def test_a_page_without_a_name_is_paused_with_its_bad_values_and_cannot_be_submitted(client, clerk, route, model, day):
    typed = {"name": "", "purpose": "助成のため", "persons": "たくさん", day: "来春"}
    pause(client, reverse(route), **typed)
    pause(client, reverse(route), **typed)
    draft = model.objects.latest("pk")
    url, values = resumed(client, draft, typed)
    assert (values, draft.purpose, model.objects.count()) == (typed, "助成のため", 2)
    assert {"name", "persons", day} <= {*send(client, url).context["form"].errors}
    with pytest.raises(DomainError, match="名称"):
        transitions.submit(draft, actor=clerk)

    mended = {"name": "見本", "persons": "900人", day: ""}
    pause(client, url, **mended)
    assert resumed(client, draft, mended)[1] == mended


def test_a_complete_draft_goes_on_at_its_bad_value_and_keeps_the_stored_one(client, clerk):
    send(client, reverse("create_activity"), **WHOLE)
    draft = ActivityVersion.objects.get()
    typed = {"name": "長" * 300, "file-held_from": "来春", "file-recipients": "なし"}
    pause(client, url_for("answer", draft), **typed)
    url, values = resumed(client, draft, typed)
    assert (values, ActivityVersion.objects.get().name) == (typed, WHOLE["name"])
    assert send(client, url, name="見本", **{"file-held_from": ""})["Location"] == url_for("submit", draft)
    assert client.get(url_for("resume", draft))["Location"] == url_for("submit", draft)


@pytest.mark.parametrize("keeping", [[], "both"])
def test_answers_about_the_file_wait_for_the_name_and_the_way_of_keeping(client, clerk, keeping):
    typed = {"file-recipients": "国保連合会", "file-name": "", "file-has_ordinance_sensitive": ""}
    pause(client, reverse("create_activity"), **WHOLE | typed | {"name": "", "keeping": keeping})
    url, values = resumed(client, ActivityVersion.objects.get(), typed)
    assert values == typed
    send(client, url, name=WHOLE["name"], keeping="both", **{"file-has_ordinance_sensitive": "False"})
    file = PersonalFileVersion.objects.get()
    assert (file.name, file.recipients) == ("補聴器の助成ファイル", "国保連合会")


def test_a_paused_file_keeps_its_word_on_recipients(client, clerk, department):
    activity = registered_activity(department)
    pause(client, reverse("create_personal_file"), activity=activity.pk, name="台帳", **ENTRY)
    assert resumed(client, PersonalFileVersion.objects.get(), ENTRY)[1] == ENTRY


@pytest.mark.parametrize("is_record", [True, False])
def test_a_page_that_is_paused_after_the_session_has_ended_is_kept(client, clerk, department, monkeypatch, is_record):
    if is_record:
        registered_activity(department)
    url = reverse("find_procedures", query={"kind": "outsourcing"}) if is_record else reverse("create_activity")
    typed = {"purpose": "案内のため。\r\n二行目", "period_to" if is_record else "started_on": "来春"}
    sent = served(client.get(url)) | typed | {"then": "pause"}
    monkeypatch.setattr(visits, "time", lambda: time() + 61 * 60)
    assert client.post(url, sent)["Location"].startswith(reverse("login"))

    kept = client.post(reverse("login"), {"username": clerk.username, "password": PASSWORD, "next": url}, follow=True)
    (form,) = html.fromstring(kept.text).xpath("//main//form[@action]")
    again = {}
    for name, value in form.form_values():
        again.setdefault(name, []).append(value.removeprefix("\n"))  # as a browser reads a text area
    assert client.post(form.action, again)["Location"] == reverse("home")

    route, model = ("resume_proposal", Proposal) if is_record else ("resume_activity", ActivityVersion)
    values = served(client.get(client.get(reverse(route, args=[model.objects.get().pk]))["Location"]))
    assert {name: values[name][0].split() for name in typed} == {name: text.split() for name, text in typed.items()}
