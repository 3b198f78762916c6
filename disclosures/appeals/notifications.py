"""The departments that were asked about a request hear of its appeals."""

from django.utils import timezone

from disclosures.models import Appeal
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from registry.records.surveys.services.campaigns import tell_department


def notify_departments(appeal: Appeal, words: str, actor: Actor) -> None:
    """By the request's number alone. The notice leads to the department's own page, which has the parts in force."""
    for referral in appeal.case.referrals.standing().select_related("department"):
        tell_department(referral, mailable(f"開示等請求（{appeal.case.number}）{words}"), timezone.localdate(), actor)
