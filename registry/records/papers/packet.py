"""資料一式: a paper with what belongs to it, in the ward's order: the sheet, what is attached, the 記録票."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.template.loader import render_to_string

from nerima_core.files.gate.services import outgoing_content
from nerima_core.files.kinds import FileType
from nerima_core.printing import output, pdf, pdf_concatenation, sheets
from nerima_core.printing.pdf import PICTURE
from nerima_core.printing.pdf_concatenation import PdfPart
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import typeset_blocks
from nerima_core.printing.render_pool import RenderJob
from registry.records.models import Attachment, Paper, PaperAttachment, RecordVersion
from registry.records.papers.explained_records import records_of
from registry.records.papers.figures import for_print
from registry.records.papers.flows import FlowPage, figure_line, picture_of
from registry.records.papers.sheets import CHECKLIST, PAPER
from registry.records.proposals.presenting import baseline_of
from registry.records.register.superseded import filed_against
from registry.records.sheets.kinds import kind_of
from registry.records.states import Status

DISCARDED = "保存年限が経過したため、廃棄しました。"

Render = Callable[..., bytes | RenderJob]


@dataclass(frozen=True)
class _Own:
    """Pages that we set ourselves: bookmark, fragment, its pictures."""

    bookmark: str
    fragment: str
    pictures: Mapping[str, bytes]
    prefix: str = ""


def print_packet(paper: Paper, today: date, allow_missing: bool) -> bytes:
    """資料一式の印刷: one PDF, a bookmark and page labels for each part.

    Raises MissingGlyphs, NoLayout, ContentChanged.

    An attachment that an earlier paper of the file has is not printed again: 「以下資料は、…と同一のため省略する。」
    """
    return pdf_concatenation.join(packet_parts(paper, today, allow_missing), title=f"{sheets.get(PAPER).title} {paper}")


def packet_parts(
    paper: Paper,
    today: date,
    allow_missing: bool,
    *,
    printed: dict[str, str] | None = None,
    words: str = "",
    render: Render = pdf.render,
    marks_changes: bool = False,
) -> list[PdfPart]:
    """The parts of `print_packet`, each a PDF.

    `printed`: of what other papers print of the same occasion, the digests of files → how their paper is called; what
    stands there is not printed again, and what this paper prints is added under its own `words`.
    `render` makes the PDF of a fragment (a cache may stand in between). Raises as `print_packet` does.
    """
    parts = _parts(paper, today, {} if printed is None else printed, words, marks_changes)
    return _rendered(list(parts), allow_missing, render)


def record_parts(
    records: Iterable[RecordVersion],
    today: date,
    allow_missing: bool,
    *,
    render: Render = pdf.render,
    marks_changes: bool = False,
) -> list[PdfPart]:
    """The 記録票 alone, each a PDF. Raises MissingGlyphs, NoLayout."""
    return _rendered([_record(record, today, "", marks_changes) for record in records], allow_missing, render)


def _rendered(found: Sequence[_Own | PdfPart], allow_missing: bool, render: Render) -> list[PdfPart]:
    own = [part for part in found if isinstance(part, _Own)]
    checked = iter(output.checked([part.fragment for part in own], allow_missing=allow_missing))
    parts = []
    for part in found:
        if isinstance(part, _Own):
            content = render([next(checked)], title=part.bookmark, pictures=part.pictures)
            part = PdfPart(part.bookmark, content, part.prefix)
        parts.append(part)
    return parts


def shared_with(paper: Paper) -> dict[int, Paper]:
    """The attachments that an earlier paper of the file has already: {attachment: that paper}; one query."""
    before = PaperAttachment.objects.in_use().filter(
        paper__proposal=paper.proposal_id, paper__is_removed=False, is_omitted=False, in_text=False
    )
    found: dict[int, Paper] = {}
    for line in before.select_related("paper").order_by("-paper__position", "-paper"):
        if (line.paper.position, line.paper_id) < (paper.position, paper.pk):
            found[line.attachment_id] = line.paper
    return found


def _parts(
    paper: Paper, today: date, printed: dict[str, str], words: str, marks_changes: bool
) -> Iterator[_Own | PdfPart]:
    sheet = sheets.get(PAPER)
    layout = sheets.layout_for(sheet, paper, today=today)
    values = sheet.values(paper)
    pictures = output.pictures_of(sheet, paper)
    # The workflow is bound apart from the paper, so that it can follow a figure that is attached as a PDF.
    yield _Own(str(paper), sheets.render_fragment(sheet, {**values, "flows": ()}, layout), pictures)
    flows = [_flow(page, pictures) for page in values["flows"]]
    figure = figure_line(paper)
    if figure is None or figure.in_text:
        yield from flows
    if layout.wording.get("binds_checklists"):
        yield from _checklists(paper, today)
    yield from _attached(paper, printed, words, figure, flows)
    records = records_of(paper, layout.wording)
    for number, record in enumerate(records, start=1):
        yield _record(record, today, f"記録票{number}-" if len(records) > 1 else "記録票-", marks_changes)


def _checklists(paper: Paper, today: date) -> Iterator[_Own]:
    """The paper says only 「別紙チェックリストのとおり」, so its reader needs them."""
    sheet = sheets.get(CHECKLIST)
    for number, checklist in enumerate(sheet.queryset().filter(paper=paper).order_by("pk"), start=1):
        layout = sheets.layout_for(sheet, checklist, today=today)
        yield _Own(layout.title, sheets.render_fragment(sheet, sheet.values(checklist), layout), {}, f"別紙{number}-")


def _flow(page: FlowPage, pictures: Mapping[str, bytes]) -> _Own:
    return _Own(page.title, render_to_string("records/_sheet_flow.html", {"page": page}), pictures, "流れ-")


def _attached(
    paper: Paper, printed: dict[str, str], words: str, figure: PaperAttachment | None, flows: Sequence[_Own]
) -> Iterator[_Own | PdfPart]:
    """The attachments in their order, with the `flows` at the place of their `figure`, which is never omitted."""
    lines = paper.attachments.in_use().filter(is_omitted=False, in_text=False).select_related("attachment__file")
    lines = [line for line in lines if not line.attachment.is_record]  # those follow as sheets
    earlier = {pk: f"「{other}」" for pk, other in shared_with(paper).items()}
    for line in lines:
        stored = line.attachment.file
        if stored is not None and line.attachment_id not in earlier:
            if stored.digest in printed:
                earlier[line.attachment_id] = printed[stored.digest]
            else:
                printed[stored.digest] = words or f"「{paper}」"
    if figure is not None:
        earlier.pop(figure.attachment_id, None)
    for number, line in enumerate(lines, start=1):
        is_above_steps = line == figure and picture_of(figure) is not None
        if line.attachment_id not in earlier and not is_above_steps:
            yield from _attachment(line.attachment, f"添付{number}-")
        if line == figure:
            yield from flows
    omitted = [(earlier[line.attachment_id], line.attachment) for line in lines if line.attachment_id in earlier]
    if omitted:
        yield _omission(omitted)


def _attachment(attachment: Attachment, prefix: str) -> Iterator[_Own | PdfPart]:
    """Its file as it is; a picture on a page of ours; what is kept as text alone, set as text; nothing for nothing."""
    stored = attachment.file
    if stored is not None and stored.discarded_at is not None:
        yield _own_sheet(attachment.name, prefix, text=DISCARDED)
    elif stored is not None and FileType(stored.type) is FileType.PDF:
        yield PdfPart(attachment.name, outgoing_content(stored), prefix, is_foreign=True)
    elif stored is not None:
        pictures = {stored.digest: for_print(stored)}
        yield _own_sheet(attachment.name, prefix, src=f"{PICTURE}{stored.digest}", pictures=pictures)
    elif attachment.text.strip():
        yield _own_sheet(attachment.name, prefix, text=attachment.text)


def _own_sheet(name: str, prefix: str, *, text: str = "", src: str = "", pictures: Any = None) -> _Own:
    context = {"name": name, "src": src, "pieces": typeset_blocks(clean(text)) if text else []}
    return _Own(name, render_to_string("records/_sheet_attachment.html", context), pictures or {}, prefix)


def _omission(omitted: Iterable[tuple[str, Attachment]]) -> _Own:
    """「以下資料は、…と同一のため省略する。」, for each earlier paper its attachments."""
    groups: dict[str, list[Attachment]] = {}
    for words, attachment in omitted:
        groups.setdefault(words, []).append(attachment)
    context = {"groups": list(groups.items())}
    return _Own("同一のため省略", render_to_string("records/_sheet_omitted.html", context), {}, "省略-")


def _baseline(record: RecordVersion) -> Mapping[str, Any] | None:
    """Where a change begins its own period, that first day is not itself something that was changed."""
    before = baseline_of(filed_against(record), record)
    if before is None or getattr(record, "period_began", None):
        return before
    now = sheets.get(kind_of(record).sheet_code).values(record)
    starts = [name for name in ("period_from", "continues_from") if getattr(record, name, None) and before.get(name)]
    note = before["change_note"]
    if any(before[name] != now[name] for name in starts):
        note += "（期間の初日は、この変更が効力を生じる日）"
    return {**before, **{name: now[name] for name in starts}, "period_began": "", "change_note": note}


def _record(record: RecordVersion, today: date, prefix: str, marks_changes: bool) -> _Own:
    sheet = sheets.get(kind_of(record).sheet_code)
    if sheet.complete is not None:
        sheet.complete([record], today)
    layout = sheets.layout_for(sheet, record, today=today)
    # What is laid before the council prints as it was then.
    mark = sheet.standing(record, today) if record.status == Status.WITHDRAWN else ""
    baseline = _baseline(record) if marks_changes and not record.is_end else None
    fragment = sheets.render_fragment(sheet, sheet.values(record), layout, baseline, standing=mark)
    return _Own(f"{sheet.title}　{record}", fragment, {}, prefix)
