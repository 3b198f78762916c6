"""Suggests item kinds (記録の種別) from keywords in an activity's list of recorded items.

The keywords are the form's own examples and similar words. Suggestions are only shown beside the checkboxes, and a kind
is stored only when a person ticks it.
"""

import re
import unicodedata
from collections.abc import Collection

from registry.activities.kinds import NOT_SENSITIVE, ItemKind

_WORDS = {
    ItemKind.FAMILY_REGISTER: "氏名|名前|(?<!メール)住所|生年月日|年齢|性別|本籍|国籍|戸籍|続柄|親族|世帯主|婚歴|婚姻",
    ItemKind.SOCIAL_STATUS: "職業|勤務先|役職|職名|地位|職歴|学歴|(?<!受給)(?<!保険)(?<!保険者)(?<!在留)資格",
    ItemKind.ECONOMY: "収入|年収|所得|給与|財産|資産|預金|貯金|口座|税額|課税|納税|滞納|負債|扶助|生活保護|年金額",
    ItemKind.HEALTH: "健康(?!保険)|病歴|病名|病状|傷病|疾病|既往|障害|障がい|健診|検診|診療|診断|調剤|レセプト|服薬"
    "|通院|入院|要介護|予防接種|妊娠|アレルギー|身長|体重|視力|聴力",
    ItemKind.LIVING: "(?:家庭|家族|世帯|居住|生活)の?(?:状況|構成|環境)|住居|趣味|嗜好",
    ItemKind.KNOWLEDGE: "成績|学力|試験の?結果",
    ItemKind.BELIEF: "政党|宗教|信仰|信条|思想|主義|主張",
}


def kinds_in(items: str) -> list[ItemKind]:
    """Return the item kinds whose keywords occur in the text, in the form's order. "Other" (その他) is
    never included.
    """
    text = NOT_SENSITIVE.sub("、", unicodedata.normalize("NFKC", items))
    return [kind for kind, words in _WORDS.items() if re.search(words, text)]


def suggestion_note(items: str, ticked: Collection[str]) -> str:
    """Return a sentence suggesting the categories of personal data that `items` mentions but `ticked` lacks, or ""."""
    names = [kind.short for kind in kinds_in(items) if kind not in ticked]
    if not names:
        return ""
    return f"記録項目からの候補（未選択）：{'、'.join(names)}。該当する場合は、選択してください。"
