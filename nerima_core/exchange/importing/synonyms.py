"""Normalizes the synonyms that municipalities use in their column headings."""

import re
from functools import lru_cache

# Applied in order to a heading's normalized key, in which kana are katakana and の is removed.
_WORDS = [
    (re.compile(pattern), usual)
    for pattern, usual in (
        ("漏洩|流出", "漏エイ"),
        (
            "(?<=.)(?:等|シタ|スル|シテイル|サレル|サレテイル|ニ係ル|ニ関スル)|^(?:当該|主ナ|本件)|ヲ|(?<=..)(?:有無|別)$",
            "",
        ),
        ("事務事業|事務|事業(?![者所])", "業務"),
        ("(?:個人情報)?取扱(?=業務)", ""),
        ("(?:保有|管理)?個人(?:情報|データ)", "情報"),
        ("^(?:事故|事案|事件|インシデント|漏エイ)+(?=..)", ""),
        ("(?<=.)(?:名称|名)$", ""),
        ("日時|月日|日付|時期", "日"),
        ("件数", "数"),
        ("概要", "内容"),
        ("種類|類型|区分|分類|態様", "種別"),
        ("担当|主管|所掌", "所管"),
        ("部署|部課|所属|組織|課室|課所|課係", "課"),
        ("^業務(?=所管)", ""),
        ("^(?:保有課|提供元|提供課?)(?=業務)", "保有"),
        ("^(?:利用課|利用先|提供先)(?=業務)", "利用"),
        ("(?:受託|受注|請負|委託|契約)(?:業者|事業者|会社|相手方?|先)|(?:受託|受注|請負)者", "委託先"),
        ("(?:履行|契約|委託|実施|業務|利用|提供|使用)+期間", "期間"),
        ("判明|発見|覚知|認知|把握", "発覚"),
        ("届出", "登録"),
        ("取得|入手", "収集"),
        ("接続", "結合"),
        ("所在地", "住所"),
        ("対象トナル", "対象"),
        ("(?:最新|最終)?(?:更新|変更)日", "変更日"),
    )
]


@lru_cache(maxsize=4096)
def normalize_synonyms(key: str) -> str:
    """Replace the synonyms in a normalized heading with standard words, so that 「受注者名」 and 「委託先」 match."""
    for pattern, usual in _WORDS:
        key = pattern.sub(usual, key)
    return key
