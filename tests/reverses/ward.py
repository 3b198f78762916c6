"""The rows that all pairs share."""

from datetime import date
from types import SimpleNamespace

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.public.fields import ACTIVITY_CHOICES
from nerima_privacy.public.models import PublicPolicy
from registry.records.importing.activity_lookup import ActivityReference
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts

DAY = date(2026, 3, 2)  # for `start(on=…)`; every further day has all views read anew
# Whose tasks are compared. A list is read by the first of them who may open it.
WATCHERS = ["office", "clerk", "head", "other_clerk", "secretary", "auditor", "admin"]


def build_ward():
    """Two 課 and the office, a person for each role, the layouts, and a policy that publishes all that can be."""
    department = DepartmentFactory(name="収納課")
    other, office = (DepartmentFactory(name=name, parent=department.parent) for name in ("税務課", "情報公開課"))
    posts = {
        "clerk": (Role.CLERK, department),
        "head": (Role.HEAD, department),
        "other_clerk": (Role.CLERK, other),
        "other_head": (Role.HEAD, other),
        "office": (Role.OFFICE, office),
        "secretary": (Role.SECRETARIAT, office),
        "it": (Role.IT, office),
        "auditor": (Role.AUDITOR, office),
        "admin": (Role.ADMIN, office),
    }
    people = {name: person(role, unit, f"見本 {name}") for name, (role, unit) in posts.items()}
    seed_layouts(SYSTEM)
    policy = PublicPolicy(basis="見本の要綱", activity_fields=list(dict(ACTIVITY_CHOICES)), publishes_reports=True)
    policy.save_as(SYSTEM, action="load_demo")
    end_transaction()
    return SimpleNamespace(department=department, other_department=other, office_department=office, **people)


def business_of(version):
    """As a migrated record names it."""
    return ActivityReference(version.activity_id, version.name, version.activity.number or "")
