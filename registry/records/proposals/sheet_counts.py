"""The number of a proposal's sheets by kind, for lists."""

from django.db.models import IntegerField, QuerySet
from django.db.models.expressions import RawSQL

from registry.records.models import Proposal, RecordVersion
from registry.records.sheets.kinds import KINDS
from registry.records.states import Status


def with_sheet_counts(proposals: QuerySet[Proposal]) -> QuerySet[Proposal]:
    """Annotates `linkage_count` and so on, without the sheets taken out of the draft.

    Subqueries, so that only the sheets of the rows on the page are counted.
    """
    return proposals.annotate(**{f"{kind.identity}_count": _count(kind.model) for kind in KINDS.values()})


def _count(model: type[RecordVersion]) -> RawSQL:
    """Raw SQL, because building the four subqueries with the ORM makes the list a sixth slower."""
    sheets, proposals = model._meta.db_table, Proposal._meta.db_table
    count = f'SELECT COUNT(*) FROM "{sheets}" s WHERE s.proposal_id = "{proposals}".id AND s.status <> %s'  # noqa: S608
    merged = f'SELECT 1 FROM "{sheets}" r WHERE r.id = s.replaces_id AND r.proposal_id = s.proposal_id'  # noqa: S608
    count += f" AND NOT EXISTS ({merged})"
    return RawSQL(count, [Status.WITHDRAWN.value], output_field=IntegerField())  # noqa: S611  names of tables only
