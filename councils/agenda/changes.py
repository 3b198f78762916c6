"""Finds agenda item fields that are outdated because a proposal or the organization has changed since."""

from collections.abc import Collection, Sequence
from datetime import date

from councils.agenda import cancelled_proposals
from councils.agenda.activities import newer_report
from councils.agenda.agenda import Part, read
from councils.agenda.presenters import MAX_LENGTH, build_presenters, presenters_by_item, presenters_of, printed_names
from councils.agenda.titles import titles_by_proposal
from councils.models import AgendaItem, Meeting, MeetingStatus, Presenter
from nerima_core.common.request_cache import remember, request_cached
from nerima_core.history.fact_snapshots import ChangedFact
from registry.records.models import Proposal
from registry.records.states import Status

_LABELS = {"presenter": "説明担当課", "title": "件名", "proposal": "案件", "matter_keys": "対象の業務"}
_agenda = request_cached(read)

# (proposal pk, title, department pk) for every title and department that a proposal has had
type ProposalTrail = set[tuple[int, str, int]]


def outdated_fields(meeting: Meeting, parts: Sequence[Part] | None = None) -> list[tuple[AgendaItem, str, str]]:
    """Return (item, field, current value) for each outdated agenda item field.

    Return [] once the meeting has opened or been cancelled. For "proposal" and "matter_keys", the value is a
    description of the change. `parts` is the meeting's agenda, if already loaded. A title or department that the
    proposal or its paper once had counts as copied from it; any other was entered by a user and is kept.
    """
    if meeting.status not in (MeetingStatus.PREPARING, MeetingStatus.CONVENED):
        return []
    if parts is None:
        parts = _agenda(meeting)
    remember(_agenda, parts, meeting)
    return _outdated_fields(meeting, tuple(line.item for part in parts for line in part.lines))


@request_cached
def _outdated_fields(meeting: Meeting, items: tuple[AgendaItem, ...]) -> list[tuple[AgendaItem, str, str]]:
    trail = _proposal_trail(items)
    titles = titles_by_proposal({key for key, _, _ in trail}, ((key, title) for key, title, _ in trail))
    stored = presenters_by_item(items)
    found = []
    for item in items:
        proposal = item.proposal
        now = {"title": titles[proposal.pk].for_item(item, proposal) if proposal else item.title}
        presenters = _updated_presenters(item, stored[item.pk], trail, meeting.held_on)
        if printed_names(presenters) != printed_names(stored[item.pk]):
            now = {"presenter": printed_names(presenters)[:MAX_LENGTH]} | now
        if proposal and proposal.status == Status.WITHDRAWN:
            now = {"proposal": "取下げ（議題から削除します）"}
        if cancelled_proposals.was_undone(item):
            now = {"proposal": "取りやめの取消し（議題から削除します）"}
        if report := newer_report(item, meeting):
            now["matter_keys"] = f"{len(report.events)}件（資料の本文を作り直します）"
        found += [(item, name, value) for name, value in now.items() if value != getattr(item, name)]
    return found


def current_presenters(item: AgendaItem, day: date) -> list[Presenter]:
    """Return the presenters that the agenda item would get if the agenda were updated for `day`. Does not save."""
    return _updated_presenters(item, presenters_of(item), _proposal_trail([item]), day)


def _proposal_trail(items: Sequence[AgendaItem]) -> ProposalTrail:
    keys = [item.proposal_id for item in items if item.proposal_id]
    return set(Proposal.history.filter(id__in=keys).values_list("id", "title", "department_id"))


def _updated_presenters(
    item: AgendaItem, stored: Sequence[Presenter], trail: ProposalTrail, day: date
) -> list[Presenter]:
    """Return the item's presenters with their departments' names as of `day`.

    A sole presenter that was copied from the proposal is replaced by the proposal's current department.
    """
    if item.proposal and len(stored) == 1 and stored[0].department_id != item.proposal.department_id:
        former = {department for key, _, department in trail if key == item.proposal_id}
        if stored[0].department_id in former:
            return build_presenters([item.proposal.department], "", day)
    return [build_presenters([row.department], "", day)[0] if row.department else row for row in stored]


def agenda_changes(
    meeting: Meeting, parts: Sequence[Part] | None = None, *, hidden: Collection[int] = ()
) -> list[ChangedFact]:
    """Return the meeting's outdated agenda fields as ChangedFacts for display, except for the item pks in `hidden`."""
    return [
        ChangedFact(f"議題「{item}」の{_LABELS[name]}", _before(item, name), value)
        for item, name, value in outdated_fields(meeting, parts)
        if item.pk not in hidden
    ]


def _before(item: AgendaItem, name: str) -> str:
    if name == "proposal":
        return "付議"
    if name == "matter_keys":
        return f"{len(item.matter_keys)}件"
    return str(getattr(item, name))
