"""Add, edit and remove withheld parts (不開示部分) from the redaction editor, until the document is decided.

These are the same rows that the documents form (対象文書の編集) edits.
"""

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.decisions.services.documents import Held
from disclosures.models import Document, MarkState, Withholding
from disclosures.redaction.leak_check import HiddenWords
from disclosures.redaction.marks import marks_of
from disclosures.redaction.services.edits import AlreadyDecided, Edit
from disclosures.redaction.withheld_parts import WithheldPart, part_key
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def add_withheld_part(document: Document, *, held: Held, actor: Actor) -> int:
    """Add a withheld part to the document, and return its key. Raises AlreadyDecided or ValidationError."""
    edit = Edit(document, actor, "add_withheld_part")
    key, values = _checked(edit, held, None)
    last = edit.document.withholdings.standing().last()
    row = Withholding(case=edit.case, document=edit.document, position=last.position + 1 if last else 0)
    edit.add(row, {"is_removed": True}, is_removed=False, **values)
    edit.save()
    return key


@transaction.atomic
def edit_withheld_part(document: Document, *, row: int, seen: int, held: Held, actor: Actor) -> int:
    """Update an item of information to withhold (不開示部分), keep its redaction boxes, and return its new key.

    `seen` is the `version_of` value that the form showed.
    """
    edit = Edit(document, actor, "edit_withheld_part")
    part = _part(edit, row)
    if seen != version_of(edit.document, part):
        raise DomainError("編集中に、別の画面でこの不開示部分が変更されました。開き直して、内容を確認してください。")
    key, values = _checked(edit, held, part)
    if (key, held.reason) != (part.key, part.reason):
        edit.set(Withholding.objects.get(pk=row), **values)
    for mark in marks_of(edit.document).filter(state=MarkState.ACCEPTED, part_key=part.key):
        edit.set(mark, part_key=key)
    edit.save()
    return key


@transaction.atomic
def remove_withheld_part(document: Document, *, row: int, actor: Actor) -> None:
    """Remove an item from the document's list of information to withhold (不開示部分).

    Its redaction boxes remain until each is assigned to another item or rejected.
    """
    edit = Edit(document, actor, "remove_withheld_part")
    _part(edit, row)
    edit.set(Withholding.objects.get(pk=row), is_removed=True)
    edit.save()


def version_of(document: Document, part: WithheldPart) -> int:
    """Return a digest of a withheld part's wording, reason and ground, for detecting concurrent edits."""
    return part_key(document, f"{part.text}\n{part.reason}", part.ground)


def _part(edit: Edit, row: int) -> WithheldPart:
    if edit.document.outcome_id is not None:
        raise AlreadyDecided
    part = next((one for one in edit.draft.basis.parts if one.row == row), None)
    if part is None:
        raise DomainError("この不開示部分は、別の画面で削除されています。")
    return part


def _checked(edit: Edit, held: Held, old: WithheldPart | None) -> tuple[int, dict[str, object]]:
    """Validate an entered item of information to withhold (不開示部分), and return its key and field values.

    Its description and reason are returned encrypted.
    """
    for field, text in (("part", held.part), ("reason", held.reason)):
        if found := HiddenWords(edit.case).in_text(text):
            message = (
                f"墨塗りした語句（{'、'.join(found)}）は、通知書に記載できません。情報の種類で言い換えてください。"
            )
            raise ValidationError({field: message})
    key = part_key(edit.document, held.part.strip(), held.ground)
    if any(one.key == key and one != old for one in edit.draft.basis.parts):
        raise ValidationError({"part": "同じ条文の同じ不開示部分が、既にあります。"})
    row = Withholding(case=edit.case)
    row.seal(part=held.part, reason=held.reason)
    return key, {"part": row.part, "reason": row.reason, "ground_id": held.ground.pk if held.ground else None}
