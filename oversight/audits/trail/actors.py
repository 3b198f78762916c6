"""Resolves a name entered in the actor (操作者) filter to accounts, including former accounts and former names."""

from dataclasses import dataclass

from django.db.models import Q

from nerima_core.common.text import name_key
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User

_NAMED = 5


@dataclass(frozen=True)
class Actors:
    """The accounts that match the text entered in the actor filter.

    `names` maps user ids to display names. The key None is the system.
    """

    text: str
    names: dict[int | None, str]

    def __str__(self) -> str:
        return self.text

    @property
    def condition(self) -> Q:
        """A Q object that filters the audit trail's index of changes to those made by these accounts or the system.

        The system's changes match only if `names` has the key None.
        """
        return Q(actor__in=self.names.keys() - {None}) | (Q(actor=None) if None in self.names else Q())

    @property
    def words(self) -> str:
        """The actors' names for a heading: the first five, then a count of the rest."""
        names = list(self.names.values())
        return "、".join(names[:_NAMED]) + (f"ほか{len(names) - _NAMED}人" if len(names) > _NAMED else "")


def find(text: str) -> Actors:
    """Return the accounts that have ever had `text` as their username.

    If there are none, return all accounts with `text` in a current or former name or username. The system can match
    too.
    """
    key, rows = name_key(text), list(User.history.order_by("history_id").values_list("id", "username", "name"))
    names: dict[int | None, str] = {pk: f"{name}（{username}）" for pk, username, name in rows}
    names[None] = SYSTEM.acting_as().name
    meant = {pk for pk, username, _ in rows if name_key(username) == key}
    if not meant:
        spellings = [*rows, (None, "", names[None])]
        meant = {pk for pk, username, name in spellings if key in name_key(username) or key in name_key(name)}
    return Actors(text, {pk: name for pk, name in names.items() if pk in meant})


def choices() -> list[tuple[str, str]]:
    """Return (username, name) for every account, with inactive accounts marked in the name."""
    rows = User.objects.values_list("username", "name", "is_active")
    return [(username, name if is_active else f"{name}（無効）") for username, name, is_active in rows]


def username_of(pk: int) -> str:
    """Return the account's latest username, or "#<pk>" if it never existed, which `find` will not match."""
    return User.history.filter(id=pk).order_by("history_id").values_list("username", flat=True).last() or f"#{pk}"
