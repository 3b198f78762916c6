"""The page of a paper (資料) that shows the workflow (事務処理の流れ), numbered, under its figure (システム構成図).

It prints `Paper.flow_steps`, a copy of the records' steps, so that an approved paper stays as it is.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import groupby

from nerima_core.files.models import StoredFile
from nerima_core.printing.pdf import PICTURE
from registry.records.models import Paper, PaperAttachment, RecordVersion
from registry.records.models.papers import FIGURE_NAME, FIGURE_WORD
from registry.records.papers.figures import is_picture
from registry.records.papers.flow_figure import Figure, as_png, lay_out

_CIRCLED = [chr(code) for code in (*range(0x2460, 0x2474), *range(0x3251, 0x3260), *range(0x32B1, 0x32C0))]  # ① to ㊿


@dataclass(frozen=True)
class FlowPage:
    """One workflow. Its figure is `drawn` or the picture at `src`; with neither, it is attached apart or absent.

    `activities` says whose workflow it is, if the paper has several.
    """

    title: str
    activities: str
    steps: list[str]
    drawn: Figure | None = None
    src: str = ""


def steps_of(records: Iterable[RecordVersion]) -> list[dict[str, str]]:
    """Return the rows for `Paper.flow_steps`. Records with the same steps share one workflow."""
    flows: list[tuple[list[dict[str, str]], list[str]]] = []
    for record in records:
        if not record.is_end and (steps := getattr(record, "flow_steps", None)):
            names = next((names for known, names in flows if known == steps), None)
            if names is None:
                flows.append((steps, names := []))
            names.append(record.activity_name)
    return [
        {"flow": str(number), "activities": "、".join(dict.fromkeys(names)) if len(flows) > 1 else "", **step}
        for number, (steps, names) in enumerate(flows, start=1)
        for step in steps
    ]


def with_figure_listed(attachments: str, is_listed: bool) -> str:
    """Return the text of the section 添付資料 with or without the line that names the figure."""
    if not is_listed:
        return "\n".join(line for line in attachments.split("\n") if line != f"・{FIGURE_NAME}")
    return attachments if FIGURE_WORD in attachments else f"・{FIGURE_NAME}\n{attachments}".strip()


def figure_line(paper: Paper) -> PaperAttachment | None:
    """Return the paper's attachment that is its workflow's figure, preferring one with a file. None without steps."""
    if not paper.flow_steps:
        return None
    lines = paper.attachments.in_use().filter(is_omitted=False, attachment__name__contains=FIGURE_WORD)
    found = list(lines.select_related("attachment__file"))
    return next((line for line in found if line.attachment.file), next(iter(found), None))


def picture_of(line: PaperAttachment | None) -> StoredFile | None:
    """Return the attached picture that prints above the steps. One that stands in the paper's text is not repeated."""
    stored = line.attachment.file if line and not line.in_text else None
    return stored if stored and is_picture(stored) else None


def flow_pages(paper: Paper, address: Callable[[StoredFile], str]) -> list[FlowPage]:
    """Return a page for each of the paper's workflows. `address` gives the URL of an attached picture."""
    line = figure_line(paper)
    picture = picture_of(line)
    is_attached = line is not None and line.attachment.file is not None
    pages = []
    for _, rows in groupby(paper.flow_steps, key=lambda row: row["flow"]):
        steps = list(rows)
        drawn = None if is_attached else lay_out(steps)
        name = line.attachment.name if line else FIGURE_NAME
        pages.append(
            FlowPage(
                title=name if drawn or picture else "事務処理の流れ",
                activities=steps[0]["activities"],
                steps=[f"{mark}　{step['step']}" for mark, step in zip(_CIRCLED, steps, strict=False)],
                drawn=drawn,
                src=address(picture) if picture else "",
            )
        )
    return pages


def with_pictures(pages: Sequence[FlowPage]) -> tuple[list[FlowPage], dict[str, bytes]]:
    """Return the pages with their drawn figures turned into pictures, and those pictures by digest."""
    converted = []
    pictures = {}
    for page in pages:
        if page.drawn is None:
            converted.append(page)
        else:
            content = as_png(page.drawn)
            digest = sha256(content).hexdigest()
            pictures[digest] = content
            converted.append(replace(page, drawn=None, src=PICTURE + digest))
    return converted, pictures
