"""The case page's step for making redacted copies (写しの作成).

It is required only between the notice and the disclosure itself, and never blocks a decision.
"""

from collections.abc import Iterator

from django.urls import reverse

from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.progress import RequestProgress
from disclosures.kinds import RequestKind
from disclosures.models import CopyState
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.requirements import is_delivered_as_file, needs_redaction
from nerima_core.web.steps import Button, Step, StepLink

_TITLE = "写しの作成"


def copies(progress: RequestProgress) -> Iterator[Step]:
    """Yield a single step that covers the redacted copies of all the request's documents, if any are needed.

    Nothing is yielded for a user who may not edit redactions.
    """
    case, documents = progress.case, progress.rows("documents")
    if "edit_redaction" not in progress.may or case.kind != RequestKind.DISCLOSURE or not documents:
        return
    awaited = {one.outcome.pk for one in progress.awaited}
    attached = {one.document_id for one in progress.rows("originals")}
    named = {document: f"文書{number}" for number, document in enumerate(documents, 1)}
    drafts = [RedactionState(one) for one in documents if one.pk in attached]
    drafts = [draft for draft in drafts if not draft.basis.obstacle and _is_wanted(draft)]
    bare = [one for one in documents if one.pk not in attached and one.outcome_id in (None, *awaited)]
    bare = [row for row in bare if needs_redaction(row) and (row.pages or not row.discs)]
    links = [StepLink(f"{named[one.document]}（{one.state[1]}）", one.url) for one in drafts]
    links += [StepLink(f"{named[one]}（原本なし）", reverse("view_document", args=[one.pk])) for one in bare]
    left = [one for one in drafts if one.copy is None or one.copy.state != CopyState.APPROVED]
    if left:
        due = [one for one in left if one.document.outcome_id in awaited]
        first = min(due or left, key=lambda draft: draft.pending is not None)
        code = StepCode.COPY_CHECK if first.pending else StepCode.COPY
        button = Button("写しを確認" if first.pending else "墨塗りを編集", first.url)
        yield Step(_TITLE, code=code, optional=not due, links=links, button=button)
    elif drafts:
        yield Step(_TITLE, done=True, links=links)
    elif bare:
        button = Button("原本を添付", links[0].url)
        yield Step(_TITLE, code=StepCode.ORIGINALS, optional=True, links=links[1:], button=button)


def _is_wanted(draft: RedactionState) -> bool:
    return needs_redaction(draft.document) or is_delivered_as_file(draft.document) or draft.is_begun
