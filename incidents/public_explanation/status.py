"""The status of an incident's public explanation: its versions, and the changed facts that call for a review
(要見直し).
"""

import hashlib
import json
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.urls import reverse

from incidents.models import AccountVersion, Incident
from incidents.public_explanation.audience_texts import only_adds
from incidents.public_explanation.facts import MEASURES, IncidentRows, facts_in, sources_of
from incidents.public_explanation.versions import LABELS, PublicExplanation
from incidents.rereading.account_marks import facts_known_to, outdated_parts
from nerima_core.common.request_cache import remember, request_cached
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import ChangedFact


class AccountNotReady(DomainError):
    """Raised when an incident's public explanation (対外説明) is not ready for use in a document or publication.

    `url` is the page on which to fix it.
    """

    def __init__(self, incident: Incident, why: str, kind: str = "") -> None:
        self.url = explanation_url(incident, kind)
        super().__init__(f"事故{incident.receipt_number}の{why}先に、対外説明を確定してください。")


@dataclass(frozen=True)
class ExplanationStatus:
    """The versions of an incident's public explanation, and the facts that have changed since the last one.

    `rows` are the versions and any draft, oldest first.
    """

    rows: Sequence[AccountVersion] = ()
    changes: Sequence[ChangedFact] = ()

    @property
    def last(self) -> AccountVersion | None:
        return self.rows[-1] if self.rows else None

    @property
    def version(self) -> AccountVersion | None:
        """The latest confirmed version of the explanation, or None if there is none or an unconfirmed
        draft follows it.
        """
        return self.last if self.last and self.last.number else None

    @property
    def first(self) -> AccountVersion | None:
        return next((row for row in self.rows if row.number), None)

    @property
    def account(self) -> PublicExplanation | None:
        return PublicExplanation.of(self.version) if self.version else None

    @property
    def page(self) -> AccountVersion | None:
        return next((row for row in self.rows if row.is_on_page), None)

    @property
    def needs_review(self) -> bool:
        return bool(self.changes)

    @property
    def may_be_untrue(self) -> bool:
        """Whether the facts have changed in a way that may make the public explanation untrue.

        Added preventive measures do not count. They often come with the final report (確報) or the closing.
        """
        return any(change.label != MEASURES or not only_adds(change) for change in self.changes)

    @property
    def shown_changes(self) -> list[ChangedFact]:
        """The changed facts for display, each reduced to the lines that were removed or added."""
        shown = []
        for change in self.changes:
            before = change.before.splitlines()
            after = change.after.splitlines()
            gone = "\n".join(line for line in before if line not in after)
            new = "\n".join(line for line in after if line not in before)
            shown.append(ChangedFact(change.label, gone, new) if gone or new else change)
        return shown

    def held(self, key: int | None) -> PublicExplanation:
        """Return the public explanation of the version whose ID is `key`, or an empty explanation if there is none."""
        return next((PublicExplanation.of(row) for row in self.rows if row.pk == key), PublicExplanation())

    def obstacle(self, kind: str = "") -> str:
        """Return why the explanation is not ready for a document of this kind, or for publication; "" if
        it is ready.
        """
        if self.account is None:
            return "対外説明が、確定していません。"
        if self.changes:
            return f"対外説明は、要見直しです（変わった事実：{'、'.join(change.label for change in self.changes)}）。"
        # Only a version that was confirmed before the reread checkboxes existed can have an outdated part.
        if outdated := outdated_parts(self.rows[-1], self.rows, self.rows[-1].facts):
            return f"対外説明の{'、'.join(LABELS[name] for name in outdated)}は、事実が変わる前の文です。"
        if lacking := self.account.lacking(kind):
            return f"対外説明に、{'、'.join(lacking)}がありません。"
        return ""

    def is_ready(self, kind: str = "") -> bool:
        return not self.obstacle(kind)


def explanation_statuses(incidents: Sequence[Incident]) -> dict[int, ExplanationStatus]:
    """Return a dict from incident ID to the status of its public explanation.

    It takes at most five queries for any number of incidents, provided that their `kind` is already loaded.
    """
    rows: dict[int, list[AccountVersion]] = defaultdict(list)
    for row in AccountVersion.objects.filter(incident__in=[incident.pk for incident in incidents]):
        rows[row.incident_id].append(row)
    standings = dict.fromkeys((incident.pk for incident in incidents), ExplanationStatus())
    for key, source in sources_of([incident for incident in incidents if incident.pk in rows]).items():
        now = facts_in(source)
        then = facts_known_to(rows[key][-1], now)
        changed = [label for label in now if label in then and then[label].split() != now[label].split()]
        standings[key] = ExplanationStatus(
            rows[key], [ChangedFact(label, then[label], now[label]) for label in changed]
        )
    return standings


@request_cached
def explanation_status(incident: Incident) -> ExplanationStatus:
    """Return the status of the incident's public explanation, cached for the request.

    The query is skipped if the incident is annotated with a false `has_account`, as on the case page.
    """
    return (
        explanation_statuses([incident])[incident.pk] if getattr(incident, "has_account", True) else ExplanationStatus()
    )


def with_unready_explanation(incidents: Sequence[Incident]) -> list[Incident]:
    """Return the incidents whose public explanation is not ready for publication."""
    standings = explanation_statuses(incidents)
    for incident in incidents:
        remember(explanation_status, standings[incident.pk], incident)
    return [incident for incident in incidents if not standings[incident.pk].is_ready()]


def require_explanation(incident: Incident, kind: str = "") -> AccountVersion:
    """Return the confirmed public explanation that a new document or publication may use. Raises AccountNotReady."""
    standing = explanation_status(incident)
    if standing.version is None or not standing.is_ready(kind):
        raise AccountNotReady(incident, standing.obstacle(kind), kind)
    return standing.version


def explanation_url(incident: Incident, kind: str = "") -> str:
    return reverse("confirm_account", args=[incident.pk], query={"for": kind} if kind else None)


def stamp_of(source: IncidentRows, standing: ExplanationStatus) -> str:
    """Return a hash of the incident's current facts and last explanation version, to detect a stale page."""
    shown = [facts_in(source), standing.last.pk if standing.last else None]
    return hashlib.sha256(json.dumps(shown).encode()).hexdigest()[:20]
