"""The program's interface as lists of lines, for the promise that it only grows.

`python -m tests.upgrade.interface` prints it as JSON; the database must hold the demo ward (see `keep`).
"""

import inspect
import json
import re
import tempfile
from contextlib import suppress
from importlib import import_module
from io import StringIO
from pathlib import Path

import django
from django.apps import apps
from django.conf import settings
from django.core.management import call_command, get_commands, load_command_class
from django.test import Client
from django.urls import URLResolver, get_resolver

from tests.upgrade import sources

JSON_COMMANDS = [
    "annual_report 2021 --format json",
    "import_minutes {minutes} --dry-run",
    "import_register departments {table} --dry-run",
    "leak_report --known-on 2023-12-01 --heads rule43-4 mynumber-2 --format json",
    "print_sheet linkage-record --list",
    "redaction_check {pdf} --format json",
    "registration_status 2021",
    "request_deadline --kind disclosure --received-on 2024-06-03 --mass 2024-07-03 2024-12-27 --format json",
    "search 収納",
    "verify_history --format json",
]
JSON_URLS = ["/public/incident-tables/2021.json"]
PUBLIC_REGISTERS = ["activities", "files", "incidents"]


def own_apps():
    return [config for config in apps.get_app_configs() if Path(config.path).parent == settings.BASE_DIR]


def routes(entries=None, prefix="", namespace=""):
    """「name pattern」 of every URL."""
    for entry in get_resolver().url_patterns if entries is None else entries:
        if isinstance(entry, URLResolver):
            inner = f"{namespace}{entry.namespace}:" if entry.namespace else namespace
            yield from routes(entry.url_patterns, prefix + str(entry.pattern), inner)
        else:
            yield f"{namespace}{entry.name or '-'} /{prefix}{entry.pattern}"


def commands():
    """The scripts of bin/, and each management command with its arguments, flags and their choices."""
    yield from (f"bin/{path.name}" for path in (settings.BASE_DIR / "bin").iterdir() if path.is_file())
    own = {config.name for config in own_apps()}
    for name, app in get_commands().items():
        if app in own:
            yield name
            for action in load_command_class(app, name).create_parser("manage", name)._actions:
                for flag in action.option_strings or [f"<{action.dest}>"]:
                    yield f"{name} {flag}"
                    yield from (f"{name} {flag} {choice}" for choice in action.choices or ())


def models():
    """「app.Model: field field …」 of every model."""
    for config in own_apps():
        for model in config.get_models():
            if not hasattr(model, "instance_type"):  # a history model follows its model
                fields = [*model._meta.fields, *model._meta.many_to_many]
                yield f"{model._meta.label}: {' '.join(sorted(field.name for field in fields))}"


def service_modules():
    return [import_module(name) for name in sources.modules() if sources.is_service(name)]


def services():
    """「module: function function …」 of the public functions that each services module defines."""
    for module in service_modules():
        functions = inspect.getmembers(module, inspect.isfunction)
        if names := [name for name, one in functions if one.__module__ == module.__name__ and name[0] != "_"]:
            yield f"{module.__name__}: {' '.join(names)}"


def json_keys():
    """「source path.to[].key」 of what commands and open data answer for the demo ward."""
    with tempfile.TemporaryDirectory() as folder:
        inputs = _inputs(Path(folder))
        for call in JSON_COMMANDS:
            output = StringIO()
            with suppress(SystemExit):  # an exit status that tells of findings
                call_command(*(word.format(**inputs) for word in call.split()), stdout=output)
            yield from _paths(json.loads(output.getvalue()), f"{call.split()[0]} ")
    client = Client()
    for url in JSON_URLS:
        yield from _paths(client.get(url).json(), f"{url} ")
    for register in PUBLIC_REGISTERS:
        whole = client.get(f"/public/{register}.json").json()
        entry = client.get(f"/public/{register}/{whole['entries'][0]['id']}.json").json()
        yield from _paths(whole, f"/public/{register}.json ")
        yield from _paths(entry, f"/public/{register}/KEY.json ")
        yield from _paths(client.get(f"/public/schema/{register}.json").json(), f"/public/schema/{register}.json ")


def _inputs(folder):
    import pikepdf

    table, pdf = folder / "departments.csv", folder / "copy.pdf"
    table.write_text("コード,名称,段階,上位の組織,設置日\n,見本課,不明な段階,,\n")
    with pikepdf.new() as document:
        document.add_blank_page()
        document.docinfo["/Author"] = "見本"
        document.save(pdf)
    return {"table": table, "pdf": pdf, "minutes": settings.BASE_DIR / "fixtures/demo/minutes-2013-01-17.txt"}


def _paths(value, path):
    if isinstance(value, list):
        for item in value:
            yield from _paths(item, f"{path}[]")
    elif isinstance(value, dict):
        for key, item in value.items():
            if re.fullmatch(r"[$A-Za-z_][\w-]*", key, re.ASCII):  # other keys are data: names, years
                yield f"{path}.{key}"
                yield from _paths(item, f"{path}.{key}")


SECTIONS = {"routes": routes, "commands": commands, "models": models, "services": services, "json": json_keys}

if __name__ == "__main__":
    django.setup()
    print(json.dumps({name: sorted(set(lines())) for name, lines in SECTIONS.items()}, ensure_ascii=False, indent=1))
