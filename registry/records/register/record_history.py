"""A record's history through all its versions."""

from datetime import date

from django.db.models import Exists, OuterRef, QuerySet, Value
from django.utils import timezone

from nerima_core.history.record_history import RecordHistory
from nerima_core.organization import features, rules
from nerima_core.organization.models import User
from registry.records.linked_contracts.sheets import is_paired
from registry.records.models import Proposal, RecordVersion
from registry.records.register.current_names import with_current_names
from registry.records.register.services.reversals import FILLED_BY
from registry.records.sheets.kinds import RecordKind, kind_of

_ON_THE_PARTNERS_PAGE = ["certifications", "policies", "note", "source_note", "lock", "token"]
_ON_THE_PROPOSALS_PAGE = [
    "written_by",
    "document_number",
    "retention",
    "return_reason",
    "conditions_report",
    "deferred_on",
    "rejection_reason",
    "paper_due_on",
    "paper_request",
    "token",
    "further_procedures",
    "new_activity",
    "department__source_note",
    "department__parent__source_note",
]


def history_of_record(user: User, record: RecordVersion) -> RecordHistory:
    """Return the history of the record across all of its versions that `user` may see."""
    return RecordHistory(visible_versions(user, kind_of(record), record.pk, timezone.localdate()).values())


def visible_versions(user: User, kind: RecordKind, pk: int, day: date) -> dict[int, RecordVersion]:
    """Return a dict from pk to version for the record that has the version `pk`, limited to what `user` may see.

    Each version is annotated with its current names, `may_open_proposal`, `was_amended` and `is_paired`.
    """
    identity = kind.model.objects.filter(pk=pk).values(kind.identity)
    proposal = rules.permitted(Proposal.objects.filter(pk=OuterRef("proposal")), user, "view_proposal")
    related = [name for name in kind.related if name != "replaces"]
    rows: QuerySet = kind.model.objects.filter(**{f"{kind.identity}__in": identity})
    rows = rows.select_related("proposal__department__parent", *related).annotate(
        may_open_proposal=Exists(proposal), has_proposal_page=Value(features.is_on("view_proposal"))
    )
    amendments = kind.model.history.filter(id=OuterRef("pk"), action__in=["correct_record", *FILLED_BY.values()])
    rows = rows.annotate(was_amended=Exists(amendments), is_paired=is_paired(kind))
    rows = rows.defer(*(f"proposal__{name}" for name in _ON_THE_PROPOSALS_PAGE))
    if "partner" in related:  # the pages show only the partner's name
        rows = rows.defer(*(f"partner__{name}" for name in _ON_THE_PARTNERS_PAGE))
    rows = rules.permitted(with_current_names(rows, kind, day), user, kind.view_page)
    versions = {version.pk: version for version in rows.order_by()}
    for version in versions.values():
        if version.replaces_id in versions:  # a join would select every column again
            version.replaces = versions[version.replaces_id]
    return versions


def identifying_values(record: RecordVersion) -> dict[str, str]:
    """Return the values that distinguish the record from others of its activity, keyed by label. Makes no query."""
    return {
        "種類": kind_of(record).label,
        "件名": getattr(record, "subject", ""),
        "相手方": getattr(record, "partner_name", "") or getattr(record, "providing_department_name", ""),
        "業務登録番号": record.activity_number,
        "諮問番号": record.consultation_number,
    }
