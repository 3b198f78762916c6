"""対象文書: what a department or the office found, and which parts of it are withheld, on which ground and why."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from itertools import count, zip_longest

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max, QuerySet

from disclosures.appeals import searches
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.cases.services.entries import drop_draft, write
from disclosures.cases.services.rows import locked
from disclosures.decisions.outcomes import under_revision
from disclosures.models import DisclosureRequest, Document, Ground, OutcomeKind, Referral, RequestStatus, Withholding
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

PARTIAL_NEEDS_PARTS = (
    "部分開示には、対象文書と、その開示しない部分および理由（または保有していない部分）の入力が必要です。"
)


@dataclass(frozen=True)
class Held:
    """不開示部分: which part, on which ground (None: the ordinance, whose heads no source says), and why."""

    part: str
    reason: str
    ground: Ground | None = None


@dataclass(frozen=True)
class Found:
    """対象文書 as it was typed, with what of it is withheld."""

    title: str
    pages: int | None = None
    withheld: Sequence[Held] = field(default_factory=tuple)
    colour_pages: int | None = None
    discs: int | None = None
    purpose: str | None = None  # None leaves the stored one


def grounds_of(case: DisclosureRequest) -> QuerySet:
    """応じない理由 for the kind, the regime and the day of the request; none under the ordinance."""
    rows = Ground.objects.as_of(case.received_on).filter(regime=case.regime, kind=case.kind)
    return prefetches.cached_read(case, "grounds", lambda: rows)  # a queryset keeps its rows


def undecided(case: DisclosureRequest) -> QuerySet:
    """対象文書 about which nothing is decided yet."""
    return case.documents.standing().filter(outcome=None)


def undecided_rows(case: DisclosureRequest) -> list[Document]:
    """The same, of the rows that were prefetched or are previewed."""
    return [one for one in prefetches.active_rows(case, "documents") if one.outcome_id is None]


def parts_of(case: DisclosureRequest, documents: Iterable[Document]) -> list[Withholding]:
    """What is withheld of these documents, in their order."""
    places = {one.pk: place for place, one in enumerate(documents)}
    rows = [one for one in prefetches.active_rows(case, "withholdings") if one.document_id in places]
    return sorted(rows, key=lambda one: (places[one.document_id], one.position))


@transaction.atomic
def edit_documents(case: DisclosureRequest, *, found: Sequence[Found], lock: int, actor: Actor) -> DisclosureRequest:
    """対象文書の編集 by the office: exactly these, beside what is decided already; none left means decided.

    Raises StaleEdit, DomainError, ValidationError.
    """
    case = locked(case, actor, "edit_documents")
    case.check_lock(lock)
    if appeal := searches.appeal_awaiting_redecision(case):
        with searches.revising_documents(appeal, actor, "edit_documents"):
            write_documents(case, found, searches.found_documents(appeal), actor, "edit_documents")
        return case.store_as(actor, action="edit_documents")
    had_some = undecided(case).exists()
    write_documents(case, found, undecided(case), actor, "edit_documents")
    if had_some and not undecided(case).exists() and _is_decided_by_documents(case):
        case.status = RequestStatus.DECIDED  # what was left is not part of the request after all
        drop_draft(case, actor, "edit_documents")
    return case.store_as(actor, action="edit_documents")


def write_documents(
    case: DisclosureRequest,
    found: Sequence[Found],
    among: QuerySet,
    actor: Actor,
    action: str,
    referral: Referral | None = None,
) -> None:
    """Exactly `found` in place of the documents `among`; `referral`: the answer to which new ones belong.

    A document keeps its row by its title, else by its place. Raises DomainError, ValidationError.
    """
    pairs = _paired(list(among), found)
    _check_grounds(case, pairs, referral)
    last = case.documents.standing().aggregate(last=Max("position"))["last"]
    following = 0 if last is None else last + 1
    for row, one in pairs:
        if one is None:
            _drop(row, actor, action)
            continue
        values = {"pages": one.pages, "colour_pages": one.colour_pages, "discs": one.discs}
        if row is None:
            row = Document(case=case, referral=referral, position=following, **searches.new_document_links(case))
            following += 1
        texts = {"title": one.title}
        if one.purpose is not None:
            texts["purpose"] = one.purpose
        row = write(row, actor, action, values, texts)
        write_withheld(row, one.withheld, actor, action)


def preview_documents(case: DisclosureRequest, found: Sequence[Found]) -> DisclosureRequest:
    """The request as `edit_documents` would leave it; nothing is written. Raises DomainError, ValidationError."""
    left, keys = undecided_rows(case), count(prefetches.UNSAVED, -1)
    _check_grounds(case, pairs := _paired(left, found), None)
    stored, replaced = prefetches.all_rows(case, "documents"), {one.pk for one in left}
    documents = [one for one in stored if one.pk not in replaced]
    parts = [one for one in prefetches.all_rows(case, "withholdings") if one.document_id not in replaced]
    positions = count(max((one.position for one in stored), default=0) + 1)
    for row, one in pairs:
        if one is not None:
            row = prefetches.copied(row or Document(pk=next(keys), position=next(positions)), case)
            row.pages = one.pages
            row.colour_pages = one.colour_pages
            row.discs = one.discs
            row.seal(title=one.title)
            documents.append(row)
            for place, held in enumerate(one.withheld):
                parts.append(Withholding(pk=next(keys), case=case, document=row, ground=held.ground, position=place))
                parts[-1].seal(part=held.part, reason=held.reason)
    return prefetches.with_rows(case, documents=sorted(documents, key=lambda one: one.position), withholdings=parts)


def _check_grounds(
    case: DisclosureRequest, pairs: Sequence[tuple[Document | None, Found | None]], referral: Referral | None
) -> None:
    known, answers = set(grounds_of(case)), {one.pk: one for one in prefetches.all_rows(case, "referrals")}
    for row, one in pairs:
        answer = referral if row is None else answers.get(row.referral_id)
        is_outside = answer is not None and is_outside_the_act(case, answer.department)
        for held in one.withheld if one else ():
            check_ground(held.part, held.ground, known, is_outside=is_outside)


def _is_decided_by_documents(case: DisclosureRequest) -> bool:
    """Whether there are results, each about documents: of a part in words nobody knows what is left."""
    shown = case.outcomes.standing().exclude(kind=OutcomeKind.WITHDRAWN)
    about_documents = case.documents.standing().exclude(outcome=None).values("outcome")
    in_words = case.outcomes.standing().exclude(pk__in=about_documents).exclude(kind=OutcomeKind.REVOKED)
    return shown.exists() and not in_words.filter(is_replaced=False).exists() and not under_revision(case)


def check_ground(part: str, ground: Ground | None, known: Collection[Ground], *, is_outside: bool) -> None:
    """The assembly, which `is_outside` the Act, needs none: its grounds are those of its own ordinance."""
    if ground is not None and ground not in known:
        raise DomainError(
            f"「{ground.article}」は、この請求に応じない理由にできません。一覧の条文から選択してください。"
        )
    if ground is None and known and not is_outside:
        raise ValidationError(f"「{part}」を開示しない条文を選択してください。")


def _paired(rows: list[Document], found: Sequence[Found]) -> list[tuple[Document | None, Found | None]]:
    """Each typed document with its row, or without one; then the rows that nobody typed again."""
    pairs: list[tuple[Document | None, Found | None]] = []
    rest, others = list(rows), []
    for one in found:
        same = next((row for row in rest if row.opened("title") == one.title.strip()), None)
        if same is None:
            others.append(one)
        else:
            rest.remove(same)
            pairs.append((same, one))
    return pairs + list(zip_longest(rest, others))


def write_withheld(document: Document, withheld: Sequence[Held], actor: Actor, action: str) -> None:
    """Exactly these 不開示部分 for a document of a locked request. Raises ValidationError."""
    rows = list(document.withholdings.standing()) if document.pk else []
    for place, (row, one) in enumerate(zip_longest(rows, withheld)):
        if one is None:
            row.is_removed = True
            row.save_as(actor, action=action)
            continue
        row = row or Withholding(case=document.case, document=document)
        row.case = document.case
        values = {"ground": one.ground, "position": place}
        write(row, actor, action, values, {"part": one.part, "reason": one.reason})


def _drop(document: Document, actor: Actor, action: str) -> None:
    if document.originals.standing().exists():
        raise ValidationError(
            f"「{document.opened('title')}」には原本があります。件名の誤りは、行を残して修正します。文書ごと除くときは、先に原本を取り消してください。"
        )
    for row in (*document.withholdings.standing(), document):
        row.is_removed = True
        row.save_as(actor, action=action)
