"""Published minutes and their corrections, made by the services."""

from councils.minutes.importing.parser import read_minutes
from councils.minutes.importing.source import source_of, split_lines
from councils.minutes.services.minutes import begin_minutes, publish_minutes, send_minutes, settle_minutes
from councils.minutes.services.minutes_corrections import correct_minutes
from councils.minutes.services.utterances import add_utterance, edit_utterance
from nerima_core.history.write_context import SYSTEM
from tests.councils.sittings import adjourned

FIRST, SECOND = "住所の話です。", "電話番号の話です。"


def parse(text, answers=None):
    return read_minutes(source_of(split_lines(text), []), answers)


def settled(minutes):
    return settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM)


def published_minutes(meeting, item=None):
    """Their last utterance says FIRST."""
    minutes = begin_minutes(adjourned(meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text=FIRST, item=item, actor=SYSTEM)
    return publish_minutes(settled(minutes), actor=SYSTEM)


def reworded(minutes, text=SECOND):
    said = minutes.utterances.filter(is_removed=False, kind="").last()
    edit_utterance(said, speaker=said.speaker, text=text, item=said.item, lock=said.lock, actor=SYSTEM)
    return minutes


def corrected(minutes, text=SECOND):
    """With a correction that is settled, and not published yet."""
    return settled(reworded(correct_minutes(minutes, reason="聞き違いのため", actor=SYSTEM), text))
