"""How a release's functions were called, and which dotted paths its settings named; read from its source alone.

`python -m tests.upgrade.signatures FOLDER` prints that as JSON for the checkout in FOLDER.
"""

import ast
import inspect
import json
import re
import sys
from pathlib import Path

from django_tasks.base import Task

from tests.upgrade import sources


def signatures(root):
    """「module:name(parameters)」 of the public functions and methods of `common` and of every app's services."""
    for module, path in sources.modules(root).items():
        if module.split(".")[0] == "common" or sources.is_service(module):
            yield from _defined(ast.parse(path.read_text()).body, f"{module}:")


def _defined(nodes, prefix, is_class=False):
    for node in nodes:
        name = getattr(node, "name", "_")
        if name.startswith("_") and name != "__init__":
            continue
        if isinstance(node, ast.ClassDef):
            yield from _defined(node.body, f"{prefix}{name}.", True)
        elif not (is_class and node.decorator_list):  # properties and class methods
            for argument in ast.walk(node.args):
                if isinstance(argument, ast.arg):
                    argument.annotation = None
            node.args.defaults = [ast.Constant(...) for _ in node.args.defaults]
            node.args.kw_defaults = [default and ast.Constant(...) for default in node.args.kw_defaults]
            yield f"{prefix}{name}({ast.unparse(node.args)})"


def dotted_paths(root):
    """The project's own modules and objects that the settings name in a text."""
    for path in (root / "nerima_privacy/settings").glob("*.py"):
        for found in re.findall(r'"([a-z_]+(?:\.\w+)+)"', path.read_text()):
            app, module, *_ = found.split(".")
            if (root / app / f"{module}.py").exists() or (root / app / module / "__init__.py").exists():
                yield found


def accepts(function, parameters):
    """Whether `function` takes each call that one with these `parameters` took, and puts each value where it went."""
    old = inspect.signature(eval(f"lambda {parameters}: None")).parameters.values()
    new = inspect.signature(function.func if isinstance(function, Task) else function)
    named = [one for one in old if one.kind not in (one.VAR_POSITIONAL, one.VAR_KEYWORD)]
    for given in (named, [one for one in named if one.default is one.empty]):
        for by_position in ({"POSITIONAL_ONLY"}, {"POSITIONAL_ONLY", "POSITIONAL_OR_KEYWORD"}):
            values = [one.name for one in given if one.kind.name in by_position]
            try:
                bound = new.bind(*values, **{one.name: one.name for one in given if one.name not in values})
            except TypeError:
                return False
            names = {one.name for one in named}
            if any(name in names and value != name for name, value in bound.arguments.items()):
                return False
    open_ended = {one.kind for one in old if one not in named}
    return open_ended <= {one.kind for one in new.parameters.values()}


if __name__ == "__main__":
    found = {"signatures": signatures(Path(sys.argv[1])), "settings": dotted_paths(Path(sys.argv[1]))}
    print(json.dumps({name: sorted(set(lines)) for name, lines in found.items()}, indent=0))
