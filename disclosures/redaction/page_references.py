"""Cite the pages of each withheld part in a decision notice, and check that letters reveal no blacked-out words.

Pages are cited once all of a document's pages are checked. Until then the notice omits them and can still be issued.
"""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Any

from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.execution.handovers import document_names
from disclosures.models import Document, Ground, Letter, LetterKind, OutcomeKind
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.leak_check import has_originals, hidden_in, names_in
from disclosures.redaction.title_names import likely_names_in_title
from disclosures.redaction.withheld_parts import part_key
from nerima_core.files.redaction_engine.characters import folded

Paged = Callable[[Document | None, str, Ground | None], str]
# The sections in which the office describes the records.
_QUOTING = ("documents", "part", "withheld", "reason", "purpose", "remarks", "absent_part", "absent_reason")
TO_AUTHORITIES = (LetterKind.CONSULTATION, LetterKind.CONSULTATION_DROPPED, LetterKind.TRANSFER)
_SHORTEST_RANGE = 3


def page_list(numbers: Iterable[int]) -> str:
    """Format page numbers as a list with ranges, e.g. 「1、3～5、8」."""
    runs = [[number for _, number in run] for _, run in groupby(enumerate(sorted(numbers)), lambda at: at[1] - at[0])]
    return "、".join(
        f"{run[0]}～{run[-1]}" if len(run) >= _SHORTEST_RANGE else "、".join(map(str, run)) for run in runs
    )


def sheets_of(documents: Sequence[Document]) -> dict[Document, int | None]:
    """Return a dict from each document to its sheet count (枚数): that of its current copy, or else the
    entered count.
    """
    if not documents:
        return {}
    case = documents[0].case
    copied = prefetches.cached_read(
        case, "copied", lambda: {one.document_id for one in prefetches.all_rows(case, "copies")}
    )
    return {
        one: copy.sheets if one.pk in copied and (copy := RedactionState(one).pending) else one.pages
        for one in documents
    }


def count_difference(draft: RedactionState) -> str:
    """Return a warning if the entered sheet count differs from the attached original, or "".

    There is none once a copy is made, because the letter then counts the copy's sheets.
    """
    entered = draft.document.pages
    pages = len(draft.included)
    if not entered or entered == pages or draft.pending:
        return ""
    name = document_names(draft.case)[draft.document]
    return f"{name}の枚数（{entered}枚）が、添付された原本（{pages}ページ）と異なります。所管課に確認してください。"


def pages_to_cite(letter: Letter) -> list[list[int]]:
    """Return the pages with withheld parts that a letter cites, as [document id, part key, page id, page number] rows.

    Only documents whose redaction has been fully checked are included.
    """
    return [row for draft in _drafts(letter) if not draft.unfinished for row in draft.named_pages]


def with_pages(letter: Letter) -> Paged:
    """Return a function that prefixes a withheld part's description with its page numbers, e.g. 「1、3ページ」."""
    told = pages_to_cite(letter)

    def worded(document: Document | None, part: str, ground: Ground | None) -> str:
        key = part_key(document, part, ground) if told and document else None
        numbers = [number for _, other, _, number in told if other == key]
        return f"{page_list(numbers)}ページ　{part}" if numbers else part

    return worded


def has_wrong_pages(letter: Letter, words: Mapping[str, Any]) -> bool:
    """Return whether the page numbers that a draft letter cites differ from the pages currently marked."""
    told: list[list[int]] = words.get("marks", [])
    documents = {row[0] for row in told}
    return bool(told) and told != [row for one in _drafts(letter) for row in one.named_pages if row[0] in documents]


def leak_errors(letter: Letter, words: Mapping[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield (field name, heading, error message) for each section of the letter that reveals blacked-out words."""
    for section, found in quoted_words(letter, words):
        yield f"text_{section['key']}", section["heading"], f"墨塗りした語句（{'、'.join(found)}）が記載されています"


def why_unsendable(letter: Letter) -> str:
    """Return an error message if an issued letter contains words that have since been blacked out; otherwise ""."""
    if letter.case.key.erased_at or not has_originals(letter.case):
        return ""
    quoted = quoted_words(letter, json.loads(letter.opened("words")))
    places = "、".join(f"「{section['heading']}」の{'、'.join(found)}" for section, found in quoted)
    if not places:
        return ""
    return (
        f"墨塗りした語句（{places}）が記載されているため、この書類は送付できません。"
        "「書類の取消し」をして、その語句を除いた書類を作成してください。"
        "既に送付していたときは、事故として報告し、通知した日のみを登録します。"
    )


def quoted_words(letter: Letter, words: Mapping[str, Any]) -> Iterator[tuple[Mapping[str, str], list[str]]]:
    """Yield (section, words) for each section of a letter that reveals blacked-out words to its addressee.

    Any such word counts where a decision notice describes the requested documents. Elsewhere only names and words from
    titles count, because a date or place there may come from the law or the addressee. Letters to authorities are not
    checked.
    """
    if letter.kind in TO_AUTHORITIES or not has_originals(letter.case):
        return
    hidden = hidden_in(letter.case)
    for section in words["sections"]:
        if letter.kind == LetterKind.DECISION and section["key"] in _QUOTING:
            found = hidden.in_text(section["text"])
        else:
            found = hidden.names_and_titles_in(section["text"])
        found = [word for word in found if folded(word) not in folded(_known_to_reader(letter, words))]
        if found:
            yield section, found


def _known_to_reader(letter: Letter, words: Mapping[str, Any]) -> str:
    """Return the text that the addressee already knows: their own name, and what they wrote in their appeal."""
    known: str = words["to_name"]
    if letter.appeal and letter.appeal.is_by_third_party == letter.is_to_third_party:
        known += letter.appeal.opened("claim") + letter.appeal.opened("grounds")
    return known


def cautions(letter: Letter, words: Mapping[str, Any]) -> Iterator[str]:
    """Yield warnings about a draft letter: revealed words or names, sheet counts, and missing page references.

    Blacked-out words only get a warning in sections where they may come from the requester or the law.
    """
    if letter.kind == LetterKind.DECISION and has_originals(letter.case):
        for section in words["sections"]:
            found = hidden_in(letter.case).in_text(section["text"])
            heading = section["heading"]
            if found and section["key"] not in _QUOTING:
                yield f"「{heading}」に、墨塗りした語句（{'、'.join(found)}）があります。確認してください。"
    yield from title_cautions(letter, words, "発出")
    drafts = _drafts(letter)
    yield from filter(None, map(count_difference, drafts))
    told = {row[0] for row in words.get("marks", [])}
    lacking = [draft for draft in drafts if draft.basis.parts and draft.document.pk not in told]
    if any(one.marked and not one.unfinished for one in lacking):
        yield "墨塗りが完了しました。下書きを再作成すると、開示しない部分にページが記載されます。"
    elif lacking:
        yield "墨塗りに未確認のページまたは未処理の候補があるため、開示しない部分にページを記載していません。"


def title_cautions(letter: Letter, words: Mapping[str, Any], step: str) -> Iterator[str]:
    """Yield warnings about possible names in the document titles of a decision notice.

    There are none if the titles contain a blacked-out word, which is an error instead. `step` names the action before
    which to check them, such as 「発出」 (issue).
    """
    if letter.kind != LetterKind.DECISION:
        return
    advice = f"があります。{step}の前に確認してください。"
    for section in words["sections"]:
        if section["key"] != "documents" or hidden_in(letter.case).in_text(section["text"]):
            continue
        if suggested := names_in(letter.case, section["text"]):
            yield f"「{section['heading']}」に、墨塗りの候補（{'、'.join(suggested)}）{advice}"
        likely = likely_names_in_title(letter.case, section["text"], suggested)
        # A requester who gets the whole document sees its title there anyway.
        if likely and not (letter.outcome and letter.outcome.kind == OutcomeKind.FULL):
            yield f"「{section['heading']}」に、氏名や学校名と思われる語（{'、'.join(likely)}）{advice}"


def sending_cautions(letter: Letter) -> list[str]:
    """Return the warnings about names in document titles for an issued letter.

    Sending is the last chance to stop it.
    """
    if letter.case.key.erased_at:
        return []
    return list(title_cautions(letter, json.loads(letter.opened("words")), "送付"))


def _drafts(letter: Letter) -> list[RedactionState]:
    if letter.kind != LetterKind.DECISION or letter.outcome is None or not has_originals(letter.case):
        return []
    if letter.appeal and letter.appeal.draft_ruling:  # the marks are still those of the first decision
        return []
    attached = {one.document_id for one in prefetches.active_rows(letter.case, "originals")}
    if not attached:
        return []
    documents = ResponsibleOrgans(letter.case).documents_held(
        letter.outcome, letter.organ, is_overturned=letter.follows_ruling
    )
    drafts = [RedactionState(one) for one in sorted(documents, key=lambda one: one.pk) if one.pk in attached]
    return [draft for draft in drafts if not draft.basis.obstacle]
