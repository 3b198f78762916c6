"""公表の方針: what the ward has decided to show to everybody, in force for a period (docs/decisions/0005)."""

from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.models import StoredFile
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_privacy.public import synonyms
from nerima_privacy.public.fields import ACTIVITY_CHOICES


class PublicPolicyQuerySet(PeriodQuerySet):
    """Reads of the policies."""

    def publishing_activities(self) -> Self:
        """The policies under which the 業務登録簿 is open."""
        return self.exclude(activity_fields=[])


class PublicPolicy(TrackedModel):
    """公表の方針: which items of 業務登録 are public; what stays of a removed entry; the terms of the open data.

    Without a policy no business and no 運用状況 is published. 個人情報ファイル簿 is published by law, whatever stands
    here.
    """

    CODE_LISTS = {"activity_fields": dict(ACTIVITY_CHOICES)}

    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    basis = models.CharField("根拠", max_length=200, help_text="条例、規則、要綱などの名称と条")
    activity_fields = models.JSONField(
        "業務登録簿で公表する項目",
        default=list,
        blank=True,
        help_text="選択していない項目は、公表ページ、オープンデータおよび検索結果に表示されません。"
        "1つも選択しない場合は、業務登録簿を公表しません。",
    )
    keeps_names = models.BooleanField(
        "消除または廃止した記載の名称を残す",
        default=False,
        help_text="選択しない場合、公表ページには帳簿の名称と日付のみが残ります。",
    )
    publishes_reports = models.BooleanField(
        "発行した運用状況を公表する",
        default=False,
        help_text="選択すると、発行した各年度の運用状況を公表ページに掲載します。",
    )
    licence = models.CharField(
        "オープンデータの利用条件", max_length=200, blank=True, help_text="例：CC BY 4.0。空欄の場合は表示しません。"
    )
    licence_url = models.URLField("利用条件のURL", blank=True)
    contact = models.CharField("公表ページの問合せ先", max_length=200, blank=True)
    request_url = models.URLField("開示請求等の案内のURL", blank=True)
    request_hours = models.CharField(
        "開示等請求の受付時間",
        max_length=200,
        blank=True,
        default="",
        help_text="「請求の手続」に表示します。例：平日の午前8時30分から午後5時まで",
    )
    postal_guide = models.TextField(
        "郵送による請求の案内",
        max_length=1000,
        blank=True,
        default="",
        help_text="「請求の手続」に表示します。送付先と、写しの送料などを入力します。空欄の場合は、窓口が送付先です。",
    )
    notice = models.TextField("公表ページに表示する注記", blank=True)

    objects = PublicPolicyQuerySet.as_manager()

    class Meta:
        verbose_name = "公表の方針"
        verbose_name_plural = "公表の方針"
        ordering = [F("valid_from").asc(nulls_first=True)]
        constraints = [
            period_is_not_empty("publicpolicy"),
            models.UniqueConstraint(
                name="publicpolicy_one_per_start",
                fields=["valid_from"],
                violation_error_message="適用開始日が同じ方針が既にあります。",
            ),
        ]

    def __str__(self) -> str:
        return self.basis

    def clean(self) -> None:
        """Periods must not overlap, the items must be known and hold the name (ValidationError)."""
        if PublicPolicy.objects.overlapping(self).exists():
            raise ValidationError({"valid_from": "他の方針と適用期間が重複しています。"})
        if unknown := set(self.activity_fields) - set(dict(ACTIVITY_CHOICES)):
            raise ValidationError({"activity_fields": f"公表できない項目です：{'、'.join(sorted(unknown))}"})
        if self.activity_fields and "name" not in self.activity_fields:
            raise ValidationError({"activity_fields": "業務登録簿を公表するときは、業務の名称も選択してください。"})


class SynonymList(TrackedModel):
    """言い換え辞書 of the public search; one row, once the office has saved it."""

    text = models.TextField(
        "言い換え",
        blank=True,
        help_text="1行に1件、「住民税：特別区民税、市民税」の形で入力します。Excelの表からも貼り付けられます。",
    )

    class Meta:
        verbose_name = "言い換え辞書"
        verbose_name_plural = "言い換え辞書"

    def __str__(self) -> str:
        return "言い換え辞書"

    @classmethod
    def current(cls) -> SynonymList:
        """The saved list, or an unsaved one with the default text."""
        return cls.objects.first() or cls(text=synonyms.default_text())

    @property
    def synonyms(self) -> synonyms.Synonyms:
        """The text, parsed."""
        return synonyms.parse(self.text)

    def clean(self) -> None:
        """Every line must be readable (ValidationError)."""
        try:
            synonyms.parse(self.text)
        except ValidationError as faults:
            raise ValidationError({"text": faults}) from None


class SiteExport(TrackedModel):
    """公表サイトの出力: the public pages of one moment as a ZIP, and when it was put up."""

    exported_at = models.DateTimeField("作成日時")
    file = models.ForeignKey(StoredFile, models.PROTECT, related_name="+", verbose_name="ファイル")
    # {URL: the fields of a public.site.catalog.PageSummary}
    pages = models.JSONField("収録したページ", editable=False)
    uploaded_at = models.DateTimeField("掲載を記録した日時", null=True, blank=True)

    class Meta:
        verbose_name = "公表サイトの出力"
        verbose_name_plural = "公表サイトの出力"
        ordering = ["-pk"]

    def __str__(self) -> str:
        made = timezone.localtime(self.exported_at)
        return f"{format_date(made.date())} {made:%H:%M}作成のZIP"

    def get_absolute_url(self) -> str:
        """The page that lists them."""
        return reverse("site_status")
