"""Decide which prepared copies a disclosure (開示の実施) can use without an upload, and which copies it must reject."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from django.core.cache import cache
from django.core.exceptions import ValidationError

from disclosures.cases import prefetches
from disclosures.execution.handovers import disclosed_by, document_names
from disclosures.models import Copy, CopyState, Document, Outcome
from disclosures.redaction.copies import FitCopy
from disclosures.redaction.copy_status import BURN, RedactionState
from nerima_core.files.private import LIFETIME, Expired, PrivateFolder
from nerima_core.files.storage import digest_of
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import User


class OfferedCopy(NamedTuple):
    """A redacted copy that staff can choose on the form that records a disclosure, with its page count and label."""

    copy: FitCopy
    sheets: int
    label: str


def drafts_of(outcome: Outcome) -> list[RedactionState]:
    """Return the redaction state of each of the decision's documents that has an original attached."""
    attached = {one.document_id for one in prefetches.active_rows(outcome.case, "originals")}
    return [RedactionState(one) for one in prefetches.of(outcome, "documents") if one.pk in attached]


def why_unchecked(outcome: Outcome) -> str:
    """Return an error message if the latest redacted copy of a document that the decision discloses is unapproved.

    That is a copy that awaits its check or was sent back. Otherwise return "".
    """
    case = outcome.case
    latest = {copy.document_id: copy for copy in prefetches.all_rows(case, "copies")}
    unapproved = {key for key, copy in latest.items() if copy.state != CopyState.APPROVED}
    if not unapproved:
        return ""
    attached = {original.document_id for original in prefetches.active_rows(case, "originals")}
    return _unapproved_message([row.name for row in disclosed_by(outcome) if row.document.pk in unapproved & attached])


def require_checked(outcome: Outcome) -> None:
    """Raise DomainError if a copy of one of the decision's documents is unapproved or still being generated."""
    names = document_names(outcome.case)
    burning = [names[draft.document] for draft in drafts_of(outcome) if (job := draft.job(BURN)) and job.is_unfinished]
    if why := why_unchecked(outcome) or _unapproved_message(burning):
        raise DomainError(why)


def _unapproved_message(names: Sequence[str]) -> str:
    if not names:
        return ""
    return (
        f"{'、'.join(names)}の写しが承認されていないため、実施できません。写しの承認の後に登録してください。"
        "別に作成した写しを使うときは、先に原本の添付を取り消します。"
    )


def offers(drafts: Sequence[RedactionState], user: User | None) -> Iterator[OfferedCopy]:
    """Yield the redacted copies that staff can hand to a requester: the approved ones, then `user`'s own PDFs.

    All approved copies form one choice. The user's own are external files that were flattened here, each listed only
    after the user has confirmed its pages.
    """
    if copies := _deliverable(drafts):
        yield OfferedCopy(
            FitCopy(_digest(copies), is_approved=True), sum(one.sheets for one in copies), "承認済みの写し"
        )
    if user is None:
        return
    for key in cache.get(_flattened_cache_key(user), []):
        with suppress(Expired):
            folder = PrivateFolder.of(user, key)
            digest, sheets = folder.read_json("confirmed")
            yield OfferedCopy(FitCopy(digest), sheets, f"「{folder.read_json('name')}」から作成した写し（{sheets}枚）")


def note_flattened(folder: PrivateFolder, content: bytes, user: User) -> None:
    """Let the user who confirmed a flattened PDF's pages choose it as the copy to hand to a requester.

    The choice lasts until the PDF's temporary `folder` expires. Only the user's latest 20 are offered.
    """
    folder.write_json("confirmed", [digest_of(content), folder.read_json("pages")])
    keys = dict.fromkeys([str(folder.key), *cache.get(_flattened_cache_key(user), [])])
    cache.set(_flattened_cache_key(user), list(keys)[:20], LIFETIME.total_seconds())


def copies_to_hand_over(
    outcome: Outcome, given: FitCopy | None, documents: Sequence[Document]
) -> tuple[list[Copy], str]:
    """Validate the PDF chosen for handing to a requester; return its approved redacted copies and the hash to record.

    Only copies of `documents` are returned. `given` is None if no PDF was chosen, which gives ([], ""). An unresolved
    difference between a copy and its original blocks the document even then. An upload is rejected if it is known to
    reveal too much: an earlier version, or an original. Raises ValidationError.
    """
    drafts = drafts_of(outcome)
    is_approved = given is not None and given.is_approved
    for draft in (draft for draft in drafts if draft.document in documents):
        if why := draft.why_not_deliverable() if is_approved else draft.open_findings:
            raise ValidationError(f"{draft.document}は交付できません。{why}")
    if given is None:
        return [], ""
    case = outcome.case
    current = _deliverable(drafts)
    is_all = bool(current) and given.digest == _digest(current)
    copies = current if is_all else [copy for copy in current if copy.digest == given.digest]
    if not copies and (given.is_approved or case.copies.filter(digest=given.digest).exists()):
        raise ValidationError("この写しは、現在の決定と墨塗りについて承認された写しではないため、交付できません。")
    withholding = [draft.document for draft in drafts if draft.basis.parts]
    if any(one.opened("digest") == given.digest for one in case.originals.standing().filter(document__in=withholding)):
        raise ValidationError("このPDFは、墨塗りの前の原本です。墨塗りした写しを選択してください。")
    if not copies:
        return copies, given.digest
    copies = [copy for copy in copies if copy.document in documents]
    if not copies and not is_approved:
        raise ValidationError("このPDFは、選択していない文書の写しです。文書またはPDFを選択し直してください。")
    return copies, _digest(copies) if copies else ""


def _deliverable(drafts: Sequence[RedactionState]) -> list[Copy]:
    return [draft.copy for draft in drafts if draft.copy and not draft.why_not_deliverable()]


def _digest(copies: Sequence[Copy]) -> str:
    """Return the hash that identifies the redacted copies: a single copy's own, or else the hash of their hashes."""
    return copies[0].digest if len(copies) == 1 else digest_of("\n".join(copy.digest for copy in copies).encode())


def _flattened_cache_key(user: User) -> str:
    return f"flattened-copies:{user.pk}"
