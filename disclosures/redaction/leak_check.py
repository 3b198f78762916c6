"""Check whether a text for the requester reveals words that are blacked out in the request's originals."""

from collections.abc import Collection
from functools import cached_property

from django.db.models import F

from disclosures.cases import prefetches
from disclosures.models import DisclosureRequest, MarkState
from disclosures.redaction.marks import content_of, hidden_words, marks_in, own_words
from nerima_core.files.redaction_engine import name_parts
from nerima_core.files.redaction_engine.characters import Character, PageText, comparable, folded
from nerima_core.files.redaction_engine.geometry import Box
from nerima_core.files.redaction_engine.indirect_matches import Mentions
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.lexicon import Lexicon
from nerima_core.files.redaction_engine.suggestions import SuggestionKind

_SHORT_READING = 5  # kana; a reading this short may occur in any sentence
_SIZE = 10  # points; character size in the artificial line built from a title


class HiddenWords:
    """Searches texts for the words that are blacked out anywhere in one request.

    Words that the requester wrote in the request are ignored, because they reveal nothing.
    """

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case
        self.hidden = hidden_words(case) if has_originals(case) else set()

    def in_text(self, text: str) -> list[str]:
        """Return the blacked-out words and their readings that occur in `text`, sorted.

        Readings of up to `_SHORT_READING` kana are ignored. If the text contains a document's title, partial names and
        variant spellings in that title count too.
        """
        if not self.hidden:
            return []
        plain = folded(text)
        found = {word for word, _ in self.hidden if _has_word(plain, folded(word))}
        for _, kana in self.hidden:
            if len(kana) > _SHORT_READING and comparable(folded(kana)) in comparable(plain):
                found.add(kana)
        return sorted({*self._unknown_to_requester(found), *self._in_titles(text)})

    def names_and_titles_in(self, text: str) -> list[str]:
        """Return the blacked-out words in `text` that are personal names or occur in a quoted document title."""
        if not self.hidden:
            return []
        names = set(names_in(self.case, text)).intersection(self.in_text(text))
        return sorted(names.union(self._in_titles(text)))

    def _in_titles(self, text: str) -> list[str]:
        """Return the blacked-out words that occur in any document title which `text` quotes."""
        return sorted({word for title, words in self._by_title.items() if title in folded(text) for word in words})

    @cached_property
    def _by_title(self) -> dict[str, list[str]]:
        if not self.hidden:
            return {}
        words = {word for word, _ in self.hidden}
        mentions = Mentions(words, {kana for _, kana in self.hidden}, own_words(self.case))
        by_title = {}
        for document in prefetches.active_rows(self.case, "documents"):
            title = document.opened("title")
            whole = {word for word in words if _has_word(folded(title), folded(word))}
            parts = {hit.text for hit in mentions.on(_as_line(title))}
            by_title[folded(title)] = self._unknown_to_requester(whole or parts)
        return by_title

    def _unknown_to_requester(self, words: Collection[str]) -> list[str]:
        subject = folded(self.case.opened("subject"))
        return [word for word in words if folded(word) not in subject]


def hidden_in(case: DisclosureRequest) -> HiddenWords:
    return prefetches.cached_read(case, "hidden words", lambda: HiddenWords(case))


def has_originals(case: DisclosureRequest) -> bool:
    return prefetches.cached_read(case, "originals", lambda: bool(prefetches.all_rows(case, "originals")))


def found_names(case: DisclosureRequest) -> dict[int, list[str]]:
    """Return a dict from document id to the names detected in its originals, unless their marks were rejected."""
    return prefetches.cached_read(case, "found names", lambda: _read_names(case) if has_originals(case) else {})


def names_in(case: DisclosureRequest, text: str) -> list[str]:
    """Return the names detected in the request's originals that occur in `text`. Rejected marks are ignored."""
    names = {name for of_document in found_names(case).values() for name in of_document}
    return sorted(name for name in names if _has_word(folded(text), folded(name)))


def _read_names(case: DisclosureRequest) -> dict[int, list[str]]:
    marks = marks_in(case).filter(is_suggested=True).exclude(state=MarkState.REJECTED)
    names: dict[int, list[str]] = {}
    for mark in marks.annotate(document=F("page__original__document")):
        content = content_of(mark, case.key)
        of_document = names.setdefault(mark.document, [])
        if content.kind.startswith(str(SuggestionKind.NAME.label)) and content.text not in of_document:
            of_document.append(content.text)
    return names


def _has_word(text: str, word: str) -> bool:
    """Return whether `text` contains `word`.

    A one-character word counts only as a name followed by an honorific: 関氏 matches, 関係 does not.
    """
    if len(word) > 1 or word not in text:
        return word in text
    return any(name_parts.places(text, word, Lexicon(), needs_title=True))


def _as_line(text: str) -> Layout:
    characters = [
        Character(letter, Box(place * _SIZE, 0, (place + 1) * _SIZE, _SIZE), 0)
        for place, letter in enumerate(text)
        if not letter.isspace()
    ]
    return Layout(PageText(characters))
