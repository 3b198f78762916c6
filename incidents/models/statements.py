"""書類: what goes out about a case — press release, council report, notice, 速報, 確報 — and the table of a year."""

from datetime import date
from typing import Any, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse

from incidents.models.accounts import AccountVersion
from incidents.models.choices import IncidentStatus
from incidents.models.departments import IncidentDepartment
from incidents.models.incidents import Incident
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import Law
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import Dispatched, PaperQuerySet, PaperStatus
from nerima_core.files.models import StoredFile
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import IssuedIsFrozen
from nerima_core.history.immutable_rows import FrozenOnceIssued
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.optional_encryption import SealableCharField, SealableRow, SealableTextField
from nerima_core.printing.letterhead import SEALS
from registry.disposal.models import DisposalItem, ItemStatus

DISPOSAL_KIND = "incident"  # what a 廃棄予定一覧 calls them
WORDING_EDITION = 4  # a release that rewords the drafts adds one
NOT_STATED = "（記載なし）"
UNKNOWN_YET = "調査中"
_OPEN_ITEM = "未判明"
# The keys of a later paper's two sections: the changed values, and the office's own words.
CHANGES = "changes"
OWN_WORDS = "own_words"
SEQUEL_MARK = "（続報）"  # in the title of a later paper
PROMPT_MARK = "（速報）"


class StatementKind(models.TextChoices):
    """書類の種類; the values are the codes of the sheets."""

    PRESS_RELEASE = "press-release", "プレスリリース"
    COUNCIL_REPORT = "incident-report", "審議会への報告"
    NOTICE = "incident-notice", "本人への通知"
    PROMPT = "leak-report-prompt", "漏えい等報告（速報）"
    FINAL = "leak-report-final", "漏えい等報告（確報）"


LEAK_REPORTS = (StatementKind.PROMPT, StatementKind.FINAL)
DUTY_PAPERS = (*LEAK_REPORTS, StatementKind.NOTICE)


def disposed_incidents() -> models.QuerySet:
    """The lines of the 廃棄予定一覧 whose `document`, an incident, was destroyed."""
    return DisposalItem.objects.filter(kind=DISPOSAL_KIND, status=ItemStatus.DISPOSED).order_by()


class StatementQuerySet(PaperQuerySet):
    """Reads of the sheets of cases."""

    def with_disposal(self) -> Self:
        """`is_destroyed`: whether it is a 本人への通知 after the 廃棄 of its incident, encrypted or not."""
        destroyed = Q(kind=StatementKind.NOTICE, incident__in=disposed_incidents().values("document"))
        return self.annotate(is_destroyed=models.ExpressionWrapper(destroyed, models.BooleanField()))

    def leak_reports_in(self, year: int, law: str = "") -> Self:
        """漏えい等報告 that went to the Commission in a fiscal year, under one law or any; no voluntary ones."""
        last = fiscal_year.last_day(year)
        found = self.as_of(last).filter(kind__in=LEAK_REPORTS, sending_day__gte=fiscal_year.first_day(year))
        found = found.exclude(incident__status=IncidentStatus.CANCELLED)  # it was no leak, or is counted elsewhere
        return (found.filter(law=law) if law else found).filter(is_voluntary=False)


class Statement(Dispatched, CountedSaves, SealableRow, FrozenOnceIssued):
    """事故の書類: drafted from the facts, edited, then issued; what was issued is never changed again."""

    PAPER_KIND = "statement"

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="statements", verbose_name="事故")
    kind = models.CharField("種類", max_length=20, choices=StatementKind)
    # What a paper for outsiders is made from. One of an earlier release has none.
    account_version = models.ForeignKey(
        AccountVersion, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="対外説明"
    )
    # Of a leak report: to which law's; both may be owed.
    law = models.CharField("法律", max_length=8, choices=Law, blank=True)
    is_voluntary = models.BooleanField("任意の報告", default=False, editable=False)
    # A 続報 to the Commission that is no 確報. It has the kind and the form of a 速報.
    is_interim_report = models.BooleanField("確報の前の続報", default=False, editable=False)
    # False in a paper of an earlier release, which keeps its wider line spacing.
    has_particulars = models.BooleanField("詳細の記載", default=False, editable=False)
    # Which default wording the `drafted` texts of a draft are in. The upgrade brings it to WORDING_EDITION.
    wording_edition = models.PositiveSmallIntegerField("文案の版", default=0, editable=False)
    status = models.CharField("状態", max_length=8, choices=PaperStatus, default=PaperStatus.DRAFT)
    # The day on the paper, which chooses its layout; its Dispatch has the day on which it was sent.
    paper_day = models.DateField("書類の日付")
    title = SealableCharField("件名", max_length=200)
    issuer = SealableCharField("発出者", max_length=200, blank=True, help_text="連名は「／」で区切ります。")
    # Of a paper whose layout has a letterhead.
    number = SealableCharField("文書番号", max_length=40, blank=True)
    seal = models.CharField("公印", max_length=8, choices=SEALS, blank=True)
    receipt_number = models.CharField("受付番号", max_length=40, blank=True, editable=False)
    issued_on = models.DateField("発出日", null=True, blank=True)
    # A notice's `reach` and `recipients`. Earlier releases also kept facts here, which are a FactRecord's now.
    coverage = models.JSONField("通知・報告の範囲", null=True, blank=True, editable=False)
    # Only earlier releases wrote it: by the name of a changed fact, whether a 続報 prints its row.
    change_rows = models.JSONField("続報に記載する変更", null=True, blank=True, editable=False)
    # The sheet as it went out.
    file = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="発出した書類"
    )
    drop_reason = SealableTextField("取りやめた理由", blank=True, validators=[reason_text])
    # Of a 本人への通知 (incidents.statements.notice_keys).
    key = models.ForeignKey(
        CaseKey, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="鍵"
    )
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = StatementQuerySet.as_manager()

    class Meta:
        verbose_name = "事故の書類"
        verbose_name_plural = "事故の書類"
        ordering = ["paper_day", "pk"]
        constraints = [
            models.CheckConstraint(
                name="statement_issued_has_day",
                condition=Q(status="issued", issued_on__isnull=False) | ~Q(status="issued") & Q(issued_on__isnull=True),
                violation_error_message="発出した書類には、発出日が必要です。",
            ),
            models.CheckConstraint(
                name="statement_dropped_has_reason",
                condition=~Q(status="dropped") | ~Q(drop_reason=""),
                violation_error_message="取りやめには、その理由が必要です。",
            ),
            models.CheckConstraint(
                name="statement_leak_report_has_law",
                condition=Q(kind__in=["leak-report-prompt", "leak-report-final"]) & ~Q(law="")
                | ~Q(kind__in=["leak-report-prompt", "leak-report-final"]) & Q(law=""),
                violation_error_message="漏えい等報告には、どの法律の報告かが必要です。",
            ),
        ]

    def __str__(self) -> str:
        """The trail's index keeps this in clear."""
        return self.get_kind_display() if self.key_id else self.title

    @property
    def kind_name(self) -> str:
        """What staff call it. Programs read the label of its kind."""
        label = self.get_kind_display()
        return label.replace(PROMPT_MARK, SEQUEL_MARK) if self.is_interim_report else label

    @property
    def outside_name(self) -> str:
        """In mail and file names, without its title."""
        return f"{self.kind_name}　{self.incident.outside_name}"

    def get_absolute_url(self) -> str:
        """The statement's own page."""
        return reverse("view_statement", args=[self.incident_id, self.pk])

    @property
    def shares(self) -> models.QuerySet:
        """The 所管 of all incidents that it tells of."""
        joint = Q(incident__in=self.joint.values("incident"))
        return IncidentDepartment.objects.filter(joint | Q(incident=self.incident_id))

    @property
    def sealing_key(self) -> CaseKey | None:
        """None but of a 本人への通知."""
        return self.key


class JointIncident(TrackedModel):
    """併せて発表する事故: a further incident of a press release, which belongs to the one it was drafted from."""

    statement = models.ForeignKey(Statement, models.PROTECT, related_name="joint", verbose_name="書類")
    incident = models.ForeignKey(Incident, models.PROTECT, related_name="joint_releases", verbose_name="事故")
    account_version = models.ForeignKey(
        AccountVersion, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="対外説明"
    )

    class Meta:
        verbose_name = "併せて発表する事故"
        verbose_name_plural = "併せて発表する事故"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="jointincident_once",
                fields=["statement", "incident"],
                violation_error_message="この事故は、登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return str(self.incident)


class Style(models.TextChoices):
    """書類の節の形."""

    HEAD = "head", "見出し行"  # a label and its words: と き, と こ ろ
    PROSE = "prose", "文"
    TIMELINE = "timeline", "日付の表"  # a line 「日付｜内容」 each; an empty day is that of the line before
    LIST = "list", "箇条"


class StatementSection(SealableRow):
    """書類の節: its heading and its text; `drafted` is what the facts gave when they were last taken over."""

    statement = models.ForeignKey(Statement, models.PROTECT, related_name="sections", verbose_name="書類")
    key = models.CharField("項目", max_length=24)
    heading = SealableCharField("見出し", max_length=120, blank=True)
    style = models.CharField("形式", max_length=8, choices=Style, default=Style.PROSE)
    text = SealableTextField("本文", blank=True, validators=[long_text])
    drafted = SealableTextField("下書き作成時の本文", blank=True)
    # Of an item that a 確報 leaves open. Where nobody `is_asked` about that, the words of `text` tell it.
    follow_up_on = models.DateField("追完の予定日", null=True, blank=True)
    is_asked = models.BooleanField("追完の要否を確認済み", default=False, editable=False)
    position = models.PositiveSmallIntegerField("順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "書類の項目"
        verbose_name_plural = "書類の項目"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="statementsection_once",
                fields=["statement", "key"],
                condition=Q(is_removed=False),
                violation_error_message="この項目は登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return self.heading or self.key

    def save(self, *args: Any, **kwargs: Any) -> None:
        """As its sheet; one that was taken over from paper gets its sections after itself. Raises IssuedIsFrozen."""
        sheets = Statement.objects.filter(pk=self.statement_id, status=PaperStatus.ISSUED)
        if (sheets.exclude(file=None) if self._state.adding else sheets).exists():
            raise IssuedIsFrozen(str(self))
        super().save(*args, **kwargs)

    @property
    def is_left_out(self) -> bool:
        """Unlike the items that the law numbers, these do not keep their heading without a text."""
        return self.key in ("advice", "after", CHANGES, OWN_WORDS) and not self.text.strip()

    def text_with(self, typed: str, follow_up_on: date | None) -> str:
        """Return the text to store. The tick 未判明 fills an empty item with its own word, and takes it back."""
        if follow_up_on:
            return typed or _OPEN_ITEM
        return "" if self.follow_up_on and typed == _OPEN_ITEM else typed

    @property
    def printed_text(self) -> str:
        """An open item of a 確報 says when it will be answered, and an empty one of a 速報 that it is empty."""
        if self.follow_up_on:
            gap = UNKNOWN_YET  # only an earlier release stored an open item without a text
            return f"{self.text or gap}\n（{format_date(self.follow_up_on)}までに追完する予定です。）"
        if any(map(str.isalnum, self.text)) or not self.heading or self.is_left_out:
            return self.text
        is_marked = self.statement.kind == StatementKind.PROMPT and self.statement.wording_edition > 1
        return NOT_STATED if is_marked else self.text

    @property
    def sealing_key(self) -> CaseKey | None:
        """That of its sheet."""
        return self.statement.key


class YearlyTableQuerySet(TrackedQuerySet):
    """Reads of the tables of the years."""

    def as_of(self, day: date) -> Self:
        """基準日: the tables that were published by `day`."""
        return self.filter(issued_on__lte=day)

    def of_year(self, year: int) -> YearlyTable:
        """The table of a fiscal year; one that is not saved where nobody has edited or issued it."""
        return self.filter(fiscal_year=year).first() or YearlyTable(fiscal_year=year)


class YearlyTable(CountedSaves, TrackedModel):
    """年度の表: 個人情報に係る事務処理ミス of a fiscal year, and what it said when it was issued."""

    fiscal_year = models.PositiveSmallIntegerField("年度", unique=True)
    # Numbers of the rows whose cause is written out, never as 同上.
    breaks = models.CharField(
        "原因を省略しない行", max_length=200, blank=True, help_text="原因を「同上」と省略しない行の番号。例：4,13,21"
    )
    issued_on = models.DateField("公表日", null=True, blank=True)
    note = models.CharField("注記", max_length=300, blank=True)
    # What the table said when it was issued (incidents.publication.sheets.values); null: not issued yet.
    printed = models.JSONField("公表した内容", null=True, blank=True, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = YearlyTableQuerySet.as_manager()

    class Meta:
        verbose_name = "事故の年度別一覧"
        verbose_name_plural = "事故の年度別一覧"
        ordering = ["-fiscal_year"]

    def __str__(self) -> str:
        return f"{fiscal_year.label(self.fiscal_year)}の個人情報に係る事務処理ミス"

    @property
    def break_numbers(self) -> list[int]:
        """The row numbers of `breaks`."""
        return [int(number) for number in self.breaks.split(",") if number.strip().isdecimal()]

    def clean(self) -> None:
        """Numbers in ascending order, each once (ValidationError)."""
        parts = [part.strip() for part in self.breaks.split(",") if part.strip()]
        if not all(part.isdecimal() for part in parts) or self.break_numbers != sorted({*self.break_numbers}):
            raise ValidationError({"breaks": "行の番号を、小さい順にカンマで区切ってください。例：4,13,21"})
