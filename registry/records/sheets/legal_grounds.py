"""Determines the legal grounds allowed for a use or provision from 2023-04-01, and what a recipient abroad also needs.

They depend on who holds the data (an ordinary organ, a clinic, the assembly) and on whether it is My Number data
(特定個人情報).
"""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from django.db.models import TextChoices

from nerima_core.common.regime import Body
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name
from registry.records.models.grounds import (
    CURRENT_GROUNDS,
    MEDICAL_PROVISION,
    MEDICAL_USE,
    ActGround,
    AssemblyGround,
    ForeignBasis,
    MedicalGround,
    NumberData,
    NumberGround,
)
from registry.records.sheets.data_categories import NUMBER_WORDS, items_of
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION, kind_of


class GroundFamily(NamedTuple):
    """A group of legal grounds for using or providing personal data, such as those of one article.

    `rule` is the error message shown when a ground outside the group is selected.
    """

    title: str
    grounds: tuple[TextChoices, ...]
    rule: str


_ORDINARY = "根拠は、法第69条の中から選択してください。"
_ASSEMBLY = GroundFamily(
    "議会の根拠",
    (AssemblyGround.RULE,),
    "議会が保有する情報に、法第69条は適用されません（法第2条第11項第2号）。「議会の条例その他の定めによるとき」を選択してください。",
)
_BY_BODY = {
    OUT_OF_PURPOSE.code: {
        Body.ORDINARY: GroundFamily("法第69条", OUT_OF_PURPOSE.act_grounds, _ORDINARY),
        Body.MEDICAL: GroundFamily(
            "病院・診療所の根拠（法第18条）",
            MEDICAL_USE,
            "病院・診療所が保有する情報に、法第69条は適用されません（法第125条第1項）。法第18条の中から選択してください。",
        ),
        Body.ASSEMBLY: _ASSEMBLY,
    },
    PROVISION.code: {
        Body.ORDINARY: GroundFamily("法第69条", PROVISION.act_grounds, _ORDINARY),
        Body.MEDICAL: GroundFamily(
            "病院・診療所の根拠（法第27条）",
            MEDICAL_PROVISION,
            "病院・診療所が保有する情報に、法第69条は適用されません（法第125条第1項）。法第27条の中から選択してください。",
        ),
        Body.ASSEMBLY: _ASSEMBLY,
    },
}
_BY_NUMBER = {
    OUT_OF_PURPOSE.code: GroundFamily(
        "特定個人情報の根拠（番号法）",
        (NumberGround.USE,),
        "特定個人情報の目的外利用は、人の生命、身体または財産の保護のために必要な場合に限られます（番号法第30条）。"
        "該当するときは番号法の根拠だけを選択し、該当しないときは特定個人情報を除いてください。",
    ),
    PROVISION.code: GroundFamily(
        "特定個人情報の根拠（番号法）",
        (NumberGround.PROVISION,),
        "特定個人情報は、番号法第19条に該当する場合に限り提供できます。"
        "該当するときは番号法の根拠だけを選択し、該当しないときは特定個人情報を除いてください。",
    ),
}
TO_THE_ASSEMBLY = GroundFamily(
    "議会が利用するときの根拠（法第69条）",
    PROVISION.act_grounds,
    "議会による利用は、内部での利用ではなく提供に当たります。法第69条第2項第2号ではなく、同項第3号などを選択してください。",
)
BETWEEN_ORGANS = GroundFamily(
    "他の実施機関の情報を利用するときの根拠（法第69条）",
    PROVISION.act_grounds,
    "他の実施機関が保有する情報の利用は、内部での利用ではなく提供に当たります。"
    "根拠は、法第69条第2項第2号ではなく、同項第3号などを選択してください。",
)
# Those of 第2号 and 第3号 follow the Commission's Q&A for public bodies (Q3-3-6), and the others the article's wording.
EXAMPLES = {
    ActGround.LAW: "例：刑事訴訟法第197条第2項による照会に回答する。",
    ActGround.CONSENT: "例：申請者が、申請書で税の情報の確認に同意している。",
    ActGround.INTERNAL: "例：大規模な災害のときに、行方不明者を探すため、同じ実施機関の中で利用する。",
    ActGround.PUBLIC_BODY: "例：大規模な災害のときに、行方不明者を探すため、他の行政機関に提供する。",
    ActGround.SPECIAL: "例：専ら学術研究に使う目的で、大学に提供する。",
}
# With these grounds a recipient abroad needs nothing more: 法第71条第1項, and for clinics 第28条第1項.
_ENOUGH_ABROAD = {
    ActGround.LAW, ActGround.SPECIAL, NumberGround.PROVISION, AssemblyGround.RULE, MedicalGround.LAW,
    MedicalGround.LIFE, MedicalGround.HEALTH, MedicalGround.COOPERATION, MedicalGround.RESEARCH,
}  # fmt: skip


def families_of_kind(record: Any) -> list[GroundFamily]:
    """Return the groups of legal grounds for a record of out-of-purpose use, or of provision, of personal data.

    There are four, which depend only on which of the two the record is. In order, they are for data held by ordinary
    departments (法第69条), by hospitals and clinics, and by the assembly, and for My Number data (特定個人情報). Makes
    no query.
    """
    code = kind_of(record).code
    return [*_BY_BODY[code].values(), number_family(record)]


def number_family(record: Any) -> GroundFamily:
    """Return the legal grounds for My Number data (特定個人情報) in a record of out-of-purpose use or provision."""
    return _BY_NUMBER[kind_of(record).code]


def families_by_body(record: Any) -> list[GroundFamily]:
    """Return the groups of legal grounds for a record's use or provision of data, according to who holds the data.

    The law differs for the assembly, for hospitals and clinics, and for all other departments. For an out-of-purpose
    use, the holder is the providing department. A clinic that uses the data of one of those other departments may also
    cite 法第18条.
    """
    by_body, own = _BY_BODY[kind_of(record).code], record.proposal.department
    provider = getattr(record, "providing_department", None) or own
    user, holder = own.body, provider.body
    if (user, holder) == (Body.ASSEMBLY, Body.ORDINARY):
        return [TO_THE_ASSEMBLY]
    # 第2号 stays selectable beside 第3号, so that a record accepted on that ground can still be corrected and ended.
    between = [BETWEEN_ORGANS] if holder is Body.ORDINARY and not is_same_organ(own, provider) else []
    if (user, holder) == (Body.MEDICAL, Body.ORDINARY):
        return [by_body[holder], *between, by_body[user]]
    return [by_body[holder], *between]


def in_statute_order[Code: str](grounds: Iterable[Code]) -> list[Code]:
    """Return each of the grounds once, with those of 法第69条 in the article's order and the others where they were."""
    distinct = list(dict.fromkeys(grounds))
    of_the_act = iter(sorted((code for code in distinct if code in ActGround), key=ActGround.values.index))
    return [next(of_the_act) if code in ActGround else code for code in distinct]


def is_same_organ(one: Department, other: Department) -> bool:
    """Return whether two departments are under the same top-level authority (実施機関), such as the mayor.

    Names are compared too, because organization charts of different years have 区長 and 区長部局 for the same one.
    """
    return one.lineage[-1] == other.lineage[-1] or organ_name(one) == organ_name(other)


def allowed_families(record: Any) -> list[GroundFamily]:
    """Return the groups of legal grounds that a record of out-of-purpose use or provision of data may cite."""
    return [number_family(record)] if record.has_number_data else families_by_body(record)


def ticked_families(record: Any) -> list[GroundFamily]:
    """Return the groups of legal grounds in which the record has at least one ground selected. Makes no query."""
    return [family for family in families_of_kind(record) if set(family.grounds) & set(record.grounds)]


def ground_problems(record: Any) -> Iterator[str]:
    """Yield an error message if the law does not allow the record's selected grounds under the current Act.

    It queries only for a record without My Number data (特定個人情報).
    """
    ticked = [CURRENT_GROUNDS[code] for code in record.grounds if code in CURRENT_GROUNDS]
    if record.number_data == NumberData.EXCHANGE_LOG and kind_of(record) is OUT_OF_PURPOSE:
        yield (
            "情報提供等記録（マイナンバーによる情報連携の記録）は、目的外に利用できません（番号法第31条第1項）。"
            "利用する情報から除いてください。"
        )
    elif not record.has_number_data and any(isinstance(ground, NumberGround) for ground in ticked):
        yield "番号法の根拠は、特定個人情報を含むときだけ選択できます。「特定個人情報」の欄か、根拠を改めてください。"
    elif ticked:
        families = allowed_families(record)
        if set(ticked) - {ground for family in families for ground in family.grounds}:
            yield families[0].rule


def foreign_problems(record: Any) -> Iterator[str]:
    """Yield an error message if a record of providing data has missing or inconsistent fields on a recipient abroad.

    Makes no query.
    """
    if kind_of(record) is not PROVISION:
        return
    country, article = record.foreign_country.strip(), foreign_article(record)
    if not country and (record.foreign_basis or record.foreign_information.strip()):
        yield "「提供先のある外国」が空欄です。国名を入力するか、外国への提供の欄を空欄にしてください。"
    elif country in {"日本", "日本国", "国内"}:
        yield "提供先が国内にあるときは、「提供先のある外国」を空欄にしてください。"
    elif country and not record.foreign_basis and not _ENOUGH_ABROAD & set(record.grounds):
        yield (
            f"この根拠で外国にある第三者に提供するには、その旨の本人の同意などが必要です（{article}第1項）。"
            "「外国への提供の要件」を選択してください。"
        )
    elif record.foreign_basis == ForeignBasis.CONSENT and not record.foreign_information.strip():
        yield (
            f"同意を得る前に、その外国の制度と提供先が講ずる措置を本人に知らせる必要があります（{article}第2項）。"
            "「同意の前に本人に提供した情報」を入力してください。"
        )


def foreign_article(record: Any) -> str:
    """Return the citation of the article on recipients abroad that matches the record's legal grounds."""
    return "法第28条" if set(MEDICAL_PROVISION) & set(record.grounds) else "法第71条"


def seems_number_data(record: Any) -> bool:
    """Return whether the record's items mention My Number (個人番号) although it does not declare such data
    (特定個人情報).
    """
    return not record.has_number_data and bool(NUMBER_WORDS.search(items_of(record)))
