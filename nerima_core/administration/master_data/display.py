"""Helpers that present a master table's rows on its list and detail pages."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from typing import Any

from django.db import models
from django.db.models import Exists, QuerySet
from django.urls import reverse
from django.utils.html import format_html_join
from django.utils.text import Truncator

from nerima_core.administration.master_data.forms import REASON, form_for
from nerima_core.administration.master_data.registry import Group, Master, Occasion, all_masters
from nerima_core.common.field_values import comparable_text
from nerima_core.common.templatetags.ui import chip
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.columns import DATE, NUMBER, Column, field_columns
from nerima_core.web.last_day_columns import last_day_column

_CELL = 60  # maximum characters of a text in a list
_YES_OR_NO = {True: "はい", False: "いいえ"}


def index_for(user: User) -> list[tuple[str, list[tuple[Master, bool]]]]:
    """Return the master data index as `[(heading, [(master, has_rows), ...]), ...]`, using one query.

    The masters of features that are switched off are left out.
    """
    masters = [master for master in all_masters().values() if master.is_on]
    asked = {f"has_{number}": Exists(master.model.objects.all()) for number, master in enumerate(masters)}
    found = list(zip(masters, User.objects.filter(pk=user.pk).annotate(**asked).values_list(*asked).get(), strict=True))
    groups = [(group.value, [line for line in found if line[0].group is group]) for group in Group]
    return [(heading, lines) for heading, lines in groups if lines]


def occasions_for(user: User) -> list[tuple[Occasion, Master, str]]:
    """Return (event, master table, form URL) for each event that calls for a settings change, such as a new mayor.

    They are in display order, without those of features that are switched off. The URL is empty if the user may not
    edit that table.
    """
    found = []
    for master in all_masters().values():
        if not master.is_on:
            continue
        for occasion in master.occasions:
            url = ""
            if rules.may(user, master.action):
                url = master.occasion_url(occasion)
            found.append((occasion, master, url))
    return sorted(found, key=lambda line: line[0].order)


def visible_rows(master: Master, user: User) -> QuerySet:
    """Return the master's rows that the user may see, with the related rows that are needed to display them.

    As in the admin, all rows are visible unless the permission table has a rule for viewing them.
    """
    rows = master.model.objects.all()
    if related := list(_relations(master.model, depth=2)):
        rows = rows.select_related(*related)
    rule = f"view_{master.model._meta.model_name}"
    rows = rules.permitted(rows, user, rule) if rule in rules.RULES else rows
    return rows.order_by(*master.model._meta.ordering, "pk")


def row_url(route: str, master: Master, row: Any) -> str:
    """Return the URL of the page named `route` for one row of the master."""
    return reverse(route, args=[master.code, row.pk])


def columns_of(master: Master, today: date, *, may_edit: bool) -> list[Column]:
    """Return the columns of the master's list: the declared ones, any period and its state, and the filter fields.

    If `may_edit`, a column of action links comes last.
    """
    first, *rest = (_column(master, one) if isinstance(one, str) else one for one in master.columns)
    columns = [replace(first, link=lambda row: row_url("view_master", master, row), css=""), *rest]
    if master.has_period:
        columns += [_column(master, "valid_from"), last_day_column(master.model)]
        columns.append(Column("状態", lambda row: state_of(row, today), html=lambda row: state_chip(row, today)))
    columns += field_columns(master.model, *(name for name in master.filters if name not in master.columns))
    if may_edit:
        columns.append(
            Column("操作", lambda row: "", "nowrap", html=_action_links(master, first, today), expression=False)
        )
    return columns


def state_of(row: Any, today: date) -> str:
    """Return the label for the row's period today: ended (終了), not yet begun (開始前) or active (有効)."""
    if row.valid_to and row.valid_to <= today:
        return "終了"
    return "開始前" if row.valid_from and today < row.valid_from else "有効"


def state_chip(row: Any, today: date) -> Any:
    """Return a status chip that shows whether the row's period is active, ended or not yet begun."""
    state = state_of(row, today)
    return chip(state, "ok" if state == "有効" else "")


def may_be_ended(master: Master, row: Any, today: date) -> bool:
    """Return whether this row of a master data table can be given an end date: the table allows it, and none has
    passed.

    An end date that has already passed is corrected in the edit form instead.
    """
    return master.is_endable and state_of(row, today) != "終了"


def labelled_values(master: Master, row: Any) -> list[tuple[str, str]]:
    """Return `(label, display text)` for each model field that the row's form shows."""
    stored = {field.name for field in row._meta.fields} - {REASON}
    fields = [field for field in form_for(master)(instance=row).visible_fields() if field.name in stored]
    return [
        (str(field.label), _YES_OR_NO[value] if isinstance(value := field.value(), bool) else comparable_text(field))
        for field in fields
    ]


def _column(master: Master, name: str) -> Column:
    field = master.model._meta.get_field(name)
    label = str(field.verbose_name)
    if field.choices:
        return Column(label, f"get_{name}_display", "nowrap")
    if isinstance(field, models.BooleanField):
        return Column(
            label, lambda row: _YES_OR_NO.get(getattr(row, name), "未確認"), expression=name, choices=_YES_OR_NO
        )
    if isinstance(field, models.DateField):
        return Column(label, name, DATE)
    if isinstance(field, models.IntegerField):
        return Column(label, name, NUMBER)
    return Column(label, lambda row: Truncator(str(getattr(row, name) or "")).chars(_CELL), plain=name)


def _action_links(master: Master, main: Column, today: date) -> Callable[[Any], Any]:
    def links(row: Any) -> Any:
        pages = [("edit_master", "編集"), *([("end_master", "終了")] if may_be_ended(master, row, today) else [])]
        anchors = [(row_url(route, master, row), label, main.text(row)) for route, label in pages]
        if master.is_changeable and may_be_ended(master, row, today):
            anchors.insert(0, (f"{master.change_url}?row={row.pk}", "変更", main.text(row)))
        return format_html_join("　", '<a href="{0}" aria-label="{1}：{2}">{1}</a>', anchors)

    return links


def _relations(model: Any, *, depth: int) -> list[str]:
    keys = [field for field in model._meta.fields if field.is_relation] if depth else []
    deeper = [f"{key.name}__{path}" for key in keys for path in _relations(key.related_model, depth=depth - 1)]
    return [*(key.name for key in keys), *deeper]
