"""Paginates the audit trail search by operation, so that an operation's rows are never split across pages."""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from django.core.paginator import Paginator
from django.db.models import Count, F, Min, Q, QuerySet, Value
from django.db.models.functions import Coalesce
from django.http import QueryDict

from nerima_core.common.paging import ListPage
from nerima_core.common.text import parse_pk
from nerima_core.common.views import query_string_with
from nerima_core.history import encrypted_texts
from oversight.audits.change_search.operations import (
    SUMMARIES,
    Operation,
    former_texts_by_sequence,
    with_contract_titles,
)
from oversight.audits.models import IndexedChange
from oversight.audits.models.changes import BY_PERSON
from oversight.audits.trail import grouping
from oversight.audits.trail.searching import COUNTED

PER_PAGE = 20  # an operation takes up to five lines
_MOST_ROWS = 40  # rows loaded per operation; an import has thousands, which its link lists
_UNSHOWN = ("key", "fields")


class _Group(NamedTuple):
    key: int
    size: int
    first: int


def _by_operation(rows: QuerySet[IndexedChange]) -> QuerySet[IndexedChange]:
    """Keep only the audit trail rows that people wrote, annotated with their operation's key as `group`."""
    key = Coalesce("operation", "sequence") if grouping.ungrouped().exists() else F("operation")
    return rows.filter(BY_PERSON).annotate(group=key)


def page_of(query: QueryDict, rows: QuerySet[IndexedChange], *, are_operations: bool, is_search: bool) -> ListPage:
    """Return the page of search results that `query` selects.

    Only the newest `COUNTED` results have page numbers. The cursors `?older=` and `?newer=` reach any page, however
    old.
    """
    rows = _by_operation(rows) if are_operations else rows.annotate(group=F("sequence"))
    older, newer = (parse_pk(query.get(name, "")) for name in ("older", "newer"))
    counted = _groups(rows, "-group", COUNTED + 1)
    pages = Paginator(counted[:COUNTED], PER_PAGE)
    number = pages.get_page(query.get("page")).number if older is None and newer is None else 0
    if newer is not None:
        groups = _groups(rows.filter(Q(group__gt=newer)), "group", PER_PAGE + 1)
        has_newer = len(groups) > PER_PAGE
        has_older = True
        groups = groups[:PER_PAGE][::-1]
    else:
        groups = counted[(number - 1) * PER_PAGE :]
        if not number:
            groups = _groups(rows.filter(Q(group__lt=older)), "-group", PER_PAGE + 1)
        has_newer = number != 1
        has_older = len(groups) > PER_PAGE
        groups = groups[:PER_PAGE]
    url = partial(query_string_with, query, older="", newer="", page="")
    previous = following = ""
    if groups and has_newer:
        previous = url(page=number - 1) if number else url(newer=groups[0].key)
    if groups and has_older:
        following = url(page=number + 1) if 0 < number < pages.num_pages else url(older=groups[-1].key)
    labels = pages.get_elided_page_range(number or 1, on_each_side=2, on_ends=1)
    numbers = [(str(label), url(page=label) if isinstance(label, int) else "", label == number) for label in labels]
    operations = _operations(rows, groups, are_operations=are_operations, may_be_parts=is_search)
    return ListPage(operations, len(counted), "", previous, following, numbers)


def _groups(rows: QuerySet, order: str, most: int) -> list[_Group]:
    groups = rows.values_list("group").annotate(size=Count("*"), first=Min("sequence")).order_by(order)
    return [_Group(*group) for group in groups[:most]]


def _operations(
    rows: QuerySet[IndexedChange], groups: Sequence[_Group], *, are_operations: bool, may_be_parts: bool
) -> list[Operation]:
    wanted = Q(group__in=[group.key for group in groups if group.size <= _MOST_ROWS])
    for group in groups:
        if group.size > _MOST_ROWS:
            wanted |= Q(sequence__range=(group.first, group.first + _MOST_ROWS), group=group.key)
    found = rows.filter(wanted).annotate(is_found=Value(True)).defer(*_UNSHOWN).order_by()
    read = found.union(_other_rows(groups, may_be_parts=may_be_parts), all=True) if are_operations else found
    loaded = sorted(read.order_by(), key=lambda row: row.sequence)
    encrypted_texts.prefetch(loaded, "reason")
    members: dict[int, list[IndexedChange]] = defaultdict(list)
    firsts: dict[int, list[IndexedChange]] = defaultdict(list)
    for row in loaded:
        (members if vars(row)["is_found"] else firsts)[vars(row)["group"]].append(row)
    formers = former_texts_by_sequence(loaded)
    operations = [
        Operation(members[key], size, _unmatched_rows(firsts[key], members[key]), formers)
        for key, size, _ in groups
        if members[key]  # the index may be rebuilt between the two queries
    ]
    return with_contract_titles(operations)


def _other_rows(groups: Sequence[_Group], *, may_be_parts: bool) -> QuerySet[IndexedChange]:
    """Return the audit trail rows that describe each of these user operations as a whole, such as an import run.

    With `may_be_parts`, also return the first rows that each operation wrote. The search's filters are not applied.
    """
    wanted = Q(register__in=SUMMARIES)
    if may_be_parts:
        wanted |= Q(sequence__lte=F("operation") + _MOST_ROWS)
    rows = IndexedChange.objects.filter(BY_PERSON, wanted, operation__in=[group.key for group in groups])
    return rows.annotate(group=F("operation"), is_found=Value(False)).defer(*_UNSHOWN).order_by()


def _unmatched_rows(first_rows: Sequence[IndexedChange], found: Sequence[IndexedChange]) -> list[IndexedChange]:
    """Return the audit trail rows in `first_rows`, all from one user operation, that the search did not match.

    For a large operation, return only the rows that describe it as a whole (the import run, organization change or
    activity transfer), because the others concern other records.
    """
    is_small = len(first_rows) < _MOST_ROWS // 2 and set(found) <= set(first_rows)
    return [row for row in first_rows if row not in found and (is_small or row.register in SUMMARIES)]
