"""見本の区の評価: the ward's policy, and the reviews that its yearly report prints, from fixtures/demo/."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import UUID, uuid5

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.demo import read_fixture, write
from nerima_core.organization.models import Department
from oversight.assessments.models import (
    AssessedWork,
    Assessment,
    AssessmentPolicy,
    AssessmentStatus,
    WorkDepartment,
)
from registry.records.demo.demo import DemoWard

_TOKENS = UUID("5b6c2f0e-6a44-4a55-9d0b-0b7d2f1c8e21")


def load_assessments(ward: DemoWard) -> None:
    """評価 of a ward that has a file of them; what the source does not say stays empty."""
    rules.require_action(SYSTEM, "load_demo")
    data = read_fixture(f"{ward.key}-assessments")
    if not data:
        return
    for item in data["policies"]:
        write(AssessmentPolicy(**item | {"valid_from": _day(item["valid_from"])}))
    departments = {department.name: department for department in ward.departments.values()}
    for item in data["reviews"]:
        _load(item, departments, f"出典：{data['sources'][item['source']]}　{item['table']}")


def _load(item: Mapping[str, Any], departments: Mapping[str, Department], note: str) -> None:
    work = write(AssessedWork(name=item["name"], token=uuid5(_TOKENS, item["name"]), source_note=note))
    for place, name in enumerate(item["departments"]):
        write(WorkDepartment(work=work, department=departments.get(name), name=name, position=place))
    write(
        Assessment(
            work=work,
            status=AssessmentStatus.DONE,
            occasion=item["occasion"],
            level=item["level"],
            reviewed_on=_day(item["reviewed_on"]),
            review_body=item["review_body"],
            printed_name=item["name"],
            printed_departments="／".join(item["departments"]),
            is_taken_over=True,
            source_note=note,
        )
    )


def _day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None
