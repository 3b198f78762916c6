"""すべての一覧: none asks more of the database for a page of many rows than for a page of one."""

import re
from pathlib import Path

import pytest
from django.conf import settings
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from councils.minutes.services.minutes import publish_minutes
from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import access_changes
from nerima_core.organization.models import AccessChangeKind, Role
from nerima_core.organization.permissions import PUBLIC_PAGES, RULES
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.reports.models import VisitFinding
from oversight.audits.models import TrailCheck
from registry.activities.models import CollectingForm
from registry.records.contracts.services.partners import create_partner
from registry.records.sheets.kinds import PROVISION
from tests.audits.factories import found as finding
from tests.audits.factories import planned, trained
from tests.complaints.factories import complaint
from tests.councils.sittings import sitting
from tests.disclosures.factories import received
from tests.organization.factories import DepartmentFactory, person
from tests.public.test_minutes import settled
from tests.records.factories import carry_on, submitted
from tests.registry.factories import registered_activity
from tests.reports.factories import carried, matter
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
MOST = 7
OVER = {"audit_list": 9}  # each box of the list asks what it can offer; may only go down
SHOWN = 2
HERE = {
    "access_change_list": Role.AUDITOR,
    "audit_list": Role.OFFICE,
    "carried_over_list": Role.OFFICE,
    "collecting_form_list": Role.OFFICE,
    "complaint_list": Role.OFFICE,
    "finding_list": Role.OFFICE,
    "look_list": Role.AUDITOR,
    "matter_list": Role.OFFICE,
    "partner_list": Role.OFFICE,
    "provision_list": Role.OFFICE,
    "public_minutes_list": Role.OFFICE,
    "role_list": Role.AUDITOR,
    "trail_check_list": Role.AUDITOR,
    "training_list": Role.OFFICE,
    "visit_finding_list": Role.OFFICE,
}
# Where the others are walked, with what it takes to fill them.
ELSEWHERE = {
    "tests/assessments/test_pages.py": {"assessed_work_list"},
    "tests/administration/test_layout_pages.py": {"layout_list"},
    "tests/audits/test_change_search.py": {"change_list"},
    "tests/audits/test_rotation.py": {"rotation_list"},
    "tests/councils/test_lists.py": {"amendment_list", "followup_list", "meeting_list", "member_list"},
    "tests/councils/test_precedents.py": {"precedent_list"},
    "tests/disclosures/test_deciding_pages.py": {"referral_list"},
    "tests/disclosures/test_request_list.py": {"request_list"},
    "tests/dispatches/test_register.py": {"dispatch_list"},
    "tests/disposal/test_disposal.py": {"disposal_list"},
    "tests/exchange/test_import_register.py": {"import_list"},
    "tests/home/test_statements.py": {
        "activity_list", "linkage_list", "out_of_purpose_list", "outsourcing_list", "personal_file_list",
        "proposal_list",
    },
    "tests/incidents/test_incident_list.py": {"incident_list"},
    "tests/incidents/test_spread_pages.py": {"spread_answer_list", "spread_list"},
    "tests/registry/test_consistency.py": {"misfit_list"},
    "tests/safeguards/test_board.py": {
        "designation_list", "log_period_list", "log_review_list", "remedy_list", "self_check_list", "trainee_list",
    },
    "tests/notices/test_job_pages.py": {"job_list"},
    "tests/notices/test_notices.py": {"notice_list"},
    "tests/organization/test_organization_pages.py": {"department_list", "people_list"},
    "tests/public/test_annual_reports.py": {"public_report_list"},
    "tests/records/test_inspections.py": {"inspection_list"},
    "tests/records/test_migrated_records.py": {"incomplete_record_list"},
    "tests/records/test_supervision.py": {"supervision_list"},
    "tests/records/test_survey_pages.py": {"survey_list", "survey_row_list", "survey_sheet_list"},
}  # fmt: skip
# These stand on one page whatever there are.
NOT_PAGED = {"closed_day_list", "criterion_list", "entry_update_list", "master_list"}


def one_more(office, number):
    """A row for each list walked here."""
    department = DepartmentFactory(name=f"第{number}課")
    finding(department)
    today = timezone.localdate()
    planned(department, fiscal_year=fiscal_year.of(today), planned_on=today)  # the list begins with this year's
    trained(department)
    VisitFinding(matter=matter(), department=department, text="指摘").save_as(SYSTEM, action="add_visit_finding")
    complaint(department=department)
    CollectingForm(version=registered_activity(department), name="申請書").save_as(
        SYSTEM, action="edit_collecting_forms"
    )
    carried(2010 + number, requests=number)
    access_changes.record(AccessChangeKind.PASSWORD, person(Role.CLERK, department), actor=SYSTEM, reason="失念")
    check = TrailCheck(begun_at=timezone.now(), ended_at=timezone.now(), is_full=True, links=number, fault_count=1)
    check.save_as(SYSTEM, action="check_trail")
    create_partner(values={"name": f"{number}社"}, actor=SYSTEM)
    carry_on(submitted(PROVISION), "reported")
    publish_minutes(settled(sitting()), actor=SYSTEM)
    office.get(received().get_absolute_url())  # is written down as a look


@pytest.mark.quick
def test_a_page_of_many_rows_asks_as_much_as_a_page_of_one():
    seed_layouts(SYSTEM)
    office = Visitor(person(Role.OFFICE))
    for number in range(SHOWN):
        one_more(office, number)
    visitors, found = {Role.OFFICE: office, Role.AUDITOR: Visitor(person(Role.AUDITOR))}, {}
    for name, role in HERE.items():
        url = f"{reverse(name)}?as_of=R4.6.1"  # while the provisions hold
        visitors[role].get(url)  # a first look may ask what later ones know
        for size in (1, SHOWN):
            with rows_a_page(size), CaptureQueriesContext(connection) as statements:
                rows = len(re.findall("<tr|<li", visitors[role].get(url).content.decode()))
            found[name, size] = (rows, len(statements))
    for name in HERE:
        (few, asked_for_few), (many, asked_for_many) = found[name, 1], found[name, SHOWN]
        assert few < many, name
        assert asked_for_few == asked_for_many <= OVER.get(name, MOST), name


def test_every_list_is_walked():
    lists = {page for page in [*RULES, *PUBLIC_PAGES] if page.endswith("_list")} - {"save_list", "remove_saved_list"}
    assert lists == NOT_PAGED | set(HERE).union(*ELSEWHERE.values())
    for module, names in ELSEWHERE.items():
        text = (Path(settings.BASE_DIR) / module).read_text(encoding="utf-8")
        assert re.search("statements|num_queries|CaptureQueries", text)
        assert [name for name in names if name not in text and name not in _by_kind(text)] == []


def _by_kind(text):
    """The lists of the records, where a test walks all of their kinds."""
    return {"linkage_list", "out_of_purpose_list", "outsourcing_list"} if "kind.list_page" in text else set()
