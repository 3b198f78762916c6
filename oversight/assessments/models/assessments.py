"""評価: one round from the plan to the publication, the versions of its 評価書, and the yearly look."""

from datetime import date
from itertools import combinations

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q

from nerima_core.common.validators import reason_text
from nerima_core.common.wareki import format_date
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from oversight.assessments.models.choices import LEVELS, AssessmentStatus, Occasion
from oversight.assessments.models.works import AssessedWork

LEVEL_CHOICES = [(level.value, words) for level, words in LEVELS.items()]
# 評価の手順 (規則第3条, 第5条〜第7条): the days in the order of things; any of them may be unknown.
STEPS = ("planned_on", "judged_on", "heard_from", "heard_until", "reviewed_on", "submitted_on", "published_on")


class AssessmentQuerySet(TrackedQuerySet):
    """Reads of the assessments."""

    def standing(self) -> AssessmentQuerySet:
        """取りやめていないもの."""
        return self.exclude(status=AssessmentStatus.DROPPED)

    def running(self) -> AssessmentQuerySet:
        """実施中のもの."""
        return self.filter(status=AssessmentStatus.RUNNING)

    def on_site(self, day: date) -> AssessmentQuerySet:
        """Those on the public pages."""
        return self.standing().filter(shown__isnull=False).exclude(work__unpublished_on__lte=day)


class Assessment(CountedSaves, TrackedModel):
    """特定個人情報保護評価: one round; what was taken over from paper may know some of its days only."""

    # Annotated by `standings`.
    has_sheet: bool
    has_basic_sheet: bool
    last_meeting_day: date | None = None
    review_day: date | None = None
    review_meeting: int | None = None
    review_papers_due_on: date | None = None

    work = models.ForeignKey(AssessedWork, models.PROTECT, related_name="assessments", verbose_name="事務")
    status = models.CharField("状態", max_length=8, choices=AssessmentStatus, default=AssessmentStatus.RUNNING)
    occasion = models.CharField("実施理由", max_length=12, choices=Occasion)
    occasion_note = models.TextField("実施理由の詳細", blank=True, validators=[reason_text])
    level = models.PositiveSmallIntegerField("評価の種類", choices=LEVEL_CHOICES)
    change_on = models.DateField("変更の開始日", null=True, blank=True)
    # 規則第9条第2項: a disaster does not wait for the paper.
    is_emergency = models.BooleanField("災害等の緊急時の事後の評価", default=False)
    planned_on = models.DateField("計画管理書の日", null=True, blank=True)
    judged_on = models.DateField("しきい値判断の日", null=True, blank=True)
    # What followed from the figures of that day, in words: they change, the judgement does not.
    judgement = models.CharField("しきい値判断の内容", max_length=500, blank=True)
    heard_from = models.DateField("意見聴取の初日", null=True, blank=True)
    heard_until = models.DateField("意見聴取の末日", null=True, blank=True)
    short_hearing_reason = models.TextField("意見聴取の期間を短縮した理由", blank=True, validators=[reason_text])
    heard_opinions = models.TextField("住民等の意見と対応", blank=True, validators=[reason_text])
    reviewed_on = models.DateField("第三者点検の日", null=True, blank=True)
    review_body = models.CharField("点検した機関", max_length=100, blank=True)
    review_opinions = models.TextField("点検の意見と対応", blank=True, validators=[reason_text])
    # As the table of the 運用状況 names them: 事務 and departments are renamed, what was printed is not.
    printed_name = models.CharField("第三者点検事務名（印字どおり）", max_length=200, blank=True)
    printed_departments = models.CharField(
        "所管課名（印字どおり）", max_length=300, blank=True, help_text="連名は「／」で区切ります。"
    )
    submitted_on = models.DateField("委員会へ提出した日", null=True, blank=True)
    published_on = models.DateField("公表した日", null=True, blank=True)
    # What the public pages say of it, as of the day on which the office put it there (services/public_entries.py).
    shown = models.JSONField("公表ページの内容", null=True, blank=True, editable=False)
    drop_reason = models.TextField("取りやめた理由", blank=True, validators=[reason_text])
    # Done before this register began: what its papers do not say stays empty.
    is_taken_over = models.BooleanField("過去の評価の登録", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = AssessmentQuerySet.as_manager()

    class Meta:
        verbose_name = "特定個人情報保護評価"
        verbose_name_plural = "特定個人情報保護評価"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="assessment_one_running",
                fields=["work"],
                condition=Q(status=AssessmentStatus.RUNNING),
                violation_error_message="この事務には、実施中の評価があります。",
            ),
            # A null passes a comparison: each two days that are known are in order, whatever lies between them.
            models.CheckConstraint(
                name="assessment_days_in_order",
                condition=Q(
                    *[
                        Q(**{f"{later}__gte": F(earlier)})
                        | Q(**{f"{later}__isnull": True})
                        | Q(**{f"{earlier}__isnull": True})
                        for earlier, later in combinations(STEPS, 2)
                    ]
                ),
                violation_error_message="評価の日付が、手順の順になっていません。",
            ),
            models.CheckConstraint(
                name="assessment_published_after_submission",
                condition=Q(published_on=None) | Q(submitted_on__isnull=False) | Q(is_taken_over=True),
                violation_error_message="評価書は、委員会へ提出してから公表します。先に提出した日を入力してください。",
            ),
            models.CheckConstraint(
                name="assessment_hearing_has_both_days",
                condition=Q(heard_until=None) | Q(heard_from__isnull=False) | Q(is_taken_over=True),
                violation_error_message="意見聴取には、初日が必要です。",
            ),
            models.CheckConstraint(
                name="assessment_review_has_body",
                condition=Q(reviewed_on=None) | ~Q(review_body=""),
                violation_error_message="第三者点検には、点検した機関が必要です。",
            ),
            models.CheckConstraint(
                name="assessment_done_is_published",
                condition=~Q(status="done") | Q(published_on__isnull=False) | Q(is_taken_over=True),
                violation_error_message="評価の終了には、公表した日が必要です。",
            ),
            models.CheckConstraint(
                name="assessment_dropped_has_reason",
                condition=~Q(status="dropped") | ~Q(drop_reason=""),
                violation_error_message="取りやめには、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.kind_words}（{self.work}）"

    @property
    def kind_words(self) -> str:
        """「全項目再評価」, as the tables of the 運用状況 are headed."""
        if self.occasion == Occasion.CORRECTION:
            return f"{self.get_level_display()}評価書の修正"
        return f"{self.get_level_display()}{'' if self.occasion == Occasion.FIRST else '再'}評価"

    @property
    def hearing_words(self) -> str:
        """The period of the hearing; empty without one."""
        first, last = self.heard_from, self.heard_until
        return f"{format_date(first)}から{format_date(last)}まで" if first and last else ""

    @property
    def is_late(self) -> bool:
        """Whether it was published after the files were held, or changed, and no disaster excuses that."""
        begun = {Occasion.FIRST: self.work.held_from, Occasion.CHANGE: self.change_on}.get(Occasion(self.occasion))
        return None not in (begun, self.published_on) and self.published_on >= begun and not self.is_emergency

    @property
    def department_names(self) -> list[str]:
        """`printed_departments` one by one."""
        return [name for name in self.printed_departments.split("／") if name]

    def clean(self) -> None:
        """The days in the order of the procedure, each with the one it contradicts (ValidationError)."""
        days = [(name, getattr(self, name)) for name in STEPS if getattr(self, name)]
        wrong = {
            later: f"{self._label(later)}（{format_date(day)}）が、"
            f"{self._label(earlier)}（{format_date(before)}）より前です。"
            for (earlier, before), (later, day) in combinations(days, 2)
            if day < before
        }
        if wrong:
            raise ValidationError(wrong)

    def _label(self, name: str) -> str:
        return str(self._meta.get_field(name).verbose_name)


class AssessmentSheet(TrackedModel):
    """評価書の版: the file as it stood at a step; earlier ones stay."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="sheets", verbose_name="評価")
    level = models.PositiveSmallIntegerField("評価書の種類", choices=LEVEL_CHOICES)
    dated_on = models.DateField("評価書の日付")
    note = models.CharField("版の説明", max_length=100, blank=True, help_text="例：公示した案、点検後の修正")
    file = models.ForeignKey(StoredFile, models.PROTECT, related_name="+", verbose_name="ファイル")
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "評価書の版"
        verbose_name_plural = "評価書の版"
        ordering = ["dated_on", "pk"]

    def __str__(self) -> str:
        return f"{self.get_level_display()}評価書{f'（{self.note}）' if self.note else ''}"


class YearlyLook(TrackedModel):
    """評価書の年1回の見直し (規則第14条): whether something in it has changed."""

    work = models.ForeignKey(AssessedWork, models.PROTECT, related_name="looks", verbose_name="事務")
    looked_on = models.DateField("見直した日")
    needs_correction = models.BooleanField("評価書の修正が必要")
    note = models.TextField("変更点", blank=True, validators=[reason_text])
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "評価書の見直し"
        verbose_name_plural = "評価書の見直し"
        ordering = ["-looked_on", "-pk"]
        constraints = [
            models.UniqueConstraint(
                name="yearlylook_one_a_day",
                fields=["work", "looked_on"],
                condition=Q(is_removed=False),
                violation_error_message="この日の見直しは登録済みです。",
            ),
            models.CheckConstraint(
                name="yearlylook_correction_says_what",
                condition=Q(needs_correction=False) | ~Q(note=""),
                violation_error_message="修正が必要なときは、変更点を入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{format_date(self.looked_on)}の見直し"
