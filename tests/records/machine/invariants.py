"""What holds after every step. Each is worked out from the rows, not with the product's own predicates."""

from datetime import date, timedelta
from itertools import pairwise

from councils.meetings.discrepancies import discrepancies
from councils.models import Result
from councils.models.votes import APPROVALS, NO_DECISION
from registry.activities import links
from registry.activities.consistency import queries
from registry.records.sheets.kinds import kind_of
from registry.records.states import RESULTS, SETTLED, UNDECIDED, WAITING, Route, Status
from tests.home.dashboards import groups
from tests.records.machine import owners
from tests.records.machine.company_invariants import no_fact_of_one_company_shows_under_another
from tests.records.machine.fact_invariants import (
    a_public_entry_differs_from_its_sources_only_while_somebody_has_a_task,
    nothing_comes_into_force_that_differs_without_a_task,
)
from tests.records.machine.plan_invariants import (
    a_custom_field_fares_as_the_column_that_it_mirrors,
    nothing_is_in_force_before_its_activity_without_a_task,
    what_was_called_off_is_in_force_on_no_day_and_owes_nothing,
)
from tests.records.machine.rows import grouped, has_effect, identity, route_of
from tests.tasks.ownership import of_apps, ownerless

DAY = timedelta(days=1)
SETTLED_BY = {
    Status.DECIDED: Route.CONSULTATION,
    Status.REJECTED: Route.CONSULTATION,
    Status.REPORTED: Route.REPORT,
    Status.NOTIFIED: Route.NOTIFICATION,
    Status.MIGRATED: Route.MIGRATION,
}
LEADS_TO = {
    **dict.fromkeys(APPROVALS, Status.DECIDED),
    Result.REJECTED: Status.REJECTED,
    Result.REPORTED: Status.REPORTED,
}


def no_two_versions_overlap(ward, rows):
    for course in rows.courses.values():
        for before, after in pairwise(course):
            assert before.valid_to is not None, (before, after)
            assert before.valid_to <= after.valid_from, (before, after)
    undecided = [one for one in rows.versions if one.status in UNDECIDED and not one.valid_from and not has_end(one)]
    assert all(len(same) == 1 for same in grouped(undecided, identity).values())


def no_two_records_say_the_same_at_one_time(ward, rows):
    """Those of the former register may."""

    def pair(one):
        return type(one), one.activity_id, getattr(one, "partner_name", None) or one.providing_activity_id

    inherited = {identity(one) for one in rows.records if one.is_migrated}
    filed = [one for one in rows.records if one.valid_from != one.valid_to and identity(one) not in inherited]
    for key, same in grouped(sorted(filed, key=lambda one: one.valid_from), pair).items():
        assert None in key or all((one.valid_to or date.max) <= other.valid_from for one, other in pairwise(same)), key


def has_end(version):
    return getattr(version, "is_end", None) and has_effect(version)


def an_activity_or_a_file_has_no_gap_and_ends_by_its_abolition_alone(ward, rows):
    files = {one.pk: one.abolished_on for one in rows.personal_files}
    for version in [*rows.activities, *rows.files]:
        assert (version.status == "registered") == bool(version.valid_from), version
        course = rows.course(version)
        if version.status in UNDECIDED:
            assert version.replaces_id in [one.pk for one in course] or not course, version
        elif rows.is_last(version):
            assert [one.replaces_id for one in course] == [None, *(one.pk for one in course[:-1])], course
            assert [one.valid_to for one in course[:-1]] == [one.valid_from for one in course[1:]], course
            assert version.valid_to == (version.abolished_on if version in rows.activities else files[version.file_id])


def an_activity_is_where_its_transfers_have_taken_it(ward, rows):
    standing = sorted((one for one in rows.transfers if not one.is_undone), key=lambda one: one.on)
    for activity, transfers in grouped(standing, lambda one: one.activity_id).items():
        assert all(rows.heir(before.target_id) == rows.heir(after.source_id) for before, after in pairwise(transfers))
        for version in rows.courses["activity", activity]:
            for day in (version.valid_from, version.last_day or date.max):
                holders = [transfers[0].source_id, *(one.target_id for one in transfers if one.on <= day)]
                then = max(day, transfers[0].on)  # the first source may have succeeded an earlier department
                assert rows.heir(version.department_id, then) == rows.heir(holders[-1], then), (version, day)


def a_change_is_with_a_department_that_has_its_activity_or_will(ward, rows):
    for change in (one for one in rows.activities if one.status in UNDECIDED and one.replaces_id):
        lasting = [one for one in rows.course(change) if (one.valid_to or date.max) > rows.today]
        lasting = lasting or rows.course(change)[-1:]  # it was filed before an abolition whose day has come since
        assert rows.heir(change.department_id) in [rows.heir(one.department_id) for one in lasting], change.pk


def a_record_is_in_force_as_its_sheet_and_what_followed_say(ward, rows):
    for record in (record for record in rows.records if not record.is_called_off):
        same = [one for one in rows.records if identity(one) == identity(record) and has_effect(one)]
        first, end = kind_of(record).period(record)
        if record.is_end or not has_effect(record) or (record.consent_ends_on or date.max) < first:
            assert (record.valid_from, record.valid_to) == (None, None), (record, record.pk)
        else:
            ends = [
                end,
                record.consent_until,
                *(one.ends_on + DAY for one in same if one.is_end and not one.is_called_off),
            ]
            ends += [one.valid_from for one in same if (one.valid_from or date.min, one.pk) > (first, record.pk)]
            until = min(filter(None, ends), default=None)
            assert (record.valid_from, record.valid_to) == (first, until and max(first, until)), record.pk
        if record.is_change and (record.status in UNDECIDED or has_effect(record)):
            assert record.replaces_id in [one.pk for one in same], (record, record.pk)


def the_sheets_are_where_their_proposal_is(ward, rows):
    for proposal in rows.proposals:
        states = {one.status for one in rows.sheets(proposal)}
        if proposal.status in WAITING:
            assert {proposal.status} <= states <= {proposal.status, *SETTLED, Status.REJECTED}, proposal.pk
        elif proposal.status in SETTLED_BY:
            assert states <= {*SETTLED_BY}, proposal.pk
            assert proposal.status == next(one for one in [*SETTLED, Status.REJECTED] if one in states), proposal.pk
        else:
            assert states <= {proposal.status}, proposal.pk
        assert not proposal.conditions or Status.DECIDED in states, proposal.pk
        assert not proposal.report_conditions or Status.REPORTED in states, proposal.pk
        assert not proposal.conditions_met_on or proposal.all_conditions, proposal.pk


def bracket(record):
    """The day and the 諮問番号 of this version's own decision."""
    names = kind_of(record).change_bracket if record.is_change else None
    day, number = (getattr(record, name) for name in names or ("council_date", "consultation_number"))
    return day.start, number


def a_sheet_says_how_it_was_settled(ward, rows):
    for record in rows.records:
        assert SETTLED_BY.get(record.status, record.route) == record.route, record.pk
        if record.is_change and record.replaces.proposal_id == record.proposal_id:
            continue  # a merged copy prints the decision of its original
        assert bool(bracket(record)[1]) == (record.status in (Status.DECIDED, Status.REJECTED)), record.pk
        assert bool(record.reported_on) == (record.status == Status.REPORTED), record.pk


def a_proposal_and_its_meetings_agree(ward, rows):
    for pk, items in grouped(rows.items, lambda item: item.proposal_id).items():
        for route, same in grouped(items if pk else (), route_of).items():
            proposal = rows.proposal[pk]
            sheets = [one for one in rows.sheets(proposal) if one.route == route]
            results = [rows.outcome.get(item.pk) for item in same]
            assert sum(one is None or one.result not in NO_DECISION for one in results) <= 1, (pk, results)
            if None in results:  # it waits; or what became of it on its own page has yet to be entered here
                assert proposal.status == Status.WITHDRAWN or {one.status for one in sheets} & {*WAITING, *RESULTS}, pk
            for item, outcome in zip(same, results, strict=True):
                if outcome and outcome.result not in NO_DECISION:
                    the_result_stands_on_the_sheets(item, outcome, proposal, sheets)
    for proposal in rows.proposals:
        items = [item for item in rows.items if item.proposal_id == proposal.pk]
        is_listed = any(item.pk not in rows.outcome for item in items)
        assert not proposal.is_waiting or (proposal.status == Status.SCHEDULED) == is_listed, proposal.pk
        asked = [rows.outcome.get(item.pk) for item in items if route_of(item) == Route.CONSULTATION]
        put_off = [one.decided_on for one in asked if one and one.result == Result.CONTINUED]
        assert proposal.deferred_on == max(put_off, default=None), proposal.pk


def the_result_stands_on_the_sheets(item, outcome, proposal, sheets):
    assert {one.status for one in sheets} == {LEADS_TO[outcome.result]}, proposal.pk
    if outcome.result == Result.REPORTED:
        assert {one.reported_on for one in sheets} == {outcome.decided_on}, proposal.pk
        assert proposal.report_conditions == outcome.conditions, proposal.pk
    else:
        assert {bracket(one) for one in sheets} == {(outcome.decided_on, str(item.consultation.number))}, proposal.pk
        assert proposal.conditions == outcome.conditions, proposal.pk


def a_meeting_has_results_only_of_its_own_day(ward, rows):
    assert rows.outcome.keys() <= {item.pk for item in rows.items}
    for item in rows.items:
        meeting, outcome = rows.meeting[item.meeting_id], rows.outcome.get(item.pk)
        assert meeting.status != "cancelled", item.pk
        if outcome:
            assert meeting.status in ("open", "closed"), item.pk
            assert outcome.decided_on == meeting.held_on <= rows.today, item.pk
            if outcome.vote:
                assert not outcome.vote.is_removed, item.pk
                assert outcome.vote.present >= 2, item.pk  # of three members


def a_closed_meeting_that_no_longer_fits_is_a_task(ward, rows):
    """An item without a result, or a decision when fewer than two took part at all."""
    for meeting in (one for one in rows.meetings if one.status == "closed"):
        results = [rows.outcome.get(item.pk) for item in rows.items if item.meeting_id == meeting.pk]
        present = sum(bool(one.came or one.replied_on) for one in rows.attendances if one.meeting_id == meeting.pk)
        if any(one is None or (one.result not in NO_DECISION and present < 2) for one in results):
            assert discrepancies(meeting), meeting.pk
            (group,) = groups(ward.secretary, only="meetings_to_correct")
            assert meeting.get_absolute_url() in [task.url for task in group.rows], meeting.pk


def leftovers(rows):
    """(row, its department) for all that goes on although an activity that it names is abolished."""
    gone = {one.activity_id for one in rows.activities if (one.abolished_on or date.max) <= rows.today}
    for file in rows.files:
        if file.in_force(rows.today) and any(
            one.version_id == file.pk and one.activity_id in gone for one in rows.links
        ):
            yield file, file.department_id
    for record in rows.records:
        if gone.isdisjoint({record.activity_id, getattr(record, "providing_activity_id", None)}) or record.is_end:
            continue
        if record.valid_from is None and record.status in UNDECIDED:
            yield record.proposal, record.proposal.department_id
        elif record.valid_from and (record.valid_to or date.max) > rows.today and not is_ending(rows, record):
            yield record, record.transferred_to_id or record.proposal.department_id


def is_ending(rows, record):
    """Its department has done what the task asks: an end has taken effect, and its last day is within a month."""
    ends = [
        one.ends_on
        for one in rows.records
        if identity(one) == identity(record) and has_end(one) and not one.is_called_off
    ]
    return bool(ends) and min(ends) <= rows.today + 30 * DAY


def nothing_hangs_on_what_is_abolished_without_a_task(ward, rows):
    for department, found in grouped(leftovers(rows), lambda pair: pair[1]).items():
        tasks = queries.of_user(ward.clerk(department), rows.today)
        known = [one.row for one in tasks if one.rule.code.startswith("abolished")]
        assert not [(row, row.pk) for row, _ in found if row not in known]
    held = {one.file_id for one in rows.files if one.in_force(rows.today)}
    if stale := {one.file_id for one in rows.entries if one.removed_on is None and one.file_id not in held}:
        assert sum(group.total for group in groups(ward.office, only="file_duties")) >= len(stale), stale


def an_activitys_sheet_says_what_is_in_force(ward, rows):
    """Its boxes 有／無."""
    held = {one.pk for one in rows.files if one.in_force(rows.today)}
    records = {kind.code: [one for one in its if one.in_force(rows.today)] for kind, its in rows.by_kind.items()}
    named = {code.replace("-", "_"): {one.activity_id for one in its} for code, its in records.items()}
    named["out_of_purpose"] |= {one.providing_activity_id for one in records["out-of-purpose"]}
    named["files"] = {link.activity_id for link in rows.links if link.version_id in held}
    for activity, boxes in links.boxes({one.activity_id for one in rows.activities}, rows.today).items():
        assert boxes == {box: activity in activities for box, activities in named.items()}, activity


def no_file_takes_effect_before_the_activity_that_it_was_filed_with(ward, rows):
    activities = {one.pk: one for one in rows.activities}
    for file in (one for one in rows.files if one.filed_with_id and one.valid_from):
        lead = activities[file.filed_with_id]
        assert lead.status not in UNDECIDED, file.pk
        is_superseded = lead.status == "withdrawn" and any(one.supersedes_id == lead.pk for one in rows.activities)
        assert lead.replaces_id or is_superseded or (lead.valid_from and lead.valid_from <= file.valid_from), file.pk


def whatever_is_open_is_somebodys(ward, rows):
    waiting = ownerless(of_apps("registry", "file_register", "records", "councils"))
    assert [row for row in waiting if not owners.has_no_staff_yet(getattr(row, "proposal", row), rows.today)] == []


INVARIANTS = [
    whatever_is_open_is_somebodys,
    an_activitys_sheet_says_what_is_in_force,
    no_fact_of_one_company_shows_under_another,
    no_file_takes_effect_before_the_activity_that_it_was_filed_with,
    no_two_versions_overlap,
    nothing_is_in_force_before_its_activity_without_a_task,
    what_was_called_off_is_in_force_on_no_day_and_owes_nothing,
    a_custom_field_fares_as_the_column_that_it_mirrors,
    *owners.INVARIANTS,
    no_two_records_say_the_same_at_one_time,
    an_activity_or_a_file_has_no_gap_and_ends_by_its_abolition_alone,
    an_activity_is_where_its_transfers_have_taken_it,
    a_change_is_with_a_department_that_has_its_activity_or_will,
    a_record_is_in_force_as_its_sheet_and_what_followed_say,
    the_sheets_are_where_their_proposal_is,
    a_sheet_says_how_it_was_settled,
    nothing_comes_into_force_that_differs_without_a_task,
    a_public_entry_differs_from_its_sources_only_while_somebody_has_a_task,
    a_proposal_and_its_meetings_agree,
    a_meeting_has_results_only_of_its_own_day,
    a_closed_meeting_that_no_longer_fits_is_a_task,
    nothing_hangs_on_what_is_abolished_without_a_task,
]

# What may follow upon a proposal's state, beside itself.
FOLLOWS = {
    "draft": {"awaiting_head", "submitted", "withdrawn"},
    "awaiting_head": {"submitted", "draft", "withdrawn"},
    "submitted": {"accepted", "notified", "draft", "withdrawn"},
    "accepted": {"scheduled", *RESULTS, "notified", "withdrawn", "submitted", "draft"},
    "scheduled": {"accepted", *RESULTS, "notified", "withdrawn", "submitted"},
    **dict.fromkeys(RESULTS, (*WAITING,)),
    "notified": {"submitted", *WAITING, "withdrawn"},  # the last by the undo of a 年度更新
    "withdrawn": {*UNDECIDED},
    "migrated": {"withdrawn"},
}


def every_state_follows_from_the_last(before, after):
    for was in before.proposals:
        assert after.proposal[was.pk].status in {was.status, *FOLLOWS[was.status]}, was.pk


def a_paper_stays_as_it_left_its_department(before, after):
    for was, now in zip(before.papers, after.papers, strict=False):
        if before.proposal[was.proposal_id].status != Status.DRAFT:
            assert (was.title, was.is_removed, was.lock) == (now.title, now.is_removed, now.lock), was.pk
