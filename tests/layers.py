"""The project's apps, and how high each stands by the import contracts of pyproject.toml."""

import re
import tomllib

from django.apps import apps
from django.conf import settings


def own_apps():
    return [config for config in apps.get_app_configs() if config.name in settings.PROJECT_APPS]


def contracts():
    """The layers of the packages under "", and those inside a package under its name; the highest first."""
    written = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text())["tool"]["importlinter"]["contracts"]
    return {
        "".join(contract.get("containers", [])): [re.split(r" [|:] ", layer) for layer in contract["layers"]]
        for contract in written
        if contract["type"] == "layers"
    }


def ranks():
    """By app label. An app may use those of a lower rank."""
    layers = contracts()

    def rank(container, name):
        [depth] = [depth for depth, names in enumerate(layers[container]) if name in names]
        return -depth

    found = {}
    for config in own_apps():
        package, _, app = config.name.partition(".")
        found[config.label] = (rank("", package), rank(package, app) if app else 0)
    return found
