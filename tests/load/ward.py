"""負荷試験の区: the demo ward with further rows, as the bench makes them, and somebody to sign in for each person."""

from itertools import cycle
from pathlib import Path

from django.contrib.auth.hashers import make_password

from bench import redaction, rows
from history import bulk
from history.writing import SYSTEM
from organization.models import Assignment, Role, User
from tests.load import PASSWORD, username

ROWS = 500  # businesses, and files with a linkage, a use and an outsourcing each
# Of twenty people; so whoever starts twenty has every role.
ROLES = [
    *[Role.OFFICE, Role.IT, Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN],
    *[Role.CLERK] * 12,
    *[Role.HEAD] * 3,
]


def fill(people: int, paper: str) -> None:
    """Everything into an empty database with all tables; production refuses the demo ward's own users."""
    rows.load()
    rows.add(ROWS)
    for user in User.objects.all():
        user.set_unusable_password()
        user.save(update_fields=["password"])
    _add_people(people)
    Path(paper).write_bytes(redaction.document(redaction.PAGES))


def _add_people(count: int) -> None:
    """They share the departments in which the demo ward has their role, and one hash, which takes a while to make."""
    places = {
        role: cycle(Assignment.objects.filter(role=role).values_list("department_id", flat=True)) for role in set(ROLES)
    }
    password = make_password(PASSWORD)
    people = [User(username=username(number), name=f"職員{number}", password=password) for number in range(count)]
    bulk.create_all_as(people, SYSTEM, action="edit_organization")
    charges = [
        Assignment(user=user, role=role, department_id=next(places[role]))
        for user, role in zip(people, cycle(ROLES), strict=False)
    ]
    bulk.create_all_as(charges, SYSTEM, action="edit_organization")
