"""The one record of what was told: an incident's facts as they stood at a paper, a call or an exemption."""

from django.db import models

from incidents.models.accounts import AccountVersion
from incidents.models.incidents import Incident
from incidents.models.statements import Statement
from incidents.models.tellings import Telling
from nerima_core.history.models import TrackedModel


class FactRecord(TrackedModel):
    """It belongs to a paper, a telling or a decision not to notify. A joint release has one for each incident.

    The primary key gives the order of these within one day.
    """

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="fact_records", verbose_name="事故")
    statement = models.ForeignKey(
        Statement, models.PROTECT, null=True, blank=True, related_name="fact_records", verbose_name="書類"
    )
    telling = models.OneToOneField(
        Telling, models.PROTECT, null=True, blank=True, related_name="fact_record", verbose_name="報告・通知先"
    )
    # What outsiders were told. Null counts as the empty account.
    account_version = models.ForeignKey(
        AccountVersion, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="対外説明"
    )
    # The fields of incidents.duties.reported_facts.Exemption, but for its facts.
    exemption = models.JSONField("通知しない判断", null=True, blank=True, editable=False)
    # The fields of incidents.duties.coverage.Coverage, which the law's duties read.
    coverage = models.JSONField("通知・報告の範囲", editable=False)
    # By name, as incidents.follow_up_notices.snapshots.snapshot_of gives them.
    facts = models.JSONField("伝えた内容", editable=False)
    # Only earlier releases wrote it.
    settled_cause = models.JSONField("再通知の確認が不要な原因", null=True, blank=True, editable=False)
    is_converted = models.BooleanField("以前の版の履歴から作成", default=False, editable=False)

    class Meta:
        verbose_name = "伝えた内容の記録"
        verbose_name_plural = "伝えた内容の記録"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="factrecord_once_a_paper",
                fields=["statement", "incident"],
                violation_error_message="この書類の内容は、記録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return str(self._meta.verbose_name)
