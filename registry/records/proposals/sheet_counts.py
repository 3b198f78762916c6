"""Counts a proposal's records by kind, for list pages."""

from django.db.models import IntegerField, QuerySet
from django.db.models.expressions import RawSQL

from registry.records.models import Proposal, RecordVersion
from registry.records.sheets.kinds import KINDS
from registry.records.states import Status


def with_sheet_counts(proposals: QuerySet[Proposal]) -> QuerySet[Proposal]:
    """Annotate the proposals with their number of records of each kind (`linkage_count` and so on).

    Records removed from the draft are not counted. Subqueries are used so that only the rows on the page are counted.
    """
    return proposals.annotate(**{f"{kind.identity}_count": _count(kind.model) for kind in KINDS.values()})


def _count(model: type[RecordVersion]) -> RawSQL:
    """Return an SQL expression that counts a proposal's records of `model`, except withdrawn ones and merged copies.

    It is raw SQL because building the four subqueries with the ORM makes the list a sixth slower.
    """
    sheets, proposals = model._meta.db_table, Proposal._meta.db_table
    count = f'SELECT COUNT(*) FROM "{sheets}" s WHERE s.proposal_id = "{proposals}".id AND s.status <> %s'  # noqa: S608
    merged = f'SELECT 1 FROM "{sheets}" r WHERE r.id = s.replaces_id AND r.proposal_id = s.proposal_id'  # noqa: S608
    count += f" AND NOT EXISTS ({merged})"
    return RawSQL(count, [Status.WITHDRAWN.value], output_field=IntegerField())  # noqa: S611  names of tables only
