"""Registers complaints for disposal after their retention period (保存年限).

Disposal destroys a complaint's encryption key, which makes all its texts unreadable.
"""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.db.models import Q
from django.db.models.signals import pre_save
from django.utils import timezone

from nerima_core.history.write_context import Actor
from oversight.complaints.models import PERSON, Complaint, ComplaintStatus
from oversight.complaints.names import require_no_complainant_details
from registry.disposal import kinds
from registry.disposal.models import DisposalItem, ItemStatus

CODE = "complaint"


def register_complaints() -> None:
    """Register complaints as records to be erased after their retention period. Called once at startup."""
    kinds.register(kinds.Kind(code=CODE, label="苦情", model=Complaint, finished=_finished, erase=_erase))
    pre_save.connect(_check_extension, sender=DisposalItem)


def _finished(day: date, among: Q) -> Iterable[kinds.Finished]:
    rows = Complaint.objects.filter(among, closed_on__lt=day).exclude(status=ComplaintStatus.ERASED)
    for row in rows.order_by("pk"):
        yield kinds.Finished(row.pk, row.number, f"苦情（{row.get_topic_display()}）", None, row.closed_on or day)


def _erase(pk: int, on: date, actor: Actor) -> int:
    row = Complaint.objects.select_for_update(of=("self",)).select_related("key").get(pk=pk)
    row.key.erase(timezone.now())
    row.status = ComplaintStatus.ERASED
    row.save_as(actor, action="decide_disposal")
    own = sum(bool(getattr(row, name)) for name in (*PERSON, "text", "answer"))
    own += sum(bool(one.text) + bool(one.answer) for one in row.referrals.all())
    return int(own + row.notes.count() + row.looks.exclude(purpose="").count())


def _check_extension(instance: DisposalItem, **kwargs: Any) -> None:
    """Raise ValidationError if the reason for extending a complaint's retention has the complainant's details.

    These are the name, address and phone number. That reason is stored unencrypted and permanently.
    """
    if instance.kind == CODE and instance.status == ItemStatus.EXTENDED:
        for row in Complaint.objects.exclude(status=ComplaintStatus.ERASED).filter(pk=instance.document):
            require_no_complainant_details(row, "reason", instance.reason)
