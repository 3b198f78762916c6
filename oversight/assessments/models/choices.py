"""選択肢: the fixed answers about an assessment."""

from django.db import models

from nerima_core.common.assessment_rules import AssessmentLevel

# What can be assessed; Level.NONE is no assessment. Each as its 評価書 and the tables of the 運用状況 call it.
LEVELS = {AssessmentLevel.BASIC: "基礎項目", AssessmentLevel.PRIORITY: "重点項目", AssessmentLevel.ALL: "全項目"}


class Exemption(models.TextChoices):
    """評価の対象外: the files of the 事務 are all of a kind that is not assessed (規則第4条第1号・第2号)."""

    STAFF = "staff", "職員の人事等のファイルだけを扱う"
    MANUAL = "manual", "手作業で処理するファイルだけを扱う"

    @property
    def article(self) -> str:
        """The head that leaves it out."""
        return "規則第4条第1号" if self is Exemption.STAFF else "規則第4条第2号"


class NetworkUse(models.TextChoices):
    """情報連携: whether the 事務 uses the 情報提供ネットワークシステム."""

    YES = "yes", "実施する"
    NO = "no", "実施しない"
    OPEN = "open", "未定"


class Counted(models.TextChoices):
    """人数の種類."""

    PERSONS = "persons", "対象人数"
    HANDLERS = "handlers", "取扱者数"


class Occasion(models.TextChoices):
    """評価のきっかけ."""

    FIRST = "first", "新規"
    CHANGE = "change", "重要な変更"
    LEVEL = "level", "しきい値判断の結果の変更"
    RENEWAL = "renewal", "5年を経過する前の再実施"
    AGAIN = "again", "再評価（理由は不明）"
    CORRECTION = "correction", "評価書の修正"


class AssessmentStatus(models.TextChoices):
    """評価の状態."""

    RUNNING = "running", "実施中"
    DONE = "done", "終了"
    DROPPED = "dropped", "取りやめ"
