"""審議会の議題の検索: what was asked and told at meetings, decided, said and laid before them; the precedents."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from councils.minutes import confidentiality
from councils.models import AgendaItem, Meeting, MeetingPaper, Minutes, MinutesStatus, Outcome, Utterance
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.organization.permissions.states import REJECTED, SETTLED, WAITING
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown
from nerima_core.search.places import Audience
from registry.records.models import Paper, PaperSection, Proposal

KIND = "agenda-item"
_PLACE = 8  # stands in primary keys of documents: never changed, never used twice
# What is still being written is not found.
_READ = [MinutesStatus.SETTLED, MinutesStatus.PUBLISHED]
# In these states a file's papers and records are what the council gets, and so open to all staff. One that is back in
# its department is being rewritten, whatever agenda it once stood on.
BEFORE_THE_COUNCIL = [*WAITING, *SETTLED, REJECTED]


def build(identities: Collection[int]) -> Iterable[Document]:
    """An item's title, outcome, conditions, dissent, papers, and what was said where the 要録 is settled.

    All staff find a closed item by its public wording; the rest is a second document, which only its readers find.
    """
    items = AgendaItem.objects.filter(pk__in=identities, is_removed=False)
    items = items.select_related("meeting__body", "consultation", "outcome")
    said, papers = _said(identities), _papers(identities)
    for item in items:
        outcome = getattr(item, "outcome", None)
        heard_at = Line("会議", f"{item.meeting}　{item.consultation or ''}")
        results = []
        if outcome is not None and not outcome.is_undone:
            results = [
                Line("結果", f"{outcome.label}　{outcome.phrase}"),
                Line("付された条件", outcome.conditions),
                Line("付帯意見", outcome.opinion),
                Line("反対の意見", outcome.dissent),
            ]
        lines = [Line("説明担当課", item.presenter), Line("論点", item.point)]
        lines += results + papers[item.pk] + said[item.pk]
        if item.is_closed:
            yield Document(Audience.DRAFT, item.pk, item.title, lines=_filled(lines), version=item.pk)
            yield Document(Audience.STAFF, item.pk, item.public_wording, lines=[heard_at])
        else:
            yield Document(Audience.STAFF, item.pk, item.title, lines=_filled([heard_at, *lines]))


def _filled(lines: Iterable[Line]) -> list[Line]:
    return [line for line in lines if line.text.strip()]


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: the item with its meeting and what came of it."""
    rows = AgendaItem.objects.filter(pk__in=[*identities, *versions], is_removed=False)
    found = {}
    items = list(rows.select_related("meeting__body", "consultation", "outcome"))
    hidden = confidentiality.hidden_among(items, user)
    for item in items:
        outcome = getattr(item, "outcome", None)
        settled = outcome is not None and not outcome.is_undone
        result = outcome.label if outcome is not None and settled else "未審議"
        found[item.pk] = Shown(
            title=item.public_wording if item.pk in hidden else item.title,
            url=f"{item.meeting.get_absolute_url()}#item-{item.pk}",
            number=str(item.consultation or ""),
            department=str(item.meeting) if item.pk in hidden else f"{item.meeting}　{item.presenter}",
            state="in_force" if settled else "scheduled",
            state_words="非公開" if item.pk in hidden else result,
        )
    closed = {pk: replace(found[pk], title=f"{found[pk].title}（非公開の審議）") for pk in versions if pk in found}
    return (found, closed) if rules.may(user, "view_agenda") else ({}, {})


def _said(identities: Collection[int]) -> Mapping[int, list[Line]]:
    """By item what was said about it, or about what was voted on together with it."""
    together = voted_together(identities)
    rows = Utterance.objects.filter(item__in=together, kind="", is_removed=False, minutes__status__in=_READ)
    found: dict[int, list[Line]] = defaultdict(list)
    columns = ("item", "item__is_public", "item__meeting__is_public", "speaker", "text")
    for item, is_item_public, is_meeting_public, speaker, text in rows.order_by("position", "pk").values_list(*columns):
        is_shared = is_item_public and is_meeting_public  # items that had one vote may have different readers
        found_under = together[item] if is_shared else {item}
        for asked in found_under:
            found[asked].append(Line(f"（{speaker}）", text))
    return found


def voted_together(identities: Collection[int]) -> dict[int, set[int]]:
    """By an item those of `identities` that it was dealt with together: itself, and what had one vote with it."""
    found: dict[int, set[int]] = defaultdict(set)
    for pk in identities:
        found[pk].add(pk)
    votes = Outcome.objects.filter(item__in=identities, is_undone=False, vote__isnull=False).values("vote")
    by_vote: dict[int, list[int]] = defaultdict(list)
    for vote, item in Outcome.objects.filter(vote__in=votes, is_undone=False).values_list("vote", "item"):
        by_vote[vote].append(item)
    asked = set(identities)
    for items in by_vote.values():
        for item in items:
            found[item] |= asked.intersection(items)
    return found


def _papers(identities: Collection[int]) -> Mapping[int, list[Line]]:
    """By item the papers laid before the meeting: their own text, or that of the file's paper."""
    rows = list(MeetingPaper.objects.filter(item__in=identities, is_removed=False).order_by("number", "branch"))
    sections: dict[int, list[str]] = defaultdict(list)
    parts = PaperSection.objects.filter(
        paper__in=[row.paper_id for row in rows if row.paper_id],
        paper__is_removed=False,
        paper__proposal__status__in=BEFORE_THE_COUNCIL,
    )
    for paper, text in parts.order_by("pk").values_list("paper", "text"):
        sections[paper].append(text)
    found: dict[int, list[Line]] = defaultdict(list)
    for row in rows:
        text = "\n".join(sections[row.paper_id]) if row.paper_id else row.text
        found[row.item_id].append(Line(row.label, f"{row.title}\n{text}"))
    return found


def _of_papers(papers: Sequence[int]) -> list[int]:
    rows = MeetingPaper.objects.filter(paper__in=papers, is_removed=False)
    return list(rows.values_list("item", flat=True))


def _of_proposals(proposals: Sequence[Proposal]) -> list[int]:
    rows = MeetingPaper.objects.filter(paper__proposal__in=[row.pk for row in proposals], is_removed=False)
    return list(rows.values_list("item", flat=True))


def _of_meetings(meetings: Sequence[Any]) -> list[int]:
    return list(AgendaItem.objects.filter(meeting__in=meetings).values_list("pk", flat=True))


DOCUMENTS = DocumentKind(
    code=KIND,
    label="審議会の議題",
    place=_PLACE,
    view="view_agenda",
    identities=lambda: AgendaItem.objects.filter(is_removed=False),
    build=build,
    touched={
        # Closing an item also takes its speech from those that had one vote with it.
        AgendaItem: lambda rows: [
            *(row.pk for row in rows),
            *_of_meetings([row.meeting_id for row in rows if not row.is_public]),
        ],
        Outcome: lambda rows: [row.item_id for row in rows],
        Utterance: lambda rows: [row.item_id for row in rows if row.item_id],
        MeetingPaper: lambda rows: [row.item_id for row in rows],
        Paper: lambda rows: _of_papers([row.pk for row in rows]),
        Proposal: _of_proposals,
        PaperSection: lambda rows: _of_papers([row.paper_id for row in rows]),
        Minutes: lambda rows: _of_meetings([row.meeting_id for row in rows]),
        Meeting: lambda rows: _of_meetings([row.pk for row in rows]),
    },
    drafts=lambda user: confidentiality.readable_items(user).values("pk"),
    present=present,
)
