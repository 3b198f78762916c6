"""Records a course's attendance against the roster, for both an import and a department's checkbox form."""

from datetime import date
from uuid import UUID

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.web.linked_counts import day_within
from oversight.safeguards.models import Course, CourseAttendance, Designation, Duty
from oversight.safeguards.models.roster import number_key
from oversight.safeguards.services.rows import require_open


class AttendanceBatch:
    """A batch of attendance records for one course, collected with `add` and written by `save`."""

    def __init__(
        self, course: Course, token: UUID, actor: Actor, action: str, today: date, *, locking: bool = True
    ) -> None:
        rules.require_action(actor, action)
        self.course = (Course.objects.select_for_update() if locking else Course.objects).get(pk=course.pk)
        if self.course.is_removed:
            raise DomainError(f"「{course}」は、取り消されています。")
        require_open(self.course.plan, Duty.TRAINING)
        self.token, self.actor, self.action, self.today = token, actor, action, today
        self.year = self.course.plan.fiscal_year
        # Include people who have left or will join later, because an attendance counts for the whole year.
        roster = Designation.objects.lasting(fiscal_year.first_day(self.year)).exclude(department=None)
        day = day_within(self.year, today)
        self.people: dict[str, list[Designation]] = {}
        for row in sorted(rules.permitted(roster, actor, action), key=lambda one: (one.valid_to or date.max) <= day):
            self.people.setdefault(number_key(row.number), []).append(row)
        stored = CourseAttendance.objects.standing().filter(course=self.course)
        self.entered = set(stored.values_list("number", flat=True))
        self.rows: list[CourseAttendance] = []

    def add(self, person: Designation, day: date, is_excused: bool) -> None:
        """Queue the person's attendance for saving, unless it is already recorded.

        Raises ValueError if `day` is before the course's fiscal year or in the future.
        """
        if not fiscal_year.first_day(self.year) <= day <= self.today:
            raise ValueError(
                f"{format_date(day)}は、{self.course.plan.year_label}の初日から本日までの日にしてください。"
            )
        if person.number in self.entered:
            return
        self.entered.add(person.number)
        row = CourseAttendance(course=self.course, number=person.number, department_id=person.department_id or 0)
        row.attended_on, row.is_excused, row.token = day, is_excused, self.token
        self.rows.append(row)

    def save(self) -> int:
        """Save the queued attendance records and return their number."""
        bulk.create_all_as(self.rows, self.actor, action=self.action)
        return len(self.rows)
