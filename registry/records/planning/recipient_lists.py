"""Helpers for regular recipients (経常的提供先): which provisions recur, and whether a file's free text names one."""

import re
from datetime import timedelta

from registry.records.interview.question_definitions import questions
from registry.records.models import RecordVersion
from registry.records.partners.names import partner_key
from registry.records.sheets.kinds import kind_of

_CONNECTIVES = re.compile("および|及び|ならびに|並びに|または|又は|など|等")
_ONE_OCCASION = timedelta(days=31)


def _length(record: RecordVersion) -> timedelta | None:
    first, end = kind_of(record).period(record)
    return end - first if first and end else None


def may_be_repeated(record: RecordVersion) -> bool:
    """Return whether data is provided to an outside party for a fixed period of over 31 days, so
    possibly repeatedly.
    """
    return (length := _length(record)) is not None and length > _ONE_OCCASION


def is_made_once(record: RecordVersion) -> bool:
    """Return whether the provision happens only once.

    The department's answer decides; without one, a period of at most 31 days counts as once. A provision with no end
    date never does.
    """
    if (length := _length(record)) is None:
        return False
    answer = questions()["repetition"].answer(record)
    return answer == ["once"] or (length <= _ONE_OCCASION and answer != ["repeatedly"])


def is_listed(name: str, text: str) -> bool:
    """Return whether the free `text` contains the whole `name`, in any spelling: 東京都 is not in 東京都水道局."""
    wanted, words = (list(map(partner_key, _CONNECTIVES.sub(" ", one).split())) for one in (name, text))
    pattern = " ?".join(map(re.escape, "".join(wanted)))
    return bool(pattern and re.search(rf"(?<![^\W\d]){pattern}(?![^\W\d])", " ".join(words)))
