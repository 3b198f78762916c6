"""監督の記録: what the ward does about an 外部委託 or a 電算結合 after the decision (asked by the council in 2013)."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from nerima_core.common.row_fields import Column, RowsField
from nerima_core.common.validators import long_text
from nerima_core.files.models import Scan
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models.linkages import Linkage, LinkageVersion
from registry.records.models.outsourcings import Outsourcing, OutsourcingVersion


@dataclass(frozen=True)
class SupervisionKind:
    """監督の種類: its words, and what an entry of it asks beside the day and the text (empty: nothing)."""

    code: str
    label: str
    text: str
    counts: str = ""
    by_whom: str = ""


# In the order in which pages show them.
SUPERVISION_KINDS = {
    kind.code: kind
    for kind in (
        SupervisionKind("manager", "業務責任者", "氏名、職名、常駐の有無"),
        SupervisionKind("pledge", "誓約書", "誓約者、保管場所", counts="人数"),
        SupervisionKind("log_check", "ログ点検", "点検した範囲と結果", by_whom="点検者"),
        SupervisionKind("inspection", "実地検査", "検査した場所と結果", by_whom="検査者"),
        SupervisionKind("report", "書面報告", "相手方の報告の内容と確認の結果"),
        SupervisionKind("selection", "選定・契約の確認", "確認した資料と結果"),
        SupervisionKind("staff_change", "従事者の交代", "交代の理由と引継ぎ", counts="人数"),
        SupervisionKind("complaint", "苦情", "内容と対応", counts="件数"),
        SupervisionKind("review", "年次検証", "検証の結果", by_whom="検証者"),
    )
}
REVIEW, REPORT, SELECTION = "review", "report", "selection"
CHECKED = ("inspection", REPORT, SELECTION)  # the kinds that have a checklist
MET = "met"
UNMET = "unmet"
CHECK_RESULTS = {MET: "適", UNMET: "否", "none": "該当なし"}
# The wording is kept with the result, so that a later edit of the checklist changes no entry.
CHECKS = (
    Column("item", "項目", needed=True),
    Column("result", "結果", needed=True, choices=CHECK_RESULTS),
    Column("note", "説明"),
)


class SupervisionQuerySet(TrackedQuerySet):
    """Reads of the entries; those that were struck out are left out."""

    def in_use(self) -> Self:
        """Without those struck out."""
        return self.filter(is_struck=False)

    def as_of(self, day: date) -> Self:
        """基準日: what had happened by `day`."""
        return self.in_use().filter(on__lte=day)


class SupervisionEntry(CountedSaves, DepartmentScoped, TrackedModel):
    """監督の記録: one thing on one day, of an outsourcing or a linkage through all its versions."""

    outsourcing = models.ForeignKey(
        Outsourcing, models.PROTECT, null=True, blank=True, related_name="supervision", verbose_name="外部委託"
    )
    linkage = models.ForeignKey(
        Linkage, models.PROTECT, null=True, blank=True, related_name="supervision", verbose_name="電算結合"
    )
    # It says which of several companies is meant. Without it the day decides (records.partners.periods).
    contract_version = models.ForeignKey(
        OutsourcingVersion, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="委託先の記録票"
    )
    kind = models.CharField(
        "種類", max_length=16, choices=[(kind.code, kind.label) for kind in SUPERVISION_KINDS.values()]
    )
    on = models.DateField("実施日", db_index=True)
    count = models.PositiveIntegerField("人数・件数", null=True, blank=True)
    by_whom = models.CharField("実施者", max_length=100, blank=True)
    text = models.TextField("内容・結果", validators=[long_text])
    checks = RowsField("確認項目", CHECKS)
    replaces_visit = models.BooleanField("実地検査に代える", default=False)
    is_struck = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=200, blank=True)

    objects = SupervisionQuerySet.as_manager()

    class Meta:
        verbose_name = "監督の記録"
        verbose_name_plural = "監督の記録"
        ordering = ["-on", "-pk"]
        constraints = [
            models.CheckConstraint(
                name="supervisionentry_of_one_record",
                condition=Q(outsourcing__isnull=False) ^ Q(linkage__isnull=False),
            )
        ]

    def __str__(self) -> str:
        return str(self.get_kind_display())

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Of the department that has the record in force, or had."""
        departments = list(departments)
        own = OutsourcingVersion.owned_by(departments) & Q(valid_from__isnull=False)
        outsourced = OutsourcingVersion.objects.filter(own).values("outsourcing")
        return Q(outsourcing__in=outsourced) | Q(linkage__in=LinkageVersion.objects.filter(own).values("linkage"))

    def clean(self) -> None:
        """What the kind asks is there, and nothing that it does not ask (ValidationError by field)."""
        super().clean()
        kind = SUPERVISION_KINDS.get(self.kind)
        if kind is None:
            return
        faults = {}
        if kind.counts and self.count is None:
            faults["count"] = f"「{kind.label}」では、{kind.counts}を入力してください。"
        elif self.count is not None and not kind.counts:
            faults["count"] = f"「{kind.label}」では、人数・件数は空欄にしてください。"
        if kind.by_whom and not self.by_whom.strip():
            faults["by_whom"] = f"「{kind.label}」では、{kind.by_whom}を入力してください。"
        if self.replaces_visit and self.kind != REPORT:
            faults["replaces_visit"] = "実地検査に代えられるのは、「書面報告」のみです。選択を外してください。"
        if self.checks and self.kind not in CHECKED:
            faults["kind"] = (
                f"「{kind.label}」には、確認項目がありません。種類を変更するか、確認項目を「未確認」にしてください。"
            )
        if faults:
            raise ValidationError(faults)

    @property
    def check_counts(self) -> str:
        """「適 9、否 1」."""
        results = [row["result"] for row in self.checks]
        return "、".join(f"{label} {results.count(code)}" for code, label in CHECK_RESULTS.items() if code in results)

    @property
    def check_lines(self) -> list[str]:
        """Each item with its result and note."""
        return [
            "　".join(filter(None, (CHECK_RESULTS[row["result"]], row["item"], row["note"]))) for row in self.checks
        ]

    @property
    def amount(self) -> str:
        """「3人」, 「2件」; empty without a count."""
        words = SUPERVISION_KINDS[self.kind].counts
        return f"{self.count:,}{words[0]}" if self.count is not None and words else ""


class SupervisionFile(Scan):
    """監督の記録の添付: a photograph of the visit, or the contractor's report."""

    entry = models.ForeignKey(SupervisionEntry, models.PROTECT, related_name="files", verbose_name="監督の記録")

    class Meta:
        verbose_name = "監督の記録の添付"
        verbose_name_plural = "監督の記録の添付"
        ordering = ["pk"]
