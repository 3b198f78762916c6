"""Handles documents found in a new search after a ruling has overturned a decision.

They are linked to that decision like its own documents, so that the new decision, the redaction and the handover find
them. `Document.found_after` keeps them out of the overturned decision's own content.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import date

from django.core.exceptions import ValidationError
from django.db.models import Model, QuerySet

from disclosures.appeals.current_decision import DecryptedPart, notice_of
from disclosures.appeals.rules import is_won
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.cases.services.entries import write
from disclosures.models import Appeal, DisclosureRequest, Document, Referral, RequestStatus, Withholding
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name


def appeal_awaiting_redecision(case: DisclosureRequest) -> Appeal | None:
    """Return the appeal that the requester has won and that still awaits its new decision, or None."""
    if case.status != RequestStatus.DECIDED:
        return None
    for appeal in filter(is_won, prefetches.active_rows(case, "appeals")):
        is_made = appeal.new_decided_on or appeal.new_notified_on or notice_of(appeal)
        if appeal.outcome and not appeal.outcome.is_replaced and not is_made:
            return appeal
    return None


def new_document_links(case: DisclosureRequest) -> dict[str, Model | None]:
    """Return the field values that link a newly found document to a disclosure request's overturned decision.

    They also link it to the appeal. Return {} if no successful appeal awaits a new decision.
    """
    appeal = appeal_awaiting_redecision(case)
    return {"outcome": appeal.outcome, "found_after": appeal} if appeal else {}


def found_documents(appeal: Appeal) -> QuerySet:
    return appeal.case.documents.standing().filter(found_after=appeal)


def editable_documents(case: DisclosureRequest) -> list[Document]:
    documents = prefetches.active_rows(case, "documents")
    if appeal := appeal_awaiting_redecision(case):
        return [document for document in documents if document.found_after_id == appeal.pk]
    return [document for document in documents if document.outcome_id is None]


def decided(referral: Referral) -> QuerySet:
    """Return the documents from a department's answer that a decision on the disclosure request already covers.

    Those found after an appeal's ruling are excluded while the new decision is pending.
    """
    documents = referral.documents.standing().exclude(outcome=None)
    appeal = appeal_awaiting_redecision(referral.case)
    return documents.exclude(found_after=appeal) if appeal else documents


def referrals_after(appeal: Appeal) -> list[Referral]:
    referrals = prefetches.active_rows(appeal.case, "referrals")
    return [referral for referral in referrals if referral.asked_on >= (appeal.ruled_on or date.max)]


def awaited_referrals(case: DisclosureRequest) -> list[Referral]:
    """Return the unanswered requests to departments (照会) to search for documents again after an appeal's ruling.

    The list is empty unless the disclosure request awaits a new decision.
    """
    appeal = appeal_awaiting_redecision(case)
    return [referral for referral in referrals_after(appeal) if not referral.answered_on] if appeal else []


def proposed_parts(appeal: Appeal) -> list[DecryptedPart]:
    """Return the parts to withhold that were entered for documents found in a new search after the appeal's ruling."""
    return [
        DecryptedPart(document, row.opened("part"), row.ground, row.opened("reason"))
        for document in prefetches.active_rows(appeal.case, "documents")
        if document.found_after_id == appeal.pk
        for row in prefetches.of(document, "withholdings")
    ]


def require_own_departments(appeal: Appeal, departments: Sequence[Department]) -> None:
    """Raise ValidationError if a department is outside the organ (実施機関) whose decision the ruling overturned."""
    holders = ResponsibleOrgans(appeal.case)
    organ = holders.of_appeal(appeal)[0]
    for department in departments:
        if organ_name(holders.organ_of(department)) != organ_name(organ):
            raise ValidationError(
                f"{department.name}は、裁決を受けた実施機関（{organ_name(organ)}）の課ではありません。"
                "他の実施機関の文書は、「決定の見直し」の追加の決定で扱ってください。"
            )


@contextmanager
def revising_documents(appeal: Appeal | None, actor: Actor, action: str) -> Iterator[None]:
    """Wrap edits of the documents found after an appeal's ruling; if they change, clear the draft decision's result.

    The result must then be chosen again, so that no document is disclosed without having been decided on.
    """
    if appeal is None or not appeal.has_draft:
        yield
        return
    before = _contents(appeal)
    yield
    if _contents(appeal) != before:
        write(appeal, actor, action, {"new_kind": ""}, {})


def _contents(appeal: Appeal) -> list[object]:
    documents = found_documents(appeal)
    parts = Withholding.objects.standing().filter(document__in=documents)
    return [*documents.values_list("pk", "title"), *parts.values_list("pk", "part", "ground", "reason")]
