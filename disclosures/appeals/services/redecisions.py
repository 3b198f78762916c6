"""Services that store the result and withheld parts of the decision after a ruling, as entered or as the ruling
implies.
"""

from collections.abc import Sequence

from django.core.exceptions import ValidationError

from disclosures.appeals.current_decision import DecryptedPart, documents_of, parts_after, parts_before
from disclosures.appeals.part_rulings import RULED, disclosed_parts, parts_still_withheld
from disclosures.appeals.rules import as_ruled, results_allowed
from disclosures.cases.responsible_organs import ResponsibleOrgans, is_outside_the_act
from disclosures.cases.services.entries import write
from disclosures.decisions.services.documents import check_ground, grounds_of
from disclosures.models import Appeal, NewWithholding, OutcomeKind, Ruling
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


def draft_from_ruling(appeal: Appeal, actor: Actor) -> None:
    """Draft a disclosure request's new decision if the ruling on its appeal orders withheld parts disclosed.

    Drafts nothing if the appeal already has a new decision, or if staff still have something to choose or enter. The
    request must be locked.
    """
    if disclosed_parts(appeal, RULED) and not appeal.new_kind:
        plan_decision(appeal, actor)


def implied_decision(appeal: Appeal) -> tuple[OutcomeKind, list[DecryptedPart]] | None:
    """Return the new decision (result, withheld parts) that the ruling on an appeal, or its draft, dictates.

    Return None if staff still have something to choose or enter.
    """
    allowed = results_allowed(as_ruled(appeal))
    if not (opened := disclosed_parts(appeal, RULED)):
        return (allowed[0], []) if allowed in ([OutcomeKind.FULL], [OutcomeKind.ACCEPTED]) else None
    parts = parts_still_withheld(appeal, opened)
    kind = OutcomeKind.PARTIAL if parts else OutcomeKind.FULL
    try:
        _check_parts(appeal, kind, parts)
    except ValidationError, DomainError:  # e.g. a missing ground; the user must enter it
        return None
    return (kind, parts) if kind in allowed else None


def plan_decision(appeal: Appeal, actor: Actor) -> None:
    """Save the new decision that an appeal's ruling dictates as the appeal's draft decision, replacing any other.

    If the ruling dictates none, discard the draft. The appeal must be locked.
    """
    if implied := implied_decision(appeal):
        kind, parts = implied
        store_parts(appeal, kind, parts, actor, "redecide_appeal")
        write(appeal, actor, "redecide_appeal", {"new_kind": kind}, {})
    else:
        discard_decision(appeal, actor, "redecide_appeal")


def discard_decision(appeal: Appeal, actor: Actor, action: str) -> None:
    """Discard the appeal's draft decision and its withheld parts, as when the draft ruling behind it is dropped."""
    if appeal.has_draft:
        for row in appeal.case.new_withholdings.standing().filter(appeal=appeal):
            write(row, actor, action, {"is_removed": True}, {})
        write(appeal, actor, action, {"new_kind": ""}, {"new_reason": ""})


def store_parts(
    appeal: Appeal, kind: OutcomeKind, withheld: Sequence[DecryptedPart], actor: Actor, action: str
) -> None:
    """Validate and save the parts withheld by the decision after the ruling, replacing the stored ones.

    Raises DomainError or ValidationError before anything is written.
    """
    parts = [one._replace(part=one.part.strip(), reason=one.reason.strip()) for one in withheld]
    _check_parts(appeal, kind, parts)
    if parts != parts_after(appeal):
        for old in appeal.case.new_withholdings.standing().filter(appeal=appeal):
            write(old, actor, action, {"is_removed": True}, {})
        for one in parts:
            row = NewWithholding(case=appeal.case, appeal=appeal, document=one.document, ground=one.ground)
            write(row, actor, action, {}, {"part": one.part, "reason": one.reason})


def _check_parts(appeal: Appeal, kind: OutcomeKind, parts: list[DecryptedPart]) -> None:
    if kind == OutcomeKind.PARTIAL and not parts:
        raise ValidationError({"kind": "部分開示には、開示しない部分とその理由の入力が必要です。"})
    if parts and kind not in (OutcomeKind.PARTIAL, OutcomeKind.REFUSED):
        raise ValidationError({"kind": "この決定には、開示しない部分はありません。その行を空欄にしてください。"})
    if kind == OutcomeKind.ABSENT and documents_of(appeal):
        raise ValidationError({"kind": "対象文書があるため、不存在にはできません。他の決定を選択してください。"})
    is_same_kind = appeal.outcome is not None and appeal.outcome.kind == kind
    if as_ruled(appeal).ruling == Ruling.PARTLY_UPHELD and is_same_kind and parts == parts_before(appeal):
        raise ValidationError("開示しない部分が、元の決定と同じです。裁決に従って、行を修正してください。")
    documents, known = documents_of(appeal), set(grounds_of(appeal.case))
    is_outside = is_outside_the_act(appeal.case, ResponsibleOrgans(appeal.case).of_appeal(appeal)[0])
    for one in parts:
        if one.document not in documents and (documents or one.document is not None):
            raise ValidationError(f"「{one.part}」の文書は、この審査請求の対象ではありません。")
        check_ground(one.part, one.ground, known, is_outside=is_outside)
