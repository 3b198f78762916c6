"""報告・通知先: committees, persons concerned, police, the state; by whom, how, when, and what they were asked."""

from datetime import date
from typing import Self

from django.db import models

from incidents.models.choices import ActorKind
from incidents.models.incidents import Incident
from nerima_core.common.fields import PartialDateField
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import reason_text
from nerima_core.files.models import StoredFile
from nerima_core.history.models import TrackedModel
from nerima_core.history.soft_delete import InUseQuerySet

# Who can have made a contact. 区直営 is a word for who runs a service, not for who called.
MAKERS = dict(ActorKind.choices) | {ActorKind.WARD.value: localize_lazy("区")}


class Audience(models.TextChoices):
    """知らせた相手."""

    ASSEMBLY = "assembly", "議会の委員会"
    EDUCATION_BOARD = "education_board", "教育委員会"
    EXECUTIVE_MEETING = "executive_meeting", "庁議"
    COUNCIL = "council", "審議会"
    PERSONS = "persons", "本人"
    POLICE = "police", "警察"
    STATE = "state", "国"
    PRESS = "press", "報道機関"
    OTHER = "other", "その他"


class Means(models.TextChoices):
    """知らせた方法."""

    LETTER = "letter", "文書"
    VISIT = "visit", "訪問"
    PHONE = "phone", "電話"
    MAIL = "mail", "電子メール"
    MEETING = "meeting", "会議での報告"
    WEB = "web", "ホームページ"
    FORM = "form", "報告フォーム"
    OTHER = "other", "その他"


class Reach(models.TextChoices):
    """本人通知の区分: to which group of the persons a notice went, or that it did not arrive."""

    OWED = "owed", "未通知の本人"
    ADDED = "added", "追加の内容が未通知の本人"
    RETURNED = "returned", "不達だった本人"
    TOLD = "told", "通知済みの本人"
    UNDELIVERED = "undelivered", "不達（返戻など）"


WRITTEN_TO_BEFORE = (Reach.ADDED, Reach.RETURNED, Reach.TOLD)


class ReportKind(models.TextChoices):
    """Which of the law's two reports the Commission was sent."""

    PROMPT = "prompt", "速報"
    FINAL = "final", "確報"


class TellingQuerySet(InUseQuerySet):
    """Reads of who was told."""

    def as_of(self, day: date) -> Self:
        """基準日: who had been told by `day`."""
        return self.in_use().filter(told_on__start__lte=day.isoformat()).exclude(told_on__start="")


class Telling(TrackedModel):
    """知らせ: one body or all persons concerned, told once; the letter that went out is kept as it was."""

    SHOWN_AT_CREATION = ("audience", "name", "told_on", "made_by", "persons", "reach")

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="tellings", verbose_name="事故")
    audience = models.CharField("相手", max_length=20, choices=Audience)
    name = models.CharField("相手の名称", max_length=80, blank=True, help_text="例：文教委員会、臨時校長会")
    # Null: nobody was asked, as in an import.
    is_commission = models.BooleanField("個人情報保護委員会", null=True, blank=True)
    report_kind = models.CharField("報告の種別", max_length=12, choices=ReportKind, blank=True, default="")
    told_on = PartialDateField("報告・通知日")
    by_whom = models.CharField(
        "実施者", max_length=80, blank=True, help_text="職名か課名。氏名は入力しないでください。"
    )
    # Asked where a contractor is involved. Empty: nobody has said.
    made_by = models.CharField("実施主体", max_length=16, choices=MAKERS, blank=True, default="")
    means = models.CharField("方法", max_length=12, choices=Means, blank=True)
    persons = models.PositiveIntegerField("人数", null=True, blank=True)
    # Empty: it counts nobody. The line of an issued notice is empty too, unless it corrects that paper's number.
    reach = models.CharField("本人通知の区分", max_length=12, choices=Reach, blank=True, default="")
    asked = models.TextField("依頼事項", blank=True, validators=[reason_text])
    note = models.TextField("内容", blank=True, validators=[reason_text])
    # The office's wording from before there were accounts, which is offered for one. Worded and empty: left out.
    public_text = models.TextField("対外的な文", blank=True, default="", validators=[reason_text])
    is_worded = models.BooleanField("対外的な文を確認済み", default=False, editable=False)
    letter = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="送付文書"
    )
    is_removed = models.BooleanField("取消し", default=False)

    objects = TellingQuerySet.as_manager()

    class Meta:
        verbose_name = "報告・通知先"
        verbose_name_plural = "報告・通知先"
        ordering = ["told_on", "pk"]

    def __str__(self) -> str:
        return f"{self.name or self.get_audience_display()}（{self.told_on.text}）"
