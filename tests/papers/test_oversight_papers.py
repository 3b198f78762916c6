"""What the papers of audits, safeguards, surveys and disposal show of what was entered."""

from dataclasses import replace
from datetime import date
from uuid import uuid4

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports.models import VisitFinding
from oversight.audits.models import AuditPaper
from oversight.audits.views.printouts import improvement_fragment, result_fragment
from oversight.safeguards.board import papers
from oversight.safeguards.board.rows import read_board
from oversight.safeguards.models import Designation, SelfCheckItem
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, ItemStatus
from registry.records.models import SupervisionEntry
from registry.records.models.supervision import REPORT, UNMET
from registry.records.sheets.kinds import OUTSOURCING
from tests.audits import factories as audits
from tests.organization.factories import person
from tests.papers.declarations import Fields, Variant, sheet_of
from tests.papers.markers import check
from tests.papers.rows import stored
from tests.public.factories import ward
from tests.records import survey_factories as surveys
from tests.records.factories import migrated, section, the_record
from tests.reports.factories import matter
from tests.safeguards import factories as safeguards
from tests.seeds import seed_layouts
from tests.wards import shared

DAY = date(2024, 6, 3)
YEAR_END = date(2025, 3, 31)


def build():
    seed_layouts(SYSTEM)
    ward()
    person(Role.OFFICE)
    department = section("収納課")
    item = audits.AuditItemFactory()
    finding = stored(audits.reported(audits.found(department)), item=item)
    audit = stored(finding.audit, kind="mutual")
    return {
        "department": department,
        "item": item,
        "finding": finding,
        "audit": audit,
        "auditor": stored(audit.auditors.get(), department=section("総務課")),
        "answer": stored(audit.answers.get(item=item), file=finding.proof),
        "paper": stored(AuditPaper(fiscal_year=2024, paper_day=DAY, title="見本", token=uuid4())),
    }


_rows, rows = shared(build)


def with_survey(rows):
    sheet, row, _ = surveys.survey_of_one()
    return {"sheet": sheet, "row": row}


def with_disposal(rows):
    disposal = Disposal(fiscal_year=2024, status=DisposalStatus.DECIDED, drawn_up_on=DAY, due_on=DAY, decided_on=DAY)
    disposal.token = uuid4()
    disposal.department = rows["department"]
    disposal.save_as(SYSTEM, action="decide_disposal", reason="試験のため")
    item = DisposalItem(disposal=disposal, kind="proposal", document=1, department=rows["department"], finished_on=DAY)
    return {"disposal": disposal, "item": stored(item, years=5, status=ItemStatus.DISPOSED, files=1)}


def with_safeguards(rows):
    department = rows["department"]
    april = date(2024, 4, 1)
    stored(SelfCheckItem(text="見本の点検項目", position=1))
    plan = safeguards.plan(DAY)
    designation = Designation(kind="handler", department=department, work_name="見本の事務", number="1", name="見本")
    designation.token = uuid4()
    system = safeguards.system(department, valid_from=april)
    sheet = safeguards.answered(plan, department, unmet=1, on=DAY)
    contract = the_record(migrated(OUTSOURCING, department=department)).outsourcing
    visit = matter(DAY, DAY)
    return rows | {
        "designation": stored(designation, valid_from=april),
        "course": safeguards.course(plan, due_on=DAY),
        "review": safeguards.review(system, date(2024, 4, 20), reviewed_on=DAY),
        "self_check": sheet,
        "unmet": stored(sheet.answers.get(reply="unmet"), status="reported", improvement="見本", improved_on=DAY),
        "inspection": stored(SupervisionEntry(outsourcing=contract, kind=REPORT, on=DAY, text="見本", token=uuid4())),
        "visit_finding": stored(
            VisitFinding(matter=visit, department=department, text="見本", due_on=DAY),
            improved_on=DAY,
            improvement="見本",
            token=uuid4(),
        ),
        "board": read_board(2024, YEAR_END),
    }


OFFICE = "it passes between the office and the 課 while the paper is prepared"
OWNER = "it says on whose paper the row stands"
AUDIT = Fields(
    shown="name held_on kind with_security remarks status",
    says={"fiscal_year": "令和6年度"},
    left_out={"it belongs to the plan": "planned_on drop_reason", "`name` words it": "department"},
)
FINDING = Fields(
    shown="item text due_on status improvement improved_on proof",
    left_out={OFFICE: "return_reason withdraw_reason"},
    steers={OWNER: "audit"},
)
RESULT = {
    # A method that the auditor's 課 contradicts is not printed (tests/audits/test_own_audit.py).
    "audit": replace(AUDIT, values={"kind": ["audit_unit"]}),
    "auditor": Fields(shown="name", left_out={"`name` words it": "auditee user department"}),
    "answer": Fields(shown="item reply evidence file"),
    "finding": FINDING.but(
        left_out={"the 改善報告 has it": "improvement improved_on"},
        steers={"the 改善報告 names it; here the answer has the same file": "proof"},
    ),
}
IMPROVEMENT = {
    "audit": AUDIT.but(
        left_out={"the 監査結果 has it": "kind with_security remarks"},
        steers={"a finding counts once the result is settled": "status"},
    ),
    "finding": FINDING,
}
AUDIT_PAPER = Fields(
    shown="status paper_day title issuer overview results",
    left_out={"the texts were drafted from it": "fiscal_year", "it records the issue": "issued_on file drop_reason"},
    values={"status": ["issued"]},
)
SURVEY = {
    "sheet": Fields(
        shown="department submitted_on",
        says={"survey": "令和4年度"},
        left_out={OFFICE: "status return_reason reminded_on"},
    ),
    "row": Fields(
        shown="activity_number activity_name counterpart grounds by_consent in_scope persons times ended_on note "
        "jump_reason",
        left_out={"the 記録票 has it": "starts_on"},
        steers={"it chooses the table": "survey use provision"},
    ),
}
DISPOSAL = {
    "disposal": Fields(
        shown="decided_on",
        says={"fiscal_year": "令和6年度"},
        left_out={OFFICE: "drawn_up_on due_on"},
        steers={"only a decided list has this record": "status", "it drew up the list": "department"},
    ),
    "item": Fields(
        shown="number title department finished_on years texts files destroyed_files kept_files remains",
        says={"kind": "案件"},
        left_out={OFFICE: "confirmed_on", "it is about a document that is kept longer": "again_in reason"},
        steers={"only what was destroyed is listed": "status document"},
        values={"destroyed_files": [{"資料の添付": 1}]},
    ),
}
DESIGNATION = Fields(
    shown="department work_name number name post valid_from",
    left_out={"`work_name` words it": "work"},
    steers={"only the handlers of the day are listed": "kind valid_to continues"},
)
EVIDENCE = {
    "designation": DESIGNATION.but(left_out={"the 指定書 has it": "number post valid_from"}),
    "course": Fields(shown="title audience due_on", steers={OWNER: "plan"}),
    "review": Fields(
        shown="system first_day last_day reviewed_on reviewer method anomalies action_taken dismissal_reason",
        steers={"the paper then says so, in place of `dismissal_reason`": "incident"},
    ),
    "self_check": Fields(
        shown="department status submitted_on approver", left_out={OFFICE: "return_reason"}, steers={OWNER: "plan"}
    ),
    "unmet": Fields(
        shown="text reply measure due_on status improvement improved_on",
        left_out={OFFICE: "return_reason proof", "`text` keeps its words": "item"},
    ),
    "inspection": Fields(
        shown="on by_whom text checks replaces_visit is_struck",
        says={"kind": "書面報告", "outsourcing": "見本印刷株式会社"},
        left_out={"only other kinds of entries have it": "linkage count"},
        steers={"it says which of the contract's companies is named": "contract_version"},
        values={"checks": [[{"item": "見本の項目", "result": UNMET, "note": ""}]]},
    ),
    "finding": FINDING.but(left_out={"the 改善報告 has it": "item proof"}),
    "visit_finding": Fields(shown="department text due_on improvement improved_on", steers={OWNER: "matter"}),
}
TABLES = "template:audits/_sheet_tables.html"
VARIANTS = [
    Variant("audit result", TABLES, lambda rows: result_fragment(rows["audit"]), RESULT),
    Variant("improvement", TABLES, lambda rows: improvement_fragment(rows["finding"]), IMPROVEMENT),
    Variant(
        "audit paper", "layout:audit-paper kind:audit-paper", sheet_of("audit-paper", "paper"), {"paper": AUDIT_PAPER}
    ),
    Variant("survey", "layout:survey-sheet", sheet_of("survey-sheet", "sheet"), SURVEY, with_survey),
    Variant("disposal", "layout:disposal", sheet_of("disposal", "disposal"), DISPOSAL, with_disposal),
    Variant(
        "designation",
        TABLES,
        lambda rows: "".join(papers.designation_fragments(rows["board"].scope)),
        {"designation": DESIGNATION},
        with_safeguards,
    ),
    Variant(
        "evidence of the safeguards",
        TABLES,
        lambda rows: papers.evidence_fragment(rows["board"], rows["board"].scope),
        EVIDENCE,
        with_safeguards,
    ),
]
NO_FIELDS = {"template:audits/_sheet_evidence.html": "it prints each changed column of any table from the audit trail"}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
