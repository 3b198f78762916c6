"""How proposals and records go with a business that is transferred.

An open proposal of that business alone is filed under the new department. Any other stays, with the sheets as they were
printed, and its records of the business get `transferred_to`.
"""

from collections.abc import Collection
from datetime import date
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from organization.models import Department
from organization.reassignment import Transferring
from records.models import Inquiry, InquiryState, OutOfPurposeUseVersion, Proposal, RecordVersion
from records.proposals.services.drafting import SHEET_SPACE
from records.sheets.kinds import KINDS
from records.states import UNDECIDED, Status

# Nobody outside the department has seen the sheets yet, so their words may change.
_IN_THE_DEPARTMENT = (Status.DRAFT, Status.AWAITING_HEAD)


def proposals_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The open proposals with a sheet of the business."""
    sheets = (kind.model.objects.filter(activity=activity).exclude(status=Status.WITHDRAWN) for kind in KINDS.values())
    has_sheet = reduce(or_, (Q(pk__in=rows.values("proposal")) for rows in sheets))
    return Proposal.objects.filter(has_sheet, department__in=departments, status__in=UNDECIDED).order_by("pk")


def carries_another(proposal: Proposal, activity: int, departments: Collection[int], on: date) -> bool:
    """Whether it has a sheet of another business, too."""
    return any(record.activity_id != activity for record in proposal.records())


def move_proposal(proposal: Proposal, transferring: Transferring) -> None:
    """It goes on in the state that it has."""
    target = transferring.target
    transferring.change(proposal, department_id=target.pk)
    for record in proposal.records():
        if proposal.status in _IN_THE_DEPARTMENT and not record.is_end:
            responsible = target.head_title or record.responsible
            transferring.change(record, department_name=_printed(target), responsible=responsible)


def records_of(model: Any, activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The departments' records of the business that are in force on `on` or later, or may yet be."""
    rows = model.objects.alias(holder=Coalesce("transferred_to", "proposal__department"))
    rows = rows.filter(_lasting(on), activity=activity, holder__in=departments, ends_on=None)
    return rows.select_related("proposal").order_by("pk")


def move_record(record: RecordVersion, transferring: Transferring) -> None:
    """A record that returns to the department that filed it needs no mark."""
    target = transferring.target.pk
    transferring.change(record, transferred_to_id=None if record.proposal.department_id == target else target)


def uses_provided_by(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The uses of the business's information that are in force on `on` or later, or may yet be."""
    rows = OutOfPurposeUseVersion.objects.filter(providing_activity=activity, providing_department__in=departments)
    return rows.filter(_lasting(on)).order_by("pk")


def move_provision(use: OutOfPurposeUseVersion, transferring: Transferring) -> None:
    """The new department answers as the provider; a sheet that has left its department keeps the printed name."""
    target = transferring.target
    is_open = use.status in _IN_THE_DEPARTMENT and not use.is_end
    name = {"providing_department_name": _printed(target)} if is_open else {}
    transferring.change(use, providing_department_id=target.pk, **name)


def inquiries_about(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The open 照会 with the provider, in proposals that use the business's information."""
    uses = OutOfPurposeUseVersion.objects.filter(providing_activity=activity)
    rows = Inquiry.objects.filter(provider__in=departments, proposal__in=uses.values("proposal"))
    return rows.exclude(state=InquiryState.CLOSED).order_by("pk")


def provides_another(inquiry: Inquiry, activity: int, departments: Collection[int], on: date) -> bool:
    """Whether the department still provides for another sheet of the proposal."""
    uses = OutOfPurposeUseVersion.objects.filter(proposal=inquiry.proposal_id, providing_department__in=departments)
    return bool(uses.exclude(providing_activity=activity).exclude(status=Status.WITHDRAWN).exists())


def move_inquiry(inquiry: Inquiry, transferring: Transferring) -> None:
    """The new provider continues the thread."""
    transferring.change(inquiry, provider_id=transferring.target.pk)


def _lasting(on: date) -> Q:
    has_days = Q(valid_from__isnull=False) & (Q(valid_to=None) | Q(valid_to__gt=on))
    return has_days | Q(valid_from=None, status__in=UNDECIDED)


def _printed(department: Department) -> str:
    return department.full_name.replace(" ", SHEET_SPACE)
