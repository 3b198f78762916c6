"""Bulk-creates the benchmark data that recurs every year: contract renewals and safeguards (安全管理措置)."""

from collections import defaultdict
from collections.abc import Sequence
from copy import copy
from datetime import timedelta
from itertools import cycle
from uuid import uuid4

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate
from nerima_core.history.bulk import save_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, DepartmentKind, User
from nerima_privacy.bench.data_growth.cases import TEXT
from nerima_privacy.bench.rows import ACTION, written
from oversight.safeguards.models import (
    CheckReply,
    CheckStatus,
    Course,
    CourseAttendance,
    Designation,
    SafeguardPlan,
    SelfCheck,
    SelfCheckAnswer,
    SelfCheckItem,
)
from registry.records.models import OutsourcingVersion, Proposal, RenewalBatch, RenewalLine
from registry.records.models.renewals import BatchStatus, RenewalChoice
from registry.records.states import Route, Status


def ensure_sections(count: int) -> list[Department]:
    """Return `count` current sections (課), creating sample sections if the ward has too few."""
    found = list(Department.objects.filter(kind=DepartmentKind.SECTION, valid_to=None).order_by("pk")[:count])
    names = [f"見本第{number}課" for number in range(len(found), count)]
    return found + written(
        [Department(kind=DepartmentKind.SECTION, name=name, parent=found[0].parent) for name in names]
    )


def prepare_contracts(count: int, this_year: int) -> list[OutsourcingVersion]:
    """Return up to `count` outsourcings that have a single version, and save April 1 of `this_year` as their start.

    The later start leaves room for versions of earlier years.
    """
    april = fiscal_year.first_day(this_year)
    single = OutsourcingVersion.objects.as_of(april).filter(replaces=None, replaced_by=None)
    versions = list(single.select_related("proposal").order_by("pk")[:count])
    for version in versions:
        version.valid_from = april
    save_all_as(versions, SYSTEM, action=ACTION)
    return versions


def add_renewals(present: Sequence[OutsourcingVersion], year: int) -> None:
    """Add benchmark data: for each contract, a version for the past fiscal `year` and the renewal that ended it.

    The yearly renewal (年度更新) is stored as approved. Call this for the oldest year first.
    """
    by_department: dict[int, list[OutsourcingVersion]] = defaultdict(list)
    for version in present:
        by_department[version.proposal.department_id].append(version)
    last_day = fiscal_year.last_day(year)
    writer = User.objects.earliest("pk")
    for department, versions in by_department.items():
        proposal = Proposal(
            title=TEXT,
            department_id=department,
            status=Status.NOTIFIED,
            form_date=fiscal_year.first_day(year),
            token=uuid4(),
        )
        batch = RenewalBatch(
            department_id=department,
            fiscal_year=year + 1,
            status=BatchStatus.APPROVED,
            written_by=writer,
            approved_on=last_day,
        )
        written([proposal])
        written([batch])
        past = written(
            [_version_of_year(version, proposal, position, year) for position, version in enumerate(versions, 1)]
        )
        written(
            [RenewalLine(batch=batch, record=record, last_day=last_day, choice=RenewalChoice.RENEW) for record in past]
        )
        for version, record in zip(versions, past, strict=True):
            version.replaces = record
    save_all_as(present, SYSTEM, action=ACTION)


def _version_of_year(present: OutsourcingVersion, proposal: Proposal, position: int, year: int) -> OutsourcingVersion:
    version = copy(present)
    version.pk = None
    version.proposal = proposal
    version.position = position
    version.status = Status.NOTIFIED
    version.route = Route.NOTIFICATION
    version.valid_from = fiscal_year.first_day(year)
    version.valid_to = fiscal_year.first_day(year + 1)
    version.contract_from = PartialDate.of(fiscal_year.first_day(year))
    version.contract_to = PartialDate.of(fiscal_year.last_day(year))
    return version


def add_safeguards(departments: Sequence[Department], trainees: int, year: int) -> None:
    """Add a closed year of safeguards in which every department submitted its self-check and all trainees attended."""
    april = fiscal_year.first_day(year)
    next_april = fiscal_year.first_day(year + 1)
    day = april + timedelta(days=200)
    plan = SafeguardPlan(fiscal_year=year, training=True, self_check=True, self_check_due_on=day, closed_on=next_april)
    written([plan])

    sheets = [
        SelfCheck(plan=plan, department=section, status=CheckStatus.SUBMITTED, submitted_on=day)
        for section in departments
    ]
    written(sheets)
    items = list(SelfCheckItem.objects.all())
    written(
        [
            SelfCheckAnswer(sheet=sheet, item=item, text=item.text, reply=CheckReply.MET)
            for sheet in sheets
            for item in items
        ]
    )

    (course,) = written([Course(plan=plan, title=TEXT, due_on=day)])
    token = uuid4()
    people = [
        {"number": f"B{number}", "department": section, "token": token}
        for number, section in zip(range(trainees), cycle(departments))
    ]
    written(
        [
            Designation(name="見本Ａ", work_name=TEXT, valid_from=april, valid_to=next_april, **person)
            for person in people
        ]
    )
    written([CourseAttendance(course=course, attended_on=day, **person) for person in people])
