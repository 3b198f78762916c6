"""Services that add, move, accept and reject redaction marks (墨塗り), and rotate, exclude and check pages.

`page` is a page's id, `lock` the page version that the user saw, and `part` the key of a withheld part. Each service is
one undo step, and raises NotPermitted, StaleRedaction, or a DomainError that explains the problem.
"""

from collections.abc import Collection, Sequence
from itertools import groupby
from typing import Any

from django.db import transaction

from disclosures.models import Document, Mark, MarkState, OriginalPage
from disclosures.redaction import storage
from disclosures.redaction.marks import MM, Content, content_of, covers, marks_in, marks_of, pages_of, size_of
from disclosures.redaction.search import hits_in, near_hits_in
from disclosures.redaction.services.copies import shown_copy, submit_copy
from disclosures.redaction.services.edits import Edit, StaleRedaction
from disclosures.redaction.withheld_parts import same_parts
from nerima_core.files.redaction_engine.characters import Character
from nerima_core.files.redaction_engine.geometry import Box, bounding_box, unturned
from nerima_core.files.redaction_engine.word_search import LONGEST_WORD, passage_at, word_at
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

_MARGIN = 0.5  # points around selected characters


@transaction.atomic
def add_mark(document: Document, *, page: int, box: Box, turn: int, part: int | None, actor: Actor) -> None:
    """Add a redaction box to a page. `box` is positioned on the page as displayed with the rotation `turn`."""
    edit = Edit(document, actor, "add_mark")
    row = edit.page(page)
    _add_marks(edit, row, [_boxed(row, box, turn)], part)
    edit.save()


@transaction.atomic
def mark_whole_page(document: Document, *, page: int, part: int | None, actor: Actor) -> None:
    """Black out a whole page of a document. `part` is the key of the withheld part (不開示部分) that justifies it."""
    edit = Edit(document, actor, "mark_whole_page")
    row = edit.page(page)
    boxes = [Box(0, 0, *size_of(row))]
    passage = "".join(passage_at(text, boxes) for _, text in storage.texts_of([row]))
    _add_marks(edit, row, [Content(boxes, kind="ページ全体", passage=passage)], part)
    edit.save()


@transaction.atomic
def mark_characters(
    document: Document, *, page: int, reading: int, first: int, last: int, part: int | None, actor: Actor
) -> None:
    """Black out a page's characters from index `first` to `last` inclusive, as numbered by `characters_of`.

    `reading` is the id of the extracted text file that the indexes refer to.
    """
    edit = Edit(document, actor, "mark_characters")
    row = edit.page(page)
    if row.text_file_id != reading:
        raise StaleRedaction
    chosen = characters_of(row)[first : last + 1]
    if not chosen:
        raise DomainError("文字が選択されていません。読み取れないページでは、枠で囲んでください。")
    lines = [[one.box for one in line] for _, line in groupby(chosen, lambda one: one.line)]
    _add_marks(edit, row, [_content_under(row, [bounding_box(line).grown(_MARGIN) for line in lines])], part)
    edit.save()


def mark_words(document: Document, *, words: str, hits: Collection[str], part: int | None, actor: Actor) -> int:
    """Black out the occurrences of `words` whose codes are in `hits`, and return how many there were."""
    rules.require(actor, "mark_words", document)
    found = [one for one in hits_in(document, words) if one.code in hits]  # search before taking the lock
    if len(found) != len(set(hits)):  # a near match withholds the searched words, not the OCR's misreading
        near = (one for one in near_hits_in(document, words) if one.code in hits)
        found += [one._replace(content=one.content._replace(text=words)) for one in near]
    if len(found) != len(set(hits)):
        raise StaleRedaction
    with transaction.atomic():
        edit = Edit(document, actor, "mark_words")
        for page, own in groupby(found, lambda one: one.page):
            _add_marks(edit, edit.page(page), [one.content for one in own], part)
        edit.save()
    return len(found)


@transaction.atomic
def mark_findings(document: Document, *, digest: str, cover: Collection[str], part: int | None, actor: User) -> int:
    """Black out the places flagged by the check of a redacted copy, start a new copy, and return their number.

    `cover` has the codes of the findings to black out.
    """
    edit = Edit(document, actor, "mark_findings")
    shown_copy(edit.draft, digest)
    chosen = [one for one in edit.draft.findings if one.code in cover and one.can_be_covered]
    if len(chosen) != len(set(cover)):
        raise StaleRedaction
    for page, own in groupby(chosen, lambda one: one.page):
        _add_marks(edit, edit.page(page), [one.content for one in own], part)
    edit.save()
    submit_copy(document, actor=actor)
    return len(chosen)


@transaction.atomic
def move_mark(document: Document, *, page: int, lock: int, mark: int, box: Box, actor: Actor) -> None:
    """Move or resize an accepted redaction mark to `box`."""
    edit = Edit(document, actor, "move_mark")
    row = edit.page(page, lock)
    moved = row.marks.filter(pk=mark, state=MarkState.ACCEPTED).first()
    if moved is None:
        raise StaleRedaction
    edit.set(moved, **_boxed(row, box, row.turn).columns(edit.case.key))
    edit.save()


@transaction.atomic
def accept_marks(
    document: Document,
    *,
    page: int,
    lock: int,
    marks: Collection[int],
    former: int | None,
    part: int | None,
    actor: Actor,
) -> None:
    """Accept redaction marks, and assign them to the withheld part (不開示部分) whose key is `part`.

    These are `marks`, or all those of `former`, a withheld part that was since changed or removed. A suggestion in
    another document gets that document's part with the same wording and legal ground. If there is none, it stays
    undecided.
    """
    edit = Edit(document, actor, "accept_marks")
    _require_part(edit, part)
    chosen = _chosen(edit, page, lock, marks, former)
    elsewhere = {mark.page_id for mark in chosen} - edit.draft.included.keys()
    parts = dict.fromkeys(edit.draft.included, part)
    for other in edit.case.documents.filter(originals__pages__in=elsewhere).distinct():
        key = same_parts(other, [edit.document]).get(part or 0)
        parts |= dict.fromkeys(pages_of(other).values_list("pk", flat=True), key)
    for mark in chosen:
        if parts[mark.page_id] is not None:
            edit.set(mark, state=MarkState.ACCEPTED, part_key=parts[mark.page_id])
    edit.save()


@transaction.atomic
def reject_marks(
    document: Document, *, page: int, lock: int, marks: Collection[int], former: int | None, actor: Actor
) -> None:
    """Reject redaction marks, so that their places are not blacked out.

    These are `marks`, or all those of `former`, a withheld part (不開示部分) that was since changed or removed.
    Suggestions and marks of such a part stay visible to the checker as rejected. A hand-drawn box is simply deleted.
    """
    edit = Edit(document, actor, "reject_marks")
    for mark in _chosen(edit, page, lock, marks, former):
        is_own = mark.state == MarkState.ACCEPTED and not mark.is_suggested and mark.part_key not in edit.draft.orphans
        edit.set(mark, state=MarkState.REMOVED if is_own else MarkState.REJECTED, part_key=None)
    edit.save()


@transaction.atomic
def edit_original_page(document: Document, *, page: int, lock: int, values: dict[str, Any], actor: Actor) -> None:
    """Change the settings of one page of a document that is being redacted.

    `values` may have `turn` (rotation in degrees), `is_excluded`, `tone` (the copy's colour mode) and `is_checked`.
    """
    edit = Edit(document, actor, "edit_original_page")
    row = edit.page(page, lock)
    if values.get("is_checked"):
        if left := row.marks.filter(state=MarkState.SUGGESTED).count():
            raise DomainError(f"このページに未処理の候補が{left}か所あります。先に採用または除外してください。")
        appeal = edit.draft.basis.appeal
        values = values | {"checked_after_id": appeal.pk if appeal else None}
    edit.set(row, **values)
    edit.save()


def characters_of(page: OriginalPage) -> list[Character]:
    """Return a page's extracted characters in reading order, or [] if its text was not extracted."""
    return [one for _, text in storage.texts_of([page]) for one in text.characters]


def _require_part(edit: Edit, part: int | None) -> None:
    parts = edit.draft.basis.parts
    if not parts and edit.document.outcome_id is None:
        raise DomainError("墨塗りには、不開示部分とその理由が必要です。先に「不開示部分」を追加してください。")
    if not parts:
        raise DomainError("この文書の決定には不開示部分がないため、墨塗りはできません。")
    if part not in {one.key for one in parts}:
        raise DomainError("選択した不開示部分は、変更または削除されています。不開示部分を選択し直してください。")


def _add_marks(edit: Edit, page: OriginalPage, contents: Sequence[Content], part: int | None) -> None:
    """Add an accepted redaction mark to the page for each of `contents`. Duplicates are skipped.

    Suggested and rejected marks under it are accepted too.
    """
    _require_part(edit, part)
    if page.is_excluded:
        raise DomainError("対象外のページには、墨塗りはできません。先に「対象に戻す」を押してください。")
    key = edit.case.key
    there = [(mark, content_of(mark, key).boxes) for mark in page.marks.exclude(state=MarkState.REMOVED)]
    for content in contents:
        under = [(mark, boxes) for mark, boxes in there if covers(content.boxes, boxes)]
        for mark, _ in under:
            if mark.state != MarkState.ACCEPTED:
                edit.set(mark, state=MarkState.ACCEPTED, part_key=part)
        if not any(mark.part_key == part and _contains_all(boxes, content.boxes) for mark, boxes in under):
            values = {"state": MarkState.ACCEPTED, "part_key": part, **content.columns(key)}
            edit.add(Mark(case=edit.case, page=page), {"state": MarkState.REMOVED}, **values)


def _contains_all(boxes: Sequence[Box], others: Sequence[Box]) -> bool:
    """Return whether each of `others` lies entirely within one of `boxes`, allowing only for rounding.

    The test is strict because everything that the user selected must be black.
    """
    return all(
        any(max(a.left - b.left, a.top - b.top, b.right - a.right, b.bottom - a.bottom) < 0.01 for a in boxes)
        for b in others
    )


def _chosen(edit: Edit, page: int, lock: int, pks: Collection[int], former: int | None) -> list[Mark]:
    """Return the redaction marks to act on: those with the ids `pks`, or all accepted ones of the part `former`.

    `former` is the key of a withheld part (不開示部分) that has since been changed or removed. `lock` guards only one
    page, so marks on other pages must still be undecided suggestions, or StaleRedaction is raised.
    """
    edit.page(page, lock)
    if former is not None:
        if former not in edit.draft.orphans:
            raise StaleRedaction
        return list(marks_of(edit.document).filter(state=MarkState.ACCEPTED, part_key=former))
    if not pks:
        raise DomainError("対象の箇所にチェックを入れてください。")
    marks = [*marks_in(edit.case).filter(pk__in=pks)]
    if len(marks) != len(set(pks)) or any(one.page_id != page and one.state != MarkState.SUGGESTED for one in marks):
        raise StaleRedaction
    return marks


def _boxed(page: OriginalPage, box: Box, turn: int) -> Content:
    width, height = size_of(page).turned(turn)
    if box.left >= width or box.top >= height or box.right > width + MM or box.bottom > height + MM:
        raise DomainError(f"枠が、ページ（幅{width / MM:.0f}mm、高さ{height / MM:.0f}mm）からはみ出しています。")
    boxes = [unturned(Box(box.left, box.top, min(box.right, width), min(box.bottom, height)), size_of(page), turn)]
    return _content_under(page, boxes)


def _content_under(page: OriginalPage, boxes: Sequence[Box]) -> Content:
    for _, text in storage.texts_of([page]):
        word, reading = word_at(text, boxes)
        return Content(boxes, word, reading=reading, passage=passage_at(text, boxes) if word[LONGEST_WORD:] else "")
    return Content(boxes)
