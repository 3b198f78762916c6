"""What the decision after a ruling withholds: as it is entered, or as the ruling has it."""

from collections.abc import Sequence
from contextlib import suppress

from django.core.exceptions import ValidationError

from disclosures.appeals.decisions import Part, documents_of, parts_after, parts_before
from disclosures.appeals.rules import results_allowed
from disclosures.appeals.verdicts import RULED, opened_in, parts_left
from disclosures.cases.holders import Holders, is_outside_the_act
from disclosures.cases.services.entries import write
from disclosures.decisions.services.documents import NoSuchGround, grounds_of
from disclosures.models import Appeal, NewWithholding, OutcomeKind, Ruling
from history.writing import Actor


def draft_from_ruling(appeal: Appeal, actor: Actor) -> None:
    """The draft of the decision that follows from the parts that the ruling opens; its request is locked."""
    if not (opened := opened_in(appeal, RULED)):
        return
    parts = parts_left(appeal, opened)
    if (kind := OutcomeKind.PARTIAL if parts else OutcomeKind.FULL) in results_allowed(appeal):
        with suppress(ValidationError, NoSuchGround):  # a part lacks its ground, so the decision's own step asks
            store_parts(appeal, kind, parts, actor, "redecide_appeal")
            write(appeal, actor, "redecide_appeal", {"new_kind": kind}, {})


def store_parts(appeal: Appeal, kind: OutcomeKind, withheld: Sequence[Part], actor: Actor, action: str) -> None:
    """In place of those that it has. Raises NoSuchGround, ValidationError, before anything is written."""
    parts = [one._replace(part=one.part.strip(), reason=one.reason.strip()) for one in withheld]
    _check_parts(appeal, kind, parts)
    if parts != parts_after(appeal):
        for old in appeal.case.new_withholdings.standing().filter(appeal=appeal):
            write(old, actor, action, {"is_removed": True}, {})
        for one in parts:
            row = NewWithholding(case=appeal.case, appeal=appeal, document=one.document, ground=one.ground)
            write(row, actor, action, {}, {"part": one.part, "reason": one.reason})


def _check_parts(appeal: Appeal, kind: OutcomeKind, parts: list[Part]) -> None:
    if kind == OutcomeKind.PARTIAL and not parts:
        raise ValidationError({"kind": "部分開示には、開示しない部分とその理由の入力が必要です。"})
    if parts and kind not in (OutcomeKind.PARTIAL, OutcomeKind.REFUSED):
        raise ValidationError({"kind": "この決定には、開示しない部分はありません。その行を空欄にしてください。"})
    is_same_kind = appeal.outcome is not None and appeal.outcome.kind == kind
    if appeal.ruling == Ruling.PARTLY_UPHELD and is_same_kind and parts == parts_before(appeal):
        raise ValidationError("開示しない部分が、元の決定と同じです。裁決に従って、行を修正してください。")
    documents, known = documents_of(appeal), set(grounds_of(appeal.case))
    is_outside = is_outside_the_act(appeal.case, Holders(appeal.case).of_appeal(appeal)[0])
    for one in parts:
        if one.document not in documents and (documents or one.document is not None):
            raise ValidationError(f"「{one.part}」の文書は、この審査請求の対象ではありません。")
        if one.ground is not None and one.ground not in known:
            raise NoSuchGround(one.ground)
        if one.ground is None and known and not is_outside:
            raise ValidationError(f"「{one.part}」を開示しない条文を選択してください。")
