"""開示等請求の基礎データ: who may ask, what proves it, why a part is withheld, and how days are counted."""

from django.db import models

from disclosures.kinds import KINDS, RequestKind
from disclosures.models.dated import Dated
from nerima_core.common.validators import reason_text

_REGIMES = [(regime.value, regime.label) for regime in KINDS]


class Authority(models.TextChoices):
    """代理権の種類: a 戸籍 shows no 委任, and a 委任状 no parent or guardian (令第22条第3項)."""

    STATUTORY = "statutory", "法定代理"
    MANDATE = "mandate", "任意代理（委任）"
    EITHER = "either", "区別しない"


_AUTHORITY_WORDS = {Authority.MANDATE: ("任意", "委任"), Authority.STATUTORY: ("法定", "戸籍", "後見", "登記事項")}


def _authority_field() -> models.CharField:
    said = "、".join(f"「{'」「'.join(words)}」は{kind.label}" for kind, words in _AUTHORITY_WORDS.items())
    help_text = f"未選択のときは、名称の語句で判断します（{said}）。"
    return models.CharField("代理権の種類", max_length=12, choices=Authority, blank=True, help_text=help_text)


def authority_of(row: RequesterKind | ProofKind) -> Authority:
    """As the office has set it, else as the row's name says."""
    named = [kind for kind, words in _AUTHORITY_WORDS.items() if any(word in row.name for word in words)]
    return Authority(row.authority or (named[0] if len(named) == 1 else Authority.EITHER))


class RequesterKind(Dated):
    """請求者の区分: 本人, 法定代理人, 任意代理人 (法第76条); a representative proves the authority too."""

    name = models.CharField("名称", max_length=80, unique=True)
    is_representative = models.BooleanField("代理人", default=False, help_text="本人の氏名と、代理権の確認が必要です。")
    authority = _authority_field()

    class Meta(Dated.Meta):
        verbose_name = "請求者の区分"
        verbose_name_plural = "請求者の区分"

    def __str__(self) -> str:
        return self.name


class Proves(models.TextChoices):
    """確認できること."""

    IDENTITY = "identity", "本人であること"
    AUTHORITY = "authority", "代理権"
    RESIDENCE = "residence", "住所（郵送のときの住民票の写し等）"


class ProofKind(Dated):
    """確認書類の種類: which paper was seen; a copy of it is never kept (令第22条)."""

    name = models.CharField("名称", max_length=80, unique=True)
    proves = models.CharField("確認できること", max_length=12, choices=Proves)
    # 戸籍謄本, 委任状, 住民票の写し: made within so many days before the request (令第22条); null: no such limit.
    fresh_days = models.PositiveSmallIntegerField("作成からの日数", null=True, blank=True)
    authority = _authority_field()

    class Meta(Dated.Meta):
        verbose_name = "確認書類の種類"
        verbose_name_plural = "確認書類の種類"

    def __str__(self) -> str:
        return self.name


class Ground(Dated):
    """応じない理由: one head of the law or the ordinance (法第78条第1項, 第92条, 第100条), for one kind of request.

    A ward uses those that concern it.
    """

    regime = models.CharField("制度", max_length=12, choices=_REGIMES)
    kind = models.CharField("請求の種類", max_length=16, choices=RequestKind, default=RequestKind.DISCLOSURE)
    code = models.SlugField("略号", max_length=40, unique=True)
    article = models.CharField("条文", max_length=80)
    words = models.CharField("内容", max_length=200)

    class Meta(Dated.Meta):
        verbose_name = "応じない理由"
        verbose_name_plural = "応じない理由"

    def __str__(self) -> str:
        return f"{self.article}（{self.words}）"


class Phrase(Dated):
    """理由の文例: how the ward words a ground in its notices."""

    ground = models.ForeignKey(Ground, models.PROTECT, related_name="phrases", verbose_name="応じない理由")
    title = models.CharField("見出し", max_length=80)
    text = models.TextField("文例", validators=[reason_text])

    class Meta(Dated.Meta):
        verbose_name = "理由の文例"
        verbose_name_plural = "理由の文例"

    def __str__(self) -> str:
        return self.title


class CountedBy(models.TextChoices):
    """数えるもの."""

    REQUEST = "request", "請求の件数"
    OUTCOME = "outcome", "決定の件数"


class CountingPolicy(Dated):
    """件数の数え方: whether 表2 and 表3 of the 運用状況 count requests, or each decision on them.

    In force on the first day of a fiscal year: its tables are counted so. Of several rows the last one to begin holds.
    """

    counted_by = models.CharField("集計の単位", max_length=8, choices=CountedBy)

    class Meta(Dated.Meta):
        verbose_name = "件数の数え方"
        verbose_name_plural = "件数の数え方"
        ordering = [models.F("valid_from").asc(nulls_first=True), "pk"]

    def __str__(self) -> str:
        return self.get_counted_by_display()


class BandKind(models.TextChoices):
    """期間の区分の種類."""

    DAYS = "days", "日数"
    EXTENDED = "extended", "延長したもの"
    WITHDRAWN = "withdrawn", "取り下げられたもの"


class DayBand(Dated):
    """決定期間の区分: one row of 表3 of the 運用状況; `up_to` is its last day, both kinds of rows in their order.

    In force on the first day of a fiscal year: the table of that year has it.
    """

    code = models.SlugField("略号", max_length=40)
    label = models.CharField("名称", max_length=80)
    kind = models.CharField("種類", max_length=12, choices=BandKind, default=BandKind.DAYS)
    up_to = models.PositiveSmallIntegerField("何日目まで", null=True, blank=True)

    class Meta(Dated.Meta):
        verbose_name = "決定期間の区分"
        verbose_name_plural = "決定期間の区分"
        constraints = [
            *Dated.Meta.constraints,
            models.CheckConstraint(
                name="dayband_days_have_an_end",
                condition=models.Q(kind="days", up_to__isnull=False) | ~models.Q(kind="days") & models.Q(up_to=None),
                violation_error_message="日数の区分には、何日目までかを入力します。他の区分では空欄にします。",
            ),
        ]

    def __str__(self) -> str:
        return self.label
