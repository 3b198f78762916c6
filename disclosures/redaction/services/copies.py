"""Services that submit, generate, approve, send back and download a redacted copy (交付用の写し).

A background job generates the copy, and normally a second person approves it.
"""

import json
from collections.abc import Callable
from functools import partial
from itertools import batched
from typing import cast

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from disclosures.cases.services.entries import write
from disclosures.models import Copy, CopyState, Document
from disclosures.redaction import storage
from disclosures.redaction.comparison import touched_characters
from disclosures.redaction.copies import UnfitCopy
from disclosures.redaction.copy_status import BURN, READ, RedactionState
from disclosures.redaction.marks import pages_of
from disclosures.redaction.search import black_boxes
from disclosures.redaction.services.access import lock_and_reload, locked, note_opening
from nerima_core.common import municipality, progress
from nerima_core.files import issued_pdfs
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Hidden
from nerima_core.files.redaction_engine.burn_in import PageComparison, Sheet, Tone, burn
from nerima_core.files.storage import digest_of
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from nerima_core.organization.paper_approvals import SKIPPED

WAIVED = "写しの確認の方針により、別の職員の確認を省略"


class CopyOutdated(DomainError):
    """Raised when the redaction or the disclosure decision changed after a redacted copy was submitted or shown."""

    def __init__(self) -> None:
        super().__init__(
            "写しの作成後に、墨塗りまたは決定が変更されました。最新の内容で、改めて写しを作成してください。"
        )


def why_not_submittable(draft: RedactionState) -> str:
    """Return a message if text extraction is running or the decision allows no copy; otherwise "".

    The editor's own blockers (`RedactionState.obstacles`) are not checked here.
    """
    if (reading := draft.job(READ)) and reading.is_unfinished:
        return "原本の文字を読み取っています。完了すると、写しを作成できます。"
    return draft.basis.obstacle


@transaction.atomic
def submit_copy(document: Document, *, actor: User) -> None:
    """Submit the redaction for checking (確認の依頼) by starting the job that generates the copy.

    Submitting twice starts only one job. Raises DomainError.
    """
    draft = RedactionState(locked(document, actor, "submit_copy"))
    if why := why_not_submittable(draft):
        raise DomainError(why)
    if draft.obstacles:
        raise DomainError(f"{'、'.join(one.words for one in draft.obstacles)}が残っているため、まだ依頼できません。")
    arguments = {"document": document.pk, "fingerprint": str(draft.fingerprint)}
    last = draft.job(BURN)
    if not draft.pending and not (last and last.is_unfinished and last.arguments == arguments):
        jobs.start(BURN, title=f"交付用の写しの作成（{draft.case.number}）", owner=actor, arguments=arguments)


def burn_copy(document: Document, fingerprint: int, maker: User, report: Callable[[int, int], None]) -> None:
    """Generate, examine and store the next version of the document's redacted copy.

    Raises CopyOutdated if the redaction does not match `fingerprint`, and UnfitCopy if the PDF has hidden content.
    """
    draft = RedactionState(document)
    if draft.fingerprint != fingerprint:
        raise CopyOutdated
    if draft.pending:  # already made by a job that was stopped after its commit
        return
    count = len(draft.included)

    def stage(number: int) -> Callable[[int, int], None]:
        return lambda done, total: report(number * count + (count * done // total if total else 0), 3 * count)

    compared: list[PageComparison] = []
    with progress.listening(stage(0)):
        pdf = burn(_sheets(document), compared.append)
    # UNJUDGED findings are about marker pen. Our boxes are verified black, and any other dark area is from the
    # original.
    if findings := [one for one in examine("交付用の写し", pdf, progress=stage(1)) if one.kind != Hidden.UNJUDGED]:
        raise UnfitCopy(findings)
    copy = _store_copy(document, fingerprint, pdf, json.dumps(dict(zip(draft.included, compared, strict=True))), maker)
    for numbers in batched(range(1, count + 1), 20):
        storage.draw(copy.file, pdf, numbers, document.case.key)
        stage(2)(numbers[-1], count)


@transaction.atomic
def approve_copy(document: Document, *, digest: str, actor: User, reasons: int) -> Copy:
    """Approve the document's redacted copy whose file has `digest` (写しの承認).

    `reasons` is how many findings from the comparison with the original the page showed as confirmed; approval fails if
    there are more now. Raises CopyOutdated or DomainError.
    """
    draft = RedactionState(locked(document, actor, "approve_copy"))
    copy = shown_copy(draft, digest)
    if copy.state == CopyState.APPROVED:
        raise DomainError("この写しは承認済みです。")
    if not draft.may_approve(actor):
        raise DomainError("自分が作成した写しは承認できません。別の職員に確認を依頼してください。")
    if draft.open_findings:
        raise DomainError(draft.open_findings)
    if reasons < len(draft.findings):
        raise DomainError(
            "表示した後に、照合の指摘が確認済になりました。その理由を確認して、もう一度承認してください。"
        )
    copy.state, copy.checker, copy.checked_at = CopyState.APPROVED, actor, timezone.now()
    copy.is_self_approved = draft.is_own_work(actor)
    waived = SKIPPED if municipality.current().has_one_officer else WAIVED
    copy.save_as(actor, action="approve_copy", reason=waived if copy.is_self_approved else "")
    _notify_maker(draft, copy, "承認されました", actor)
    return copy


@transaction.atomic
def return_copy(document: Document, *, digest: str, reason: str, actor: User) -> Copy:
    """Send a copy back to its maker for correction (写しの差戻し), even if it was approved.

    The reason is encrypted, because it may quote what was missed.
    """
    draft = RedactionState(locked(document, actor, "return_copy"))
    copy = shown_copy(draft, digest)
    if not reason.strip():
        raise ValidationError({"reason": "差戻しの理由を入力してください。"})
    values = {"state": CopyState.RETURNED, "checker": actor, "checked_at": timezone.now(), "is_self_approved": False}
    write(copy, actor, "return_copy", values, {"return_reason": reason})
    _notify_maker(draft, copy, "差し戻されました", actor)
    return copy


def download_approved_copy(document: Document, *, actor: User) -> bytes:
    """Return the approved copy's PDF, and log the download.

    Raises DomainError unless the copy is approved, up to date and free of unresolved problems, and the decision in
    force discloses the document.
    """
    rules.require(actor, "download_approved_copy", document)
    draft = RedactionState(document)
    if (why := draft.why_not_deliverable()) or draft.copy is None:
        raise DomainError(why)
    content = issued_pdfs.decrypted_content(draft.copy.file)
    note_opening(document, "交付用の写しのダウンロード", actor=actor, action="download_approved_copy")
    return content


def download_handed_copy(document: Document, *, version: int | None, actor: User) -> bytes:
    """Return the PDF of a copy version that was handed over, regardless of later marks or rulings; log the download.

    Raises DomainError if that version was not handed over.
    """
    rules.require(actor, "download_approved_copy", document)
    copy = next((one for one in RedactionState(document).handed if one.version == version), None)
    if copy is None:
        raise DomainError("この版の写しは、交付されていません。「原本と写し」のページから選択してください。")
    content = issued_pdfs.decrypted_content(copy.file)
    note_opening(document, "交付済みの写しの控えのダウンロード", actor=actor, action="download_approved_copy")
    return content


def shown_copy(draft: RedactionState, digest: str) -> Copy:
    """Return the document's current redacted copy. Raises CopyOutdated unless it has the `digest` the page showed."""
    if draft.pending is None or draft.pending.digest != digest:
        raise CopyOutdated
    return draft.pending


def notify_checkers(draft: RedactionState, words: str, *, but: User | None = None, once: bool = False) -> None:
    """Notify every user who may approve the redacted copy, except `but`.

    The message is the disclosure request's number followed by `words`. With `once`, skip users who have the same
    message unread.
    """
    text = f"開示等請求（{draft.case.number}）{words}"
    told = set(Notice.objects.filter(text=text, read_at=None).values_list("user", flat=True) if once else ())
    for user in holders([Role.OFFICE, Role.HEAD], timezone.localdate()):
        if user != but and user.pk not in told and rules.may_on(user, "approve_copy", draft.document):
            tell(user, mailable(text), draft.url, [("copies", draft.document)] if draft.pending else [])


def _sheets(document: Document) -> list[Sheet]:
    black = black_boxes(document)
    pages = list(pages_of(document).filter(is_excluded=False).select_related("original__file"))
    contents = {page.original_id: partial(issued_pdfs.decrypted_content, page.original.file) for page in pages}
    touched = {
        page.pk: touched_characters(text, black[page.pk])
        for page, text in storage.texts_of(page for page in pages if page.pk in black)
    }
    return [
        Sheet(
            contents[one.original_id],
            one.number,
            one.turn,
            black.get(one.pk, ()),
            cast(Tone, one.tone),
            touched.get(one.pk, ()),
        )
        for one in pages
    ]


@transaction.atomic
def _store_copy(document: Document, fingerprint: int, pdf: bytes, comparison: str, maker: User) -> Copy:
    draft = RedactionState(lock_and_reload(document.pk))
    if draft.fingerprint != fingerprint:
        raise CopyOutdated
    document, case = draft.document, draft.case
    copy = Copy(case=case, document=document, version=draft.latest.version + 1 if draft.latest else 1, maker=maker)
    copy.fingerprint, copy.digest, copy.sheets = fingerprint, digest_of(pdf), len(draft.included)
    copy.comparison, copy.file = case.key.encrypt(comparison), storage.keep(storage.COPY, document, pdf, maker)
    copy.confirmations = draft.latest.confirmations if draft.latest else ""
    copy.full_clean()
    copy.save_as(maker, action="submit_copy")
    if document.pages != copy.sheets:  # the letter computes the cost from the sheet count
        write(document, maker, "submit_copy", {"pages": copy.sheets}, {})
    notify_checkers(RedactionState(document), "の写しの確認を依頼されました。", but=maker)
    return copy


def _notify_maker(draft: RedactionState, copy: Copy, words: str, actor: User) -> None:
    if copy.maker != actor:
        tell(copy.maker, mailable(f"開示等請求（{draft.case.number}）の写しが、{words}。"), draft.url)
