"""The default audit items from 2023-04-01.

No statute lists audit items. These are derived from the statutory duties, and their wording is not official.
"""

from typing import Any

from nerima_core.common.municipality import localize
from oversight.audits.models import Register
from registry.records.sheets.regimes import CRITERIA_CLOSED

_ACT = "個人情報の保護に関する法律"
_MARKS = "アイウエオカキクケコサシスセソタ"
# Each item's text, the article of its duty, and the register that answers it in the precheck.
_DUTIES = [
    ("利用目的をできる限り特定し、その達成に必要な範囲を超えて個人情報を保有していない", "第61条", Register.ACTIVITIES),
    ("本人から直接書面で個人情報を取得するときは、あらかじめ利用目的を明示している", "第62条", ""),
    ("個人情報を不適正な方法で利用せず、不正の手段で取得していない", "第63条・第64条", ""),
    ("保有個人情報が過去または現在の事実と合致するよう努めている", "第65条", ""),
    ("保有個人情報の安全管理のために必要かつ適切な措置を講じている", "第66条第1項", Register.SELF_CHECKS),
    ("委託先、指定管理者および再委託先の安全管理措置を確認している", "第66条第2項", Register.OUTSOURCINGS),
    ("漏えい等が生じたときは、必要な報告および本人への通知を行っている", "第68条", Register.LEAK_REPORTS),
    ("保有個人情報を目的外利用しているときは、その根拠がある", "第69条", Register.USES),
    ("保有個人情報を目的外に提供しているときは、その根拠がある", "第69条", Register.PROVISIONS),
    ("必要があるときは、提供先に対して措置を講ずることを求めている", "第70条・第72条", ""),
    ("外国にある第三者に目的外に提供するときは、本人の同意その他の要件を満たしている", "第71条", ""),
    ("個人情報ファイル簿を作成し、公表している", "第75条", Register.FILES),
]
_OWN_RULE = "見本：法に定めのない手続です。自治体の定めがないときは、適用を終了してください。"


def standard_items() -> list[dict[str, Any]]:
    """Return the field values of each default audit item, in order and adapted to the municipality's terms."""
    rows = [(f"{text}（法{article}）", f"{_ACT}{article}", register) for text, article, register in _DUTIES]
    rows += [
        (
            "特定個人情報の管理の状況を点検し、利用の記録を保存して定期に分析している",
            "特定個人情報の適正な取扱いに関するガイドライン（行政機関等編）別添1",
            Register.LOG_REVIEWS,
        ),
        (
            "個人情報の保護に関する研修を行い、特定個人情報ファイルを取り扱う者の全員が受講している",
            "番号法第29条の2、同法施行令第32条",
            Register.TRAININGS,
        ),
        (localize("区の定めがあるときは、目的外利用（外部提供）状況調査票を提出している"), _OWN_RULE, Register.SURVEYS),
        (localize("区の定めがあるときは、電算結合について、その手続を行っている"), _OWN_RULE, Register.LINKAGES),
    ]
    return [
        {
            "mark": mark,
            "text": text,
            "register": register,
            "source_note": note,
            "position": 100 + place,
            "valid_from": CRITERIA_CLOSED,
        }
        for place, (mark, (text, note, register)) in enumerate(zip(_MARKS, rows, strict=True))
    ]
