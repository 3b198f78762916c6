"""Suggests searching by user, action or field when the keyword matches one of them.

The keyword search itself looks only in subjects and values.
"""

from collections.abc import Iterable
from functools import partial
from typing import NamedTuple

from django.http import QueryDict

from nerima_core.common.text import name_key
from nerima_core.common.views import query_string_with
from oversight.audits.trail.action_labels import action_labels
from oversight.audits.trail.field_labels import matches_field_label


class OtherSearch(NamedTuple):
    words: str
    url: str


def other_searches(query: QueryDict, keyword: str, accounts: Iterable[tuple[str, str]]) -> list[OtherSearch]:
    """Return links that search for `keyword` as a user, an action or a field, where it matches one.

    `accounts` are (username, name) pairs. The links keep the other filters in `query`, and a filter that is already set
    is not offered.
    """
    key = name_key(keyword)
    url = partial(query_string_with, query, q="", older="", newer="", page="")
    offers = {
        "who": ("操作者", any(key == name_key(username) or key in name_key(name) for username, name in accounts)),
        "action": ("操作", any(key in name_key(label) for label in action_labels())),
        "field": ("変更項目", matches_field_label(keyword)),
    }
    return [
        OtherSearch(f"{label}が「{keyword}」の変更", url(**{name: keyword}))
        for name, (label, is_meant) in offers.items()
        if is_meant and not query.get(name)
    ]
