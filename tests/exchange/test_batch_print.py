"""まとめた印刷: what is chosen in a list, and what the person may see of it, becomes one PDF, at once or as a job."""

import re
from datetime import date
from io import BytesIO

import pikepdf
import pytest
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.exchange import batches
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from registry.activities.sheets import BATCH
from tests.client import Client
from tests.file_register.factories import file_draft, registered_file
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, pages_of
from tests.registry.factories import activity_draft, registered_activity
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
with_worker = pytest.mark.django_db(transaction=True)
PRINT = "/activities/print/"
NO_SHAPE = "\ue000"
TODAY = date(2026, 4, 1)


@pytest.fixture(autouse=True)
def layouts():
    """The sheets' layouts."""
    seed_layouts(SYSTEM)


@pytest.fixture
def department():
    return DepartmentFactory(name="収納課")


@pytest.fixture
def clerk(department):
    return person(Role.CLERK, department)


def businesses(department, count, **values):
    """`count` registered businesses, 0001-01 業務1 and on."""
    return [
        registered_activity(department, number_as_printed=f"{at:04}-01", name=f"業務{at}", **values)
        for at in range(1, count + 1)
    ]


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def bookmarks(pdf):
    with pikepdf.open(BytesIO(pdf)) as read, read.open_outline() as outline:
        return [item.title for item in outline.root][1:]


def worker():
    call_command("db_worker", batch=True, interval=0, startup_delay=False, verbosity=0)


def test_the_ticked_rows_or_all_are_printed_in_the_order_of_the_list_in_as_many_statements(department, clerk):
    rows = businesses(department, 3)
    client = signed_in(clerk)
    client.get("/activities/")  # a first request may ask what later ones know
    with CaptureQueriesContext(connection) as few:
        answer = client.post(PRINT, {"row": [rows[2].pk, rows[0].pk]})
    assert answer.headers["Content-Type"] == "application/pdf"
    assert bookmarks(answer.content) == ["0001-01 業務1", "0003-01 業務3"]
    contents, *sheets = pages_of(answer.content)
    assert "0001-01業務1" in fold(contents)
    assert len(sheets) == 2
    asked_for_few = len(few)
    with CaptureQueriesContext(connection) as many:
        answer = client.post(PRINT, {"all": "1", "shown": [rows[0].pk]})
    assert bookmarks(answer.content) == ["0001-01 業務1", "0002-01 業務2", "0003-01 業務3"]
    assert asked_for_few == len(many) <= 10


def test_all_that_are_shown_are_printed_without_a_script(department, clerk):
    businesses(department, 2)
    client = signed_in(clerk)
    page = client.get("/activities/").content.decode()
    shown = re.findall(r'name="shown" value="(\d+)"', page)
    assert len(shown) == 2
    answer = client.post(PRINT, {"page": "1", "shown": shown})
    assert bookmarks(answer.content) == ["0001-01 業務1", "0002-01 業務2"]


def test_the_filters_of_the_list_go_along_with_the_button(department, clerk):
    businesses(department, 2)
    client = signed_in(clerk)
    page = client.get("/activities/", {"q": "業務1"}).content.decode()
    action = re.search(r'<form class="row selbar" id="batch" method="post" action="([^"]*)"', page)[1]
    assert bookmarks(client.post(action, {"all": "1"}).content) == ["0001-01 業務1"]


def test_what_the_person_may_not_see_is_not_printed_whatever_is_sent(department, clerk):
    own, foreign = activity_draft(department, name="自課の下書き"), activity_draft(DepartmentFactory(name="別課"))
    sent = {"row": [own.pk, foreign.pk, 10**17, "x"]}
    assert bookmarks(signed_in(clerk).post(f"{PRINT}?state=draft", sent).content) == ["自課の下書き"]


def test_nothing_chosen_leads_back_to_the_list_with_words(clerk):
    client = signed_in(clerk)
    answer = client.post(f"{PRINT}?q=業務", {})
    assert (answer.status_code, answer.headers["Location"]) == (303, "/activities/?q=%E6%A5%AD%E5%8B%99")
    assert "印刷する票を選択してください。" in client.get(answer.headers["Location"]).content.decode()


def test_files_of_the_law_are_printed_as_their_entries_and_a_draft_by_its_department(department, clerk):
    registered_file(department, name="不登校実態調査ファイル")
    file_draft(department, name="下書きのファイル")
    client = signed_in(clerk)
    answer = client.post("/personal-files/print/", {"all": "1"})
    assert bookmarks(answer.content) == ["不登校実態調査ファイル"]
    assert "個人情報ファイルの名称" in pages_of(answer.content)[0]
    assert bookmarks(client.post("/personal-files/print/?state=draft", {"all": "1"}).content) == ["下書きのファイル"]


def test_characters_without_a_shape_are_asked_about_first_with_the_choice_kept(department, clerk):
    businesses(department, 1)
    bad = registered_activity(department, number_as_printed="0009-01", name=f"{NO_SHAPE}の業務")
    client = signed_in(clerk)
    asked = client.post(PRINT, {"all": "1"})
    assert asked.status_code == 422
    page = asked.content.decode()
    assert "外字・未対応文字：U+E000" in page
    assert "業務1</" not in page
    assert '<input type="hidden" name="all" value="1">' in page
    geta = client.post(PRINT, {"all": "1", "missing": "geta"}).content
    assert bookmarks(geta) == ["0001-01 業務1", f"0009-01 {bad.name}"]
    contents = pages_of(geta)[0]
    assert "〓の業務" in contents
    assert "〓で印刷" in contents
    assert bookmarks(client.post(PRINT, {"all": "1", "missing": "leave"}).content) == ["0001-01 業務1"]


def test_when_no_sheet_is_left_the_page_says_so(department, clerk):
    registered_activity(department, name=NO_SHAPE)
    answer = signed_in(clerk).post(PRINT, {"all": "1", "missing": "leave"})
    assert answer.status_code == 409
    assert "印刷できる票がありません。" in answer.content.decode()


@pytest.fixture
def at_once(monkeypatch):
    """More than two rows are printed in the background, three to a chunk."""
    monkeypatch.setattr("nerima_core.web.batches.AT_ONCE", 2)
    monkeypatch.setattr("nerima_core.exchange.batches.CHUNK", 3)


@pytest.mark.sweep
@with_worker
def test_more_than_fifty_are_printed_in_the_background_after_a_question(department, clerk, at_once):
    businesses(department, 4)
    client = signed_in(clerk)
    asked = client.post(PRINT, {"all": "1"})
    assert asked.status_code == 200
    assert "一括処理で印刷します" in asked.content.decode()
    assert not Job.objects.exists()
    answer = client.post(PRINT, {"all": "1", "missing": "geta"})
    job = Job.objects.get()
    assert answer.headers["Location"] == reverse("view_job", args=[job.pk])
    assert job.title == "業務登録票の印刷（4件）"
    worker()
    job.refresh_from_db()
    assert (job.state, job.done, job.total, job.failures) == ("done", 4, 4, [])
    pdf = b"".join(client.get(job.result_url).streaming_content)
    assert bookmarks(pdf) == [f"{at:04}-01 業務{at}" for at in range(1, 5)]
    assert [fold(page)[-1] for page in pages_of(pdf)[1:]] == [str(at) for at in range(1, 5)]


@with_worker
def test_a_job_names_what_it_cannot_print_as_it_is_and_gives_the_rest_to_its_owner_alone(
    department, clerk, at_once, monkeypatch
):
    first, failing = businesses(department, 2)
    odd = registered_activity(department, number_as_printed="0009-01", name=f"{NO_SHAPE}の業務")
    foreign = activity_draft(DepartmentFactory(name="別課"))
    pks = [first.pk, failing.pk, foreign.pk, odd.pk, 10**12]
    job = batches.start(BATCH, pks, missing="geta", owner=clerk, today=TODAY)
    original = batches.sheets.Layouts.of

    def of(self, row, *, today):
        if row.pk == failing.pk:
            raise RuntimeError("a fault in one sheet")
        return original(self, row, today=today)

    monkeypatch.setattr(batches.sheets.Layouts, "of", of)
    worker()
    job.refresh_from_db()
    assert job.state == "done"
    assert job.message.startswith("2件の票")
    items = [failure["item"] for failure in job.failures]
    assert items == ["0002-01　業務2", "1件", f"0009-01　{NO_SHAPE}の業務", "1件"]
    assert job.failures[2]["reason"].startswith("外字・未対応文字：U+E000")
    assert "印刷していません" not in job.failures[2]["reason"]
    stored = StoredFile.objects.get()
    assert (stored.owner, stored.type) == (clerk, "pdf")
    url = reverse("download_file", args=[stored.pk])
    assert signed_in(clerk).get(url).status_code == 200
    for role in (Role.OFFICE, Role.ADMIN, Role.CLERK):
        assert signed_in(person(role, department)).get(url).status_code == 404


@pytest.mark.parametrize("missing", ["geta", "leave"])
def test_the_job_is_told_what_to_do_with_characters_without_a_shape(department, clerk, at_once, missing):
    businesses(department, 3)
    signed_in(clerk).post(PRINT, {"all": "1", "missing": missing})
    job = Job.objects.get()
    assert (job.owner, job.arguments["missing"], len(job.arguments["pks"])) == (clerk, missing, 3)


@with_worker
def test_a_job_names_the_sheet_that_it_leaves_out_and_without_any_fails_with_words(department, clerk):
    odd = registered_activity(department, number_as_printed="0009-01", name=f"{NO_SHAPE}の業務")
    job = batches.start(BATCH, [odd.pk, 10**12], missing="leave", owner=clerk, today=TODAY)
    worker()
    job.refresh_from_db()
    assert (job.state, job.message) == ("failed", "印刷できる票がありません。")
    assert [failure["item"] for failure in job.failures] == [f"0009-01　{NO_SHAPE}の業務", "1件"]
    assert job.failures[0]["reason"].startswith("外字・未対応文字：U+E000")
    assert "印刷していません" in job.failures[0]["reason"]
    assert not StoredFile.objects.exists()


def test_without_a_layout_the_sheets_are_named_with_the_reason(department, clerk):
    businesses(department, 1)
    for layout in SheetLayout.objects.filter(code="activity"):
        year = 2050 if layout.valid_to else 2051
        layout.valid_from, layout.valid_to = TODAY.replace(year=year), TODAY.replace(year=year + 1)
        layout.save_as(SYSTEM, action="edit_reference")
    answer = signed_in(clerk).post(PRINT, {"all": "1"})
    assert answer.status_code == 422
    assert "使う様式の版がありません" in answer.content.decode()


def test_a_sheet_of_the_volume_says_what_the_same_sheet_says_alone(department, clerk):
    (row,) = businesses(department, 1)
    registered_file(department, activities=[row.activity])
    alone = signed_in(clerk).get(reverse("print_activity", args=[row.pk])).content
    _, bound = pages_of(signed_in(clerk).post(PRINT, {"row": [row.pk]}).content)
    (page,) = pages_of(alone)
    assert "☑有" in fold(page)
    assert fold(page) in fold(bound)


@with_worker
def test_a_job_that_is_called_off_between_two_chunks_leaves_no_file(department, clerk, monkeypatch):
    monkeypatch.setattr("nerima_core.exchange.batches.CHUNK", 1)
    (row,) = businesses(department, 1)
    job = batches.start(BATCH, [row.pk, 10**12], missing="geta", owner=clerk, today=TODAY)
    step, steps = Progress.step, []

    def press_the_button(progress, done, total):
        step(progress, done, total)
        steps.append(done)
        signed_in(clerk).post(reverse("cancel_job", args=[job.pk]))

    monkeypatch.setattr(Progress, "step", press_the_button)
    worker()
    job.refresh_from_db()
    assert (job.state, job.result_url, steps) == ("cancelled", "", [1])
    assert not StoredFile.objects.exists()
