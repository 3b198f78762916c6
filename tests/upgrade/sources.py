"""The project's modules. `python -m tests.upgrade.sources` prints the digests of the migrations as JSON."""

import json
import re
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


def migration_files():
    return sorted([*ROOT.glob("*/migrations/*.py"), *ROOT.glob("*/*/migrations/*.py")])


def without_packages(text):
    """With each app's modules named from the app's label, so that moving an app changes no digest."""
    text = re.sub(r"\b(?:nerima_core|nerima_privacy|oversight)\.", "", text)
    text = re.sub(r"\bregistry\.(records|file_register|disposal)\b", r"\1", text)
    return re.sub(r"\bregistry\.activities\b", "registry", text)


def migrations():
    """The SHA-256 of every migration's file, by its module."""
    found = {without_packages(name): path for name, path in modules().items() if ".migrations." in name}
    return {name: sha256(without_packages(found[name].read_text()).encode()).hexdigest() for name in sorted(found)}


if __name__ == "__main__":
    print(json.dumps(migrations(), indent=0))
