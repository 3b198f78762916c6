"""準備状況: what is missing before a meeting's agenda and papers can go out, each with its words and link."""

from collections.abc import Iterator, Sequence

from django.db.models import OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone

from councils.agenda.agenda import Line, Part, fullwidth
from councils.agenda.changes import agenda_changes
from councils.agenda.numbering import rule_of
from councils.meetings.errors import NoBodyRule
from councils.models import Consultation, Meeting, MeetingPaper, MeetingStatus
from councils.papers.uploads import current_uploads
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.files.gate.queries import withheld_files
from nerima_core.files.gate.services import FileHeld
from nerima_core.history.fact_snapshots import REFRESH, summary
from nerima_core.web.blockers import Blocker
from registry.records.models import PaperAttachment
from registry.records.models.papers import FIGURE_WORD
from registry.records.register import facts
from registry.records.sheets.kinds import KINDS, sheet_name
from registry.records.states import SETTLED, UNDECIDED, Status

# The file stands where its paper may be laid before the council.
_TAKEN = {"accepted", "scheduled", Status.DECIDED, Status.REPORTED, Status.NOTIFIED}
# What is missing is worth asking until the meeting is over; afterwards the paper is what it was.
UNDER_WAY = {MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN}
_FIGURE = Q(attachment__name__contains=FIGURE_WORD, in_text=False)


def remarks(meeting: Meeting, parts: Sequence[Part]) -> list[Blocker]:
    """What is amiss, and neither a row of the agenda nor a card shows. `parts` is the agenda as read."""
    return [
        *_without_rule(meeting),
        *_settled_elsewhere(parts),
        *number_gaps(meeting, parts),
        *_without_attachment(_papers(meeting)),
    ]


@request_cached
def _papers(meeting: Meeting) -> list[MeetingPaper]:
    rows = meeting.papers.filter(is_removed=False).select_related("paper__proposal", "item")
    return list(rows.annotate(empty_attachment=_empty_attachment(~_FIGURE), empty_figure=_empty_attachment(_FIGURE)))


@request_cached
def _held_files(meeting: Meeting) -> list[Blocker]:
    return list(held_files(meeting, _papers(meeting)))


def distribution_obstacles(meeting: Meeting, parts: Sequence[Part], paper: MeetingPaper | None = None) -> list[Blocker]:
    """What is missing or a draft: of the one `paper`, else of the whole packet."""
    if paper is None:
        return [*without_paper(parts), *unfinished_papers(_papers(meeting)), *_held_files(meeting)]
    papers = list(meeting.papers.filter(is_removed=False, pk=paper.pk).select_related("paper__proposal", "item"))
    return [*unfinished_papers(papers), *held_files(meeting, papers)]


def held_files(meeting: Meeting, papers: Sequence[MeetingPaper]) -> Iterator[Blocker]:
    """Yield an obstacle for each upload of `papers` whose concealed content waits for a decision."""
    back = reverse("view_agenda", args=[meeting.pk])
    for flagged in withheld_files(current_uploads(papers)):
        yield Blocker(str(FileHeld(flagged)), f"{flagged.url}?next={back}", action="clear_file")


def outdated_contents(meeting: Meeting, parts: Sequence[Part], paper: MeetingPaper | None = None) -> list[Blocker]:
    """The agenda and the undecided sheets that differ from the present facts; of one `paper`, only its sheets."""
    items = [line.item for line in _lines(parts) if paper is None or line.item.pk == paper.item_id]
    proposals = [item.proposal for item in items if item.proposal and meeting.status in UNDER_WAY]
    found = []
    if paper is None and (stale := agenda_changes(meeting, parts)):
        words = f"{summary(stale)}会議の「準備」で「{REFRESH}」を押してください。"
        found.append(Blocker(words, reverse("view_agenda", args=[meeting.pk]), action="refresh_agenda"))
    if not proposals:
        return found
    for kind in KINDS.values():
        sheets = [*kind.model.objects.filter(proposal__in=proposals, status__in=UNDECIDED).select_related("proposal")]
        for sheet, values in zip(sheets, facts.outdated(sheets, timezone.localdate()), strict=True):
            if changed := facts.changes(sheet, values):
                words = f"{sheet_name(sheet)}：{summary(changed)}所管課に「{REFRESH}」を依頼してください。"
                found.append(Blocker(words, sheet.get_absolute_url()))
    return found


def _without_rule(meeting: Meeting) -> Iterator[Blocker]:
    """No rule of the body is in force on the day: nothing says how it counts and how many must come."""
    try:
        rule_of(meeting.body, meeting.held_on)
    except NoBodyRule as refusal:
        yield Blocker(str(refusal), reverse("view_meeting", args=[meeting.pk]))


def _settled_elsewhere(parts: Sequence[Part]) -> Iterator[Blocker]:
    """Items whose file was settled since: their outcome could not be entered."""
    for line in _lines(parts):
        item = line.item
        proposal = item.proposal
        if proposal and proposal.status in {*SETTLED, Status.REJECTED} and line.outcome is None and not item.point:
            words = f"案件の結果が既に記録されています（{proposal.get_status_display()}）：{item.title}"
            yield Blocker(words, reverse("remove_agenda_item", args=[item.pk]))


def number_gaps(meeting: Meeting, parts: Sequence[Part]) -> Iterator[Blocker]:
    """Numbers between the first and the last of this agenda that no 諮問 of the series has; the order is free."""
    given = [line.item.consultation for line in _lines(parts) if line.item.consultation]
    if len(given) < 2:
        return
    first, last = min(one.number for one in given), max(one.number for one in given)
    rows = Consultation.objects.filter(
        body=meeting.body_id, series=given[0].series, number__gte=first, number__lte=last
    )
    used = set(rows.values_list("number", flat=True))
    left = [number for number in range(first, last) if number not in used][:5]
    if left:
        words = "、".join(f"第{fullwidth(number)}号" for number in left)
        yield Blocker(f"諮問番号に欠番があります（{words}がありません）。", reverse("view_agenda", args=[meeting.pk]))


def without_paper(parts: Sequence[Part]) -> Iterator[Blocker]:
    """Items without a paper. The packet has the 記録票 of a proposal anyway, so that alone does not hold it back."""
    for line in _lines(parts):
        item, proposal = line.item, line.item.proposal
        if proposal is not None and proposal.awaits_paper:
            words = f"依頼した資料が提出されていません（{format_date(proposal.paper_due_on)}まで）：{item.title}"
            yield Blocker(words, proposal.get_absolute_url())
        elif line.has_own_paper or item.goes_without_paper:
            continue
        elif item.has_unnumbered_paper:
            words = f"案件の資料に資料番号がありません：{item.title}"
            yield Blocker(words, reverse("view_agenda", args=[item.meeting_id]), action="number_file_papers")
        elif proposal is None and item.needs_paper:
            page = reverse("add_meeting_paper", args=[item.meeting_id])
            words = f"資料がありません：{item.title}"
            if item.incident_id:
                words += "（事故の担当者が発出した「審議会への報告」を添付します）"
            yield Blocker(words, f"{page}?item={item.pk}", action="add_meeting_paper")


def unfinished_papers(papers: Sequence[MeetingPaper]) -> Iterator[Blocker]:
    """Papers that are drafts: of a file that was not accepted, or a text or PDF that nobody has called final."""
    for row in papers:
        board = reverse("view_agenda", args=[row.meeting_id])
        if row.is_requested or (row.paper is None and not row.is_ready):
            yield Blocker(f"{row.label}（{row.title}）は、未確定です。", board)
        elif row.paper is not None and row.paper.proposal.status not in _TAKEN:
            proposal = row.paper.proposal
            words = f"{row.label}の案件が受理されていません（{proposal.get_status_display()}）。"
            yield Blocker(words, reverse("view_proposal", args=[proposal.pk]))


def _empty_attachment(which: Q) -> Subquery:
    """Select the first attachment that a paper names and the packet could not print."""
    lines = PaperAttachment.objects.in_use().filter(paper=OuterRef("paper"), is_omitted=False)
    empty = lines.filter(which, attachment__text="", attachment__file=None)
    return Subquery(empty.exclude(attachment__name__regex="記録票(（案）)?$").values("attachment__name")[:1])


def _without_attachment(papers: Sequence[MeetingPaper]) -> Iterator[Blocker]:
    for row in papers:
        is_drawn = row.paper is not None and row.paper.draws_figure
        name = (None if is_drawn else getattr(row, "empty_figure", None)) or getattr(row, "empty_attachment", None)
        if name and row.paper:
            words = f"{row.label}の添付資料「{name}」は、内容がありません（資料一式に入りません）。"
            yield Blocker(words, row.paper.get_absolute_url())


def _lines(parts: Sequence[Part]) -> Iterator[Line]:
    for part in parts:
        yield from part.lines
