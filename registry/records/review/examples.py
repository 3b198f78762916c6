"""文例: what similar accepted records say in a field, among those that the user may see."""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from functools import reduce
from operator import add
from typing import Any

from django.db.models import Case, Q, QuerySet, When

from nerima_core.common.text import name_key
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.sheets.kinds import kind_of
from registry.records.states import SETTLED, WAITING

MOST = 3  # for each field
_CANDIDATES, _TERMS = 60, 18
# Words of nearly every title: they say nothing of what a record is about.
_COMMON = re.compile(
    "業務|事務|外部|委託|提供|電算|結合|目的外|利用|個人情報|関する|係る|事業|実施|見本|令和|年度|変更|ため"
)
_KANJI, _WORDS = re.compile("[一-鿿々]{2,}"), re.compile("[ァ-ヶー]{3,}|[A-Za-z]{3,}")
_REPEALED = "個人情報保護条例"


@dataclass(frozen=True)
class Example:
    """A text, and the record that it stands in."""

    text: str
    source: Any

    @property
    def title(self) -> str:
        """What that record is called."""
        return getattr(self.source, "subject", "") or str(self.source)


def examples(user: User, draft: Any, names: Sequence[str]) -> dict[str, list[Example]]:
    """By field, the texts of the most similar records: each once, and none that `draft` has already. One query."""
    shown = ["activity_name", "department_name", *({"subject"} & {*kind_of(draft).editable})]
    rows = _accepted(user, draft).annotate(likeness=_likeness(draft)).filter(likeness__gt=0)
    similar = list(rows.order_by("-likeness", "-pk").only(*shown, *names)[:_CANDIDATES])
    found = {}
    for name in names:
        own, distinct = name_key(getattr(draft, name)), dict[str, Example]()
        for row in similar:
            text = getattr(row, name).strip()
            if len(distinct) < MOST and _REPEALED not in text and (key := name_key(text)) not in own:
                distinct.setdefault(key, Example(text, row))
        found[name] = list(distinct.values())
    return found


def _accepted(user: User, draft: Any) -> QuerySet:
    kind = kind_of(draft)
    rows = kind.model.objects.filter(status__in=[*WAITING, *SETTLED], ends_on=None)
    return rules.permitted(rows, user, kind.view_page)


def _likeness(draft: Any) -> Any:
    """Points for the same activity, the same partner, and each term that the titles share."""
    title = "subject" if "subject" in kind_of(draft).editable else "purpose"
    points = [(Q(activity=draft.activity_id), 3)] if draft.activity_id else []
    if getattr(draft, "partner_id", None):
        points.append((Q(partner=draft.partner_id), 2))
    of_activity = _terms(draft.activity_name)
    # A title often repeats the activity's name; its other words say what is done, and count most.
    of_work = [term for term in _terms(getattr(draft, title)[:200]) if term not in of_activity]
    for terms, value in ((of_work[:_TERMS], 3), (of_activity[: _TERMS // 2], 1)):
        points += [(Q(**{f"{title}__contains": term}) | Q(activity_name__contains=term), value) for term in terms]
    return reduce(add, (Case(When(holds, then=value), default=0) for holds, value in points), Case(default=0))


def _terms(text: str) -> list[str]:
    """Pairs of kanji, since Japanese has no blanks between words, and whole words in katakana or Latin letters."""
    text = _COMMON.sub(" ", unicodedata.normalize("NFKC", text))
    pairs = [run[at : at + 2] for run in _KANJI.findall(text) for at in range(len(run) - 1)]
    return list(dict.fromkeys([*_WORDS.findall(text), *pairs]))
