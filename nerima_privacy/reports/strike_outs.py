"""Declares how a matter with the Commission is struck out (取消し) if it was registered by mistake."""

from django.db.models import Q

from nerima_core.history.related_objects import Relation
from nerima_core.organization.strike_outs import StrikeOut
from nerima_privacy.reports.models import CommissionMatter, VisitedDepartment, VisitFinding


def _refusal(pk: int) -> str:
    if CommissionMatter.objects.filter(pk=pk, answered_on=None).exists():
        return ""
    return "委員会へ回答・提出済のため、取り消せません。内容の誤りは、編集で訂正してください。"


MATTER = StrikeOut(
    "strike_out_matter",
    CommissionMatter,
    "先に、指摘事項の訂正で、その指摘事項を取り消してください。",
    parts=[Relation(VisitedDepartment, "matter"), Relation(VisitFinding, "matter", Q(is_removed=True))],
    refusal=_refusal,
)
