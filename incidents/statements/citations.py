"""Cites laws by their official titles for outgoing documents. Screens use the short names in `common.breach_rules`."""

from collections.abc import Sequence

from nerima_core.common.breach_rules import ReportCriterion

_NUMBER_ACT = "行政手続における特定の個人を識別するための番号の利用等に関する法律"
# 平成27年特定個人情報保護委員会規則第5号
NUMBER_RULE = f"{_NUMBER_ACT}第29条の4第1項及び第2項に基づく特定個人情報の漏えい等に関する報告等に関する規則"
_TITLES = {"特定個人情報の規則": NUMBER_RULE, "規則": "個人情報の保護に関する法律施行規則", "番号法": _NUMBER_ACT}
_SAME_RULE = "同規則"


def in_full(article: str) -> str:
    """Expand the short law name in a citation, such as 「番号法第29条の4第1項」, to the law's official title."""
    name, mark, rest = article.partition("第")
    return _TITLES.get(name, name) + mark + rest


def criteria_in_full(heads: Sequence[ReportCriterion]) -> str:
    """Cite reporting criteria (号) of one regulation, one per line.

    Only the first line names the regulation in full.
    """
    articles = [
        _SAME_RULE + head.article[head.article.index("第") :] if place else in_full(head.article)
        for place, head in enumerate(heads)
    ]
    return "\n".join(f"{article}（{head.words}）" for article, head in zip(articles, heads, strict=True))
