"""What becomes of the verdicts and decisions that earlier editions of the examination have stored."""

import pytest
from django.urls import reverse

from councils.letters.services.publication import withhold_opinion
from nerima_core.files.gate import services as gate
from nerima_core.files.gate.models import EDITION
from nerima_core.files.gate.properties import without_properties
from nerima_core.files.gate.queries import clean_keys, known_inspection
from nerima_core.files.models import ExposureReview, FileInspection, StoredFile
from nerima_core.files.services import store
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.assessments.services.public_entries import show_assessment
from tests.councils import letters
from tests.councils.sittings import sitting
from tests.files.gate.test_exposures import run_review
from tests.files.gate.test_ways_out import BLACKED_OUT, assessment_with, download, open_meeting, uploaded_paper
from tests.files.gate.uploads import distributed_without_gate, outside, shown
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
_office, office = shared(lambda: person(Role.OFFICE))
FOUND = {"has_findings": True, "findings": [{"kind": "in_page", "what": "以前の指摘"}]}


def earlier_verdict(stored, **values):
    row = FileInspection(digest=stored.digest, purpose=stored.purpose, name=stored.name, has_findings=False)
    return row.store_as(SYSTEM, action="inspect_file", **values)


def put_up(name):
    row, sheet = assessment_with(name, outside(name))
    row.store_as(SYSTEM, action="show_assessment", shown={"name": "事務", "sheets": [sheet.pk]})
    return sheet


@pytest.mark.parametrize("was_reviewed", [True, False])
def test_published_workbooks_are_examined_again_and_make_one_task(was_reviewed, office):
    if was_reviewed:
        lines = [{"title": "以前の資料", "file": 0}]
        ExposureReview(pk=1, is_open=False, exposures=lines).store_as(SYSTEM, action="inspect_file")
    sheets = [put_up(name) for name in ("box-in-merged-cell.xlsx", "masking-format.xlsx", "name-in-a-filter.xlsx")]
    for sheet in sheets:
        earlier_verdict(sheet.file)
    run_review()
    assert [download(sheet).status_code for sheet in sheets] == [404, 200, 200]
    (task,) = tasks(office, "exposures") + tasks(office, "public_assessments")
    client = Visitor(office).client
    page = client.get(task.url).text
    assert [page.count(sheet.file.name) for sheet in sheets] == [1, 1, 1]
    assert ("以前の資料" in page) == was_reviewed

    client.post(task.url, {"conclusion": "確認した。"})
    assert (run_review(), tasks(office, "exposures"), len(tasks(office, "public_assessments"))) == (0, [], 3)
    for sheet, choice in zip(sheets, ["as_is", "hold", "as_is"], strict=True):
        client.post(reverse("clear_file", args=[sheet.file_id]), {"clearance": choice, "reason": "確認済み"})
    assert [download(sheet).status_code for sheet in sheets] == [404, 404, 200]
    assert len(tasks(office, "public_assessments")) == 2


@pytest.mark.parametrize(
    ("name", "verdict", "status"),
    [
        ("masking-format.xlsx", FOUND | {"clearance": "as_is"}, 200),
        ("thick-line.xlsx", FOUND | {"clearance": "as_is"}, 404),
        ("arrow-below-a-cell.xlsx", FOUND, 404),
        ("arrow-below-a-cell.xlsx", None, 200),
        ("usage-off-after-merge.pdf", {"edition": 2}, 404),
        ("box-layer-always-visible.pdf", FOUND | {"edition": 2, "clearance": "as_is"}, 404),
        ("birthday-as-year.xlsx", FOUND | {"edition": 2, "interim": "online"}, 200),
        ("hidden-layer.pdf", FOUND, 404),
        ("hidden-layer.pdf", FOUND | {"clearance": "as_is"}, 200),
    ],
)
def test_a_published_file_stays_as_it_was_unless_it_can_never_pass(name, verdict, status):
    sheet = put_up(name)
    if verdict:
        earlier_verdict(sheet.file, **verdict)
    run_review()
    response = download(sheet)
    assert response.status_code == status
    if status == 200:
        assert shown(response.getvalue()) == shown(outside(name))
        assert not known_inspection(sheet.file).uses_copy


def test_a_clean_verdict_on_a_workbook_is_not_trusted_for_a_new_publication(office):
    row, sheet = assessment_with("評価書.xlsx", outside("name-in-a-filter.xlsx"))
    earlier_verdict(sheet.file)
    with pytest.raises(gate.FileHeld, match=r"判定できません.*PDF"):
        show_assessment(row, is_shown=True, actor=office)
    page = Visitor(office).client.get(reverse("file_findings", args=[sheet.file_id])).text
    assert "PDFでの公表をお勧めします" in page
    assert tasks(office, "exposures") == []


@pytest.mark.parametrize("is_held_by_a_person", [True, False])
def test_a_pdf_that_only_waited_for_a_decision_now_goes_out_as_its_copy(is_held_by_a_person, office):
    inspection = earlier_verdict(store("記録.pdf", BLACKED_OUT, actor=SYSTEM, purpose="council-papers"), **FOUND)
    if is_held_by_a_person:
        for clearance in ("as_is", ""):
            gate.clear_file(inspection, clearance=clearance, reason="見本", actor=office)
    run_review()
    assert FileInspection.objects.get().is_held == is_held_by_a_person


@pytest.mark.parametrize("finds_more", [True, False])
def test_a_file_that_was_let_pass_and_is_not_out_needs_a_new_decision_on_a_new_finding(finds_more):
    stored = store("記録.pdf", outside("hidden-layer.pdf"), actor=SYSTEM, purpose="council-papers")
    earlier_verdict(stored)
    run_review()
    passed = {"clearance": "as_is", "grounds": "確認済み", "interim": "", "edition": EDITION - 1}
    FileInspection.objects.get().store_as(SYSTEM, action="clear_file", **passed | (FOUND if finds_more else {}))
    run_review()
    inspection = FileInspection.objects.get()
    assert (inspection.is_passed, inspection.grounds) == ((False, "") if finds_more else (True, "確認済み"))


def test_copies_are_made_again_and_the_task_names_what_has_left_in_them(office):
    meeting = open_meeting()
    names = ["box-cairo.pdf", "box-layer-always-visible.pdf", "black-box-annotation.pdf", "associated-file.pdf"]
    uploads = [uploaded_paper(meeting, outside(name)).file for name in names]
    copies = [store("写し.pdf", outside(name), actor=SYSTEM, purpose="council-papers") for name in names[:3]]
    for stored, copy, handling in zip(uploads, copies, ["clearance", "interim", "interim"], strict=False):
        earlier_verdict(stored, **FOUND, edition=2, copy=copy, **{handling: "copy"})
    earlier_verdict(uploads[3], edition=2)
    sheet = put_up("associated-file.pdf")
    earlier_verdict(sheet.file, edition=2)
    distributed_without_gate(meeting)
    ExposureReview(pk=1, is_open=False).store_as(SYSTEM, action="inspect_file")
    assert clean_keys(StoredFile.objects.all()) == set()

    run_review()

    handlings = [(row.clearance, row.interim) for row in map(known_inspection, uploads)]
    assert handlings == [("copy", ""), ("", ""), ("", "copy"), ("", "copy")]
    assert not StoredFile.objects.filter(pk__in=[copy.pk for copy in copies], discarded_at=None).exists()
    assert download(sheet).getvalue() == without_properties(known_inspection(sheet.file).copy)
    listed = [line["file"] for line in ExposureReview.objects.get(is_open=True).exposures]
    assert (sorted(listed), len(tasks(office, "exposures"))) == ([uploads[0].pk, uploads[1].pk, sheet.file_id], 1)
    assert run_review() == 0


@pytest.mark.parametrize("fate", ["published", "withheld since", "never published"])
def test_an_uploaded_opinion_that_has_been_public_is_listed_with_a_new_finding(fate, office):
    seed_layouts(SYSTEM)
    ExposureReview(pk=ExposureReview.BEFORE_THE_GATE, is_open=False).store_as(SYSTEM, action="inspect_file")
    draft = letters.opinion_draft(sitting())
    draft.store_as(
        SYSTEM,
        action="edit_council_letter",
        upload=store("答申.pdf", BLACKED_OUT, actor=SYSTEM, purpose="council-opinions"),
    )
    verdict = earlier_verdict(draft.upload, edition=EDITION)
    opinion = letters.issued(draft) if fate == "never published" else letters.published(draft)
    if fate != "published":
        withhold_opinion(opinion, reason="見本", actor=SYSTEM)
    verdict.store_as(SYSTEM, action="inspect_file", edition=EDITION - 1)
    run_review()
    listed = [line["url"] for review in ExposureReview.objects.filter(is_open=True) for line in review.exposures]
    assert listed == ([] if fate == "never published" else [opinion.get_absolute_url()])
    assert len(tasks(office, "exposures")) == len(listed)
