"""Read the dates and amounts that a letter notified to its addressee, for use in later steps.

A letter of an earlier release stores no values, so its text is parsed instead.
"""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from disclosures.letters import values
from disclosures.letters.date_extraction import ANNOUNCING, days_in
from disclosures.letters.execution_terms import offered_days
from disclosures.letters.guidance import printed_total
from disclosures.models import Letter, Outcome
from nerima_core.printing.prose.placeholders import alphanumerics

_EARLIER_POSTAGE = re.compile(r"送付に要する費用(\d+)円")


@dataclass(frozen=True)
class NotifiedValues:
    """The dates, day counts and amounts in yen that a letter notified. None, or empty `offered_days`, means unknown."""

    offered_days: tuple[date, ...] = ()
    postage: int | None = None
    execute_on: date | None = None
    rebut_by: date | None = None
    total: int | None = None  # the amount to be paid before the copies are posted
    is_stored: bool = False
    preparation_days: int | None = None  # for copies by post
    online_days: int | None = None


def notified_values_of(letter: Letter | None) -> NotifiedValues:
    return notified_values_in(json.loads(letter.opened("words")), letter.paper_day) if letter else NotifiedValues()


def notified_values_in(words: Mapping[str, Any], paper_day: date) -> NotifiedValues:
    if not values.is_stored_in(words):
        return _read_from_sentences(words, paper_day)
    first = values.day_in(words, "first_day")
    last = values.day_in(words, "last_day")
    return NotifiedValues(
        offered_days=(first, last) if first and last else (),
        postage=_number_in(words, "postage"),
        execute_on=values.day_in(words, "execute_on"),
        rebut_by=values.day_in(words, "rebut_by"),
        total=printed_total(words),
        is_stored=True,
        preparation_days=_number_in(words, "preparation_days"),
        online_days=_number_in(words, "online_days"),
    )


def _number_in(words: Mapping[str, Mapping[str, str | None]], name: str) -> int | None:
    stored = words[values.VALUES].get(name)
    return None if stored is None else int(stored)


def announced_days(outcome: Outcome, since: date, until: date) -> Iterator[date]:
    """Yield the disclosure dates announced to third parties in letters dated from `since` to `until`.

    Third parties may rely on these dates. A letter whose date of disclosure is unknown yields `since`.
    """
    sent = outcome.letters.issued().filter(kind__in=ANNOUNCING, paper_day__range=(since, until))
    for letter in sent.exclude(third_party__is_removed=True).exclude(appeal__is_removed=True):
        letter.case = outcome.case
        yield notified_values_of(letter).execute_on or since


def _read_from_sentences(words: Mapping[str, Any], paper_day: date) -> NotifiedValues:
    texts = {section["key"]: section["text"] for section in words["sections"]}
    postage = _EARLIER_POSTAGE.search(alphanumerics(texts.get("execution", "")))
    return NotifiedValues(
        offered_days=tuple(offered_days(texts.get("execution", ""), paper_day)),
        postage=int(postage[1]) if postage else None,
        execute_on=min(days_in(texts.get("execute_on", ""), paper_day), default=None),
        rebut_by=max(days_in(texts.get("rebuttal", ""), paper_day), default=None),
    )
