"""会議資料を作る: what is laid before a meeting, and its 資料番号."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from councils.agenda import agenda
from councils.keeping import PAPERS
from councils.meetings.locks import lock_meeting, locked_meeting
from councils.models import AgendaItem, Distribution, Meeting, MeetingAttachment, MeetingPaper
from councils.papers.readiness import distribution_obstacles, outdated_contents
from nerima_core.files import services as files
from nerima_core.files.models import StoredFile
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.printing.packet_binding import count_pages


@transaction.atomic
def add_paper(
    item: AgendaItem,
    *,
    actor: Actor,
    number: int | None = None,
    content: bytes | None = None,
    file_name: str = "",
    **values: object,
) -> MeetingPaper:
    """資料の追加: under `number`, else the next in the order of submission; independent of the agenda's order.

    `values` are those of its other fields. `content`: a PDF from elsewhere, kept with the paper or not at all.
    Raises FileRefused, and ValidationError for a 資料番号 that the meeting has already.
    """
    meeting = locked_meeting(item.meeting, actor, "add_meeting_paper")
    row = MeetingPaper(
        meeting=meeting,
        item=item,
        number=number or (meeting.papers.aggregate(last=Max("number"))["last"] or 0) + 1,
        position=item.papers.count(),
        file=_stored(file_name, content, actor),
        **values,
    )
    return row.store_as(actor, action="add_meeting_paper")


@transaction.atomic
def edit_paper(
    row: MeetingPaper,
    *,
    number: int,
    branch: int,
    title: str,
    on_desk: bool,
    is_ready: bool,
    lock: int,
    actor: Actor,
    text: str = "",
    dated: str = "",
    senders: str = "",
    content: bytes | None = None,
    file_name: str = "",
) -> MeetingPaper:
    """会議資料の編集; `content`: the PDF that takes the place of the one that was there.

    Raises StaleEdit, DomainError (words or a PDF for a file's paper), FileRefused, ValidationError (a number twice).
    """
    lock_meeting(row.meeting)
    row = lock_and_authorize(row, actor, "edit_meeting_paper", ["meeting", "item"])
    row.check_lock(lock)
    if (row.paper_id or row.is_from_filing) and (text or content is not None):
        raise DomainError(f"{row.label}は案件の資料です。本文は、案件のページで修正してください。")
    row.number, row.branch, row.title, row.on_desk, row.is_ready = number, branch, title, on_desk, is_ready
    row.text, row.dated, row.senders = text, dated, senders
    row.file = _stored(file_name, content, actor) or row.file
    row.is_ready = is_ready or row.is_generated
    row.full_clean()
    if row.is_ready and not (row.paper_id or row.is_from_filing or row.file_id or row.text.strip()):
        raise ValidationError({"is_ready": "本文もPDFもない資料は、確定できません。先に本文を入力してください。"})
    return row.save_as(actor, action="edit_meeting_paper")


@transaction.atomic
def remove_paper(row: MeetingPaper, *, actor: Actor) -> MeetingPaper:
    """会議資料の取りやめ: its number is free again; what was distributed stays."""
    rules.require(actor, "remove_meeting_paper", row)
    row.is_removed = True
    return row.save_as(actor, action="remove_meeting_paper")


@transaction.atomic
def attach(
    row: MeetingPaper,
    *,
    name: str,
    actor: Actor,
    content: bytes | None = None,
    file_name: str = "",
    same_as: MeetingAttachment | None = None,
) -> MeetingAttachment:
    """会議資料の添付: a PDF, or one that another paper has (printed once). Raises FileRefused, ValidationError."""
    rules.require(actor, "attach_to_paper", row)
    stored = _stored(file_name, content, actor)
    attachment = MeetingAttachment(paper=row, name=name, file=stored, same_as=same_as, position=row.attachments.count())
    return attachment.store_as(actor, action="attach_to_paper")


@transaction.atomic
def remove_attachment(attachment: MeetingAttachment, *, actor: Actor) -> MeetingAttachment:
    """添付の取りやめ; those that name it as the same go with it."""
    rules.require(actor, "remove_paper_attachment", attachment)
    for row in [attachment, *attachment.repeated.filter(is_removed=False)]:
        row.is_removed = True
        row.save_as(actor, action="remove_paper_attachment")
        if row is not attachment:
            side_effects.report(f"{row.paper.label}の添付「{row}」（削除）")
    return attachment


@transaction.atomic
def distribute(
    meeting: Meeting,
    content: bytes,
    *,
    source_digest: str,
    actor: Actor,
    paper: MeetingPaper | None = None,
    note: str = "",
    is_sent: bool = True,
    is_double_sided: bool = False,
) -> Distribution:
    """配布: what the members got, the PDF itself with its digest; `paper` None: the whole packet.

    `source_digest`: the `contents_digest` from before the packet was printed; empty for one paper.
    Raises DomainError while a paper is missing or a draft.
    """
    rules.require(actor, "distribute_papers", meeting)
    require_distributable(meeting, paper)
    name = f"{meeting}{paper.label if paper else '資料一式'}.pdf"
    row = Distribution(
        meeting=meeting,
        paper=paper,
        file=files.store(name, content, actor=actor, purpose=PAPERS),
        distributed_on=timezone.localdate() if is_sent else None,
        pages=count_pages(content),
        is_double_sided=is_double_sided and paper is None,
        note=note,
        source_digest=source_digest,
    )
    return row.store_as(actor, action="distribute_papers")


def require_distributable(meeting: Meeting, paper: MeetingPaper | None = None) -> None:
    """Raise DomainError for what is missing or a draft: of the one `paper`, else of the whole packet."""
    parts = agenda.read(meeting)
    if remarks := [*outdated_contents(meeting, parts, paper), *distribution_obstacles(meeting, parts, paper)]:
        reasons = [f"{remark.words.removesuffix('。')}。" for remark in remarks]
        raise DomainError(f"配布できません。{''.join(reasons)}")


def _stored(name: str, content: bytes | None, actor: Actor) -> StoredFile | None:
    return files.store(name, content, actor=actor, purpose=PAPERS) if content is not None else None
