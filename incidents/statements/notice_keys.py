"""The encryption keys of notices to affected persons (本人への通知).

A notice may name its recipients, so it is encrypted with a key that belongs to its incident.
"""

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
    """Assign the incident's encryption key to a notice that has none, creating the key if needed.

    The notice is not saved. Raises DomainError if the incident's documents were already disposed of.
    """
    if statement.kind != StatementKind.NOTICE or statement.key_id is not None:
        return
    if disposed_incidents().filter(document=statement.incident_id).exists():  # a new key would never be destroyed
        raise DomainError(
            "この事故の書類は廃棄済みのため、本人への通知は作成できません。"
            "通知が必要な場合は、新しい事故として報告してください。"
        )
    statement.key = _keys(statement.incident_id).first() or CaseKey.objects.create()


def erase(incident: int, on: date, actor: Actor) -> int:
    """Destroy the incident's encryption keys and the PDFs encrypted with them.

    Return how many rows became unreadable.
    """
    Incident.objects.select_for_update().get(pk=incident)
    for key in _keys(incident):  # there are two if the first two notices were drafted concurrently
        issued_pdfs.discard_under(key, action="decide_disposal", actor=actor, at=timezone.now())
        key.erase(timezone.now())
    sections = StatementSection.objects.filter(statement__incident=incident).exclude(sealed="")
    return Statement.objects.filter(incident=incident).exclude(sealed="").count() + sections.count()


def encrypted_files(incident: int) -> QuerySet[StoredFile]:
    """Return the incident's encrypted notice PDFs, which `erase` will destroy."""
    notices = Statement.objects.filter(incident=incident, key__isnull=False)
    return StoredFile.objects.filter(pk__in=notices.values("file"), discarded_at=None)


def remains(incident: int) -> str:
    """Return a sentence for the disposal record (廃棄の記録) on the notices stored unencrypted, or "" if there are
    none.

    These were written before notices were encrypted, so their text remains after disposal.
    """
    in_clear = Q(pk__in=Statement.history.filter(incident=incident, sealed="").values("id"))
    count = Statement.objects.filter(in_clear, kind=StatementKind.NOTICE).count()
    return f"暗号化せずに保存した本人への通知{count}件の文面は、データベースと履歴に残る" if count else ""


def _keys(incident: int) -> QuerySet[CaseKey]:
    return CaseKey.objects.filter(pk__in=Statement.objects.filter(incident=incident).values("key")).order_by("pk")
