"""What users see at one moment, and how two such moments differ.

Reading every view takes a second, nearly all of it in building queries. So a table is read again only after a write to
it, a view's SQL is run again only when one of its tables has a new content, and the view itself only when that SQL has
a new result.
"""

import re
from collections import defaultdict
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import cache

from django.db import connection
from django.utils import timezone

from nerima_core.history import chain
from nerima_core.history.encrypted_texts import decrypted, keyed_columns
from nerima_core.organization.models import Assignment, Department, User
from tests.reverses.views import views
from tests.writes import rolled_back

_READ = re.compile(r'(?:FROM|JOIN) "(\w+)"')
_WRITE = re.compile(r'\s*(?:INSERT (?:OR \w+ )?INTO|UPDATE|DELETE FROM) "?(\w+)')
_TIME = re.compile(r"\d+(?::\d\d(?::\d\d)?|時\d+分)")
LOCKS = {"lock", "agenda_lock", "base_lock"}
# Nothing is deleted: such a row stands for one that is gone. Whether a view still shows it is compared.
STRUCK_OUT = {"is_removed": True, "is_undone": True, "is_linked": False}


@cache
def tracked():
    return {model.instance_type._meta.db_table: model.instance_type for model in chain.tables().values()}


@contextmanager
def _queries():
    found = []

    def note(execute, sql, params, *rest):
        found.append((sql, params))
        return execute(sql, params, *rest)

    with connection.execute_wrapper(note):
        yield found


class _Select:
    """A query of a view, with a hash of its result for each content of its tables."""

    def __init__(self, sql, params):
        self.sql, self.params, self.tables, self.results = sql, params, set(_READ.findall(sql)), {}

    def result(self, contents):
        key = tuple(map(contents.get, self.tables))
        if key not in self.results:
            with connection.cursor() as cursor:
                cursor.execute(self.sql, self.params)
                self.results[key] = hash(repr(cursor.fetchall()))
        return self.results[key]


def _plain(value):
    """A step that is taken again has another time of day; a view's times are compared as their fields."""
    if isinstance(value, datetime) and abs(value - timezone.now()) < timedelta(hours=1):
        return "(now)"
    return bytes(value) if isinstance(value, memoryview) else value


def _fields(model):
    names = [field.attname for field in model._meta.concrete_fields if field.name not in LOCKS]
    rows = model._base_manager.order_by("pk").values(*names)
    for name in keyed_columns(model):  # the same words have another ciphertext each time
        texts = decrypted(row[name] or "" for row in rows)
        for row in rows:
            row[name] = texts.get(row[name], row[name])
    return {row.pop(model._meta.pk.attname): {name: _plain(value) for name, value in row.items()} for row in rows}


def _without_times(rows):
    return {
        key: {name: _TIME.sub("(time)", value) if isinstance(value, str) else value for name, value in row.items()}
        for key, row in rows.items()
    }


class Observer:
    """Follows the writes of one ward. All of them must go through `writing`, and all rollbacks through `trial`."""

    def __init__(self, watchers, views=views):
        """`watchers` has the people whose tasks are compared, by name."""
        self.watchers, self.views_of = {who: user.pk for who, user in watchers.items()}, views
        self.contents, self.fields = {}, {}  # by table: what stands for its content, and the rows that users see
        self.views, self.selects, self.readings = {}, {}, defaultdict(list)
        self._read_tables(tracked())

    @contextmanager
    def writing(self):
        """After the block, the set has the tables that it wrote."""
        written = set()
        with _queries() as queries:
            yield written
        written.update(found[1] for sql, _ in queries if (found := _WRITE.match(sql)))
        self._read_tables(written)

    @contextmanager
    def trial(self, name):
        kept = dict(self.contents), dict(self.fields)
        try:
            with rolled_back(name):
                yield
        finally:
            self.contents, self.fields = kept
            connection.last_acts, connection.unlinked = {}, {}

    def snapshot(self):
        """By the name of a model or a view, its rows."""
        today = timezone.localdate()
        seen = dict(self.fields)
        for place, (name, reach, read) in self._views(today):
            seen[name, place] = self._reading((name, place, reach, today), read)
        return seen

    def _read_tables(self, tables):
        for table in tables:
            if model := tracked().get(table):
                rows = _fields(model)
                self.contents[table] = hash(repr(rows))
                self.fields[model.__name__, table] = {
                    pk: row | {"token": None}  # random; where a URL has it, the view shows that
                    for pk, row in rows.items()
                    if not any(row.get(name) is value for name, value in STRUCK_OUT.items())
                }
            else:
                self.contents[table] = object()

    def _views(self, today):
        """Made anew when the people change, who keep their assignments once they have read them."""
        key = today, *(self.contents[model._meta.db_table] for model in (User, Assignment, Department))
        if key not in self.views:
            users = User.objects.in_bulk(self.watchers.values())
            places = defaultdict(int)  # several task sources may have one code
            self.views[key] = []
            for name, user, read in self.views_of({who: users[pk] for who, pk in self.watchers.items()}, today):
                places[name] += 1
                reach = user and (user.pk, frozenset(user.roles_today), frozenset(user.department_ids_today))
                self.views[key].append((places[name], (name, reach, read)))
        return self.views[key]

    def _reading(self, key, read):
        for results, rows in reversed(self.readings[key]):
            if all(select.result(self.contents) == result for select, result in results):
                return rows
        with _queries() as queries:
            rows = _without_times(read())
        selects = [self._select(sql, params) for sql, params in queries if _READ.search(sql)]
        self.readings[key].append(([(select, select.result(self.contents)) for select in selects], rows))
        return rows

    def _select(self, sql, params):
        if (key := (sql, repr(params))) not in self.selects:
            self.selects[key] = _Select(sql, params)
        return self.selects[key]


def differences(before, after):
    """One line for each: `Proposal.status: 'draft' -> 'submitted'`, `list proposal_list gained 件名=…`, `… lost …`.

    A row that has only another key is the same row.
    """
    lines = []
    for view in sorted(before.keys() | after.keys()):
        name, old, new = view[0], before.get(view, {}), after.get(view, {})
        if old == new:
            continue
        lost = {key: row for key, row in old.items() if row != new.get(key)}
        gained = {key: row for key, row in new.items() if row != old.get(key)}
        for key, row in list(lost.items()):
            if twins := [other for other, same in gained.items() if same == row]:
                del lost[key], gained[twins[0]]
        for key in [key for key in lost if key in gained]:
            was, now = lost.pop(key), gained.pop(key)
            changed = [column for column in was | now if was.get(column) != now.get(column)]
            lines += [f"{name}.{column}: {was.get(column)!r} -> {now.get(column)!r}" for column in changed]
        for verb, rows in (("lost", lost), ("gained", gained)):
            lines += [f"{name} {verb} {_in_words(row)}" for row in rows.values()]
    return lines


def _in_words(row):
    """Its state comes first, where a glob can name it."""
    names = sorted(row, key=lambda name: name not in {"status", "state", "状態"})
    return " ".join(f"{name}={row[name]}" for name in names if row[name])
