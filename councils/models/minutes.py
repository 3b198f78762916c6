"""会議要録: the edited verbatim record of a meeting (domain §6.8)."""

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from councils.models.agenda import AgendaItem
from councils.models.meetings import Meeting
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel

HEADINGS = ("title", "when", "place", "members", "ward_side", "observers")
_UNKNOWN = "記録なし"


class MinutesStatus(models.TextChoices):
    """会議要録の状態."""

    DRAFT = "draft", "案"
    CHECKING = "checking", "確認中"
    SETTLED = "settled", "確定"
    PUBLISHED = "published", "公開"


class LineKind(models.TextChoices):
    """The lines of minutes that are printed from the meeting's record. What a person entered has no kind."""

    HEADING = "heading", "議題"
    EXPLANATION = "explanation", "説明"
    RESULT = "result", "結果"


class Minutes(CountedSaves, TrackedModel, HasPage):
    """会議要録: 日時, 場所, 出席者, 傍聴人, 議事 as printed, and the utterances.

    The five headings are filled from the meeting when the 要録 is begun, and then are texts of their own: what is
    printed is what was agreed on, even where it holds a slip.
    """

    TRAIL_PARTS = ("utterances",)

    meeting = models.OneToOneField(Meeting, models.PROTECT, related_name="minutes", verbose_name="会議")
    status = models.CharField("状態", max_length=12, choices=MinutesStatus, default=MinutesStatus.DRAFT)
    title = models.CharField("標題", max_length=200)
    when = models.CharField("日時", max_length=120, blank=True)
    place = models.CharField("場所", max_length=200, blank=True)
    members = models.TextField("出席者（委員）", blank=True, validators=[long_text])
    ward_side = models.TextField(localize_lazy("出席者（区側）"), blank=True, validators=[long_text])
    observers = models.CharField("傍聴人", max_length=60, blank=True)
    settled_on = models.DateField("確定日", null=True, blank=True)
    published_on = models.DateField("公開日", null=True, blank=True)
    return_reason = models.TextField("差戻しの理由", blank=True, validators=[reason_text])
    # The file that an existing 要録 was read from.
    imported_from = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="取り込んだファイル"
    )
    # Imported minutes, and those begun before release 0.8.0, are only what stands in their rows.
    follows_record = models.BooleanField("会議の記録の記載", default=False, editable=False)
    # What was published before release 1.1.0 keeps the titles and presenters of its closed items.
    names_closed_items = models.BooleanField("非公開の議題名の掲載", default=False, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("備考", max_length=300, blank=True)

    class Meta:
        verbose_name = "会議要録"
        verbose_name_plural = "会議要録"
        ordering = ["-meeting__held_on", "-pk"]
        constraints = [
            models.CheckConstraint(
                name="minutes_settled_has_day",
                condition=~Q(status__in=["settled", "published"]) | Q(settled_on__isnull=False),
                violation_error_message="確定した会議要録には、確定日が必要です。",
            ),
            models.CheckConstraint(
                name="minutes_published_has_day",
                condition=~Q(status="published") | Q(published_on__isnull=False),
                violation_error_message="公開した会議要録には、公開日が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def is_being_corrected(self) -> bool:
        """Whether this is the draft of a correction, while the former edition is online (councils.minutes.editions)."""
        return self.published_on is not None and self.status != MinutesStatus.PUBLISHED

    @property
    def lacks_observers(self) -> bool:
        """Whether nobody has said how many observers came to a meeting that could have some."""
        return self.follows_record and not self.observers and self.meeting.is_public and not self.meeting.is_written

    @property
    def printed_observers(self) -> str:
        """傍聴人 as printed. Imported minutes and those of earlier releases keep an empty heading."""
        if self.observers or not self.follows_record:
            return self.observers
        return _UNKNOWN if self.lacks_observers else "なし"

    @property
    def printed_place(self) -> str:
        """場所 as printed, in the same way."""
        return self.place or (_UNKNOWN if self.follows_record else "")

    @property
    def has_speech(self) -> bool:
        """Whether they hold more than the lines of the meeting's record."""
        return self.utterances.filter(is_removed=False, kind="").exists()

    @property
    def status_words(self) -> str:
        """「案」, or 「案（訂正中）」."""
        return self.get_status_display() + ("（訂正中）" if self.is_being_corrected else "")


class Utterance(CountedSaves, TrackedModel):
    """発言: a speaker's label 「（副会長）」 and what was said; line breaks are paragraphs, not lines of the paper."""

    STATUS_PATH = "minutes__status"

    minutes = models.ForeignKey(Minutes, models.PROTECT, related_name="utterances", verbose_name="会議要録")
    position = models.PositiveIntegerField("順")
    kind = models.CharField("行の種類", max_length=12, choices=LineKind, blank=True, default="", editable=False)
    # Members stand only as （委員）, officials by title (domain §1.12). A heading or a result has no speaker.
    speaker = models.CharField("発言者", max_length=60, blank=True)
    text = models.TextField("発言", validators=[long_text])
    item = models.ForeignKey(
        AgendaItem, models.PROTECT, null=True, blank=True, related_name="utterances", verbose_name="議題"
    )
    # A slip of the tongue or of the pen that stays as it is (平成25年12月27日 for 24年): what is known about it.
    remark = models.CharField("注記（印刷しない）", max_length=300, blank=True)
    is_removed = models.BooleanField("削除", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", null=True, unique=True, editable=False)  # null in new rows

    class Meta:
        verbose_name = "発言"
        verbose_name_plural = "発言"
        ordering = ["position", "pk"]
        indexes = [models.Index(name="utterance_in_order", fields=["minutes", "position"])]

    def __str__(self) -> str:
        return f"（{self.speaker or self.get_kind_display()}）"

    @property
    def trail_subject(self) -> str:
        return f"{super().trail_subject}{self}"

    def clean(self) -> None:
        """Raise ValidationError for speech without a speaker."""
        if not self.kind and not self.speaker:
            raise ValidationError({"speaker": "発言者を入力してください。"})
