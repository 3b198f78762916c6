"""Track withheld words that a letter or a copy had already revealed before they were withheld."""

import json
from collections.abc import Iterator
from typing import NamedTuple

from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import DisclosureRequest, Letter, LetterKind
from disclosures.redaction.page_references import TO_AUTHORITIES, quoted_words
from nerima_core.common.wareki import format_date
from nerima_core.files.redaction_engine.characters import folded


class Exposure(NamedTuple):
    """A withheld word that an already sent document (`paper`) revealed.

    `word` is "" for a blacked-out area whose text is not known.
    """

    paper: str
    word: str


class Exposures(NamedTuple):
    """The withheld words that a disclosure request's letters or copies had already revealed.

    Resolved cases (`settled`) are kept so that they are not reported again.
    """

    pending: list[Exposure]
    settled: list[Exposure]

    @classmethod
    def of(cls, case: DisclosureRequest) -> Exposures:
        pending, settled = json.loads(case.opened("exposures") or "[[], []]")
        return cls([Exposure(*entry) for entry in pending], [Exposure(*entry) for entry in settled])

    def to_json(self) -> str:
        return json.dumps(self, ensure_ascii=False) if self.pending or self.settled else ""

    def describe_pending(self) -> list[str]:
        """Return one line for each sent document, listing the withheld words that it revealed and that
        are unresolved.
        """
        by_paper: dict[str, list[str]] = {}
        for paper, word in self.pending:
            by_paper.setdefault(paper, []).append(word or "墨塗りした箇所")
        return [f"{paper}：{'、'.join(words)}" for paper, words in by_paper.items()]


def find_in_sent_letters(case: DisclosureRequest) -> Iterator[Exposure]:
    """Yield an Exposure for each blacked-out word, and each title withheld by a later decision, in a sent letter.

    Letters to authorities are skipped, and so are titles in a letter to a third party.
    """
    letters = _sent_letters(case)
    if not letters:
        return
    silent = case.documents.standing().filter(outcome__hides_titles=True, outcome__is_draft=False)
    titles = [document.opened("title") for document in silent]
    for letter in letters:
        words = decrypt_letter(letter)
        found = [word for _section, quoted in quoted_words(letter, words) for word in quoted]
        if not letter.is_to_third_party:  # a third party is consulted about that very document, so may see its title
            listed = folded("".join(section["text"] for section in words["sections"] if section["key"] == "documents"))
            found += [title for title in titles if folded(title) in listed.replace(folded(case.opened("subject")), "")]
        paper = f"{letter.get_kind_display()}（{format_date(letter.paper_day)}付け）"
        yield from (Exposure(paper, word) for word in dict.fromkeys(found))


def _sent_letters(case: DisclosureRequest) -> list[Letter]:
    """Return the letters that were sent to addressees other than authorities, including ones cancelled afterwards."""
    letters = case.letters.filter(issued_on__isnull=False).exclude(kind__in=TO_AUTHORITIES)
    return [letter for letter in letters.with_dispatch().select_related("outcome") if _was_sent(letter)]


def _was_sent(letter: Letter) -> bool:
    # Sending cannot be recorded for a letter with a withheld word, so the office enters only the notification date.
    is_notice = letter.kind == LetterKind.DECISION and letter.appeal_id is None and letter.stage == "issued"
    return letter.left_on is not None or bool(is_notice and letter.outcome and letter.outcome.notified_on)
