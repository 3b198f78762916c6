"""What went out before there was a gate is looked at once, and the office gets one task."""

import pytest
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from councils.papers.packet_digest import contents_digest
from councils.papers.services import add_paper, attach, remove_paper
from nerima_core.files.gate import exposures
from nerima_core.files.gate import services as gate
from nerima_core.files.models import ExposureReview, StoredFile
from nerima_core.files.services import discard
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.client import Client
from tests.councils.sittings import told
from tests.files.conftest import pdf
from tests.files.gate.test_ways_out import BLACKED_OUT, assessment_with, download, open_meeting, uploaded_paper
from tests.files.gate.uploads import annotation, distributed_without_gate, outside, page_with
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records.paper_factories import paper_draft
from tests.records.test_paper_packet import fill
from tests.visiting import Visitor
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
_meeting, meeting = shared(open_meeting)
_office, office = shared(lambda: person(Role.OFFICE))


def run_review():
    """Do what the chore queues, in the worker's order, and return how many entries that were."""
    DBTaskResult.objects.all().delete()
    exposures.queue_review(timezone.now())
    queued = list(DBTaskResult.objects.all())
    for entry in queued:
        entry.task.call(*entry.args_kwargs["args"])
    return len(queued)


def test_one_task_names_what_went_out_even_if_it_was_replaced_since(meeting, office):
    removed = uploaded_paper(meeting, BLACKED_OUT)
    attached = attach(removed, name="別紙", content=outside("hidden-layer.pdf"), file_name="別紙.pdf", actor=SYSTEM)
    of_proposal = paper_draft()
    replaced = fill(of_proposal, "システム構成図", BLACKED_OUT).file
    add_paper(told(meeting), title="案件", paper=of_proposal, actor=SYSTEM)
    distributed_without_gate(meeting)
    remove_paper(removed, actor=SYSTEM)
    fill(of_proposal, "システム構成図", pdf())
    distributed_without_gate(meeting)
    row, sheet = assessment_with("評価書.xlsx", outside("assessment-hidden-sheet.xlsx"))
    row.store_as(SYSTEM, action="show_assessment", shown={"name": "事務", "sheets": [sheet.pk]})

    run_review()

    expected = [removed.file_id, attached.file_id, replaced.pk, sheet.file_id]
    assert sorted(exposure["file"] for exposure in ExposureReview.objects.get().exposures) == expected
    (task,) = tasks(office, "exposures")
    assert f"{meeting}の資料一式" in task.detail
    assert (download(sheet).status_code, tasks(office, "public_assessments")) == (404, [])
    assert "掲載を一時停止" in Client().get(reverse("public_assessments")).text
    client = Visitor(office).client
    assert "シート「作業用」" in client.get(task.url).text
    assert {client.get(reverse("file_findings", args=[key])).status_code for key in expected} == {200}
    assert client.post(task.url).status_code == 422
    assert client.post(task.url, {"conclusion": "事故として報告した。"}).status_code == 303
    assert (tasks(office, "exposures"), len(tasks(office, "public_assessments")), run_review()) == ([], 1, 0)


def test_what_stayed_behind_or_passed_the_gate_is_no_task(meeting, office):
    assert run_review() == 0
    commented = uploaded_paper(meeting, page_with("", annotation("Text", Contents="Himitsu")))
    cleared = uploaded_paper(meeting, outside("hidden-layer.pdf"))
    gate.inspect_file(cleared.file)
    distributed_without_gate(meeting)
    uploaded_paper(meeting, BLACKED_OUT)
    distributed_without_gate(meeting, commented)
    run_review()
    assert (ExposureReview.objects.get().exposures, tasks(office, "exposures")) == ([], [])


def test_an_upload_that_is_gone_is_named_as_unexamined(meeting):
    paper = uploaded_paper(meeting, pdf())
    distributed_without_gate(meeting)
    discard(StoredFile.objects.filter(pk=paper.file_id), action="discard_file", actor=SYSTEM, at=timezone.now())
    run_review()
    (exposure,) = ExposureReview.objects.get().exposures
    assert "検査できません" in exposure["findings"][0]


def test_the_packet_of_a_coming_meeting_is_outdated_once_its_upload_has_a_finding(meeting):
    clean = uploaded_paper(meeting, pdf())
    concealing = uploaded_paper(meeting, outside("hidden-layer.pdf"))
    before = contents_digest(meeting)
    gate.inspect_file(clean.file)
    assert contents_digest(meeting) == before
    gate.inspect_file(concealing.file)
    assert contents_digest(meeting) != before
