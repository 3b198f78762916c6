"""The small ward in which the machine walks: its people, its clock, its dice, and what it has at the start."""

from datetime import date, datetime, time, timedelta
from random import Random

from django.utils import timezone

from nerima_core.common.fields import parse_date_input
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.contracts.services.partners import create_partner
from tests.councils.factories import AppointmentFactory, TermFactory, internal_meeting
from tests.file_register import factories as files
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import ensure_criteria
from tests.records.machine.owners import follow_the_organization
from tests.records.machine.rows import Rows
from tests.registry.custom_fields.factories import custom_field
from tests.registry.factories import VALUES, registered_activity

# Shortly before a fiscal year ends. The first walks into the Act; the second has a meeting that is still asked.
BEFORE_THE_ACT, UNDER_THE_ACT = date(2023, 2, 20), date(2026, 3, 2)
PARTNERS = ["見本印刷株式会社", "見本運送株式会社", "見本協議会"]
MIRRORED = ("name", "purpose")
OPENS = time(9)
TODAY = 0  # as a wish for `Ward.day`


def written(day):
    """As a sheet has it."""
    return parse_date_input(format_date(day) if day else "")


class Ward:
    def __init__(self, first_day):
        self.random, self.wishes, self.first_day = Random(0), [], first_day
        self.set_clock(first_day, OPENS)

    def found(self):
        """Three departments of two 実施機関 with an activity each, two files, three partners, and the bodies."""
        first = DepartmentFactory(name="収納課")
        second = DepartmentFactory(name="税務課", parent=first.parent)
        self.departments = [first, second, DepartmentFactory(name="学務課", parent__name="教育振興部")]
        self.staff = {
            (role, one.pk): person(role, one, f"{one.name} {role.value}")
            for one in self.departments
            for role in (Role.CLERK, Role.HEAD)
        }
        elsewhere = DepartmentFactory(name="情報公開課", parent=first.parent)
        self.office, self.secretary = (person(role, elsewhere, role.value) for role in (Role.OFFICE, Role.SECRETARIAT))
        self.people = [
            person(Role.ADMIN, elsewhere, Role.ADMIN.value),
            *self.staff.values(),
            self.office,
            self.secretary,
        ]

        registers = ("activity", "file")
        self.custom_names = {
            (register, name): custom_field(register, f"{name}の写し", is_public=True).name
            for register in registers
            for name in MIRRORED
        }
        since = self.today - timedelta(days=400)
        for number, department in enumerate(self.departments, start=1):
            values = self.mirrored(
                "activity", VALUES | {"name": f"業務{number}", "number_as_printed": f"1303-0{number}"}
            )
            values["responsible"] = department.head_title
            activity = registered_activity(department, since, **values).activity
            if number < 3:
                names = {"name": f"ファイル{number}", "section_name": department.full_name, "recipients": PARTNERS[2]}
                file = files.registered_file(
                    department, since, activities=[activity], **self.mirrored("file", files.VALUES | names)
                )
                files.counted(file, "2,000人", since)
                if number == 1 and self.first_day == UNDER_THE_ACT:
                    files.published(file, since)
        for name in PARTNERS:
            create_partner(values={"name": name}, actor=SYSTEM)
        ensure_criteria()
        self.term = TermFactory(body=internal_meeting()) if self.first_day == UNDER_THE_ACT else TermFactory()
        for _ in range(3):
            AppointmentFactory(term=self.term)
        self.look()

    def mirrored(self, register, values):
        """Add the same words in a custom field, which every later step must then treat as it treats the column."""
        return values | {self.custom_names[register, name]: values[name] for name in MIRRORED if name in values}

    def look(self):
        self.rows = Rows()
        follow_the_organization(self)

    def set_clock(self, day, at):
        self.now = datetime.combine(day, at, timezone.get_default_timezone())

    @property
    def today(self):
        return self.now.date()

    def clerk(self, department):
        return self.staff[Role.CLERK, department]

    def head(self, department):
        return self.staff[Role.HEAD, department]

    def one_of(self, *choices):
        wished = (one for wish in self.wishes for one in choices if type(one) is type(wish) and one == wish)
        return next(wished, self.random.choice(choices))

    def chance(self, share):
        return self.random.random() < share

    def day(self, *days):
        """So many days from today; by default some day near it, often today."""
        return self.today + timedelta(days=self.one_of(*days or (-40, -7, -1, 0, 0, 0, 1, 1, 7, 40)))

    def word(self, stem):
        return f"{stem}{self.random.randrange(10_000)}"
