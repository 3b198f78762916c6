"""What a notice or a report covers when it is issued."""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import replace

from common.leaks import NOTICE_ARTICLES
from history.sealed import STAND_IN
from incidents.cases import figures
from incidents.duties import found_heads
from incidents.duties.coverage import Coverage, counts_of, coverage_of, items_in, names_my_number
from incidents.duties.facts import persons_of
from incidents.models import Counted, Statement, StatementKind, StatementSection
from incidents.statements import citing


def named_by(statement: Statement, behind: Sequence[StatementSection], recipients: int | None) -> Coverage:
    """The present facts; of a section that is `behind` them, only what its text names."""
    incident, stale = statement.incident, {section.key: section for section in behind}
    quantities = list(incident.quantities.filter(is_removed=False))

    def names(key: str, words: str) -> bool:
        return key not in stale or _plain(words) in _plain(stale[key].text)

    heads = [
        head.code
        for head in found_heads(incident)
        if names("heads", head.words) and names("basis", _basis(statement, NOTICE_ARTICLES[head.law]))
    ]
    named = coverage_of(incident, quantities, heads)
    if not all(names("data_items", item) for item in named.items):
        items = [*items_in(stale["data_items"].drafted), *(item for item in named.items if names("data_items", item))]
        named = replace(named, items=list(dict.fromkeys(items)), has_my_number=None)
    if "data_items" in stale and named.has_my_number and not names_my_number(stale["data_items"].text):
        named = replace(named, has_my_number=None)
    if not named.items:  # 「調査中」 covers none of those that are found later
        written = statement.sections.filter(key="data_items", is_removed=False).first()
        typed_items = items_in(written.text) if written else []
        # `coverage` is in clear, so the words of an encrypted notice are read from it when they are needed.
        named = replace(named, items=[STAND_IN] if typed_items and statement.key_id else typed_items)
    if "persons" in stale:
        typed = set(map(int, re.findall(r"[0-9]{1,12}", _plain(stale["persons"].text))))
        if not all(row.value in typed for row in quantities if row.value and row.counted == Counted.AFFECTED):
            named = replace(named, counts=_counts_in(stale["persons"].drafted))
    counted = persons_of(quantities)
    is_partial = statement.kind == StatementKind.NOTICE and recipients and not (counted and recipients >= counted.least)
    return replace(named, recipients=recipients) if is_partial else named


def _basis(statement: Statement, article: str) -> str:
    return citing.in_full(article) if statement.kind == StatementKind.NOTICE else ""


def _plain(text: str) -> str:
    return unicodedata.normalize("NFKC", text).replace(",", "")


def _counts_in(drafted: str) -> dict[str, int]:
    try:
        return counts_of(figures.parse(drafted.partition("\n（取扱数")[0]))
    except ValueError:  # 調査中
        return {}
