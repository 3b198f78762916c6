"""What has changed in the proposals and the organization since the items were put on an agenda."""

from collections.abc import Collection, Sequence
from operator import attrgetter

from councils.agenda import call_offs
from councils.agenda.activities import newer_report
from councils.agenda.agenda import Part, read
from councils.models import AgendaItem, Meeting, MeetingStatus
from nerima_core.common.repeated_reads import read_once, remember
from nerima_core.history.facts import ChangedFact
from nerima_core.organization.present_names import successor_names
from registry.records.models import Proposal
from registry.records.states import Status

_LABELS = {"presenter": "説明担当課", "title": "件名", "proposal": "案件", "matter_keys": "対象の業務"}
_agenda = read_once(read)


def outdated_fields(meeting: Meeting, parts: Sequence[Part] | None = None) -> list[tuple[AgendaItem, str, str]]:
    """(Item, field, present value), until the meeting opens; `parts` is its agenda, if read already.

    Words that the proposal once had were copied from it; any others were typed, and stay.
    """
    if meeting.status not in (MeetingStatus.PREPARING, MeetingStatus.CONVENED):
        return []
    if parts is None:
        parts = _agenda(meeting)
    remember(_agenda, parts, meeting)
    return _outdated_fields(meeting, tuple(line.item for part in parts for line in part.lines))


@read_once
def _outdated_fields(meeting: Meeting, items: tuple[AgendaItem, ...]) -> list[tuple[AgendaItem, str, str]]:
    keys = [item.proposal.pk for item in items if item.proposal]
    present = dict(Proposal.objects.filter(pk__in=keys).values_list("pk", "department__name"))
    former = set(Proposal.history.filter(id__in=keys).values_list("id", "title", "department__name"))
    titles, departments = {(pk, title) for pk, title, _ in former}, {(pk, name) for pk, _, name in former}
    renamed, found = successor_names(meeting.held_on, attrgetter("name"), "・"), []
    for item in items:
        title, presenter = item.title, item.presenter
        if proposal := item.proposal:
            title = proposal.title if (proposal.pk, title) in titles else title
            presenter = present[proposal.pk] if (proposal.pk, presenter) in departments else presenter
        now = {"presenter": renamed(presenter)[:200], "title": title}
        if proposal and proposal.status == Status.WITHDRAWN:
            now = {"proposal": "取下げ（議題から削除します）"}
        if call_offs.was_undone(item):
            now = {"proposal": "取りやめの取消し（議題から削除します）"}
        if report := newer_report(item, meeting):
            now["matter_keys"] = f"{len(report.events)}件（資料の本文を作り直します）"
        found += [(item, name, value) for name, value in now.items() if value != getattr(item, name)]
    return found


def agenda_changes(
    meeting: Meeting, parts: Sequence[Part] | None = None, *, hidden: Collection[int] = ()
) -> list[ChangedFact]:
    """`outdated_fields`, to be shown; not those of the items whose keys are `hidden`."""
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
