"""Models for a fiscal year's safeguards plan and the reminders sent under it."""

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department


class Duty(models.TextChoices):
    """The safeguards duties, which are the board's columns.

    Each value is also the name of a boolean field of the plan and a key in the output of `safeguards_status`.
    """

    HANDLERS = "handlers", "事務取扱担当者"
    TRAINING = "training", "研修"
    SELF_CHECK = "self_check", "自己点検"
    LOG_REVIEW = "log_review", "ログの点検"
    INSPECTIONS = "inspections", "委託先の検査"
    AUDIT = "audit", "監査"


_DAY_OF_DUTY = {Duty.HANDLERS: "handlers_due_on", Duty.SELF_CHECK: "self_check_due_on", Duty.LOG_REVIEW: "logs_from"}


class SafeguardPlan(CountedSaves, TrackedModel):
    """A fiscal year's safeguards plan (安全管理措置の計画): which duties are tracked, and their deadlines.

    A year without a plan tracks no duty.
    """

    fiscal_year = models.PositiveSmallIntegerField("年度", unique=True)
    handlers = models.BooleanField("事務取扱担当者の指定を管理する", default=False)
    handlers_due_on = models.DateField("指定の期限", null=True, blank=True)
    training = models.BooleanField("研修の受講を管理する", default=False, help_text="期限は、研修ごとに定めます。")
    self_check = models.BooleanField("自己点検を行う", default=False, help_text="保存すると、すべての課に送付します。")
    self_check_due_on = models.DateField("自己点検の回答期限", null=True, blank=True)
    log_review = models.BooleanField(
        "ログの点検を管理する", default=False, help_text="周期は、システムごとに定めます。"
    )
    logs_from = models.DateField("ログの点検の起算日", null=True, blank=True, help_text="この日以後のログが対象です。")
    log_due_day = models.PositiveSmallIntegerField(
        "ログの点検の期限（翌月の日）", default=15, validators=[MinValueValidator(1), MaxValueValidator(28)]
    )
    inspections = models.BooleanField("委託先の実地検査を管理する", default=False)
    audit = models.BooleanField("監査の一巡を管理する", default=False)
    chief_title = models.CharField("総括責任者の呼称", max_length=30, default="総括責任者")
    manager_title = models.CharField("保護責任者の呼称", max_length=30, default="保護責任者")
    auditor_title = models.CharField("監査責任者の呼称", max_length=30, default="監査責任者")
    closed_on = models.DateField("締め切った日", null=True, blank=True)
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "安全管理措置の計画"
        verbose_name_plural = "安全管理措置の計画"
        ordering = ["-fiscal_year"]

    def __str__(self) -> str:
        return f"{self.year_label}の安全管理措置"

    def get_absolute_url(self) -> str:
        """Return the URL of the year's safeguards board."""
        return f"{reverse('safeguard_board')}?year={self.fiscal_year}"

    @property
    def year_label(self) -> str:
        """The fiscal year as an era label, such as 「令和8年度」."""
        return fiscal_year.label(self.fiscal_year)

    def title_of(self, kind: str) -> str:
        """Return the municipality's own title for a kind of designation, or "" if that kind is not a post."""
        return getattr(self, f"{kind}_title", "")

    def clean(self) -> None:
        """Validate that each enabled duty that needs a date has one, in the plan's year or (for a
        deadline) the next.
        """
        faults = {}
        for duty, name in _DAY_OF_DUTY.items():
            day = getattr(self, name)
            if getattr(self, duty) and day is None:
                faults[name] = f"「{duty.label}」を開始するには、この日付を入力してください。"
            elif getattr(self, duty) and fiscal_year.of(day) - self.fiscal_year not in (0, name != "logs_from"):
                faults[name] = f"{self.year_label}の日付を入力してください。"
        if faults:
            raise ValidationError(faults)


class SafeguardReminder(TrackedModel):
    """A record that a department was reminded (督促) of its outstanding safeguards duties."""

    plan = models.ForeignKey(SafeguardPlan, models.PROTECT, related_name="reminders", verbose_name="計画")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    reminded_on = models.DateField("督促した日")
    text = models.TextField("文面")

    class Meta:
        verbose_name = "安全管理措置の督促"
        verbose_name_plural = "安全管理措置の督促"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.department}への督促"
