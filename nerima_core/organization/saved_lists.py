"""残した条件: what a list shows of them, and how one is kept."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from urllib.parse import unquote_plus

from django.http import HttpRequest, QueryDict

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import SavedList, User

MOST = 20  # on one list: more would hide the list
_PASSING = ("page", "export", "items", "format", "pick", "apply")  # of an address, what is no filter


@dataclass(frozen=True)
class SavedLists:
    """What stands above a list: the person's own filters, and the present ones where they are not kept yet."""

    path: str
    query: str
    rows: Sequence[SavedList]

    @property
    def is_new(self) -> bool:
        """Whether there are filters that no name stands for."""
        return bool(self.query) and all(row.query != self.query for row in self.rows)


def filters_of(query: str) -> str:
    """The filters of an address in one order, so that the same ones are known again; empty boxes are none."""
    given = QueryDict(query)
    kept = QueryDict(mutable=True)
    for name in sorted(set(given) - {*_PASSING}):
        kept.setlist(name, [value for value in given.getlist(name) if value])
    return kept.urlencode()


def on_page(request: HttpRequest) -> SavedLists:
    """残した条件 of the list that `request` shows; a statement for who has kept any."""
    rows = SavedList.objects.filter(user=request.user, path=request.path) if request.user.has_saved_lists else []
    return SavedLists(request.path, filters_of(request.GET.urlencode()), list(rows))


def save_list(user: User, *, path: str, query: str, name: str) -> SavedList:
    """条件を残す; under a name that the list has already, the new filters take the place of the old."""
    mine = SavedList.objects.filter(user=user, path=path)
    if mine.exclude(name=name).count() >= MOST:
        raise DomainError(f"一つの一覧に保存できる条件は{MOST}件までです。不要な条件を削除してください。")
    row, _ = SavedList.objects.update_or_create(user=user, path=path, name=name, defaults={"query": filters_of(query)})
    return row


def forget_where(matches: Callable[[str], bool]) -> int:
    """Delete everybody's lists whose name or filters are such a text; how many they were."""
    found = [row.pk for row in SavedList.objects.all() if matches(row.name) or matches(unquote_plus(row.query))]
    return SavedList.objects.filter(pk__in=found).delete()[0]
