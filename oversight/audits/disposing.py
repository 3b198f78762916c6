"""監査 as documents with a 保存年限: copies of what was looked at are destroyed, results and 指摘事項 stay."""

from collections.abc import Iterable
from datetime import date

from django.db.models import Exists, Max, OuterRef, Q

from oversight.audits.models import Audit, AuditAnswer, AuditFinding, AuditStatus
from registry.disposal import kinds
from registry.disposal.kinds import Finished, Holding


def _finished(day: date, among: Q) -> Iterable[Finished]:
    """The audits settled with every 指摘事項 put right, by the day of the last 改善; the office keeps them."""
    open_findings = AuditFinding.objects.followed_up().filter(audit=OuterRef("pk"))
    rows = Audit.objects.filter(among, ~Exists(open_findings), status=AuditStatus.SETTLED)
    for audit in rows.annotate(improved_on=Max("findings__improved_on")).order_by("pk"):
        last = max(filter(None, [audit.held_on, audit.improved_on]))
        if last < day:
            yield Finished(audit.pk, "", str(audit), None, last)


AUDITS = kinds.Kind(
    code="audit",
    label="監査",
    model=Audit,
    finished=_finished,
    holdings=(Holding(AuditAnswer, "file", "audit"), Holding(AuditFinding, "proof", "audit")),
)
