"""注意: what a reader of a sheet should know, though it keeps nothing back (warnings, never refusals)."""

from collections.abc import Iterator

from nerima_core.common import municipality, regime
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from registry.records.contracts.copied_terms import copied_term_remarks
from registry.records.interview.question_definitions import questions
from registry.records.models import ActGround, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.names import lists_several_companies
from registry.records.register.services.validity import is_barred
from registry.records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS, UNCONFIRMED, items_of
from registry.records.sheets.kinds import is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import (
    BETWEEN_ORGANS,
    allowed_families,
    foreign_problems,
    ground_problems,
    is_same_organ,
    seems_number_data,
)
from registry.records.sheets.regimes import CRITERIA_CLOSED, Successor, successors
from registry.records.states import UNDECIDED, Status


def remarks(record: RecordVersion) -> list[str]:
    """Sentences to be shown beside the sheet."""
    found = [*_withdrawn_consent(record), *_of_the_grounds(record)]
    found += copied_term_remarks(record)
    if record.status in UNDECIDED and record.valid_from is None and not record.is_end:
        found += _denied_categories(record)
        if lists_several_companies(getattr(record, "partner_name", "")):
            found.append(
                "相手方が複数入力されています。検査や証明書は相手方ごとに管理するため、"
                "ここには1者を入力し、他の相手方は「記録票を追加」から入力してください。"
            )
    if isinstance(record, WithPartner) and record.partner_is_open:
        if record.may_name_partner and record.valid_from:
            found.append("相手方が未定です。決定後に、「相手方を登録」から名称を入力してください。")
        elif record.valid_from:
            found.append("相手方が未定です。決定後に、変更の案件を作成してください。")
        elif not questions()["undecided"].answer(record):
            found.append("相手方が未定です。名称は、決定後に登録します。")
    if getattr(record, "subcontracts", None) and questions()["subcontracting"].answer(record) == ["forbidden"]:
        found.append("再委託を「認めない」と回答していますが、再委託先が入力されています。どちらかを修正してください。")
    return found


def successor_grounds(record: RecordVersion) -> list[Successor]:
    """For an old record carried over into the Act: what the Act has for each old ground that is still ticked."""
    kind = kind_of(record)
    if not kind.has_grounds or not is_judged_by_act(record):
        return []
    found = successors(record.grounds, kind.act_grounds)
    # They are all of 法第69条, which does not hold for every record.
    return found if found and allowed_families(record)[0].grounds == kind.act_grounds else []


def _denied_categories(record: RecordVersion) -> Iterator[str]:
    """Name a word among the items that speaks against 含まない."""
    denied = {}
    if record.sensitive_data != "yes":
        denied["sensitive_data"] = SENSITIVE_WORDS
    if not record.has_number_data:
        denied["number_data"] = NUMBER_WORDS
    for name, words in denied.items():
        if hit := words.search(items_of(record)):
            answer = "含まない" if getattr(record, name) else UNCONFIRMED
            yield f"項目に「{hit[0]}」がありますが、{kind_of(record).label_of(name)}は「{answer}」です。"


def _withdrawn_consent(record: RecordVersion) -> Iterator[str]:
    if record.consent_ends_on is not None:
        day = format_date(record.consent_ends_on)
        effect = "この記録票は、効力を生じません。" if is_barred(record) else ""
        yield f"提供課が同意を撤回しています（利用は{day}まで）。{effect}理由：{record.consent_end_reason}"


def _of_the_grounds(record: RecordVersion) -> Iterator[str]:
    """A draft is told what would be refused; a migrated record, which nothing refuses, what the law bars."""
    if not kind_of(record).has_grounds or record.is_end or not is_judged_by_act(record):
        return
    if record.status in UNDECIDED and record.valid_from is None:
        yield from _of_the_organs(record)
    if record.status == Status.DRAFT:
        yield from _of_another_body(record)
        if seems_number_data(record):
            yield "個人番号を含む場合は、「特定個人情報」の欄で選択してください。選択できる根拠が限られます。"
    if record.status == Status.DRAFT or record.is_migrated:
        if record.status == Status.DRAFT or record.has_number_data:
            yield from ground_problems(record)
        yield from foreign_problems(record)


def _of_the_organs(record: RecordVersion) -> Iterator[str]:
    """法第69条第2項第2号 holds within one 実施機関, and 第3号 between two."""
    grounds, partner = getattr(record, "grounds", ()), "".join(getattr(record, "partner_name", "").split())
    if BETWEEN_ORGANS in allowed_families(record):
        if not record.is_change:  # if either side could file it, the yearly figures could count it twice
            yield (
                "他の実施機関が保有する情報の利用は、内部での利用ではなく提供に当たります。"
                "情報を保有する課が、外部提供記録票（法第69条第2項第3号など）を作成してください。"
            )
        elif ActGround.INTERNAL in grounds:
            yield BETWEEN_ORGANS.rule
    if ActGround.PUBLIC_BODY in grounds and partner and _is_of_own_organ(partner, record.proposal.department):
        yield (
            "提供先が同じ実施機関の組織であれば、提供ではなく内部での利用に当たり、法第69条第2項第3号は根拠になりません。"
            "利用する課が、目的外利用記録票（同項第2号など）を作成してください。"
        )


def _is_of_own_organ(name: str, own: Department) -> bool:
    """Only our own names may stand before the unit's: another city has a 税務課 too."""
    units = Department.objects.filter(name__in=[name[at:] for at in range(len(name))])
    for unit in units.select_related("parent__parent"):
        rest, ours = name, municipality.current()
        for above in unit.lineage:
            rest = rest.removesuffix(above.name)
        if rest in {"", ours.name, ours.name.removesuffix(ours.kind)} and is_same_organ(unit, own):
            return True
    return False


def _of_another_body(record: RecordVersion) -> Iterator[str]:
    rules = record.proposal.department.rules_on(CRITERIA_CLOSED)
    if rules.regime is regime.Regime.ASSEMBLY:
        yield (
            f"議会が保有する情報には、法第69条の根拠は適用されません（{rules.outside_citation}）。"
            "他の実施機関の情報を議会が利用するときは、その実施機関からの提供として同条によります。"
        )
    elif rules.regime is regime.Regime.MEDICAL:
        yield (
            f"病院・診療所が保有する情報の目的外利用は{rules.use_provision}、提供は同法第27条によります。"
            "他の課の情報を利用する場合は、その課の側の根拠（法第69条）を選択してください。"
        )
