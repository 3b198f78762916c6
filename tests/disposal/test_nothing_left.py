"""After 廃棄 a name is nowhere: not in the database, a backup or the full export, wherever it had been typed."""

import io
import json
import re
import subprocess
import tarfile
from datetime import date
from urllib.parse import quote, urlencode
from zipfile import ZipFile

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from incidents.models import Statement, StatementKind
from incidents.statements import services as statements
from nerima_core.files.services import raw_content
from nerima_core.history import verification
from nerima_core.history.errors import DomainError
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, SavedList
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer
from oversight.audits.trail import evidence, indexing
from registry.disposal.models import KindRetention
from registry.disposal.services.deciding import decide_disposal, seal_of
from registry.disposal.services.drawing_up import refresh_disposal
from registry.records.proposals.services.documents import add_retention
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import received
from tests.disclosures.standing import closed, decided
from tests.disposal.lists import confirmed, confirmed_list
from tests.ending import end_transaction
from tests.incidents import test_statements as notices
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.seeds import seed_layouts

NAME = "架空院　鶴千代"
TRACE = "鶴千代"
ON = date(timezone.localdate().year + 7, 5, 1)
PAGES = ("view_statement", "print_statement", "export_statement")


@pytest.fixture
def office(client):
    """The clerk of the office, signed in; its head; incidents are kept for five years."""
    seed_layouts(SYSTEM)
    department = DepartmentFactory(name="情報公開課")
    five = add_retention(name="5年", years=5, actor=SYSTEM)
    KindRetention(kind="incident", period=five).save_as(SYSTEM, action="edit_reference")
    client.force_login(clerk := person(Role.OFFICE, department))
    return clerk, person(Role.HEAD, department)


def dispose(clerk, head):
    disposal = confirmed(refresh_disposal(confirmed_list(ON, clerk), on=ON, actor=clerk), ON, clerk)
    return decide_disposal(disposal, seen=seal_of(disposal.items.due()), on=ON, actor=head)


def notice_naming(incident):
    """A draft with the name in every text that can be typed."""
    draft = notices.complete(notices.drafted(incident, StatementKind.NOTICE))
    words = {row.key: statements.Words(row.heading and NAME, f"{NAME}様") for row in draft.sections.all()}
    given = {"title": f"{NAME}様へのお知らせ", "issuer": NAME, "number": NAME, "paper_day": draft.paper_day}
    return statements.edit_statement(draft, words=words, lock=draft.lock, actor=SYSTEM, **given)


def end(incident):
    incident.refresh_from_db()
    incident.status = "closed"
    incident.save_as(SYSTEM, action="close_incident")


def exported(path, *options):
    call_command("export_all", path, *options, stdout=io.StringIO())
    with ZipFile(path) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def backed_up(folder):
    made = subprocess.run(["age-keygen", "-o", folder / "key"], capture_output=True, text=True, check=True)
    call_command("backup", folder, "--to", re.search(r"age1\w+", made.stderr)[0], stdout=io.StringIO())
    (backup,) = folder.glob("*.age")
    opened = subprocess.run(["age", "-d", "-i", folder / "key", backup], capture_output=True, check=True)
    with tarfile.open(fileobj=io.BytesIO(opened.stdout)) as archive:
        return {one.name: archive.extractfile(one).read() for one in archive if one.isfile()}


def naming(parts):
    """The parts that hold the name: as text, in an address, in JSON, or printed."""
    forms = [form.encode() for form in (TRACE, quote(TRACE), json.dumps(TRACE)[1:-1])]
    read = {name: text_of(part).encode() if part.startswith(b"%PDF") else part for name, part in parts.items()}
    return [name for name, part in read.items() if any(form in part for form in forms)]


@pytest.mark.django_db(transaction=True)
def test_the_name_is_typed_everywhere_and_found_nowhere_afterwards(client, office, tmp_path):
    clerk, head = office
    case = closed(decided(received(person={"name": NAME}, subject=f"{NAME}の記録")))
    item = confirmed_list(ON, clerk).items.get()
    extend, take_back = (reverse(name, args=[item.pk]) for name in ("extend_retention", "take_back_retention"))
    for address, reason, status in (
        (extend, NAME, 422), (extend, "訴訟のため", 303),
        (take_back, "架空院鶴千代の件", 422), (take_back, "終結", 303),
    ):  # fmt: skip
        answer = client.post(address, {"years": 1, "reason": reason})
        assert (answer.status_code, reason in answer.text) == (status, status == 422)
    for name, words in (("氏名で", NAME), (NAME, "R6"), ("残る条件", "R6-1")):
        address = f"{reverse('request_list')}?{urlencode({'q': words})}"
        client.post(reverse("save_list"), {"name": name, "address": address})
    for opening, typed in (("1", NAME), ("2", "別の文")):
        buffering.keep(clerk, case.get_absolute_url(), opening, typed, at=timezone.now())

    incident = notices.case()
    sent = notices.issued(notice_naming(incident), records_telling=True, persons=1, names_checked=True)
    dropped = statements.drop_statement(notice_naming(incident), reason=f"{NAME}様は対象外", actor=SYSTEM)
    assert (dropped.key, NAME in client.get(dropped.get_absolute_url()).text) == (sent.key, True)
    download = client.get(notices.page("print_statement", sent))["Location"]
    assert TRACE in text_of(client.get(download).getvalue())
    assert signed_in(Role.CLERK).get(download).status_code == 404
    with ZipFile(io.BytesIO(client.get(notices.page("export_statement", sent)).getvalue())) as word:
        assert TRACE in word.read("word/document.xml").decode()
    indexing.complete()
    parts = exported(tmp_path / "closed.zip")
    assert naming(parts) == ["tables/organization_savedlist.csv"]
    assert not [name for name in parts if sent.file.digest in name]
    assert not raw_content(sent.file).startswith(b"%PDF")
    assert {"tables/incidents_statement.csv", "papers/1.pdf"} <= {
        re.sub(r"\d+", "1", name) for name in naming(exported(tmp_path / "open.zip", "--open-sealed"))
    }
    links = Link.objects.filter(table=Statement.history.model._meta.db_table)
    assert {evidence.is_withheld(link) for link in links} == {True}

    end(incident)
    disposal = dispose(clerk, head)
    indexing.rebuild()
    assert naming({"database": whole_database().encode()}) == []
    assert naming(exported(tmp_path / "after.zip", "--open-sealed")) == []
    assert naming(backed_up(tmp_path)) == []
    assert list(verification.verify()) == []
    assert "訴訟のため" not in whole_database()
    assert [row.name for row in SavedList.objects.all()] == ["残る条件"]
    assert [row.typed for row in FormBuffer.objects.all()] == ["別の文"]
    assert "保存した条件　2件" in case.erasure.items
    line = disposal.items.get(kind="incident")
    assert (line.files, line.kept_files, line.texts > 2, line.remains) == (1, 0, True, "")
    assert {client.get(notices.page(name, row)).status_code for name in PAGES for row in (sent, dropped)} == {409}
    for tab in ("steps", "statements", "tellings", "history"):
        answer = client.get(incident.get_absolute_url(), {"tab": tab})
        assert (answer.status_code, TRACE in answer.text) == (200, False)
    assert client.get(download).status_code == 409
    incident.status = "open"
    incident.save_as(SYSTEM, action="load_demo")
    with pytest.raises(DomainError, match="廃棄済みのため"):
        notices.drafted(incident, StatementKind.NOTICE)


@pytest.mark.django_db
@pytest.mark.both_engines
def test_a_notice_of_an_earlier_release_opens_until_the_disposal_whose_record_says_what_stays(
    client, office, monkeypatch
):
    incident = notices.case()
    with monkeypatch.context() as earlier:
        earlier.setattr(statements, "give_key", lambda row: None)
        old, draft = notices.issued(notice_naming(incident), names_checked=True), notice_naming(incident)
    report = notices.drafted(incident)
    assert [client.get(notices.page(name, old)).status_code for name in PAGES] == [200, 303, 200]
    end_transaction()
    links = Link.objects.filter(table=Statement.history.model._meta.db_table)
    assert {evidence.is_withheld(link) for link in links} == {False}
    draft = notices.edited(draft, overview="更新後に入力した文")
    assert (notices.texts(draft)["overview"], "更新後に入力した文" in whole_database()) == ("更新後に入力した文", False)
    end(incident)
    disposal = dispose(*office)
    assert {client.get(notices.page(name, row)).status_code for name in PAGES for row in (old, draft)} == {409}
    assert client.get(reverse("download_file", args=[old.file_id])).status_code == 409
    assert client.get(report.get_absolute_url()).status_code == 200
    record = client.get(reverse("disposal_record", args=[disposal.pk])).text
    assert "本人への通知2件の文面は、データベースと履歴に残る" in record
