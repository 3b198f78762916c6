"""An upgrade that gives each stored incident a public explanation, built from what earlier releases showed to
outsiders.

No public page or issued table changes, and no task is created or lost.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import batched
from typing import Any

from django.db import transaction
from django.utils import timezone

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.sent_notices import MessageLog, logs_of
from incidents.follow_up_notices.snapshots import owed_changes
from incidents.follow_up_notices.upgrading import REASON
from incidents.models import (
    AccountVersion,
    ActorKind,
    Audience,
    Incident,
    IncidentStatus,
    Recipient,
    YearlyTable,
)
from incidents.models.choices import MEDIA, Harm
from incidents.public_explanation.audience_texts import PUBLIC, differences
from incidents.public_explanation.facts import (
    CAUSE,
    FIGURES,
    ITEMS,
    RECOVERY,
    IncidentRows,
    cause_words,
    entered_count_labels,
    facts_in,
    public_facts,
    sources_of,
)
from incidents.public_explanation.text_suggestions import built_advice
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication import sheets
from incidents.publication.publishing import is_published
from nerima_core.common.municipality import localize
from nerima_core.history.bulk import create_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.prose.placeholders import alphanumerics

_ACTION = "confirm_account"
_AT_ONCE = 500
_REACHED: dict[str, str] = {
    Recipient.OTHER_PERSON: "個人情報が、本来の相手ではない方に渡りました。",
    Recipient.OTHER_DEPARTMENT: "個人情報が、担当ではない部署に渡りました。",
    Recipient.UNSPECIFIED: "個人情報が、不特定の方の目に触れるおそれのある状態になりました。",
}
# Of the facts that reports to the Commission compare, those that letters and press releases also stated.
_TOLD = {
    "occurred": "発生日",
    "known": "発覚日",
    "items": ITEMS,
    "cause": CAUSE,
    "harm": "漏えい",
    "recovery": RECOVERY,
    "damage": "二次被害",
}


@transaction.atomic
def convert() -> None:
    """Create a public explanation for each incident from an earlier release that has none.

    Running it again does nothing.
    """
    tables = list(YearlyTable.objects.filter(printed__isnull=False))
    stored = Incident.objects.filter(predates_accounts=True, accounts=None).select_related("kind", "partner")
    for incidents in batched(list(stored.order_by("pk")), _AT_ONCE):
        logs = logs_of(tuple(incident.pk for incident in incidents))
        sources = sources_of(incidents)
        rows = [row for key, source in sources.items() for row in _rows_of(source, logs[key], tables)]
        create_all_as(rows, SYSTEM, action=_ACTION, reason=REASON)


def _rows_of(source: IncidentRows, log: MessageLog, tables: Sequence[YearlyTable]) -> list[AccountVersion]:
    """Return the unsaved public explanation rows for one incident from an earlier release.

    Text that appears on the public page or in an issued table becomes a confirmed version. Any other text becomes a
    draft.
    """
    incident = source.incident
    today = timezone.localdate()
    present = _present_version(source, today)
    present.facts |= dict(_outdated_announced_facts(incident, log, present.summary, today))
    is_in_table = any(sheets.has_row(table, PublicExplanation.of(present)) for table in tables)
    if not is_published(incident):
        return [present if is_in_table else _as_draft(present, incident)]
    page = _page_version(source, today)
    page.is_on_page = True
    changes = differences(PublicExplanation.of(page), PublicExplanation.of(present), PUBLIC)
    was_task = _was_page_task(incident, changes)
    if was_task:
        present.facts["内容"] = _former_summary(page.summary, incident)
    if not changes:
        page.facts = present.facts
        return [page]
    if not is_in_table:
        return [page, _as_draft(present, incident)]
    if not was_task:
        waiver = {"reason": REASON, "values": [[change.label, change.before, change.after] for change in changes]}
        waivers = incident.waived_updates or {}
        waiver["reason"] = waivers.get(PUBLIC, waiver)["reason"]
        incident.waived_updates = waivers | {PUBLIC: waiver}
        incident.save_as(SYSTEM, action=_ACTION, reason=REASON)
    present.number = 2
    return [page, present]


def _present_version(source: IncidentRows, day: date) -> AccountVersion:
    incident = source.incident
    labels = {word: word for word in entered_count_labels(source.counts)}
    return AccountVersion(
        incident=incident,
        number=1,
        confirmed_on=day,
        title=incident.public_title,
        summary=incident.public_summary
        or (_default_summary(incident) if incident.has_private_note else incident.summary),
        cause=cause_words(incident) if incident.has_private_note else incident.cause,
        actor_note=incident.actor_note,
        advice=_chosen_advice(incident),
        contact=f"{incident.contact}\n電話　{incident.telephone}".strip() if incident.telephone else incident.contact,
        count_labels=labels,
        facts=facts_in(source),
        shown=public_facts(source, labels),
    )


def _chosen_advice(incident: Incident) -> str:
    """Return the advice to the affected persons that an earlier release would have put in the incident's next letter.

    It warns of fraud unless a user chose otherwise. It is "" if the incident is not open and needs no follow-up notice.
    """
    if incident.status != IncidentStatus.OPEN and not incident.owes_updates:
        return ""
    warns_of_fraud = incident.warns_of_fraud is not False
    return built_advice(incident, asks_deletion=incident.asks_deletion, warns_of_fraud=warns_of_fraud)


def _default_summary(incident: Incident) -> str:
    """Return the default summary that an earlier release published if the office had written none."""
    who = localize("区") if incident.actor == ActorKind.WARD else incident.get_actor_display()
    medium = f"を含む{MEDIA[incident.channel]}" if incident.channel in MEDIA else ""
    what = f"{who}の事務において、個人情報{medium}に係る事故（{incident.kind.name}）が発生しました。"
    return what + (_REACHED.get(incident.recipient, "") if incident.leakage in ("", Harm.YES) else "")


def _page_version(source: IncidentRows, day: date) -> AccountVersion:
    """Return an unsaved version of the incident's public explanation, as its public page read before the upgrade.

    If the incident was edited after publication, the page showed its own copy of the facts until it was corrected.
    """
    version = _present_version(source, day)
    if kept := source.incident.published_facts:
        actor, _, note = kept["actor"].partition("（")
        version.summary = kept["content"]
        version.cause = kept["cause"]
        version.actor_note = note.removesuffix("）")
        version.shown |= {
            "kind": kept["kind"],
            "month": kept["month"],
            "actor_kind": next((kind.value for kind in ActorKind if kind.label == actor), ActorKind.WARD.value),
        }
        for name, words in (("departments", kept["department"]), ("figures", kept["figures"])):
            if "、".join(version.shown[name]) != words:
                version.shown[name] = words.split("、") if words else []
    return version


def _as_draft(version: AccountVersion, incident: Incident) -> AccountVersion:
    """Turn the unsaved `version` of an incident's public explanation into a draft, without any private note's text.

    Only text that the office wrote or that came from an imported table is kept.
    """
    version.number = None
    version.confirmed_on = None
    if incident.has_private_note:
        version.summary = incident.public_summary
        version.cause = ""
        version.actor_note = ""
        version.count_labels = {}
    return version


def _was_page_task(incident: Incident, changes: Sequence[Any]) -> bool:
    """Return whether an earlier release would have shown a task to correct the incident's public page.

    If the page's stored facts equal the current ones, the office had marked its summary as untrue.
    """
    kept: Mapping[str, Any] = incident.published_facts or {}
    owed = {(change.label, alphanumerics(change.after)) for change in changes if change.before}
    owed -= {(change.label, alphanumerics(change.before)) for change in changes}
    is_untrue = any(getattr(incident, name) != value for name, value in kept.get("stated", {}).items())
    if is_untrue or (kept and not changes):
        owed.add(("概要の記載", "現在の事実と異なる"))
    waived = (incident.waived_updates or {}).get(PUBLIC, {}).get("values", [])
    return bool(owed - {(label, alphanumerics(after)) for label, _before, after in waived})


def _former_summary(told: str, incident: Incident) -> str:
    """Return `told`, the incident's description as it was announced, or "" if that equals the current one.

    The result is stored as the old description (内容). It must differ from the current one, so that the public
    explanation is flagged for review.
    """
    return "" if told.split() == incident.summary.split() else told


def _outdated_announced_facts(
    incident: Incident, log: MessageLog, summary: str, day: date
) -> Iterator[tuple[str, str]]:
    """Yield (label, old value) for each fact of the incident that changed after a letter or press release stated it.

    Only changes for which an earlier release showed a follow-up task count. Storing the old values flags the public
    explanation for review (要見直し).
    """
    if not log.messages or not (incident.status == IncidentStatus.OPEN or incident.owes_updates):
        return
    notice = duties_of(incident, day).notice
    now = log.present_snapshot(incident)
    for audience, labels in ((Audience.PERSONS, _TOLD), (Audience.PRESS, {**_TOLD, "figures": FIGURES})):
        last = log.last_to(audience)
        is_duty = audience == Audience.PERSONS and notice.is_open and not notice.groups.told
        if last is None or is_duty or audience in (incident.waived_updates or {}):
            continue
        told = last.record.facts
        if last.paper:
            changes = [change for change in owed_changes(last.snapshot, now) if change.name in labels]
            is_limited = audience == Audience.PERSONS and notice.groups.unaffected
            yield from ((labels[row.name], row.before) for row in changes if not (is_limited and row.name == "items"))
            if alphanumerics(told.get("content", summary)) != alphanumerics(summary):
                yield "内容", _former_summary(told["content"], incident)
        known = {
            alphanumerics(told["cause"]),
            alphanumerics((last.record.settled_cause or {"text": incident.cause})["text"]),
            "",
        }
        if audience == Audience.PERSONS and notice.articles and alphanumerics(incident.cause) not in known:
            yield CAUSE, told["cause"]
