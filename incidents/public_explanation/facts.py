"""Collects the facts stored with a public explanation: all of them for the office, and dates and counts
for outsiders.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from incidents import occurrence
from incidents.cases.active_rows import rows_of
from incidents.cases.figures import UNITS
from incidents.models import (
    ActorKind,
    CauseCertainty,
    Certainty,
    Counted,
    Incident,
    IncidentDepartment,
    Measure,
    Quantity,
    TimelineEvent,
)
from incidents.models.incidents import HARMS
from incidents.models.quantities import PERSONS, count_words, split_breakdown, total_persons
from incidents.public_explanation.months import page_month, table_month
from incidents.statements.date_wording import occurred_words
from nerima_core.common.wareki import Precision

KIND = "種別"
FIGURES = "件数・人数"
ITEMS = "個人情報の項目"
MY_NUMBER = "特定個人情報"
RECOVERY = "回収の状況"
DAMAGE = "二次被害"
CAUSE = "原因"
COURSE = "経緯"
MEASURES = "再発防止策"
PRESUMED = "（推定）"  # follows a cause that is not confirmed
_ANY_UNIT = "件"  # replaces a nonstandard unit that a department entered


@dataclass(frozen=True)
class IncidentRows:
    """An incident with its active departments, timeline events, preventive measures and counts of what was affected.

    `measures` leaves out actions taken in place of notifying the affected persons.
    """

    incident: Incident
    shares: list[IncidentDepartment] = field(default_factory=list)
    counts: list[Quantity] = field(default_factory=list)
    events: list[TimelineEvent] = field(default_factory=list)
    measures: list[Measure] = field(default_factory=list)


def sources_of(incidents: Sequence[Incident]) -> dict[int, IncidentRows]:
    """Return a dict from incident ID to its `IncidentRows`, in four queries for any number of incidents."""
    sources = {incident.pk: IncidentRows(incident) for incident in incidents}
    keys = tuple(sources)
    for share in rows_of(IncidentDepartment, keys):
        sources[share.incident_id].shares.append(share)
    for count in rows_of(Quantity, keys):
        if count.counted == Counted.AFFECTED:
            sources[count.incident_id].counts.append(count)
    for event in rows_of(TimelineEvent, keys):
        sources[event.incident_id].events.append(event)
    for measure in rows_of(Measure, keys):
        if not measure.is_substitute:
            sources[measure.incident_id].measures.append(measure)
    return sources


def source_of(incident: Incident) -> IncidentRows:
    return sources_of([incident])[incident.pk]


def facts_of(incident: Incident) -> dict[str, str]:
    return facts_in(source_of(incident))


def facts_in(source: IncidentRows) -> dict[str, str]:
    """Return a dict from label to text for each fact whose change makes the public explanation need review (要見直し).

    The labels are stored in the database, so they must not change.
    """
    incident = source.incident
    return {
        KIND: incident.kind.name,
        "内容": incident.summary,
        "発生日": occurred_words(incident),
        "発覚日": incident.noticed_on.told(),
        "知った日": _date_known_text(incident),
        "所管": "、".join(share.name for share in source.shares),
        # Use a fixed label, because the display label for the municipality's own work depends on its name.
        "発生元": "直営" if incident.actor == ActorKind.WARD else incident.get_actor_display(),
        "発生元の補足": incident.actor_note,
        "発生経路": incident.get_channel_display(),
        FIGURES: "、".join(count_words(source.counts)),
        ITEMS: incident.data_items,
        MY_NUMBER: "含む" if incident.has_my_number else "",
        **{label: getattr(incident, f"get_{name}_display")() for name, label in HARMS.items()},
        "漏えい先": incident.get_recipient_display(),
        "受け取った相手の数": f"{incident.receivers:,}名" if incident.receivers else "",
        "財産的被害のおそれ": f"あり　{incident.get_payment_means_display()}".strip()
        if incident.risks_property
        else "",
        RECOVERY: incident.get_recovery_display(),
        "回収・削除の経過": incident.recovery_note,
        DAMAGE: incident.get_secondary_damage_display(),
        "二次被害の内容": incident.secondary_damage_note,
        CAUSE: cause_words(incident),
        COURSE: "\n".join(event_line(row, row.text) for row in source.events),
        MEASURES: "\n".join(measure.text for measure in source.measures),
    }


def event_line(event: TimelineEvent, text: str) -> str:
    """Return the timeline event's line in the fact 経緯, with `text` as its text."""
    return "　".join(filter(None, [event.day.told(), event.time, text]))


def cause_words(incident: Incident) -> str:
    is_presumed = incident.cause and incident.cause_certainty == CauseCertainty.PRESUMED
    return incident.cause + PRESUMED if is_presumed else incident.cause


def public_facts(source: IncidentRows, count_labels: Mapping[str, str]) -> dict[str, Any]:
    """Return the dates, counts and other facts that a `PublicExplanation` shows to outsiders.

    A department's own terms for counts and units are replaced using `count_labels`, or dropped.
    """
    incident = source.incident
    day = incident.occurred_on
    counts = _relabelled(source.counts, count_labels)
    total = total_persons(counts)
    return {
        "kind": incident.kind.name,
        "occurred": occurred_words(incident),
        "is_period": occurrence.ends_of(day) is not None,
        "noticed": incident.noticed_on.told(),
        "knew": _date_known_text(incident),
        "month": page_month(day),
        "table_month": table_month(day),
        # An incident imported from a published table keeps that table's wording.
        "month_qualifier": day.qualifier if incident.has_private_note and day.basis != Precision.DAY else "",
        "departments": [share.name for share in source.shares],
        "actor_kind": str(incident.actor),
        "damage": str(incident.secondary_damage),
        "figures": count_words(counts),
        "figure_rows": [str(row) for row in counts],
        "quantities": _figure_data(counts),
        "is_one_person": bool(total and total.value == 1 and total.certainty == Certainty.EXACT),
    }


def entered_count_labels(counts: Sequence[Quantity]) -> list[str]:
    """Return the distinct labels and nonstandard units that a department entered for the counts."""
    words = [word for row in counts for word in (row.of_what, "" if row.unit in UNITS else row.unit)]
    return list(dict.fromkeys(filter(None, words)))


def _date_known_text(incident: Incident) -> str:
    """Return the text of the date the municipality learned of the incident, or "" if the discovery date says enough.

    It does if the two are equal, or if the incident originated in the municipality itself. A contractor may have
    discovered the incident days before the municipality knew.
    """
    if not incident.noticed_on:
        return incident.first_known_on.told()
    day = incident.knew_first_on.told()
    return "" if incident.actor == ActorKind.WARD or day == incident.noticed_on.told() else day


def _relabelled(counts: Sequence[Quantity], labels: Mapping[str, str]) -> list[Quantity]:
    """Return unsaved copies of an incident's counts, with the department's labels replaced by the public ones.

    `labels` maps the former to the privacy office's wording. If a group of persons has no public label, all the persons
    are merged into one total, because unnamed groups mean nothing.
    """
    _wholes, breakdown = split_breakdown(counts)
    rows = [
        Quantity(
            value=row.value,
            unit=row.unit if row.unit in UNITS else labels.get(row.unit) or _ANY_UNIT,
            of_what=labels.get(row.of_what, ""),
            is_gross=row.is_gross,
            certainty=row.certainty,
            is_breakdown=row in breakdown,
        )
        for row in counts
    ]
    total = total_persons(counts)
    if total is None or all(labels.get(row.of_what) for row in counts if row.of_what and row.counts_persons):
        return rows
    others = [row for row in rows if not row.counts_persons]
    return [Quantity(value=total.value, unit=PERSONS, certainty=total.certainty, is_breakdown=False), *others]


def _figure_data(counts: Sequence[Quantity]) -> list[dict[str, Any]]:
    """Return each of an incident's counts as a dict of value, unit and certainty.

    All counts of persons are merged into one total, which takes the place of the first.
    """
    total = total_persons(counts)
    figures = []
    for row in counts:
        if not row.counts_persons:
            figures.append((row.value, row.unit_words, row.certainty))
        elif total is not None:
            figures.append((total.value, PERSONS, total.certainty))
            total = None
    return [{"value": value, "unit": unit, "certainty": str(Certainty(mark).label)} for value, unit, mark in figures]
