"""Cases for tests; every row is written as the system, with its history."""

import uuid
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

import factory
from django.utils import timezone

from incidents.cases import sharing
from incidents.cases.figures import parse
from incidents.cases.services.items import ItemChange
from incidents.cases.services.reporting import EDITABLE, accept_incident, edit_incident, report_incident
from incidents.duties.services.duties import answer_duties
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.services import record_paper
from incidents.models import AccountVersion, DutyReply, Incident, IncidentKind, Spread, Statement
from incidents.public_explanation.audience_texts import READINGS
from incidents.public_explanation.checks import explanation_warnings
from incidents.public_explanation.facts import entered_count_labels, source_of
from incidents.public_explanation.services import Answer, ExplanationInput, confirm_account, put_on_page, version_from
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.text_suggestions import suggested_texts
from incidents.public_explanation.versions import HARMED, INVESTIGATED, PublicExplanation
from incidents.publication.publishing import is_published
from incidents.rereading.paper_marks import outdated_sections
from incidents.rereading.services import reread_statement
from incidents.spreading.addressees import Whom
from incidents.spreading.services.spreading import open_spread
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization.models import Department
from tests.councils.factories import ReferenceFactory
from tests.organization.factories import DepartmentFactory

CONTACT = "見本区　税務課\n電話　03-0000-0000"
_NEEDED = ("data_items", "state")


class IncidentKindFactory(ReferenceFactory):
    """種別."""

    class Meta:
        model = IncidentKind

    name = factory.Sequence(lambda number: f"種別{number}")
    position = factory.Sequence(int)


def reported(department: Department | None = None, figures: str = "2名分", **values: Any) -> Incident:
    """A case as its department reported it."""
    given = {"title": "通知の誤送付", "occurred_on": "令和6年5月", "summary": "別人の通知を同封し、送付"} | values
    given.setdefault("has_private_note", False)  # so that a test's `summary` is what tables and papers print
    given.setdefault("kind", IncidentKind.objects.first() or IncidentKindFactory(name="誤送付"))
    return report_incident(
        department=department or DepartmentFactory(),
        values=given,
        figures=parse(figures),
        on=timezone.localdate(),
        actor=SYSTEM,
    )


def edited(incident: Incident, figures: str = "", actor: Actor = SYSTEM, **given: Any) -> Incident:
    """The case after an edit of today: `given` instead of what stands, `departments` as typed, and these figures."""
    shared = sharing.parse(given.pop("departments")) if "departments" in given else None
    options = ("reason", "item_change")
    said = {"item_change": ItemChange.ADDED} | {name: given.pop(name) for name in options if name in given}
    values = {name: getattr(incident, name) for name in EDITABLE} | given
    today = timezone.localdate()
    return edit_incident(
        incident,
        values=values,
        figures=parse(figures),
        departments=shared,
        lock=incident.lock,
        on=today,
        actor=actor,
        **said,
    )


def known(day: str = "R6.5.10", **values: Any) -> Incident:
    """A case that the office has accepted and that its department knew of on `day`: the law asks about it."""
    given = {"occurred_on": day, "department_knew_on": day} | values
    return accept_incident(reported(**given), actor=SYSTEM)


def answered(incident: Incident, on: date, **replies: str) -> Incident:
    """`incident` with all that is asked about it answered 「非該当」, but for `replies` (rule43_4="yes")."""
    given = {code.replace("_", "-"): DutyReply(reply) for code, reply in replies.items()}
    asked = [question.head.code for question in duties_of(incident, on).questions]
    answers = {code: (given.get(code, DutyReply.NO), "確かめたため") for code in asked}
    return answer_duties(incident, answers=answers, lock=incident.lock, on=on, actor=SYSTEM)


def confirmed(
    incident: Incident,
    on: date | None = None,
    tells: bool = True,
    count_labels: dict | None = None,
    rereads: bool = True,
    **parts: str,
) -> AccountVersion:
    """A new version of its account, fit for any paper: `parts`, else the report's own words, else the offers.

    Whoever has had another version is to be told again, unless not `tells`. Outdated parts are ticked, unless not
    `rereads`. `incident` is read anew.
    """
    on = on or timezone.localdate()
    incident.refresh_from_db()
    source = source_of(incident)
    standing = explanation_status(incident)
    texts = {name: text or "見本の文です。" * (name in _NEEDED) for name, text in suggested_texts(source, on).items()}
    texts |= {"summary": incident.summary, "cause": texts["cause"] or "調査中", "contact": CONTACT}
    if incident.secondary_damage in HARMED:
        texts["damage_note"] = texts["damage_note"] or "見本の文です。"
    labels = {word: word for word in entered_count_labels(source.counts)}
    wording = ExplanationInput(texts | parts, labels if count_labels is None else count_labels, damage=INVESTIGATED)
    doubts = explanation_warnings(PublicExplanation.of(version_from(wording, source, standing)), source, standing)
    answers = dict.fromkeys(READINGS, Answer(tells, "見本の理由"))
    wording = replace(wording, checked=[doubt.key for doubt in doubts if rereads or not doubt.part], answers=answers)
    version = confirm_account(incident, wording=wording, on=on, actor=SYSTEM)
    if is_published(incident) and standing.page is None:  # the test has stored its day of publication
        put_on_page(version, actor=SYSTEM, action="publish_incident")
    incident.refresh_from_db()
    return version


def ticked(paper: Statement) -> list[str]:
    """Keep the outdated texts of a draft as they are, and return the keys of their sections."""
    keys = [mark.key for mark in outdated_sections(Statement.objects.get(pk=paper.pk))]
    if keys:
        reread_statement(paper, keys=keys, actor=SYSTEM)
    return keys


def sent(incident: Incident, kind: str, on: date, law: str = "", file: StoredFile | None = None) -> Statement:
    """A sheet about `incident` that went out on a day, as `file`."""
    paper = sent_by_earlier_release(incident, kind, on, law, file)
    record_paper(paper, actor=SYSTEM, action="load_demo")
    return paper


def sent_by_earlier_release(
    incident: Incident, kind: str, on: date, law: str = "", file: StoredFile | None = None
) -> Statement:
    """Return such a sheet without a record of its facts."""
    return Statement(
        incident=incident,
        kind=kind,
        law=law,
        status=PaperStatus.ISSUED,
        paper_day=on,
        issued_on=on,
        title="見本の書類の件名",
        file=file,
        account_version=None if law else incident.accounts.last(),
        token=uuid.uuid4(),
    ).save_as(SYSTEM, action="load_demo")


def spread(incident: Incident | None = None, on: date | None = None, **given: Any) -> Spread:
    """An inquiry about an accepted case, to all departments unless `given` says otherwise; due in a week."""
    on = on or timezone.localdate()
    asked = {"title": "誤送付についての横展開の照会", "text": "同様の事態がないかを確認してください。"}
    asked |= {"due_on": on + timedelta(days=7), "whom": Whom(all_departments=True)} | given
    return open_spread(incident or known(), actor=SYSTEM, on=on, **asked)
