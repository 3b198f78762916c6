"""Finds the lines that releases before 0.8.0 drafted, with speakers and sentences that nobody had entered."""

from django.db.models import Exists, OuterRef, QuerySet

from councils.models import Minutes, Outcome, Utterance

_DRAFTING = ("begin_minutes", "refresh_minutes")


def invented_lines(minutes: Minutes) -> QuerySet[Utterance]:
    """Return the unedited placeholder utterances that releases before 0.8.0 generated in draft minutes.

    Minutes that are imported, finalized or under correction have none.
    """
    if minutes.follows_record or minutes.imported_from_id or minutes.settled_on or minutes.published_on:
        return Utterance.objects.none()
    trail = Utterance.history.filter(id=OuterRef("pk"))
    is_drafted = Exists(trail.filter(history_type="+", action__in=_DRAFTING))
    is_edited = Exists(trail.filter(action="edit_utterance"))
    return minutes.utterances.filter(is_drafted, ~is_edited, is_removed=False).select_related("item")


def is_outdated(line: Utterance) -> bool:
    """Return whether the result of an agenda item changed after this line of the minutes about it was created."""
    drafted = Utterance.history.filter(id=line.pk).earliest("history_id")
    changes = Outcome.history.filter(item=line.item_id, history_type="~", history_date__gte=drafted.history_date)
    return bool(changes.exists())
