"""The model that records an incident's facts as they were at a document, a call or a decision not to notify."""

from django.db import models

from incidents.models.accounts import AccountVersion
from incidents.models.incidents import Incident
from incidents.models.statements import Statement
from incidents.models.tellings import Telling
from nerima_core.history.models import TrackedModel


class FactRecord(TrackedModel):
    """A snapshot of an incident's facts at the time of one document, contact or decision not to notify.

    A joint press release has one for each incident. The primary key orders records within a day.
    """

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="fact_records", verbose_name="事故")
    statement = models.ForeignKey(
        Statement, models.PROTECT, null=True, blank=True, related_name="fact_records", verbose_name="書類"
    )
    telling = models.OneToOneField(
        Telling, models.PROTECT, null=True, blank=True, related_name="fact_record", verbose_name="報告・通知先"
    )
    # The public explanation that outsiders were given. Null counts as an empty explanation.
    account_version = models.ForeignKey(
        AccountVersion, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="対外説明"
    )
    # The decision's fields of incidents.duties.reported_facts.Exemption, without the facts that it covered.
    exemption = models.JSONField("通知しない判断", null=True, blank=True, editable=False)
    # The fields of incidents.duties.coverage.Coverage, from which the legal duties are evaluated.
    coverage = models.JSONField("通知・報告の範囲", editable=False)
    # The facts by name, as incidents.follow_up_notices.snapshots.snapshot_of returns them.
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
