"""本人への通知の鍵: a notice may name the people whom it tells, so it is encrypted under a key of its incident."""

from datetime import date

from django.db.models import Q, QuerySet
from django.utils import timezone

from incidents.models import Incident, Statement, StatementKind, StatementSection
from incidents.models.statements import disposed_incidents
from nerima_core.files import issued_pdfs
from nerima_core.files.models import StoredFile
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


def give_key(statement: Statement) -> None:
    """A notice without a key gets that of its incident, to be saved with it. Raises DomainError."""
    if statement.kind != StatementKind.NOTICE or statement.key_id is not None:
        return
    if disposed_incidents().filter(document=statement.incident_id).exists():  # it would never be destroyed
        raise DomainError(
            "この事故の書類は廃棄済みのため、本人への通知は作成できません。"
            "通知が必要な場合は、新しい事故として報告してください。"
        )
    statement.key = _keys(statement.incident_id).first() or CaseKey.objects.create()


def erase(incident: int, on: date, actor: Actor) -> int:
    """Destroy the key and the PDFs under it; how many rows' texts became unreadable."""
    Incident.objects.select_for_update().get(pk=incident)
    for key in _keys(incident):  # two, where the first two notices were drafted in one moment
        issued_pdfs.discard_under(key, action="decide_disposal", actor=actor, at=timezone.now())
        key.erase(timezone.now())
    sections = StatementSection.objects.filter(statement__incident=incident).exclude(sealed="")
    return Statement.objects.filter(incident=incident).exclude(sealed="").count() + sections.count()


def sealed_files(incident: int) -> QuerySet[StoredFile]:
    """The PDFs that `erase` is going to destroy."""
    notices = Statement.objects.filter(incident=incident, key__isnull=False)
    return StoredFile.objects.filter(pk__in=notices.values("file"), discarded_at=None)


def remains(incident: int) -> str:
    """For the 廃棄の記録: the notices that were written before they were encrypted."""
    in_clear = Q(pk__in=Statement.history.filter(incident=incident, sealed="").values("id"))
    count = Statement.objects.filter(in_clear, kind=StatementKind.NOTICE).count()
    return f"暗号化せずに保存した本人への通知{count}件の文面は、データベースと履歴に残る" if count else ""


def _keys(incident: int) -> QuerySet[CaseKey]:
    return CaseKey.objects.filter(pk__in=Statement.objects.filter(incident=incident).values("key")).order_by("pk")
