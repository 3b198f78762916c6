"""Models for the consultation letter (諮問書), the council's opinion (答申書) and the opinion's publication."""

from collections.abc import Iterable
from typing import ClassVar, Self
from uuid import uuid4

from django.db import models
from django.db.models import Q

from councils.models.agenda import AgendaItem, Consultation
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import long_text, reason_text
from nerima_core.dispatches.models import IN_FORCE
from nerima_core.dispatches.papers import Dispatched, PaperQuerySet, PaperStatus
from nerima_core.files.models import StoredFile
from nerima_core.history.immutable_rows import FrozenOnceIssued
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department


class LetterKind(models.TextChoices):
    CONSULTATION = "consultation", "諮問書"
    OPINION = "opinion", "答申書"


class CouncilLetterQuerySet(PaperQuerySet):
    def in_force(self) -> Self:
        """Filter to the letters that are issued, and neither replaced nor cancelled."""
        return self.filter(pk__in=self._dispatches().filter(status__in=IN_FORCE).values("row"))

    def current(self) -> Self:
        """Filter to the draft letters and the letters in force."""
        return self.in_force() | self.filter(status=PaperStatus.DRAFT)


class CouncilLetter(Dispatched, CountedSaves, FrozenOnceIssued, HasPage):
    """A consultation letter (諮問書) or opinion (答申書), with its own texts or an uploaded PDF.

    It belongs to a consultation (諮問), which may span several meetings.
    """

    PAPER_KIND = "council-letter"

    kind = models.CharField("種類", max_length=12, choices=LetterKind)
    consultation = models.ForeignKey(Consultation, models.PROTECT, related_name="letters", verbose_name="諮問")
    item = models.ForeignKey(AgendaItem, models.PROTECT, related_name="letters", verbose_name="議題")
    # Null means the head of the municipality.
    organ = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="諮問する実施機関"
    )
    status = models.CharField("状態", max_length=8, choices=PaperStatus, default=PaperStatus.DRAFT)
    consultation_number = models.PositiveIntegerField("諮問番号")
    # Used to detect whether the meeting's result still matches the opinion (councils.letters.queries).
    resolution = models.TextField("審議の結果", blank=True)

    document_number = models.CharField("文書番号", max_length=60, blank=True)
    paper_day = models.DateField("書類の日付")
    addressee = models.CharField("宛名", max_length=250)
    sender = models.CharField("発信者", max_length=250)
    has_seal = models.BooleanField("公印を押す", default=False)
    title = models.CharField("件名", max_length=300)
    citation = models.CharField("諮問書の日付と文書番号", max_length=100, blank=True)
    correction_note = models.CharField("訂正の文", max_length=200, blank=True)
    question = models.TextField("諮問事項", blank=True, validators=[long_text])
    conclusion = models.TextField("結論", blank=True, validators=[long_text])
    conditions = models.TextField("付された条件", blank=True, validators=[long_text])
    opinion = models.TextField("付帯意見", blank=True, default="", validators=[long_text])
    reasons = models.TextField("理由", blank=True, validators=[long_text])
    dissent = models.TextField("反対の意見", blank=True, validators=[long_text])
    ground = models.TextField("諮問の根拠", blank=True, validators=[long_text])
    presenter = models.CharField("担当課", max_length=200, blank=True)
    course = models.TextField("審議の経過", blank=True, validators=[long_text])
    upload = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="別に作成したPDF"
    )

    confirmed_on = models.DateField("会長が確認した日", null=True, blank=True)
    confirmed_by = models.CharField("確認した者", max_length=250, blank=True)
    issued_on = models.DateField("発出した日", null=True, blank=True)
    file = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="発出した書類"
    )
    drop_reason = models.TextField("取りやめた理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects: ClassVar = CouncilLetterQuerySet.as_manager()

    class Meta:
        verbose_name = "諮問書・答申書"
        verbose_name_plural = "諮問書・答申書"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="councilletter_one_draft",
                fields=["consultation", "kind"],
                condition=Q(status="draft"),
                violation_error_message="この諮問には、下書きが既にあります。その下書きを編集してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"諮問第{self.consultation_number}号の{self.get_kind_display()}"

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        return Q(item__in=AgendaItem.objects.filter(AgendaItem.owned_by(departments)))

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """Return a filter for the letters that any department may read: those of public items in public meetings."""
        return Q(item__is_public=True, item__meeting__is_public=True)

    @property
    def is_opinion(self) -> bool:
        return self.kind == LetterKind.OPINION

    @property
    def is_draft(self) -> bool:
        return self.status == PaperStatus.DRAFT

    @property
    def sheet_code(self) -> str:
        return f"council-{self.kind}"


class OpinionPublication(TrackedModel):
    """The decision to publish or withhold an opinion (答申書).

    It is a separate row because an issued letter never changes.
    """

    letter = models.OneToOneField(CouncilLetter, models.PROTECT, related_name="publication", verbose_name="答申書")
    key = models.UUIDField("公表ページの識別子", default=uuid4, unique=True, editable=False)
    published_on = models.DateField("公開した日", null=True, blank=True)
    withheld_reason = models.TextField("公開しない理由", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "答申書の公開"
        verbose_name_plural = "答申書の公開"

    def __str__(self) -> str:
        return f"{self.letter}の公開"
