"""What holds of days that move, ends that are called off, and changes that come before others."""

from datetime import date

from tests.records.machine.rows import identity
from tests.records.machine.ward import MIRRORED


def nothing_is_in_force_before_its_activity_without_a_task(ward, rows):
    named = [(one, one.activity_id) for one in rows.records]
    files = {one.pk: one for one in rows.files}
    for file in files.values():
        own = [link.activity_id for link in rows.links if link.version_id == file.pk]
        named += [(file, own[0])] if len(own) == 1 else []
    for row, activity in named:
        course = rows.courses["activity", activity]
        lasts = row.valid_from and row.valid_from != row.valid_to and (row.valid_to or date.max) > rows.today
        if lasts and course and course[0].valid_from > max(row.valid_from, rows.today):
            assert any(one.row == row and one.rule.code.startswith("within") for one in rows.misfits), (row, row.pk)


def a_custom_field_fares_as_the_column_that_it_mirrors(ward, rows):
    for version in (*rows.activities, *rows.files):
        columns = {name: getattr(version, name) for name in MIRRORED}
        assert columns | version.custom_values == ward.mirrored(version.REGISTER, columns), (version, version.pk)


def past(rows):
    """Each version with the days before today on which it was in force."""
    begun = (one for one in rows.versions if one.valid_from and one.valid_from < rows.today)
    periods = {(type(one), one.pk, one.valid_from, min(one.valid_to or date.max, rows.today)) for one in begun}
    return {one for one in periods if one[2] != one[3]}


def what_was_called_off_is_in_force_on_no_day_and_owes_nothing(ward, rows):
    for record in (record for record in rows.records if record.is_called_off):
        assert (record.valid_from, record.valid_to) == (None, None), record.pk
        assert not [misfit.rule.code for misfit in rows.misfits if misfit.row == record], record.pk


def accepted_changes(before, after):
    """(as it was filed, as it is, the versions that were to follow it) of each that the step has put into force."""
    was = {one: one for one in before.versions}
    for now in after.versions:
        if (filed := was.get(now)) and filed.replaces_id and now.valid_from and filed.status != now.status:
            later = [one for one in before.course(filed) if now.valid_from < one.valid_from != one.valid_to]
            if filed.valid_from is None and later:
                yield filed, now, later


def a_plan_that_changes_leaves_the_past_as_it_was(before, after):
    was_accepted = {change for change in before.plan_changes if change.status == "registered"}
    is_accepted = {change for change in after.plan_changes if change.status == "registered"}
    # Only a late acceptance and a struck duplicate correct the past.
    is_replanned = any(not (change.is_late or change.is_duplicate) for change in was_accepted ^ is_accepted)
    firsts = [now.valid_from for _, now, _ in accepted_changes(before, after)]
    begun = [one for one in after.versions if one.valid_from and one.valid_from < after.today]
    is_only = (
        firsts
        and min(firsts) >= after.today
        and len(begun) == sum(1 for one in before.versions if (one.valid_from or date.max) < after.today)
    )
    if is_replanned or is_only:
        assert past(before) == past(after)


def after_two_changes_the_last_version_has_both(before, after):
    for filed, now, later in accepted_changes(before, after):
        (base,) = (one for one in before.versions if identity(one) == identity(filed) and one.pk == filed.replaces_id)
        last = [one for one in after.course(now) if one.valid_from == later[-1].valid_from][-1]
        providers = {getattr(one, "providing_department_id", None) for one in (now, *later)}
        for name in {"name", "purpose", "partner_name"}.intersection(vars(now)) if len(providers) == 1 else ():
            own = [getattr(one, name) for one in later]
            if base.pk == now.replaces_id:
                expected = getattr(now, name) if {*own} == {getattr(base, name)} else own[-1]
                assert getattr(last, name) == expected, (name, now, now.pk)
