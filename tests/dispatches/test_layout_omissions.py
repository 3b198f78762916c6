"""Writer and approver learn of each entered text that an edited layout leaves out."""

import json
from datetime import timedelta

import pytest
from django.urls import reverse

from councils.minutes import sheets as minutes_sheet
from disclosures.models import LetterKind
from incidents.models import StatementKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.layout_omissions import left_out
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from nerima_privacy.reports.models import AnnualReport
from tests.audits import test_audit_papers as audit_papers
from tests.audits.factories import AuditItemFactory, planned
from tests.audits.factories import settled as settled_audit
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import sitting
from tests.disclosures import letters
from tests.disclosures.factories import SUBJECT, received
from tests.disclosures.test_case_page import office
from tests.dispatches.desk import TODAY, browser, submitted
from tests.incidents import test_statements as statements
from tests.incidents.pages import boxes
from tests.organization.factories import DepartmentFactory, person
from tests.public.test_minutes import settled
from tests.wards import shared

pytestmark = pytest.mark.django_db
WARNING = "が書類に記載されません"
REMARK = "窓口の記録も調査しました。"
_rows, desk = shared(office)


def edit_layout(code, old, new="別紙のとおり"):
    for layout in SheetLayout.objects.filter(code=code):
        layout.wording = json.loads(json.dumps(layout.wording, ensure_ascii=False).replace(old, new))
        layout.save_as(SYSTEM, action="load_demo")


def test_the_desk_names_the_text_to_writer_and_approver_and_then_asks_for_a_new_draft(desk):
    edit_layout("letter-decision-full", "{remarks}")
    assert WARNING not in desk.clerk.get(desk.case.get_absolute_url()).text
    letter = letters.edited(letters.drafted(letters.decided("full", reason=REMARK).case))
    url = f"{letter.case.get_absolute_url()}?letter={letter.pk}"
    assert f"入力した「{REMARK}」{WARNING}" in desk.clerk.get(url).text
    submitted(letter, desk.people)
    assert f"入力した「{REMARK}」{WARNING}" in desk.head.get(url).text
    edit_layout("letter-decision-full", "別紙のとおり", "{remarks}")
    assert f"入力した「{REMARK}」が、この下書きにありません" in desk.head.get(url).text


def test_a_line_that_drops_out_with_an_empty_placeholder_counts_until_it_is_written_by_hand(desk):
    edit_layout("letter-extension", "{subject}\\n", "{subject}")
    letter = letters.drafted(letters.on_the_way(LetterKind.EXTENSION), LetterKind.EXTENSION)
    assert f"「{SUBJECT}」{WARNING}" in desk.clerk.get(letter.get_absolute_url()).text
    letters.edited(letter, subject=SUBJECT)
    assert WARNING not in desk.clerk.get(letter.get_absolute_url()).text


def test_an_incidents_paper_warns_of_the_title_that_its_layout_has_lost(desk):
    edit_layout("press-release", "{title}")
    notice = statements.complete(statements.drafted(kind=StatementKind.PRESS_RELEASE))
    assert left_out(kinds.get("statement"), notice, {}) == [notice.account_version.title]
    assert WARNING in desk.clerk.get(reverse("complete_statement", args=[notice.incident_id, notice.pk])).text
    assert WARNING in desk.head.get(reverse("approve_dispatch", args=[submitted(notice, desk.people).pk])).text


def test_a_convocation_warns_of_a_day_that_was_typed_with_its_request_for_approval(desk):
    edit_layout("convocation", "{day}までに", "早めに")
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")
    secretary = browser(person(Role.SECRETARIAT, desk.people.department))
    url = reverse("convene_meeting", args=[meeting.pk])
    reply_by = TODAY + timedelta(10)
    response = secretary.post(url, boxes(secretary, url) | {"reply_by": reply_by, "submit_for_approval": "1"})
    assert "書類に記載されない入力があります" in secretary.get(response["Location"]).text
    approval = desk.head.get(reverse("approve_dispatch", args=[Dispatch.objects.latest("pk").pk]))
    for page in (secretary.get(url), approval):
        assert f"「{format_date(reply_by, 'weekday')}」{WARNING}" in page.text


def test_an_audit_paper_warns_of_its_items(desk):
    item = AuditItemFactory()
    settled_audit(planned(DepartmentFactory(name="住宅課")))
    edit_layout("audit-paper", "{items}")
    assert left_out(kinds.get("audit-paper"), audit_papers.drafted(), {}) == [str(item)]


def test_minutes_warn_of_the_officials_who_attended(desk):
    minutes = settled(sitting())
    minutes.ward_side = "見本課長"
    edit_layout("minutes", "{titles}")
    assert left_out(kinds.get("minutes"), minutes, {}) == [minutes_sheet.values(minutes)["ward_side"]]


def test_the_annual_report_warns_of_a_figure_that_has_lost_its_place(desk):
    received()
    edit_layout("annual-report", "{請求者数}")
    assert left_out(kinds.get("annual-report"), AnnualReport.objects.of_year(2024), {}) == ["1人"]
