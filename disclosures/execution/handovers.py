"""Works out which documents of a decision were viewed, handed over or given up, and which remain."""

from datetime import date
from typing import NamedTuple

from disclosures.appeals.current_decision import decision_in_force, first_notified_on
from disclosures.cases import prefetches
from disclosures.models import Application, DisclosureRequest, Document, Method, Outcome
from disclosures.redaction.marks import keyed_digest
from disclosures.redaction.withheld_parts import NOT_DISCLOSED, basis_of
from nerima_core.common.request_cache import request_cache_scope


class DisclosedDocument(NamedTuple):
    """A disclosed document and the state of its handover.

    `methods` has the methods by which it was handed over in the form that the decision in force allows.
    """

    document: Document
    name: str
    methods: set[str]
    is_given_up: bool
    is_returned: bool = False  # its copy was made and charged, but came back undelivered

    @property
    def is_left(self) -> bool:
        """Whether the document still has to be handed over: it was not, or its copy came back undelivered.

        A document that was given up does not count.
        """
        return (self.is_returned or not self.methods) and not self.is_given_up

    @property
    def is_copied(self) -> bool:
        """Whether the requester has received a copy of the document, rather than only viewing it.

        Another copy would be charged again.
        """
        return bool(self.methods - {Method.READING})


def document_names(case: DisclosureRequest) -> dict[Document, str]:
    """Return a dict from each document to a label such as 文書1, numbered as on the disclosure request's page.

    The label stands in for the title, which is encrypted.
    """
    return {one: f"文書{number}" for number, one in enumerate(prefetches.active_rows(case, "documents"), 1)}


def parts_key(document: Document) -> int:
    """Return a keyed hash of the document's withheld parts, which shows whether an earlier handover still applies.

    It also changes with a ruling, until the parts withheld after the ruling are entered.
    """
    rows = [one for one in prefetches.active_rows(document.case, "withholdings") if one.document_id == document.pk]
    parts, ruling = [(one.opened("part"), one.ground_id) for one in rows], None
    if prefetches.active_rows(document.case, "appeals") and (basis := basis_of(document)).appeal:
        parts = [(one.text, one.ground and one.ground.pk) for one in basis.parts]
        ruling = basis.appeal.pk if basis.obstacle else None
    return keyed_digest(document.case.key, "handover", sorted(map(str, parts)), ruling)


@request_cache_scope()
def disclosed_by(outcome: Outcome) -> list[DisclosedDocument]:
    """Return the documents that the decision discloses, each with the state of its handover.

    The list is empty once the request is erased. An execution from an earlier release lists no documents, and counts
    for all those of its decision.
    """
    case = outcome.case
    decision = decision_in_force(outcome)
    names = {one: name for one, name in document_names(case).items() if one.outcome_id == outcome.pk}
    if not names or not decision.discloses or case.erased_on:
        return []
    since = (decision.appeal and (decision.told_on or decision.appeal.ruled_on)) or date.min
    rows = prefetches.active_rows(case, "handovers")
    unnamed = set(prefetches.active_rows(case, "executions")) - {row.execution for row in rows}
    of_all = {row for row in unnamed if row.outcome_id == outcome.pk and row.executed_on >= since}
    rows = [row for row in rows if not (row.execution and row.execution.is_removed)]
    found = []
    for document, name in names.items():
        if decision.appeal and basis_of(document).obstacle == NOT_DISCLOSED:  # another organ's refusal remains
            continue
        key = (document.pk, parts_key(document))
        own = {row.execution for row in rows if (row.document_id, row.parts_key) == key}
        executions = of_all | own - {None}
        methods = {execution.method for execution in executions if not execution.returned_on}
        is_returned = any(execution.returned_on for execution in executions) and methods <= {Method.READING}
        found.append(DisclosedDocument(document, name, methods, None in own, is_returned))
    return found


def notified_disclosures(case: DisclosureRequest) -> list[list[DisclosedDocument]]:
    """Return a list of the disclosed documents for each notified decision; [] if the request has lapsed."""
    outcomes = [] if case.lapsed_on else prefetches.active_rows(case, "outcomes")
    return [disclosed_by(one) for one in outcomes if first_notified_on(one)]


def documents_left(case: DisclosureRequest) -> list[DisclosedDocument]:
    """Return the documents of the request's notified decisions still to be handed over; [] if it has lapsed."""
    return [one for some in notified_disclosures(case) for one in some if one.is_left]


def current_application(outcome: Outcome) -> Application | None:
    """Return the latest application (申出) for the handover of the decision in force, or None.

    It is also None if the copies sent for that application came back undelivered.
    """
    applications: list[Application] = prefetches.of(outcome, "applications")
    if not applications:
        return None
    latest = applications[-1]
    appeal = decision_in_force(outcome).appeal
    is_spent = any(row.returned_on and row.application_id == latest.pk for row in prefetches.of(outcome, "executions"))
    return latest if latest.appeal_id == (appeal.pk if appeal else None) and not is_spent else None
