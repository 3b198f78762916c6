"""会議要録の検索: for the staff what was said between the items, for everybody all that is public."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import QuerySet

from councils.minutes import confidentiality, editions
from councils.minutes.sheets import public_said
from councils.models import AgendaItem, Meeting, Minutes, MinutesStatus, Utterance
from councils.models.minutes import LineKind
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown, register, register_public
from nerima_core.search.places import Audience

KIND = "minutes"
_PLACE = 9  # stands in primary keys of documents: never changed, never used twice
# What is still being written is not found.
_READ = [MinutesStatus.SETTLED, MinutesStatus.PUBLISHED]


def register_documents() -> None:
    """Called once, while the application starts."""
    touched = {
        Minutes: lambda rows: [row.pk for row in rows],
        Utterance: lambda rows: [row.minutes_id for row in rows],
        AgendaItem: lambda rows: _of_meetings([row.meeting_id for row in rows]),
        Meeting: lambda rows: _of_meetings([row.pk for row in rows]),
    }
    register(
        DocumentKind(
            code=KIND,
            label="会議要録",
            place=_PLACE,
            view="view_minutes",
            identities=Minutes.objects.all,
            build=build,
            touched=touched,
            drafts=_with_readable_closed_speech,
            present=present,
        )
    )
    register_public(KIND, build_public, touched)


def _with_readable_closed_speech(actor: Actor) -> QuerySet:
    rows = Minutes.objects.all() if confidentiality.reads_all(actor) else Minutes.objects.none()
    return rows.values("pk")


def build(identities: Collection[int]) -> Iterable[Document]:
    """The headings, and what was said between the items; the rest is found with its item (councils.search)."""
    between: dict[int, list[Line]] = defaultdict(list)
    said = Utterance.objects.filter(minutes__in=identities, item=None, is_removed=False).order_by("position", "pk")
    for minutes, speaker, text in said.values_list("minutes", "speaker", "text"):
        between[minutes].append(Line(f"（{speaker}）", text))
    internal = set(confidentiality.with_closed_speech().filter(pk__in=identities).values_list("pk", flat=True))
    for minutes in Minutes.objects.filter(pk__in=identities, status__in=_READ).select_related("meeting"):
        lines = [Line("場所", minutes.place)]
        closed = []
        if minutes.pk in internal:  # the 区側 tells which 課 came for a closed item
            lines.append(Line("出席者", minutes.members))
            closed.append(Line("出席者", minutes.ward_side))
        else:
            lines.append(Line("出席者", f"{minutes.members}　{minutes.ward_side}"))
        if minutes.meeting.is_public:
            lines += between[minutes.pk]
        else:
            closed += between[minutes.pk]
        if closed := [line for line in closed if line.text.strip()]:
            yield Document(Audience.DRAFT, minutes.pk, "", lines=closed, version=minutes.pk)
        yield Document(Audience.STAFF, minutes.pk, minutes.title, lines=[line for line in lines if line.text.strip()])


def build_public(identities: Collection[int]) -> Iterable[Document]:
    """What everybody reads of the published 要録 of open meetings."""
    rows = editions.as_published(editions.online().filter(pk__in=identities))
    texts = public_texts(rows)
    for minutes in rows:
        lines = [Line(label, text) for label, text in texts[minutes.pk]]
        yield Document(Audience.PUBLIC, minutes.pk, minutes.title, lines=lines)


def public_texts(rows: Collection[Minutes]) -> Mapping[int, list[tuple[str, str]]]:
    """By 要録 its public texts with their labels: items, and what was said outside of closed ones."""
    found: dict[int, list[tuple[str, str]]] = defaultdict(list)
    by_meeting = {minutes.meeting_id: minutes.pk for minutes in rows}
    naming = {minutes.pk for minutes in rows if minutes.names_closed_items}
    items = AgendaItem.objects.filter(meeting__in=by_meeting, is_removed=False)
    for item in items.only("meeting", "title", "is_public", "public_title"):
        is_named = item.is_public or by_meeting[item.meeting_id] in naming
        found[by_meeting[item.meeting_id]].append(("議題", item.title if is_named else item.public_wording))
    for minutes, utterances in editions.published_utterances(rows).items():
        for one in public_said(utterances, names_closed_items=minutes in naming):
            # The first line of a heading is the item's title, which is among them already.
            paragraphs = one["paragraphs"][1:] if one.get("kind") == LineKind.HEADING else one["paragraphs"]
            label = f"（{one['speaker']}）" if one["speaker"] else LineKind(one["kind"]).label
            if paragraphs:
                found[minutes].append((label, "\n".join(paragraphs)))
    return found


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: the 要録 with the day of its meeting."""
    rows = rules.permitted(Minutes.objects.filter(pk__in=[*identities, *versions]), user, "view_minutes")
    found = {
        minutes.pk: Shown(
            title=minutes.title,
            url=minutes.get_absolute_url(),
            number="",
            department=f"{minutes.meeting}　{minutes.when}",
            state="in_force" if minutes.status == MinutesStatus.PUBLISHED else "scheduled",
            state_words=minutes.get_status_display(),
        )
        for minutes in rows.select_related("meeting__body")
    }
    return found, found


def _of_meetings(meetings: Sequence[Any]) -> list[int]:
    return list(Minutes.objects.filter(meeting__in=meetings).values_list("pk", flat=True))
