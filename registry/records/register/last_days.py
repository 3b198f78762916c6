"""Query expressions for the day on which a record ends, which may differ from the day written on its sheet."""

from datetime import timedelta

from django.db.models import Case, DateField, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Cast, Coalesce, Least

from registry.records.models import RecordVersion
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, RecordKind


def versions_with_same_partner(kind: RecordKind) -> QuerySet[RecordVersion]:
    """Return, for a subquery, the versions that the outer row's record has in force with the same partner."""
    same = [kind.identity] if kind is OUT_OF_PURPOSE else [kind.identity, "partner_turn"]
    dated = kind.model.objects.filter(valid_from__isnull=False, is_superseded=False)
    versions: QuerySet[RecordVersion] = dated.filter(**{name: OuterRef(name) for name in same})
    return versions


def last_day_of_period(kind: RecordKind) -> Coalesce:
    """Return an expression for the last day of a version's period, or NULL if it has no end.

    That is the sheet's own last day, unless the record ends or its partner is replaced before then.
    """
    written_end = "linked_until__end" if kind is LINKAGE else "period_to__end"
    has_end = ~Q(**{written_end: ""})
    if kind is not OUT_OF_PURPOSE:
        has_end &= Q(continuing_clause="")
    written = Case(When(has_end, then=Cast(written_end, DateField())))
    latest = versions_with_same_partner(kind).order_by("-valid_from")
    actual = Subquery(latest.values(day=Cast(F("valid_to") - timedelta(days=1), DateField()))[:1])
    return Coalesce(Least(written, actual), written, actual)  # SQLite's least value is NULL if either is
