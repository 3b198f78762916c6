"""証拠ファイル: it proves itself to somebody who has none of this application, and tells when a byte was changed."""

import json
import subprocess
import sys

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from oversight.audits.trail import evidence
from oversight.audits.trail.indexing import complete
from tests.disclosures.factories import PERSON, received
from tests.ending import end_transaction
from tests.exported import read_table
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import text_of
from tests.unzipping import modes_in, unzip

pytestmark = pytest.mark.django_db


@pytest.fixture
def auditor():
    return signed_in(Role.AUDITOR, DepartmentFactory(name="監査事務局"))


@pytest.fixture
def department():
    department = DepartmentFactory(name="収納課")
    department.name = "税務課"
    department.save_as(SYSTEM, action="edit_organization", reason="=1+1")
    end_transaction()
    return department


def unpacked(answer, folder):
    assert answer.headers["Content-Type"] == "application/zip"
    unzip(answer.content, folder)
    return folder


def verified(folder):
    """The script alone: -I keeps the project, the environment and the folder out of what it can import."""
    done = subprocess.run(
        [sys.executable, "-I", "-X", "utf8", folder / "verify.py"], cwd=folder, env={}, capture_output=True, text=True
    )
    return done.returncode, done.stdout + done.stderr


def test_the_evidence_of_a_record_verifies_without_the_application(auditor, department, tmp_path):
    url = reverse("record_evidence", args=["organization.department", department.pk])
    folder = unpacked(auditor.get(url), tmp_path)
    assert modes_in(folder) == {"-rw-r--r--"}
    assert subprocess.run([sys.executable, "-I", "-c", "import history"], cwd=folder, capture_output=True).returncode
    status, words = verified(folder)
    assert (status, "正しい証拠ファイルです" in words) == (0, True)
    text = text_of((folder / "changes.pdf").read_bytes())
    assert "収納課 → 税務課" in text
    assert "検証：2件の履歴に、改ざんはありません" in text
    table = read_table("changes.csv", (folder / "changes.csv").read_bytes())
    assert [row.cells[table.columns.index("理由・取込みのファイル")] for row in table.rows] == ["試験のため", "=1+1"]


def test_the_cover_says_what_each_of_its_counts_covers(auditor, department, tmp_path):
    for name in ("保育課", "学務課"):
        department.store_as(SYSTEM, action="edit_organization", reason="試験のため", name=name)
        end_transaction()
    asked = {"register": "organization.department", "q": "保育課"}
    folder = unpacked(auditor.get(reverse("change_evidence"), asked), tmp_path)
    text = "".join(text_of((folder / "changes.pdf").read_bytes()).split())
    assert "「変更の一覧」の2件と、変更前の値を示す履歴など1件を検証しました。" in text


def test_a_changed_byte_is_told_in_whichever_file(auditor, department, tmp_path):
    asked = {"register": "organization.department", "q": "税務課"}
    folder = unpacked(auditor.get(reverse("change_evidence"), asked), tmp_path)
    for name in ("chain.jsonl", "changes.csv", "files.txt"):
        path = folder / name
        content = path.read_bytes()
        path.write_bytes(content[:-3] + bytes([content[-3] ^ 1]) + content[-2:])
        status, words = verified(folder)
        assert (status, "正しくない証拠ファイルです" in words) == (1, True), name
        path.write_bytes(content)
    assert verified(folder)[0] == 0


def test_no_personal_data_of_a_requester_leaves_encrypted_or_not(auditor, tmp_path):
    case = received()
    end_transaction()
    folder = unpacked(auditor.get(reverse("change_evidence"), {"q": case.number}), tmp_path)
    chain = (folder / "chain.jsonl").read_text()
    everything = chain + (folder / "changes.csv").read_text() + text_of((folder / "changes.pdf").read_bytes())
    assert case.number in everything
    assert not [word for word in (*PERSON.values(), case.subject) if word in everything]
    assert None in [json.loads(line)["content"] for line in chain.splitlines()]
    assert verified(folder)[0] == 0


def test_more_than_a_file_takes_is_refused_with_the_way_out(auditor, department, monkeypatch):
    monkeypatch.setattr(evidence, "MOST", 1)
    refused = auditor.get(reverse("change_evidence"))
    assert (refused.status_code, "絞り込んでください" in refused.content.decode()) == (422, True)


def test_the_queries_of_an_evidence_file_follow_its_tables_and_not_its_rows(auditor):
    def cost(more):
        for _ in range(more):
            DepartmentFactory()
        end_transaction()
        complete()
        return statements(lambda: auditor.get(reverse("change_evidence"), {"register": "organization.department"}))

    assert cost(1) == cost(5) <= 40
