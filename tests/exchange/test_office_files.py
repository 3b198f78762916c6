"""Files as offices keep them, one difficulty each, dry-run against the demo ward.

In files/expected.json, `values` has for each row read: heading → text that it contains, or 「=」 and all of it.
"""

import json
from contextlib import suppress
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command
from django.urls import reverse

from nerima_core.common.text import name_key
from tests.wards import standing_ward

FILES = Path(__file__).parent / "files"
CASES = json.loads((FILES / "expected.json").read_text())
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("ward")]


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def dry_run(register, path, *arguments):
    out = StringIO()
    with suppress(SystemExit):  # wrong rows are part of some answers
        call_command("import_register", register, str(path), "--dry-run", *arguments, stdout=out)
    return json.loads(out.getvalue())


@pytest.mark.parametrize("name", CASES)
def test_a_file_gives_its_answer(name):
    case = CASES[name]
    answer = dry_run(case["register"], FILES / name, *case.get("arguments", ()))
    counts = case.keys() & answer.keys()
    assert {key: answer[key] for key in counts} == {key: case[key] for key in counts}
    assert answer["notes"] or answer["errors"] or not case.get("told")
    read = [row["values"] for row in answer["read"]]
    for values, wanted in zip(read, case.get("values", read), strict=True):
        for heading, text in wanted.items():
            got = name_key(values.get(heading, ""))
            assert got == name_key(text[1:]) if text.startswith("=") else name_key(text) in got, heading
    assert not [word for word in case.get("never", ()) if word in str(read)]


@pytest.mark.parametrize(("public", "register"), [("files", "files"), ("activities", "registry"), ("incidents",) * 2])
def test_a_public_csv_comes_back_as_the_same(client, tmp_path, public, register):
    (tmp_path / "a.csv").write_bytes(client.get(reverse("public_register_csv", args=[public])).content)
    answer = dry_run(register, tmp_path / "a.csv")
    assert answer["same"] == answer["rows"] > 0, answer["errors"]
