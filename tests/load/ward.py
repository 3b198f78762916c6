"""負荷試験の区: the demo ward with further rows, as the bench makes them, and somebody to sign in for each person."""

from itertools import cycle
from pathlib import Path

from django.contrib.auth.hashers import make_password
from django.core.management import call_command
from django.utils import timezone

from disclosures.models import DisclosureRequest, ExecutionPolicy
from nerima_core.history import bulk
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_privacy.bench import redaction, rows
from nerima_privacy.bench.database import settle
from registry.activities.models import Activity, ActivityVersion
from registry.records.models import Proposal
from tests.disclosures.factories import received, reference
from tests.disclosures.steps import answered, asked
from tests.load import PAPER, PASSWORD, REQUESTS, username

# Only an office's first letter asks for these.
OFFER = {"first_day": 1, "last_day": 30, "opens": "9時", "closes": "17時", "preparation_days": 3, "postage": 110}
SECTIONS = 60  # 課 with clerks
# Of twenty people; so whoever starts twenty has every role.
ROLES = [
    *[Role.OFFICE, Role.IT, Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN],
    *[Role.CLERK] * 12,
    *[Role.HEAD] * 3,
]


def fill(people: int, records: int, requests: int, folder: str) -> None:
    """Everything into an empty database with all tables; production refuses the demo ward's own users."""
    rows.load()
    sections = _add_sections()
    _add_rows(records, sections)
    for user in User.objects.all():
        user.set_unusable_password()
        user.save(update_fields=["password"])
    _add_people(people, sections)
    Path(folder, PAPER).write_bytes(redaction.document(redaction.PAGES))
    reference(ExecutionPolicy, **OFFER)
    Path(folder, REQUESTS).write_text("\n".join(_request().get_absolute_url() for _ in range(requests)))
    # A ward that has grown over years has both by the morning.
    call_command("index_changes", verbosity=0)
    settle()


def require_decisions(folder: str) -> None:
    """The people press what the desk offers, and cannot know that it was a decision."""
    desks = Path(folder, REQUESTS).read_text().split()
    if not any(one.get_absolute_url() in desks for one in DisclosureRequest.objects.exclude(outcomes=None)):
        raise SystemExit("決定された開示請求がありません。")


def _request() -> DisclosureRequest:
    """One that its department has answered, so that the desk offers the decision."""
    today = timezone.localdate()
    case = received(today, person={"name": "見本　あきら"})
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=today, due_on=today)
    answered(referral, on=today)
    return case


def _add_sections() -> list[int]:
    """Add 課 beside those in which the demo ward has clerks, and return the primary keys of all `SECTIONS`."""
    staffed = list(Department.objects.filter(assignments__role=Role.CLERK).order_by("pk").distinct())
    first = staffed[0]
    added = [
        Department(kind=first.kind, parent=first.parent, name=f"見本第{number}課", head_title=f"見本第{number}課長")
        for number in range(len(staffed), SECTIONS)
    ]
    bulk.create_all_as(added, SYSTEM, action="edit_organization")
    return [section.pk for section in (*staffed, *added)]


def _add_rows(count: int, sections: list[int]) -> None:
    """Add the bench's rows, and deal each activity with the proposal of its records to one of the 課."""
    last_activity, last_proposal = (model.objects.latest("pk").pk for model in (Activity, Proposal))
    rows.add(count)
    versions = list(ActivityVersion.objects.filter(activity__gt=last_activity))
    proposals = list(Proposal.objects.filter(pk__gt=last_proposal).order_by("pk"))
    owners = dict(zip(sorted({version.activity_id for version in versions}), cycle(sections), strict=False))
    for version in versions:
        version.department_id = owners[version.activity_id]
    for proposal, owner in zip(proposals, owners.values(), strict=True):
        proposal.department_id = owner
    for dealt in (versions, proposals):
        bulk.save_all_as(dealt, SYSTEM, action=rows.ACTION)


def _add_people(count: int, sections: list[int]) -> None:
    """Add the people, with one password hash, which takes a while to make.

    Clerks and heads are spread over `sections`. The others join a department in which the demo ward has their role.
    """
    places = {
        role: cycle(Assignment.objects.filter(role=role).values_list("department_id", flat=True)) for role in set(ROLES)
    }
    places |= {role: cycle(sections) for role in (Role.CLERK, Role.HEAD)}
    password = make_password(PASSWORD)
    people = [User(username=username(number), name=f"職員{number}", password=password) for number in range(count)]
    bulk.create_all_as(people, SYSTEM, action="edit_organization")
    charges = [
        Assignment(user=user, role=role, department_id=next(places[role]))
        for user, role in zip(people, cycle(ROLES), strict=False)
    ]
    bulk.create_all_as(charges, SYSTEM, action="edit_organization")
