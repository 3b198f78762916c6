"""Makes long titles wrap between phrases instead of inside a word.

WeasyPrint breaks Japanese between any two characters, so each phrase is put into a span that does not wrap.
"""

import re
from html import escape, unescape

ONE_LINE = 19  # characters that fit on a line even when they are spaced out
LONGEST = 24  # the longest phrase that is kept unbroken; every title line has room for more
_COMPOUND = 16  # a longer phrase may break between its nouns

_TITLE = re.compile(r'(<(?:h1 class="sheet-title|p class="agenda-title)[^>]*>)(.*?)(</(?:h1|p)>)', re.DOTALL)
_TAG = re.compile("(<[^>]*>)")
_OPENING, _CLOSING = "（(「『【〔［〈《", "）)」』】〕］〉》、。，．・"
_NO_START = f"ぁ-ゖー々\\s{_CLOSING}"
_BETWEEN_PHRASES = re.compile(
    rf"(?:(?<=[のにをはとでへやてるびた])|(?<=から|より)|(?<=[{_CLOSING}]))(?=[^{_NO_START}])(?<![0-9０-９][，．])"
    r"(?!(?<=その)他|(?<=て)替)"
    rf"|(?<=[^\s{_OPENING}])(?=[{_OPENING}])"
    rf"|(?<=\s)(?=[^\s{_CLOSING}])"
    rf"|(?<=[のにを])(?=[おご][一-鿿])"
)
_NOUNS = "情報|公開|保護|請求|決定|期間|事業|業務|事務|制度|管理|支援|福祉|保険|医療|年度"
_BETWEEN_NOUNS = re.compile(
    rf"(?:(?<={_NOUNS})(?=[一-鿿]{{2}})(?![等書者課部法費証票簿]|公開|保護)|(?<=[一-鿿])(?=[ァ-ヺ])|(?<=[ァ-ー])(?=[一-鿿]{{2}})(?<!・))"
)
# The last resort for a chain of nouns too long for a line: break after a suffix or before a common noun.
_IN_A_CHAIN = re.compile(
    r"(?:(?<=[等書金費料症者票簿])(?=[一-鿿]{2})(?![等書金費料税者所証票簿類])"
    r"|(?<=[一-鿿]{2})(?=運営|受付|窓口|相談|交付|支給|給付|調査|対策|推進|委託|業務|事業))"
)


def phrases(text: str) -> list[str]:
    """Split a Japanese title into phrases between which a line may break."""
    found: list[str] = []
    for phrase in filter(None, _BETWEEN_PHRASES.split(text)):
        found += filter(None, _BETWEEN_NOUNS.split(phrase)) if len(phrase) > _COMPOUND else [phrase]
    return [part for one in found for part in (_IN_A_CHAIN.split(one) if len(one) > LONGEST else [one]) if part]


def wrap_title_phrases(html: str) -> str:
    """Return `html` with each phrase of a long title in a span of the class `phrase` (page.css).

    Such a span does not wrap, unless its phrase is longer than `LONGEST`.
    """
    return _TITLE.sub(lambda found: found[1] + _title(found[2]) + found[3], html)


def _title(html: str) -> str:
    pieces = _TAG.split(html)
    if sum(len(unescape(text)) for text in pieces[::2]) <= ONE_LINE:
        return html
    pieces[::2] = ["".join(map(_span, phrases(unescape(text)))) for text in pieces[::2]]
    return "".join(pieces)


def _span(phrase: str) -> str:
    words = phrase.rstrip(" \t\r\n")  # keep a line break that the user entered
    kind = "phrase" if len(words) <= LONGEST else "phrase is-long"
    return f'<span class="{kind}">{escape(words)}</span>{phrase[len(words) :]}' if words else phrase
