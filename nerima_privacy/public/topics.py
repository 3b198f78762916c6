"""Search words that stand for a whole kind of public page, even if the pages do not contain those words."""

import re
from typing import NamedTuple

from nerima_core.common.text import search_key

MINUTES_WORDS = ("議事録", "会議録", "議事要旨", "議事概要", "会議要録")
_INCIDENT_WORDS = "漏えい|漏洩|漏泄|ろうえい|流出|りゅうしゅつ|事故|情報[のが]?[漏も]れ|事務処理ミス|インシデント"


class Topic(NamedTuple):
    """The search words that stand for a whole kind of public page, as two regular expressions over normalized text.

    A query that matches `names` asks for this kind of page. `dropped` matches the parts of that query that the pages
    need not contain. static/js/public-search.js uses both too.
    """

    names: str
    dropped: str

    def other_words(self, text: str) -> str | None:
        """Return the normalized query without this topic's words, or None if the query does not name the topic."""
        folded = search_key(text)
        if not re.search(self.names, folded):
            return None
        return re.sub(self.dropped, " ", folded)


MINUTES = Topic(search_key("|".join(MINUTES_WORDS)), search_key(f"の?(?:{'|'.join(MINUTES_WORDS)})"))
INCIDENTS = Topic(
    search_key(_INCIDENT_WORDS),
    search_key(f"[のが]?(?:個人)?(?:{_INCIDENT_WORDS}|情報|事案|事件|公表|一覧)(?:等|し?た|について)?[のが]?"),
)
