"""横展開: a notice to all departments, schools or partners, whether the same happened with them, and their answers."""

from collections.abc import Iterable
from typing import Self

from django.db import models
from django.db.models import Case, F, Q, When
from django.urls import reverse

from incidents.models.choices import IncidentStatus
from incidents.models.incidents import Incident
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.wareki import format_date
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models import Partner
from registry.records.models.proposals import ShownState


class SpreadStatus(models.TextChoices):
    """横展開の状態."""

    OPEN = "open", "回答待ち"
    CLOSED = "closed", "締切済"


class Spread(TrackedModel):
    """横展開の照会: what others are told of a case and asked to look for; no name of a person or a school."""

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="spreads", verbose_name="事故")
    title = models.CharField("件名", max_length=200)
    text = models.TextField("本文", validators=[long_text])
    status = models.CharField("状態", max_length=8, choices=SpreadStatus, default=SpreadStatus.OPEN)
    opened_on = models.DateField("照会日")
    due_on = models.DateField("回答期限")
    closed_on = models.DateField("締切日", null=True, blank=True)
    token = models.UUIDField("送信票", unique=True, editable=False)

    class Meta:
        verbose_name = "横展開の照会"
        verbose_name_plural = "横展開の照会"
        ordering = ["-opened_on", "-pk"]
        constraints = [
            models.CheckConstraint(
                name="spread_due_after_opening",
                condition=Q(due_on__gte=F("opened_on")),
                violation_error_message="回答期限は、照会日より前にはできません。",
            ),
            models.CheckConstraint(
                name="spread_closed_has_day",
                condition=Q(status="open", closed_on__isnull=True)
                | Q(status="closed", closed_on__isnull=False, closed_on__gte=F("opened_on")),
                violation_error_message="締め切った照会には、照会日以後の締切日が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def outside_name(self) -> str:
        """In mail and calendar files, without its title."""
        return f"{format_date(self.opened_on)}の照会"

    def get_absolute_url(self) -> str:
        """The inquiry's own page."""
        return reverse("view_spread", args=[self.incident_id, self.pk])

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it."""
        return ShownState("waiting" if self.status == SpreadStatus.OPEN else "ended", self.get_status_display())


class SpreadReply(models.TextChoices):
    """同様の事態の有無."""

    NONE = "none", "なし"
    FOUND = "found", "あり"


# Before the answer, while one can come and after the closing.
UNANSWERED = {SpreadStatus.OPEN: "未回答", SpreadStatus.CLOSED: "未回答のまま締切"}


class SpreadAnswerQuerySet(TrackedQuerySet):
    """Reads of the answers."""

    def waiting(self) -> Self:
        """まだ回答のないもの of inquiries that are open."""
        return self.filter(reply="", spread__status=SpreadStatus.OPEN)

    def open_first(self) -> Self:
        """未回答, then あり, then なし; each in the order in which they were asked."""
        place = Case(When(reply="", then=0), When(reply=SpreadReply.FOUND, then=1), default=2)
        return self.order_by(place, "position", "pk")


class SpreadAnswer(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """横展開の回答: one department, school or partner; its name stays as it was asked."""

    STATUS_PATH = "spread__status"

    spread = models.ForeignKey(Spread, models.PROTECT, related_name="answers", verbose_name="横展開の照会")
    # The department that answers on its own page; null: a school or a partner, whose answer the office enters.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="spread_answers", verbose_name="課"
    )
    partner = models.ForeignKey(
        Partner, models.PROTECT, null=True, blank=True, related_name="spread_answers", verbose_name="相手方"
    )
    name = models.CharField("照会した先", max_length=200)
    reply = models.CharField("同様の事態", max_length=8, choices=SpreadReply, blank=True)
    note = models.TextField("確認内容", blank=True, validators=[reason_text])
    answered_on = models.DateField("回答日", null=True, blank=True)
    # The case that was found in this way.
    found = models.ForeignKey(
        Incident, models.PROTECT, null=True, blank=True, related_name="found_by", verbose_name="見つかった事故"
    )
    reminded_on = models.DateField("督促日", null=True, blank=True)
    position = models.PositiveSmallIntegerField("順", default=0)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = SpreadAnswerQuerySet.as_manager()

    class Meta:
        verbose_name = "横展開の回答"
        verbose_name_plural = "横展開の回答"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="spreadanswer_once",
                fields=["spread", "name"],
                violation_error_message="この照会先は、登録済みです。",
            ),
            models.CheckConstraint(
                name="spreadanswer_reply_has_day",
                condition=Q(reply="", answered_on__isnull=True) | ~Q(reply="") & Q(answered_on__isnull=False),
                violation_error_message="回答には、回答日が必要です。",
            ),
            models.CheckConstraint(
                name="spreadanswer_found_has_note",
                condition=~Q(reply="found") | ~Q(note=""),
                violation_error_message="「あり」には、確認内容が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.name}の回答"

    @property
    def outside_name(self) -> str:
        """That of its inquiry."""
        return self.spread.outside_name

    @property
    def shown_state(self) -> ShownState:
        """The answer as pages show it."""
        if not self.reply:
            return ShownState("waiting", UNANSWERED[SpreadStatus(self.spread.status)])
        return ShownState(self.reply, self.get_reply_display())

    @property
    def has_case(self) -> bool:
        """Whether a case was reported from this answer, and stands."""
        return self.found is not None and self.found.status != IncidentStatus.CANCELLED

    @classmethod
    def addressed_to(cls, departments: Iterable[int]) -> Q:
        """The departments that were asked."""
        return Q(department__in=departments)
