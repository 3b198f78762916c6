"""Models for the municipality (自治体) that owns this database and for the heads of its organs (実施機関)."""

import json
import re
import unicodedata
from datetime import date
from typing import Any, ClassVar

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Func, Q, Subquery
from django.dispatch import Signal

from nerima_core.common import municipality, publication
from nerima_core.common.municipality import Municipality
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty

_FACTS: tuple[str, ...] = (
    "name",
    "kind",
    "address",
    "telephone",
    "office",
    "it_office",
    "review_board",
    "number_format",
)
_FACTS += ("modules_off", "has_one_officer", "started_on", "head_approves_filings", "publication_method")
PUBLICATION_METHODS = {
    publication.SERVER: "このサーバーから公開する",
    publication.FILES: "ファイルを持ち出して掲載する",
    publication.UNDECIDED: "未選択",
}

# Sent with `ward` during validation. Receivers raise ValidationError if their rows conflict with the new settings.
ward_validating = Signal()


class Ward(TrackedModel):
    """The single row with the settings of the municipality (自治体), be it a ward, city, town or village."""

    only = models.BooleanField(default=True, unique=True, editable=False)
    name = models.CharField("自治体の名称", max_length=40, help_text="例：○○市、○○町")
    kind = models.CharField(
        "種類",
        max_length=1,
        blank=True,
        choices=[("", "名称の末尾のとおり"), *((kind, kind) for kind in municipality.KINDS)],
        help_text="首長、住民、議会の呼称に使用します。",
    )
    address = models.CharField(
        "所在地", max_length=120, blank=True, help_text="庁舎の所在地。通知書などに記載されます。"
    )
    telephone = models.CharField("電話番号", max_length=40, blank=True, help_text="個人情報保護の担当課の番号")
    office = models.CharField(
        "個人情報保護の担当課",
        max_length=40,
        blank=True,
        default=municipality.OFFICE,
        help_text="画面と役割の名称になります。",
    )
    it_office = models.CharField(
        "情報システムの担当課",
        max_length=40,
        blank=True,
        default=municipality.IT_OFFICE,
        help_text="画面と役割の名称になります。",
    )
    review_board = models.CharField(
        "審査請求の諮問先",
        max_length=80,
        blank=True,
        default=municipality.REVIEW_BOARD,
        help_text="諮問書の宛先。自治体の名称は省きます。",
    )
    number_format = models.CharField(
        "業務登録番号の形式",
        max_length=20,
        blank=True,
        default=municipality.NUMBER_FORMAT,
        help_text="数字1桁を 9、英字1字を A で入力します（例：9999-99、A-999）。空欄の場合は形式を制限しません。",
    )
    modules_off = models.CharField("使用しない機能", max_length=400, blank=True, default="", editable=False)
    has_one_officer = models.BooleanField(
        "担当者が1人で、決裁は紙や文書管理システムで行う",
        default=False,
        help_text="担当者が、すべての課の入力を代行します。決裁日と決裁者を記録し、別の職員による承認と写しの確認は省略します。",
    )
    head_approves_filings = models.BooleanField(
        "課が提出する登録は、課長が承認する",
        default=False,
        help_text="業務と個人情報ファイルの登録、変更および廃止の申請を、課長の承認を経て提出します。",
    )
    started_on = models.DateField("初期設定の日", null=True, blank=True, editable=False)
    # The office sets these four fields on the public site page (公表サイト).
    publication_method = models.CharField(
        "公表の方法", max_length=10, choices=PUBLICATION_METHODS, default=publication.SERVER, editable=False
    )
    public_url = models.URLField("公表サイトのアドレス", blank=True, default="", editable=False)
    accessibility_url = models.URLField("ウェブアクセシビリティ方針のURL", blank=True, default="", editable=False)
    contact_url = models.URLField("問合せページのURL", blank=True, default="", editable=False)
    # Set on the page of the first annual report. A publication policy (公表の方針) in force overrides it.
    publishes_reports = models.BooleanField("発行した運用状況を公表する", default=False, editable=False)

    class Meta:
        verbose_name = "自治体"
        verbose_name_plural = "自治体"
        constraints = [models.CheckConstraint(name="ward_is_the_only_one", condition=Q(only=True))]

    def __str__(self) -> str:
        return self.name

    def clean(self) -> None:
        """Normalize and validate the format of activity numbers, also against the numbers already assigned."""
        self.number_format = unicodedata.normalize("NFKC", self.number_format).strip()
        if self.number_format and ("9" not in self.number_format or re.search("[0-8]", self.number_format)):
            raise ValidationError(
                {"number_format": "番号の例ではなく、数字の桁をすべて 9 で入力してください（例：999-99）。"}
            )
        ward_validating.send(Ward, ward=self)

    @property
    def facts(self) -> Municipality:
        """This row's settings as the plain `Municipality` object that the rest of the application uses."""
        return _build_municipality({name: getattr(self, name) for name in _FACTS})


class _JSONText(Func):
    """A database function that returns its columns as the text of a JSON array.

    Django's JSONArray would first run a feature probe on each SQLite connection.
    """

    function = "json_array"
    output_field = models.TextField()

    def as_postgresql(self, compiler: Any, connection: Any) -> Any:
        return self.as_sql(compiler, connection, template="json_build_array(%(expressions)s)::text")


def facts_subquery() -> Subquery:
    """Return a subquery for the municipality's settings as JSON, which saves a page a separate query.

    Parse the result with `facts_from`.
    """
    return Subquery(Ward.objects.values(facts=_JSONText(*_FACTS)))


def facts_from(column: str | None) -> Municipality:
    """Parse the JSON from `facts_subquery` into a Municipality. None gives the default settings."""
    return _build_municipality(dict(zip(_FACTS, json.loads(column), strict=True))) if column else Municipality()


def _build_municipality(values: dict[str, Any]) -> Municipality:
    """Build a Municipality from Ward field values.

    A blank `kind`, as in rows from earlier releases, is the name's last character if that is a kind, else 区.
    """
    ending = values["name"][-1:]
    given = {name: value for name, value in values.items() if value or name == "number_format"}
    given.setdefault("kind", ending if ending in municipality.KINDS else "区")
    if "started_on" in given:  # a string if the values came from JSON
        given["started_on"] = date.fromisoformat(str(given["started_on"]))
    return Municipality(**given)


class OrganHead(TrackedModel):
    """The title and name under which the head of an organ (実施機関の長) signs documents during a period."""

    organ = models.ForeignKey(
        "organization.Department",
        models.PROTECT,
        related_name="heads",
        limit_choices_to={"kind": "organ"},
        verbose_name="実施機関",
    )
    title = models.CharField(
        "職名", max_length=80, help_text="自治体の名称に続く部分。例：市長、教育委員会教育長、市長職務代理者 副市長"
    )
    name = models.CharField("氏名", max_length=80, blank=True, help_text="空欄の場合、文書には職名のみ記載されます。")
    valid_from = models.DateField("就任日", null=True, blank=True, help_text="空欄の場合は当初から適用します。")
    valid_to = models.DateField("退任日の翌日", null=True, blank=True)

    objects: ClassVar = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "実施機関の長"
        verbose_name_plural = "実施機関の長"
        ordering = ["organ_id", F("valid_from").asc(nulls_first=True)]
        constraints = [period_is_not_empty("organ_head", "退任日の翌日は、就任日より後の日にしてください。")]

    def __str__(self) -> str:
        return f"{self.title} {self.name}".strip()

    def clean(self) -> None:
        """Reject a period that overlaps that of another head of the same organ."""
        if other := OrganHead.objects.overlapping(self).filter(organ=self.organ_id).first():
            message = f"「{other}」と期間が重なっています。先に前任者の「在任の最終日」を入力してください。"
            raise ValidationError({"valid_from": message})
