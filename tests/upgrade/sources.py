"""The project's modules. `python -m tests.upgrade.sources` prints the digests of the migrations as JSON."""

import json
from hashlib import sha256
from pathlib import Path

ROOT = Path(__file__).parents[2]


def modules(root=ROOT):
    """The file of every module of the project's packages, without the tests, by its dotted name."""
    packages = [path.parent for path in root.glob("*/__init__.py") if path.parent.name != "tests"]
    return {
        ".".join(path.relative_to(root).with_suffix("").parts).removesuffix(".__init__"): path
        for package in packages
        for path in package.rglob("*.py")
    }


def is_service(module):
    """Whether it is, or lies in, a module or package named `services`, at any depth of an app."""
    return "services" in module.split(".")[1:]


def migrations():
    """The SHA-256 of every migration's file, by its module."""
    found = sorted(modules().items())
    return {name: sha256(path.read_bytes()).hexdigest() for name, path in found if ".migrations." in name}


if __name__ == "__main__":
    print(json.dumps(migrations(), indent=0))
