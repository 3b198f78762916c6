"""秘密の目じるし: every text that is not public carries a mark, every public page is read, and no mark is in any."""

import re
import subprocess
import uuid
from datetime import date, timedelta
from io import BytesIO
from urllib.parse import quote
from zipfile import ZipFile

import pytest
from django.http import HttpResponse
from django.urls import resolve, reverse
from django.utils import timezone

from councils.agenda.services.agenda import add_item
from councils.announcements.services import announce_meeting
from councils.letters.services.publication import withhold_opinion
from councils.minutes.services.minutes import edit_minutes
from councils.minutes.services.minutes_corrections import correct_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import Minutes, Utterance
from councils.models.minutes import HEADINGS
from incidents.models import (
    AccountVersion,
    Incident,
    IncidentDepartment,
    IncidentKind,
    PublicationPolicy,
    Quantity,
    YearlyTable,
)
from incidents.public_explanation.facts import entered_count_labels, facts_in, public_facts, source_of
from nerima_core.common.wareki import PartialDate
from nerima_core.files.forms import Upload
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.organization.permissions import PUBLISHED
from nerima_privacy.public import searching, setting
from nerima_privacy.public.fields import ACTIVITY_FIELDS, FILE_FIELDS
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.site import services as site
from nerima_privacy.public.site.middleware import ASSETS
from nerima_privacy.reports import sheets
from nerima_privacy.reports.models import AnnualReport, Erratum
from oversight.assessments.services.public_entries import show_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet
from registry.activities.models import ActivityVersion, CollectingForm
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import FileCount, FilePolicy, PersonalFileVersion
from registry.filing.states import FilingStatus
from tests.assessments import factories as works
from tests.client import Client
from tests.councils import letters as council_letters
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import sitting, told
from tests.ending import end_transaction
from tests.files.conftest import pdf
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.public.factories import (
    STARTS,
    Marks,
    activity,
    activity_version,
    collecting_form,
    count,
    file_version,
    listed_export,
    personal_file,
    site_zip,
    stood,
    ward,
)
from tests.registry.custom_fields.factories import custom_field
from tests.seeds import seed_layouts
from tests.wards import shared

ADDRESS = re.compile(r'href="([^"#]+)"|"url": "([^"]+)"|<link href="([^"]+)"')
PERSONS = 987654
NOT_PAGES = ("static/", "attachments/")
DAYS = ["R5.4.1", "2023-04-01", "2025-01-01", "R99.1.1", "きのう", "1900-01-01"]


class Scene:
    """A ward in which everything that everybody may not read is marked."""

    def __init__(self) -> None:
        self.marks = Marks()
        self.actor = person(Role.OFFICE, self._department(), name=self.marks.hidden())
        self.office = self._department(shown=["name"])
        self.today = timezone.localdate()
        self.keys: dict[str, list] = {"files": [], "activities": []}
        self.minutes: list = []
        self.opinions: list = []
        self._policies()
        self.custom_fields = {register: self._custom_fields(register) for register in ("activity", "file")}
        self._activities()
        self._files()
        self._councils()
        self._announcement()
        self._opinions()
        self._incidents()
        self._reports()
        self._assessments()

    def _department(self, shown=()):
        names = [self.marks.fill(Department, *shown) for _ in range(3)]
        organ = OrganFactory(**names[0])
        return DepartmentFactory(parent=DivisionFactory(parent=organ, **names[1]), **names[2])

    def _policies(self):
        fill = self.marks.fill(PublicPolicy, "licence", "contact", "notice", "request_hours", "postal_guide")
        fill |= {"licence_url": "https://example.jp/", "request_url": ""}
        fields = ["name", "purpose", "department"]
        self.policy = PublicPolicy(activity_fields=fields, publishes_reports=True, **fill)
        self.policy.save_as(self.actor, action="edit_reference", reason=self.marks.hidden())
        small = FilePolicy(publishes_small=False, **self.marks.fill(FilePolicy, "request_office"))
        small.save_as(self.actor, action="edit_reference", reason=self.marks.hidden())

    def _custom_fields(self, register):
        shown = self.marks.shown
        hidden = self.marks.hidden
        return [
            custom_field(register, shown(), hint=hidden(), is_public=True),
            custom_field(register, shown(), "single", [shown(), hidden()], is_public=True),
            custom_field(register, hidden(), hint=hidden()),
            custom_field(register, hidden(), "multiple", [hidden()]),
        ]

    def _custom_values(self, register, is_shown):
        public = [self.marks.shown(), "c1"] if is_shown else [self.marks.hidden(), "c2"]
        names = [field.name for field in self.custom_fields[register]]
        return dict(zip(names, [*public, self.marks.hidden(), ["c1"]], strict=True))

    def _activity(self, *shown, identity=None, **values):
        identity = identity or activity()
        self.keys["activities"].append(identity.token)
        fill = self.marks.fill(ActivityVersion, *shown) | {"item_kinds": ["health"], "has_deceased": True}
        if not {"abolished_on"} & values.keys():
            fill["abolition_reason"] = ""
        fill["custom_values"] = self._custom_values("activity", "purpose" in shown)
        numbers = {"persons_lowest": PERSONS, "persons_highest": PERSONS}
        row = activity_version(identity, self.office, self.actor, self.marks.hidden(), **fill | numbers | values)
        for removed in (False, True):
            collecting_form(row, is_removed=removed, **self.marks.fill(CollectingForm))
        return row

    def _activities(self):
        changed = date(2024, 4, 1)
        # Its former name stands in the list of a former day; its former purpose nowhere.
        before = self._activity("name", valid_to=changed)
        self._activity("name", "purpose", identity=before.activity, replaces=before, valid_from=changed)
        undecided = {"valid_from": None, "registered_on": None}
        self._activity(identity=before.activity, status=FilingStatus.SUBMITTED, replaces=None, **undecided)
        self._activity(status=FilingStatus.DRAFT, **undecided)
        self._activity(valid_from=self.today + timedelta(days=1))
        self._activity(valid_to=changed, abolished_on=changed)

    def _version(self, *shown, file=None, **values):
        file = file or personal_file(abolition_reason="")
        self.keys["files"].append(file.token)
        fill = self.marks.fill(PersonalFileVersion, *shown) | values
        fill["custom_values"] = self._custom_values("file", "purpose" in shown)
        row = file_version(file, self.office, self.actor, self.marks.hidden(), **fill)
        if not file.counts.exists():
            count(file, lowest=PERSONS, highest=PERSONS, **self.marks.fill(FileCount))
        return row

    def _files(self):
        columns = {field.key for field in FILE_FIELDS} - {
            "sensitive", "ordinance_sensitive", "kind", "manual_twin", "invites_proposals",
        }  # fmt: skip
        stood(self._version(*columns))
        withheld = ["items", "collection_method", "recipients"]
        # What 法第75条第3項 leaves out: other items are published in place of the true ones.
        hidden = self._version(*columns - set(withheld), "published_items", withheld_parts=withheld)
        stood(hidden)
        self._version(file=hidden.file, status="draft", valid_from=None)
        uncorrected = self._version(*columns)
        stood(uncorrected)
        self._version(file=uncorrected.file, is_withheld=True, exclusions=["personnel"])
        self._version()  # registered, never published
        stood(self._version(), register=PublicRegister.ORDINANCE)
        stood(self._version(), removed_on=date(2024, 4, 1))
        stood(self._version(), on=self.today + timedelta(days=1))

    def _councils(self):
        term = TermFactory()
        self._minutes(term, *HEADINGS, status="published")
        draft = correct_minutes(
            self._minutes(term, *HEADINGS, status="published"), reason=self.marks.hidden(), actor=SYSTEM
        )
        edit_minutes(draft, values=self.marks.fill(Minutes), lock=draft.lock, actor=SYSTEM)
        add_utterance(draft, speaker=self.marks.hidden(), text=self.marks.hidden(), actor=SYSTEM)
        self._minutes(term, status="settled")
        self._minutes(term, status="draft")

    def _announcement(self):
        held_on = self.today + timedelta(days=20)
        meeting = meeting_of(TermFactory(), held_on, place=self.marks.shown(), source_note=self.marks.hidden())
        block = told(meeting, self.marks.shown()).block
        add_item(block, title=self.marks.hidden(), is_public=False, closed_ground=self.marks.hidden(), actor=SYSTEM)
        announce_meeting(meeting, on=self.today, reason=self.marks.hidden(), actor=SYSTEM)
        told(meeting, self.marks.hidden())  # nobody has previewed it
        self.minutes.append(meeting.token)

    def _incidents(self):
        criteria = PublicationPolicy(**self.marks.fill(PublicationPolicy))
        criteria.save_as(self.actor, action="edit_reference", reason=self.marks.hidden())
        kind = IncidentKind(position=1, **self.marks.fill(IncidentKind, "name"))
        self.kind = kind.save_as(self.actor, action="edit_reference")
        yesterday, tomorrow = (self.today + timedelta(days=days) for days in (-1, 1))
        self._incident("summary", "state", "cause", "actor_note", published_on=yesterday)
        self._incident(published_on=yesterday, status="cancelled")
        self._incident(published_on=yesterday, publication="withheld")
        self._incident(published_on=yesterday, publication="")
        self._incident(published_on=tomorrow)
        self._incident()
        shown = {"summary": self.marks.shown(), "cause": self.marks.shown()}
        row = {"number": 1, "kind": "", "month": "", "actor": "", "figures": [], "departments": []} | shown
        printed = {"year": "令和6年度", "breaks": [], "rows": [row]}
        fill = self.marks.fill(YearlyTable, "note") | {"breaks": ""}
        YearlyTable(fiscal_year=2024, issued_on=self.today, printed=printed, **fill).save_as(SYSTEM, action="load_demo")
        fill = self.marks.fill(YearlyTable) | {"breaks": ""}
        YearlyTable(fiscal_year=2023, **fill).save_as(SYSTEM, action="load_demo")

    def _incident(self, *shown, published_on=None, **values):
        fill = self.marks.fill(Incident) | {
            "publication": "batch",
            "status": "closed",
            "occurred_on": "令和6年5月",
        }
        day = PartialDate.of(published_on) if published_on else ""
        row = Incident(kind=self.kind, token=uuid.uuid4(), published_on=day, **fill | values)
        row.save_as(self.actor, action="report_incident", reason=self.marks.hidden())
        self.keys.setdefault("incidents", []).append(row.token)
        is_shown = bool(shown)
        for removed in (False, True):
            share = self.marks.fill(IncidentDepartment, *(["name"] if is_shown and not removed else []))
            count = self.marks.fill(Quantity)
            for model, texts in ((IncidentDepartment, share), (Quantity, {"value": 2} | count)):
                model(incident=row, is_removed=removed, **texts).save_as(self.actor, action="report_incident")
        handled = Quantity(incident=row, value=3, counted="handled", **self.marks.fill(Quantity))
        handled.save_as(self.actor, action="report_incident")
        source = source_of(row)
        for number, parts in ((1, shown), (2, ())):  # the later version is not published yet
            labels = {
                word: self.marks.shown() if parts else self.marks.hidden()
                for word in entered_count_labels(source.counts)
            }
            texts = self.marks.fill(AccountVersion, *parts) | {
                "facts": facts_in(source),
                "shown": public_facts(source, labels),
            }
            version = AccountVersion(incident=row, number=number, is_on_page=number == 1, **texts)
            version.save_as(self.actor, action="confirm_account")

    def _reports(self):
        draft = {"texts": {"lead": self.marks.hidden()}} | self.marks.fill(AnnualReport)
        AnnualReport(fiscal_year=2023, **draft).save_as(self.actor, action="load_demo")
        issued = AnnualReport(fiscal_year=2024, **self.marks.fill(AnnualReport))
        table = {"heading": "", "columns": [], "parts": [], "total": {"label": "", "cells": []}}
        said = {name: self.marks.shown() for name in ("remark", "note")} | {"texts": {"lead": self.marks.shown()}}
        said |= {"tables": [table] * 3}  # the remark stands below the second
        told = sheets.as_it_stands(issued) | said | {"of_the_staff": self.marks.hidden()}
        issued.printed = {"sheet": told, "data": self.marks.hidden(), "layouts": sheets.wording_of(issued)}
        issued.status, issued.issued_on = "issued", self.today
        issued.save_as(self.actor, action="load_demo")
        for withdrawn_on, shown in ((None, ("place", "wrong", "right", "note")), (self.today, ())):
            line = Erratum(
                report=issued, published_on=self.today, withdrawn_on=withdrawn_on, **self.marks.fill(Erratum, *shown)
            )
            line.save_as(self.actor, action="publish_errata", reason=self.marks.hidden())

    def _assessments(self):
        for is_shown in (True, False):
            name = self.marks.shown() if is_shown else self.marks.hidden()
            work = works.work(self.office, persons=PERSONS, name=name, systems=self.marks.hidden())
            row = works.heard(works.started(work), heard_opinions=self.marks.hidden())
            sheet = {"level": row.level, "dated_on": works.TODAY, "note": self.marks.hidden(), "on": works.TODAY}
            attach_assessment_sheet(row, file=Upload(f"{self.marks.hidden()}.pdf", pdf()), actor=SYSTEM, **sheet)
            if is_shown:
                show_assessment(row, is_shown=True, opinions_to=self.marks.shown(), actor=SYSTEM)

    def _opinions(self):
        def marked(letter, mark):
            return council_letters.edited(letter, title=mark(), reasons=mark(), sender=mark())

        meeting = sitting(members=1)
        shown = marked(council_letters.opinion_draft(meeting), self.marks.shown)
        closed, withheld, unpublished = (
            marked(council_letters.opinion_draft(meeting), self.marks.hidden) for _ in range(3)
        )
        council_letters.issued(unpublished)
        self.opinions = [council_letters.published(draft).publication.key for draft in (shown, closed, withheld)]
        council_letters.issued(marked(council_letters.drafted(shown.item, "consultation"), self.marks.hidden))
        closed.item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground=self.marks.hidden())
        withhold_opinion(withheld, reason=self.marks.hidden(), actor=SYSTEM)

    def _minutes(self, term, *shown, status):
        meeting = meeting_of(term, source_note=self.marks.hidden())
        days = {"settled_on": self.today, "published_on": self.today}
        fill = self.marks.fill(Minutes, *shown) | {"status": status, **days}
        row = Minutes(meeting=meeting, **fill).save_as(self.actor, action="begin_minutes", reason=self.marks.hidden())
        said = self.marks.fill(Utterance, *(("speaker", "text") if shown else ()))
        Utterance(minutes=row, position=0, **said).save_as(self.actor, action="add_utterance")
        Utterance(minutes=row, position=1, is_removed=True, **self.marks.fill(Utterance)).save_as(
            self.actor, action="add_utterance"
        )
        self.minutes.append(meeting.token)
        return row


def addresses(scene):
    """Every public page by its name, with every key that there is, known to the public or not."""
    registers = ["files", "ordinance-files", "activities", "incidents"]
    found = [reverse(name) for name in ("public_front", "public_search", "public_open_data", "public_feed")]
    for register in registers:
        found += [
            reverse(name, args=[register])
            for name in ("public_register", "public_register_csv", "public_register_json", "public_schema")
        ]
        found += [f"{reverse('public_register', args=[register])}?as_of={quote(day)}" for day in DAYS]
    found += [reverse("public_minutes_list"), reverse("public_request_guide")]
    found += [reverse(name, args=["disclosure"]) for name in ("public_request_form_pdf", "public_request_form_word")]
    for key in scene.minutes:
        found += [reverse(name, args=[key]) for name in ("public_meeting", "public_minutes", "public_minutes_pdf")]
    for key in scene.opinions:
        found += [reverse(name, args=[key]) for name in ("public_opinion", "public_opinion_pdf")]
    found.append(reverse("public_report_list"))
    for year in (2023, 2024):
        found += [reverse(name, args=[year]) for name in ("public_report", "public_report_pdf")]
        found += [reverse(f"public_incident_year{suffix}", args=[year]) for suffix in ("", "_pdf", "_csv", "_json")]
    for kind, keys in scene.keys.items():
        found += [
            reverse(name, args=[kind, key])
            for key in keys
            for name in ("public_entry", "public_entry_json", "public_entry_pdf")
        ]
    return found


def readable(answer):
    """What a person can read of an answer: the text of a PDF, else the content and the headers."""
    content = answer.getvalue()
    if answer["Content-Type"] == "application/pdf":
        run = subprocess.run(["pdftotext", "-raw", "-", "-"], input=content, capture_output=True, check=True)
        return re.sub(r"\s", "", run.stdout.decode()) + repr(answer.headers)
    if content.startswith(b"PK"):
        with ZipFile(BytesIO(content)) as word:
            return "".join(word.read(name).decode() for name in word.namelist() if name.endswith(".xml"))
    return content.decode("utf-8-sig") + repr(answer.headers)


def walk(client, scene):
    """{address: text} of everything that the pages lead to, and of every address that there is."""
    waiting, read, statuses = addresses(scene), {}, {}
    while waiting:
        address = waiting.pop().removeprefix("http://testserver")
        if address in read or not address.startswith("/public/") or address.startswith(ASSETS):
            continue
        answer = client.get(address)
        statuses[address] = answer.status_code
        text = readable(answer)
        read[address] = text
        waiting += [next(filter(None, found)).replace("&amp;", "&") for found in ADDRESS.findall(text)]
    assert set(statuses.values()) <= {200, 404, 410}
    return read


def marked_ward():
    seed_layouts(SYSTEM)
    ward()
    scene = Scene()
    end_transaction()
    return scene


_rows, scene = shared(marked_ward)


def seen(marks, read):
    """The marks that somebody can read, each with one address."""
    any_mark = re.compile("|".join(map(re.escape, marks)))
    return {mark: address for address, text in read.items() for mark in any_mark.findall(text)}


@pytest.mark.parametrize("signed_in", [False, True])
@pytest.mark.quick
def test_nothing_that_is_not_public_is_read_anywhere_and_all_that_is_public_is(scene, signed_in):
    client = Client()
    if signed_in:
        client.force_login(scene.actor)
    read = walk(client, scene)
    assert seen(scene.marks.secret, read) == {}
    assert scene.marks.public - seen(scene.marks.public, read).keys() == set()
    assert seen([str(PERSONS), f"{PERSONS:,}", scene.actor.username], read) == {}
    assert {resolve(address.split("?")[0]).url_name for address in read} == PUBLISHED


def exported():
    """{name: text} of every file of the site's ZIP."""
    with ZipFile(BytesIO(site_zip())) as archive:
        names = [entry.filename for entry in archive.infolist() if not entry.is_dir()]
        kinds = {name: "application/pdf" if name.endswith(".pdf") else "text/plain" for name in names}
        return {name: name + readable(HttpResponse(archive.read(name), kind)) for name, kind in kinds.items()}


@pytest.mark.quick
def test_the_same_holds_for_every_file_of_the_export(scene, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    read = exported()
    assert seen(scene.marks.secret, read) == {}
    assert seen([str(PERSONS), f"{PERSONS:,}", scene.actor.username, "testserver", reverse("login")], read) == {}
    # A former name stands only in the list of a former day, which an export does not have.
    former = ActivityVersion.objects.filter(valid_to=date(2024, 4, 1)).values_list("name", flat=True)
    assert scene.marks.public - seen(scene.marks.public, read).keys() - set(former) == set()
    addresses = {"/public/" + name.removesuffix("index.html") for name in read if not name.startswith(NOT_PAGES)}
    assert {resolve(address.replace("-as-issued", "")).url_name for address in addresses} == PUBLISHED
    attached = {name.removeprefix("attachments/") for name in read if name.startswith("attachments/")}
    for kind in ("council-", "reports-", "incident-tables-", "incidents.", "assessments-", "assessments.", "requests-"):
        assert any(name.startswith(kind) for name in attached), kind
    assert [name for name in attached if name not in read["attachments/contents.xlsx"]] == []


def test_the_walk_sees_what_a_policy_opens(scene):
    scene.policy.activity_fields = [field.key for field in ACTIVITY_FIELDS]
    scene.policy.save_as(SYSTEM, action="edit_reference")
    opened = set(seen(scene.marks.secret, walk(Client(), scene)))
    version = ActivityVersion.objects.as_of(scene.today).get(valid_to=None)
    forms = version.forms_in_use
    expected = {getattr(version, name) for name in ("responsible", "subjects", "persons", "items", "media")}
    expected |= {version.collection_note} | {text for form in forms for text in (form.name, form.edition, form.items)}
    assert opened == expected


def test_no_secret_is_found_by_the_search(scene, client):
    known = setting.read(scene.today)
    assert [mark for mark in scene.marks.secret if searching.find(mark, known).hits] == []
    for entry in PersonalFileVersion.objects.filter(published_states__since=STARTS, public_entries__removed_on=None):
        if entry.public_entries.get().register == PublicRegister.ACT:
            assert client.get(reverse("public_search"), {"q": entry.scope}).context["page"].total == 1


def test_without_a_policy_nothing_of_the_businesses_is_read(scene, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    site.record_site_upload(listed_export(), actor=SYSTEM)
    scene.policy.valid_to = scene.today
    scene.policy.valid_from = scene.today - timedelta(days=1)
    scene.policy.save_as(SYSTEM, action="edit_reference")
    read = walk(Client(), scene)
    names = set(ActivityVersion.objects.values_list("name", flat=True))
    assert seen(names, read | exported()) == {}
    assert '"licence": null' in read[reverse("public_register_json", args=["files"])]
