"""Everything that waits for a person (要対応): the dashboard's tables and the menu's counts, from the same groups."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date

from history.memo import Memo
from home import (
    access_changes,
    assessment_waiting,
    audit_waiting,
    council_waiting,
    file_waiting,
    in_force,
    incident_waiting,
    inspections,
    matter_waiting,
    migration_waiting,
    pending,
    referral_waiting,
    request_waiting,
    spread_waiting,
    survey_waiting,
    waiting,
)
from home.waiting import Group, Row
from organization import rules
from organization.models import Role, User

# The menu's list that counts a group, by the group's code. Any other group waits for somebody else (進行中).
_COUNTED_IN = {
    code: page
    for page, codes in {
        "proposal_list": "confirmations inquiries requested_papers to_approve to_accept drafts own_drafts "
        "incomplete_records unregistered",
        "request_list": "requests requests_to_erase",
        "referral_list": "referrals",
        "incident_list": "incident_clocks incidents_to_accept own_incidents",
        "spread_answer_list": "spreads",
        "meeting_list": "meetings candidates minutes",
        "activity_list": "to_register activity_drafts",
        "personal_file_list": "file_duties files_to_register file_drafts",
        "outsourcing_list": "ending",  # each of its rows names the list of its own kind
        "inspection_list": "inspections",
        "assessed_work_list": "assessments",
        "finding_list": "audit_findings",
        "survey_sheet_list": "surveys",
        "matter_list": "matters",
        "access_change_list": "access_changes",
    }.items()
    for code in codes.split()
}
# A row without a deadline is sorted as if it had these days left; a month, unless its group is named here.
_DAYS_ASSUMED = {"incidents_to_accept": 0, "own_incidents": 0, "incomplete_records": 365, "requests_to_erase": 365}
_DAYS_ASSUMED |= dict.fromkeys(("drafts", "own_drafts", "activity_drafts", "file_drafts"), 90)
_WEEK, _MONTH = 7, 30
_COUNTS: Memo[dict[str, int]] = Memo()


@dataclass(frozen=True)
class Table:
    """Rows of several groups, the nearest deadline first. `cut` are the groups with more rows than were read."""

    shown: list[tuple[Group, Row]]
    folded: list[tuple[Group, Row]]
    cut: list[Group]
    total: int


def groups(user: User, today: date, found: set[str]) -> list[Group]:
    """All groups with rows, but the records that end. `found` is what `pending.actions` found."""
    return [
        *incident_waiting.groups(user, today, found),
        *request_waiting.groups(user, today, found),
        *matter_waiting.groups(user, today, found),
        *referral_waiting.groups(user, today, found),
        *council_waiting.groups(user, today),
        *waiting.groups(user, today, found),
        *assessment_waiting.groups(user, today, found),
        *file_waiting.groups(user, today, found),
        *survey_waiting.groups(user, today, found),
        *spread_waiting.groups(user, today, found),
        *audit_waiting.groups(user, today, found),
        *inspections.groups(user, today, found),
        *migration_waiting.groups(user, today, found),
        *access_changes.groups(user),
    ]


def is_task(group: Group) -> bool:
    """Whether the next step is the person's own."""
    return group.code in _COUNTED_IN


def answers_endings(user: User) -> bool:
    """Whether the records that end are tasks: the office sees those of all departments, and only watches them."""
    return Role.OFFICE not in user.roles_today


def pressing(group: Group) -> Group:
    """Of the legal deadlines beside the table, those within a week, which are listed in it too."""
    rows = [row for row in group.rows if row.days_left is not None and row.days_left <= _WEEK]
    return replace(group, rows=rows, total=len(rows))


def table(listed: list[Group], *, room: int) -> Table:
    """About `room` rows are shown, among them the first of each group, so that a long one hides no other."""
    every = sorted(((group, row) for group in listed for row in group.rows), key=_urgency)
    # A case that is in two groups is shown once, with its deadline if it has one.
    dated = {row.url for _, row in every if row.days_left is not None}
    lines: dict[str, tuple[Group, Row]] = {}
    for group, row in every:
        if row.days_left is not None or row.url not in dated:
            lines.setdefault(row.url, (group, row))
    chosen = lines.keys() & {row.url for group in listed for row in group.rows[:1]}
    chosen.update([url for url in lines if url not in chosen][: max(room - len(chosen), 0)])
    cut = [group for group in listed if group.total > len(group.rows)]
    return Table(
        shown=[line for url, line in lines.items() if url in chosen],
        folded=[line for url, line in lines.items() if url not in chosen],
        cut=cut,
        total=len(lines) + sum(group.total - len(group.rows) for group in cut),
    )


def _urgency(line: tuple[Group, Row]) -> int:
    group, row = line
    if row.days_left is not None:
        return row.days_left
    return _WEEK if row.state == "returned" else _DAYS_ASSUMED.get(group.code, _MONTH)


def by_list(found: Iterable[Group]) -> dict[str, int]:
    """{action of a list: how many tasks wait in it}; a case that is in two groups is one."""
    shown: dict[str, str] = {}
    counts: Counter[str] = Counter()
    for group in filter(is_task, found):
        page = _COUNTED_IN[group.code]
        shown |= {row.url: row.list_page or page for row in group.rows}
        counts[page] += group.total - len(group.rows)
    return dict(counts + Counter(shown.values()))


def counts(user: User, today: date) -> dict[str, int]:
    """As `by_list` of the dashboard's groups; one query until one of their tables changes."""

    def count() -> dict[str, int]:
        ending = in_force.ending(user, today) if answers_endings(user) else None
        return by_list([*groups(user, today, pending.actions(user)), *filter(None, [ending])])

    return _COUNTS.get((today, user.pk, rules.reach(user), frozenset(user.writer_ids_today)), count)
