"""記録票のしぼりこみ: the conditions by which a figure or a line elsewhere leads into the lists of records."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.http import QueryDict

from nerima_core.common.text import parse_pk
from nerima_core.common.views import query_string_with
from nerima_core.organization.models import Department
from registry.activities.models import Activity
from registry.records.models import OutOfPurposeUseVersion
from registry.records.register.flows import with_sides
from registry.records.register.links import SIDES
from registry.records.sheets.kinds import RecordKind

# What a list shows: the records in force, unless one of these is asked for (`?state=`).
STATES = {"coming": "効力発生前", "ended": "終了済", "all": "すべて"}
IN_FORCE = "有効"

_SIDE_WORDS = {"using": "（利用側）", "providing": "（提供側）"}
_DEPARTMENTS = {"provider": "提供する課", "holder": "所管課"}


def standing(kind: RecordKind, state: str, day: date) -> QuerySet:
    """The records of a kind in force on `day`; or, as `state` says, those to come, those over, or all that have begun.

    A record that is over is shown as it was last.
    """
    if state not in STATES:
        return kind.model.objects.as_of(day)
    if state == "coming":
        return kind.model.objects.filter(valid_from__gt=day, is_superseded=False)
    begun = kind.model.objects.filter(valid_from__lte=day, is_superseded=False)
    same = {kind.identity: OuterRef(kind.identity)}
    last = begun.filter(~Exists(begun.filter(**same, valid_from__gt=OuterRef("valid_from"))))
    return last.filter(valid_to__lte=day) if state == "ended" else last


def narrowed(rows: QuerySet, asked: QueryDict, day: date) -> tuple[QuerySet, dict[str, Any]]:
    """`rows` on `day` as the address narrows them, and what ui/list.html says of that."""
    conditions = list(_conditions(rows.model, asked))
    if not conditions:
        return rows, {}
    if any(names != _BUSINESS for names, _, _ in conditions):
        rows = with_sides(rows, day)
    for _, _, condition in conditions:
        rows = rows.filter(condition)
    others = [(names, words) for names, words, _ in conditions]
    urls = [query_string_with(asked, **dict.fromkeys(names, "")) for names, _ in others]
    chips = [{"label": words, "url": url, "pressed": True} for (_, words), url in zip(others, urls, strict=True)]
    kept = [name for names, _ in others for name in names if name in asked]
    return rows, {"filters": chips, "keep": [(name, asked[name]) for name in kept]}


_BUSINESS = ("activity", "side")


def _conditions(model: type, asked: QueryDict) -> Iterator[tuple[tuple[str, ...], str, Q]]:
    """What of the address is understood: its names, its words, its condition."""
    is_use = model is OutOfPurposeUseVersion
    activity = _row(Activity, asked.get("activity", ""))
    if activity is not None:
        side = asked.get("side", "") if is_use else ""
        yield _BUSINESS, f"業務 {activity}{_SIDE_WORDS.get(side, '')}", Q(**{SIDES.get(side, "activity"): activity})
    for name, label in _DEPARTMENTS.items():
        department = _row(Department, asked.get(name, ""))
        if department is not None and (is_use or name == "holder"):
            under = Department.objects.filter(Q(pk=department.pk) | Q(parent=department))
            yield (name,), f"{label} {department.full_name}", Q(**{f"{name}__in": under.values("pk")})
    partner = asked.get("partner", "")
    if partner and not is_use:
        yield ("partner",), f"相手方 {partner}", Q(other=partner)


def _row(model: Any, key: str) -> Any:
    number = parse_pk(key)
    return None if number is None else model.objects.filter(pk=number).first()
