"""資料一式: 次第, 資料１…n with what is attached, and every 記録票 of the agenda, as one PDF for the members."""

from collections.abc import Callable, Iterator, Mapping
from concurrent.futures.process import BrokenProcessPool
from dataclasses import dataclass, field, replace
from datetime import date
from io import BytesIO

from django.template.loader import render_to_string

from councils.agenda import sheets as agenda
from councils.agenda.agenda import fullwidth
from councils.amendments import sheets as amendment
from councils.meetings.historical_data import as_held
from councils.members.naming import names_of
from councils.models import AgendaItem, Attendance, Meeting, MeetingAttachment, MeetingPaper
from councils.papers import sheets as meeting_paper
from councils.papers.filing_summary import has_summary
from councils.papers.packet_records import remaining_records
from councils.papers.uploads import current_uploads, with_uploads
from nerima_core.files.gate.queries import clean_keys, withheld_files
from nerima_core.files.gate.services import FileHeld, outgoing_content
from nerima_core.history.errors import DomainError
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.packet_binding import Section, bind
from nerima_core.printing.pdf_cache import render
from nerima_core.printing.pdf_concatenation import PdfPart
from nerima_core.printing.render_pool import RenderPool
from registry.records.models import RecordVersion
from registry.records.papers.packet import Render, packet_parts, record_parts

CODE = "packet"
ON_DESK = "机上配布"
DRAFT = "未確定"
NOT_FOR_OBSERVERS = "非公開（傍聴人には配布できません）"
Step = Callable[[int, int], None]


@dataclass
class _Run:
    """One printing: what holds for all its papers."""

    today: date
    allow_missing: bool
    render: Render = render
    printed: dict[str, str] = field(
        default_factory=dict
    )  # digest of an attachment → how the paper that has it is called
    layouts: dict[str, SheetLayout] = field(default_factory=dict)  # of the free papers: all of the meeting's day
    clean_files: set[int] = field(default_factory=set)
    # The proposals whose changes are marked. A packet of an earlier release had no marks, and prints as it was.
    marked: set[int | None] = field(default_factory=set)


def print_packet(
    meeting: Meeting,
    today: date,
    allow_missing: bool,
    *,
    member: Attendance | None = None,
    is_double_sided: bool | None = None,
    press: RenderPool | None = None,
    step: Step = lambda done, total: None,
) -> bytes:
    """資料一式の印刷; `member`: the copy of one member; `step` is told after each paper.

    Without `is_double_sided` it is bound like the meeting's latest packet, so that all copies have the same pages.
    With a `press` its papers are laid out side by side. Raises MissingGlyphs, NoLayout, ContentChanged, DomainError.
    A member's copy is for handing out, so it also raises FileHeld while an upload is withheld.
    """
    if member and (withheld := withheld_files(current_uploads(papers_of(meeting)))):
        raise FileHeld(withheld[0])
    run = _Run(today, allow_missing, press.render if press else render)
    if is_double_sided is None:
        latest = meeting.distributions.filter(paper=None).first()
        is_double_sided = latest is not None and latest.is_double_sided
    with as_held(meeting) as held:
        sheet = sheets.get(agenda.CODE)
        layout = sheets.layout_for(sheet, held, today=today)
        values = sheet.values(held)
        papers = papers_of(held)
        sections = _sections(held, papers, run)
    step(0, len(sections))
    for done, section in enumerate(sections, start=1):
        _wait_for(section)
        step(done, len(sections))
    numbers = {label_of(paper): meeting_paper.number_of(paper) for paper in papers if held.lists_pages}
    front = _agenda_section(values, layout, _page_offsets(sections, numbers, is_double_sided), is_double_sided, run)
    name = f"{_name(member)}委員" if member else ""
    return bind([front, *sections], title=f"{held}資料", name=name, is_double_sided=is_double_sided)


def _page_offsets(sections: list[Section], numbers: Mapping[str, str], is_double_sided: bool) -> dict[str, int]:
    """Return how many pages lie between the 次第 and each paper, by the number that `numbers` has for its label."""
    offsets = {}
    pages = 0
    for section in sections:
        if section.label in numbers:
            offsets[numbers[section.label]] = pages
        pages += section.count_pages(is_double_sided=is_double_sided)
    return offsets


def _agenda_section(
    values: sheets.Values, layout: SheetLayout, offsets: Mapping[str, int], is_double_sided: bool, run: _Run
) -> Section:
    """Return the 次第 with each paper's first page. Those depend on its own length, so a long one is laid out again."""
    length = 2 if is_double_sided else 1
    while True:
        first_pages = {number: length + offset + 1 for number, offset in offsets.items()}
        fragment = sheets.render_fragment(sheets.get(agenda.CODE), {**values, "first_pages": first_pages}, layout)
        content = run.render(output.checked([fragment], allow_missing=run.allow_missing), title="次第")
        section = Section("次第", [PdfPart("次第", content)])
        _wait_for(section)
        needed = section.count_pages(is_double_sided=is_double_sided)
        if needed <= length or not offsets:
            return section
        length = needed


def _sections(meeting: Meeting, papers: list[MeetingPaper], run: _Run) -> list[Section]:
    run.clean_files = clean_keys(current_uploads(with_uploads(papers)))
    run.marked = _marked(papers)
    remaining = remaining_records(meeting, papers, run.today)
    bound = [(paper.item, _section(paper, run, remaining.after_paper.get(paper.pk, []))) for paper in papers]
    for name, line, records in remaining.alone:
        parts = _records(records, line.item, run)
        section = Section(
            f"{name}　記録票　{line.item.title}", parts, f"{name}記録票", restriction=_restriction(line.item, meeting)
        )
        bound.append((line.item, section))
    # A meeting that was prepared before papers were made from proposals keeps the order of its 資料番号.
    if run.marked or any(item.point for item, _ in bound):
        places = list(meeting.items.values_list("pk", flat=True))
        bound.sort(key=lambda pair: places.index(pair[0].pk))
    return [section for _, section in bound]


def print_paper(paper: MeetingPaper, today: date, allow_missing: bool) -> bytes:
    """一つの資料の印刷, with what is attached. Raises as `print_packet`."""
    with as_held(paper.meeting) as held:
        papers = papers_of(held)
        paper = next((row for row in papers if row == paper), paper)  # with the relations of the meeting's day
        remaining = remaining_records(held, papers, today)
        run = _Run(today, allow_missing, marked=_marked(papers))
        section = _section(paper, run, remaining.after_paper.get(paper.pk, []))
    return bind([section], title=str(paper))


def papers_of(meeting: Meeting) -> list[MeetingPaper]:
    """The meeting's papers in the order of their numbers, with all that printing them asks for."""
    rows = meeting.papers.filter(is_removed=False).select_related(
        "item__consultation",
        "item__proposal",
        "item__amendment__body",
        "meeting__body",
        "meeting__term",
        "paper__proposal__department__parent__parent",
        "file",
    )
    return list(
        rows.prefetch_related(
            "paper__sections",
            "attachments__file",
            "attachments__same_as__file",
            "attachments__same_as__paper__item__consultation",
        ).order_by("number", "branch", "pk")
    )


def words_of(paper: MeetingPaper) -> str:
    """How another paper names this one: 「諮問第９号」, else 「資料４」."""
    consultation = paper.item.consultation
    return f"諮問第{fullwidth(consultation.number)}号" if consultation else label_of(paper)


def label_of(paper: MeetingPaper) -> str:
    """「資料６」, as it stands in the box."""
    return f"資料{meeting_paper.number_of(paper)}"


def _marked(papers: list[MeetingPaper]) -> set[int | None]:
    return {paper.item.proposal_id for paper in papers if paper.is_from_filing}


def _records(records: list[RecordVersion], item: AgendaItem, run: _Run) -> list[PdfPart]:
    marks_changes = item.proposal_id in run.marked
    return record_parts(records, run.today, run.allow_missing, render=run.render, marks_changes=marks_changes)


def _name(member: Attendance) -> str:
    roster = [row.member for row in member.meeting.attendances.seated().select_related("appointment__member")]
    (name,) = names_of([member.member], among=roster)
    return name


def _wait_for(section: Section) -> None:
    try:
        for part in section.parts:
            part.pdf  # noqa: B018  it is there from now on
    except BrokenProcessPool as death:
        raise DomainError(f"{section.bookmark}を印刷できません。本文を見直すか、PDFにして登録してください。") from death


def _section(paper: MeetingPaper, run: _Run, records: list[RecordVersion]) -> Section:
    import pikepdf

    try:
        parts = [*_own(paper, run), *_attached(paper, run)]
        for part in parts:
            if part.is_foreign:
                pikepdf.open(BytesIO(part.pdf)).close()
    except pikepdf.PdfError as refusal:
        raise DomainError(f"{paper.label}「{paper.title}」のPDFを読み込めません。差し替えてください。") from refusal
    parts += _records(records, paper.item, run)
    notes = [ON_DESK] if paper.on_desk else []
    if paper.is_requested or (paper.paper is None and not paper.is_ready):
        notes.append(DRAFT)
    bookmark = f"{label_of(paper)}　{''.join(paper.title.splitlines())}"
    return Section(bookmark, parts, label_of(paper), "・".join(notes), _restriction(paper.item, paper.meeting))


def _restriction(item: AgendaItem, meeting: Meeting) -> str:
    is_closed = not (item.is_public and meeting.is_public)
    return NOT_FOR_OBSERVERS if is_closed and item.marks_closed_pages else ""


def _own(paper: MeetingPaper, run: _Run) -> Iterator[PdfPart]:
    if paper.paper is not None:
        if has_summary(paper):
            yield _sheet_part(meeting_paper.CODE, paper, "案件の概要", run)
        else:
            paper.paper.printed_number = label_of(paper)
        yield from packet_parts(
            paper.paper,
            run.today,
            run.allow_missing,
            printed=run.printed,
            words=words_of(paper),
            render=run.render,
            marks_changes=paper.item.proposal_id in run.marked,
        )
    elif paper.item.amendment is not None and not paper.text and paper.file is None:
        paper.item.amendment.printed_number = label_of(paper)
        yield _sheet_part(amendment.CODE, paper.item.amendment, paper.title, run)
    elif paper.file is not None:
        yield PdfPart(paper.title, outgoing_content(paper.file, run.clean_files), is_foreign=True)
    else:
        yield _sheet_part(meeting_paper.CODE, paper, paper.title, run)


def _attached(paper: MeetingPaper, run: _Run) -> Iterator[PdfPart]:
    """PDFs behind the paper; what another paper has is named instead: 「以下資料は、…と同一のため省略する。」

    What was named after a paper that is no longer laid before the meeting goes with the first that names it.
    """
    omitted: dict[str, list[MeetingAttachment]] = {}
    for row in [row for row in paper.attachments.all() if not row.is_removed]:
        if row.is_printed_elsewhere:
            omitted.setdefault(words_of(row.same_as.paper), []).append(row)
        elif row.same_as is not None and row.stored.digest in run.printed:
            omitted.setdefault(run.printed[row.stored.digest], []).append(row)
        else:
            run.printed.setdefault(row.stored.digest, words_of(paper))
            yield PdfPart(row.name, outgoing_content(row.stored, run.clean_files), is_foreign=True)
    if omitted:
        fragment = render_to_string("records/_sheet_omitted.html", {"groups": list(omitted.items())})
        checked = output.checked([fragment], allow_missing=run.allow_missing)
        yield PdfPart("同一のため省略", run.render(checked, title="同一のため省略"))


def _sheet_part(code: str, row: object, bookmark: str, run: _Run) -> PdfPart:
    sheet = sheets.get(code)
    if code not in run.layouts:
        run.layouts[code] = sheets.layout_for(sheet, row, today=run.today)
    fragment = sheets.render_fragment(sheet, sheet.values(row), run.layouts[code])
    return PdfPart(bookmark, run.render(output.checked([fragment], allow_missing=run.allow_missing), title=bookmark))


def register_packet() -> None:
    """Called once, while the application starts: the command prints a packet as it prints a sheet."""
    first = sheets.get(agenda.CODE)
    sheets.register(replace(first, code=CODE, title="資料一式", bound=print_packet))
