"""A department with its rows, and everybody who may try something on them: for `tests.wards.shared`."""

from collections.abc import Callable
from typing import Any

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.client import Client
from tests.organization.factories import DepartmentFactory, UserFactory, person
from tests.records.cast import NOBODY, OTHERS, OWN
from tests.seeds import seed_layouts


class SmallWard:
    """`people` by the names of tests.records.cast; `versions` by state, one in each of `states`, from `make`."""

    def __init__(
        self, make: Callable[[str, Department], Any] | None = None, *states: str, with_layouts: bool = False
    ) -> None:
        if with_layouts:
            seed_layouts(SYSTEM)
        self.department = DepartmentFactory(name="学校教育支援センター")
        elsewhere = DepartmentFactory(name="別の課")
        self.people = {
            **{who: person(role, self.department) for who, role in OWN.items()},
            **{who: person(role, elsewhere) for who, role in OTHERS.items()},
            NOBODY: UserFactory(),
        }
        self.versions = {state: make(state, self.department) for state in states}

    def client(self, who: str) -> Client:
        """A browser in which that person is signed in."""
        client = Client()
        client.force_login(self.people[who])
        return client
