"""運用状況の文: what the report says around its tables, as that of 令和3年度 words it (domain §6.10)."""

from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from disclosures.statistics.tables import Figures, regime_of
from disclosures.statistics.words import DATA, listed, outcome_words


def headings(year: int) -> tuple[str, str, str]:
    """表1から表3の見出し."""
    return f"{DATA[regime_of(year)]}の開示等請求状況", "開示等請求処理状況", "諾否の決定に要した期間"


def lead(figures: Figures) -> str:
    """「自己情報の開示等請求件数は335件で、請求者は108人だった。」, and the 審査請求 where there were any."""
    data = DATA[regime_of(figures.year)]
    asked, persons = f"{figures.requests.total:,}", f"{figures.requesters.total:,}"
    return f"{data}の開示等請求件数は{asked}件で、請求者は{persons}人だった。{appeals(figures)}"


def appeals(figures: Figures) -> str:
    """「また、自己情報の非開示に関する審査請求が1件あった。」; empty where there was none."""
    if not figures.appeals:
        return ""
    data = DATA[regime_of(figures.year)]
    counts = {count for _, count in figures.appeals}
    each = f"各{figures.appeals[0][1]:,}件、計" if len(figures.appeals) > 1 and len(counts) == 1 else ""
    about = listed([words for words, _ in figures.appeals])
    return f"また、{data}の{about}に関する審査請求が{each}{figures.appealed:,}件あった。"


def remark(figures: Figures) -> str:
    """「訂正請求および削除請求については請求実績なし」; empty where every kind was asked."""
    missing = listed([group.label for group in figures.not_asked])
    return f"{missing}については請求実績なし" if missing else ""


def rate_words(year: int) -> str:
    """開示率の説明."""
    refused = outcome_words(OutcomeKind.REFUSED, RequestKind.DISCLOSURE, regime_of(year))
    decided = f"全部開示、部分開示、{refused}および存否応答拒否"
    return f"{decided}のうち、開示したものの割合です。不存在と取下げは含みません。"
