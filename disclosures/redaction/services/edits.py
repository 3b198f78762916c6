"""Apply an operation in the redaction editor together with its undo record, and undo it."""

import json
from collections.abc import Set
from typing import Any

from django.db import transaction
from django.utils import timezone

from disclosures.models import Copy, Document, Mark, MarkState, OriginalPage, RedactionEdit, Withholding
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.marks import hidden_words, pages_of
from disclosures.redaction.services.access import locked
from disclosures.redaction.services.exposures import record_exposures
from disclosures.redaction.services.findings import finished_copies, recheck_copies
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_TABLES: dict[str, Any] = {model.__name__: model for model in (Mark, OriginalPage, Withholding)}


class StaleRedaction(DomainError):
    """Raised when a document's page was changed after the user loaded it."""

    default_message = (
        "このページは、表示した後に変更されたため、保存していません。最新の内容を確認して、もう一度操作してください。"
    )


class AlreadyDecided(DomainError):
    """Raised on an attempt to change the withheld parts of a document that is already decided."""

    default_message = (
        "この文書は決定済みのため、不開示部分は変更できません。通知の前は決定の取消しを、後は見直しをします。"
    )


class Edit:
    """One undoable operation in the redaction editor. Creating it locks the request, so use it in a transaction.

    Collect changes with `set` and `add`, then write them with `save`.
    """

    def __init__(self, document: Document, actor: Actor, action: str) -> None:
        self.document, self.actor, self.action = locked(document, actor, action), actor, action
        self.case, self.draft = self.document.case, RedactionState(self.document)
        self._pages: dict[int, OriginalPage] = {}
        self._changes: list[tuple[Any, dict[str, Any], dict[str, Any]]] = []

    def page(self, pk: int, lock: int | None = None) -> OriginalPage:
        """Return the document's page with this id. Raises StaleRedaction if it is gone or its version differs from
        `lock`.

        An operation that only adds something overwrites nothing, so it need not pass `lock`.
        """
        page = self._pages.get(pk) or pages_of(self.document).filter(pk=pk).first()
        if page is None or lock not in (None, page.lock):
            raise StaleRedaction
        return self._pages.setdefault(pk, page)

    def set(self, row: Any, **values: Any) -> None:
        """Set `values` on an existing row, and queue the change for saving and undo."""
        before = {name: getattr(row, name) for name in values}
        if before != values:
            vars(row).update(values)
            self._changes.append((row, before, values))

    def add(self, row: Any, undone: dict[str, Any], **values: Any) -> None:
        """Queue a new row with `values` for insertion. An undo gives it the values in `undone`."""
        vars(row).update(values)
        self._changes.append((row, undone, values))

    def save(self) -> None:
        """Write the queued changes and their undo record. Does nothing if there are no changes."""
        if not self._changes:
            return
        self.write()
        changes = [[type(row).__name__, row.pk, before, after] for row, before, after in self._changes]
        entry = RedactionEdit(case=self.case, document=self.document, user_id=self.actor.pk, made_at=timezone.now())
        entry.changes = self.case.key.encrypt(json.dumps(changes))
        entry.save_as(self.actor, action=self.action)

    def write(self) -> None:
        """Save this redaction edit's queued rows without an undo record, and increase the changed pages' lock numbers.

        If the redactions changed, also check finished copies and sent letters for newly withheld words.
        """
        copies = finished_copies(self.case)
        known = hidden_words(self.case) if copies or self.case.exposure_found_on else set()
        rows = [row for row, _, _ in self._changes]
        marks = [row for row in rows if isinstance(row, Mark)]
        bulk.save_all_as([one for one in marks if one.pk], self.actor, action=self.action)
        bulk.create_all_as([one for one in marks if not one.pk], self.actor, action=self.action)
        pages = {row.pk: row for row in rows if isinstance(row, OriginalPage)}
        pages = OriginalPage.objects.in_bulk({mark.page_id for mark in marks}) | pages
        for page in pages.values():
            page.lock += 1
        bulk.save_all_as(list(pages.values()), self.actor, action=self.action)
        if parts := [row for row in rows if isinstance(row, Withholding)]:
            self._write_parts(parts)
        if any(after.keys() & {"state", "content", "is_excluded"} for _, _, after in self._changes):
            self._recheck_copies_and_letters(copies, known)

    def _recheck_copies_and_letters(self, copies: list[Copy], known: Set[tuple[str, str]]) -> None:
        """Check finished copies and sent letters for newly withheld words.

        `known` are those withheld before this edit.
        """
        hidden = hidden_words(self.case) if copies or known else set()
        boxes = (row for row, _, after in self._changes if after.keys() & {"state", "content"})
        marked = {row.page_id for row in boxes if row.state == MarkState.ACCEPTED}
        in_copies = recheck_copies(copies, hidden - known, marked, self.actor, self.action)
        released = {word for word, _ in known - hidden}
        record_exposures(self.case, self.actor, self.action, in_copies=in_copies, released=released)

    def _write_parts(self, parts: list[Withholding]) -> None:
        if self.document.outcome_id is not None:
            raise AlreadyDecided
        for part in parts:
            part.store_as(self.actor, action=self.action)
        self.case.lock += 1  # otherwise an open documents form would write the old parts back
        self.case.save_as(self.actor, action=self.action)


def last_edit(document: Document, actor: Actor) -> RedactionEdit | None:
    """Return the actor's latest edit of the document that is not yet undone, or None."""
    found: RedactionEdit | None = document.edits.filter(user=actor.pk, is_undone=False).defer("changes").last()
    return found


@transaction.atomic
def undo_redaction(document: Document, *, edit: int, actor: Actor) -> int | None:
    """Undo the actor's latest edit of the document (元に戻す), and return the id of an affected page, or None.

    Raises StaleRedaction if `edit` is not that edit, DomainError if the same values were changed since, or
    AlreadyDecided.
    """
    undo = Edit(document, actor, "undo_redaction")
    entry = last_edit(undo.document, actor)
    if entry is None or entry.pk != edit:
        raise StaleRedaction
    changes = json.loads(undo.case.key.decrypt(entry.changes))
    rows = {
        name: model.objects.in_bulk([one[1] for one in changes if one[0] == name]) for name, model in _TABLES.items()
    }
    for table, pk, before, after in changes:
        row = rows[table][pk]
        if any(getattr(row, name) != value for name, value in after.items()):
            raise DomainError("この操作の後に、同じ箇所が変更されたため、元に戻せません。直接修正してください。")
        undo.set(row, **before)
    undo.write()
    entry.is_undone = True
    entry.save_as(actor, action="undo_redaction")
    return next(iter([*rows["OriginalPage"], *(mark.page_id for mark in rows["Mark"].values())]), None)
