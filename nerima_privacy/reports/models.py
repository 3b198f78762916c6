"""運用状況の表: the report of a year, frozen once issued, and what went to and fro with the Commission."""

from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.wareki import format_date
from nerima_core.history.conflicts import Difference
from nerima_core.history.immutable_rows import FrozenOnceIssued
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models.proposals import ShownState


class ReportStatus(models.TextChoices):
    """運用状況の状態."""

    DRAFT = "draft", "発行前"
    ISSUED = "issued", "発行済"


class AnnualReportQuerySet(TrackedQuerySet):
    """Reads of the reports."""

    def of_year(self, year: int) -> AnnualReport:
        """The report of a fiscal year; one that is not saved where nobody has edited or issued it."""
        return self.filter(fiscal_year=year).first() or AnnualReport(fiscal_year=year)

    def as_of(self, day: date) -> Self:
        """基準日: the reports that had been issued by `day`."""
        return self.filter(status=ReportStatus.ISSUED, issued_on__lte=day)


class AnnualReport(CountedSaves, FrozenOnceIssued):
    """運用状況: what the ward reports of a fiscal year; what was issued is never changed again."""

    fiscal_year = models.PositiveSmallIntegerField("年度", unique=True)
    status = models.CharField("状態", max_length=8, choices=ReportStatus, default=ReportStatus.DRAFT)
    # {block: words}: only those that differ from the sheet's own (reports.texts).
    texts = models.JSONField("文", default=dict, blank=True)
    issued_on = models.DateField("発行日", null=True, blank=True)
    remark = models.TextField(
        "注記", blank=True, validators=[reason_text], help_text="検算が一致しないまま発行する場合の理由。"
    )
    # What the report said when it was issued: its sheet's values, its data, the day's wording, and how
    # the trail ended then (history.anchors); null: not issued.
    printed = models.JSONField("発行した内容", null=True, blank=True, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = AnnualReportQuerySet.as_manager()

    class Meta:
        verbose_name = "運用状況"
        verbose_name_plural = "運用状況"
        ordering = ["-fiscal_year"]
        constraints = [
            models.CheckConstraint(
                name="annualreport_issued_is_whole",
                condition=Q(status="issued", issued_on__isnull=False, printed__isnull=False)
                | Q(status="draft", issued_on__isnull=True, printed__isnull=True),
                violation_error_message="発行した運用状況には、発行日と内容が必要です。",
            )
        ]

    def __str__(self) -> str:
        return f"{fiscal_year.label(self.fiscal_year)}の運用状況"

    def get_absolute_url(self) -> str:
        """The page of the year."""
        return f"{reverse('annual_report')}?year={self.fiscal_year}"


class Erratum(TrackedModel):
    """正誤表の行: a mistake of an issued report, as it is told to everybody."""

    report = models.ForeignKey(AnnualReport, models.PROTECT, related_name="errata", verbose_name="運用状況")
    place = models.TextField("箇所", validators=[long_text])
    wrong = models.TextField("誤", blank=True, validators=[long_text])
    right = models.TextField("正", blank=True, validators=[long_text])
    note = models.TextField("説明", blank=True, validators=[reason_text])
    is_computed = models.BooleanField("記録との相違から選択", default=False)
    published_on = models.DateField("掲載日")
    withdrawn_on = models.DateField("取消日", null=True, blank=True)

    class Meta:
        verbose_name = "正誤表の行"
        verbose_name_plural = "正誤表の行"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.report}の正誤（{self.place[:40]}）"

    def get_absolute_url(self) -> str:
        """The page of its report."""
        return self.report.get_absolute_url()

    @property
    def difference(self) -> Difference:
        """As reports.corrections would say it."""
        return Difference(self.place, self.wrong, self.right)


def _figure(label: str) -> models.PositiveIntegerField:
    return models.PositiveIntegerField(label, null=True, blank=True)


class CarriedOverYear(CountedSaves, TrackedModel):
    """移行値: the totals of a fiscal year as they were counted before the move; null where the registers are asked."""

    fiscal_year = models.PositiveSmallIntegerField("年度", unique=True)
    requests = _figure("開示等請求の件数")
    requesters = _figure("開示等請求の請求者数")
    appeals = _figure("審査請求の件数")
    activities = _figure("業務の登録数")
    files = _figure("個人情報ファイルの登録数")
    published_files = _figure("公表しているファイル数")
    outsourcings = _figure("外部委託の業務数")
    out_of_purpose_persons = _figure("目的外利用の延べ人数")
    provision_persons = _figure("外部提供の延べ人数")
    linkages = _figure("電算結合の件数")
    reviews = _figure("第三者点検の件数")
    incidents = _figure("事故の件数")
    leak_reports = _figure("漏えい等報告の件数")
    source = models.CharField(
        "出典", max_length=200, blank=True, help_text="資料の名称など。運用状況の注に掲載します。"
    )
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "移行値"
        verbose_name_plural = "移行値"
        ordering = ["-fiscal_year"]

    def __str__(self) -> str:
        return f"{fiscal_year.label(self.fiscal_year)}の移行値"

    def get_absolute_url(self) -> str:
        """The report that shows them."""
        return f"{reverse('annual_report')}?year={self.fiscal_year}"


# The label of each figure by its code, in the order of the report.
CARRIED_FIGURES = {field.name: str(field.verbose_name) for field in CarriedOverYear._meta.fields if field.null}


class ReportedRegister(models.TextChoices):
    """The registers that the report counts; one with a total of its own has the code of that figure."""

    REQUESTS = "requests", "開示等請求"
    ACTIVITIES = "activities", "業務登録"
    FILES = "files", "個人情報ファイル"
    OUTSOURCINGS = "outsourcings", "外部委託"
    USES = "out_of_purpose_uses", "目的外利用"
    PROVISIONS = "provisions", "外部提供"
    LINKAGES = "linkages", "電算結合"
    REVIEWS = "reviews", "第三者点検"
    INCIDENTS = "incidents", "事故"


class RegisterCompletion(TrackedModel):
    """台帳の登録完了: the office declares that a register lacks nothing from a fiscal year on."""

    register = models.CharField("台帳", max_length=24, choices=ReportedRegister, unique=True)
    from_year = models.PositiveSmallIntegerField("登録が完了している最初の年度", null=True, blank=True)
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "台帳の登録完了"
        verbose_name_plural = "台帳の登録完了"

    def __str__(self) -> str:
        return f"{self.get_register_display()}の登録完了"


class PresumedCompletion(models.Model):
    """A register that was in use before completion could be declared: its counts stay facts until the office decides.

    Written by a migration, which has no actor for the trail, and for the demo wards.
    """

    register = models.CharField("台帳", max_length=24, choices=ReportedRegister, unique=True)

    class Meta:
        verbose_name = "登録完了とみなす台帳"
        verbose_name_plural = "登録完了とみなす台帳"

    def __str__(self) -> str:
        return self.get_register_display()


class MatterKind(models.TextChoices):
    """個人情報保護委員会対応の種類 (domain §3.1, §3.7)."""

    ORDINANCE = "ordinance", "条例の届出"
    QUESTION = "question", "照会・助言"
    MATERIALS = "materials", "資料の提出の求め"
    VISIT = "visit", "実地調査・立入検査"
    GUIDANCE = "guidance", "指導"
    RECOMMENDATION = "recommendation", "勧告"
    INQUIRY = "inquiry", "施行状況の調査"
    MY_NUMBER = "my_number", "特定個人情報の取扱いの報告"
    OTHER = "other", "その他"


class MatterQuerySet(TrackedQuerySet):
    """Reads of the correspondence."""

    def waiting(self) -> Self:
        """回答待ち: what the ward still has to answer."""
        return self.filter(needs_answer=True, answered_on__isnull=True)

    def by_urgency(self) -> Self:
        """What has to be answered first, the nearest day on top; then the rest, the newest first."""
        place = models.Case(models.When(needs_answer=True, answered_on=None, then=0), default=1)
        due = models.Case(models.When(needs_answer=True, answered_on=None, then=F("due_on")))
        return self.alias(place=place, due=due).order_by("place", F("due").asc(nulls_last=True), "-received_on", "-pk")


class CommissionMatter(CountedSaves, TrackedModel, HasPage):
    """個人情報保護委員会対応: what came from it or is owed to it, by when, and what the ward answered."""

    kind = models.CharField("種類", max_length=16, choices=MatterKind)
    subject = models.CharField("件名", max_length=200)
    text = models.TextField("内容", blank=True, validators=[long_text])
    number = models.CharField("文書番号", max_length=60, blank=True)
    received_on = models.DateField(
        "受けた日", help_text=localize_lazy("区から届け出るときは、届け出ることになった日。")
    )
    needs_answer = models.BooleanField("回答・提出が必要", default=True)
    due_on = models.DateField("期限", null=True, blank=True)
    answered_on = models.DateField("回答・提出した日", null=True, blank=True)
    answer = models.TextField("回答の内容", blank=True, validators=[long_text])
    # Of a visit: its day and its grounds.
    visited_on = models.DateField("調査の実施日", null=True, blank=True)
    is_survey = models.BooleanField("実地調査（法第156条）", default=False)
    is_inspection = models.BooleanField("立入検査（番号法第35条第1項）", default=False)
    token = models.UUIDField("送信票", unique=True, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = MatterQuerySet.as_manager()

    class Meta:
        verbose_name = "個人情報保護委員会対応"
        verbose_name_plural = "個人情報保護委員会対応"
        constraints = [
            models.CheckConstraint(
                name="commissionmatter_due_after_receipt",
                condition=Q(due_on=None) | Q(due_on__gte=F("received_on")),
                violation_error_message="期限は、受けた日より前にはできません。",
            ),
            models.CheckConstraint(
                name="commissionmatter_answered_after_receipt",
                condition=Q(answered_on=None) | Q(answered_on__gte=F("received_on")),
                violation_error_message="回答・提出した日は、受けた日より前にはできません。",
            ),
            models.CheckConstraint(
                name="commissionmatter_answer_has_words",
                condition=Q(answered_on=None) | ~Q(answer=""),
                violation_error_message="回答・提出した日には、回答の内容も入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return self.subject

    @property
    def outside_name(self) -> str:
        """In mail and calendar files: its subject may tell of an incident or a person."""
        return f"{self.get_kind_display()}（{self.number or format_date(self.received_on)}）"

    def clean(self) -> None:
        """A visit with findings stays a visit, and none is held before it was announced (ValidationError)."""
        if self.pk and not self.is_visit and self.findings.filter(is_removed=False).exists():
            raise ValidationError(
                {"kind": "指摘事項があるため、種類を変更できません。先に指摘事項を取り消してください。"}
            )
        if self.is_visit and self.visited_on and self.received_on and self.visited_on < self.received_on:
            raise ValidationError(
                "調査の実施日が、受けた日より前です。受けた日には、調査の通知を受けた日を入力します。"
            )

    @property
    def is_visit(self) -> bool:
        """Whether it is a 実地調査 or 立入検査."""
        return self.kind == MatterKind.VISIT

    @property
    def grounds(self) -> list[str]:
        """Of a visit, in words."""
        names = [name for name in ("is_survey", "is_inspection") if getattr(self, name)]
        return [str(self._meta.get_field(name).verbose_name) for name in names]

    @property
    def visited_departments(self) -> list[Department]:
        """The 課 of a visit; one query."""
        return [one.department for one in self.visited.filter(is_removed=False).select_related("department__parent")]

    @property
    def is_waiting(self) -> bool:
        """回答待ち."""
        return self.needs_answer and self.answered_on is None

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it."""
        if self.answered_on:
            return ShownState("reported", "回答済")
        return ShownState("waiting", "回答待ち") if self.needs_answer else ShownState("ended", "回答不要")


class VisitedDepartment(TrackedModel):
    """調査の対象の課, under its name of that time."""

    matter = models.ForeignKey(CommissionMatter, models.PROTECT, related_name="visited", verbose_name="調査")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="対象の課")
    is_removed = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "調査の対象の課"
        verbose_name_plural = "調査の対象の課"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(name="visiteddepartment_once", fields=["matter", "department"])]

    def __str__(self) -> str:
        return str(self.department)


class VisitFinding(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """委員会の指摘事項: of one 課 or of the whole body, with what was done about it."""

    matter = models.ForeignKey(CommissionMatter, models.PROTECT, related_name="findings", verbose_name="調査")
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="改善する課"
    )
    text = models.TextField("指摘事項", validators=[reason_text])
    due_on = models.DateField("改善の期限", null=True, blank=True)
    improvement = models.TextField("改善の内容", blank=True, validators=[reason_text])
    improved_on = models.DateField("改善した日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "委員会の指摘事項"
        verbose_name_plural = "委員会の指摘事項"
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text if len(self.text) <= 80 else f"{self.text[:79]}…"

    @property
    def outside_name(self) -> str:
        """In mail and calendar files, without its text."""
        return self.matter.outside_name

    def clean(self) -> None:
        """Nothing is due or corrected before the visit was announced (ValidationError)."""
        days = {name: day for name in ("due_on", "improved_on") if (day := getattr(self, name))}
        if early := [name for name, day in days.items() if day < self.matter.received_on]:
            raise ValidationError(dict.fromkeys(early, "調査の通知を受けた日以後の日にしてください。"))

    @property
    def place(self) -> str:
        """Who corrects it."""
        return self.department.full_name if self.department else "全体"

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it."""
        if self.is_removed:
            return ShownState("withdrawn", "取消し")
        return ShownState("decided", "改善済") if self.improved_on else ShownState("waiting", "改善待ち")
