"""Who has what while activities and departments move. The machine renames and merges, so each has one heir."""

from functools import cached_property

from nerima_core.organization import rules
from nerima_core.organization.models import Department, DepartmentKind, OrganizationChange, Role, Succession, User
from registry.records.sheets.kinds import OUT_OF_PURPOSE

OFFICE = "情報公開課"


class OrganizationRows:
    """The tables of the organization, for `Rows`."""

    @cached_property
    def sections(self):
        rows = Department.objects.filter(kind=DepartmentKind.SECTION).exclude(name=OFFICE)
        return list(rows.select_related("parent").order_by("pk"))

    @cached_property
    def reorganizations(self):
        return list(OrganizationChange.objects.order_by("pk"))

    @cached_property
    def successions(self):
        return {one.before_id: one for one in Succession.objects.order_by("on", "pk")}

    def heir(self, department, day=None):
        """Who does its work on `day`; by default in the end."""
        while (tie := self.successions.get(department)) and (day is None or tie.on <= day):
            department = tie.after_id
        return department


def follow_the_organization(ward):
    """The people go on in their department's successor, and forget the roles that they have read."""
    rows = ward.rows
    state = [(pk, tie.after_id, tie.on <= rows.today) for pk, tie in rows.successions.items()]
    if state == getattr(ward, "organization", []):
        return
    ward.organization, ward.first_staff = state, getattr(ward, "first_staff", ward.staff)
    ward.departments, ward.staff = [one for one in rows.sections if one.exists_on(rows.today)], dict(ward.first_staff)
    for pk, tie in rows.successions.items():
        for role in (Role.CLERK, Role.HEAD):
            ward.staff.setdefault((role, tie.after_id), ward.staff[role, pk])
    for user in ward.people:
        user.__dict__ = User.objects.get(pk=user.pk).__dict__


def has_no_staff_yet(row, today):
    """The office may draft for a department that is still to come; nobody can withdraw that before its first day."""
    is_draft = getattr(row, "status", None) == "draft" and hasattr(row, "department")
    return is_draft and (row.department.valid_from or today) > today


def an_activity_is_with_a_department_that_exists(ward, rows):
    sections = {one.pk: one for one in rows.sections}
    for version in (one for one in rows.activities if one.in_force(rows.today)):
        assert sections[version.department_id].exists_on(rows.today), version.pk


def whoever_has_an_activity_can_act_on_all_of_it_that_is_in_force(ward, rows):
    """And nobody who had it before; but a department that never had it keeps what it has filed, or provides."""
    for version in (one for one in rows.activities if one.in_force(rows.today)):
        activity, holder = version.activity_id, version.department_id
        moves = [one for one in rows.transfers if one.activity_id == activity and not one.is_undone]
        givers = {rows.heir(one.source_id, rows.today) for one in moves if one.on <= rows.today} - {holder}
        coming = {rows.heir(one.target_id, rows.today) for one in moves if one.on > rows.today}

        def check(records, named, action, holder=holder, givers=givers):
            due = {one.pk for one in records if one.in_force(rows.today)}
            due &= {one.pk for one in records if rows.heir(named(one), rows.today) in (holder, *givers)}
            for department in (holder, *givers) if due else ():
                asked = type(records[0]).objects.filter(pk__in=due)
                allowed = set(rules.permitted(asked, ward.clerk(department), action).values_list("pk", flat=True))
                assert allowed == (due if department == holder else set()), (action, department, asked.model, due)

        for records in rows.by_kind.values():
            check([one for one in records if one.activity_id == activity], filer, "end_record")
        check(files_of_its_own(rows, activity), lambda file: file.department_id, "revise_personal_file")
        uses = [one for one in rows.by_kind[OUT_OF_PURPOSE] if one.providing_activity_id == activity]
        check([one for one in uses if rows.heir(provider(one), rows.today) not in coming], provider, "withdraw_consent")


def files_of_its_own(rows, activity):
    """The versions of those that began with the activity, and have never served another."""
    start = min(one.valid_from for one in rows.activities if one.activity_id == activity and one.valid_from)
    leads = {one.pk for one in rows.activities if one.activity_id == activity}
    first = [
        one for one in rows.files if not one.replaces_id and (one.filed_with_id in leads or one.valid_from == start)
    ]
    named = {one.pk: {link.activity_id for link in rows.links if link.version_id == one.pk} for one in rows.files}
    courses = [rows.course(one) for one in first]
    return [one for course in courses if all(named[it.pk] == {activity} for it in course) for one in course]


def filer(record):
    return record.proposal.department_id


def provider(use):
    return use.providing_department_id


INVARIANTS = [
    an_activity_is_with_a_department_that_exists,
    whoever_has_an_activity_can_act_on_all_of_it_that_is_in_force,
]
