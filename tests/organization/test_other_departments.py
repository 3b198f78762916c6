"""Who reads what belongs to one 課. The answers are written out here, so that a widened rule cannot change them."""

import logging
from datetime import date
from types import SimpleNamespace

import pytest
from django.template.backends.django import Template
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities import services as activities
from registry.filing.procedure import transitions
from registry.records.proposals.services import steps
from registry.records.review.services.comments import Place, comment_on_proposal
from registry.records.sheets.kinds import LINKAGE
from registry.records.states import Status
from tests.client import Client
from tests.disclosures.factories import received
from tests.disclosures.steps import asked
from tests.file_register import factories as files
from tests.incidents.factories import reported
from tests.organization.factories import person
from tests.records import factories as records
from tests.registry import factories as registry
from tests.registry.answers import return_filing
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db

# `own` is a clerk of the 課 itself. Everybody else is of another 課, and `office_head` heads the privacy office.
TABLE = """
                           own clerk head office office_head it secretariat auditor admin
draft_proposal_page         o    -    -     o        -       -       -         o      -
draft_proposal_history      o    -    -     o        -       -       -         o      -
draft_record_page           o    -    -     o        -       -       -         o      -
draft_record_history        o    -    -     o        -       -       -         o      -
draft_record_pdf            o    -    -     o        -       -       -         o      -
draft_activity_page         o    -    -     o        -       -       -         o      -
draft_activity_history      o    -    -     o        -       -       -         o      -
draft_activity_pdf          o    -    -     o        -       -       -         o      -
draft_file_page             o    -    -     o        -       -       -         o      -
draft_file_history          o    -    -     o        -       -       -         o      -
draft_file_pdf              o    -    -     o        -       -       -         o      -
drafted_change_of_record    o    -    -     o        -       -       -         o      -
drafted_change_of_activity  o    -    -     o        -       -       -         o      -
drafted_change_of_file      o    -    -     o        -       -       -         o      -
comment_on_returned_record  o    -    -     o        -       -       -         o      -
comment_on_record_in_force  o    -    -     o        -       -       -         o      -
comment_on_listed_activity  o    -    -     o        -       -       -         o      -
incident                    o    -    -     o        o       -       -         o      -
request                     o    -    -     o        o       -       -         o      -
record_in_force             o    o    o     o        o       o       o         o      o
"""
DRAFTED = "まだ課の中だけの案"
COMMENT = "審査者だけが書いた指摘"


def readers(department):
    office = records.section("情報公開課")
    other = records.section("別の課")
    people = {role.value: person(role, other) for role in Role if role not in (Role.OFFICE, Role.SYSTEM)}
    people["own"] = person(Role.CLERK, department)
    people["office"] = person(Role.OFFICE, office)
    people["office_head"] = person(Role.HEAD, office)
    return people


def drafts(department):
    record = records.the_record(records.draft(department=department))
    activity = registry.activity_draft(department)
    file = files.file_draft(department)
    return {
        "draft_proposal_page": reverse("view_proposal", args=[record.proposal_id]),
        "draft_proposal_history": reverse("proposal_history", args=[record.proposal_id]),
        "draft_record_page": record.get_absolute_url(),
        "draft_record_history": reverse("record_history", args=[LINKAGE, record.pk]),
        "draft_record_pdf": reverse("print_record", args=[LINKAGE, record.pk]),
        "draft_activity_page": reverse("view_activity", args=[activity.activity_id]),
        "draft_activity_history": reverse("activity_history", args=[activity.activity_id]),
        "draft_activity_pdf": reverse("print_activity", args=[activity.pk]),
        "draft_file_page": reverse("view_personalfile", args=[file.file_id]),
        "draft_file_history": reverse("personal_file_history", args=[file.file_id]),
        "draft_file_pdf": reverse("print_file_entry", args=[file.pk]),
    }


def drafted_changes(department, record):
    """Of entries whose history everybody may open."""
    change = records.the_record(records.change_of(record, purpose=DRAFTED))
    activity = registry.change_of(registry.registered_activity(department, name="変更する業務"), purpose=DRAFTED)
    file = files.change_of(files.registered_file(department, name="変更するファイル"), purpose=DRAFTED)
    histories = {
        "drafted_change_of_record": (reverse("record_history", args=[LINKAGE, record.pk]), change),
        "drafted_change_of_activity": (reverse("activity_history", args=[activity.activity_id]), activity),
        "drafted_change_of_file": (reverse("personal_file_history", args=[file.file_id]), file),
    }
    return {name: f"{url}?version={draft.pk}" for name, (url, draft) in histories.items()}


def returned_record(department, reviewer, partner_name):
    proposal = records.submitted(department=department, partner_name=partner_name)
    places = [Place("purpose", "目的", "")]
    part = records.the_record(proposal)
    comment_on_proposal(proposal, part=part, places=places, texts={"purpose": COMMENT}, actor=reviewer)
    return records.the_record(steps.return_proposal(proposal, reason="コメントのとおり", actor=reviewer))


def comments(department, reviewer):
    returned = returned_record(department, reviewer, "見本甲株式会社")
    mended = records.edited(returned_record(department, reviewer, "見本乙株式会社"), purpose="改めた目的")
    records.carry_on(mended.proposal, Status.DECIDED)

    version = registry.submitted_activity(department, name="差し戻された業務")
    line = SimpleNamespace(version=version, key="purpose", label="業務の目的", text=version.purpose)
    version = return_filing(version, reason="", comments=[(line, COMMENT)], actor=reviewer)
    version = activities.edit_activity(version, values={"purpose": "改めた目的"}, lock=version.lock, actor=reviewer)
    activities.register_activity(transitions.submit(version, actor=SYSTEM), on=date(2025, 4, 1), actor=SYSTEM)
    return {
        "comment_on_returned_record": reverse("proposal_history", args=[returned.proposal_id]),
        "comment_on_record_in_force": reverse("record_history", args=[LINKAGE, mended.pk]) + "?cell=purpose",
        "comment_on_listed_activity": reverse("activity_history", args=[version.activity_id]) + "?cell=purpose",
    }


def reads(client, url, words):
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(logging.getLogger("django.request"), "disabled", True)
        if not words:  # The status tells, and writing the page out would cost more than all the rest.
            patched.setattr(Template, "render", lambda *_: "")
        response = client.get(url, follow=True)
    assert response.status_code in (200, 403, 404), url
    return response.status_code == 200 and words.encode() in response.getvalue()


def test_each_role_reads_of_another_department_what_the_table_says():
    seed_layouts(SYSTEM)
    department = records.section("収納課")
    people = readers(department)
    in_force = records.the_record(records.decided(department=department))
    case = received()
    asked(case, department)
    pages = drafts(department) | {
        "incident": reverse("view_incident", args=[reported(department).pk]),
        "request": reverse("view_disclosurerequest", args=[case.pk]),
        "record_in_force": in_force.get_absolute_url(),
    }
    targets = {name: (url, "%PDF" if name.endswith("_pdf") else "") for name, url in pages.items()}
    targets |= {name: (url, DRAFTED) for name, url in drafted_changes(department, in_force).items()}
    targets |= {name: (url, COMMENT) for name, url in comments(department, people["office"]).items()}
    columns, *rows = (line.split() for line in TABLE.strip().splitlines())
    assert (set(columns), {row[0] for row in rows}) == (set(people), set(targets))

    wrong = []
    for place, column in enumerate(columns):
        client = Client()
        client.force_login(people[column])
        for name, *marks in rows:
            if reads(client, *targets[name]) != (marks[place] == "o"):
                wrong.append(f"{column}: {name}")
    assert wrong == []
