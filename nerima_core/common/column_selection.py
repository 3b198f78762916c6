"""Selects a list's visible columns (表示する項目) from `?columns=`, for both the page and its export."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import HttpRequest, QueryDict

NAME = "columns"
_PASSING = (NAME, "page", "export", "items", "pick")  # query parameters that the column chooser does not pass on


def shown(labels: Sequence[str], main: int, asked: QueryDict) -> list[int]:
    """Return the indexes of the columns that the query names, plus the `main` one; all indexes if it names none."""
    wanted = asked.getlist(NAME)
    places = {place for place, label in enumerate(labels) if label in wanted}
    return sorted({main, *places}) if places else list(range(len(labels)))


@dataclass(frozen=True)
class Choice:
    """The state of a list's column chooser (表示する項目), rendered by ui/_columns_choice.html."""

    labels: Sequence[str]
    main: int
    shown: Sequence[int]
    filters: Sequence[tuple[str, str]]
    titles: Sequence[str] = ()  # on the page; `labels` are the released names, which URLs and saved lists hold
    extra: Sequence[tuple[str, str]] = ()  # name and title of the columns that are added to `labels` only on request
    is_chosen: bool = False

    @property
    def options(self) -> list[tuple[str, str, bool, bool]]:
        """A tuple `(name, title, is_shown, is_main)` for each selectable column. The main column is always shown."""
        columns = enumerate(zip(self.labels, self.titles or self.labels, strict=True))
        drawn = [(label, title, place in self.shown, place == self.main) for place, (label, title) in columns]
        return drawn + [(label, title, False, False) for label, title in self.extra if label not in self.labels]

    @property
    def named(self) -> list[str]:
        """The column names to put in the list's URLs; empty if exactly the default columns are shown."""
        has_extra = self.is_chosen and any(label in self.labels for label, _ in self.extra)
        return (
            []
            if len(self.shown) == len(self.labels) and not has_extra
            else [self.labels[place] for place in self.shown]
        )

    @property
    def classes(self) -> str:
        """The CSS classes that make the table hide its unselected columns (see screens.css)."""
        return " ".join(f"no-{place + 1}" for place in range(len(self.labels)) if place not in self.shown)

    @property
    def everything(self) -> str:
        """The query string of the list with the current filters and the default columns."""
        return f"?{urlencode(self.filters)}"

    def with_selected_columns(self, url: str) -> str:
        """Return `url`, a query string for this list, with the current column selection applied."""
        query = QueryDict(url.removeprefix("?"), mutable=True)
        query.setlist(NAME, self.named)
        return f"?{query.urlencode()}"


def choice(request: HttpRequest, labels: Sequence[str], main: int, titles: Sequence[str] = ()) -> Choice:
    """Return the column selection of the requested list, with the request's filters that must be preserved."""
    filters = [(name, text) for name, texts in request.GET.lists() if name not in _PASSING for text in texts]
    return Choice(labels, main, shown(labels, main, request.GET), filters, titles, is_chosen=NAME in request.GET)
