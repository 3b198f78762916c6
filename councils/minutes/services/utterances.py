"""発言を書く: added, edited, moved and taken out while the 要録 is not settled."""

from django.db import transaction
from django.db.models import Max

from councils.meetings.locks import locked_minutes
from councils.minutes.services.minutes import locked
from councils.models import AgendaItem, Meeting, Minutes, Utterance
from nerima_core.common.text import name_key
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class MemberNamed(DomainError):
    """委員の氏名: members speak as （委員） only (domain §1.12)."""

    def __init__(self, speaker: str) -> None:
        super().__init__(f"「{speaker}」は委員の氏名です。会議要録では、発言者を「委員」と表記してください。")


class SpeakerCheck:
    """The names that must not stand as a speaker in the 要録 of a meeting."""

    def __init__(self, meeting: Meeting) -> None:
        self.titles = meeting.ward_attendees.filter(is_removed=False).values_list("title", flat=True)
        self.names = meeting.attendances.values_list(
            "appointment__member__surname", "appointment__member__former_names"
        )

    def names_a_member(self, speaker: str) -> bool:
        """A title of the 区側 may hold the characters of a name; any other label that does names the member."""
        label = _label(speaker)
        surnames = (one for now, former in self.names for one in [now, *(row["surname"] for row in former)])
        return label not in self.titles and any(name_key(surname) in name_key(label) for surname in surnames)


@transaction.atomic
def add_utterance(
    minutes: Minutes,
    *,
    speaker: str,
    text: str,
    actor: Actor,
    item: AgendaItem | None = None,
    remark: str = "",
    after: Utterance | None = None,
) -> Utterance:
    """発言の追加, behind `after`, else at the end.

    Raises MemberNamed, ValidationError.
    """
    minutes = locked_minutes(minutes, actor, "add_utterance")
    last = minutes.utterances.aggregate(last=Max("position"))["last"]
    position = 0 if last is None else last + 1
    if after is not None:
        position = after.position + 1
        _make_room(minutes, position, actor, "add_utterance")
    row = Utterance(minutes=minutes, position=position, speaker=speaker, text=text, item=item, remark=remark)
    return write_utterance(row, actor, "add_utterance")


@transaction.atomic
def edit_utterance(
    utterance: Utterance,
    *,
    speaker: str,
    text: str,
    lock: int,
    actor: Actor,
    item: AgendaItem | None = None,
    remark: str = "",
) -> Utterance:
    """発言の編集. Raises StaleEdit, MemberNamed, ValidationError."""
    locked(utterance.minutes)
    rules.require(actor, "edit_utterance", utterance)
    utterance = Utterance.objects.select_related("minutes__meeting").get(pk=utterance.pk)
    utterance.check_lock(lock)
    utterance.speaker, utterance.text, utterance.item, utterance.remark = speaker, text, item, remark
    utterance.kind = ""  # The words are now a person's, and no longer follow the record.
    return write_utterance(utterance, actor, "edit_utterance")


@transaction.atomic
def move_utterance(utterance: Utterance, *, up: bool, actor: Actor) -> Utterance:
    """発言の並べ替え: before the one above, or behind the one below; at the end of the row nothing happens."""
    minutes = locked(utterance.minutes)
    rules.require(actor, "move_utterance", utterance)
    rows = list(minutes.utterances.filter(is_removed=False))
    place = next(at for at, row in enumerate(rows) if row.pk == utterance.pk)
    other = place - 1 if up else place + 1
    if not 0 <= other < len(rows):
        return utterance
    rows[place], rows[other] = rows[other], rows[place]
    for position, row in enumerate(rows):
        if row.position != position:
            row.position = position
            row.save_as(actor, action="move_utterance")
    return rows[other]


@transaction.atomic
def remove_utterance(utterance: Utterance, *, actor: Actor) -> Utterance:
    """発言の削除: out of the 要録, kept in the trail."""
    locked(utterance.minutes)
    rules.require(actor, "remove_utterance", utterance)
    utterance.is_removed = True
    return utterance.save_as(actor, action="remove_utterance")


def _make_room(minutes: Minutes, position: int, actor: Actor, action: str) -> None:
    """Whatever stands at `position` goes on by one, and so on as far as there is no gap."""
    for row in minutes.utterances.filter(position__gte=position).order_by("position", "pk"):
        if row.position > position:
            break
        row.position = position = position + 1
        row.save_as(actor, action=action)


def _label(speaker: str) -> str:
    return speaker.strip().removeprefix("（").removesuffix("）").strip()


def write_utterance(row: Utterance, actor: Actor, action: str) -> Utterance:
    """Check and save it, for a service that has locked its 要録. Raises MemberNamed, ValidationError."""
    row.speaker, row.text = _label(row.speaker), "\n".join(row.text.splitlines())
    if SpeakerCheck(row.minutes.meeting).names_a_member(row.speaker):
        raise MemberNamed(row.speaker)
    return row.store_as(actor, action=action)
