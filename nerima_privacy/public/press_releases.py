"""The press releases shown on the public pages of incidents, as plain text."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from incidents.models import ReleasePosting, Statement, Style
from incidents.publication.postings import posted_releases
from incidents.statements import sheets
from incidents.statements.joint_releases import incidents_of
from incidents.timeline import printed_rows
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import TypesetBlock, typeset_blocks


@dataclass(frozen=True)
class Section:
    heading: str
    text: str
    style: str
    opens_text: bool  # whether the page shows the heading 本文 (body) if it has none

    @property
    def rows(self) -> Sequence[printed_rows.Row]:
        return printed_rows.read(self.text) if self.style == Style.TIMELINE else []

    @property
    def pieces(self) -> list[TypesetBlock]:
        return list(typeset_blocks(clean(self.text)))


@dataclass(frozen=True)
class Release:
    title: str
    sent_on: date | None
    sections: Sequence[Section]


def of_incidents(keys: Collection[int]) -> dict[int, list[Release]]:
    """Return a dict from incident pk to its posted press releases, newest first."""
    papers = posted_releases().filter(Q(incident__in=keys) | Q(joint__incident__in=keys)).distinct().with_dispatch()
    found = defaultdict(list)
    for paper in papers.prefetch_related("sections", "joint").order_by("-issued_on", "-pk"):
        for key in (paper.incident_id, *(joint.incident_id for joint in paper.joint.all())):
            found[key].append(_release(paper))
    return found


def incident_keys(postings: Sequence[ReleasePosting]) -> list[int]:
    return [incident.pk for posting in postings for incident in incidents_of(posting.statement)]


def _release(paper: Statement) -> Release:
    printed = [section for section in sheets.values(paper)["sections"] if section["text"].strip()]
    sections: list[Section] = []
    for row in printed:
        is_below_head = bool(sections) and sections[-1].style == Style.HEAD
        # keeps the look that an earlier software release gave it
        opens_text = is_below_head or paper.account_version_id is None
        sections.append(Section(row["heading"], row["text"], row["style"], opens_text))
    return Release(paper.title, paper.sent_on, sections)
