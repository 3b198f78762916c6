"""Features (機能): the parts of the application that a municipality can switch off. Each app has a `features.py`.

A feature is a `Module`, and owns names: actions, and the codes of masters, sheets, record kinds, board columns and
reported figures; in a master's form, a field as `model.field` and a choice as `field=value`; elsewhere, a linking
field's name. `rules.may` denies an action that is off, which hides its menu entry, tasks, buttons and search hits.
Rows, services and the system's own work are not affected, so disposal and the audit trail continue.
"""

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cache

from django.db.models import QuerySet
from django.utils.module_loading import autodiscover_modules

from nerima_core.common import municipality


@dataclass(frozen=True)
class Module:
    """A feature that a municipality can switch off.

    owns        names that are off with it; one that several features own is off when all of them are
    needs       codes of features; this one is off unless at least one of them is on
    duty        what the law still requires when it is off
    also_hides  names owned by another feature that are off with this one too
    words       space-separated terms by which texts refer to it; they count as names that it owns
    open_cases  returns querysets of open cases; while there are any, it cannot be switched off
    """

    code: str
    label: str
    order: int
    owns: Collection[str]
    needs: tuple[str, ...] = ()
    duty: str = ""
    open_cases: Callable[[], Iterable[QuerySet]] = tuple
    also_hides: Collection[str] = ()
    words: str = ""

    @property
    def names(self) -> set[str]:
        return {*self.owns, *self.words.split()}


_MODULES: dict[str, Module] = {}
# Names that exist only under the former ordinance; off if the municipality began under the Act. Filled in `ready`.
OF_THE_ORDINANCE: set[str] = set()


def register(*modules: Module) -> None:
    """Register features that can be switched off. An app's `features.py` calls this."""
    _MODULES.update({module.code: module for module in modules})


@cache
def all_modules() -> Mapping[str, Module]:
    """Return a dict from code to feature, ordered so that each comes after those that it needs.

    They are loaded on first use, because the declarations read the URLconf.
    """
    autodiscover_modules("features")
    return dict(sorted(_MODULES.items(), key=lambda item: item[1].order))


def with_dependants(off: Iterable[str]) -> frozenset[str]:
    """Return the feature codes in `off`, plus those of the features that cannot work without them."""
    found = set(off)
    for module in all_modules().values():
        if module.needs and found.issuperset(module.needs):
            found.add(module.code)
    return frozenset(found)


def codes_off() -> frozenset[str]:
    """Return the codes of the features that are switched off. While a page is served, this takes no extra query."""
    return frozenset(municipality.last_read().modules_off.split())


@cache
def names_off(off: frozenset[str]) -> frozenset[str]:
    """Return the names of the actions, fields and codes that are disabled when the features in `off` are off.

    These are their names that no feature still on owns too, and the names in their `also_hides`.
    """
    if not off:
        return frozenset()
    owned = {code: module.names for code, module in all_modules().items()}
    kept = set().union(*(names for code, names in owned.items() if code not in off))
    hidden = {name for code in off & owned.keys() for name in _MODULES[code].also_hides}
    return frozenset(set().union(*owned.values()) - kept | hidden)


def is_on(*names: str) -> bool:
    """Return whether all the named actions, fields or codes are available, given the product features switched off.

    A name that belongs to no feature is available, unless it exists only under the former privacy ordinance and the
    municipality began under the national Act.
    """
    if not OF_THE_ORDINANCE.isdisjoint(names) and municipality.last_read().began_under_act:
        return False
    return not municipality.last_read().modules_off or names_off(codes_off()).isdisjoint(names)


def disabled_terms_in(text: object) -> list[str]:
    """Return the terms in the text that refer to features which are switched off.

    Use it only on the product's own texts, never on user input.
    """
    if not (off := codes_off()):
        return []
    return [word for word in _words().findall(str(text)) if word in names_off(off)]


@cache
def _words() -> re.Pattern[str]:
    """Return a regex for all features' terms, longest first, so that 重大事故 (assessments) does not match as 事故."""
    words = {word for module in all_modules().values() for word in module.words.split()}
    return re.compile("|".join(sorted(words, key=len, reverse=True)))


def owners(names: Collection[str]) -> list[Module]:
    """Return the switched-off features that cause any of the named actions, fields or codes to be disabled."""
    off = names_off(codes_off()).intersection(names)
    unused = [module for module in all_modules().values() if module.code in codes_off()]
    return [module for module in unused if off.intersection([*module.names, *module.also_hides])]
