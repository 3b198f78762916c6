"""Notifies the departments to which a request was referred about its appeals."""

from django.utils import timezone

from disclosures.models import Appeal
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from registry.records.surveys.services.campaigns import tell_department


def notify_departments(appeal: Appeal, words: str, actor: Actor) -> None:
    """Send `words` about the appeal to each department to which the request was referred.

    The message identifies the request by its number only. It links to the department's own page, which shows the parts
    currently withheld.
    """
    for referral in appeal.case.referrals.standing().select_related("department"):
        tell_department(referral, mailable(f"開示等請求（{appeal.case.number}）{words}"), timezone.localdate(), actor)
