"""Which 実施機関 decides, writes and hears an appeal: the one that holds the data (法第76条第1項, 第82条)."""

from collections.abc import Iterable

from django.utils.functional import cached_property

from disclosures.cases import prefetches
from disclosures.kinds import RequestKind
from disclosures.models import Appeal, DisclosureRequest, Document, Outcome, OutcomeKind, Referral
from nerima_core.common.regime import Body, Regime
from nerima_core.organization.models import Department

# None is the municipality's head, where no department was asked.
Organ = Department | None


class ResponsibleOrgans:
    """The 実施機関 of one request, read from the departments' answers."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case

    @cached_property
    def _referrals(self) -> dict[int, Referral]:
        """Revoked ones too: their documents stay with the request."""
        return {row.pk: row for row in prefetches.every(self.case, "referrals")}

    @cached_property
    def _documents(self) -> list[Document]:
        return [one for one in prefetches.every(self.case, "documents") if one.current_id or not one.is_removed]

    @cached_property
    def _disclosers(self) -> list[Department]:
        """Who disclosed the data that a 訂正 or 利用停止 is about (法第90条第1項)."""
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
        """Whatever they have answered; where nobody was asked, who disclosed the data."""
        return [row.department for row in self._referrals.values() if not row.is_removed] or self._disclosers

    def organ_of(self, department: Department) -> Department:
        """Its 実施機関. Rows of the chart that write under one name, as 区長 and 区長部局 do, count as one."""
        organ = department.lineage[-1]
        known = [row.department for row in self._referrals.values()] or self._disclosers
        asked = (one.lineage[-1] for one in known)
        return next((one for one in asked if _name(one) == _name(organ)), organ)

    def _organs(self, departments: Iterable[Department]) -> list[Organ]:
        organs: list[Organ] = [*dict.fromkeys(map(self.organ_of, departments))]
        return organs or [None]

    def departments(self, *, absent: bool = False) -> list[Department]:
        """Those that hold the data or have yet to answer (`absent`: that do not hold it); failing that, all asked."""
        asked = [row for row in self._referrals.values() if not row.is_removed]
        return [row.department for row in asked if (row.is_held is False) == absent] or self._asked()

    def of_case(self) -> list[Organ]:
        """Who writes before a decision."""
        return self._organs(self.departments())

    def of_notices(self) -> list[Organ]:
        """Who tells of a 補正 or a longer term: all who were asked, or who have refused to say whether data exists.

        Any disclosure may end in a 存否応答拒否, so who writes before must not tell who holds something (法第81条).
        """
        outcomes = prefetches.standing(self.case, "outcomes")
        if not any(row.kind == OutcomeKind.EXISTENCE_REFUSED for row in outcomes):
            return self._organs(self._asked()) if self.case.kind == RequestKind.DISCLOSURE else self.of_case()
        return list(dict.fromkeys(organ for row in outcomes for organ in self.of_outcome(row)))

    def of_document(self, document: Document, chosen: Organ = None) -> list[Organ]:
        """Its holder. For one that the office entered: `chosen`, else whoever holds anything."""
        if document.found_after_id:
            appeals = prefetches.every(self.case, "appeals")
            return self.of_appeal(next(appeal for appeal in appeals if appeal.pk == document.found_after_id))
        if document.referral_id is not None:
            return self._organs([self._referrals[document.referral_id].department])
        # Where every referral was revoked, the documents that they left still say who that is.
        left = [self._referrals[one.referral_id].department for one in self._documents if one.referral_id]
        return self._organs([chosen] if chosen else self.departments() or left)

    def of_outcome(self, outcome: Outcome) -> list[Organ]:
        """Who made this decision; each sends a letter of its own."""
        if outcome.kind == OutcomeKind.REVOKED and outcome.earlier is not None:
            return self.of_outcome(outcome.earlier)
        if outcome.kind == OutcomeKind.EXISTENCE_REFUSED:  # who writes must not tell who holds something (法第81条)
            return self._organs([outcome.organ] if outcome.organ else self._asked())
        if documents := self.documents(outcome):
            return list(dict.fromkeys(organ for one in documents for organ in self.of_document(one, outcome.organ)))
        return (
            self._organs([outcome.organ])
            if outcome.organ
            else self._organs(self.departments(absent=outcome.kind == OutcomeKind.ABSENT))
        )

    def of_appeal(self, appeal: Appeal) -> list[Organ]:
        """審査庁: the body that decided, or failed to (行政不服審査法第4条第1号)."""
        if appeal.organ:
            return self._organs([appeal.organ])
        return self.of_outcome(appeal.outcome) if appeal.outcome else self.of_case()

    def documents(self, outcome: Outcome) -> list[Document]:
        """The documents of a decision, without those that were found after a ruling had quashed it."""
        return [document for document in self._documents if outcome.covers(document) and not document.found_after_id]

    def documents_held(self, outcome: Outcome, organ: Organ, *, is_overturned: bool = False) -> list[Document]:
        """Those of them that `organ` holds and may name: none while it refuses to say whether there are any."""
        if outcome.kind == OutcomeKind.EXISTENCE_REFUSED and not is_overturned:
            return []
        documents = filter(outcome.covers, self._documents) if is_overturned else self.documents(outcome)
        return [document for document in documents if organ in self.of_document(document, outcome.organ)]

    def bodies(self) -> set[Body]:
        """What the Act takes the holders for; empty for a request under the former ordinance."""
        if self.case.regime != Regime.ACT:
            return set()
        return {department.body for department in self.departments()} or {Body.ORDINARY}


def is_outside_the_act(case: DisclosureRequest, department: Department | None) -> bool:
    """The assembly is no 行政機関等 (法第2条第11項第2号): it decides under its own ordinance."""
    return case.regime == Regime.ACT and department is not None and department.body == Body.ASSEMBLY


def _name(organ: Department) -> str:
    return str(organ.name).removesuffix("部局")
