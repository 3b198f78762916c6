"""The public site as a ZIP: whole, closed in itself, and printed only where it has changed."""

import http.client
import json
import os
import posixpath
import re
from datetime import date, timedelta
from io import BytesIO, StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZipFile

import pikepdf
import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common import paging
from nerima_core.files import services as files_services
from nerima_core.files.storage import DigestStorage, place_of, store
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from nerima_privacy.public.models import SiteExport
from nerima_privacy.public.site import services
from registry.file_register.services.publishing import correct_file_entry, remove_file_entry
from tests.ending import end_transaction
from tests.exported import read_table
from tests.file_register.factories import changed_file, published, registered_file
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, text_of
from tests.public.factories import publishing_by, site_zip
from tests.public.test_incidents import published as published_incident
from tests.public.test_incidents import ward_with_criteria
from tests.setup.ports import free_port
from tests.setup.test_nginx import nginx
from tests.unzipping import modes_in, unzip
from tests.visiting import Visitor
from tests.wards import shared

pytestmark = pytest.mark.django_db
ADDRESS, LATER = "https://www.example.jp/privacy/", date(2024, 4, 1)


def two_files():
    ward_with_criteria()
    department = DepartmentFactory()
    return [published(registered_file(department, name=name)) for name in ("課税台帳", "相談ファイル")]


_rows, entries = shared(two_files)


@pytest.fixture(scope="module")
def var_dir(tmp_path_factory):
    return tmp_path_factory.mktemp("site")


@pytest.fixture(autouse=True)
def _prints(settings, var_dir):
    """One folder for the module, so that the forms are printed once."""
    settings.VAR_DIR = var_dir


def files_of(content):
    with ZipFile(BytesIO(content)) as archive:
        assert len(set(archive.namelist())) == len(archive.namelist())
        return {name: archive.read(name) for name in archive.namelist() if not name.endswith("/")}


def broken_links(files):
    links = [
        (name, link)
        for name, content in files.items()
        if name.endswith(".html")
        for link in html.fromstring(content).xpath("//@href | //@src | //@action")
        if not link.startswith(("#", "https://"))
    ]
    return [
        (name, link)
        for name, link in links
        if posixpath.normpath(posixpath.join(posixpath.dirname(name), link.partition("#")[0])) not in files
    ]


@pytest.mark.parametrize("address", [ADDRESS, ""])
def test_every_link_stays_inside_and_the_data_names_the_public_address(entries, address):
    publishing_by("files", public_url=address.rstrip("/"))
    files = files_of(site_zip())
    page = f"files/{entries[1].file.token}/index.html"
    assert broken_links(files) == []
    assert [name for name in files if not re.fullmatch(r"[a-z0-9./_-]+", name)] == []
    assert json.loads(files["files.json"])["entries"][0]["url"] == address + page
    assert f'href="{address}{page}"' in files["changes.atom"].decode()
    assert "職員ログイン" not in files["index.html"].decode()


def test_nginx_serves_every_unzipped_file_as_another_user(tmp_path):
    call_command("export_site", tmp_path / "site.zip", stdout=StringIO())
    content = (tmp_path / "site.zip").read_bytes()
    port = free_port()
    # Only root can start a worker as somebody else. For other users the modes below are the proof.
    process = "user nobody nogroup;" if os.geteuid() == 0 else "master_process off;"
    with TemporaryDirectory(dir="/tmp") as name:  # pytest's own folders are closed to other users
        root = Path(name)
        root.chmod(0o755)
        unzip(content, root)
        with nginx(tmp_path, f"server {{ listen 127.0.0.1:{port}; access_log off; root {root}; }}", port, process):
            browser = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
            for path, expected in files_of(content).items():
                browser.request("GET", f"/{path}")
                response = browser.getresponse()
                assert (response.status, response.read()) == (200, expected), path
            browser.close()
        assert modes_in(root) == {"-rw-r--r--", "drwxr-xr-x"}


@pytest.mark.sweep
def test_a_list_is_whole_and_each_register_is_also_one_pdf_and_one_spreadsheet():
    for _ in range(paging.PER_PAGE + 1):
        published_incident()
    files = files_of(site_zip())
    assert len(html.fromstring(files["incidents/index.html"]).xpath("//li[@data-words]")) == paging.PER_PAGE + 1
    with pikepdf.open(BytesIO(files["attachments/files.pdf"])) as volume, volume.open_outline() as outline:
        assert [item.title for item in outline.root] == ["目次", "相談ファイル", "課税台帳"]
    assert fold("通知を別の世帯に送付") in fold(text_of(files["attachments/incidents.pdf"]))
    book, table = (read_table(name, files[name]) for name in ("attachments/files.xlsx", "files.csv"))
    assert (book.columns, len(book.rows)) == (table.columns, 2)


@pytest.mark.sweep
def test_a_later_export_prints_only_what_has_changed(entries, monkeypatch):
    first = files_of(site_zip())
    now = timezone.now()
    monkeypatch.setattr(timezone, "now", lambda: now + timedelta(days=40))
    assert services.write_zip(BytesIO()).printed == 0
    changed_file(entries[0].version, LATER, scope="納税義務者")
    correct_file_entry(entries[0].file, on=LATER, actor=SYSTEM)
    built = services.write_zip(BytesIO())
    differing = {name for name, content in files_of(built.file.getvalue()).items() if content != first[name]}
    assert {name for name in differing if name.endswith(".pdf")} == {
        f"files/{entries[0].file.token}.pdf",
        "attachments/files.pdf",
    }
    assert built.printed == 3  # the sheet, the page numbers, and the volume


def test_an_entry_that_was_up_leaves_only_the_page_that_says_so(entries):
    services.record_site_upload(services.store_export(services.write_zip(BytesIO()), actor=SYSTEM), actor=SYSTEM)
    remove_file_entry(entries[0].file, on=LATER, reason="保有をやめた", actor=SYSTEM)
    files, key = files_of(site_zip()), entries[0].file.token
    assert f"files/{key}.pdf" not in files
    assert "消除しました" in files[f"files/{key}/index.html"].decode()
    assert [name for name, content in files.items() if "課税台帳".encode() in content] == []


def test_what_is_withdrawn_while_the_export_runs_is_not_in_it(entries):
    waiting = [entries[0].file]

    def withdraw(done, total):
        if waiting and done > 2:
            remove_file_entry(waiting.pop(), on=LATER, reason="保有をやめた", actor=SYSTEM)
            end_transaction()

    files = files_of(site_zip(withdraw))
    assert (f"files/{entries[0].file.token}.pdf" in files, broken_links(files)) == (False, [])


@pytest.fixture
def locked_writes(monkeypatch):
    """Say of each write to the file store whether a transaction was open, beyond the test's own."""
    depth = len(connection.atomic_blocks)
    save = DigestStorage.save
    writes = []

    def noting_save(*arguments):
        writes.append(len(connection.atomic_blocks) > depth)
        return save(*arguments)

    monkeypatch.setattr(DigestStorage, "save", noting_save)
    return writes


def test_a_zip_that_is_not_recorded_leaves_no_content():
    with pytest.raises(jobs.Cancelled), files_services.staged(BytesIO(b"unrecorded")) as content:
        raise jobs.Cancelled
    assert not store().exists(place_of(content.digest))


def test_the_office_exports_as_a_job_downloads_and_records_the_upload(locked_writes):
    publishing_by("files")
    office = Visitor(person(Role.OFFICE))
    page = office.open(reverse("site_status"))
    for _ in range(2):  # a second press starts no second job
        assert office.press(page, page.primary()[0]).status == 200
    assert office.open(reverse("site_status")).root.xpath("//main//a[contains(., '進み具合')]")
    jobs.run(Job.objects.get().pk)
    assert locked_writes == [False, False]  # the marker and the content
    end_transaction()
    job = Job.objects.get()
    page = office.open(job.result_url)
    (link,) = page.root.xpath("//main//a[contains(., 'ダウンロード')]/@href")
    assert job.done == job.total == len(files_of(office.client.get(link).getvalue()))
    assert Visitor(person(Role.CLERK, DepartmentFactory())).open(link).status == 404
    page = office.press(page, page.primary()[0])
    assert (SiteExport.history.first().action, page.root.xpath("//*[@id='changes']")) == ("record_site_upload", [])


def test_the_command_writes_the_zip_or_says_why_not(tmp_path, locked_writes):
    call_command("export_site", tmp_path / "site.zip", stdout=StringIO())
    assert "index.html" in files_of((tmp_path / "site.zip").read_bytes())
    assert locked_writes == [False, False]  # the marker and the content
    with pytest.raises(CommandError, match="出力先を確認"):
        call_command("export_site", tmp_path / "none" / "site.zip")
    assert SiteExport.objects.count() == 1


def test_a_proxy_needs_to_pass_nothing_but_the_public_prefix(client):
    links = {"accessibility_url": f"{ADDRESS}a11y/", "contact_url": f"{ADDRESS}contact/"}
    publishing_by("server", public_url=ADDRESS, **links)
    found = html.fromstring(client.get(reverse("public_front")).text).xpath("//@href")
    assert {link for link in found if not link.startswith(("/public/", "#"))} == set(links.values())
    assert {client.get(link).status_code for link in found if link.startswith("/public/static/")} == {200}
