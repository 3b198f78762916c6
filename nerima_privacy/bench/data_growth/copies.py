"""Records the rows that the services write for one case, and inserts copies on other dates, including their history.

Running the services for ten years of cases would take hours. A copy keeps its original's texts, encryption key and
PDFs.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, time, timedelta
from functools import cache
from typing import NamedTuple, cast
from uuid import UUID, uuid5

from django.core.management.color import no_style
from django.db import connection, connections, transaction
from django.db.models import Field, Max, Model, QuerySet

from councils.models import Meeting
from incidents.models import AccountVersion, FactRecord
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.files import issued_pdfs
from nerima_core.files.models import KeptPaper
from nerima_core.history import chain
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.links import Link
from nerima_core.printing import sheets
from nerima_core.search.writing import renew_after

Values = dict[str, object]
_YEARS = {"fiscal_year", "receipt_year"}
_SERIALS = {"serial", "receipt_serial"}
_TOLD_DAYS = ("occurred", "known", "発生日", "発覚日", "知った日")


class Copy(NamedTuple):
    """The start date and serial number for one copy of a case. No other copy of its kind has the same `serial`."""

    day: date
    serial: int


class _Row(NamedTuple):
    """One recorded row. `stored` has each column's raw database value, and `values` has it as Django converts it."""

    stored: Values
    values: Values


@dataclass(frozen=True)
class Original:
    """The recorded rows of one case of `model` that began on `day`, keyed by their model or history model."""

    model: type[Model]
    day: date
    rows: Mapping[type[Model], Sequence[_Row]]

    @property
    def registers(self) -> list[type[Model]]:
        return [table for table in self.rows if _register_of(table) is table]


@transaction.atomic
def record(work: Callable[[], Model], day: date) -> Original:
    """Run `work` to create one benchmark case, return its rows as a template for copies, and roll them back.

    `work` must return the case that it creates.
    """
    last_link = _last_key(Link)
    last_case_key = _last_key(CaseKey)
    case = work()
    issued_pdfs.render_outstanding()
    connection.finish()  # type: ignore[attr-defined]
    rows: dict[type[Model], list[_Row]] = {CaseKey: _read(CaseKey.objects.filter(pk__gt=last_case_key))}
    links = Link.objects.filter(sequence__gt=last_link)
    for table in sorted(set(links.values_list("table", flat=True))):
        history = chain.tables()[table]
        written = history.objects.filter(pk__in=links.filter(table=table).values("row"))
        created = written.filter(history_type="+").values("id")
        rows[history.instance_type] = _read(QuerySet(history.instance_type).filter(pk__in=created))
        rows[history] = _read(written.filter(id__in=created))
    transaction.set_rollback(True)
    return Original(type(case), day, {table: found for table, found in rows.items() if found})


def _read(rows: QuerySet) -> list[_Row]:
    table: type = rows.model
    names = list(_fields(table))
    columns = rows.order_by("pk").values_list(*names)
    with connection.cursor() as cursor:
        cursor.execute(*columns.query.sql_with_params())
        pairs = zip(cursor.fetchall(), columns, strict=True)
    return [_Row(dict(zip(names, raw, strict=True)), dict(zip(names, read, strict=True))) for raw, read in pairs]


@transaction.atomic
def write(original: Original, copies: Sequence[Copy]) -> None:
    """Insert the copies of a recorded case. The commit signs their history rows and writes their search documents."""
    last_keys = {table: _last_key(table) for table in original.rows}
    new_rows: dict[type[Model], list[Values]] = defaultdict(list)
    for index, copy in enumerate(copies):
        keys: dict[tuple[object, object], int] = {}
        for table, rows in original.rows.items():
            for key, row in enumerate(rows, last_keys[table] + index * len(rows) + 1):
                keys[table, row.values[table._meta.pk.attname]] = key
        for table, rows in original.rows.items():
            new_rows[table] += [row.stored | _changes(original, table, row.values, copy, keys) for row in rows]
    for table, copied in new_rows.items():
        _insert(table, copied)
        added: QuerySet = QuerySet(table).filter(pk__gt=last_keys[table])
        if table in original.registers:
            renew_after(table, list(added))
        else:
            chain.await_link(table, added.order_by("pk").values_list("pk", flat=True))


def _changes(
    original: Original, table: type[Model], values: Values, copy: Copy, keys: Mapping[tuple[object, object], int]
) -> Values:
    """Return the columns in which the copy differs from the original row, as database values."""
    register = _register_of(table)
    targets = _foreign_keys(table) | _paper_keys(original, register, values)
    database = connections["default"]
    changes: Values = {}
    for name, value in values.items():
        if not value:
            continue
        if name in targets:
            changes[name] = keys.get((targets[name], value), value)
        elif name in _YEARS:
            changes[name] = fiscal_year.of(copy.day)
        elif name in _SERIALS or (register is Meeting and name == "number"):
            changes[name] = copy.serial
        elif (
            register in (FactRecord, AccountVersion) and name == "facts"
        ):  # with the original's dates, the copy would appear as a to-do item
            days = [key for key in _TOLD_DAYS if cast(Values, value).get(key)]
            told = cast(Values, value) | dict.fromkeys(days, PartialDate.of(copy.day).told())
            changes[name] = _fields(table)[name].get_db_prep_save(told, database)
        elif isinstance(value, time):
            changes[name] = str(value)  # SQLite's driver can read a time but cannot write one
        elif isinstance(value, UUID):
            changes[name] = uuid5(value, str(copy.serial)).hex
        elif isinstance(value, date | PartialDate):
            changes[name] = _fields(table)[name].get_db_prep_save(_moved(value, copy.day - original.day), database)
    return changes


def _moved(value: date | PartialDate, distance: timedelta) -> date | PartialDate:
    if isinstance(value, date):
        return value + distance
    return PartialDate.of(cast(date, value.start) + distance)


@cache
def _fields(table: type[Model]) -> dict[str, Field]:
    return {field.attname: field for field in table._meta.concrete_fields}


@cache
def _foreign_keys(table: type[Model]) -> dict[str, object]:
    targets: dict[str, object] = {"id": _register_of(table), "history_id": table}
    targets.update((name, field.related_model) for name, field in _fields(table).items() if field.is_relation)
    return targets


def _paper_keys(original: Original, register: type[Model], values: Values) -> dict[str, object]:
    """Return the target model of each plain integer column that points to a document or its case.

    Dispatch and KeptPaper identify a document by its kind and id instead of a foreign key.
    """
    if register is Dispatch:
        return {"row": kinds.get(str(values["kind"])).model, "case": original.model}
    if register is KeptPaper:
        return {"row": sheets.get(str(values["sheet"])).queryset().model}
    return {}


def _register_of(table: type[Model]) -> type[Model]:
    return getattr(table, "instance_type", table)


def _last_key(table: type[Model]) -> int:
    return QuerySet(table).aggregate(last=Max("pk"))["last"] or 0


def _insert(table: type[Model], rows: Iterable[Values]) -> None:
    """Insert the rows with raw SQL, and reset the table's sequence.

    `bulk_create` would prepare every value again, and encrypt values that are already encrypted.
    """
    columns = ", ".join(f'"{field.column}"' for field in _fields(table).values())
    marks = ", ".join(["%s"] * len(_fields(table)))
    statement = f'INSERT INTO "{table._meta.db_table}" ({columns}) VALUES ({marks})'  # noqa: S608
    with connection.cursor() as cursor:
        cursor.executemany(statement, cast(list, [tuple(row.values()) for row in rows]))
        for reset in connection.ops.sequence_reset_sql(no_style(), [table]):
            cursor.execute(reset)
