"""保存の速さ: with history against without, and a cell against the plain admin's."""

from collections.abc import Callable
from itertools import count
from typing import Any

from django.db import connection, models
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.bench.forms import admin_form_data
from nerima_privacy.bench.rows import ACTION, BenchWard
from nerima_privacy.bench.timing import Line, counted, statements, timed
from nerima_privacy.bench.visitors import Visitor, of_django
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion

ROUNDS = 50
PAGE_ROUNDS = 20
# The targets: (SQLite, PostgreSQL)
WITH_HISTORY = {"sqlite": 7.0, "postgresql": 4.5}
TO_ADMIN = {"sqlite": 1.3, "postgresql": 2.0}
MOST_IN_A_SAVE = 18


def save_line(ward: BenchWard) -> Line:
    """One row written with its history row against the same row written alone, each in a transaction of its own."""
    row = LinkageVersion.objects.get(pk=ward.draft.pk)
    numbers = count()

    def with_history() -> None:
        row.purpose = f"{ward.draft.purpose}{next(numbers)}"
        row.save_as(SYSTEM, action=ACTION)

    def plain() -> None:
        row.purpose = f"{ward.draft.purpose}{next(numbers)}"
        _save_without_history(row)

    target = WITH_HISTORY[connection.vendor]
    return timed(
        "履歴つきの保存／履歴なしの保存", with_history, plain, target=target, rounds=min(ROUNDS, ward.most_rounds)
    )


def _save_without_history(row: Any) -> None:
    """The baseline: possible only past `save_as`, by Django's own save, in a database that is thrown away."""
    row.skip_history_when_saving = True
    try:
        models.Model.save(row)
    finally:
        del row.skip_history_when_saving


def save_page_line(ward: BenchWard) -> Line:
    """保存 of a cell (checks, lock, permission, history) against the plain admin's save with a history row."""
    draft = LinkageVersion.objects.get(pk=ward.draft.pk)
    saved_in_admin = _poster(
        of_django(ward.office),
        reverse("plain:records_linkageversion_change", args=[ward.linkage.pk]),
        admin_form_data(LinkageVersion.objects.get(pk=ward.linkage.pk)),
        status=302,
    )
    return timed(
        "欄の保存／素の管理画面の保存",
        save_cell(Visitor(ward.clerk), draft),
        saved_in_admin,
        target=TO_ADMIN[connection.vendor],
        rounds=min(PAGE_ROUNDS, ward.most_rounds),
    )


def save_statements(ward: BenchWard) -> int:
    """Statements of 保存 of a cell."""
    return statements(save_cell(Visitor(ward.clerk), LinkageVersion.objects.get(pk=ward.draft.pk)))


def save_statement_line(few: int, many: int) -> Line:
    """With many rows in the tables (value) and with few (floor)."""
    return counted("欄の保存", many, few, most=MOST_IN_A_SAVE)


def save_cell(visitor: Visitor, draft: LinkageVersion) -> Callable[[], object]:
    locks = count(draft.lock)
    send = _poster(visitor, question_url(draft, cell="purpose"), {"purpose": draft.purpose}, status=303)
    return lambda: send(lock=next(locks))


def _poster(visitor: Visitor, url: str, data: dict[str, Any], *, status: int) -> Callable[..., object]:
    """Sends the form with another purpose each time, so that every save changes something."""
    numbers = count()

    def send(**more: Any) -> object:
        return visitor.post(url, data | {"purpose": f"{data['purpose']}{next(numbers)}"} | more, status=status)

    return send
