"""Snapshot the request data that a letter was drafted from, and detect later differences (see history.facts).

The snapshot is stored in the letter's `words`, and is therefore encrypted with them.
"""

import operator
import re
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from copy import copy
from datetime import date

from django.utils import timezone

from disclosures.appeals import current_decision, letter_facts
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.deadlines.notice_dates import TERMS
from disclosures.decisions.services.drafts import why_undecidable
from disclosures.letters import drafting, redraft_merge
from disclosures.letters.decision_texts import without_repeats
from disclosures.letters.drafting import COUNTED_FROM, Words, counted_from
from disclosures.letters.facts import apply_by, facts_of, senders
from disclosures.letters.placeholders import PLACES
from disclosures.letters.revisions import as_notified
from disclosures.letters.sending_effects import replaced_by
from disclosures.letters.subjects import subjects_of
from disclosures.models import Letter, LetterKind
from disclosures.redaction import page_references as redaction
from disclosures.redaction.leak_check import hidden_in
from disclosures.requesters.services.people import person_of
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import UNDELIVERED, Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.fact_snapshots import ChangedFact, Fact, changes, snapshot
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing.errors import BrokenLayout, NoLayout
from nerima_core.printing.prose.paste_cleanup import BAR, clean
from nerima_core.printing.prose.placeholders import alphanumerics, is_unfilled
from nerima_core.web.blockers import Blocker

# Not compared: these derive from the letter's date, or are the office's own details, which a warning covers.
_NOT_COMPARED = {"apply_by", "execute_on", "ward", "hall", "issuer", "office", "ward_address", "ward_telephone"}
# The dates, amounts and names that a section must print exactly as the request records them.
_FIXED = (
    "due", "first_due", "part_by", "rest_by", "whole_by", "correct_by", "answer_by", "order_by", "copy_cost",
    "apply_by", "special", "transferred_to",
)  # fmt: skip
_REASONS = ("reason", "special_reason", "extension_reason", "mass_reason", "remarks", "absent_part", "absent_reason")
_VERDICT = re.compile(r"[^、。り\s]+ことを決定")  # in the lead, after 「つぎのとおり」
_DEPARTS = "請求の登録内容と異なります。変更は請求のページで行い、ここは元に戻してください（{}）"
_UNCONFIRMED = "請求の登録内容と異なります。誤記の訂正であれば、その旨をチェックして保存してください（登録内容：{}）"
_FIGURE_OR_NEGATION = re.compile(r"[\d〇一二三四五六七八九十百千万]+|な[いくか]|ません|ず|[不非未無]")
_EARLIER = {"to_name": "name", "to_postcode": "postcode", "to_address": "address", "text_documents": "documents"}


def current_facts(letter: Letter, words: Words, person: Mapping[str, str]) -> list[Fact]:
    """Return the current values of the letter's placeholders as facts for comparison, the addressee first.

    Those in `_NOT_COMPARED` are left out. So are the page numbers of redactions, because a letter may be drafted before
    the redaction is done.
    """
    dated = copy(letter)
    dated.paper_day = counted_from(letter, words)
    values = facts_of(dated, person, names_pages=False) | {"signature": signature(letter.organ, letter.paper_day)}
    facts = [Fact(name, one.label.split("（")[0], values[name]) for name, one in PLACES.items()]
    if letter.follows_ruling and letter.appeal is not None:
        lines = [
            letter.appeal.get_new_kind_display(),
            *(one for part in current_decision.changes(letter.appeal) for one in part),
        ]
        facts.append(Fact("redecision", "裁決に基づく決定の内容", "\n".join(lines).strip()))
    return [fact for fact in facts if fact.name not in _NOT_COMPARED]


def with_snapshot(letter: Letter, words: Words, person: Mapping[str, str]) -> Words:
    """Return a new draft's `words` plus a snapshot of the facts that it prints."""
    placed = drafting.places_of(letter)
    printed = {"signature", "redecision"}.union(*placed.values())
    if drafting.has_address(letter):
        printed |= {"postcode", "address"}
    if letter.outcome and letter.outcome.is_draft:  # the approver decides on these, printed or not
        printed |= {"documents", "withheld"}
    stored = snapshot(fact for fact in current_facts(letter, words, person) if fact.name in printed)
    words = words | {redraft_merge.FACTS: stored}
    reasons = _REASONS if letter.kind in (LetterKind.DECISION, *TERMS) else ()  # an appeal's letters may add arguments
    fixed = {
        name: one["key"]
        for one in words["sections"]
        for name in (*_FIXED, "documents", "withheld", "part", *reasons)
        if name in placed.get(one["key"], ()) and ((known := _recorded_value(letter, words, name)) or name == "part")
        if (name != "copy_cost" or "円" in known) and _matches_request(letter, name, known, one["text"])
    }
    return words | {"verdict": _VERDICT.findall(words["lead"])} | ({"fixed": fixed} if fixed else {})


def _recorded_value(letter: Letter, words: Words, name: str) -> str:
    """Return the recorded value of the fact `name` from the draft's snapshot.

    The application deadline (`apply_by`) is computed instead, because it derives from the letter's date.
    """
    return (
        apply_by(letter.case, counted_from(letter, words))
        if name == "apply_by"
        else words[redraft_merge.FACTS][name][1]
    )


@request_cache_scope()
def changes_of(letter: Letter, words: Words) -> list[ChangedFact]:
    """Return the facts that have changed in the request since the draft was made.

    Return [] if the letter is not a draft, or its subject was revoked. The caller must write the access log before
    showing the result.
    """
    if letter.status != PaperStatus.DRAFT:
        return []
    subjects = subjects_of(letter.case, with_own=letter.kind == LetterKind.OWN)
    writers = [subject.organ for subject in subjects if subject.is_told_by(letter)]
    if not writers:  # the letter's subject was revoked, so redrafting would not help
        return []
    if letter.layout_code and letter.organ not in writers:
        return [ChangedFact("情報を保有する実施機関", organ_name(letter.organ), "、".join(map(organ_name, writers)))]
    person = person_of(letter.case)
    if redraft_merge.FACTS in words:
        found = changes(words[redraft_merge.FACTS], current_facts(letter, words, person))
        found = [change for change in found if not _is_only_reworded(letter, change)]
    else:
        found = [ChangedFact(label) for label in _proven_changes(letter, words, person)]
    if (draft := letter.outcome) and draft.is_draft:
        draft.case = letter.case
        if why := why_undecidable(draft, timezone.localdate()):
            found.append(ChangedFact("決定の前提", after=why))
    return found + [ChangedFact("墨塗りのあるページ")] * redaction.has_wrong_pages(letter, words)


def _is_only_reworded(letter: Letter, change: ChangedFact) -> bool:
    """Return whether a fact in a draft letter differs only because an earlier release worded it differently.

    That release repeated the decision's reason for each withheld part, or cited a decision with two dates. Such a draft
    is still correct, and keeps its approval.
    """
    if as_notified(change.before) == change.after:
        return True
    reasons = [letter.outcome.opened("reason")] if letter.outcome else []
    if letter.appeal:
        reasons.append(letter.appeal.opened("new_reason"))
    return any(without_repeats(change.before, reason) == change.after for reason in reasons)


def new_addressee(letter: Letter, words: Words) -> list[ChangedFact]:
    """Return the changes to the addressee's name or address since drafting, for an issued letter not yet delivered.

    The issued letter stays unchanged, but must not be posted to the old address. Return [] for a returned letter that
    is resent unchanged, which gets `new_cover` instead.
    """
    stages = [Status.ISSUED] if letter.is_resent_as_issued else [Status.ISSUED, UNDELIVERED]
    if redraft_merge.FACTS not in words or letter.stage not in stages:
        return []
    facts = current_facts(letter, words, person_of(letter.case))
    return changes(words[redraft_merge.FACTS], [one for one in facts if one.name in ("name", "postcode", "address")])


def new_cover(letter: Letter) -> Words:
    """Return the current addressee and a cover note for a returned letter that is resent unchanged; otherwise {}."""
    dispatch = Dispatch.objects.of(Letter.PAPER_KIND, letter.pk).first() if letter.is_resent_as_issued else None
    if dispatch is None or not dispatch.returns:
        return {}
    fresh = drafting.draft(letter, person_of(letter.case))
    note = f"{dispatch.citation}の{letter.get_kind_display()}の謄本が返戻されましたので、同じものを改めて送付します。"
    today = timezone.localdate()
    cover = [note, format_date(today), signature(letter.organ, today), senders(letter.organ, today)["office"]]
    return {name: fresh[name] for name in ("to_postcode", "to_address", "to_name")} | {"cover": "\n".join(cover)}


def new_figures(letter: Letter, words: Words) -> list[ChangedFact]:
    """Return how the documents' details and the copy fee have changed since an issued decision notice was drafted.

    The details include the number of sheets. Returns [] for any other letter, or if the request has no prepared copy.
    """
    is_issued = letter.kind == LetterKind.DECISION and letter.stage in (Status.ISSUED, Status.SENT, UNDELIVERED)
    if not is_issued or redraft_merge.FACTS not in words or not letter.case.copies.exists():
        return []
    facts = current_facts(letter, words, person_of(letter.case))
    return changes(words[redraft_merge.FACTS], [one for one in facts if one.name in ("documents", "copy_cost")])


def _proven_changes(letter: Letter, words: Words, person: Mapping[str, str]) -> Iterator[str]:
    """Yield the labels of the request's facts that are known to have changed since an old draft letter was made.

    A draft of an earlier release has no snapshot of those facts, only digests of some of its parts.
    """
    with suppress(NoLayout, BrokenLayout):
        redrafted = redraft_merge.redrafted_parts(words, drafting.draft(letter, person))
        yield from (PLACES[place].label for part, place in _EARLIER.items() if part in redrafted)
    if words.get("decision", "") != letter_facts.drafted_from(letter):
        yield "裁決に基づく決定の内容"
    if words.get("terms") and words["terms"] != f"{letter.case.extension_days} {letter.case.rest_by}":
        yield "決定の期限"


def pin_period_start(words: Words, day: date) -> None:
    """Store in a letter's content that its deadlines count from `day`, whatever date the letter gets.

    A start that is already set is kept.
    """
    words.setdefault(COUNTED_FROM, day.isoformat())


def contradiction_blockers(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker for each edited passage of a letter that contradicts the disclosure request's stored data.

    The verdict in the opening paragraph (前文) and the sections that print recorded facts are checked. A confirmed
    correction of a clerical error passes.
    """
    sections = {one["key"]: one for one in words["sections"]}
    if (verdict := words.get("verdict")) and _VERDICT.findall(words["lead"]) != verdict:
        yield Blocker.in_field("lead", "前文", _DEPARTS.format("、".join(verdict)))
    for name, key in words.get("fixed", {}).items():
        known = _recorded_value(letter, words, name)
        text = sections[key]["text"]
        if _matches_request(letter, name, known, text):
            continue
        may_be_slip = _matches_request(letter, name, known, text, _has_same_figures_and_negations)
        if may_be_slip and _is_confirmed(words, key, text):
            continue
        problem = _UNCONFIRMED if may_be_slip and replaced_by(letter) else _DEPARTS
        yield Blocker.in_field(f"text_{key}", sections[key]["heading"], problem.format(known or "空欄"))


def correctable_sections(words: Words) -> set[str]:
    """Return the keys of the sections in which a replacement letter may correct a clerical error (誤記の訂正)."""
    return {key for name, key in words.get("fixed", {}).items() if name not in _FIXED}


def confirm_corrections(letter: Letter, words: Words, keys: Collection[str]) -> None:
    """Record in `words` that the current text of the sections `keys` only corrects a clerical error (誤記の訂正).

    Does nothing unless the letter replaces an issued one. For a first letter, the request itself must be corrected.
    """
    if not keys or replaced_by(letter) is None:
        return
    for section in words["sections"]:
        if section["key"] in keys:
            words.setdefault(redraft_merge.CORRECTED, {})[section["key"]] = alphanumerics(section["text"])


def _is_confirmed(words: Words, key: str, text: str) -> bool:
    return bool(words.get(redraft_merge.CORRECTED, {}).get(key) == alphanumerics(text))


def rewording_warnings(words: Words) -> Iterator[str]:
    """Yield a warning for each section of a letter that was reworded from the disclosure request's stored data.

    Such a section names a document, a withheld part or a reason.
    """
    sections = {one["key"]: one for one in words["sections"]}
    for name, key in words.get("fixed", {}).items():
        if name in _FIXED:
            continue
        known = words[redraft_merge.FACTS][name][1]
        typed = sections[key]["text"]
        is_corrected = _is_confirmed(words, key, typed) and alphanumerics(known) != alphanumerics(typed)
        if is_corrected or _is_reworded(name, known, typed):
            yield f"「{sections[key]['heading']}」の記載が、請求の登録内容と異なります。誤記の訂正に限ってください。"


def _is_reworded(name: str, known: str, typed: str) -> bool:
    if name not in ("documents", "withheld", "reason"):
        return False
    tables = [[["", "", "", alphanumerics(text)]] if name == "reason" else _rows(text) for text in (known, typed)]
    return any(
        entered[1] not in printed[1] or (entered[3] not in ("", printed[3]) and not is_unfilled(entered[3]))
        for entered, printed in zip(*tables, strict=False)
    )


def _matches_request(
    letter: Letter, name: str, known: str, text: str, agree: Callable[[str, str], bool] = operator.eq
) -> bool:
    """Return whether a section's `text` matches `known`, the request's value of the fact `name`.

    A date, amount or name need only occur in the text. A table must have the same rows. Its titles, and in a decision
    notice its reasons, must satisfy `agree`, unless the request's version contains redacted words, which the writer has
    to remove.
    """

    def is_same(entered: str, printed: str) -> bool:
        return agree(entered, printed) or bool(entered and hidden_in(letter.case).in_text(entered))

    def is_same_reason(entered: str, printed: str) -> bool:
        """Return whether the printed reason matches the request's. Any text matches an empty or unfinished reason."""
        return not entered or is_unfilled(entered) or is_same(entered, printed)

    if name in _REASONS:  # sentences may be added, except to a refusal's reason, where they would be new grounds
        is_added_to = name not in ("reason", "absent_part") and alphanumerics(known) in alphanumerics(text)
        return is_added_to or is_same_reason(alphanumerics(known), alphanumerics(text))
    if name in _FIXED:
        return alphanumerics(known) in alphanumerics(text)
    if name == "part":
        return is_same(alphanumerics(known), alphanumerics(text))
    ours, typed = _rows(known), _rows(text)
    return [cells[0] for cells in ours] == [cells[0] for cells in typed] and all(
        is_same(*(re.sub(r"^\d+ページ", "", cells[1]) for cells in (one, other)))
        and (one[2] == other[2] if name == "documents" else _is_same_article(letter, one[2], other[2]))
        and (letter.kind != LetterKind.DECISION or is_same_reason(one[3], other[3]))
        for one, other in zip(ours, typed, strict=True)
    )


def _has_same_figures_and_negations(known: str, typed: str) -> bool:
    """Return whether two texts have the same numbers and negations, and are both empty or both non-empty.

    Only then can their difference be a mere clerical error.
    """
    return bool(known) == bool(typed) and _FIGURE_OR_NEGATION.findall(known) == _FIGURE_OR_NEGATION.findall(typed)


def _is_same_article(letter: Letter, known: str, typed: str) -> bool:
    """Return whether the entered citation matches the recorded one; 「第2号」 may abbreviate 「法第78条第1項第2号」.

    Any citation matches if no article is recorded, or if the letter is from the assembly (議会).
    """
    ours, theirs = re.findall(r"\d+", known), re.findall(r"\d+", typed)
    return not ours or ours[-len(theirs) :] == theirs or is_outside_the_act(letter.case, letter.organ)


def _rows(table: str) -> list[list[str]]:
    return [
        [*map(alphanumerics, line.split(BAR)), "", "", ""] for line in clean(table).splitlines() if alphanumerics(line)
    ]
