"""A one-time upgrade that stores the facts which earlier releases derived from the audit trail and from free text.

It derives them as those releases did, so that the upgrade neither creates nor drops a duty. No other code may use it.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from django.db import transaction
from django.db.models import Q

from incidents.duties.coverage import items_in, names_my_number
from incidents.duties.reported_facts import exemption_of
from incidents.follow_up_notices.sent_notices import COMMISSION
from incidents.follow_up_notices.snapshots import snapshot_of
from incidents.models import (
    Audience,
    Counted,
    DutyAnswer,
    DutyReply,
    FactRecord,
    Incident,
    JointIncident,
    Means,
    Quantity,
    Statement,
    Telling,
)
from incidents.models.quantities import count_words
from incidents.models.tellings import ReportKind
from incidents.statements.joint_releases import statements_about
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.sealed import STAND_IN
from nerima_core.history.write_context import SYSTEM

REASON = "以前の版の記録の変換"
_CALLS = Q(audience__in=(Audience.PERSONS, Audience.PRESS), fact_record=None)


class _Source(NamedTuple):
    """An unsaved `FactRecord` (a snapshot of an incident's facts), and the past time to take the snapshot at."""

    moment: datetime
    record: FactRecord


@transaction.atomic
def convert() -> None:
    """Upgrade incidents from earlier releases by creating their missing snapshots of facts (`FactRecord`).

    Each issued document, call and decision not to notify needs one. Related rows are upgraded too. Running it again
    changes nothing.
    """
    _name_the_commission()
    _count_judged_items()
    _total_published_figures()
    papers = Statement.objects.filter(status=PaperStatus.ISSUED, fact_records=None)
    excused = Incident.history.filter(action="exempt_notice").exclude(id__in=_with_exemption_record())
    own_lines = _own_lines()
    keys = {
        *papers.values_list("incident", flat=True),
        *JointIncident.objects.filter(statement__in=papers).values_list("incident", flat=True),
        *(row.incident_id for row in Telling.objects.in_use().filter(_CALLS) if row.pk not in own_lines),
        *excused.values_list("id", flat=True),
    }
    for incident in Incident.objects.filter(pk__in=keys).order_by("pk"):
        for source in sorted(_sources(incident, own_lines), key=lambda source: source.moment):
            _store(source, incident)


def facts_at(incident: Incident, moment: datetime | None) -> tuple[object, ...]:
    """Return the incident's (snapshot, remarks, is_encrypted) as of `moment`, or as of now if it is None.

    Together these are the facts that a draft prints.
    """
    moment = moment or datetime.max.replace(tzinfo=UTC) - timedelta(days=1)
    then = _version_at(incident, moment)
    snapshot = snapshot_of(then, _counts_at(incident, moment), _heads_at(incident, moment))
    return snapshot, then.remarks, then.is_encrypted


def _version_at(incident: Incident, moment: datetime) -> Incident:
    version = incident.history.filter(history_date__lte=moment).order_by("history_id").last()
    return version.instance if version else incident


def _with_exemption_record() -> list[int]:
    return list(FactRecord.objects.filter(exemption__isnull=False).values_list("incident", flat=True))


def _own_lines() -> set[int]:
    """Return the IDs of the notification rows (`Telling`) that only record the sending of an incident's document.

    They share the document's `FactRecord`, so they need none of their own.
    """
    options = Dispatch.objects.filter(kind=Statement.PAPER_KIND).values_list("options", flat=True)
    return {given["telling"] for given in options if "telling" in given}


def _sources(incident: Incident, own_lines: set[int]) -> Iterator[_Source]:
    papers = statements_about(incident).filter(status=PaperStatus.ISSUED).exclude(fact_records__incident=incident)
    for paper in papers:
        if issue := paper.history.filter(status=PaperStatus.ISSUED).order_by("history_id").first():
            yield _Source(issue.history_date, FactRecord(incident=incident, statement=paper))
    for telling in incident.tellings.in_use().filter(_CALLS):
        numbered = telling.history.filter(reach=telling.reach, persons=telling.persons).order_by("history_id").first()
        if numbered and telling.pk not in own_lines:
            yield _Source(numbered.history_date, FactRecord(incident=incident, telling=telling))
    if not incident.fact_records.filter(exemption__isnull=False).exists():
        for version in incident.history.filter(action="exempt_notice"):
            yield _Source(version.history_date, FactRecord(incident=incident, exemption=exemption_of(version.instance)))


def _store(source: _Source, now: Incident) -> None:
    record = source.record
    then = _version_at(now, source.moment)
    snapshot = snapshot_of(then, _counts_at(now, source.moment), _heads_at(now, source.moment))
    named = items_in(then.data_items) or _typed_items(record.statement)
    present = items_in(now.data_items)
    had_my_number = (now.has_my_number and names_my_number("".join(named))) or then.has_my_number
    coverage = replace(
        snapshot.coverage,
        item_additions=now.item_additions - bool(named and _added(named, present)),
        item_removals=now.item_removals - bool(present and _added(present, named)),
        has_my_number=had_my_number,
    )
    record.coverage = asdict(coverage)
    record.facts = snapshot.facts
    record.is_converted = True
    record.save_as(SYSTEM, action="edit_incident", reason=REASON)


def _counts_at(incident: Incident, moment: datetime) -> list[Quantity]:
    trail = Quantity.history.filter(incident=incident, history_date__lte=moment).order_by("history_id")
    rows = sorted({entry.id: entry.instance for entry in trail}.values(), key=lambda row: (row.position, row.pk))
    return [row for row in rows if row.counted == Counted.AFFECTED and not row.is_removed]


def _heads_at(incident: Incident, moment: datetime) -> list[str]:
    trail = DutyAnswer.history.filter(incident=incident, history_date__lte=moment).order_by("history_id")
    return [head for head, reply in dict(trail.values_list("head", "reply")).items() if reply == DutyReply.YES]


def _typed_items(paper: Statement | None) -> list[str]:
    """Return the personal data items that an incident's document listed.

    This includes items typed directly into the document while the incident had none.
    """
    items = list((paper.coverage or {}).get("items", ())) if paper else []
    if paper is None or STAND_IN not in items:
        return items
    section = paper.sections.filter(key="data_items", is_removed=False).first()
    is_erased = paper.key is not None and paper.key.erased_at
    return items_in(section.text) if section and not is_erased else []


def _added(before: Sequence[str], now: Sequence[str]) -> list[str]:
    replaced = [item for item in before if item not in now]
    return [item for item in now if item not in before and not any(old in item or item in old for old in replaced)]


def _count_judged_items() -> None:
    """Fill in `judged_additions` on unfinished incidents' "no" answers about the duty to report.

    The field counts the additions of personal data items that the answer took into account. An answer given before
    items were added is marked as needing review. Any other covers the current items.
    """
    answers = DutyAnswer.objects.filter(judged_additions=None, reply=DutyReply.NO)
    for answer in answers.filter(incident__in=Incident.objects.unfinished()).select_related("incident"):
        incident = answer.incident
        judged = answer.judged_items
        if not judged and (last := answer.history.order_by("history_id").last()):
            judged = _version_at(incident, last.history_date).data_items
        is_behind = bool(judged and _added(items_in(judged), items_in(incident.data_items)))
        answer.judged_items = judged
        answer.judged_additions = incident.item_additions - is_behind
        answer.save_as(SYSTEM, action="answer_duties", reason=REASON)


def _total_published_figures() -> None:
    """Add the missing total to each incident's stored snapshot of its published counts, if they are still current.

    Earlier releases listed the counts without their total, and that must not look like a changed fact.
    """
    for incident in Incident.objects.filter(published_facts__isnull=False):
        counts = list(incident.quantities.filter(counted=Counted.AFFECTED, is_removed=False))
        listed = "、".join(map(str, counts))
        totalled = "、".join(count_words(counts))
        if incident.published_facts and incident.published_facts["figures"] == listed != totalled:
            incident.published_facts["figures"] = totalled
            incident.save_as(SYSTEM, action="edit_incident", reason=REASON)


def _name_the_commission() -> None:
    unasked = Telling.objects.in_use().filter(is_commission=None)
    for row in unasked.filter(Q(audience=Audience.STATE, name__contains=COMMISSION) | Q(means=Means.FORM)):
        row.is_commission = row.audience == Audience.STATE
        if row.means == Means.FORM and (report := re.search("[速確]報", row.note)):
            row.report_kind = ReportKind.PROMPT if report[0] == "速報" else ReportKind.FINAL
        row.save_as(SYSTEM, action="edit_telling", reason=REASON)
