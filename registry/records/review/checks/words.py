"""点検のことば: the words that the rules look for in a list of items, in one place (decision 0010, K7)."""

import re
import unicodedata

# 配慮を要する項目: the words of K7, and 不登校 (for the 目的外利用 sheets).
SENSITIVE = (
    "犯罪歴",
    "病歴",
    "アレルギー",
    "予防接種",
    "障害",
    "所得",
    "取引明細",
    "発達",
    "不登校",
)

# 自由記載: under such a heading anything may be written; a bracket behind it says what is (「日誌（連絡帳記載内容）」).
FREE_TEXT = ("備考", "日誌", "自由記載", "自由記述", "所見", "メモ")


# A list that says only this names no item; the short spellings are also looked for by the database.
NO_ITEMS = ("", "なし", "なし。", "無し", "無", "特になし", "該当なし", "（なし）", "ありません", "-", "－", "―", "ー")
_NO_ITEM = re.compile(
    r"(?:該当|.{0,16}(?:項目|情報|もの|提供|送信|受信|受領))?[はをが:]?(?:特に)?"
    r"(?:なし|無し|ナシ|無|ない|無い|ありません|しない|しません|受けない|受けません)|[-‐―—−ー─/]+"
)

# 公の機関: a partner that nobody selects and that signs no 誓約書 (資料1: 法務省). Told by the end of its name.
_PUBLIC_BODY = re.compile(
    r"(?:省|庁|法務局|労働局|税務署|裁判所|警察署|保健所|都|道|府|[^\s]県|区|市|町|村|教育委員会|公安委員会|広域連合)$"
    r"|(?:^|[都道府県区市町村])議会(?:事務局)?$"  # no 行政機関等, yet a recipient under 法第69条第2項第3号
)
_COMPANY = re.compile(r"会社|法人|組合|協会|協議会|機構|財団|事業者")
# Words that no 行政機関等 has in its name. 独立行政法人, 一部事務組合 and 日本年金機構 have some of those above.
_PRIVATE = re.compile(
    r"会社|[(][株有][)]|(?:社会福祉|医療|学校|宗教|社団|財団|特定非営利活動|NPO)法人|協同組合|協議会|町会|町内会|自治会|民間"
)


def folded(text: str) -> str:
    """Full and half width alike."""
    return unicodedata.normalize("NFKC", text)


def is_no_item(text: str) -> bool:
    """Whether a folded entry of a list only says that there is none: 「なし」, 「受領する情報はない」, a dash."""
    return _NO_ITEM.fullmatch("".join(text.split()).rstrip("。.")) is not None


def is_private_body(name: str) -> bool:
    """Return whether a partner's name shows that it is a company or an association."""
    return bool(_PRIVATE.search(folded(name)))


def is_public_body(name: str) -> bool:
    """Whether a partner's name is that of a ministry, a municipality or another authority."""
    name = name.strip()
    return bool(_PUBLIC_BODY.search(name)) and not _COMPANY.search(name)
