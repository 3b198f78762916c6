"""Recovers an audit trail in which links were signed with a wrong key, by adopting them as valid (履歴の追認)."""

from datetime import datetime

from django.db import connection, transaction
from django.db.models import Max
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import adoptions, chain, keys
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.links import Link
from nerima_core.history.verification import BROKEN, check
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role

LABEL = "履歴の追認"


@transaction.atomic
def adopt_links(key: str, *, reason: str, at: datetime) -> int:
    """Append an audit trail link that vouches for the links signed with `key`, and return how many those are.

    Notifies the auditors and the privacy office. Raises WrongKeys, ReasonRequired, DomainError.
    """
    keys.require_matching_keys()
    if not reason.strip():
        raise ReasonRequired(LABEL)
    if key not in {signer.key for signer in keys.foreign_signers()}:
        raise DomainError(f"鍵 {key} で署名された、追認の必要な履歴はありません。一覧の鍵の名前を指定してください。")
    links = list(Link.objects.filter(key=key).order_by("sequence"))
    is_altered = any(link.digest != chain.digest_of(link.previous, link.content) for link in links)
    if is_altered or any(fault.what != BROKEN for fault in check(links)):
        raise DomainError(
            "署名以外にも異常があるため、追認できません。verify_history の結果を監査の担当に連絡してください。"
        )
    number = (Link.objects.filter(table=adoptions.TABLE).aggregate(last=Max("row"))["last"] or 0) + 1
    summary = f"鍵 {key} で署名された履歴{len(links):,}件を追認しました。理由：{reason.strip()}"
    # Use the column names of a history row, so that the auditor's list of changes shows the adoption like any other.
    values = {
        "id": number,
        "key": key,
        "digests": [link.digest for link in links],
        "history_date": at,
        "history_user_id": None,
        "history_change_reason": summary,
        "actor_name": SYSTEM.acting_as().name,
        "actor_department": "",
        "action": "adopt_links",
        "action_label": LABEL,
    }
    chain.append(connection, [(adoptions.TABLE, number, chain.content_of(adoptions.TABLE, number, values))])
    for user in holders([Role.AUDITOR, Role.OFFICE], timezone.localdate(at)):
        tell(user, mailable(summary, in_mail=f"履歴{len(links):,}件が追認されました。"), reverse("trail_check_list"))
    return len(links)
