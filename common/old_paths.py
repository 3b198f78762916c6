"""Keeps the module paths of earlier releases importable, from the table `old_paths.tsv` beside this file.

A line holds an old path and the modules that have its names now:

- one module: the old path imports that very module object;
- none, or several: a package that is gone. A stand-in looks its names up in those modules;
- the old path is a package today (`councils.agenda`): that package also looks names up in the former module.

The `__init__.py` of each app in the table imports this module, so that the hook is there before any of its old paths.
"""

import sys
import warnings
from collections.abc import Sequence
from functools import cache, partial
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import ModuleType


class OldPathWarning(DeprecationWarning):
    """A program uses a path that keeps working, but that mypy and editors cannot follow."""


@cache
def table() -> dict[str, list[str]]:
    """The present modules by old path."""
    lines = Path(__file__).with_suffix(".tsv").read_text(encoding="utf-8").splitlines()
    return {old: new for old, *new in map(str.split, lines)}


def _attribute(package: str, name: str) -> object:
    if f"{package}.{name}" in table():
        return import_module(f"{package}.{name}")
    if not name.startswith("__"):
        for path in table()[package]:
            # `from councils.agenda import forms` asks here first, and must get the submodule, not a namesake.
            if not PathFinder.find_spec(name, sys.modules[package].__path__) and hasattr(import_module(path), name):
                warnings.warn(f"{package}.{name} has moved to {path}", OldPathWarning, stacklevel=2)
                return getattr(sys.modules[path], name)
    raise AttributeError(f"module {package!r} has no attribute {name!r}")


class _PackageLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module)["__getattr__"] = partial(_attribute, module.__name__)


class _Hook(MetaPathFinder, Loader):
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in table():
            return None
        if any(new.startswith(f"{name}.") for new in table()[name]):
            spec = PathFinder.find_spec(name, path)
            if spec and spec.origin:
                spec.loader = _PackageLoader(name, spec.origin)
            return spec
        return ModuleSpec(name, self, is_package=True)

    def exec_module(self, module: ModuleType) -> None:
        old = module.__name__
        if len(new := table()[old]) == 1:
            warnings.warn(f"{old} has moved to {new[0]}", OldPathWarning, stacklevel=2)
            sys.modules[old] = import_module(new[0])  # an import returns what it finds there afterwards
        else:
            vars(module)["__getattr__"] = partial(_attribute, old)


# First, because Python's own finder would load a second copy of a moved package's modules under their old names.
sys.meta_path.insert(0, _Hook())
