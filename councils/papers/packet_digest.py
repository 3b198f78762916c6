"""Hashes the contents of a meeting's packet, to detect when a stored packet is out of date."""

import json
from collections.abc import Iterator, Sequence
from hashlib import sha256

from councils.agenda import sheets as agenda
from councils.amendments import sheets as amendment
from councils.models import Distribution, Meeting, MeetingPaper, MeetingStatus
from councils.papers import sheets as meeting_paper
from councils.papers.packet import papers_of
from councils.papers.readiness import UNDER_WAY
from councils.papers.uploads import current_uploads, with_uploads
from nerima_core.files.gate.queries import flagged_files
from nerima_core.printing import sheets
from registry.records.models import PaperAttachment
from registry.records.sheets.kinds import KINDS, LINKAGE
from registry.records.states import Status

OUTDATED = "作成後に次第、資料または記録票が変更されたため、資料一式が最新ではありません。"
# The meeting itself writes its result into these fields, which must not make the packet outdated.
_RESULT = {
    "council_date", "consultation_number", "has_council",
    "change_council_date", "change_consultation_number", "has_change_council",
}  # fmt: skip
# Excluded, like `first_start`, because the digests of existing packets do not include them.
_LINKAGE_TERM = ("linked_until", "continuing_clause")


def contents_digest(meeting: Meeting) -> str:
    """Return a hash of the texts and files that the meeting's packet would contain now.

    Nothing is rendered, and no file is read.
    """
    return _digest(agenda.values(meeting), _contents_after_agenda(meeting))


def is_outdated(packet: Distribution) -> bool:
    """Return whether the meeting's agenda, papers or records have changed since the packet was generated.

    Closing the meeting to the public counts as a change. Always False once the meeting is over, since the packet is
    what the members had, or if the packet has no digest.
    """
    meeting = packet.meeting
    if meeting.status not in UNDER_WAY or not packet.source_digest:
        return False
    if not meeting.is_public and _was_made_for_observers(packet):
        return True
    agendas = [agenda.values(meeting)]
    rest = _contents_after_agenda(meeting)
    if meeting.status == MeetingStatus.OPEN:  # Opening a meeting that has no start time sets it to the current time.
        agendas.append({**agendas[0], "starts": ""})
    return all(_digest(one, rest) != packet.source_digest for one in agendas)


def _was_made_for_observers(packet: Distribution) -> bool:
    """Return whether the meeting was public when the packet was generated, so its pages lack the
    closed-session mark.
    """
    made_at = packet.history.order_by("history_id").values("history_date")[:1]
    then = Meeting.history.filter(id=packet.meeting_id, history_date__lte=made_at).order_by("-history_id")
    return bool(then.values_list("is_public", flat=True).first())


def _digest(*contents: object) -> str:
    return sha256(json.dumps(contents, sort_keys=True, default=str).encode()).hexdigest()


def _contents_after_agenda(meeting: Meeting) -> list[object]:
    papers = papers_of(meeting)
    uploads = current_uploads(with_uploads(papers))
    # Only flagged files affect the digest, so packets with only clean files stay up to date.
    clearances = sorted((file.stored.digest, file.inspection.handling) for file in flagged_files(uploads))
    return [*map(_paper, papers), _attached_by_departments(papers), *_records(meeting), *clearances]


def _paper(row: MeetingPaper) -> list[object]:
    attached = [
        (one.name, one.stored.digest, one.is_printed_elsewhere) for one in row.attachments.all() if not one.is_removed
    ]
    found = [meeting_paper.values(row), row.on_desk, row.is_ready, row.file and row.file.digest, attached]
    if (paper := row.paper) is not None:
        texts = {one.key: (one.text, paper.marks_changes and one.baseline_text) for one in paper.sections.all()}
        found += [paper.title, paper.layout_code, paper.heading_choices, paper.baseline_name, texts]
        found += paper.flow_steps
    elif row.item.amendment is not None and not row.text and row.file is None:
        found.append(amendment.values(row.item.amendment))
    return found


def _attached_by_departments(papers: Sequence[MeetingPaper]) -> list[object]:
    rows = PaperAttachment.objects.in_use().filter(paper__in=[row.paper_id for row in papers if row.paper_id])
    printed = ("paper", "is_omitted", "in_text", "attachment__name", "attachment__text", "attachment__file__digest")
    return list(rows.order_by("paper", "position", "pk").values_list(*printed))


def _records(meeting: Meeting) -> Iterator[dict[str, object]]:
    """Yield the printed values of each record on the meeting's agenda, using one query for each kind of record."""
    proposals = meeting.items.filter(is_removed=False).values("proposal")
    for kind in KINDS.values():
        rows = kind.model.objects.filter(proposal__in=proposals).exclude(status=Status.WITHDRAWN)
        rows = rows.select_related("proposal__department__parent__parent", "replaces")
        ignored = {*_RESULT, "first_start", *(_LINKAGE_TERM if kind is LINKAGE else ())}
        for record in rows.order_by("position", "pk"):
            values = sheets.get(kind.sheet_code).values(record)
            yield {name: value for name, value in values.items() if name not in ignored}
