"""Finds what has changed in a meeting's record since its minutes were generated."""

from itertools import pairwise

from django.db.models import F, OuterRef, Q, Subquery

from councils.meetings.discrepancies import changed_since_minutes
from councils.minutes.drafting import EXPLANATION_LINE, headings_of
from councils.minutes.legacy_lines import invented_lines, is_outdated
from councils.models import AgendaItem, Minutes, MinutesStatus
from councils.models.minutes import LineKind
from nerima_core.history.fact_snapshots import ChangedFact

_MANUAL_EDIT_ACTIONS = ("edit_minutes", "abandon_minutes_correction")


def outdated_headings(minutes: Minutes) -> dict[str, str]:
    """Return a dict from field name to current value for the minutes' header fields that differ from the meeting.

    Fields that were entered by hand or imported, according to the audit trail, are excluded. So is a blank current
    value if the minutes are finalized or still in an earlier release's format.
    """
    trail = list(Minutes.history.filter(id=minutes.pk).order_by("history_id"))
    if not trail or trail[0].action != "begin_minutes":
        return {}
    found = {}
    may_be_emptied = minutes.follows_record and not minutes.settled_on
    for name, now in headings_of(minutes.meeting, in_detail=minutes.follows_record).items():
        writes = [row.action for last, row in pairwise(trail) if getattr(last, name) != getattr(row, name)]
        is_typed = writes and writes[-1] in _MANUAL_EDIT_ACTIONS
        if (now or may_be_emptied) and now != getattr(minutes, name) and not is_typed:
            found[name] = now
    return found


def live_headings(minutes: Minutes) -> dict[str, str]:
    """Return the current header values that draft minutes show instead of their stored ones; `{}` once finalized."""
    return {} if minutes.settled_on else outdated_headings(minutes)


def minutes_changes(minutes: Minutes) -> list[ChangedFact]:
    """Return what has changed in a meeting's record since its minutes were finalized; `[]` for published minutes.

    This covers the header fields and, for each agenda item, who explained it, its result and whether it was made
    non-public. For a draft, it lists only the changed results behind lines that releases before 0.8.0 generated.
    """
    if minutes.status == MinutesStatus.PUBLISHED:
        return []
    outdated = outdated_headings(minutes) if minutes.settled_on else {}
    headings = [
        ChangedFact(str(getattr(Minutes, name).field.verbose_name), getattr(minutes, name), now)
        for name, now in outdated.items()
    ]
    items = changed_since_minutes(minutes.meeting) if minutes.settled_on else []
    items.extend(dict.fromkeys(line.item for line in invented_lines(minutes) if line.item and is_outdated(line)))
    results = [ChangedFact(f"「{item}」の結果") for item in items]
    return [*headings, *outdated_explainers(minutes), *results, *_closed_since_settling(minutes)]


def _closed_since_settling(minutes: Minutes) -> list[ChangedFact]:
    """Return a change for each agenda item made non-public after the minutes were finalized.

    Nobody has checked what the text reveals about these items.
    """
    if not minutes.settled_on:
        return []
    settlings = Minutes.history.filter(id=minutes.pk, action="settle_minutes").order_by("-history_id")
    then = AgendaItem.history.filter(
        id=OuterRef("pk"), history_date__lte=Subquery(settlings.values("history_date")[:1])
    )
    was_public = Subquery(then.order_by("-history_id").values("is_public")[:1])
    items = minutes.meeting.items.alias(was_public=was_public).filter(is_public=False, was_public=True)
    return [ChangedFact(f"「{item}」の公開の別", "公開", "非公開") for item in items]


def outdated_explainers(minutes: Minutes) -> list[ChangedFact]:
    """Return a change for each agenda item whose explaining official (説明者) differs from the finalized minutes.

    Returns `[]` for minutes that are not finalized, were imported or are still in an earlier release's format.
    """
    if not (minutes.settled_on and minutes.follows_record):
        return []
    is_said = Q(kind="", is_removed=False, speaker=F("item__explainer"), text__regex=EXPLANATION_LINE)
    rows = minutes.utterances.filter(is_said | Q(kind=LineKind.EXPLANATION)).order_by("kind", "-is_removed", "pk")
    printed = dict(rows.values_list("item", "speaker"))
    return [
        ChangedFact(f"「{item}」の説明者", printed.get(item.pk, ""), item.explainer)
        for item in minutes.meeting.items.filter(is_removed=False)
        if printed.get(item.pk, "") != item.explainer
    ]
