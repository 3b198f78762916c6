"""Works out which organ (実施機関) decides a request, sends its letters and hears its appeal.

This is the organ that holds the data (法第76条第1項, 第82条).
"""

from collections.abc import Iterable

from django.utils.functional import cached_property

from disclosures.cases import prefetches
from disclosures.kinds import RequestKind
from disclosures.models import Appeal, DisclosureRequest, Document, Outcome, OutcomeKind, Referral
from nerima_core.common.regime import Body, Regime
from nerima_core.organization.models import Department

# None means the municipality's head, and is used when the request was referred to no department.
Organ = Department | None


class ResponsibleOrgans:
    """Finds the organs (実施機関) responsible for one request, from the departments' answers."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case

    @cached_property
    def _referrals(self) -> dict[int, Referral]:
        """The request's referrals by primary key.

        Revoked ones are included, because their documents stay with the request.
        """
        return {row.pk: row for row in prefetches.all_rows(self.case, "referrals")}

    @cached_property
    def _documents(self) -> list[Document]:
        return [one for one in prefetches.all_rows(self.case, "documents") if one.current_id or not one.is_removed]

    @cached_property
    def _disclosers(self) -> list[Department]:
        """The departments that disclosed the data which a correction or suspension request concerns (法第90条第1項)."""
        if self.case.disclosure is None or self.case.disclosed_on is None:
            return []
        earlier = ResponsibleOrgans(self.case.disclosure)
        shown = earlier.case.executions.standing().filter(executed_on=self.case.disclosed_on).select_related("outcome")
        found = []
        for organ in dict.fromkeys(organ for row in shown for organ in earlier.of_outcome(row.outcome)):
            if organ is not None:
                found += [one for one in earlier.departments() if earlier.organ_of(one) == organ] or [organ]
        return found

    def _asked(self) -> list[Department]:
        """Return the departments that were asked about the request, or if none were, those that earlier disclosed the
        data.

        The latter exist only for a request to correct data or suspend its use.
        """
        return [row.department for row in self._referrals.values() if not row.is_removed] or self._disclosers

    def organ_of(self, department: Department) -> Department:
        """Return the organ (実施機関) to which the department belongs.

        Top-level units that issue letters under one name, such as 区長 and 区長部局, count as one organ.
        """
        organ = department.lineage[-1]
        known = [row.department for row in self._referrals.values()] or self._disclosers
        asked = (one.lineage[-1] for one in known)
        return next((one for one in asked if _name(one) == _name(organ)), organ)

    def _organs(self, departments: Iterable[Department]) -> list[Organ]:
        organs: list[Organ] = [*dict.fromkeys(map(self.organ_of, departments))]
        return organs or [None]

    def departments(self, *, absent: bool = False) -> list[Department]:
        """Return the departments that were asked about the request and hold the data or have yet to answer.

        With `absent`, return those that do not hold it. If none match, return all that were asked or, if none were,
        those that earlier disclosed the data.
        """
        asked = [row for row in self._referrals.values() if not row.is_removed]
        return [row.department for row in asked if (row.is_held is False) == absent] or self._asked()

    def of_case(self) -> list[Organ]:
        """Return the organs responsible for the request before a decision: those whose departments may
        hold the data.
        """
        return self._organs(self.departments())

    def of_notices(self) -> list[Organ]:
        """Return the organs that send notices of a correction (補正) or an extended deadline.

        For a disclosure these are all the organs that were asked, because it may end in a refusal to confirm existence
        (存否応答拒否) and the sender must not reveal who holds data (法第81条). After such a refusal they are the
        organs that decided.
        """
        outcomes = prefetches.active_rows(self.case, "outcomes")
        if not any(row.kind == OutcomeKind.EXISTENCE_REFUSED for row in outcomes):
            return self._organs(self._asked()) if self.case.kind == RequestKind.DISCLOSURE else self.of_case()
        return list(dict.fromkeys(organ for row in outcomes for organ in self.of_outcome(row)))

    def of_document(self, document: Document, chosen: Organ = None) -> list[Organ]:
        """Return the organs (実施機関) that hold the document.

        For a document found after an appeal, these are the appeal's reviewing authorities. For another that the office
        entered itself, this is `chosen`, or else every organ that may hold the request's data.
        """
        if document.found_after_id:
            appeals = prefetches.all_rows(self.case, "appeals")
            return self.of_appeal(next(appeal for appeal in appeals if appeal.pk == document.found_after_id))
        if document.referral_id is not None:
            return self._organs([self._referrals[document.referral_id].department])
        # If every referral was revoked, the documents they left behind still identify the holders.
        left = [self._referrals[one.referral_id].department for one in self._documents if one.referral_id]
        return self._organs([chosen] if chosen else self.departments() or left)

    def of_outcome(self, outcome: Outcome) -> list[Organ]:
        """Return the organs that made the decision. Each sends its own letter."""
        if outcome.kind == OutcomeKind.REVOKED and outcome.earlier is not None:
            return self.of_outcome(outcome.earlier)
        if outcome.kind == OutcomeKind.EXISTENCE_REFUSED:  # the sender must not reveal the holder (法第81条)
            return self._organs([outcome.organ] if outcome.organ else self._asked())
        if documents := self.documents(outcome):
            return list(dict.fromkeys(organ for one in documents for organ in self.of_document(one, outcome.organ)))
        return (
            self._organs([outcome.organ])
            if outcome.organ
            else self._organs(self.departments(absent=outcome.kind == OutcomeKind.ABSENT))
        )

    def of_appeal(self, appeal: Appeal) -> list[Organ]:
        """Return the appeal's reviewing authorities (審査庁): the organs that decided, or failed to
        (行政不服審査法第4条第1号).
        """
        if appeal.organ:
            return self._organs([appeal.organ])
        return self.of_outcome(appeal.outcome) if appeal.outcome else self.of_case()

    def documents(self, outcome: Outcome) -> list[Document]:
        """Return the documents that a disclosure decision covers, except those found after an appeal overturned it."""
        return [document for document in self._documents if outcome.covers(document) and not document.found_after_id]

    def documents_held(self, outcome: Outcome, organ: Organ, *, is_overturned: bool = False) -> list[Document]:
        """Return the documents of a disclosure decision that the authority `organ` (実施機関) holds.

        Returns [] if the decision refuses to say whether they exist. With `is_overturned`, that refusal is ignored and
        the documents found after the appeal's ruling are included.
        """
        if outcome.kind == OutcomeKind.EXISTENCE_REFUSED and not is_overturned:
            return []
        documents = filter(outcome.covers, self._documents) if is_overturned else self.documents(outcome)
        return [document for document in documents if organ in self.of_document(document, outcome.organ)]

    def bodies(self) -> set[Body]:
        """Return the kinds of body under the Act, such as assembly or clinic, of the departments that may hold the
        data.

        Without any department it is the ordinary kind. The set is empty for a request under the former ordinance.
        """
        if self.case.regime != Regime.ACT:
            return set()
        return {department.body for department in self.departments()} or {Body.ORDINARY}


def is_outside_the_act(case: DisclosureRequest, department: Department | None) -> bool:
    """Return whether the department is part of the assembly, and the request dates from the period of the Act.

    The assembly is not an administrative body (行政機関等, 法第2条第11項第2号), so it decides under its own ordinance.
    """
    return case.regime == Regime.ACT and department is not None and department.body == Body.ASSEMBLY


def _name(organ: Department) -> str:
    return str(organ.name).removesuffix("部局")
