"""Finds what public minutes reveal about closed-session items: a title, or a shared vote or condition."""

import re
from collections.abc import Iterable, Iterator, Mapping

from django.db.models import Exists, OuterRef

from councils.minutes.ordering import agenda_lines, ordered_utterances
from councils.models import AgendaItem, Meeting, Method, Minutes, MinutesStatus, Outcome
from councils.models.minutes import HEADINGS
from nerima_core.common.text import name_key
from nerima_core.history.errors import DomainError

# Shorter strings occur anywhere, so they are searched for only as the full title of an item on this meeting's agenda.
_DISTINCTIVE_LENGTH = 6
# A speaker shortens a title. One sentence gives it away with eight of its letters, in runs of at least four.
_TELLING_LENGTH = 8
_SHORTEST_TERM = 4
_OUTCOME_TEXTS = {"conditions": "条件", "opinion": "付帯意見", "dissent": "反対の意見"}
_ENDING = name_key("について")


def leaks_in(minutes: Minutes) -> list[str]:
    """Describe the closed-session titles, and the votes, conditions or opinions shared with closed items, in public
    minutes.

    Other ways of revealing a closed-session item are not detected. Example: 「…について（非公開の議題名）」.
    """
    if not minutes.meeting.is_public:
        return []
    closed = _closed_items()
    if not closed:
        return []
    found = [f"{title}（非公開の議題名）" for title in titles_in(_public_texts(minutes), closed, minutes.meeting)]
    if any(item.meeting_id == minutes.meeting_id for item in closed):
        found += _shared_results(minutes)
    return found


def leak_warnings(minutes: Minutes) -> list[str]:
    """Return a one-element list warning that the minutes reveal closed-session items, or `[]` if they do not.

    For finalized or published minutes. The warning says how to fix the problem.
    """
    leaks = leaks_in(minutes)
    if not leaks:
        return []
    is_published = minutes.status == MinutesStatus.PUBLISHED
    way_out = "公開を停止して訂正してください" if is_published else "差し戻してください"
    return [f"非公開の議題の内容が分かる箇所があります：{'、'.join(leaks)}。除く場合は、{way_out}。"]


def require_no_closed_title(minutes: Minutes, note: str) -> None:
    """Raise DomainError if the public note of a correction contains the title of a closed item.

    A title that the item's own public title contains is allowed. If the item is not on this meeting's agenda, so is a
    title that is very short or that a public item also has.
    """
    if note and (titles := closed_titles_in([note], minutes.meeting)):
        raise DomainError(
            f"訂正の説明に、非公開の議題名「{titles[0]}」があります。説明は公開されるため、議題名を除いてください。"
        )


def _closed_items() -> list[AgendaItem]:
    """Return the closed-session agenda items of all meetings.

    A chair may also mention the previous or the next meeting's items.
    """
    heard_openly = AgendaItem.objects.filter(
        title=OuterRef("title"), is_public=True, meeting__is_public=True, is_removed=False
    )
    closed = AgendaItem.objects.exclude(is_public=True, meeting__is_public=True)
    return list(closed.annotate(has_open_namesake=Exists(heard_openly)).order_by("pk"))


def closed_titles_in(texts: Iterable[str], meeting: Meeting) -> list[str]:
    """Return the titles of any meeting's closed items that occur in `texts`, which are about `meeting`."""
    return titles_in(texts, _closed_items(), meeting)


def titles_in(texts: Iterable[str], closed: Iterable[AgendaItem], meeting: Meeting) -> list[str]:
    """Return the titles of the `closed` items that occur in `texts`, which are about `meeting`."""
    texts = list(texts)
    text = "\n".join(map(_letters, texts))
    sentences = re.split("[。\n]", "\n".join(texts))
    found = []
    for item in closed:
        is_on_agenda = item.meeting_id == meeting.pk and not item.is_removed
        title = _letters(item.title)
        stem = title.removesuffix(_ENDING)
        words = stem if len(stem) >= _DISTINCTIVE_LENGTH else title
        if not is_on_agenda and (getattr(item, "has_open_namesake", False) or len(words) < _DISTINCTIVE_LENGTH):
            continue
        # The secretariat may have made the real title public on purpose.
        if words in _letters(item.public_title):
            continue
        if words in text or (is_on_agenda and _has_shortened_title(sentences, item.title, meeting)):
            found.append(item.title)
    return list(dict.fromkeys(found))


def _has_shortened_title(sentences: Iterable[str], title: str, meeting: Meeting) -> bool:
    """Return whether one sentence has many of a closed title's terms. Terms of the public titles do not count."""
    terms = _terms(title)
    runs = {start: terms[start : start + _SHORTEST_TERM] for start in range(len(terms) - _SHORTEST_TERM + 1)}
    suspects = [sentence for sentence in map(_terms, sentences) if _covers_enough(runs, sentence)]
    if not suspects:
        return False
    items = meeting.items.filter(is_removed=False)
    titles = [str(meeting), *(item.title if item.is_public else item.public_title for item in items)]
    public = "\n".join(map(_terms, titles))
    secret = {start: run for start, run in runs.items() if run not in public}
    return any(_covers_enough(secret, sentence) for sentence in suspects)


def _covers_enough(runs: Mapping[int, str], sentence: str) -> bool:
    """Return whether those `runs` of a title (by their start) that are in `sentence` make up enough letters."""
    starts = [start for start, run in runs.items() if run in sentence]
    return len({start + offset for start in starts for offset in range(_SHORTEST_TERM)}) >= _TELLING_LENGTH


def _terms(text: str) -> str:
    """Return the text's letters and digits without hiragana, which a speaker adds and drops freely."""
    return _letters(re.sub("[ぁ-ん]", "", text))


def _letters(text: str) -> str:
    """Return only the text's letters and digits, normalized for character width."""
    return "".join(filter(str.isalnum, name_key(text)))


def _public_texts(minutes: Minutes) -> Iterator[str]:
    yield from (getattr(minutes, name) for name in HEADINGS)
    yield minutes.meeting.place
    lines = agenda_lines(minutes.meeting)
    for line in lines:
        item = line.item
        yield item.block.heading
        yield from (item.title, item.presenter) if item.is_public else (item.public_title,)
    for row in ordered_utterances(minutes, lines):
        if row.item is None or row.item.is_public:
            yield from (row.speaker, row.text)


def _shared_results(minutes: Minutes) -> list[str]:
    """Describe the public items that share a vote, condition or opinion with a closed-session item of the meeting.

    Only the public item is named, because the approver of the publication may not be allowed to read the closed one.
    """
    rows = Outcome.objects.filter(item__meeting=minutes.meeting_id, item__is_removed=False, is_undone=False)
    outcomes = list(rows.select_related("item", "vote").order_by("pk"))
    closed = [outcome for outcome in outcomes if not outcome.item.is_public]
    closed_votes = {outcome.vote_id for outcome in closed}
    closed_lines = {line for outcome in closed for name in _OUTCOME_TEXTS for line in _lines(outcome, name)}
    found = []
    for outcome in outcomes:
        if not outcome.item.is_public:
            continue
        is_shared = outcome.vote and outcome.vote.method != Method.NONE and outcome.vote_id in closed_votes
        shared = ["採決"] if is_shared else []
        shared += [label for name, label in _OUTCOME_TEXTS.items() if _lines(outcome, name) & closed_lines]
        if shared:
            found.append(f"{outcome.item}の{'・'.join(shared)}（非公開の議題と共通）")
    return found


def _lines(outcome: Outcome, name: str) -> set[str]:
    return set(map(_letters, getattr(outcome, name).splitlines())) - {""}
