"""Models for the roster (名簿): who has which post or handles which work (事務), and when.

Most of these people have no user account.
"""

import re
import unicodedata
from datetime import date
from typing import ClassVar, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse

from nerima_core.files.redaction_engine.patterns import my_numbers
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import period_is_not_empty
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from oversight.assessments.models import AssessedWork


class DesignationKind(models.TextChoices):
    """The kind of a designation (区分). SafeguardPlan stores the municipality's own titles for the three posts."""

    HANDLER = "handler", "事務取扱担当者"
    MANAGER = "manager", "保護責任者"
    SYSTEM = "system", "情報システムの担当者"
    STAFF = "staff", "その他の職員"
    CHIEF = "chief", "総括責任者"
    AUDITOR = "auditor", "監査責任者"


WARD_POSTS = (DesignationKind.CHIEF, DesignationKind.AUDITOR)


def normalized_staff_number(text: str) -> str:
    """Normalize a staff number for storage: apply NFKC and strip outer whitespace."""
    return unicodedata.normalize("NFKC", text).strip()


def number_key(text: str) -> str:
    """Return a staff number's comparison key: upper case and without leading zeros, which Excel drops."""
    return re.sub("^0+(?=.)", "", normalized_staff_number(text).upper())


class DesignationQuerySet(SoftDeleteQuerySet):
    def as_of(self, day: date) -> Self:
        """Filter to the uncancelled designations in force on `day`."""
        return self.lasting(day).filter(valid_from__lte=day)

    def lasting(self, day: date) -> Self:
        """Filter to the uncancelled designations that are in force on `day` or begin later."""
        return self.standing().filter(Q(valid_to=None) | Q(valid_to__gt=day))


class Designation(CountedSaves, DepartmentScoped, TrackedModel):
    """The designation (指定) of one person to a post or a work for a period, as an entry of the safeguards roster.

    Only the person's staff number, name and job title are stored, because the audit trail keeps them permanently.
    """

    kind = models.CharField("区分", max_length=8, choices=DesignationKind, default=DesignationKind.HANDLER)
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="所管課"
    )
    work = models.ForeignKey(
        AssessedWork, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="評価の対象の事務"
    )
    work_name = models.CharField("事務", max_length=200, blank=True)
    number = models.CharField("職員番号", max_length=60, blank=True, db_index=True)
    name = models.CharField("氏名", max_length=80)
    post = models.CharField("職名", max_length=80, blank=True)
    valid_from = models.DateField("指定日")
    valid_to = models.DateField("解除日", null=True, blank=True, help_text="指定の最終日の翌日")
    continues = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="組織改正の前の指定"
    )
    is_removed = models.BooleanField("取消し", default=False)
    token = models.UUIDField("送信票", editable=False, db_index=True)  # shared by rows that were entered together
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects: ClassVar = DesignationQuerySet.as_manager()

    class Meta:
        verbose_name = "責任者・担当者の指定"
        verbose_name_plural = "責任者・担当者の指定"
        ordering = ["pk"]
        constraints = [period_is_not_empty("designation", "解除日は、指定日より後の日にしてください。")]

    def __str__(self) -> str:
        return f"{self.name}（{self.work_name or self.get_kind_display()}）"

    def get_absolute_url(self) -> str:
        """Return the URL of the roster of the designation's department."""
        return f"{reverse('designation_list')}?section={self.department_id or ''}"

    def clean(self) -> None:
        """Validate the department, work, dates and staff number.

        Runs no query, because an import calls it for every row.
        """
        is_of_ward, is_handler = self.kind in WARD_POSTS, self.kind == DesignationKind.HANDLER
        faults = {
            "department": not is_of_ward and self.department_id is None and "所管課を指定してください。",
            "work_name": is_handler and not self.work_name and "事務取扱担当者には、事務を指定してください。",
            "valid_to": self.valid_to
            and self.valid_from
            and self.valid_to <= self.valid_from
            and "解除日は、指定日より後の日にしてください。",
            "number": not re.fullmatch(r"[\w.@+-]+", self.number, re.ASCII)
            and (self.number or not is_of_ward)
            and "職員番号を英数字で入力してください。",
        }
        if any(my_numbers(self.number, is_likely=False)):
            faults["number"] = "個人番号と同じ形の番号は、保存できません。職員番号の列を確認してください。"
        if found := {name: str(fault) for name, fault in faults.items() if fault}:
            raise ValidationError(found)
