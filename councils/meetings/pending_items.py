"""Lists the matters waiting for a meeting's agenda (付議待ち): proposals, carried-over items and others."""

from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet

from councils.agenda import matters
from councils.agenda.candidates import asked_too_late, candidates
from councils.agenda.lawful import consults_on_files
from councils.agenda.services.carry_overs import carried_over
from councils.models import AgendaItem, BlockKind, Meeting
from nerima_core.common import municipality
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.models import Proposal

_REPORTED_INSTEAD = (
    "諮問として受理した案件です。諮問できなくなったため、追加すると報告に変わり、元の手続区分には戻せません。"
    "記録票は、期間の初日または適用日から効力を持ちます。既に決定のあった案件は、先に決定を登録してください。"
)


@dataclass(frozen=True)
class WaitingMatter:
    """A matter in the list of those waiting to be put on an agenda (付議待ち).

    blocks    the kinds of agenda block that a proposal is added to
    caution   a warning to read before adding the matter; "add all" (すべて次第に追加) skips such matters
    obstacle  the reason why the matter cannot be added to this meeting
    """

    key: str
    title: str
    source: Proposal | matters.Matter | AgendaItem
    detail: str = ""
    url: str = ""
    blocks: tuple[BlockKind, ...] = ()
    caution: str = ""
    obstacle: str = ""

    @property
    def is_plain(self) -> bool:
        return not (self.caution or self.obstacle)


_SHOWN: ResultCache[list[WaitingMatter]] = ResultCache()


def proposal_key(pk: int) -> str:
    return f"proposal-{pk}"


def carried_key(pk: int) -> str:
    return f"carried-{pk}"


def waiting_matters(meeting: Meeting, actor: Actor, day: date) -> list[WaitingMatter]:
    """Return the matters waiting for the meeting's agenda: carried-over items, proposals by submission date, others.

    Proposals that `actor` may not view are left out.
    """
    carried = [
        WaitingMatter(carried_key(item.pk), item.title, item, detail=f"{item.presenter}　持越し")
        for item in carried_over(meeting)
    ]
    others = [_other(matter, meeting) for matter in matters.pending_matters_for(meeting, day)]
    return [*carried, *_proposals(meeting, actor), *others]


def cached_waiting_matters(meeting: Meeting, user: User, day: date) -> list[WaitingMatter]:
    """Return `waiting_matters` for display. Callers must not use their `source`, which requests share."""

    def read() -> list[WaitingMatter]:
        # The meeting is loaded again, so that a change to it also expires the result.
        return waiting_matters(Meeting.objects.select_related("body").get(pk=meeting.pk), user, day)

    return _SHOWN.get((meeting.pk, user.pk, rules.reach(user), day, municipality.last_read()), read)


def _proposals(meeting: Meeting, actor: Actor) -> list[WaitingMatter]:
    def visible(rows: QuerySet[Proposal]) -> set[Proposal]:
        return set(rules.permitted(rows, actor, "view_proposal"))

    too_late = visible(asked_too_late(meeting))
    by_block = {BlockKind.REPORT: visible(candidates(BlockKind.REPORT)) | too_late}
    if consults_on_files(meeting.body, meeting.held_on):
        by_block = {BlockKind.CONSULTATION: visible(candidates(BlockKind.CONSULTATION))} | by_block
    proposals = {proposal for rows in by_block.values() for proposal in rows}
    lines = []
    for proposal in sorted(proposals, key=lambda row: (row.form_date or date.max, row.pk)):
        blocks = tuple(kind for kind, rows in by_block.items() if proposal in rows)
        details = [proposal.department.name]
        if proposal.form_date:
            details.append(f"{format_date(proposal.form_date, 'short')}提出")
        if BlockKind.CONSULTATION in blocks:
            details.append("・".join(str(kind.label) for kind in blocks))
        lines.append(
            WaitingMatter(
                proposal_key(proposal.pk),
                proposal.title,
                proposal,
                detail="　".join(details),
                url=proposal.get_absolute_url(),
                blocks=blocks,
                caution=_REPORTED_INSTEAD if proposal in too_late else "",
            )
        )
    return lines


def _other(matter: matters.Matter, meeting: Meeting) -> WaitingMatter:
    try:
        matter.require_fitting(meeting)
    except DomainError as refusal:
        return WaitingMatter(matter.key, str(matter), matter, obstacle=str(refusal))
    return WaitingMatter(matter.key, str(matter), matter)
