"""Upgrades: the wards of earlier releases (README.md here) come to today's tables whole."""

import json
import os
import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest
from django.conf import settings

from nerima_core.printing.seeds import read_seeds
from tests import migrated
from tests.elsewhere import DATABASE, address_of, another_machine, manage
from tests.upgrade.contents import Table
from tests.upgrade.restoring import contents_file, losses, records_file, rewritten_sheets, work_under_way

HERE = Path(__file__).parent
PAPERS = "b92490c0-papers-sqlite.tar.gz.age"
KEPT_PAPERS = "1f4fe232-papers-sqlite.tar.gz.age"


def recorded(backup):
    return json.loads(contents_file(backup).read_text())


def backups_with_contents():
    """The latest release's backups are restored by CI; earlier ones are sweeps."""
    backups = [path for path in sorted(HERE.glob("*.tar.gz.age")) if contents_file(path).exists()]
    versions = {path: tuple(map(int, recorded(path)["version"].split("."))) for path in backups}
    for path, version in versions.items():
        engine = path.name.removesuffix(".tar.gz.age").rpartition("-")[2]
        marks = [pytest.mark.only_on(engine)]
        if version != max(versions.values()):
            marks.append(pytest.mark.sweep)
        yield pytest.param(path, id=path.name, marks=marks)


EXPOSED = {"0.6.0": ["assessment-hidden-sheet.xlsx", "black-box-annotation.pdf"]}
RELEASES = [
    pytest.param(path, id=path.name, marks=[pytest.mark.only_on(engine), pytest.mark.sweep])
    for engine in ("sqlite", "postgresql")
    for path in sorted(HERE.glob(f"*-{engine}.tar.gz.age"))
    if not contents_file(path).exists()
    # The ward with papers was restored from this very backup, and is checked for all the same.
    and not path.with_name(path.name.replace(f"-{engine}", f"-papers-{engine}")).exists()
]


def test_each_release_is_restored_once_on_each_engine():
    releases = [path.name.removesuffix("-figures.json") for path in HERE.glob("*-figures.json")]
    expected = [f"{release}-{engine}.tar.gz.age" for release in releases for engine in ("sqlite", "postgresql")]
    restored = [case.id.replace("-papers", "") for case in (*RELEASES, *backups_with_contents())]
    assert sorted(restored) == sorted(expected)


def tables_of_file(path):
    """How every table, index and trigger is defined."""
    with closing(sqlite3.connect(path)) as database:
        rows = database.execute("SELECT type, name, sql FROM sqlite_master WHERE sql IS NOT NULL")
        return sorted((kind, name, definitions(sql) if kind == "table" else sql) for kind, name, sql in rows)


def definitions(sql):
    """A table's columns and constraints, sorted: where Django rebuilds a table, an altered column may move."""
    parts, depth = [""], 0
    for character in sql[sql.index("(") + 1 : sql.rindex(")")]:
        depth += (character == "(") - (character == ")")
        if character == "," and depth == 0:
            parts.append("")
        else:
            parts[-1] += character
    return sql[: sql.index("(")], sorted(part.strip() for part in parts), sql[sql.rindex(")") :]


def tables_of_database(name):
    """The same on the server of this run."""
    dump = ["pg_dump", "--schema-only", "--no-owner", "--no-privileges", address_of(name)]
    said = subprocess.run(dump, capture_output=True, text=True, check=True).stdout
    lines = [line for line in said.splitlines() if not line.startswith("\\")]  # a key of each dump
    # A condition that went through a dump has its casts and brackets in other places.
    return [re.sub(r"::(character varying|[a-z]+)(\[\])?|[()]", "", line) for line in lines]


def check_schema(file):
    """The restored database has the tables of a new one."""
    if settings.DATABASE_URL:
        assert tables_of_database(DATABASE) == tables_of_database(migrated.template())
    else:
        assert tables_of_file(file) == tables_of_file(migrated.template())


def figures_of(backup):
    return json.loads((HERE / f"{backup.name.rpartition('-')[0].removesuffix('-papers')}-figures.json").read_text())


def texts_of(decrypted):
    """A column `sealed` holds a row's texts by field, and gains an empty one for a new field when the row is saved."""
    return {
        place: {name: one for name, one in json.loads(text).items() if one} if place.endswith(" sealed") else text
        for place, text in decrypted.items()
    }


@pytest.mark.parametrize("backup", list(backups_with_contents()))
def test_a_released_backup_opens_whole_after_the_migrations(backup, tmp_path):
    """One test, because each would pay for a restore."""
    then = recorded(backup)
    with another_machine(tmp_path / "var") as place:
        now = json.loads(output_of("restoring", place, backup))
        assert now["counts"] == then["counts"]  # as restored; `losses` follows each row through the migrations
        assert now["losses"] == []
        assert now["rewritten"] == []
        if records_file(backup).exists():
            assert now["records"] == json.loads(records_file(backup).read_text())
        assert "異常なし" in now["said"]
        assert texts_of(now["decrypted"]) == texts_of(then["decrypted"])
        assert {"見本　花子", "練馬区豊玉北九丁目99番99号"} <= set(now["decrypted"].values())
        assert now["pdfs"] == then["pdfs"]
        assert {"letter", "incident-notice", "convocation"} <= {paper.split()[0] for paper in now["pdfs"]}
        assert now["figures"] == figures_of(backup)
        assert now["news"] == []
        for outward in HERE.glob(f"{backup.name.partition('-')[0]}-incidents.json"):
            assert now["incidents"] == json.loads(outward.read_text())
        assert now["outdated"] == (work_under_way(backup) or {}).get("outdated", {})
        assert now["exposed"] == EXPOSED.get(then["version"], [])
        assert not now["stranded"], "\n".join(f"{name}\n{pages}" for name, pages in now["stranded"].items())
        check_schema(tmp_path / "var" / "test.sqlite3")


def test_each_kind_of_loss_is_named_and_additions_and_tracked_edits_are_none():
    def table(*rows):
        return Table(set(rows[0]), {(row["id"],): row for row in rows})

    before = dict.fromkeys("abcdef", table({"id": 1, "text": "甲"}, {"id": 2, "text": "乙"}))
    after = {
        "b": table({"id": 1}, {"id": 2}),
        "c": table({"id": 1, "text": "甲"}, {"id": 3, "text": "乙"}),
        "d": table({"id": 1, "text": "甲"}, {"id": 2, "text": ""}),
        "e": table({"id": 1, "text": "甲"}, {"id": 2, "text": "丙"}),
        "f": table(*({"id": pk, "text": text, "new": 0} for pk, text in enumerate("甲乙丙", start=1))),
    }
    assert list(losses(before, after, edited={("e", (2,)), ("d", (1,))})) == [
        "a: table dropped",
        "b.text: column dropped",
        "c: 1 rows deleted",
        "d.text: 1 values changed",
    ]


def test_a_sheet_may_gain_its_link_and_a_column_but_no_other_word():
    row = {"id": 1, "partner_id": None, "lock": 0, "partner_name": "甲"}
    linked = row | {"partner_id": 7, "lock": 1, "partner_turn": 0}

    def tables(row):
        return {"records_linkageversion": Table(set(row), {(1,): row})}

    assert list(rewritten_sheets(tables(row), tables(linked))) == []
    assert list(rewritten_sheets(tables(row), tables(linked | {"partner_name": "乙"}))) == [
        "records_linkageversion.partner_name: changed in [1]"
    ]


@pytest.mark.parametrize("release", RELEASES)
def test_a_ward_of_an_earlier_release_is_brought_up_to_date(release, tmp_path):
    with another_machine(tmp_path / "var") as place:
        now = json.loads(output_of("restoring", place, release))
        assert "異常なし" in now["said"]
        assert (any(now["sheets"].values()), now["rewritten"]) == (True, [])
        check_schema(tmp_path / "var" / "test.sqlite3")
        _, figures, complaint = manage(place, "annual_report", 2021, "--format", "json")
        assert json.loads(figures) == figures_of(release), complaint
        if release.name == PAPERS:
            check_papers(place, tmp_path / "var" / "test.sqlite3")
        if release.name == KEPT_PAPERS:
            check_kept_papers_and_appeal(place)


def output_of(module, place, *arguments):
    """What a module of this folder prints on the restored ward."""
    call = [sys.executable, "-m", f"tests.upgrade.{module}", *arguments]
    done = subprocess.run(
        call, cwd=settings.BASE_DIR, env=os.environ | place, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def with_draft_mark(texts):
    """The first meeting's notice was never issued in either ward, so it prints as an undated draft."""
    draft = (
        texts["convocation 1"].replace("（文面は仮）", "（文面は仮）（発出日）").replace("（通知）", "（通知）（案）")
    )
    return texts | {"convocation 1": draft}


def check_kept_papers_and_appeal(place):
    """Issued PDFs are the same bytes, the papers say what they said, and the open appeal goes on to its 裁決."""
    now = json.loads(output_of("carrying_on", place))
    assert now["pdfs"] == json.loads((HERE / "1f4fe232-papers-pdfs.json").read_text())
    then = json.loads((HERE / "1f4fe232-papers-texts.json").read_text())
    assert {paper: now["texts"][paper] for paper in then} == with_draft_mark(then)
    assert "部分開示決定を取り消し、全部を開示するよう求める。（見本）" in now["appeal"]["page"]
    assert "令和6年度第1号" in now["appeal"]["page"]
    assert now["appeal"]["statuses"] == [303, 303]
    assert now["appeal"]["stored"] == {
        "grounds": "同席した人の氏名は、既に知っている。（見本）",
        "reported_on": "2024-10-01",
        "ruled_on": "2024-10-15",
        "ruling": "rejected",
        "ruling_reason": "答申のとおり。（見本）",
    }


def check_papers(place, database):
    """The papers say what that release printed, while today's layouts are the new ones but for the office's edit."""
    # That release wrote the header of 表6 out for each page; now the pages repeat one.
    texts = output_of("printed", place), (HERE / "b92490c0-papers-texts.json").read_text()
    now, then = (json.loads(re.sub("(?<!事務処理ミス)番号種別内容原因所管", "", text)) for text in texts)
    then = {paper: text for paper, text in then.items() if not paper.startswith("request-form")}  # of open requests
    assert {paper: now[paper] for paper in then} == with_draft_mark(then)
    with closing(sqlite3.connect(database)) as ward:
        labels = dict(ward.execute("SELECT code, form_label FROM printing_sheetlayout WHERE valid_to IS NULL"))
        items = [text for (text,) in ward.execute("SELECT text FROM audits_audititem WHERE valid_to IS NULL")]
    assert "法第71条" in "".join(items)
    assert "法令に定める手続" not in "".join(items)
    seeded = {seed["code"]: seed["form_label"] for seed in read_seeds() if seed["valid_to"] is None}
    assert labels == seeded | {"letter-mass": "第９号様式（見本）"}
