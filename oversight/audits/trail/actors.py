"""操作者: the accounts that a typed name means, former accounts and former names too."""

from dataclasses import dataclass

from django.db.models import Q

from nerima_core.common.text import name_key
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User

_NAMED = 5


@dataclass(frozen=True)
class Actors:
    """What was typed, and the names of those whom it means by their key; None is the system's."""

    text: str
    names: dict[int | None, str]

    def __str__(self) -> str:
        return self.text

    @property
    def condition(self) -> Q:
        """For the index of changes."""
        return Q(actor__in=self.names.keys() - {None}) | (Q(actor=None) if None in self.names else Q())

    @property
    def words(self) -> str:
        """For a heading."""
        names = list(self.names.values())
        return "、".join(names[:_NAMED]) + (f"ほか{len(names) - _NAMED}人" if len(names) > _NAMED else "")


def find(text: str) -> Actors:
    """Whoever has had that user name; else all with `text` in a name or user name that they have had."""
    key, rows = name_key(text), list(User.history.order_by("history_id").values_list("id", "username", "name"))
    names: dict[int | None, str] = {pk: f"{name}（{username}）" for pk, username, name in rows}
    names[None] = SYSTEM.acting_as().name
    meant = {pk for pk, username, _ in rows if name_key(username) == key}
    if not meant:
        spellings = [*rows, (None, "", names[None])]
        meant = {pk for pk, username, name in spellings if key in name_key(username) or key in name_key(name)}
    return Actors(text, {pk: name for pk, name in names.items() if pk in meant})


def choices() -> list[tuple[str, str]]:
    """User name and name of every account."""
    rows = User.objects.values_list("username", "name", "is_active")
    return [(username, name if is_active else f"{name}（無効）") for username, name, is_active in rows]


def username_of(pk: int) -> str:
    """The last one; the number itself, which `find` then refuses, where no such account ever was."""
    return User.history.filter(id=pk).order_by("history_id").values_list("username", flat=True).last() or f"#{pk}"
