"""選択肢: the fixed answers about a case."""

from django.db import models

from nerima_core.common.municipality import localize_lazy


class IncidentStatus(models.TextChoices):
    """事故の状態."""

    REPORTED = "reported", "所管課から報告"
    OPEN = "open", "対応中"
    CLOSED = "closed", "終了"
    CANCELLED = "cancelled", "取消"


class Channel(models.TextChoices):
    """経路: on which way the data left the hands it was in."""

    COUNTER = "counter", "窓口"
    POST = "post", "郵送"
    INTERNAL_POST = "internal_post", "交換便"
    MAIL = "mail", "メール"
    MAIL_CC = "mail_cc", "メール（CCに設定）"
    MAIL_TO = "mail_to", "メール（TOに設定）"
    WEB = "web", "Web設定"
    PHONE = "phone", "電話"
    MEDIUM = "medium", "媒体・端末"
    PAPER = "paper", "文書の管理"
    INTRUSION = "intrusion", "不正アクセス"
    RANSOMWARE = "ransomware", "ランサムウェア"
    OTHER = "other", "その他"


# What carried the data, where the channel says so.
MEDIA: dict[str, str] = {
    Channel.POST: "郵送物",
    Channel.INTERNAL_POST: "交換便の送付物",
    **dict.fromkeys((Channel.MAIL, Channel.MAIL_CC, Channel.MAIL_TO), "電子メール"),
    Channel.WEB: "ウェブサイト",
    Channel.PHONE: "電話",
    Channel.MEDIUM: "記録媒体・端末",
    Channel.PAPER: "文書",
}


class Harm(models.TextChoices):
    """Whether the data leaked, was lost, or was damaged."""

    YES = "yes", "発生した"
    FEARED = "feared", "おそれがある"
    NO = "no", "なし"


class Recipient(models.TextChoices):
    """だれの手にわたったか."""

    OTHER_PERSON = "other_person", "別人"
    OTHER_DEPARTMENT = "other_department", "他部署"
    UNSPECIFIED = "unspecified", "不特定"
    NOBODY = "nobody", "漏えいなし"


class Identifiability(models.TextChoices):
    """わたった情報から本人の識別."""

    IDENTIFIABLE = "identifiable", "識別できる"
    WITH_OTHER_DATA = "with_other_data", "他の情報との照合により識別できる"
    NOT_IDENTIFIABLE = "not_identifiable", "識別できない"


class PaymentMeans(models.TextChoices):
    """The means of payment that the data could be used to abuse."""

    ACCOUNT = "account", "預貯金口座"
    CARD = "card", "クレジットカード"
    BOTH = "both", "預貯金口座やクレジットカード"
    OTHER = "other", "その他"


class SecondaryDamage(models.TextChoices):
    """二次被害."""

    HAPPENED = "happened", "あった"
    FEARED = "feared", "おそれがある"
    NONE = "none", "確認されていない"


class Publication(models.TextChoices):
    """公表方法."""

    AT_ONCE = "at_once", "直ちに公表"
    BATCH = "batch", "半期ごとにまとめて公表"
    WITHHELD = "withheld", "公表しない"


class NoticeExemption(models.TextChoices):
    """本人に通知しないことのできる場合 (法第68条第2項ただし書)."""

    DIFFICULT = "difficult", "本人への通知が困難なため、代替措置を講じる（第1号）"
    NOT_DISCLOSABLE = "not_disclosable", "不開示情報が含まれる（第2号）"


class ActorKind(models.TextChoices):
    """だれが起こしたか: who was at work; an outsourcing partner's case is still the ward's."""

    WARD = "ward", localize_lazy("区直営")
    CONTRACTOR = "contractor", "委託事業者"
    OPERATOR = "operator", "指定管理者"
    SUBCONTRACTOR = "subcontractor", "再委託先"
    RECIPIENT = "recipient", "外部提供先"


class CauseCertainty(models.TextChoices):
    """原因の確度."""

    CONFIRMED = "confirmed", "確定"
    PRESUMED = "presumed", "推定"
    UNKNOWN = "unknown", "不明"


class Recovery(models.TextChoices):
    """回収の状況."""

    ALL = "all", "全部回収済"
    DELETED = "deleted", "全部削除確認済"
    PART = "part", "一部回収済"
    PART_DELETED = "part_deleted", "一部削除確認済"
    NONE = "none", "未回収"
    NOT_APPLICABLE = "not_applicable", "回収対象なし"


# Those in which something has been recovered or deleted.
RECOVERED = (Recovery.ALL, Recovery.DELETED, Recovery.PART, Recovery.PART_DELETED)


class SubcontractConsent(models.TextChoices):
    """Whether the ward had consented to a subcontract (再委託) that the contract's record does not list."""

    OPEN = "open", "未確認のまま終了"
    GIVEN = "given", "承諾していた"
    MISSING = "missing", "承諾していなかった"
