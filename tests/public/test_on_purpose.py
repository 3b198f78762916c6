"""What is public changes only on purpose: one test over every kind of public page.

An edit of what a page was made from leaves all public pages as they are and gives the office a task. The step that is
meant for it then changes that page, and the site's list of changes names it. Incidents have tests of their own.
"""

import re
from collections.abc import Callable
from datetime import date, timedelta
from types import SimpleNamespace
from typing import NamedTuple

import pytest
from django.db import models
from django.urls import resolve, reverse
from django.utils import timezone

from councils.announcements.services import announce_meeting
from councils.letters.services.publication import withhold_opinion
from councils.meetings.services.meetings import EDITABLE, edit_meeting
from councils.minutes.services import minutes as minutes_services
from councils.minutes.services.minutes_corrections import correct_minutes, republish_minutes
from councils.models import Meeting
from incidents.cases.services.reporting import accept_incident
from incidents.models import Incident, IncidentKind
from incidents.publication.services.publishing import decide_publication
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.public import setting
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.site import catalog
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.services.errata import publish_errata
from oversight.assessments.services.public_entries import show_assessment
from registry.activities.services import register_activity
from registry.file_register.services.publishing import correct_file_entry
from tests.assessments import factories as works
from tests.client import Client
from tests.councils import letters as council_letters
from tests.councils.factories import meeting_of
from tests.councils.sittings import sitting, told
from tests.ending import end_transaction
from tests.file_register.factories import changed_file, published, registered_file
from tests.home.dashboards import groups, tasks
from tests.incidents.factories import confirmed, reported
from tests.organization.factories import DepartmentFactory, person
from tests.public.factories import public_policy
from tests.public.test_incidents import published as published_incident
from tests.public.test_incidents import ward_with_criteria
from tests.public.test_minutes import settled
from tests.public.test_nothing_secret import ADDRESS
from tests.registry.factories import registered_activity, submitted_change_of
from tests.reports.factories import TODAY, carried, issued, table_issued
from tests.wards import shared

pytestmark = pytest.mark.django_db
YEAR, LATER = 2024, date(2025, 4, 1)


def show_round(row):
    return show_assessment(row, is_shown=True, opinions_to="窓口", actor=SYSTEM)


def announce(w):
    announce_meeting(w.meeting, on=timezone.localdate(), actor=SYSTEM)


def everything_published():
    ward_with_criteria()
    public_policy(publishes_reports=True)
    w = SimpleNamespace(department=DepartmentFactory(), office=person(Role.OFFICE))
    w.activity = registered_activity(w.department)
    w.entry = published(registered_file(w.department))
    w.minutes = minutes_services.publish_minutes(settled(sitting(members=1)), actor=SYSTEM)
    w.opinion = council_letters.published(council_letters.opinion_draft(sitting(members=1)))
    w.meeting = meeting_of(w.minutes.meeting.term, held_on=timezone.localdate() + timedelta(days=20))
    w.item = told(w.meeting)
    announce(w)
    table_issued(YEAR)
    w.report = issued(YEAR)
    w.round = show_round(works.heard(works.with_sheet(works.started(works.work(w.department, persons=350_000)))))
    end_transaction()
    return w


_rows, w = shared(everything_published)


def announce_another_item(w):
    told(w.meeting, "追加の報告")
    announce(w)


def move_meeting(w):
    meeting = Meeting.objects.get(minutes=w.minutes)
    values = {name: getattr(meeting, name) for name in EDITABLE} | {"number": 9, "place": "別館"}
    edit_meeting(meeting, values=values, lock=meeting.lock, actor=SYSTEM)


def correct_the_minutes(w):
    draft = correct_minutes(w.minutes, reason="場所の誤り", actor=SYSTEM)
    minutes_services.refresh_minutes(draft, actor=SYSTEM)
    done = minutes_services.settle_minutes(minutes_services.send_minutes(draft, actor=SYSTEM), actor=SYSTEM)
    republish_minutes(done, note="場所を訂正しました。", actor=SYSTEM)


def plan_a_policy(w):
    tomorrow = timezone.localdate() + timedelta(days=1)
    PublicPolicy.objects.get().store_as(SYSTEM, action="edit_reference", valid_to=tomorrow)
    public_policy(valid_from=tomorrow, request_hours="午前のみ")


class Kind(NamedTuple):
    url: Callable
    edit: Callable
    on_purpose: Callable
    has_task: bool = True
    stays_public: bool = True


KINDS = {
    "activity": Kind(
        lambda w: reverse("public_entry", args=["activities", w.activity.activity.token]),
        lambda w: setattr(w, "change", submitted_change_of(w.activity, purpose="新しい目的")),
        lambda w: register_activity(w.change, on=LATER, actor=SYSTEM),
    ),
    "file": Kind(
        lambda w: reverse("public_entry", args=["files", w.entry.file.token]),
        lambda w: changed_file(w.entry.version, LATER, scope="納税義務者"),
        lambda w: correct_file_entry(w.entry.file, on=LATER, actor=SYSTEM),
    ),
    "minutes": Kind(
        lambda w: reverse("public_minutes", args=[w.minutes.meeting.token]), move_meeting, correct_the_minutes
    ),
    "announcement": Kind(
        lambda w: reverse("public_meeting", args=[w.meeting.token]),
        lambda w: w.item.store_as(SYSTEM, action="edit_agenda_item", presenter="収納課"),
        announce_another_item,
        has_task=False,
    ),
    "opinion": Kind(
        lambda w: reverse("public_opinion", args=[w.opinion.publication.key]),
        lambda w: w.opinion.item.store_as(SYSTEM, action="edit_agenda_item", title="別の件名"),
        lambda w: withhold_opinion(w.opinion, reason="個人名があるため", actor=SYSTEM),
        stays_public=False,
        has_task=False,
    ),
    "report": Kind(
        lambda w: reverse("public_report", args=[YEAR]),
        lambda w: carried(YEAR, activities=498),
        lambda w: publish_errata(YEAR, chosen=corrections(w.report), on=TODAY, actor=SYSTEM),
    ),
    "incident table": Kind(
        lambda w: reverse("public_incident_year", args=[YEAR]),
        lambda w: accept_incident(reported(w.department, occurred_on="R6.5.1", cause="確認不足"), actor=SYSTEM),
        lambda w: table_issued(YEAR, reason="1件を追加"),
    ),
    "assessment": Kind(
        lambda w: reverse("public_assessments"),
        lambda w: works.heard(w.round, days=40),
        lambda w: show_round(w.round),
    ),
    "guide": Kind(
        lambda w: reverse("public_request_guide"),
        plan_a_policy,
        lambda w: PublicPolicy.objects.first().store_as(SYSTEM, action="edit_reference", request_hours="午後のみ"),
        has_task=False,
    ),
}


def pages():
    """{URL: content} of all that the front page leads to, but for the files that are printed."""
    end_transaction()
    client, waiting, read = Client(), [reverse("public_front")], {}
    while waiting:
        url = waiting.pop().removeprefix("http://testserver").partition("?")[0]
        if url not in read and url.startswith("/public/") and not url.endswith((".pdf", ".docx", ".css", ".svg")):
            read[url] = client.get(url).text
            waiting += [next(filter(None, found)) for found in ADDRESS.findall(read[url])]
    return read


def listing():
    return catalog.listing(setting.read(timezone.localdate()))


def open_tasks(user):
    return {group.code for group in groups(user)}


def test_every_kind_of_page_is_tried(w):
    tried = {resolve(kind.url(w)).url_name for kind in KINDS.values()}
    assert {resolve(url).url_name for url in listing() if "#" not in url} == tried


@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_an_edit_changes_no_public_page_until_the_office_publishes_it(w, kind):
    before, listed, old_tasks, url = pages(), listing(), open_tasks(w.office), kind.url(w)
    kind.edit(w)
    assert [one for one, text in pages().items() if text != before.get(one)] == []
    assert listing() == listed
    new_tasks = open_tasks(w.office) - old_tasks
    assert bool(new_tasks) == kind.has_task
    kind.on_purpose(w)
    after = pages()
    assert (url in after) == kind.stays_public
    assert after.get(url) != before[url]
    assert listing().get(url) != listed[url]
    assert not kind.has_task or new_tasks - open_tasks(w.office)


# The masters whose words are meant for the public pages.
SHOWN_AT_ONCE = {"ward", "publicpolicy", "synonymlist", "sheetlayout"}
# The 業務登録簿 names each 課 as it is called today, and so does its picture beside a report.
OF_THE_REGISTER = re.compile(r"/public/(activities|reports/\d+(/pictures/|\.csv|\.json))")


def test_no_edit_of_a_master_reaches_what_was_published(w):
    published_incident(department=w.department)
    for model in {master.model for master in all_masters().values()}:
        names = [one.name for one in model._meta.fields if type(one) is models.CharField and not one.choices]
        for row in model.objects.all() if model._meta.model_name not in {*SHOWN_AT_ONCE, "user", "assignment"} else ():
            for name in names:
                setattr(row, name, f"〔{model._meta.model_name}〕")
            if names and model.objects.filter(**{names[0]: getattr(row, names[0])}).exists():
                setattr(row, names[0], f"{getattr(row, names[0])}{row.pk}")
            row.save_as(SYSTEM, action="edit_reference")
    found = {(name, url) for url, text in pages().items() for name in re.findall("〔([a-z]+)〕", text)}
    assert found
    assert [(name, url) for name, url in found if name != "department" or not OF_THE_REGISTER.match(url)] == []


def test_a_renamed_kind_waits_for_the_correction_of_each_published_incident(w):
    incident = published_incident(department=w.department)
    url, before, name = reverse("public_entry", args=["incidents", incident.token]), pages(), incident.kind.name

    def rename(to):
        IncidentKind.objects.get(pk=incident.kind_id).store_as(
            w.office, action="edit_reference", reason="改称", name=to
        )
        end_transaction()
        return len(tasks(w.office, "incident_updates"))

    assert [rename("郵送の誤り"), rename(name), rename("送付の誤り")] == [1, 0, 1]
    assert pages() == before
    row = Incident.objects.get(pk=incident.pk)
    confirmed(row)
    kept = {name: getattr(row, name) for name in ("publication", "publication_ground", "lock")}
    decide_publication(row, reason="改称", on=timezone.localdate(), actor=w.office, **kept)
    assert "送付の誤り" in pages()[url]
    assert tasks(w.office, "incident_updates") == []


def test_every_public_report_that_differs_is_a_task(w):
    table_issued(YEAR - 1)
    older = issued(YEAR - 1)
    carried(YEAR - 1, activities=498)
    end_transaction()
    assert [one.title for one in tasks(w.office, "reports_to_correct")] == [str(older)]
    publish_errata(YEAR - 1, chosen=corrections(older), on=TODAY, actor=SYSTEM)
    end_transaction()
    assert tasks(w.office, "reports_to_correct") == []


def test_a_renamed_kind_makes_a_published_table_a_task(w):
    incident = accept_incident(reported(w.department, occurred_on="R6.5.1", cause="確認不足"), actor=SYSTEM)
    table_issued(YEAR, reason="1件を追加")
    assert tasks(w.office, "yearly_tables") == []
    incident.kind.store_as(w.office, action="edit_reference", reason="改称", name="郵送の誤り")
    end_transaction()
    assert len(tasks(w.office, "yearly_tables")) == 1


def test_this_server_finds_the_assessments_and_reports_that_an_exported_site_finds(w):
    known = setting.read(timezone.localdate())
    items = {resolve(item.url).url_name: item for source in catalog.PUBLICATIONS for item in source(known)}
    for route in ("public_assessments", "public_report"):
        name = items[route].texts[-1]
        hits = Client().get(reverse("public_search"), {"q": name}).context["page"].rows
        assert items[route].url in [hit.url.partition("#")[0] for hit in hits]
        assert name in Client().get(reverse("public_front")).text
