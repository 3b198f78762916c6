"""根拠: the boxes of the ordinance's form, and those of the Act that took its place on 2023-04-01 (domain §3.3)."""

from django.db import models


class Ground(models.TextChoices):
    """旧条例の根拠; the form's own words (domain §1.5-10)."""

    CONSENT = "consent", "本人の同意"
    LAW = "law", "法令等に定めがある"
    PUBLIC = "public", "出版、報道等により公にされている"
    EMERGENCY = "emergency", "緊急かつやむをえないと認められる"
    STATISTICS = "statistics", "専ら統計作成のため、本人の権利利益を不当に侵害するおそれがない"
    COUNCIL = "council", "審議会事項"
    PREAPPROVED = "preapproved", "審議会事前一括承認基準"


class ActGround(models.TextChoices):
    """法の根拠: 個人情報の保護に関する法律第69条, in the ward's spelling."""

    LAW = "act_law", "法令に基づく場合（法第69条第1項）"
    CONSENT = "act_consent", "本人の同意があるとき、または本人に提供するとき（法第69条第2項第1号）"
    INTERNAL = (
        "act_internal",
        "法令の定める事務に必要な限度で内部で利用し、相当の理由があるとき（法第69条第2項第2号）",
    )
    PUBLIC_BODY = (
        "act_public_body",
        "ほかの行政機関等に、その事務に必要な限度で提供し、相当の理由があるとき（法第69条第2項第3号）",
    )
    SPECIAL = (
        "act_special",
        "専ら統計の作成もしくは学術研究の目的、明らかに本人の利益、その他特別の理由があるとき（法第69条第2項第4号）",
    )


# The reason that the Act demands is written beside these.
NEED_REASON = (ActGround.INTERNAL, ActGround.PUBLIC_BODY, ActGround.SPECIAL)


class UseForm(models.TextChoices):
    """目的外利用・外部提供の形態 (domain §1.5-11)."""

    VIEWING = "viewing", "閲覧・転記"
    DOCUMENT = "document", "文書"
    DRAWING = "drawing", "図画"
    FILM = "film", "フィルム"
    MAGNETIC = "magnetic", "磁気ディスク等"
    COMPUTER = "computer", "電算処理"
    OTHER = "other", "その他"


_LIFE = "人の生命、身体または財産の保護のために必要で、本人の同意を得ることが困難であるとき"
_HEALTH = "公衆衛生の向上または児童の健全な育成の推進のために特に必要で、本人の同意を得ることが困難であるとき"
_COOPERATION = "国の機関等の法令の定める事務に協力する必要があり、本人の同意を得ると支障を及ぼすおそれがあるとき"


class MedicalGround(models.TextChoices):
    """A hospital's or clinic's grounds: 法第18条 for use, 第27条 for provision (法第58条第2項第1号, 第125条第1項)."""

    USE_CONSENT = "m18_consent", "本人の同意があるとき（法第18条第1項）"
    USE_LAW = "m18_law", "法令（条例を含む。）に基づく場合（法第18条第3項第1号）"
    USE_LIFE = "m18_life", f"{_LIFE}（法第18条第3項第2号）"
    USE_HEALTH = "m18_health", f"{_HEALTH}（法第18条第3項第3号）"
    USE_COOPERATION = "m18_cooperation", f"{_COOPERATION}（法第18条第3項第4号）"
    USE_OWN_RESEARCH = "m18_own_research", "学術研究機関等として学術研究目的で取り扱うとき（法第18条第3項第5号）"
    USE_RESEARCH = "m18_research", "学術研究機関等に学術研究目的で提供するとき（法第18条第3項第6号）"
    CONSENT = "m27_consent", "本人の同意があるとき（法第27条第1項）"
    LAW = "m27_law", "法令（条例を含む。）に基づく場合（法第27条第1項第1号）"
    LIFE = "m27_life", f"{_LIFE}（法第27条第1項第2号）"
    HEALTH = "m27_health", f"{_HEALTH}（法第27条第1項第3号）"
    COOPERATION = "m27_cooperation", f"{_COOPERATION}（法第27条第1項第4号）"
    RESEARCH = "m27_research", "学術研究に係る提供であるとき（法第27条第1項第5号から第7号まで）"
    NO_THIRD_PARTY = "m27_no_third_party", "委託、事業の承継または共同利用で、第三者に該当しないとき（法第27条第5項）"


class NumberGround(models.TextChoices):
    """The only grounds for 特定個人情報 (番号法第30条第1項, 第19条)."""

    USE = (
        "number_life",
        "人の生命、身体または財産の保護のために必要で、本人の同意があり、または同意を得ることが困難であるとき（番号法第30条）",
    )
    PROVISION = "number_19", "番号法が認める提供に該当するとき（番号法第19条）"


class AssemblyGround(models.TextChoices):
    """The assembly is no 行政機関等 (法第2条第11項第2号) and follows rules of its own."""

    RULE = "assembly_rule", "議会の条例その他の定めによるとき"


class NumberData(models.TextChoices):
    """特定個人情報 among the data of a record."""

    SPECIFIC = "specific", "特定個人情報を含む"
    EXCHANGE_LOG = "exchange_log", "情報提供等記録を含む"
    NONE = "none", "含まない"


class SensitiveData(models.TextChoices):
    """要配慮個人情報 among the data of a record."""

    YES = "yes", "含む"
    NO = "no", "含まない"


class ForeignBasis(models.TextChoices):
    """Why data may go to a third party abroad (法第71条第1項), where the ground itself does not allow it."""

    CONSENT = "consent", "外国にある第三者への提供を認める旨の本人の同意をあらかじめ得ている"
    EQUIVALENT = "equivalent", "我が国と同等の水準の制度を有する外国にある"
    CONFORMING = "conforming", "提供先が基準に適合する体制を整備している"


MEDICAL_USE = tuple(ground for ground in MedicalGround if ground.value.startswith("m18"))
MEDICAL_PROVISION = tuple(ground for ground in MedicalGround if ground not in MEDICAL_USE)
# The grounds that hold from 2023-04-01, by code.
CURRENT_GROUNDS: dict[str, models.TextChoices] = {
    ground.value: ground for family in (ActGround, MedicalGround, NumberGround, AssemblyGround) for ground in family
}
# The provision that is relied on is named beside these.
NEED_LAW = (ActGround.LAW, MedicalGround.USE_LAW, MedicalGround.LAW, NumberGround.PROVISION, AssemblyGround.RULE)
