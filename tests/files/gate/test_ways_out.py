"""Every way on which an upload leaves the office leads through the gate."""

from io import BytesIO
from zipfile import ZipFile

import pikepdf
import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from lxml import html

from councils.keeping import OPINIONS, PAPERS
from councils.models import Distribution
from councils.papers import distributing
from councils.papers.packet import print_packet, print_paper
from councils.papers.services import add_paper, attach
from nerima_core.files import purposes
from nerima_core.files.errors import LockedFile
from nerima_core.files.forms import Upload
from nerima_core.files.gate import services as gate
from nerima_core.files.gate.models import Clearance
from nerima_core.files.gate.queries import FlaggedFile
from nerima_core.files.models import FileInspection, StoredFile
from nerima_core.files.services import content_of, discard, may_read, store
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs, queue
from nerima_core.organization.models import Role
from oversight.assessments.keeping import SHEET
from oversight.assessments.services.public_entries import show_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet
from registry.records.papers.attaching import PURPOSE
from tests.assessments.factories import TODAY, published, started, submitted, work
from tests.client import Client
from tests.councils import letters as council_letters
from tests.councils.sittings import sitting, told
from tests.files.conftest import pdf
from tests.files.gate.test_workbooks import workbook
from tests.files.gate.uploads import BOX, SECRET, annotation, look_alike, outside, page_with, pictures, shown, unpacked
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.public.factories import site_zip
from tests.records.paper_factories import paper_draft
from tests.records.test_paper_packet import fill, printed
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared

pytestmark = pytest.mark.django_db
BLACKED_OUT = page_with(SECRET, annotation("Square", BOX))


def open_meeting():
    seed_layouts(SYSTEM)
    return sitting(members=1)


_meeting, meeting = shared(open_meeting)
_office, office = shared(lambda: person(Role.OFFICE))


def uploaded_paper(meeting, content):
    return add_paper(told(meeting), title="記録", content=content, file_name="記録.pdf", is_ready=True, actor=SYSTEM)


def assessment_with(name, content):
    row = started(work(DepartmentFactory(), persons=5000))
    upload = Upload(name, content)
    sheet = attach_assessment_sheet(row, level=row.level, dated_on=TODAY, note="", file=upload, on=TODAY, actor=SYSTEM)
    return published(submitted(row, TODAY), TODAY), sheet


def download(sheet):
    return Client().get(reverse("public_assessment_file", args=[sheet.pk, sheet.file.type]))


def in_a_packet(meeting, office):
    paper = uploaded_paper(meeting, BLACKED_OUT)
    attach(paper, name="別紙", content=BLACKED_OUT, file_name="別紙.pdf", actor=SYSTEM)
    yield print_paper(paper, TODAY, False)


def with_a_proposal(meeting, office):
    paper = paper_draft()
    stored = fill(paper, "システム構成図", BLACKED_OUT).file
    yield printed(paper)
    yield print_paper(add_paper(told(meeting), title="案件", paper=paper, actor=SYSTEM), TODAY, False)
    for url in (paper.get_absolute_url(), reverse("view_agenda", args=[meeting.pk])):
        assert reverse("file_findings", args=[stored.pk]) in Visitor(office).client.get(url).text


def on_the_public_pages(meeting, office):
    row, sheet = assessment_with("評価書.pdf", BLACKED_OUT)
    show_assessment(row, is_shown=True, actor=office)
    yield download(sheet).getvalue()
    with ZipFile(BytesIO(site_zip())) as archive:
        (name,) = [name for name in archive.namelist() if name.endswith(f"assessments/{sheet.pk}.pdf")]
        yield archive.read(name)


def as_an_opinion(meeting, office):
    draft = council_letters.opinion_draft(meeting, upload=Upload("答申.pdf", BLACKED_OUT))
    key = council_letters.published(draft).publication.key
    url = reverse("public_opinion_pdf", args=[key])
    yield Client().get(url).getvalue()
    with ZipFile(BytesIO(site_zip())) as archive:
        (name,) = [name for name in archive.namelist() if name.endswith(f"/{key}.pdf")]
        yield archive.read(name)
    gate.clear_file(gate.inspect_file(draft.upload), clearance="", actor=office)
    assert (Client().get(url).status_code, len(tasks(office, "opinions_to_publish"))) == (404, 1)


WAYS_OUT = {OPINIONS: as_an_opinion, PAPERS: in_a_packet, PURPOSE: with_a_proposal, SHEET: on_the_public_pages}


def test_every_purpose_says_whether_its_files_leave():
    assert [code for code, purpose in purposes._PURPOSES.items() if purpose.reach is None] == []
    assert {code for code, purpose in purposes._PURPOSES.items() if purpose.is_gated} == WAYS_OUT.keys()


@pytest.mark.parametrize("purpose", WAYS_OUT)
def test_a_black_box_leaves_without_the_text_under_it(purpose, meeting, office, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    (source,) = pictures(BLACKED_OUT)
    middle = (0, 50, 300, 180)
    for content in WAYS_OUT[purpose](meeting, office):
        assert b"Himitsu" not in unpacked(content)
        assert any(look_alike(source.crop(middle), page.crop(middle)) for page in pictures(content))


@pytest.mark.parametrize(
    ("name", "said", "gone"),
    [
        ("black-box-annotation.pdf", "1ページ目を画像に", "例示川"),
        ("filled-and-stamped.pdf", "1ページ目を画像に", "12件"),
        ("hidden-layer.pdf", "画像にしたページなし", "メモ"),
    ],
)
def test_a_paper_with_a_finding_is_distributed_as_its_copy_without_a_step(name, said, gone, meeting, office):
    client = Visitor(office).client
    values = {"item": told(meeting).pk, "file": SimpleUploadedFile(name, outside(name))}
    added = client.post(reverse("add_meeting_paper", args=[meeting.pk]), values)
    page = html.fromstring(client.get(added["Location"]).text)
    assert said in page.xpath("string(//td[.//a[contains(., '検査の結果')]])")
    meeting.papers.get().store_as(SYSTEM, action="edit_meeting_paper", is_ready=True)
    distribute = reverse("distribute_papers", args=[meeting.pk])
    assert client.post(distribute).status_code == 303
    jobs.run(distributing.latest_job(meeting).pk)

    packet = content_of(Distribution.objects.get().file)
    between_stamps = (0, 46, 595, 810)
    assert look_alike(pictures(outside(name))[0].crop(between_stamps), pictures(packet)[1].crop(between_stamps))
    assert gone not in text_of(packet)
    reader = Visitor(person(Role.CLERK, DepartmentFactory())).client
    assert reader.get(reverse("download_file", args=[Distribution.objects.get().file_id])).getvalue() == packet
    assert FileInspection.objects.count() == 1


def test_a_person_can_hold_a_copy_back_and_release_it(meeting, office):
    paper = uploaded_paper(meeting, BLACKED_OUT)
    client = Visitor(office).client
    clear = reverse("clear_file", args=[paper.file_id])
    assert client.post(clear).status_code == 422
    for choice, status in [("hold", 422), ("copy", 303)]:
        assert client.post(clear, {"clearance": choice}).status_code == 303
        assert client.post(reverse("distribute_papers", args=[meeting.pk])).status_code == status


def test_a_members_named_packet_is_refused_while_a_file_is_held_back(meeting, office):
    paper = uploaded_paper(meeting, BLACKED_OUT)
    member, inspection = meeting.attendances.seated().get(), gate.inspect_file(paper.file)
    gate.clear_file(inspection, clearance="", actor=office)
    with pytest.raises(gate.FileHeld):
        print_packet(meeting, timezone.localdate(), False, member=member)
    gate.clear_file(inspection, clearance=Clearance.COPY, actor=office)
    assert print_packet(meeting, timezone.localdate(), False, member=member).startswith(b"%PDF")


def test_the_pages_that_became_pictures_are_named_as_ranges():
    findings = [{"kind": "covered", "what": "", "page": page} for page in (1, 3, 3, 4, 5)]
    inspection = FileInspection(findings=[*findings, {"kind": "undrawn", "what": "", "page": 2}])
    assert FlaggedFile(StoredFile(), inspection).copy_description == "1、3～5ページ目を画像にした写し"


def test_a_clean_pdf_that_may_not_be_edited_needs_no_further_step(meeting, office):
    uploaded_paper(meeting, outside("edit-restricted.pdf"))
    jobs.run(distributing.start(meeting, note="", owner=office).pk)
    assert "窓口での相談の記録" in text_of(content_of(Distribution.objects.get().file))
    unprintable = pikepdf.Permissions(print_lowres=False, print_highres=False)
    with pytest.raises(LockedFile):
        uploaded_paper(meeting, pdf(encryption=pikepdf.Encryption(owner="owner", allow=unprintable)))


def test_a_distribution_examines_nothing_on_the_queue_of_prints(meeting, office):
    def queues_of(job):
        entries = DBTaskResult.objects.filter(task_path__endswith="run_job", args_kwargs__args__0=job.pk)
        return list(entries.order_by("enqueued_at").values_list("queue_name", flat=True))

    gate.inspect_file(uploaded_paper(meeting, pdf()).file)
    before = distributing.start(meeting, note="", owner=office)
    uploaded_paper(meeting, page_with(SECRET, annotation("Redact")))
    after = distributing.start(meeting, note="", owner=office)
    jobs.run(before.pk)
    assert (queues_of(before), queues_of(after)) == (["interactive", "default"], ["default"])
    assert FileInspection.objects.count() == 1

    for job in (before, after):
        jobs.run(job.pk)
        job.refresh_from_db()
        assert "墨塗りの指定が確定していない" in job.message
    assert not Distribution.objects.exists()


def test_covered_text_cannot_be_let_pass_nor_printed_without_a_copy(meeting, office):
    paper = uploaded_paper(meeting, page_with(SECRET, annotation("Redact")))
    for clearance in Clearance:
        with pytest.raises(ValidationError):
            gate.clear_file(gate.inspect_file(paper.file), clearance=clearance, reason="支障なし", actor=office)
    with pytest.raises(gate.FileHeld, match="墨塗りの指定が確定していない"):
        print_paper(paper, TODAY, False)


def test_a_hidden_sheet_is_named_before_publication_and_passes_on_record(office):
    content = outside("assessment-hidden-sheet.xlsx")
    row, sheet = assessment_with("評価書.xlsx", content)
    client = Visitor(office).client
    show = reverse("show_assessment", args=[row.work_id, row.pk])
    refused = client.post(show, {"is_shown": "on"})
    assert "シート「作業用」：非表示のシート" in refused.text
    assert reverse("file_findings", args=[sheet.file_id]) in refused.text
    assert download(sheet).status_code == 404

    clear = reverse("clear_file", args=[sheet.file_id])
    assert client.post(clear, {"clearance": "as_is"}).status_code == 422
    assert client.post(clear, {"clearance": "as_is", "reason": "選択肢の一覧", "next": show})["Location"] == show
    recorded = FileInspection.history.latest("history_id")
    assert (recorded.actor_name, recorded.grounds) == (office.name, "選択肢の一覧")
    client.post(show, {"is_shown": "on"})
    assert (shown(download(sheet).getvalue()), tasks(office, "public_assessments")) == (shown(content), [])

    client.post(clear, {"clearance": "hold"})
    assert (download(sheet).status_code, len(tasks(office, "public_assessments"))) == (404, 1)


def test_a_file_that_takes_too_long_is_left_to_the_worker_and_resumed_after_its_death():
    stored = store("記録.pdf", BLACKED_OUT, actor=SYSTEM, purpose=PAPERS)
    for seconds in (0, gate.REQUEST_SECONDS):
        with pytest.raises(gate.StillInspecting):
            gate.inspect_file(stored, seconds=seconds)
    queued = DBTaskResult.objects.get(task_path=gate.inspect_later.module_path)
    queued.claim("killed")
    queue.recover_chores()
    assert queued in DBTaskResult.objects.ready()
    queued.task.call(*queued.args_kwargs["args"])
    assert FileInspection.objects.get().uses_copy


def test_a_copy_has_the_readers_and_the_life_of_its_uploads(office):
    content = outside("hidden-layer.pdf")
    uploads = [assessment_with("評価書.pdf", content)[1].file, store("a.pdf", content, actor=SYSTEM, purpose=SHEET)]
    copy = gate.inspect_file(uploads[0]).copy
    assert (may_read(office, copy), may_read(person(Role.CLERK, DepartmentFactory()), copy)) == (True, False)
    for upload in uploads:
        assert copy.discarded_at is None
        discard(StoredFile.objects.filter(pk=upload.pk), action="discard_file", actor=SYSTEM, at=timezone.now())
        copy.refresh_from_db()
    assert copy.discarded_at
    assert gate.outgoing_content(store("b.pdf", content, actor=SYSTEM, purpose=SHEET)).startswith(b"%PDF")


def test_a_workbook_without_a_finding_is_shown_with_what_goes_out(office):
    row, sheet = assessment_with("評価書.xlsx", workbook())
    urls = [
        row.work.get_absolute_url(),
        reverse("show_assessment", args=[row.work_id, row.pk]),
        reverse("file_findings", args=[sheet.file_id]),
    ]
    client = Visitor(office).client
    assert [client.get(url).text.count("各セルの値がそのまま公表されます") for url in urls] == [1, 1, 1]
