"""Checks, reports and attachments of a contractor's supervision, and the year's figures of inspections."""

from dataclasses import fields
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.printing import sheets
from nerima_core.web.linked_counts import WARD
from nerima_privacy.bench.forms import as_sent
from registry.records.contracts.inspection_status import inspection_status
from registry.records.contracts.services.supervision import add_supervision
from registry.records.models import ChecklistAnswer, SupervisionEntry
from registry.records.papers.forms.paper_parts import ChecklistForm
from registry.records.papers.services.paper_parts import Answer, edit_checklist
from registry.records.papers.sheets import CHECKLIST, checklist_context, checklist_values
from registry.records.sheets.kinds import OUTSOURCING
from tests.audits.factories import picture
from tests.organization.factories import person
from tests.records.factories import decided, section, the_record
from tests.records.paper_factories import paper_draft
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def contracts():
    seed_layouts(SYSTEM)
    department = section("収納課")
    return [the_record(decided(OUTSOURCING, department=department, partner_name=f"{name}社")) for name in "ＡＢＣ"]


_rows, records = shared(contracts)


def test_an_inspection_keeps_its_checks_and_files_for_its_department(client, records):
    record = records[0]
    client.force_login(person(Role.CLERK, record.proposal.department))
    url = reverse("add_supervision", args=[OUTSOURCING, record.pk])
    before_choosing, clauses, _ = client.get(url).context["form"].groups.values()
    assert (len(before_choosing), len(clauses)) == (4, 10)
    first, second, *_ = clauses
    sent = {"kind": "inspection", "on": "R6.6.3", "by_whom": "係長", "text": "作業場所"}
    sent |= {first: "met", second: "unmet"}
    assert list(client.post(url, sent).context["form"].errors) == [f"{second}_note"]
    sent[f"{second}_note"] = "持出し簿がない"
    for wrong, field in (({"kind": "review"}, "kind"), ({"replaces_visit": "on"}, "replaces_visit")):
        assert list(client.post(url, sent | wrong).context["form"].errors) == [field]
    page = client.get(client.post(url, sent | {"upload": SimpleUploadedFile(*picture())})["Location"]).text
    entry = SupervisionEntry.objects.get()
    assert entry.check_lines == ["適　秘密を保持する", "否　事業所から個人情報を持ち出さない　持出し簿がない"]
    download = reverse("download_file", args=[entry.files.get().file_id])
    assert ("適 1、否 1" in page, download in page, client.get(download).status_code) == (True, True, 200)

    correcting = reverse("correct_supervision", args=[entry.pk])
    corrected = as_sent(client.get(correcting).context["form"]) | {"text": "訂正", "reason": "誤記"}
    assert client.post(correcting, corrected).status_code == 303
    assert SupervisionEntry.objects.get().checks == entry.checks
    client.post(reverse("remove_supervision_file", args=[entry.pk, entry.files.get().pk]), {"reason": "別の写真"})
    assert client.get(download).status_code == 404
    for _ in range(2):
        client.post(reverse("attach_supervision_file", args=[entry.pk]), {"file": SimpleUploadedFile(*picture())})
    download = reverse("download_file", args=[entry.files.get(is_removed=False).file_id])
    client.force_login(person(Role.CLERK))
    assert client.get(download).status_code == 404


@pytest.mark.both_engines
def test_each_figure_is_its_list_after_a_renaming(client, records, django_assert_num_queries):
    for record, more in zip(records, ({"kind": "inspection"}, {"replaces_visit": True}, {}), strict=True):
        values = {"kind": "report", "on": date(2024, 6, 3), "by_whom": "係長", "text": "確認"} | more
        add_supervision(record, values=values, actor=SYSTEM)
    old = records[0].proposal.department
    (new,) = reorganize(
        [old], [NewDepartment("納税課", old.parent, "課長")], on=date(2024, 10, 1), actor=SYSTEM, reason="改称"
    )

    def counts(year, day):
        status = inspection_status(year, day)[new.pk]
        return status.state, *(getattr(status, one.name).count for one in fields(status))

    assert counts(2024, date(2024, 12, 1)) == ("overdue", 3, 2, 0, 1)
    assert counts(2025, date(2025, 5, 1)) == ("overdue", 3, 0, 2, 1)
    assert counts(2025, date(2026, 5, 1)) == ("overdue", 3, 0, 0, 3)
    with django_assert_num_queries(4):
        status = inspection_status(2024, date(2024, 12, 1))
    assert status[old.parent_id].state == "not_applicable"
    client.force_login(person(Role.OFFICE))
    for key in (WARD, new.pk, old.parent_id):
        for figure in (getattr(status[key], one.name) for one in fields(status[key])):
            assert client.get(f"{figure.url}&format=json").json()["count"] == figure.count, figure.url


def test_answers_to_the_former_sample_items_stay_readable_until_they_are_cleared(records):
    paper = paper_draft(code="paper-outsourcing-sheet", texts={"content": "印刷"})
    checklist = paper.checklists.get(layout_code="checklist-outsourcing-partner")
    layout = sheets.layout_for(sheets.get(CHECKLIST), checklist, today=date(2026, 4, 1))
    ChecklistAnswer(checklist=checklist, item="i1", answer="yes", note="全員").save_as(SYSTEM, action="edit_checklist")

    def items():
        return [row["item"] for row in checklist_context(checklist_values(checklist), layout.as_mapping())["rows"]]

    assert items()[9:] == ["実地の監査、調査に応じる", "（旧項目）従事者から誓約書を取っている"]
    assert ChecklistForm(checklist=checklist, layout=layout)["note_i1"].initial == "全員"
    edit_checklist(checklist, layout=layout, answers={"i1": Answer()}, lock=0, actor=SYSTEM)
    assert len(items()) == 10
