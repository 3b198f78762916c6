"""Act on the findings from comparing a copy with its original: accept them, disclose their text, or reopen the copy."""

import json
from collections.abc import Collection, Sequence

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.template.loader import render_to_string

from disclosures.cases.services.entries import write
from disclosures.models import Copy, CopyState, DisclosureRequest, Document
from disclosures.models.redaction import HANDED
from disclosures.redaction.comparison import Confirmation, Finding, confirmations_of, findings_of
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.exposures import Exposure
from disclosures.redaction.services.access import locked
from disclosures.redaction.services.copies import notify_checkers, shown_copy
from disclosures.redaction.services.originals import attach_original
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User
from nerima_core.printing import pdf

_ACTION = "confirm_findings"


@transaction.atomic
def confirm_findings(
    document: Document, *, digest: str, codes: Collection[str], reason: str, adds_page: bool, actor: User
) -> None:
    """Accept, for `reason`, possible leaks or losses found by comparing a redacted copy with its original.

    `codes` selects these findings (照合結果の確認), and `digest` identifies the copy that the user saw. With
    `adds_page`, their texts are instead attached as an extra original, to be redacted like any other. Otherwise an
    approved copy needs approval again. Raises CopyOutdated, DomainError or ValidationError.
    """
    draft = RedactionState(locked(document, actor, _ACTION))
    copy, original = shown_copy(draft, digest), None
    chosen = [one for one in draft.findings if one.code in codes and not one.reason]
    if not chosen or len(chosen) != len(set(codes)):
        raise DomainError("照合の結果が、表示した後に変わりました。最新の内容で、もう一度選択してください。")
    if adds_page:
        page = _added_page(chosen)
        original, reason = attach_original(draft.document, name="別紙.pdf", content=page, actor=actor).pk, "別紙に記載"
    elif not reason.strip():
        raise ValidationError({"reason": "このまま交付する理由を入力してください。"})
    reason = f"{reason.strip()}（{actor}）"
    new = [Confirmation(one.page, one.kind, one.content.boxes, one.content.text, reason, original) for one in chosen]
    kept = draft.case.key.encrypt(json.dumps([*confirmations_of(copy), *new]))
    write(copy, actor, _ACTION, {"confirmations": kept}, {})
    if copy.state == CopyState.APPROVED and not adds_page:
        _reopen(draft, copy, actor, _ACTION)


def finished_copies(case: DisclosureRequest) -> list[Copy]:
    """Return a disclosure request's redacted copies that are approved or handed over.

    A redaction added later may affect them.
    """
    rows = case.copies.filter(Q(state=CopyState.APPROVED) | HANDED).distinct()
    return list(rows.select_related("document__outcome"))


def recheck_copies(
    copies: Sequence[Copy], words: Collection[tuple[str, str]], marked: Collection[int], actor: Actor, action: str
) -> list[Exposure]:
    """Send the approved copies that new redactions affect back for approval, and return what has already leaked.

    A copy that was already handed over is not sent back. The newly withheld items visible in it are the leaks, and the
    checkers are notified of them. `words` are the newly withheld words, and `marked` the ids of the pages that got a
    new black box.
    """
    exposures = []
    for copy in copies:
        copy.document.case = copy.case
        draft = RedactionState(copy.document)
        is_handed = Copy.objects.filter(HANDED, pk=copy.pk).exists()
        if not is_handed and draft.copy != copy:
            continue
        is_marked = any(leaf.pk in marked for leaf in draft.leaves)
        findings = findings_of(copy, words) if words else []
        shown = [finding.content.text for finding in findings if not finding.reason]
        is_concerned = is_marked or bool(shown)
        if is_concerned and is_handed:
            about = f"交付済みの写し（文書{copy.document.position + 1}、第{copy.version}版）"
            advice = "漏えいに当たるときは、事故の報告をしてください。"
            notify_checkers(draft, f"の{about}に、新たに墨塗りした情報が残っています。{advice}", once=True)
            exposures += [Exposure(about, word) for word in shown or [""]]
        elif is_concerned:
            _reopen(draft, copy, actor, action)
    return exposures


def _reopen(draft: RedactionState, copy: Copy, actor: Actor, action: str) -> None:
    values = {"state": CopyState.WAITING, "checker": None, "checked_at": None, "is_self_approved": False}
    write(copy, actor, action, values, {})
    notify_checkers(draft, f"の写し（文書{draft.document.position + 1}）は、原本との照合により、確認待ちに戻りました。")


def _added_page(findings: Sequence[Finding]) -> bytes:
    if not all(one.fits_added_page for one in findings):
        raise DomainError("別紙に記載できるのは、写しに表示されない文字のみです。それ以外のチェックを外してください。")
    return pdf.render([render_to_string("disclosures/redaction/added_page.html", {"findings": findings})], title="別紙")
