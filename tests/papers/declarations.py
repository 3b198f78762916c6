"""How a subject says which fields its papers show. `test_council_papers.py` is an example.

A subject is a file `test_*_papers.py` in this folder, with a list `VARIANTS` and a test that calls `markers.check`.
Its optional `NO_FIELDS` maps a name in the style of `Variant.covers` to the reason why nothing entered stands on it.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from django.urls import reverse
from django.utils import timezone

from nerima_core.printing import sheets
from tests.client import Client


@dataclass(frozen=True)
class Fields:
    """What one reader gets of one row. Names are separated by spaces, and each field of the model stands in one place.

    shown     A text gets a marker, which must be printed. A date (in each shape), time or count is changed, and the new
              value must be printed. Each value of a choice or flag must give another paper. A related row's name must
              be printed. Every value that is no text costs one rendering.
    says      {name: words}. The field stays as it was built, and the words must be printed. It costs no rendering.
    left_out  {reason: names}. A text's marker must be absent, and changing any other value must change nothing.
    steers    {reason: names}. The field selects the variant or the rows, as a kind or a state does. It stays as built.
    values    {name: [value, …]}, to try in place of the generated values, where the field does not take any.

    `words.title` names a key of a JSON object, also of an encrypted one. Then all its keys must be declared.
    `markers.BOOKKEEPING` and foreign keys to the variant's other rows need no declaration.
    """

    shown: str = ""
    says: Mapping[str, str] = field(default_factory=dict)
    left_out: Mapping[str, str] = field(default_factory=dict)
    steers: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[str, list] = field(default_factory=dict)

    def names(self):
        return [*self.shown.split(), *self.says, *names_in(self.left_out), *names_in(self.steers)]

    def but(self, **changes):
        """Return the declaration of another variant, in which the named fields have moved."""
        moved = Fields(**changes)
        moved_names = set(moved.names())

        def merged(old, new):
            return " ".join([*(name for name in old.split() if name not in moved_names), *new.split()])

        def merged_reasons(old, new):
            return {reason: merged(old.get(reason, ""), new.get(reason, "")) for reason in {**old, **new}}

        return Fields(
            shown=merged(self.shown, moved.shown),
            says={name: words for name, words in self.says.items() if name not in moved_names} | dict(moved.says),
            left_out=merged_reasons(self.left_out, moved.left_out),
            steers=merged_reasons(self.steers, moved.steers),
            values={**self.values, **moved.values},
        )


@dataclass(frozen=True)
class Variant:
    """One paper or page in one of its shapes.

    covers  What it stands for, separated by spaces: `layout:CODE`, `kind:CODE` (a PaperKind), `page:ROUTE`, and
            for a paper without a layout `sheet:CODE` or `template:PATH`.
    build   Takes the module's shared rows, and returns {name: row}. By default the shared rows are that mapping.
    render  Takes that mapping, its rows freshly read, and returns the HTML. It may draft or issue: that is rolled back.
    fields  {name: Fields} for the rows that the paper is made from.
    """

    name: str
    covers: str
    render: Callable
    fields: Mapping[str, Fields]
    build: Callable = dict

    def __str__(self):
        return self.name


def names_in(reasons):
    return [name for names in reasons.values() for name in names.split()]


def sheet_html(code, row):
    """Return the row's sheet as it is printed."""
    sheet = sheets.get(code)
    today = timezone.localdate()
    row = sheet.queryset().get(pk=row.pk)
    if sheet.complete:
        sheet.complete([row], today)
    return sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=today))


def sheet_of(code, name):
    """Return a `Variant.render` that prints the row `name` on the sheet `code`."""
    return lambda rows: sheet_html(code, rows[name])


def public_page(route, *args, **query):
    """Return what a resident gets at this route."""
    response = Client().get(reverse(route, args=args), query)
    assert response.status_code == 200, f"{route} responds with {response.status_code}"
    return response.getvalue().decode()
