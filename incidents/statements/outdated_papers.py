"""What a letter or a press release told, and is no longer true."""

from collections.abc import Iterator, Sequence

from django.db.models import prefetch_related_objects

from dispatches.models import Status
from incidents.models import Incident, Quantity, Reach, Statement, StatementKind, StatementStatus, Strand
from incidents.publication.corrections import former_figure
from incidents.publication.wording import FOR_OUTSIDE
from incidents.statements import composition
from incidents.statements.comparison import numbers_in
from incidents.statements.facts import Facts
from incidents.statements.form_items import LAW
from incidents.statements.outside import for_outside

_TOLD = ("overview", "data_items", "cause", "secondary_damage")


def sent_outside(papers: Sequence[Statement]) -> list[Statement]:
    """The letters and releases that stand, with their sections in one query; `papers` are `with_dispatch`."""
    sent = [row for row in papers if row.kind in FOR_OUTSIDE and row.status == StatementStatus.ISSUED]
    sent = [row for row in sent if not row.is_destroyed]  # type: ignore[attr-defined]
    sent = [row for row in sent if row.sent_on and row.stage != Status.REPLACED]
    prefetch_related_objects(sent, "sections")
    return sent


def outdated_release(counts: Sequence[Quantity], papers: Sequence[Statement]) -> Statement | None:
    """The last press release, if it gave other figures than `counts`."""
    for row in [one for one in sent_outside(papers) if one.kind == StatementKind.PRESS_RELEASE][-1:]:
        said = numbers_in("".join(one.text for one in row.sections.all() if one.key == "persons"))
        if said and any(one.value and one.value not in said for one in counts):
            return row
    return None


def untrue_headings(incident: Incident, papers: Sequence[Statement]) -> list[str]:
    """Of the letters since the last one to those who had been told."""
    sent = [row for row in sent_outside(papers) if row.kind == StatementKind.NOTICE]
    first = max((at for at, row in enumerate(sent) if (row.coverage or {}).get("reach") == Reach.TOLD), default=0)
    return list(dict.fromkeys(heading for row in sent[first:] for heading in _untrue(incident, row)))


def _untrue(incident: Incident, letter: Statement) -> Iterator[str]:
    """What has only been added leaves a letter true. An earlier release drafted it without `for_outside`."""
    told = [row for row in letter.sections.all() if row.key in _TOLD and not row.is_removed]
    specs = [{"key": key, "heading": "", "style": ""} for key in (*_TOLD, "other")]
    wording = {"sections": specs, "letterhead": bool(letter.seal)}
    details = {LAW: ""} if letter.seal else {}
    facts = Facts(incident, letter.paper_day, {Strand.COURSE: []}, {}, [], [], [], [], [], details=details)
    now = [one for each in (facts, for_outside(facts)) for one in composition.draft(each, letter.kind, "", wording)]
    for row in told:
        lines = [line for one in now if one.key == row.key for line in one.text.splitlines()]
        is_true = all(
            any(composition.says_the_same(row.key, old, new) for new in lines) for old in row.drafted.splitlines()
        )
        if not is_true or (row.key == "overview" and former_figure(incident, row.text)):
            yield row.heading
