"""事務: what is assessed as one, its departments, its files, and how many persons it concerns (domain §4)."""

from collections.abc import Iterable
from datetime import date
from typing import Self

from django.db import models
from django.db.models import F, Q

from nerima_core.common.detail_urls import HasPage
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from oversight.assessments.models.choices import Counted, Exemption, NetworkUse
from registry.activities.models import Activity
from registry.file_register.models import PersonalFile


class AssessedWorkQuerySet(SoftDeleteQuerySet):
    """Reads of the 事務."""

    def as_of(self, day: date) -> Self:
        """基準日: the 事務 of which something was to be done on `day`: until their 評価書 need not be read any more."""
        return self.standing().filter(Q(unpublished_on=None) | Q(unpublished_on__gt=day))


class AssessedWork(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """特定個人情報ファイルを取り扱う事務: assessed as one, however many files and departments it has.

    What no paper says stays empty: a 事務 taken over from an old report may know nothing but its name.
    """

    name = models.CharField("事務の名称", max_length=200)
    activity = models.ForeignKey(
        Activity, models.PROTECT, null=True, blank=True, related_name="assessed_works", verbose_name="業務登録"
    )
    # As the 評価計画管理書 names them. Each 実施機関 numbers its own.
    number = models.CharField("評価書番号", max_length=20, blank=True, default="")
    legal_basis = models.CharField("法令上の根拠", max_length=300, blank=True, default="")
    systems = models.CharField("システムの名称", max_length=300, blank=True, default="")
    network_use = models.CharField("情報連携", max_length=4, choices=NetworkUse, blank=True, default="")
    exemption = models.CharField("評価の対象外", max_length=8, choices=Exemption, blank=True)
    held_from = models.DateField("ファイルの保有開始日", null=True, blank=True)
    ended_on = models.DateField("事務の終了日", null=True, blank=True)
    end_notified_on = models.DateField("終了を委員会へ通知した日", null=True, blank=True)
    unpublished_on = models.DateField("評価書の公表の終了日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = AssessedWorkQuerySet.as_manager()

    class Meta:
        verbose_name = "評価の対象の事務"
        verbose_name_plural = "評価の対象の事務"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="assessedwork_has_a_name",
                condition=~Q(name=""),
                violation_error_message="事務の名称を入力してください。",
            ),
            models.CheckConstraint(
                name="assessedwork_ends_after_it_began",
                condition=Q(ended_on=None) | Q(held_from=None) | Q(ended_on__gte=F("held_from")),
                violation_error_message="事務の終了日が、ファイルの保有開始日より前です。",
            ),
            models.CheckConstraint(
                name="assessedwork_after_its_end",
                # A comparison with null would pass: the end is asked for by itself.
                condition=Q(end_notified_on=None, unpublished_on=None)
                | Q(ended_on__isnull=False)
                & (Q(end_notified_on=None) | Q(end_notified_on__gte=F("ended_on")))
                & (Q(unpublished_on=None) | Q(unpublished_on__gte=F("ended_on"))),
                violation_error_message="委員会への通知と公表の終了には、事務の終了日以後の日を入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @staticmethod
    def organs(shares: Iterable[WorkDepartment]) -> set[str]:
        """The names of the 実施機関 of these departments."""
        return {share.department.lineage[-1].name for share in shares if share.department}

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Every department that shares the 事務 sees it as its own."""
        shares = WorkDepartment.objects.standing().filter(department__in=departments)
        return Q(pk__in=shares.values("work"))


class WorkDepartment(DepartmentScoped, TrackedModel):
    """事務の所管課, in the order in which a report names them; the name stays as printed."""

    work = models.ForeignKey(AssessedWork, models.PROTECT, related_name="departments", verbose_name="事務")
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="shared_works", verbose_name="所管課"
    )
    name = models.CharField("課の名称（印字どおり）", max_length=80)
    position = models.PositiveSmallIntegerField("連名の順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "事務の所管課"
        verbose_name_plural = "事務の所管課"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="workdepartment_once",
                fields=["work", "name"],
                condition=Q(is_removed=False),
                violation_error_message="この課は登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return self.name


class WorkFile(TrackedModel):
    """事務の特定個人情報ファイル: a link into the register of files."""

    work = models.ForeignKey(AssessedWork, models.PROTECT, related_name="files", verbose_name="事務")
    file = models.ForeignKey(
        PersonalFile, models.PROTECT, related_name="assessed_works", verbose_name="個人情報ファイル"
    )
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "事務の個人情報ファイル"
        verbose_name_plural = "事務の個人情報ファイル"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="workfile_once",
                fields=["work", "file"],
                condition=Q(is_removed=False),
                violation_error_message="このファイルは登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.work} ― {self.file}"


class WorkFigureQuerySet(SoftDeleteQuerySet):
    """Reads of the figures."""

    def as_of(self, day: date) -> Self:
        """基準日: what had been counted by `day`, newest first."""
        return self.standing().filter(counted_on__lte=day).order_by("-counted_on", "-pk")


class WorkFigure(TrackedModel):
    """事務の人数 on a day: persons in all of its files, or people who handle them."""

    work = models.ForeignKey(AssessedWork, models.PROTECT, related_name="figures", verbose_name="事務")
    counted = models.CharField("人数の種類", max_length=8, choices=Counted)
    counted_on = models.DateField("基準日")
    number = models.PositiveIntegerField("人数")
    note = models.CharField("算定方法・注記", max_length=200, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects = WorkFigureQuerySet.as_manager()

    class Meta:
        verbose_name = "事務の人数"
        verbose_name_plural = "事務の人数"
        ordering = ["-counted_on", "-pk"]
        constraints = [
            models.UniqueConstraint(
                name="workfigure_one_a_day",
                fields=["work", "counted", "counted_on"],
                condition=Q(is_removed=False),
                violation_error_message="この日の人数は登録済みです。取り消してから、再度入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_counted_display()} {self.number:,}人"
