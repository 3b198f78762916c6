"""Rules that depend on who holds the data or on its kind: the assembly, clinics, and My Number exchange logs
(情報提供等記録).
"""

from collections.abc import Collection

from disclosures.decisions.outcomes import ACCEPTING
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, OutcomeKind
from nerima_core.common.regime import Body

# The violations that a suspension request (利用停止請求) may allege: 法第98条第1項, as adapted for clinics by
# 第125条第3項.
_ALLEGATIONS = {
    Body.ORDINARY: (
        "法第61条第2項、第63条、第64条または第69条第1項・第2項の違反（利用の停止または消去）、"
        "第69条第1項・第2項または第71条第1項の違反（提供の停止）（法第98条第1項）"
    ),
    Body.MEDICAL: (
        "病院・診療所の運営に係る情報については、法第18条、第19条または第20条の違反（利用の停止または消去）、"
        "第27条第1項または第28条の違反（提供の停止）（法第125条第3項）"
    ),
}
ASSEMBLY_NOTE = (
    "議会が保有する情報に、法の開示等の規定は適用されません（法第2条第11項第2号）。"
    "期限、応じない理由、通知書の根拠、発出者および教示は、議会の条例で確認してください。"
)
EXCHANGE_RECORD_NOTE = (
    "情報提供等記録（マイナンバーによる情報連携の記録）は、"
    "移送できず、利用停止請求の対象にもなりません（番号法第31条第1項）。"
)


def allegations(case: DisclosureRequest, bodies: Collection[Body]) -> list[str]:
    """Return the violations that a request to suspend data use (利用停止請求) may allege against these bodies.

    Returns [] for other kinds of request, and for requests about My Number exchange logs (情報提供等記録).
    """
    if case.kind != RequestKind.SUSPENSION or case.is_exchange_record:
        return []
    return [words for body, words in _ALLEGATIONS.items() if body in bodies]


def notes(case: DisclosureRequest, bodies: Collection[Body]) -> list[str]:
    """Return notes on the special rules that apply to this request, for the person who decides it."""
    return [
        *([ASSEMBLY_NOTE] if Body.ASSEMBLY in bodies else []),
        *([EXCHANGE_RECORD_NOTE] if case.is_exchange_record else []),
        *(f"利用停止を請求できる理由：{words}" for words in allegations(case, bodies)),
    ]


def is_barred(case: DisclosureRequest, kind: OutcomeKind) -> bool:
    """Return whether 番号法第31条第1項 forbids this result of a request about My Number exchange logs.

    Such a request cannot be transferred to another organ, and the use of the logs cannot be suspended.
    """
    is_suspended = case.kind == RequestKind.SUSPENSION and kind in ACCEPTING
    return case.is_exchange_record and (kind == OutcomeKind.TRANSFERRED or is_suspended)
