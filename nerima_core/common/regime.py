"""The legal regime (制度) for personal data by date. A ward's own decisions are stored in the database instead.

The ward's ordinance (平成12年3月 練馬区条例第79号) applied until 2023-04-01, when the Act on the Protection of Personal
Information (平成15年法律第57号) began to apply directly to local public bodies (令和3年法律第37号第51条). Since then
the regime also depends on the body: the Act excludes local assemblies from its chapter 5, and treats hospitals and
clinics like private businesses.
"""

from dataclasses import dataclass
from datetime import date

from django.db.models import TextChoices


class Regime(TextChoices):
    """The legal regime (制度) that governs personal data: the former ordinance, the Act, or a special case under it."""

    ORDINANCE = "ordinance", "旧条例"
    ACT = "act", "個人情報保護法"
    MEDICAL = "medical", "個人情報保護法（病院・診療所）"
    ASSEMBLY = "assembly", "議会の定め（個人情報保護法第5章の対象外）"


class Body(TextChoices):
    """The kinds of municipal bodies that the Act treats differently."""

    ORDINARY = "ordinary", "議会・病院・診療所以外"
    ASSEMBLY = "assembly", "議会"
    MEDICAL = "medical", "病院・診療所"


@dataclass(frozen=True)
class Rules:
    """The rules and terms of one legal regime, in force from `first` to `last` inclusive (None means unbounded).

    consults_by_kind  whether linkages, outsourcing and out-of-purpose uses go to the council just for being such
    use_provision     the article that an out-of-purpose use record cites; its sheet's checkboxes are database rows
    living_only       the article under which information on the dead is not personal information (個人情報)
    chapter5          whether chapter 5 of the Act (duties of 行政機関等) applies, at least its file register
                      (ファイル簿) and disclosure
    outside_citation  the article that excludes the body from chapter 5

    An empty text means that no source states it.
    """

    regime: Regime
    first: date | None
    last: date | None
    consults_by_kind: bool
    use_provision: str
    living_only: str = ""
    bodies: frozenset[Body] = frozenset(Body)
    chapter5: bool = False
    outside_citation: str = ""
    sensitive_data: str = "要配慮個人情報"  # the regime's term for sensitive information


# Domain §3.3, §3.8 and §8-1.
TABLE = (
    Rules(
        regime=Regime.ORDINANCE,
        first=None,
        last=date(2023, 3, 31),
        consults_by_kind=True,  # 練馬区個人情報保護条例第13条、第17条
        use_provision="練馬区個人情報保護条例施行規則第8条",
        sensitive_data="要注意情報",  # released
    ),
    Rules(
        regime=Regime.ACT,
        first=date(2023, 4, 1),
        last=None,
        consults_by_kind=False,  # 法第129条: only if expert opinion is specially needed
        use_provision="個人情報の保護に関する法律第69条",
        living_only="個人情報の保護に関する法律第2条第1項",  # 「生存する個人に関する情報」
        bodies=frozenset({Body.ORDINARY}),
        chapter5=True,
    ),
    Rules(
        regime=Regime.MEDICAL,
        first=date(2023, 4, 1),
        last=None,
        # 法第58条第2項第1号: chapter 4 applies to running hospitals and clinics.
        # 法第125条第1項: of chapter 5, 第75条 and 第4節 still apply.
        consults_by_kind=False,
        use_provision="個人情報の保護に関する法律第18条",
        bodies=frozenset({Body.MEDICAL}),
        chapter5=True,
    ),
    Rules(
        regime=Regime.ASSEMBLY,
        first=date(2023, 4, 1),
        last=None,
        # 法第2条第11項第2号: 「地方公共団体の機関（議会を除く。…）」. The sources contain no rules of the assembly's
        # own.
        consults_by_kind=False,
        use_provision="",
        bodies=frozenset({Body.ASSEMBLY}),
        outside_citation="法第2条第11項第2号",
    ),
)


def on(day: date, body: Body = Body.ORDINARY) -> Rules:
    """Return the personal data rules in force on `day` for the given kind of body."""
    return next(rules for rules in TABLE if body in rules.bodies and (rules.last is None or day <= rules.last))


@dataclass(frozen=True)
class Exclusion:
    """A statutory ground (適用除外) for leaving a file out of the public file register, with its wording
    and citation.
    """

    code: str
    words: str
    citation: str


@dataclass(frozen=True)
class FileRules:
    """The rules for the public file register (個人情報ファイル簿), in force from `first` to `last` inclusive.

    `last` is None while they still apply. A file with at least `minimum_persons` persons is listed. The citations name
    the resulting duties: to create the register at once, publish it, correct it at once, and remove an entry promptly.
    """

    first: date
    last: date | None
    minimum_persons: int
    minimum_citation: str
    duty_citation: str
    make_citation: str
    publish_citation: str
    correct_citation: str
    remove_citation: str
    withhold_citation: str
    ordinance_register_citation: str
    exclusions: tuple[Exclusion, ...]


# Two grounds are not listed. 法第74条第2項第9号 is derived from the count of persons. 第5号 concerns files notified to
# the Commission under 第74条第1項, which binds only the national ministries.
_EXCLUSIONS = (
    Exclusion(
        "national_interest",
        "国の安全、外交上の秘密その他の国の重大な利益に関する事項を記録するファイル",
        "法第75条第2項第1号（第74条第2項第1号）",
    ),
    Exclusion(
        "criminal_investigation",
        "犯罪の捜査、租税に関する法律の規定に基づく犯則事件の調査または公訴の提起もしくは維持のためのファイル",
        "法第75条第2項第1号（第74条第2項第2号）",
    ),
    Exclusion(
        "personnel",
        "職員または職員であった者の人事、給与もしくは福利厚生などを専ら記録するファイル（採用試験を含む）",
        "法第75条第2項第1号（第74条第2項第3号）",
    ),
    Exclusion(
        "trial_processing",
        "専ら試験的な電子計算機処理の用に供するためのファイル",
        "法第75条第2項第1号（第74条第2項第4号）",
    ),
    Exclusion(
        "erased_within_a_year",
        "１年以内に消去することとなる記録情報のみを記録するファイル",
        "法第75条第2項第1号（第74条第2項第6号）",
    ),
    Exclusion(
        "mailing",
        "物品もしくは金銭の送付または業務上の連絡に必要な事項のみを記録するファイル",
        "法第75条第2項第1号（第74条第2項第7号）",
    ),
    Exclusion(
        "research",
        "職員が学術研究のため、その発意により作成し、または取得するファイル",
        "法第75条第2項第1号（第74条第2項第8号）",
    ),
    Exclusion(
        "similar_by_order",
        "上の各号に準ずるものとして政令で定めるファイル",
        "法第75条第2項第1号（第74条第2項第10号）",
    ),
    Exclusion(
        "part_of_published",
        "公表しているファイルの写しや一部で、利用目的、記録項目および記録範囲がその範囲内のもの",
        "法第75条第2項第2号",
    ),
    Exclusion(
        "manual_beside_published",
        "公表している電算処理ファイルと、利用目的および記録範囲が同じ範囲内のマニュアル処理ファイル",
        "法第75条第2項第3号、令第21条第7項",
    ),
)

# Domain §3.2. Before 2023-04-01, the ward registered its files under its own ordinance, and this register was not
# required.
FILE_TABLE = (
    FileRules(
        first=date(2023, 4, 1),
        last=None,
        minimum_persons=1000,
        minimum_citation="法第74条第2項第9号、令第20条第2項",
        duty_citation="法第75条第1項",
        make_citation="令第21条第1項",
        publish_citation="令第21条第5項",
        correct_citation="令第21条第3項",
        remove_citation="令第21条第4項",
        withhold_citation="法第75条第3項",
        # 法第75条第5項 only allows an ordinance to add another register, and names no number of persons.
        ordinance_register_citation="条例の定めによる",
        exclusions=_EXCLUSIONS,
    ),
)


def files_on(day: date) -> FileRules | None:
    """Return the rules for the public file register (個人情報ファイル簿) on `day`, or None if none was
    required then.
    """
    for rules in FILE_TABLE:
        if rules.first <= day and (rules.last is None or day <= rules.last):
            return rules
    return None
