"""SQL expressions for the dimensions of the request statistics: month, organ (実施機関) and kind of requester.

Each gives a request exactly one value, so that every breakdown adds up to the same totals.
"""

from typing import Any

from django.db.models import BigIntegerField, Case, Count, Exists, F, Max, OuterRef, Q, Subquery, Value, When
from django.db.models.functions import Coalesce, ExtractMonth

from disclosures.models import Referral

MONTH, ORGAN, REQUESTER_KIND = "month", "organ", "requester_kind"
HEADINGS = {MONTH: "月別", ORGAN: "実施機関別", REQUESTER_KIND: "請求者の区分別"}
NO_ORGAN, SEVERAL_ORGANS = 0, -1
_LEVELS = 5  # depth of the department tree, including the organ


def expressions(path: str = "") -> dict[str, Any]:
    """Return a dict from each dimension's code to its SQL expression.

    `path` is the lookup prefix from the queried model to the request, such as "case__".
    """
    return {
        MONTH: ExtractMonth(f"{path}received_on"),
        ORGAN: _organ(path),
        REQUESTER_KIND: F(f"{path}requester_kind"),
    }


def _organ(path: str) -> Coalesce:
    """Return an expression for the id of the organ whose departments the request was referred to.

    It is SEVERAL_ORGANS or NO_ORGAN unless there is exactly one. A department that has none of the data counts only if
    no department has any.
    """
    referrals = Referral.objects.standing().order_by()
    may_hold = Q(is_held=True) | Q(is_held=None)
    others_may_hold = Exists(referrals.filter(may_hold, case=OuterRef("case")))
    top = Coalesce(*(f"department{'__parent' * up}" for up in reversed(range(_LEVELS))), output_field=BigIntegerField())
    organ = (
        referrals.filter(may_hold | ~others_may_hold, case=OuterRef(f"{path}pk"))
        .values("case")
        .alias(organs=Count(top, distinct=True))
        .annotate(key=Case(When(organs=1, then=Max(top)), default=SEVERAL_ORGANS, output_field=BigIntegerField()))
    )
    return Coalesce(Subquery(organ.values("key")), Value(NO_ORGAN), output_field=BigIntegerField())
