"""What a letter was drafted from (history.facts). The snapshot is part of its words, and so encrypted with them."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from copy import copy
from datetime import date
from difflib import SequenceMatcher

from disclosures.appeals import decisions, papers
from disclosures.cases.holders import is_outside_the_act
from disclosures.letters import carrying, drafting
from disclosures.letters.drafting import COUNTED_FROM, Words, counted_from
from disclosures.letters.facts import apply_by, facts_of
from disclosures.letters.places import PLACES
from disclosures.letters.subjects import subjects_of
from disclosures.models import Letter, LetterStatus
from disclosures.redaction import letters as redaction
from disclosures.redaction.marks import quoted
from disclosures.requesters.services.people import person_of
from dispatches.models import UNDELIVERED, Status
from history.facts import ChangedFact, Fact, changes, snapshot
from organization.municipality import organ_name, signature
from printing.errors import BrokenLayout, NoLayout
from printing.prose.cleaning import BAR, clean
from printing.prose.filling import letters
from web.obstacles import Obstacle

# These follow the letter's date, or are the office's own details, which a caution covers.
_NOT_COMPARED = {"apply_by", "execute_on", "ward", "hall", "issuer", "office", "ward_address", "ward_telephone"}
# The days, amounts and names that a section must print as the request has them.
_FIXED = (
    "due", "first_due", "part_by", "rest_by", "whole_by", "correct_by", "answer_by", "order_by", "copy_cost",
    "apply_by", "special", "transferred_to",
)  # fmt: skip
_VERDICT = re.compile(r"[^、。り\s]+ことを決定")  # in the lead, after 「つぎのとおり」
_DEPARTS = "請求の登録内容と異なります。変更は請求のページで行い、ここは元に戻してください（{}）"
_SLIP, _SLIP_LENGTH = 0.75, 5  # a text this similar, and at most so much longer, is the same one, mistyped
_EARLIER = {"to_name": "name", "to_postcode": "postcode", "to_address": "address", "text_documents": "documents"}


def present_facts(letter: Letter, words: Words, person: Mapping[str, str]) -> list[Fact]:
    """The addressee first. Without the pages of the marks, for which a letter does not wait."""
    dated = copy(letter)
    dated.paper_day = counted_from(letter, words)
    values = facts_of(dated, person, names_pages=False) | {"signature": signature(letter.organ, letter.paper_day)}
    facts = [Fact(name, one.label.split("（")[0], values[name]) for name, one in PLACES.items()]
    if letter.follows_ruling and letter.appeal is not None:
        lines = [
            letter.appeal.get_new_kind_display(),
            *(one for part in decisions.changes(letter.appeal) for one in part),
        ]
        facts.append(Fact("redecision", "裁決に基づく決定の内容", "\n".join(lines).strip()))
    return [fact for fact in facts if fact.name not in _NOT_COMPARED]


def with_snapshot(letter: Letter, words: Words, person: Mapping[str, str]) -> Words:
    """The words of a new draft, with the facts that it prints."""
    placed = drafting.places_of(letter)
    printed = {"signature", "redecision"}.union(*placed.values())
    if drafting.has_address(letter):
        printed |= {"postcode", "address"}
    stored = snapshot(fact for fact in present_facts(letter, words, person) if fact.name in printed)
    words = words | {carrying.FACTS: stored}
    fixed = {
        name: one["key"]
        for one in words["sections"]
        for name in (*_FIXED, "documents", "withheld", "part")
        if name in placed.get(one["key"], ()) and ((known := _known(letter, words, name)) or name == "part")
        if (name != "copy_cost" or "円" in known) and _says(letter, name, known, one["text"])
    }
    return words | {"verdict": _VERDICT.findall(words["lead"])} | ({"fixed": fixed} if fixed else {})


def _known(letter: Letter, words: Words, name: str) -> str:
    """The last day to apply follows the letter's date, so the snapshot lacks it."""
    return apply_by(letter.case, counted_from(letter, words)) if name == "apply_by" else words[carrying.FACTS][name][1]


def changes_of(letter: Letter, words: Words) -> list[ChangedFact]:
    """What the request says otherwise than when the draft was made. The caller logs the look before it shows this."""
    if letter.status != LetterStatus.DRAFT:
        return []
    writers = [subject.organ for subject in subjects_of(letter.case) if subject.is_told_by(letter)]
    if not writers:  # what it tells was taken back, which no new draft mends
        return []
    if letter.layout_code and letter.organ not in writers:
        return [ChangedFact("情報を保有する実施機関", organ_name(letter.organ), "、".join(map(organ_name, writers)))]
    person = person_of(letter.case)
    if carrying.FACTS in words:
        found = changes(words[carrying.FACTS], present_facts(letter, words, person))
    else:
        found = [ChangedFact(label) for label in _proven_changes(letter, words, person)]
    return found + [ChangedFact("墨塗りのあるページ")] * redaction.has_wrong_pages(letter, words)


def new_addressee(letter: Letter, words: Words) -> list[ChangedFact]:
    """Of an issued letter that has not left. It stays as it is, but must not be posted so."""
    if carrying.FACTS not in words or letter.stage not in (Status.ISSUED, UNDELIVERED):
        return []
    facts = present_facts(letter, words, person_of(letter.case))
    return changes(words[carrying.FACTS], [one for one in facts if one.name in ("name", "postcode", "address")])


def _proven_changes(letter: Letter, words: Words, person: Mapping[str, str]) -> Iterator[str]:
    """A draft of an earlier release has no snapshot, only digests of some of its parts."""
    with suppress(NoLayout, BrokenLayout):
        redrafted = carrying.redrafted_parts(words, drafting.draft(letter, person))
        yield from (PLACES[place].label for part, place in _EARLIER.items() if part in redrafted)
    if words.get("decision", "") != papers.drafted_from(letter):
        yield "裁決に基づく決定の内容"
    if words.get("terms") and words["terms"] != f"{letter.case.extension_days} {letter.case.rest_by}":
        yield "決定の期限"


def keep_periods(words: Words, day: date) -> None:
    """The periods that the letter tells run from `day`, whichever date it gets."""
    words.setdefault(COUNTED_FROM, day.isoformat())


def departures(letter: Letter, words: Words) -> Iterator[Obstacle]:
    """The sections in which the typed text says otherwise than the request."""
    sections = {one["key"]: one for one in words["sections"]}
    if (verdict := words.get("verdict")) and _VERDICT.findall(words["lead"]) != verdict:
        yield Obstacle.in_field("lead", "前文", _DEPARTS.format("、".join(verdict)))
    for name, key in words.get("fixed", {}).items():
        if not _says(letter, name, known := _known(letter, words, name), sections[key]["text"]):
            yield Obstacle.in_field(f"text_{key}", sections[key]["heading"], _DEPARTS.format(known or "空欄"))


def rewordings(words: Words) -> Iterator[str]:
    """A sentence for each table that names a document or a withheld part in other words than the request."""
    for one in words["sections"]:
        for name in ("documents", "withheld"):
            if words.get("fixed", {}).get(name) == one["key"]:
                names = [cells[1] for cells in _rows(words[carrying.FACTS][name][1])]
                if any(known not in letters(one["text"]) for known in names):
                    yield f"「{one['heading']}」の記載が、請求の登録内容と異なります。誤記の訂正に限ってください。"


def _says(letter: Letter, name: str, known: str, text: str) -> bool:
    """A table has the same rows; a reason may be reworded, and a title mended or cleared of blacked-out words."""
    if name in _FIXED:
        return letters(known) in letters(text)
    if name == "part":
        return _is_same(letter, letters(known), letters(text))
    ours, typed = _rows(known), _rows(text)
    return [cells[0] for cells in ours] == [cells[0] for cells in typed] and all(
        _is_same(letter, *(re.sub(r"^\d+ページ", "", cells[1]) for cells in (one, other)))
        and (one[2] == other[2] if name == "documents" else _is_same_article(letter, one[2], other[2]))
        for one, other in zip(ours, typed, strict=True)
    )


def _is_same(letter: Letter, known: str, typed: str) -> bool:
    is_slip = len(typed) - len(known) <= _SLIP_LENGTH and SequenceMatcher(None, known, typed).ratio() >= _SLIP
    return is_slip or bool(known and quoted(letter.case, known))


def _is_same_article(letter: Letter, known: str, typed: str) -> bool:
    """「第2号」 may stand for 「法第78条第1項第2号」. The writer names an unknown article, and an assembly's."""
    ours, theirs = re.findall(r"\d+", known), re.findall(r"\d+", typed)
    return not ours or ours[-len(theirs) :] == theirs or is_outside_the_act(letter.case, letter.organ)


def _rows(table: str) -> list[list[str]]:
    return [[*map(letters, line.split(BAR)), "", ""] for line in clean(table).splitlines() if letters(line)]
