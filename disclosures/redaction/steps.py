"""The case page's step for making redacted copies (写しの作成).

It comes before the decision, which it never blocks, and is required before the disclosure itself.
"""

from collections.abc import Iterator
from dataclasses import replace

from django.urls import reverse

from disclosures.appeals.steps import NEW_NOTICE
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.progress import RequestProgress
from disclosures.kinds import RequestKind
from disclosures.models import CopyState
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.page_references import count_difference
from disclosures.redaction.requirements import needs_copy, needs_redaction
from nerima_core.web.steps import Button, Step, StepLink, current_step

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
    drafts = [draft for draft in drafts if not draft.basis.obstacle and needs_copy(draft)]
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


def with_copy_first(progress: RequestProgress, steps: list[Step]) -> list[Step]:
    """Return a request's steps with the copy before the decision, whose letter counts the copy's sheets.

    The copy leads until it is made or a decision is drafted. Once the letter has gone for approval, an unfinished copy
    stays behind the notice, because making it sooner would void the approval. After a ruling, the copy leads until the
    new decision's letter is drafted.
    """
    copy = next((step for step in steps if step.title == _TITLE and step.code != StepCode.ORIGINALS), None)
    if copy is None:
        return steps
    codes = (StepCode.DECIDE, StepCode.APPROVAL, StepCode.DECIDED) if copy.done else (StepCode.DECIDE,)
    decision = next((step for step in steps if step.code in codes), None)
    if decision is None and copy.code == StepCode.COPY:
        notices = (step for step in steps if step.title.startswith(NEW_NOTICE))
        decision = next((step for step in notices if step.is_open and not (step.optional or step.paper)), None)
    if decision is None or not (copy.done or copy.optional):
        return steps
    others = [step for step in steps if step is not copy]
    if copy.code == StepCode.COPY:
        is_next = decision is current_step(steps) and decision.paper is None
        note = "通知書に写しの枚数を記載するため、決裁依頼の前に作成します。" + "".join(_count_differences(progress))
        copy = replace(copy, optional=not is_next, note=note)
    others.insert(others.index(decision), copy)
    return others


def _count_differences(progress: RequestProgress) -> Iterator[str]:
    if not progress.compares:
        return
    attached = {original.document_id for original in progress.rows("originals")}
    for document in progress.rows("documents"):
        if document.pk in attached and document.outcome_id is None:
            yield count_difference(RedactionState(document))
