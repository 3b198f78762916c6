"""What the public reads changes only by a correction, and a publication is owed from the day the policy asks for it."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import close_incident
from incidents.duties.standing import duties_of
from incidents.models import Incident, PublicationPolicy, StatementKind
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.upgrading import after_migrate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.public.site.services import record_site_upload
from tests.ending import end_transaction
from tests.home.dashboards import listed, tasks
from tests.incidents.factories import answered, confirmed, edited, known, reported, sent
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import TODAY, _people, leak, opened
from tests.incidents.test_statements import complete, drafted, issued, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.public.factories import listed_export, publishing_by
from tests.upgrade.finishing import words
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
TEXT = "120名分の通知を誤って送付しました。"
_rows, people = shared(_people)


def decided(incident, way="at_once", ground=""):
    return decide_publication(incident, publication=way, publication_ground=ground, lock=incident.lock, **BY)


def published():
    incident = leak("120名分", summary=TEXT, cause="確認不足")
    confirmed(incident)
    incident = decided(incident)
    return publish_incident(incident, published_on=TODAY, lock=incident.lock, **BY)


def public(client, incident):
    """All that everybody reads of it."""
    listed = reverse("public_register", args=["incidents"])
    page = client.get(reverse("public_entry", args=["incidents", incident.token])).context["page"]
    sections = {
        name: len(client.get(listed, {"department": name}).context["entries"])
        for name in (incident.department.name, "別の課")
    }
    data = client.get(reverse("public_register_json", args=["incidents"])).json()["entries"]
    return page.entry.values, [(one.what, one.day) for one in page.events], sections, data


def finished(incident):
    for kind, law in ((StatementKind.FINAL, "act"), (StatementKind.NOTICE, "")):
        sent(incident, kind, TODAY, law)
    return Incident.objects.get(pk=incident.pk)


def test_a_new_count_waits_for_the_account_and_then_for_a_correction(people, client):
    office, officer, incident = people[0], person(Role.OFFICE), published()
    issued(complete(drafted(incident, StatementKind.NOTICE, day=TODAY)), TODAY)
    issued(complete(drafted(incident, StatementKind.PRESS_RELEASE, day=TODAY)), TODAY)
    assert "プレスリリースの訂正" not in words(opened(office, incident))
    before = public(client, incident)
    edited(Incident.objects.get(), "135名分", reason="再調査の結果")
    assert public(client, incident) == before
    assert duties_of(Incident.objects.get(), TODAY).notice.groups.owed == 15
    url = reverse("decide_publication", args=[incident.pk])
    with nothing_written():
        assert "要見直し" in office.post(url, boxes(office, url) | {"reason": "再調査の結果"}).text

    confirmed(incident, summary=TEXT.replace("120", "135"))
    assert public(client, incident) == before
    desk = words(opened(office, incident))
    assert all(one in desk for one in ("公表内容の訂正", "プレスリリースの訂正"))
    assert all(one in office.get(url).text for one in ("公表中：120名分", "訂正後：135名分"))
    assert office.post(url, boxes(office, url) | {"reason": "再調査の結果"}).status_code == 303
    values, events, *_ = public(client, incident)
    assert (values["figures"], values["content"][:5], events[0]) == ("135名分", "135名分", ("訂正", TODAY))
    left = "".join(task.detail for task in tasks(officer, "incident_updates"))
    assert ("公表内容の訂正" in left, "プレスリリースの訂正" in left) == (False, True)


@pytest.mark.both_engines
@pytest.mark.parametrize(
    "change",
    [{"cause": "宛名の誤り"}, {"occurred_on": "R6.4.1"}, {"actor_note": "区内病院"}, {"departments": "別の課"}],
)
def test_no_edit_changes_what_is_public_and_taking_it_back_ends_the_task(people, client, change):
    officer, incident = person(Role.OFFICE), published()
    before = public(client, incident)
    back = {name: incident.department.name if name == "departments" else getattr(incident, name) for name in change}
    incident = edited(incident, "120名分", reason="調査", **change)
    assert (public(client, incident), len(tasks(officer, "incident_updates"))) == (before, 1)
    edited(incident, "120名分", reason="誤り", **back)
    assert (public(client, incident), tasks(officer, "incident_updates")) == (before, [])


def test_new_words_for_the_next_letter_do_not_change_the_public_page(people, client):
    incident = published()
    before = public(client, incident)
    confirmed(incident, summary="通知を別の世帯に送付しました。")
    assert (public(client, incident), len(tasks(person(Role.OFFICE), "incident_updates"))) == (before, 1)


def test_the_desk_offers_to_tell_the_persons_again_until_they_are_told(people):
    incident = leak(cause="確認不足", secondary_damage="none")
    issued(complete(drafted(incident, StatementKind.NOTICE, day=TODAY)), TODAY)
    incident = edited(Incident.objects.get(), "150名分", secondary_damage="happened")
    confirmed(incident)
    assert "本人への再通知" in words(opened(people[0], incident))
    issued(complete(drafted(incident, StatementKind.NOTICE, day=TODAY)), TODAY, reach="told")
    assert "再通知" not in words(opened(people[0], incident))


@pytest.mark.parametrize("way", ["at_once", "withheld"])
def test_a_publication_is_owed_from_the_first_day_until_it_is_done_or_declined(people, way):
    office, officer = people[0], person(Role.OFFICE)

    def owed():
        return [task.is_awaited for task in tasks(officer, "publications")]

    facts = CLEAR | {
        "channel": "ransomware",
        "actor": "contractor",
        "cause": "脆弱性",
    }
    first = reported(figures="3000名分", occurred_on=str(TODAY), department_knew_on=str(TODAY), **facts)
    assert "publications" in listed(office.get(reverse("home")))  # a row of its own
    incident = finished(
        answered(first.store_as(SYSTEM, action="accept_incident", status="open"), TODAY, rule43_4="yes")
    )
    assert "公表（基準では「直ちに公表」" in office.get(reverse("close_incident", args=[incident.pk])).text
    incident = close_incident(incident, **BY)
    assert owed() == [False] == [one.is_awaited for one in tasks(officer, "publications", TODAY + timedelta(days=500))]
    assert [words(one) for one in opened(office, incident).find_class("btn-p")] == ["「直ちに公表」に決定"]
    incident = decided(incident, way, "捜査に支障があるため")
    if way == "at_once":
        assert owed() == [False]
        confirmed(incident)
        publish_incident(incident, published_on=TODAY, lock=incident.lock, **BY)
    assert owed() == []


def test_a_small_incident_that_is_closed_undecided_is_due_with_its_period_and_only_under_a_policy(people):
    officer = person(Role.OFFICE)
    incident = answered(known(str(TODAY), cause="確認不足", **CLEAR), TODAY)
    assert tasks(officer, "publications") == []
    close_incident(incident, **BY)
    days = (TODAY, TODAY + timedelta(days=190))
    assert [one.is_awaited for day in days for one in tasks(officer, "publications", day)] == [True, False]
    (batch,) = tasks(officer, "publications", days[1])
    assert 20 < (batch.target - batch.since).days <= 31
    PublicationPolicy.objects.get().store_as(SYSTEM, action="edit_reference", valid_to=TODAY - timedelta(days=1))
    assert tasks(officer, "publications") == []


def test_where_files_are_carried_out_no_page_or_report_says_published_before_the_upload(people):
    publishing_by("files")
    incident = published()

    def said():
        end_transaction()
        people[0].get(incident.get_absolute_url())  # after a write, the first page compares the whole site
        pages = [words(opened(people[0], incident, query)) for query in ("", "?tab=duties")]
        report = texts(drafted(incident, StatementKind.FINAL, "act", TODAY))["publication"]
        return ["未更新" in page for page in pages], report == "公表する予定"

    assert said() == ([True, True], True)
    record_site_upload(listed_export(), actor=SYSTEM)
    assert said() == ([False, False], False)


def test_an_upgrade_gives_the_task_to_what_was_found_within_a_year(people):
    for title, days in (("昨年", 300), ("一昨年", 400)):
        day = TODAY - timedelta(days=days)
        answered(known(str(day), title=title, figures="3000名分"), day, rule43_4="yes").store_as(
            SYSTEM, action="close_incident", status="closed"
        )
    officer = person(Role.OFFICE)
    after_migrate("default")
    assert [task.title for task in tasks(officer, "publications")] == ["昨年"]
    with nothing_written():
        after_migrate("default")
