"""機能: the parts of the application that a municipality can switch off. Each app declares its own in `features.py`.

A module owns names: actions, and the codes of masters, sheets, record kinds, board columns and reported figures;
in a master's form, a field as `model.field` and a choice as `field=value`; elsewhere, a linking field's name.
`rules.may` denies an action that is off, which hides its menu entry, tasks, buttons and search hits. Rows, services
and the system's own work are not affected, so disposal and the trail go on.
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
    """`owns`: a name that several modules own is off when all of them are.

    needs       it is off unless one of these is on
    duty        what the law still requires when it is off
    also_hides  names of another module, which need this one too
    words       by which a text speaks of it, between blanks; they are owned as its names are
    open_cases  while there are any, it cannot be switched off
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
# Names that only the former ordinance knew; off where the municipality began under the Act. Filled in `ready`.
OF_THE_ORDINANCE: set[str] = set()


def register(*modules: Module) -> None:
    """Called by an app's `features.py`."""
    _MODULES.update({module.code: module for module in modules})


@cache
def all_modules() -> Mapping[str, Module]:
    """By code, each after those that it needs. Loaded on first use, because declarations read the URLconf."""
    autodiscover_modules("features")
    return dict(sorted(_MODULES.items(), key=lambda item: item[1].order))


def with_dependants(off: Iterable[str]) -> frozenset[str]:
    """The codes `off`, and those of the modules that cannot work without them."""
    found = set(off)
    for module in all_modules().values():
        if module.needs and found.issuperset(module.needs):
            found.add(module.code)
    return frozenset(found)


def codes_off() -> frozenset[str]:
    """The modules that are off; no query on a page."""
    return frozenset(municipality.last_read().modules_off.split())


@cache
def names_off(off: frozenset[str]) -> frozenset[str]:
    """What only the modules `off` own."""
    if not off:
        return frozenset()
    owned = {code: module.names for code, module in all_modules().items()}
    kept = set().union(*(names for code, names in owned.items() if code not in off))
    hidden = {name for code in off & owned.keys() for name in _MODULES[code].also_hides}
    return frozenset(set().union(*owned.values()) - kept | hidden)


def is_on(*names: str) -> bool:
    """Whether none of `names` is off. What no module owns is always on."""
    if not OF_THE_ORDINANCE.isdisjoint(names) and municipality.last_read().began_under_act:
        return False
    return not municipality.last_read().modules_off or names_off(codes_off()).isdisjoint(names)


def words_off_in(text: object) -> list[str]:
    """The words of modules that are off in one of the product's own texts. Never for what a user has written."""
    if not (off := codes_off()):
        return []
    return [word for word in _words().findall(str(text)) if word in names_off(off)]


@cache
def _words() -> re.Pattern[str]:
    """The longest first: 重大事故 speaks of the 評価, not of 事故."""
    words = {word for module in all_modules().values() for word in module.words.split()}
    return re.compile("|".join(sorted(words, key=len, reverse=True)))


def owners(names: Collection[str]) -> list[Module]:
    """The modules that are off, and own or hide what is off among `names`."""
    off = names_off(codes_off()).intersection(names)
    unused = [module for module in all_modules().values() if module.code in codes_off()]
    return [module for module in unused if off.intersection([*module.names, *module.also_hides])]
