"""変更の検索: the index by who, when, which record, which box, what was written, and why."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from typing import Any

from django.db.models import Count, Max, Min, Q, QuerySet, TextField, Value
from django.db.models.functions import Coalesce, Replace
from django.utils import timezone

from nerima_core.common.text import name_key, search_key
from nerima_core.common.wareki import format_date, parse
from nerima_core.history import encrypted_texts
from nerima_core.organization.models.departments import with_predecessors
from oversight.audits.models import IndexedChange
from oversight.audits.models.changes import BY_PERSON
from oversight.audits.trail import ownership, registers
from oversight.audits.trail.field_labels import changed_field

# More than these are counted as 「1,000件以上」: a list says how much there is, not to the last one.
COUNTED = 1_000
# How many changes one file takes; who wants more narrows the search, by months for example.
MOST_IN_A_FILE = 20_000
_SCOPES = {
    "q": "キーワードは、対象の名称と変更された値から探しました。理由、操作者、操作、暗号化された内容は対象外です。",
    "field": "変更項目は、項目の名称から探しました。",
    "section": "記録の所管課は、その課と、その前身の課の記録から探しました。",
    "department": "所属は、操作した時点の名称から探しました。",
}


def begin_of(day: date) -> datetime:
    """The first moment of `day` in the ward."""
    return timezone.make_aware(datetime.combine(day, time.min))


def found(asked: Mapping[str, Any]) -> QuerySet[IndexedChange]:
    """The changes that fit every condition, newest first; `asked` is what ChangeSearchForm gives."""
    rows = IndexedChange.objects.order_by("-sequence")
    exact = {"record": "record", "actor": "actor", "operation": "operation"}
    conditions: dict[str, Any] = {column: asked[name] for name, column in exact.items() if asked.get(name)}
    if asked.get("operation"):
        rows = rows.filter(BY_PERSON)  # the condition of its index
    if asked.get("who"):
        rows = rows.filter(asked["who"].condition)
    if asked.get("register"):
        conditions["register__in"] = registers.models_of(asked["register"])
    if asked.get("since"):
        conditions["written_at__gte"] = begin_of(asked["since"])
    if asked.get("until"):
        conditions["written_at__lt"] = begin_of(asked["until"] + timedelta(days=1))
    if asked.get("field"):
        rows = rows.filter(changed_field(asked["field"]))
    for word in (asked.get("q") or "").split():
        rows = rows.alias(unspaced=Replace("key", Value(" "), output_field=TextField()))
        rows = rows.filter(ownership.of_activity_number(word) or _keyword(word))
    if asked.get("section"):
        rows = rows.filter(ownership.of_departments(with_predecessors([asked["section"].pk], day=date.max)))
    rows = rows.filter(**conditions)
    for name, column in (("department", "actor_department"), ("action", "action_label"), ("reason", "reason")):
        rows = _with_words(rows, column, asked[name]) if asked.get(name) else rows
    return rows


def _keyword(word: str) -> Q:
    """A name with or without its blanks, and a day in any spelling: the index has days in 和暦."""
    key = name_key(word)
    # Its first letter rules out most rows before their blanks have to be removed.
    condition = Q(key__contains=key[:1]) & Q(unspaced__contains=key)
    with suppress(ValueError):
        if (day := parse(word)).start and day.start == day.end:
            condition |= Q(key__contains=search_key(format_date(day.start)))
    return condition


def _with_words(rows: QuerySet[IndexedChange], column: str, words: str) -> QuerySet[IndexedChange]:
    """In any spelling, for a column of few different values; encrypted ones are decrypted to be searched."""
    stored = list(rows.order_by().values_list(column, flat=True).distinct())
    texts, wanted = encrypted_texts.decrypted(stored), search_key(words).split()
    keys = {one: name_key(texts.get(one, one)) for one in stored}
    return rows.filter(Q((f"{column}__in", [one for one in stored if all(word in keys[one] for word in wanted)])))


def not_searched(asked: Mapping[str, Any], left: int) -> str:
    """What an empty result does not rule out; `left` changes are not indexed yet."""
    said = [not_indexed(left)] if left else []
    said.append(not_recorded(asked["since"] or date.min))
    said += [words for name, words in _SCOPES.items() if asked[name]]
    return "".join([*said, "閲覧とログインは、変更履歴に含まれません。"])


def not_recorded(since: date) -> str:
    """A sentence where a period begins before the trail does; else empty."""
    first = IndexedChange.objects.aggregate(first=Min("written_at"))["first"]
    day = timezone.localdate(first) if first else since
    return f"{format_date(day)}より前の変更は、このシステムに記録がありません。" if since < day else ""


def not_indexed(left: int) -> str:
    """As a result and its files say it."""
    return f"新しい変更{left:,}件は、検索していません。"


def count_in_words(total: int) -> str:
    """「62件」, 「1,000件以上」."""
    return f"{COUNTED:,}件以上" if total > COUNTED else f"{total:,}件"


def activity_of(rows: QuerySet[IndexedChange]) -> list[dict[str, Any]]:
    """操作ごとの件数 of a person's changes, the most frequent first."""
    times = Count(Coalesce("operation", "sequence"), distinct=True)
    grouped = rows.order_by().values("action_label").annotate(count=times, last=Max("written_at"))
    return list(grouped.order_by("-count", "action_label"))


def change_lines(change: IndexedChange) -> str:
    """「所管課：収納課 → 税務課」, a line for each box."""
    return "\n".join(f"{label}：{before or '空欄'} → {after or '空欄'}" for label, before, after in change.changes)
