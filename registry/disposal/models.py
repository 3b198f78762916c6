"""廃棄予定一覧: what has run out by the April 1 of a 年度, what the departments keep longer, and what was destroyed."""

from collections.abc import Iterable
from typing import Self

from django.db import models
from django.db.models import Count, F, Min, Q
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.encrypted_texts import KeyedTextField
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.disposal import kinds
from registry.records.models import RetentionPeriod


class KindRetention(TrackedModel):
    """種類ごとの保存年限: of documents that do not say their own; without a row the list says that it is missing."""

    kind = models.CharField("文書の種類", max_length=20, unique=True, choices=kinds.by_rule)
    period = models.ForeignKey(RetentionPeriod, models.PROTECT, related_name="+", verbose_name="保存年限")
    source_note = models.CharField("出典・注記", max_length=200, blank=True)

    class Meta:
        verbose_name = "種類ごとの保存年限"
        verbose_name_plural = "種類ごとの保存年限"
        ordering = ["kind"]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}：{self.period}"


class DisposalStatus(models.TextChoices):
    """廃棄予定一覧の状態."""

    OPEN = "open", "所管課の確認中"
    RUNNING = "running", "廃棄の処理中"
    DECIDED = "decided", "廃棄済"


# What pages say instead of 廃棄済 where this system held nothing to destroy.
NOTHING_DESTROYED = "保存終了（廃棄なし）"


class Disposal(DepartmentScoped, TrackedModel, HasPage):
    """廃棄予定一覧 of one 年度: drawn up by the office, looked through by the departments, decided once."""

    fiscal_year = models.PositiveSmallIntegerField("年度", unique=True)
    # The disclosure office: its head decides, and what no other department keeps is its own.
    department = models.ForeignKey(Department, models.PROTECT, related_name="disposals", verbose_name="作成した課")
    status = models.CharField("状態", max_length=8, choices=DisposalStatus, default=DisposalStatus.OPEN)
    drawn_up_on = models.DateField("作成日")
    due_on = models.DateField("所管課の確認期限", null=True, blank=True)
    decided_on = models.DateField("廃棄した日", null=True, blank=True)

    class Meta:
        verbose_name = "廃棄予定一覧"
        verbose_name_plural = "廃棄予定一覧"
        ordering = ["-fiscal_year"]
        constraints = [
            models.CheckConstraint(
                name="disposal_decided_has_day",
                condition=Q(status__in=["open", "running"], decided_on=None)
                | Q(status="decided", decided_on__gte=F("drawn_up_on")),
                violation_error_message="廃棄済みの一覧には、作成日以後の廃棄した日が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.year_label}の廃棄予定一覧"

    @property
    def year_label(self) -> str:
        """「令和8年度」."""
        return fiscal_year.label(self.fiscal_year)

    @property
    def progress(self) -> tuple[int, int]:
        """Return how many documents are disposed of, and how many will be in the end."""
        counts = self.items.aggregate(
            done=Count("pk", filter=Q(status=ItemStatus.DISPOSED)), left=Count("pk", filter=Q(status=ItemStatus.DUE))
        )
        return counts["done"], counts["done"] + counts["left"]

    @property
    def outcome(self) -> str:
        """Say in a sentence what the decision has done."""
        ended = self.items.filter(status=ItemStatus.DISPOSED)
        words = f"{ended.count()}件の保存を終了しました。"
        if emptied := ended.emptied().count():
            return f"{words}うち{emptied}件の内容を廃棄しました。"
        return f"{words}廃棄したものはありません。"

    def unconfirmed_departments(self) -> list[Department]:
        """Those that have not confirmed their part."""
        waiting = self.items.unconfirmed().values("department")
        return list(Department.objects.filter(pk__in=waiting).select_related("parent").order_by("pk"))


class ItemStatus(models.TextChoices):
    """廃棄予定の文書の状態."""

    DUE = "due", "廃棄予定"
    UNFILLED = "unfilled", "保存年限が未記入"
    EXTENDED = "extended", "延長"
    OUT = "out", "対象外"
    DISPOSED = "disposed", "廃棄済"


class DisposalItemQuerySet(TrackedQuerySet):
    """Reads of what stands on the lists."""

    def due(self) -> Self:
        """廃棄予定: what the decision destroys."""
        return self.filter(status=ItemStatus.DUE)

    def unconfirmed(self) -> Self:
        """Due, and not confirmed by their department. The office's head confirms its own by deciding."""
        rows = self.due().filter(confirmed_on=None, disposal__status=DisposalStatus.OPEN)
        return rows.exclude(department=F("disposal__department"))

    def first_of_each_part(self) -> Self:
        """One for each department and list."""
        firsts = self.order_by().values("disposal", "department").annotate(first=Min("pk"))
        return self.filter(pk__in=firsts.values("first"))

    def emptied(self) -> Self:
        """Those of which a text or a file was really destroyed."""
        return self.filter(Q(texts__gt=0) | Q(files__gt=0))

    def standing(self) -> Self:
        """Without what came into use again since the list was drawn up."""
        return self.exclude(status=ItemStatus.OUT)

    def spared(self) -> Self:
        """Return those that came into use again between the decision and their destruction."""
        entries = DisposalItem.history.filter(action="decide_disposal", status=ItemStatus.OUT)
        return self.filter(status=ItemStatus.OUT, pk__in=entries.values("id"))

    def kept_longer(self, year: int) -> Self:
        """延長した文書, which in the 年度 `year` are not to be destroyed yet, whatever became of their list."""
        return self.filter(again_in__gt=year)


class DisposalItem(DepartmentScoped, TrackedModel):
    """廃棄予定の文書: one line of a list, with the names as they read then; it outlasts what is destroyed."""

    disposal = models.ForeignKey(Disposal, models.PROTECT, related_name="items", verbose_name="廃棄予定一覧")
    kind = models.CharField("文書の種類", max_length=20)
    document = models.PositiveBigIntegerField("文書の管理番号")
    number = models.CharField("文書番号", max_length=60, blank=True)
    title = models.CharField("件名", max_length=200)
    department = models.ForeignKey(Department, models.PROTECT, related_name="disposal_items", verbose_name="所管課")
    finished_on = models.DateField("完結した日")
    years = models.PositiveSmallIntegerField("保存年限", null=True, blank=True)
    status = models.CharField("状態", max_length=8, choices=ItemStatus, default=ItemStatus.DUE)
    again_in = models.PositiveSmallIntegerField("延長後の廃棄予定の年度", null=True, blank=True)
    reason = KeyedTextField("延長の理由", blank=True, validators=[reason_text])
    confirmed_on = models.DateField("所管課が確認した日", null=True, blank=True)
    texts = models.PositiveIntegerField("消去した内容の数", default=0)
    files = models.PositiveIntegerField("廃棄したファイルの数", default=0)
    # What went and what stayed, by kind: {"添付資料": 2}. Never a file's name, which may be a person's.
    destroyed_files = models.JSONField("廃棄したファイルの内訳", default=dict, blank=True)
    kept_files = models.PositiveIntegerField("他の文書が使用しているため残したファイルの数", default=0)
    remains = models.TextField("暗号化されずに残る内容", blank=True)

    objects = DisposalItemQuerySet.as_manager()

    class Meta:
        verbose_name = "廃棄予定の文書"
        verbose_name_plural = "廃棄予定の文書"
        ordering = ["department", "kind", "finished_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="disposalitem_once_a_list",
                fields=["disposal", "kind", "document"],
                violation_error_message="この文書は、既に一覧にあります。",
            ),
            models.CheckConstraint(
                name="disposalitem_extension_is_whole",
                condition=~Q(status="extended") | Q(again_in__isnull=False) & ~Q(reason=""),
                violation_error_message="延長には、年数と理由の両方が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.number}　{self.title}" if self.number else self.title

    def get_absolute_url(self) -> str:
        """The list with what its department keeps."""
        return f"{self.disposal.get_absolute_url()}?department={self.department_id}"

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """The office whose list it is sees the documents of all."""
        return Q(disposal__department__in=departments)

    @property
    def text_key(self) -> CaseKey | None:
        """That of its document."""
        return kinds.get(self.kind).key(self.document)

    @property
    def kind_label(self) -> str:
        """「案件」, 「開示等請求」."""
        return kinds.get(self.kind).label

    @property
    def document_url(self) -> str:
        """The page of the document."""
        return reverse(kinds.get(self.kind).page, args=[self.document])

    @property
    def years_words(self) -> str:
        """「5年」, empty when nobody filled it in."""
        return f"{self.years}年" if self.years is not None else ""

    @property
    def state_words(self) -> str:
        """「延長（令和10年度まで保存）」, else the state."""
        if self.again_in is not None and self.status == ItemStatus.EXTENDED:
            return f"延長（{fiscal_year.label(self.again_in - 1)}まで保存）"
        return str(ItemStatus(self.status).label)

    @property
    def is_emptied(self) -> bool:
        """Whether a text or a file of it was really destroyed."""
        return bool(self.texts or self.files)

    @property
    def shown_words(self) -> str:
        """`state_words` for a page, which claims no destruction where there was none."""
        return NOTHING_DESTROYED if self.status == ItemStatus.DISPOSED and not self.is_emptied else self.state_words
