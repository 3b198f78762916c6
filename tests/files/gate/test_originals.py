"""Until an upload is found clean or let pass, its original stays with those who need it."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from PIL import Image

from councils.keeping import OPINIONS, PAPERS
from nerima_core.files import purposes, storage
from nerima_core.files.errors import ContentChanged
from nerima_core.files.forms import Upload
from nerima_core.files.gate import services as gate
from nerima_core.files.gate.models import Clearance
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Role
from oversight.assessments.keeping import SHEET
from oversight.assessments.services.public_entries import show_assessment
from registry.records.papers.attaching import PURPOSE
from tests.client import Client
from tests.councils import letters
from tests.files.conftest import pdf
from tests.files.gate.test_ways_out import BLACKED_OUT, assessment_with, open_meeting, uploaded_paper
from tests.files.gate.uploads import SECRET, annotation, distributed_without_gate, page_with, unpacked
from tests.organization.factories import DepartmentFactory, person
from tests.public.factories import site_zip
from tests.records.paper_factories import paper_draft
from tests.records.test_paper_packet import fill
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
_meeting, meeting = shared(open_meeting)
_office, office = shared(lambda: person(Role.OFFICE))
COMMENTED = page_with("", annotation("Text", Contents="Himitsu"))
ONLY_MARKED = page_with(SECRET, annotation("Redact"))


def meeting_paper(meeting, content):
    paper = uploaded_paper(meeting, content)
    return paper.file, [reverse("print_meeting_paper", args=[paper.pk]), reverse("print_packet", args=[meeting.pk])]


def opinion(meeting, content):
    draft = letters.opinion_draft(meeting, upload=Upload("答申.pdf", content))
    return draft.upload, [reverse("print_council_letter", args=[draft.pk])]


def attachment(meeting, content):
    return fill(paper_draft(), "システム構成図", content).file, []


def assessment_sheet(meeting, content):
    return assessment_with("評価書.pdf", content)[1].file, []


# Each gives the upload, and the URLs that print it.
UPLOADS = {PAPERS: meeting_paper, OPINIONS: opinion, PURPOSE: attachment, SHEET: assessment_sheet}


def opened(user, stored):
    return Visitor(user).client.get(reverse("download_file", args=[stored.pk]))


@pytest.mark.parametrize("purpose", [code for code, purpose in purposes._PURPOSES.items() if purpose.is_gated])
def test_other_readers_get_the_copy_or_hear_that_there_is_none(purpose, meeting, office):
    department = DepartmentFactory()
    uploader = person(Role.CLERK, department)
    colleague = person(Role.AUDITOR, department)  # an auditor reads the files of every purpose
    other = person(Role.AUDITOR, DepartmentFactory())
    client = Visitor(other).client
    for content in (BLACKED_OUT, COMMENTED, ONLY_MARKED):
        with rolled_back():
            stored, prints = UPLOADS[purpose](meeting, content)
            stored.store_as(SYSTEM, action="store_file", owner=uploader)
            assert stored.purpose == purpose
            assert [opened(user, stored).getvalue() for user in (colleague, office)] == [content, content]
            url = reverse("download_file", args=[stored.pk])
            responses = [client.get(way) for way in (url, f"{url}?download=1", *prints)]
            assert f'"{url}"' not in client.get(reverse("file_findings", args=[stored.pk])).text
            if content == ONLY_MARKED:
                assert "写しもありません" in responses[0].text
                assert all(response["Content-Type"].startswith("text/html") for response in responses)
            else:
                assert not any(b"Himitsu" in unpacked(response.getvalue()) for response in responses)
            if content == COMMENTED:
                gate.clear_file(gate.inspect_file(stored), clearance=Clearance.AS_IS, reason="支障なし", actor=office)
                assert opened(other, stored).getvalue() == content


def test_the_original_stays_in_the_department_that_its_uploader_has_left(meeting):
    former = DepartmentFactory()
    uploader = person(Role.CLERK, former)
    stored = letters.issued(letters.opinion_draft(meeting, upload=Upload("答申.pdf", BLACKED_OUT))).upload
    stored.store_as(SYSTEM, action="store_file", owner=uploader, stored_at=timezone.now() - timedelta(days=2))
    today = timezone.localdate()
    uploader.assignments.get().store_as(SYSTEM, action="store_file", valid_from=None, valid_to=today)
    moved = Assignment(user=uploader, role=Role.CLERK, department=DepartmentFactory(), valid_from=today)
    moved.store_as(SYSTEM, action="store_file")
    assert opened(person(Role.CLERK, former), stored).getvalue() == BLACKED_OUT
    assert b"Himitsu" not in unpacked(opened(uploader, stored).getvalue())


def test_the_head_who_approves_gets_the_original_and_others_a_picture_redrawn():
    output = BytesIO()
    Image.new("RGBA", (4, 4), (10, 20, 30, 0)).save(output, "PNG")
    paper = paper_draft()
    stored = fill(paper, "システム構成図", output.getvalue(), filename="図.png").file
    assert opened(person(Role.HEAD, paper.proposal.department), stored).getvalue() == output.getvalue()
    redrawn = opened(person(Role.AUDITOR, DepartmentFactory()), stored).getvalue()
    assert Image.open(BytesIO(redrawn)).getcolors() == [(16, (255, 255, 255))]


def test_a_packet_from_before_the_gate_is_kept_as_its_uploads_are(meeting, office):
    paper = uploaded_paper(meeting, BLACKED_OUT)
    packet = distributed_without_gate(meeting).file
    gate.inspect_file(paper.file)
    readers = (office, person(Role.CLERK, DepartmentFactory()))
    assert [opened(user, packet).status_code for user in readers] == [200, 409]


def test_a_resident_never_sees_the_name_of_an_upload(meeting, office, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    row, sheet = assessment_with("Himitsu.pdf", pdf())
    show_assessment(row, is_shown=True, actor=office)
    letter = letters.published(letters.opinion_draft(meeting, upload=Upload("Himitsu.pdf", BLACKED_OUT)))
    files = {
        reverse("public_assessment_file", args=[sheet.pk, "pdf"]): sheet.file,
        reverse("public_opinion_pdf", args=[letter.publication.key]): gate.outgoing_file(letter.upload),
    }

    def check(url, status):
        response = Client().get(url)
        assert response.status_code == status
        assert b"Himitsu" not in response.serialize_headers() + response.getvalue()

    for url in (reverse("public_assessments"), reverse("public_opinion", args=[letter.publication.key]), *files):
        check(url, 200)
    for url, stored in files.items():
        storage.store().delete(storage.place_of(stored.digest))
        check(url, 409)
    with pytest.raises(ContentChanged, match="Himitsu"):
        site_zip()
    sheet.file.store_as(SYSTEM, action="discard_file", discarded_at=timezone.now())
    check(reverse("public_assessment_file", args=[sheet.pk, "pdf"]), 409)
