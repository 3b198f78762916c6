"""経常的提供先: which provisions have one, and the free text in which a file names them."""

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
    """Whether its period does not tell: it has an end, and is too long for one occasion."""
    return (length := _length(record)) is not None and length > _ONE_OCCASION


def is_made_once(record: RecordVersion) -> bool:
    """By the department's answer, else by a period of a month at most. One without an end never is."""
    if (length := _length(record)) is None:
        return False
    answer = questions()["repetition"].answer(record)
    return answer == ["once"] or (length <= _ONE_OCCASION and answer != ["repeatedly"])


def is_listed(name: str, text: str) -> bool:
    """Whether the free `text` has the whole `name`, in any spelling: 東京都 is not in 東京都水道局."""
    wanted, words = (list(map(partner_key, _CONNECTIVES.sub(" ", one).split())) for one in (name, text))
    pattern = " ?".join(map(re.escape, "".join(wanted)))
    return bool(pattern and re.search(rf"(?<![^\W\d]){pattern}(?![^\W\d])", " ".join(words)))
