"""Defines the default self-check items.

No statute lists any, so they are this project's wording of the legal duties.
"""

from typing import Any

from oversight.audits.standard_items import standard_items as audit_items
from oversight.safeguards.models import Duty
from oversight.safeguards.models.self_checks import AUDITED_ONLY

_GUIDELINE = "特定個人情報の適正な取扱いに関するガイドライン（行政機関等編）"
_SAFEGUARDS = [
    ("取扱規程に従って、特定個人情報を取得、利用、保存、提供および廃棄している", "別添1 2B", ""),
    ("事務取扱担当者と、その取り扱う特定個人情報の範囲を定めている", "別添1 2C a", Duty.HANDLERS),
    ("研修の対象者の全員が受講し、欠席した者には改めて受講させている", "別添1 2D b", Duty.TRAINING),
    ("システムの利用の記録を保存し、定期に確認している", "別添1 2C b", Duty.LOG_REVIEW),
    ("特定個人情報を取り扱う区域を定め、担当者以外の者が閲覧できないようにしている", "別添1 2E a", ""),
    ("書類や電子媒体を持ち運ぶときは、紛失を防ぐ措置を講じ、記録を残している", "別添1 2C b・2E c", ""),
    ("保存期間が経過した書類やデータを廃棄し、その記録を残している", "別添1 2E d", ""),
    ("システムを利用できる者を、事務取扱担当者に限定している", "別添1 2F a", ""),
    ("漏えい等が生じたときの報告先と手順を、課の職員に周知している", "別添1 2C d", ""),
    ("委託先における取扱いの状況を、報告や実地の検査により把握している", "第4-2-(1)", Duty.INSPECTIONS),
]


def standard_items() -> list[dict[str, Any]]:
    """Return the field values of the default self-check items.

    The audit items based on the Act come first, then the safeguards of the My Number guideline.
    """
    of_the_act = [one for one in audit_items() if one["source_note"].startswith("個人情報の保護に関する法律")]
    rows = [(one["text"], one["source_note"], one["register"]) for one in of_the_act]
    rows = [(text, note, "" if register in AUDITED_ONLY else register) for text, note, register in rows]
    rows += [(text, f"{_GUIDELINE}{place}", duty) for text, place, duty in _SAFEGUARDS]
    return [
        {"text": text, "source_note": note, "register": str(register), "position": 10 * place}
        for place, (text, note, register) in enumerate(rows, start=1)
    ]
