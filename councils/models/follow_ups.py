"""要対応事項: what a member asked for or an official promised, until the council has been told what became of it."""

from collections.abc import Iterable

from django.db import models
from django.db.models import Q

from councils.models.agenda import AgendaItem
from councils.models.meetings import Meeting
from councils.models.minutes import Utterance
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import reason_text
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models.proposals import ShownState


class FollowUpKind(models.TextChoices):
    """要対応事項の種類."""

    REQUEST = "request", "委員の要望"
    PROMISE = "promise", localize_lazy("区側の約束")
    QUESTION = "question", "未回答の質問"
    CONDITION = "condition", "答申の条件・意見"


class FollowUpStatus(models.TextChoices):
    """要対応事項の状態."""

    OPEN = "open", "未対応"
    ANSWERED = "answered", "回答済"
    REPORTED = "reported", "審議会へ報告済"
    DROPPED = "dropped", "対応不要"


# How pages show a state.
_LOOKS = {
    FollowUpStatus.OPEN: "waiting",
    FollowUpStatus.ANSWERED: "accepted",
    FollowUpStatus.REPORTED: "reported",
    FollowUpStatus.DROPPED: "withdrawn",
}


class FollowUp(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """要対応事項: who owes an answer until when, the answer, and the meeting that was told."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="follow_ups", verbose_name="提起された会議")
    item = models.ForeignKey(
        AgendaItem, models.PROTECT, null=True, blank=True, related_name="follow_ups", verbose_name="議題"
    )
    utterance = models.ForeignKey(
        Utterance, models.PROTECT, null=True, blank=True, related_name="follow_ups", verbose_name="発言"
    )
    kind = models.CharField("種類", max_length=12, choices=FollowUpKind)
    # The words that were said, as a passage of the utterance, and what is to be done in the office's words.
    passage = models.TextField("発言の箇所", blank=True, validators=[reason_text])
    task = models.TextField("内容", validators=[reason_text])
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="follow_ups", verbose_name="所管課"
    )
    due_on = models.DateField("期限", null=True, blank=True)
    status = models.CharField("状態", max_length=12, choices=FollowUpStatus, default=FollowUpStatus.OPEN)
    answer = models.TextField("回答", blank=True, validators=[reason_text])
    answered_on = models.DateField("回答日", null=True, blank=True)
    reported_at = models.ForeignKey(
        Meeting, models.PROTECT, null=True, blank=True, related_name="reported_follow_ups", verbose_name="報告した会議"
    )
    drop_reason = models.TextField("対応不要の理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("備考", max_length=300, blank=True)

    class Meta:
        verbose_name = "要対応事項"
        verbose_name_plural = "要対応事項"
        ordering = ["-meeting__held_on", "pk"]
        indexes = [models.Index(name="followup_open", fields=["status", "due_on"])]
        constraints = [
            models.CheckConstraint(
                name="followup_answered_has_answer",
                condition=~Q(status__in=["answered", "reported"]) | ~Q(answer="") & Q(answered_on__isnull=False),
                violation_error_message="回答済には、回答とその日が必要です。",
            ),
            models.CheckConstraint(
                name="followup_reported_has_meeting",
                condition=~Q(status="reported") | Q(reported_at__isnull=False),
                violation_error_message="報告済には、報告した会議が必要です。",
            ),
            models.CheckConstraint(
                name="followup_dropped_has_reason",
                condition=~Q(status="dropped") | ~Q(drop_reason=""),
                violation_error_message="対応不要とする場合は、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.task

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it."""
        return ShownState(_LOOKS[FollowUpStatus(self.status)], self.get_status_display())

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """Match those that arose from what `departments` may read. An utterance may have moved to another item."""
        readable = AgendaItem.objects.filter(AgendaItem.owned_by(departments) | AgendaItem.shared_with(departments))
        by_own_item = Q(item__in=readable) | Q(item=None, meeting__is_public=True)
        return Q(utterance__item__in=readable) | (Q(utterance__item=None) & by_own_item)
