"""交付用の写し: handed in, burnt in by a job, approved or returned by a second person, and downloaded."""

import json
from collections.abc import Callable
from functools import partial
from typing import cast

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from common import progress
from common.batches import batched
from disclosures.cases.services.entries import write
from disclosures.models import Copy, CopyState, Document
from disclosures.redaction import storage
from disclosures.redaction.copies import UnfitCopy
from disclosures.redaction.drafts import BURN, READ, Draft
from disclosures.redaction.marks import hidden_words, pages_of
from disclosures.redaction.search import black_boxes, hits_in
from disclosures.redaction.services.access import locked, note_opening, reloaded
from files import issued
from files.blackout.copies import Sheet, Tone, burn
from files.redaction import examine
from files.storage import digest_of
from history.errors import DomainError
from notices import jobs
from notices.services import tell
from organization import rules
from organization.charge_holders import holders
from organization.models import Role, User

WAIVED = "写しの確認の方針により、別の職員の確認を省略"
_MOST_VISIBLE = 500


class Changed(DomainError):
    """The copy is no longer the one that was handed in or looked at."""

    def __init__(self) -> None:
        super().__init__(
            "確認の依頼の後に、墨塗りまたは決定が変更されました。最新の内容で、改めて確認を依頼してください。"
        )


def why_not_submittable(draft: Draft) -> str:
    """A sentence for what the editor's own obstacles do not say; else empty."""
    if (reading := draft.job(READ)) and reading.is_unfinished:
        return "原本の文字を読み取っています。完了すると、確認を依頼できます。"
    return draft.basis.obstacle


@transaction.atomic
def submit_copy(document: Document, *, actor: User) -> None:
    """確認の依頼: starts the job that makes the copy; twice is once. Raises DomainError."""
    draft = Draft(locked(document, actor, "submit_copy"))
    if why := why_not_submittable(draft):
        raise DomainError(why)
    if draft.obstacles:
        raise DomainError(f"{'、'.join(one.words for one in draft.obstacles)}が残っているため、まだ依頼できません。")
    arguments = {"document": document.pk, "fingerprint": str(draft.fingerprint)}
    last = draft.job(BURN)
    if not draft.pending and not (last and last.is_unfinished and last.arguments == arguments):
        jobs.start(BURN, title=f"交付用の写しの作成（{draft.case.number}）", owner=actor, arguments=arguments)


def burn_copy(document: Document, fingerprint: int, maker: User, report: Callable[[int, int], None]) -> None:
    """Make and check the next version, unless anything has changed since the request. Raises Changed, UnfitCopy."""
    draft = Draft(document)
    if draft.fingerprint != fingerprint:
        raise Changed
    if draft.pending:  # by a job that was stopped after its commit
        return
    count = len(draft.included)

    def stage(number: int) -> Callable[[int, int], None]:
        return lambda done, total: report(number * count + (count * done // total if total else 0), 3 * count)

    with progress.listening(stage(0)):
        pdf = burn(_sheets(document))
    if findings := examine("交付用の写し", pdf, progress=stage(1)):
        raise UnfitCopy(findings)
    copy = _keep(document, fingerprint, pdf, _visible_words(draft), maker)
    for numbers in batched(range(1, count + 1), 20):
        storage.draw(copy.file, pdf, numbers, document.case.key)
        stage(2)(numbers[-1], count)


@transaction.atomic
def approve_copy(document: Document, *, digest: str, actor: User) -> Copy:
    """写しの承認 of the very file with this digest. Raises Changed, DomainError."""
    draft = Draft(locked(document, actor, "approve_copy"))
    copy = _shown(draft, digest)
    if copy.state == CopyState.APPROVED:
        raise DomainError("この写しは承認済みです。")
    if not draft.may_approve(actor):
        raise DomainError("自分が作成した写しは承認できません。別の職員に確認を依頼してください。")
    copy.state, copy.checker, copy.checked_at = CopyState.APPROVED, actor, timezone.now()
    copy.is_self_approved = draft.is_own_work(actor)
    copy.save_as(actor, action="approve_copy", reason=WAIVED if copy.is_self_approved else "")
    _tell_maker(draft, copy, "承認されました", actor)
    return copy


@transaction.atomic
def return_copy(document: Document, *, digest: str, reason: str, actor: User) -> Copy:
    """写しの差戻し, also of an approved one. The reason may name what was missed, so it is encrypted."""
    draft = Draft(locked(document, actor, "return_copy"))
    copy = _shown(draft, digest)
    if not reason.strip():
        raise ValidationError({"reason": "差戻しの理由を入力してください。"})
    values = {"state": CopyState.RETURNED, "checker": actor, "checked_at": timezone.now(), "is_self_approved": False}
    write(copy, actor, "return_copy", values, {"return_reason": reason})
    _tell_maker(draft, copy, "差し戻されました", actor)
    return copy


def download_approved_copy(document: Document, *, actor: User) -> bytes:
    """The PDF, only while it is approved and the decision in force discloses it. Raises DomainError."""
    rules.require(actor, "download_approved_copy", document)
    draft = Draft(document)
    if (why := draft.why_not_deliverable()) or draft.copy is None:
        raise DomainError(why)
    content = issued.unsealed(draft.copy.file)
    note_opening(document, "交付用の写しのダウンロード", actor=actor, action="download_approved_copy")
    return content


def download_handed_copy(document: Document, *, version: int | None, actor: User) -> bytes:
    """The office's record of what it handed out, whatever was marked or ruled since. Raises DomainError."""
    rules.require(actor, "download_approved_copy", document)
    copy = next((one for one in Draft(document).handed if one.version == version), None)
    if copy is None:
        raise DomainError("この版の写しは、交付されていません。「原本と写し」のページから選択してください。")
    content = issued.unsealed(copy.file)
    note_opening(document, "交付済みの写しの控えのダウンロード", actor=actor, action="download_approved_copy")
    return content


def _shown(draft: Draft, digest: str) -> Copy:
    if draft.pending is None or draft.pending.digest != digest:
        raise Changed
    return draft.pending


def _sheets(document: Document) -> list[Sheet]:
    black = black_boxes(document)
    pages = list(pages_of(document).filter(is_excluded=False).select_related("original__file"))
    contents = {page.original_id: partial(issued.unsealed, page.original.file) for page in pages}
    return [
        Sheet(contents[one.original_id], one.number, one.turn, black.get(one.pk, ()), cast(Tone, one.tone))
        for one in pages
    ]


def _visible_words(draft: Draft) -> str:
    """Where words that are blacked out anywhere in the request can still be read in this document."""
    hits = (one for one in hits_in(draft.document, *hidden_words(draft.case)) if not one.is_hidden)
    found = [[one.page, one.content.before, one.content.text, one.content.after] for one in hits]
    firsts = {row[0]: row for row in reversed(found)}  # of very many, still one for each page
    return json.dumps(found if len(found) <= _MOST_VISIBLE else list(firsts.values()))


@transaction.atomic
def _keep(document: Document, fingerprint: int, pdf: bytes, visible_words: str, maker: User) -> Copy:
    draft = Draft(reloaded(document.pk))
    if draft.fingerprint != fingerprint:
        raise Changed
    document, case = draft.document, draft.case
    copy = Copy(case=case, document=document, version=draft.latest.version + 1 if draft.latest else 1, maker=maker)
    copy.fingerprint, copy.digest, copy.sheets = fingerprint, digest_of(pdf), len(draft.included)
    copy.visible_words, copy.file = case.key.encrypt(visible_words), storage.keep(storage.COPY, document, pdf, maker)
    copy.full_clean()
    copy.save_as(maker, action="submit_copy")
    if document.pages != copy.sheets:  # the letter computes the cost from it
        write(document, maker, "submit_copy", {"pages": copy.sheets}, {})
    url = Draft(document).url
    for user in holders([Role.OFFICE, Role.HEAD], timezone.localdate()):
        if user != maker and rules.may_on(user, "approve_copy", document):
            tell(user, f"開示等請求（{case.number}）の写しの確認を依頼されました。", url)
    return copy


def _tell_maker(draft: Draft, copy: Copy, words: str, actor: User) -> None:
    if copy.maker != actor:
        tell(copy.maker, f"開示等請求（{draft.case.number}）の写しが、{words}。", draft.url)
