"""Registers complaints (苦情) as a feature that a municipality can switch off."""

from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS
from oversight.complaints.models import Complaint, ComplaintReferral, ComplaintStatus

register(
    Module(
        "complaints", "苦情", 14, PARTS["complaints"], duty="苦情の処理に努める義務（法第128条）",
        words="苦情",
        open_cases=lambda: [Complaint.objects.filter(status=ComplaintStatus.OPEN), ComplaintReferral.objects.waiting()],
    )
)  # fmt: skip
