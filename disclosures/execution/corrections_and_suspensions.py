"""Tracks whether a granted correction or suspension of use has been carried out (法第92条, 第100条).

It is outstanding until each department that holds the documents records the day it was done. If no department holds
anything, the office records the day on the request itself. A request that was closed after the grant has nothing
outstanding.
"""

from datetime import date
from typing import NamedTuple

from django.db.models import Case, Exists, OuterRef, Q, Subquery, When
from django.db.models.functions import Coalesce, Greatest
from django.db.models.lookups import GreaterThan

from disclosures.appeals.rules import grants
from disclosures.decisions.outcomes import ACCEPTING
from disclosures.kinds import RequestKind
from disclosures.models import Appeal, DisclosureRequest, Document, Outcome, Referral

_HOLDING = Referral.objects.standing().filter(is_held=True)
_RULINGS = Appeal.objects.standing().filter(grants(), outcome=OuterRef("pk")).order_by("-ruled_on")
_TOLD = Case(When(kind__in=ACCEPTING, notified_on__isnull=False, then="decided_on"))
_GRANTED_ON = Coalesce(Subquery(_RULINGS.values("ruled_on")[:1]), _TOLD)  # for an Outcome; null if it grants nothing
_IN_FORCE = Outcome.objects.standing().filter(is_replaced=False)
_GRANTS = _IN_FORCE.annotate(day=_GRANTED_ON).exclude(day=None).order_by("-day", "-pk")
_FOUND = Document.objects.standing().filter(outcome=OuterRef("pk"), referral__in=_HOLDING)
_CONCERNS = Exists(_FOUND.filter(referral=OuterRef(OuterRef("pk")))) | ~Exists(_FOUND)
_OF_REFERRAL = _GRANTS.filter(_CONCERNS, case=OuterRef("case"))[:1]


def _is_after(day: Subquery | Coalesce, done: str) -> Q:
    since = Greatest(Coalesce(done, date.min), Coalesce("case__closed_on", date.min))
    return ~Q(case__kind=RequestKind.DISCLOSURE) & Q(GreaterThan(day, since))


# Conditions on referrals and outcomes, for lists and tasks. `Remedy.is_owed` is their equivalent for one holder.
REFERRAL_GRANTED_ON = Subquery(_OF_REFERRAL.values("day"))
OWED_BY_DEPARTMENT = Q(is_held=True) & _is_after(REFERRAL_GRANTED_ON, "remedied_on")
_OF_THE_OFFICE = Q(~Exists(_HOLDING.filter(case=OuterRef("case"))), is_replaced=False)
OWED_BY_OFFICE = _OF_THE_OFFICE & _is_after(_GRANTED_ON, "case__remedied_on")


class Remedy(NamedTuple):
    """A granted correction or suspension of use of personal data, which one holder of the data must carry out.

    `holder`, a referral to a department or else the request itself, stores the day on which it was done. `outcome` is
    the latest decision that requires something of that holder.
    """

    holder: Referral | DisclosureRequest
    outcome: Outcome
    granted_on: date

    @property
    def is_owed(self) -> bool:
        """Whether the granted correction or suspension of use is still to be carried out.

        It is not if it was carried out, or the request was closed, on or after the day it was granted.
        """
        return self.granted_on > max(self.holder.remedied_on or date.min, self.outcome.case.closed_on or date.min)


def remedies_of(case: DisclosureRequest) -> list[Remedy]:
    """Return a Remedy for each holder of data whose correction or suspension of use was granted, done or not.

    The list is empty until a decision granting the request was notified, or an appeal's ruling granted it.
    """
    if case.kind == RequestKind.DISCLOSURE or not (granted := list(_GRANTS.filter(case=case).select_related("case"))):
        return []
    holding = _HOLDING.filter(case=case).annotate(grant=Subquery(_OF_REFERRAL.values("pk")))
    found = [Remedy(row, one, one.day) for row in holding for one in granted if one.pk == row.grant]
    return found or [Remedy(granted[0].case, granted[0], granted[0].day)]


def remedy_of(holder: Referral | DisclosureRequest) -> Remedy | None:
    """Return the granted correction or suspension of use that falls to `holder`, done or not, or None.

    `holder` is the referral to a department that holds the data, or the request itself if there is no such department.
    """
    case = holder.case if isinstance(holder, Referral) else holder
    return next((one for one in remedies_of(case) if one.holder == holder), None)


def remedied_on(case: DisclosureRequest) -> date | None:
    """Return the day by which all corrections or suspensions of use granted on a request were carried out.

    Return None while any is outstanding, or if nothing was granted. If the request was closed with no day recorded, the
    day of the grant is used.
    """
    remedies = remedies_of(case)
    if any(one.is_owed for one in remedies):
        return None
    return max((one.holder.remedied_on or one.granted_on for one in remedies), default=None)
