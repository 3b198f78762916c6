"""通知書等: what the ward sends about a request; kept word for word as it went out, encrypted."""

from django.db import models
from django.db.models import Q
from django.urls import reverse

from disclosures.models.afterwards import Appeal, AppealParty, RecipientNotice, ThirdParty
from disclosures.models.handling import Outcome, RequestCorrection
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.dispatches.papers import Dispatched, PaperQuerySet, PaperStatus
from nerima_core.history.immutable_rows import FrozenOnceIssued
from nerima_core.history.locking import CountedSaves
from nerima_core.history.sealed import SealedField
from nerima_core.organization.models import Department


class LetterKind(models.TextChoices):
    """通知書等の種類; each is a layout of its own (fixtures/layouts/)."""

    DECISION = "decision", "決定通知書"
    EXTENSION = "extension", "決定期間延長通知書"
    MASS = "mass", "期限の特例の通知書"
    CORRECTION = "correction", "補正を求める通知"
    THIRD_PARTY = "third-party", "第三者への意見照会書"
    THIRD_PARTY_TOLD = "third-party-told", "開示決定をした旨の通知書"
    CONSULTATION = "consultation", "審査会への諮問書"
    TRANSFER = "transfer", "移送書"
    CONSULTATION_TOLD = "consultation-told", "諮問をした旨の通知書"
    RULING = "ruling", "裁決書"
    RULING_TOLD = "ruling-told", "裁決により開示する旨の通知書"
    ORDER = "order", "補正命令書"
    DEFENCE = "defence", "弁明書"
    CONCLUSION = "conclusion", "審理手続の終結の通知書"
    CHANGE_TOLD = "change-told", "決定の取消し等の通知書"
    STAY = "stay", "執行停止の通知書"
    STAY_ENDED = "stay-ended", "執行停止の終了の通知書"
    CONSULTATION_DROPPED = "consultation-dropped", "諮問の取下書"
    OWN = "own", "その他の通知書"


class Letter(Dispatched, CountedSaves, AboutRequest, FrozenOnceIssued):
    """通知書等: one sheet about a request; `words` are the texts of its sections, which nothing changes once issued."""

    PAPER_KIND = "letter"

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="letters", verbose_name="開示等請求")
    kind = models.CharField("種類", max_length=20, choices=LetterKind)
    # What it is about, as far as it is one row of the request.
    outcome = models.ForeignKey(
        Outcome, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="処理の結果"
    )
    correction = models.ForeignKey(
        RequestCorrection, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="補正"
    )
    third_party = models.ForeignKey(
        ThirdParty, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="第三者"
    )
    appeal = models.ForeignKey(
        Appeal, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="審査請求"
    )
    party = models.ForeignKey(
        AppealParty, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="審査請求の関係人"
    )
    recipient = models.ForeignKey(
        RecipientNotice, models.PROTECT, null=True, blank=True, related_name="letters", verbose_name="提供先"
    )
    # Null: the municipality's head, where no department was asked.
    organ = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="発信する実施機関"
    )
    # Of the notice of an extension: how many had been notified before it.
    extension_round = models.PositiveSmallIntegerField("先に通知した延長の回数", default=0)
    # Of a letter that the office added itself.
    layout_code = models.SlugField("様式", max_length=60, blank=True)
    status = models.CharField("状態", max_length=8, choices=PaperStatus, default=PaperStatus.DRAFT)
    number = models.CharField("文書番号", max_length=40, blank=True)
    paper_day = models.DateField("書類の日付")
    # JSON: all that the sheet says (disclosures.letters.drafting), the addressee with name and address among it.
    words = SealedField("文面", longest=60_000)
    issued_on = models.DateField("発出した日", null=True, blank=True, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = PaperQuerySet.as_manager()

    class Meta:
        verbose_name = "通知書等"
        verbose_name_plural = "通知書等"
        ordering = ["paper_day", "pk"]
        constraints = [
            models.CheckConstraint(
                name="letter_issued_has_day",
                condition=Q(status="issued", issued_on__isnull=False) | ~Q(status="issued") & Q(issued_on=None),
                violation_error_message="発出した書類には、発出した日が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}　{self.get_kind_display()}"

    @property
    def is_to_third_party(self) -> bool:
        """Whether its reader must not learn who made the request."""
        return self.third_party_id is not None or (self.party is not None and not self.party.is_requester)

    @property
    def follows_ruling(self) -> bool:
        """Whether it tells the decision that takes the place of one that a 裁決 overturned."""
        return self.kind == LetterKind.DECISION and self.appeal_id is not None

    @property
    def tells_draft_ruling(self) -> bool:
        """Whether it is the 裁決書 whose 決裁 makes the 裁決."""
        return self.kind == LetterKind.RULING and self.appeal is not None and bool(self.appeal.draft_ruling)

    @property
    def is_resent_as_issued(self) -> bool:
        """A 謄本 must equal its original, so after a return the same paper leaves again, under a new cover."""
        return bool(self.kind == LetterKind.RULING)

    def get_absolute_url(self) -> str:
        """The letter's own page."""
        return reverse("view_letter", args=[self.case_id, self.pk])
