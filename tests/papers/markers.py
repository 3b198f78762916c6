"""Fills the fields of a variant's rows with markers, renders the paper, and compares it with the declaration."""

import html
import json
import re
import unicodedata
from collections import Counter
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import count

from django.db import connection, models
from django.utils import timezone

from nerima_core.common import wareki
from nerima_core.common.fields import PartialDateField
from nerima_core.common.row_fields import RowsField
from nerima_core.history.sealed import SealedField
from nerima_core.history.write_context import SYSTEM
from tests.papers.declarations import names_in
from tests.writes import rolled_back

BOOKKEEPING = {"id", "lock", "token", "position", "is_removed", "sealed", "key", "source_note"}


def check(variant, shared_rows):
    """Fail with one line for each field that is not as the variant declares it."""
    found = faults(variant, shared_rows)
    assert not found, f"{variant}:\n" + "\n".join(found)


def faults(variant, shared_rows):
    rows = variant.build(shared_rows)
    with _without_check_constraints():
        trial = Trial(variant, rows)
        return [*trial.declaration_faults(), *trial.paper_faults()]


def readable(markup):
    """Return the text in one width and without spaces, because a sheet sets some values character by character."""
    text = html.unescape(re.sub(r"<[^>]*>", "", markup))
    return re.sub(r"[\s\u200b\u2060]", "", unicodedata.normalize("NFKC", text))


@contextmanager
def _without_check_constraints():
    """A row with every field filled is one that no form would store. Only SQLite can allow that."""
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA ignore_check_constraints = ON")
    try:
        yield
    finally:
        connection.connection.execute("PRAGMA ignore_check_constraints = OFF")


class FreshRows(dict):
    """Reads a row again when it is first asked for, so that it has no cached relation."""

    def __init__(self, rows):
        super().__init__(rows)
        self._read = set()

    def __getitem__(self, name):
        row = super().__getitem__(name)
        if isinstance(row, models.Model) and name not in self._read:
            self._read.add(name)
            self[name] = type(row)._base_manager.get(pk=row.pk)
        return super().__getitem__(name)


@dataclass(frozen=True)
class Place:
    """A field of one row, or a key of the JSON object in that field."""

    row_name: str
    field: models.Field
    key: str = ""

    @property
    def name(self):
        return f"{self.field.name}.{self.key}" if self.key else self.field.name

    def __str__(self):
        return f"{self.row_name}.{self.name} ({self.field.verbose_name})"

    def read(self, rows):
        return self.json_object(rows).get(self.key, "") if self.key else self._whole(rows)

    def json_object(self, rows):
        whole = self._whole(rows) or {}
        return json.loads(whole) if isinstance(whole, str) else whole

    def _whole(self, rows):
        row = rows[self.row_name]
        return row.opened(self.field.name) if isinstance(self.field, SealedField) else getattr(row, self.field.name)

    def write(self, rows, value):
        row = rows[self.row_name]
        if self.key:
            value = self.json_object(rows) | {self.key: value}
        if isinstance(self.field, SealedField):
            row.seal(**{self.field.name: json.dumps(value, ensure_ascii=False) if self.key else value})
        else:
            setattr(row, self.field.name, value)


class Trial:
    def __init__(self, variant, rows):
        self.variant = variant
        self.rows = rows
        self.built = FreshRows(rows)
        self.numbers = count(100)

    def declaration_faults(self):
        for row_name, fields in self.variant.fields.items():
            declared = Counter(fields.names())
            places = self._places_of(row_name)
            missing = [name for name, place in places.items() if name not in declared and self._is_entered(place)]
            if missing:
                yield (
                    f"{row_name} ({type(self.rows[row_name]).__name__}) has undeclared fields: {' '.join(missing)}. "
                    "Print each and add it to `shown`, or add it to `left_out` under its reason."
                )
            for name, times in declared.items():
                if name not in places:
                    yield f"{row_name}.{name} is declared, but there is no such field."
                elif times > 1:
                    yield f"{row_name}.{name} is declared twice."

    def paper_faults(self):
        shown = self._declared(lambda fields: fields.shown.split())
        left_out = self._declared(lambda fields: names_in(fields.left_out))
        marked = {place: self._marked(place) for place in (*shown, *left_out) if self._takes_markers(place)}
        self._store(marked)
        markup = self._render({})
        paper = readable(markup)
        for place in shown:
            if place in marked or place.field.is_relation:
                yield from self._missing_words(place, self._words(place, marked), paper)
            else:
                yield from self._unprinted_values(place, paper)
        for place in self._declared(lambda fields: fields.says):
            yield from self._missing_words(place, [self.variant.fields[place.row_name].says[place.name]], paper)
        for place in left_out:
            # The markup is searched too, because an attribute reaches the reader of a public page.
            if any(readable(words) in paper or words in markup for words in self._words(place, marked)):
                yield f"{place} is declared as left out, but is printed."
        values = [place for place in left_out if place not in marked and not place.field.is_relation]
        yield from self._printed_values(values, paper)

    def _places_of(self, row_name):
        options = self.rows[row_name]._meta
        declared = [name.partition(".") for name in self.variant.fields[row_name].names()]
        places = []
        for field in (*options.fields, *options.many_to_many):
            whole = Place(row_name, field)
            keys = [key for name, _, key in declared if name == field.name and key]
            if keys:
                places += [Place(row_name, field, key) for key in (*keys, *whole.json_object(self.built))]
            else:
                places.append(whole)
        return {place.name: place for place in places}

    def _is_entered(self, place):
        if place.field.is_relation and place.read(self.built) in [self.rows[name] for name in self.variant.fields]:
            return False
        return place.name not in BOOKKEEPING

    def _declared(self, names_of):
        found = []
        for row_name, fields in self.variant.fields.items():
            places = self._places_of(row_name)
            found += [places[name] for name in names_of(fields) if name in places]
        return found

    def _given_values(self, place):
        return self.variant.fields[place.row_name].values.get(place.name)

    def _takes_markers(self, place):
        if place.field.is_relation or place.field.choices or self._given_values(place):
            return False
        return isinstance(place.read(self.built), str | list | dict)

    def _marked(self, place):
        if isinstance(place.field, RowsField):
            return [{column.name: self._cell(column) for column in place.field.columns}]
        return self._with_markers(place.read(self.built))

    def _cell(self, column):
        if column.choices:
            return list(column.choices)[-1]
        if column.is_date:
            return wareki.format_date(date(2020, 1, 1) + timedelta(days=next(self.numbers)))
        return self._with_markers("")

    def _with_markers(self, value):
        if isinstance(value, dict):
            return {key: self._with_markers(part) for key, part in value.items()}
        if isinstance(value, list):
            return [self._with_markers(part) for part in value or [""]]
        return f"印{next(self.numbers)}印" if isinstance(value, str) else value

    def _words(self, place, marked):
        if place in marked and isinstance(place.field, RowsField):
            return [column.shown(marked[place][0]) for column in place.field.columns]
        if place in marked:
            return re.findall(r"印\d+印", str(marked[place]))
        if not place.field.is_relation:
            return []
        related = place.read(FreshRows(self.rows))
        related_rows = related.all() if place.field.many_to_many else filter(None, [related])
        return [str(getattr(row, "name", None) or row) for row in related_rows]

    def _missing_words(self, place, expected, paper):
        if not expected:
            yield f"{place} is declared as shown, but the variant leaves it empty. Fill it in `build`."
        for words in expected:
            if readable(words) not in paper:
                yield f"{place} is not printed: 「{words}」 is missing."

    def _unprinted_values(self, place, paper):
        seen = {paper: place.read(self.built)}
        for value in self._other_values(place):
            changed = readable(self._render({place: value}))
            spellings = [] if place.field.choices else _spellings(value)
            if changed in seen:
                yield f"{place} is not printed: {value!r} gives the same paper as {seen[changed]!r}."
            elif spellings and not any(readable(words) in changed for words in spellings):
                yield f"{place} is not printed in full: 「{spellings[0]}」 is missing."
            seen[changed] = value

    def _printed_values(self, places, paper):
        """All are changed at once, and halved only to find the one that shows."""
        changes = {place: value for place in places for value in self._other_values(place)[:1]}
        if not changes or readable(self._render(changes)) == paper:
            return []
        half = len(places) // 2
        found = []
        if half:
            found = self._printed_values(places[:half], paper) + self._printed_values(places[half:], paper)
        return found or [f"{', '.join(map(str, places))} is declared as left out, but changes the paper."]

    def _other_values(self, place):
        present = place.read(self.built)
        values = self._given_values(place) or _values_for(place.field, present)
        assert values, f"{place} needs a line in `values`."
        return [value for value in values if value != present]

    def _store(self, changes):
        rows = FreshRows(self.rows)
        for place, value in changes.items():
            place.write(rows, value)
        for row_name in dict.fromkeys(place.row_name for place in changes):
            rows[row_name].save_as(SYSTEM, action="edit_reference", reason="試験のため")

    def _render(self, changes):
        with rolled_back({str(place): value for place, value in changes.items()}):
            self._store(changes)
            return str(self.variant.render(FreshRows(self.rows)))


def _values_for(field, present):
    """A day moves by one only, so that it stays in order with the case's other days."""
    if field.choices:
        return [value for value, _ in field.flatchoices]
    if isinstance(field, models.BooleanField) or isinstance(present, bool):
        return [True, False]
    if isinstance(field, PartialDateField):
        day = wareki.format_date((present.start or timezone.localdate()) + timedelta(days=1))
        month = day[: day.index("月") + 1]
        return [wareki.parse(text) for text in (day, month, f"{month}下旬")]
    if isinstance(field, models.DateTimeField):
        return [(present or timezone.now()) + timedelta(days=1)]
    if isinstance(field, models.DateField):
        return [present + timedelta(days=1) if present else timezone.localdate()]
    if isinstance(field, models.TimeField):
        return [time(present.hour if present else 11, 47)]
    if isinstance(field, models.IntegerField) or isinstance(present, int):
        return [(present or 0) + 37]
    return []


def _spellings(value):
    """Return the ways in which a paper may write the value. There are none for what it puts into its own words."""
    if isinstance(value, wareki.PartialDate):
        if value.precision == wareki.Precision.DAY:
            return _spellings(value.start)
        return [str(value).partition("年")[2] or str(value)]
    if isinstance(value, datetime):
        return _spellings(timezone.localdate(value))
    if isinstance(value, date):
        return [f"{value.month}月{value.day}日", wareki.format_date(value, "short"), value.isoformat()]
    if isinstance(value, time):
        return [f"時{value.minute}分", f"{value.hour}:{value.minute:02}"]
    if isinstance(value, int) and not isinstance(value, bool):
        return [f"{value:,}", str(value)]
    return []
