"""The words of a request's originals that a text for its reader gives away."""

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

_SHORT_READING = 5  # kana, which may be part of any sentence
_SIZE = 10  # points, of a character in the line that stands for a title


class HiddenWords:
    """What is blacked out anywhere in one request. What the requester has written tells them nothing."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case
        self.hidden = hidden_words(case) if has_originals(case) else set()

    def in_text(self, text: str) -> list[str]:
        """In a text that holds a document's title, also half a name or another spelling in that title."""
        if not self.hidden:
            return []
        plain = folded(text)
        found = {word for word, _ in self.hidden if _has_word(plain, folded(word))}
        for _, kana in self.hidden:
            if len(kana) > _SHORT_READING and comparable(folded(kana)) in comparable(plain):
                found.add(kana)
        return sorted({*self._unknown_to_requester(found), *self._in_titles(text)})

    def names_and_titles_in(self, text: str) -> list[str]:
        """Return only people's names, and the words in a document's title."""
        if not self.hidden:
            return []
        names = set(names_in(self.case, text)).intersection(self.in_text(text))
        return sorted(names.union(self._in_titles(text)))

    def _in_titles(self, text: str) -> list[str]:
        """Return those in the documents' titles that `text` repeats."""
        return sorted({word for title, words in self._by_title.items() if title in folded(text) for word in words})

    @cached_property
    def _by_title(self) -> dict[str, list[str]]:
        if not self.hidden:
            return {}
        words = {word for word, _ in self.hidden}
        mentions = Mentions(words, {kana for _, kana in self.hidden}, own_words(self.case))
        by_title = {}
        for document in prefetches.standing(self.case, "documents"):
            title = document.opened("title")
            whole = {word for word in words if _has_word(folded(title), folded(word))}
            parts = {hit.text for hit in mentions.on(_as_line(title))}
            by_title[folded(title)] = self._unknown_to_requester(whole or parts)
        return by_title

    def _unknown_to_requester(self, words: Collection[str]) -> list[str]:
        subject = folded(self.case.opened("subject"))
        return [word for word in words if folded(word) not in subject]


def hidden_in(case: DisclosureRequest) -> HiddenWords:
    return prefetches.once(case, "hidden words", lambda: HiddenWords(case))


def has_originals(case: DisclosureRequest) -> bool:
    return prefetches.once(case, "originals", lambda: bool(prefetches.every(case, "originals")))


def found_names(case: DisclosureRequest) -> dict[int, list[str]]:
    """By the key of each document, the names in its originals that are suggested or blacked out."""
    return prefetches.once(case, "found names", lambda: _read_names(case) if has_originals(case) else {})


def names_in(case: DisclosureRequest, text: str) -> list[str]:
    """Return the names from any of the request's originals that `text` holds."""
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
    """One character only as a name with its title: 関氏, not 関係."""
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
