"""Nobody finds a title, a passage or a count of anything whose own page is closed to them: every kind, every role."""

import re

import pytest
from django.db import models
from django.urls import resolve, reverse
from django.utils import timezone

from councils import search as agenda
from councils.models import MeetingPaper
from councils.upgrading import after_migrate
from incidents.models import Incident, Measure, Statement
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search import documents, queries, writing
from nerima_privacy.home.searching import results
from registry.records.models import Paper, PaperSection, Proposal
from registry.records.states import Status
from tests.client import Client
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]
MARK = "しるし"
WITH_THE_DEPARTMENT = ["draft", "awaiting_head", "submitted", "withdrawn"]


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def page_of(model):
    return next(filter(rules.RULES.__contains__, [f"view_{model._meta.model_name}"]), None)


def owners():
    """Each table that a document is made from, with the way to the row whose page shows it; none for reference data."""
    for model in dict.fromkeys(model for kind in documents.kinds() for model in kind.touched):
        keys = [field for field in model._meta.concrete_fields if field.is_relation and not field.null]
        if model._meta.app_label == "organization":
            continue  # the names of departments stand on every page
        if page_of(model):
            yield model, model, "pk"
        elif key := next((key for key in keys if page_of(key.related_model) and key.name != "department"), None):
            yield model, key.related_model, key.name


def mark_every_text(tables):
    """Each text gets the number of its table and that of its owner."""
    for number, (model, _, path) in enumerate(tables):
        texts = [
            field.name
            for field in model._meta.concrete_fields
            if type(field) is models.TextField or (field.name in {"name", "title"} and not field.unique)
        ]
        for name in texts:
            mark = models.functions.Concat(models.Value(f"{MARK}{number}-"), path, models.Value("."), name,
                                           output_field=models.TextField())  # fmt: skip
            models.QuerySet(model).exclude(**{name: ""}).update(**{name: mark})


def in_sight(user, owner):
    if owner is Statement:  # its page asks about its incident
        incidents = rules.permitted(Incident.objects.all(), user, "view_statement")
        return set(Statement.objects.filter(incident__in=incidents).values_list("pk", flat=True))
    rows = rules.permitted(owner.objects.all(), user, page_of(owner))
    if owner is Paper:  # what the council got is also a 会議資料, which all staff may print
        given = MeetingPaper.objects.filter(is_removed=False, paper__isnull=False).values("paper")
        rows |= Paper.objects.filter(pk__in=given).exclude(proposal__status__in=WITH_THE_DEPARTMENT)
    if owner is Measure:  # its own page is its 担当課's; it also stands on that of its incident
        rows |= Measure.objects.filter(incident__in=rules.permitted(Incident.objects.all(), user, "view_incident"))
    return set(rows.values_list("pk", flat=True))


def test_whatever_is_found_stands_on_a_page_that_the_person_may_open():
    tables, today = list(owners()), timezone.localdate()
    mark_every_text(tables)
    writing.rebuild()
    met = set()
    assert MeetingPaper.objects.filter(paper__proposal__status=Status.DRAFT).exists()
    by_roles = {frozenset(one.role for one in user.assignments_today): user for user in User.objects.order_by("pk")}
    for user in by_roles.values():
        seen = [in_sight(user, owner) for _, owner, _ in tables]
        for kind in documents.kinds():
            found = queries.find(MARK, actor=user, kinds=[kind.code], size=queries.MOST)
            shown = results(user, found, today)
            assert found.total == len(shown), (user.username, kind.code)
            text = "".join(f"{row.title}{row.passages}" for row in found.documents.values())
            marks = {(int(table), int(row)) for table, row in re.findall(rf"{MARK}(\d+)-(\d+)\.", text)}
            hidden = [(tables[table][0].__name__, row) for table, row in marks if row not in seen[table]]
            assert not hidden, (user.username, kind.code)
            met |= {tables[table][0] for table, _ in marks}
            for page in (resolve(one.shown.url.partition("#")[0]) for one in shown):
                for (_, owner, _), rows in zip(tables, seen, strict=True):
                    assert page.url_name != page_of(owner) or page.kwargs["pk"] in rows, (user.username, page)
    assert {PaperSection, Proposal, MeetingPaper} <= met


def agenda_hits(client):
    """In the search and among the precedents."""
    pages = [client.get(reverse(name), {"q": MARK}) for name in ("search", "precedent_list")]
    return pages[0].context["found"].total, len(pages[1].context["rows"])


def test_a_paper_leaves_the_agendas_index_with_its_file_and_after_an_upgrade(monkeypatch):
    laid = MeetingPaper.objects.filter(paper__proposal__status=Status.DECIDED, item__meeting__status="closed")
    paper = laid.first().paper
    proposal, section = paper.proposal, paper.sections.first()
    section.text = MARK
    section.save_as(SYSTEM, action="load_demo")
    client = Client()
    clerks = User.objects.filter(username__in=["hoiku-tanto", "shuno-tanto"])
    client.force_login(next(one for one in clerks if not rules.may_on(one, "view_proposal", proposal)))
    assert agenda_hits(client) == (1, 1)
    fresh = Proposal.objects.filter(status=Status.DRAFT).first()
    paper.proposal, paper.position = fresh, 99
    paper.save_as(SYSTEM, action="load_demo")
    assert agenda_hits(client)[1] == 0
    with monkeypatch.context() as earlier:
        earlier.setattr(agenda, "BEFORE_THE_COUNCIL", Status.values)
        fresh.save_as(SYSTEM, action="load_demo")
        assert agenda_hits(client)[1] == 1
    after_migrate("default")
    assert agenda_hits(client)[1] == 0


def test_nor_is_a_drafts_paper_printed_through_a_past_agenda(client):
    laid = MeetingPaper.objects.filter(paper__proposal__status=Status.DRAFT, is_removed=False).first()
    clerks = User.objects.filter(username__in=["hoiku-tanto", "shuno-tanto"])
    client.force_login(next(one for one in clerks if not rules.may_on(one, "view_proposal", laid.paper.proposal)))
    for url in (reverse("print_meeting_paper", args=[laid.pk]), reverse("print_packet", args=[laid.meeting_id])):
        assert "所管課が修正中の案件" in client.get(client.get(url).headers["Location"]).text
