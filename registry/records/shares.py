"""組織改正・異動と案件: files and records keep their department's name; its successor sees and continues them."""

from collections.abc import Collection
from datetime import date
from functools import partial
from typing import Any

from django.db.models import Q, QuerySet

from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import OpenWork, Share, Way, WithActivity
from nerima_core.signin import form_buffers
from registry.records.models import (
    Inquiry,
    InquiryState,
    OutOfPurposeUseVersion,
    Proposal,
    RenewalBatch,
    SheetStatus,
    SurveySheet,
)
from registry.records.models.renewals import OPEN
from registry.records.planning.services import activity_transfers as transfers
from registry.records.sheets.kinds import KINDS
from registry.records.states import SETTLED, UNDECIDED, Status


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.register(
        Proposal,
        _share(
            "department",
            "手続中の案件",
            _open_proposals,
            "view_proposal",
            needs_successor=True,
            with_activity=WithActivity(transfers.proposals_of, transfers.move_proposal, transfers.has_other_activity),
        ),
        _share("department", "決定または報告の済んだ案件", _settled_proposals, "view_proposal"),
        _share("transferred_to", "業務とともに移管された案件", _transferred_proposals, "view_proposal"),
    )
    reassignment.register(
        OutOfPurposeUseVersion,
        _share(
            "providing_department",
            "提供する課として確認する目的外利用",
            _open_provisions,
            "view_outofpurposeuseversion",
            needs_successor=True,
        ),
        _share(
            "providing_department",
            "提供している目的外利用",
            _provisions,
            "view_outofpurposeuseversion",
            with_activity=WithActivity(transfers.uses_provided_by, transfers.move_provision),
        ),
    )
    reassignment.register(
        Inquiry,
        _share(
            "provider",
            "提供課との照会",
            _open_inquiries,
            "view_inquiry",
            with_activity=WithActivity(transfers.inquiries_about, transfers.move_inquiry, transfers.provides_another),
        ),
    )
    for kind in KINDS.values():
        moving = WithActivity(partial(transfers.records_of, kind.model), transfers.move_record)
        label, rows = f"{kind.short}の記録票", partial(_transferred, kind.model)
        reassignment.register(kind.model, _share("transferred_to", label, rows, kind.view_page, with_activity=moving))
    reassignment.register(
        SurveySheet,
        _share("department", "回答中の状況調査票", _open_surveys, "view_surveysheet", needs_successor=True),
        _share("department", "提出した状況調査票", _answered_surveys, "view_surveysheet"),
    )
    reassignment.register(RenewalBatch, _share("department", "手続中の年度更新", _open_renewals, "view_renewalbatch"))
    reassignment.register_open_work(OpenWork("下書きの案件", _drafts, "view_proposal", str))
    reassignment.register_open_work(OpenWork("一時保存中の入力", _buffers, "", str))


def _share(field: str, label: str, affected: Any, view: str, **options: Any) -> Share:
    return Share(field, label, Way.FOLLOWS, affected, view, str, **options)


def _transferred(model: Any, departments: Collection[int], on: date) -> QuerySet:
    rows = model.objects.filter(transferred_to__in=departments)
    return rows.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=on)).order_by("pk")


def _open_proposals(departments: Collection[int], on: date) -> QuerySet:
    return Proposal.objects.filter(department__in=departments, status__in=UNDECIDED).order_by("pk")


def _settled_proposals(departments: Collection[int], on: date) -> QuerySet:
    return Proposal.objects.filter(department__in=departments, transferred_to=None, status__in=SETTLED).order_by("pk")


def _transferred_proposals(departments: Collection[int], on: date) -> QuerySet:
    return Proposal.objects.filter(transferred_to__in=departments, status__in=SETTLED).order_by("pk")


def _open_provisions(departments: Collection[int], on: date) -> QuerySet:
    uses = OutOfPurposeUseVersion.objects.filter(providing_department__in=departments, status__in=UNDECIDED)
    return uses.filter(valid_from__isnull=True).order_by("pk")


def _provisions(departments: Collection[int], on: date) -> QuerySet:
    uses = OutOfPurposeUseVersion.objects.filter(providing_department__in=departments, valid_from__isnull=False)
    return uses.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=on)).order_by("pk")


def _open_inquiries(departments: Collection[int], on: date) -> QuerySet:
    rows = Inquiry.objects.filter(provider__in=departments).exclude(state=InquiryState.CLOSED)
    return rows.select_related("proposal__department__parent", "provider__parent").order_by("pk")


def _open_surveys(departments: Collection[int], on: date) -> QuerySet:
    sheets = SurveySheet.objects.filter(department__in=departments, status=SheetStatus.DRAFT)
    return sheets.select_related("survey", "department__parent").order_by("pk")


def _answered_surveys(departments: Collection[int], on: date) -> QuerySet:
    sheets = SurveySheet.objects.filter(department__in=departments).exclude(status=SheetStatus.DRAFT)
    return sheets.select_related("survey", "department__parent").order_by("pk")


def _open_renewals(departments: Collection[int], on: date) -> QuerySet:
    return RenewalBatch.objects.filter(department__in=departments, status__in=OPEN).order_by("pk")


def _drafts(people: Collection[int], departments: Collection[int]) -> QuerySet:
    """Written by one of `people` and not yet out of the department."""
    own = Proposal.objects.filter(written_by__in=people, department__in=departments)
    return own.filter(status__in=[Status.DRAFT, Status.AWAITING_HEAD]).order_by("pk")


def _buffers(people: Collection[int], departments: Collection[int]) -> QuerySet:
    """What was typed and not saved; a buffer does not know its department, so all of the person's count."""
    return form_buffers.sheet_buffers(people)
