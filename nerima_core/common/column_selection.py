"""表示する項目: which columns of a list its address names (`?columns=`); the page and its file keep to the same."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import HttpRequest, QueryDict

NAME = "columns"
_PASSING = (NAME, "page", "export", "items", "pick")  # of an address, what the form of the choice does not send on


def shown(labels: Sequence[str], main: int, asked: QueryDict) -> list[int]:
    """The places of the columns that `asked` names, and of the `main` one; all where it names none of them."""
    wanted = asked.getlist(NAME)
    places = {place for place, label in enumerate(labels) if label in wanted}
    return sorted({main, *places}) if places else list(range(len(labels)))


@dataclass(frozen=True)
class Choice:
    """表示する項目 of a list as its page offers them (ui/_columns_choice.html)."""

    labels: Sequence[str]
    main: int
    shown: Sequence[int]
    filters: Sequence[tuple[str, str]]
    titles: Sequence[str] = ()  # on the page; `labels` are the released names, which URLs and saved lists hold
    extra: Sequence[tuple[str, str]] = ()  # name and title of the columns that are among `labels` only on request
    is_chosen: bool = False

    @property
    def options(self) -> list[tuple[str, str, bool, bool]]:
        """Each column: its name, its title, whether it is shown, whether it is the main one, which always is."""
        columns = enumerate(zip(self.labels, self.titles or self.labels, strict=True))
        drawn = [(label, title, place in self.shown, place == self.main) for place, (label, title) in columns]
        return drawn + [(label, title, False, False) for label, title in self.extra if label not in self.labels]

    @property
    def named(self) -> list[str]:
        """What the addresses of this list say of the columns: nothing while just the usual ones are shown."""
        has_extra = self.is_chosen and any(label in self.labels for label, _ in self.extra)
        return (
            []
            if len(self.shown) == len(self.labels) and not has_extra
            else [self.labels[place] for place in self.shown]
        )

    @property
    def classes(self) -> str:
        """The classes of the table that hide the others (screens.css)."""
        return " ".join(f"no-{place + 1}" for place in range(len(self.labels)) if place not in self.shown)

    @property
    def everything(self) -> str:
        """The address of the list with the same filters and the usual columns."""
        return f"?{urlencode(self.filters)}"

    def kept_in(self, url: str) -> str:
        """`url`, an address of this list with other filters, with the same columns."""
        query = QueryDict(url.removeprefix("?"), mutable=True)
        query.setlist(NAME, self.named)
        return f"?{query.urlencode()}"


def choice(request: HttpRequest, labels: Sequence[str], main: int, titles: Sequence[str] = ()) -> Choice:
    """What the list of `request` shows of its columns, with the filters that the choice leaves as they are."""
    filters = [(name, text) for name, texts in request.GET.lists() if name not in _PASSING for text in texts]
    return Choice(labels, main, shown(labels, main, request.GET), filters, titles, is_chosen=NAME in request.GET)
