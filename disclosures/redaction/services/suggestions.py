"""The job that renders a document's new pages, extracts their text, and suggests what to black out.

It makes no decisions of its own, but applies the clerk's earlier decision on a word throughout the request.
"""

from collections import defaultdict
from collections.abc import Callable, Sequence
from itertools import batched

from django.db import transaction

from disclosures.models import (
    AppealParty,
    DisclosureRequest,
    Document,
    Mark,
    MarkState,
    OriginalPage,
    Reading,
    ThirdParty,
)
from disclosures.redaction import storage
from disclosures.redaction.marks import (
    Content,
    content_of,
    covers,
    hidden_words,
    keyed_digest,
    marks_in,
    own_words,
    pages_of,
)
from disclosures.redaction.services.access import lock_and_reload
from disclosures.redaction.withheld_parts import same_parts
from nerima_core.common import municipality
from nerima_core.files import issued_pdfs
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.suggestions import UNLIKELY_NOTES, KnownParties, Suggestion, suggest
from nerima_core.history import bulk
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User

_ACTION = "read_originals"
_BATCH = 10  # pages that are saved together, and whose texts share a file


def read_waiting_pages(document: Document, report: Callable[[int, int], None]) -> None:
    """Extract the text of the document's unprocessed pages, and create redaction suggestions for them.

    Pages are saved in batches, so that the clerk can start early and an interrupted job can resume.
    """
    known = _known_people(document.case)
    waiting = list(pages_of(document).filter(reading=Reading.WAITING).select_related("original__file"))
    done = 0
    report(done, len(waiting))
    for original in dict.fromkeys(page.original for page in waiting):
        content = issued_pdfs.decrypted_content(original.file)
        for batch in batched([page for page in waiting if page.original == original], _BATCH):
            texts = _read(document, content, batch)
            _store_texts(document, dict(zip((page.pk for page in batch), texts, strict=True)), suggest(texts, known))
            report(done := done + len(batch), len(waiting))
    read = list(storage.texts_of(pages_of(document)))
    if len({page.text_file_id for page, _ in read}) > 1:  # look for each batch's names in the others
        found = suggest([text for _, text in read], known)
        with transaction.atomic():
            _suggest(lock_and_reload(document.pk), {page.pk: text for page, text in read}, found)


def _read(document: Document, content: bytes, pages: Sequence[OriginalPage]) -> list[PageText]:
    numbers = [page.number for page in pages]
    turns = dict(OriginalPage.objects.filter(pk__in=[page.pk for page in pages]).values_list("number", "turn"))
    try:
        storage.draw(pages[0].original.file, content, numbers, document.case.key)
        return list(read_pages(content, numbers, turns=turns))
    except FileRefused as refusal:
        if len(pages) == 1:
            return [PageText((), "unread", str(refusal))]
        return [text for page in pages for text in _read(document, content, [page])]


@transaction.atomic
def _store_texts(document: Document, texts: dict[int, PageText], found: Sequence[Suggestion]) -> None:
    document = lock_and_reload(document.pk)
    pages = list(pages_of(document).filter(pk__in=texts))
    if not pages:  # the original was removed meanwhile
        return
    stored = storage.keep_texts(document, texts, SYSTEM)
    for page in pages:
        text, page.case = texts[page.pk], document.case
        page.reading, page.text_file = text.how, stored
        page.seal(reading_note=text.reason)
    bulk.save_all_as(pages, SYSTEM, action=_ACTION)
    _suggest(document, texts, found)


def _suggest(document: Document, texts: dict[int, PageText], found: Sequence[Suggestion]) -> None:
    """Save each suggested place to black out as a Mark, unless an earlier suggestion or marked word covers it.

    Each place is thus reviewed once.
    """
    case, order = document.case, list(texts)
    pages = pages_of(document).in_bulk(order)
    there: dict[int, list[Content]] = {pk: [] for pk in pages}
    for mark in Mark.objects.filter(page__in=pages).exclude(state=MarkState.REMOVED):
        if mark.is_suggested or mark.words_key:
            there[mark.page_id].append(content_of(mark, case.key))
    marks = []
    for one in found:
        pk = order[one.page]
        if pk in pages and not any(covers(other.boxes, one.boxes) for other in there[pk]):
            kind = one.note if one.note in UNLIKELY_NOTES else "・".join(filter(None, (str(one.kind.label), one.note)))
            columns = Content(one.boxes, one.text, one.before, one.after, kind, one.reading).columns(case.key)
            if (
                one.note in UNLIKELY_NOTES and columns["words_key"]
            ):  # rejecting 山田 in 山田工業 must not reject 山田さん
                columns["words_key"] = keyed_digest(case.key, "doubtful", columns["words_key"])
            marks.append(Mark(case=case, page=pages[pk], state=MarkState.SUGGESTED, is_suggested=True, **columns))
    _repeat_decisions(document, marks)
    bulk.create_all_as(marks, SYSTEM, action=_ACTION)
    changed = list(dict.fromkeys(mark.page for mark in marks))
    for page in changed:
        page.lock += 1
    bulk.save_all_as(changed, SYSTEM, action=_ACTION)


def _repeat_decisions(document: Document, marks: Sequence[Mark]) -> None:
    """Accept or reject each new redaction suggestion whose text was decided the same way throughout the request.

    It is accepted only if this document has the same withheld part (不開示部分).
    """
    rows = marks_in(document.case).filter(words_key__in={mark.words_key for mark in marks}).order_by()
    parts = same_parts(document, document.case.documents.all())
    decided = defaultdict(set)
    for words, state, part in rows.values_list("words_key", "state", "part_key").distinct():
        decided[words].add((state, parts.get(part or 0)))
    for mark in marks:
        if len(decided[mark.words_key]) == 1:
            ((state, part),) = decided[mark.words_key]
            if part or state == MarkState.REJECTED:
                mark.state, mark.part_key = state, part


def _known_people(case: DisclosureRequest) -> KnownParties:
    """Return the personal details already known for a request, as input for redaction suggestions.

    They are those of the requester, the staff, the municipality and third parties, plus the words already withheld.
    """
    ours = municipality.current()
    others: list[ThirdParty | AppealParty] = [*case.third_parties.standing(), *case.appeal_parties.standing()]
    return KnownParties(
        requester=own_words(case),
        staff=tuple(filter(None, [*User.objects.values_list("name", flat=True), ours.address, ours.telephone])),
        third_parties=tuple(filter(None, (one.opened(name) for one in others for name in ("name", "address")))),
        withheld=hidden_words(case),
    )
