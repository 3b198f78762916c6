"""The project's apps, and how high each stands by the import contracts of pyproject.toml."""

import re
import tomllib
from pathlib import Path

from django.apps import apps
from django.conf import settings

PLAIN_PACKAGES = ["registry.filing", "registry.activity_filing"]  # layers that are no apps


def own_apps():
    return [config for config in apps.get_app_configs() if config.name in settings.PROJECT_APPS]


def source_folders():
    """Return the folders of the apps and of the plain packages beside them."""
    plain = [settings.BASE_DIR / name.replace(".", "/") for name in PLAIN_PACKAGES]
    return [*(Path(app.path) for app in own_apps()), *plain]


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
