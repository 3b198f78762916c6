"""Rows whose texts are encrypted only where they have a key: a table holds public papers and personal ones alike.

The texts of such a row stand together in `sealed`, and their own columns, and so the trail, only say that there is one.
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
    """A column of a SealableRow whose text goes into `sealed`."""

    def deconstruct(self) -> Any:
        """In a migration an ordinary column."""
        name, _, args, kwargs = super().deconstruct()
        return name, f"django.db.models.{self.get_internal_type()}", args, kwargs

    def value_from_object(self, obj: models.Model) -> Any:
        """Exports and serializers ask here, and must not get the text."""
        return STAND_IN if isinstance(obj, SealableRow) and obj.sealed else super().value_from_object(obj)


class SealableCharField(Sealable, models.CharField):
    """A line."""


class SealableTextField(Sealable, models.TextField):
    """A text."""


class SealableRow(HoldsSealed, TrackedModel):
    """Base of such tables. The texts are decrypted when one is first read; once the key is erased they are STAND_IN."""

    sealed = SealedField("文面（暗号化）", blank=True, editable=False)

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Raises CaseKeyErased, WardKeyMissing."""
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
        """None of a row that stays in clear."""
        raise NotImplementedError

    @property
    def case_key(self) -> CaseKey:
        """Asked only of a row that has one."""
        if (key := self.sealing_key) is None:
            raise ValueError(f"{type(self).__name__} {self.pk} has no key")
        return key

    def save_as(self, actor: Actor, *, action: str, reason: str = "") -> Self:
        """The trail's reason is in clear, so it only says that one was given; the row keeps it among its texts."""
        is_sealed = bool(reason.strip()) and self.sealing_key is not None
        return super().save_as(actor, action=action, reason=STAND_IN if is_sealed else reason)

    @classmethod
    def from_db(cls, db: str | None, field_names: Collection[str], values: Collection[Any], **kwargs: Any) -> Self:
        """The texts count as deferred, so that a list of rows needs no key."""
        row = super().from_db(db, field_names, values, **kwargs)
        row._defer_texts()
        return row

    def refresh_from_db(self, using: str | None = None, fields: Iterable[str] | None = None, **kwargs: Any) -> None:  # type: ignore[override]
        """Django calls this for a deferred field. Raises WardKeyMissing."""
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
