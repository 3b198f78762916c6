"""Models whose texts are encrypted only in rows that have a key, for tables with both public and personal documents.

Such a row's texts are stored together in `sealed`. Their own columns, and so the audit trail, have only a placeholder.
Code reads and sets the attributes as on any other row (docs/decisions/0017).
"""

import json
from collections.abc import Collection, Iterable
from typing import Any, Self

from django.db import models

from nerima_core.history.casekeys import CaseKey, CaseKeyErased
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import STAND_IN, HoldsSealed, SealedField
from nerima_core.history.write_context import Actor


class Sealable(models.Field):
    """Base of the SealableRow fields whose text is stored encrypted, in the column `sealed`, if the row has a key."""

    def deconstruct(self) -> Any:
        """Deconstruct as the plain Django field for migrations."""
        name, _, args, kwargs = super().deconstruct()
        return name, f"django.db.models.{self.get_internal_type()}", args, kwargs

    def value_from_object(self, obj: models.Model) -> Any:
        """Return the field's value, or a placeholder if the row is encrypted, so that serializers do not
        get the text.
        """
        return STAND_IN if isinstance(obj, SealableRow) and obj.sealed else super().value_from_object(obj)


class SealableCharField(Sealable, models.CharField):
    """A CharField that is stored encrypted if its row has a key."""


class SealableTextField(Sealable, models.TextField):
    """A TextField that is stored encrypted if its row has a key."""


class SealableRow(HoldsSealed, TrackedModel):
    """Abstract model whose Sealable fields are stored encrypted in the rows that have a `sealing_key`.

    The texts are decrypted when one is first read. Once the key is erased, they read as STAND_IN.
    """

    sealed = SealedField("文面（暗号化）", blank=True, editable=False)

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the row, encrypting its texts into `sealed` if it has a key. Raises CaseKeyErased, WardKeyMissing."""
        if self.sealing_key is None:
            super().save(*args, **kwargs)
            return
        texts = {name: getattr(self, name) for name in self._sealable()}
        if (words := json.dumps(texts, ensure_ascii=False)) != self.opened("sealed"):
            self.sealed = self.case_key.encrypt(words)
        vars(self).update({name: text and STAND_IN for name, text in texts.items()})
        try:
            super().save(*args, **kwargs)
        finally:
            vars(self).update(texts)

    @property
    def sealing_key(self) -> CaseKey | None:
        """The key that encrypts the row's texts, or None if they are stored unencrypted.

        Subclasses must implement it.
        """
        raise NotImplementedError

    @property
    def case_key(self) -> CaseKey:
        """The row's `sealing_key`. Raises ValueError if the row has none."""
        if (key := self.sealing_key) is None:
            raise ValueError(f"{type(self).__name__} {self.pk} has no key")
        return key

    def save_as(self, actor: Actor, *, action: str, reason: str = "") -> Self:
        """Save the row with its history. If the row is encrypted, the audit trail gets a placeholder for the reason.

        The trail would store the reason unencrypted unless the row has a `text_key`. To keep the reason, the row must
        have it among its own texts.
        """
        is_sealed = bool(reason.strip()) and self.sealing_key is not None
        return super().save_as(actor, action=action, reason=STAND_IN if is_sealed else reason)

    @classmethod
    def from_db(cls, db: str | None, field_names: Collection[str], values: Collection[Any], **kwargs: Any) -> Self:
        """Load the row with its encrypted texts deferred, so that listing rows needs no key."""
        row = super().from_db(db, field_names, values, **kwargs)
        row._defer_texts()
        return row

    def refresh_from_db(self, using: str | None = None, fields: Iterable[str] | None = None, **kwargs: Any) -> None:  # type: ignore[override]
        """Reload the row, or decrypt its texts if only deferred encrypted fields are requested.

        Raises WardKeyMissing.
        """
        fields = None if fields is None else list(fields)
        if fields and set(fields) <= self.get_deferred_fields() & set(self._sealable()) and self.sealed:
            vars(self).update(self._texts() | vars(self))
            return
        super().refresh_from_db(using, fields, **kwargs)
        if fields is None:
            self._defer_texts()

    def _texts(self) -> dict[str, str]:
        try:
            texts: dict[str, str] = json.loads(self.opened("sealed"))
        except CaseKeyErased:
            return dict.fromkeys(self._sealable(), STAND_IN)
        return dict.fromkeys(self._sealable(), "") | texts

    def _defer_texts(self) -> None:
        if vars(self).get("sealed"):
            for name in self._sealable():
                vars(self).pop(name, None)

    @classmethod
    def _sealable(cls) -> list[str]:
        return [field.name for field in cls._meta.concrete_fields if isinstance(field, Sealable)]
