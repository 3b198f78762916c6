"""Reasons and notes that are stored encrypted if their row has a `text_key`, and that code reads like any other text.

A ciphertext names its key, so its copies in the history, the chain and the auditor's index can be decrypted without
their row. Plain text stored by a row without a key, or by an earlier release, stays readable (docs/decisions/0017).
"""

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import cache

from cryptography.fernet import InvalidToken
from django.db import models
from django.db.models.query_utils import DeferredAttribute

from nerima_core.history.casekeys import CaseKey, CaseKeyErased, WardKeyMissing
from nerima_core.history.sealed import STAND_IN
from nerima_core.history.write_context import current_write

PREFIX = "keyed:"
_TOKEN = re.compile(rf"{PREFIX}([0-9]{{1,18}}):(gAAAA[\w=-]+)", re.ASCII)


class Decrypted(str):
    """A decrypted text that keeps its ciphertext in `token`.

    It is STAND_IN if the key is erased or cannot decrypt it.
    """

    token: str


def is_plaintext(stored: str | None) -> bool:
    """Return whether a stored value is plain text: not empty, not a ciphertext, and not the placeholder for one."""
    return bool(stored) and stored != STAND_IN and not _TOKEN.fullmatch(stored or "")


def encrypted(text: str, row: models.Model) -> str:
    """Return `text` encrypted with the row's `text_key`, or unchanged if the row has no key. Raises WardKeyMissing.

    With an erased key the text is also left unencrypted; only the system writes to an erased case.
    """
    key: CaseKey | None = getattr(row, "text_key", None) if is_plaintext(text) else None
    return text if key is None or key.erased_at else f"{PREFIX}{key.pk}:{key.encrypt(PREFIX + text)}"


def decrypted(values: Iterable[str]) -> dict[str, Decrypted]:
    """Return a dict from each ciphertext among the stored values to its decrypted text, with at most one query."""
    tokens = [found for value in values if (found := _TOKEN.fullmatch(value))]
    keys = CaseKey.objects.in_bulk({int(found[1]) for found in tokens})
    texts = {}
    for found in tokens:
        text = ""
        with suppress(KeyError, CaseKeyErased, WardKeyMissing, InvalidToken):
            text = keys[int(found[1])].decrypt(found[2])
        # Without the inner prefix, a name's ciphertext could be pasted into any reason and read there.
        texts[found[0]] = Decrypted(text.removeprefix(PREFIX) if text.startswith(PREFIX) else STAND_IN)
        texts[found[0]].token = found[0]
    return texts


def prefetch(rows: Sequence[models.Model], name: str) -> None:
    """Decrypt the column `name` of all the rows in place, with one query instead of one per row."""
    texts = decrypted(vars(row)[name] or "" for row in rows)
    for row in rows:
        vars(row)[name] = texts.get(vars(row)[name], vars(row)[name])


class _Attribute(DeferredAttribute):
    def __get__(self, instance: models.Model | None, cls: type[models.Model] | None = None) -> object:
        value = super().__get__(instance, cls)
        if instance is not None and type(value) is str and value.startswith(PREFIX):
            prefetch([instance], self.field.attname)
            return vars(instance)[self.field.attname]
        return value

    def __set__(self, instance: models.Model, value: str | None) -> None:
        vars(instance)[self.field.attname] = value


class KeyedTextField(models.TextField):
    """A TextField that is stored encrypted if its row has a `text_key`.

    The model attribute is the plain text. The database, `values()` and serializers have the ciphertext.
    """

    descriptor_class = _Attribute

    def deconstruct(self) -> tuple[str, str, Sequence[object], dict[str, object]]:
        """Deconstruct as a plain TextField for migrations."""
        name, _, args, kwargs = super().deconstruct()
        return name, "django.db.models.TextField", args, kwargs

    def pre_save(self, model_instance: models.Model, add: bool) -> str | None:
        """Return the value to store, encrypting it only during a tracked write such as `save_as`.

        A row that is restored or moved must stay equal to its history.
        """
        text = self.value_from_object(model_instance)
        if text and current_write() and (token := encrypted(text, model_instance)) != text:
            setattr(model_instance, self.attname, token)
            return token
        return text

    def get_prep_value(self, value: object) -> object:
        """Prepare the value for the database.

        A decrypted text, as copied into a history row, is stored as its ciphertext.
        """
        return super().get_prep_value(getattr(value, "token", value))

    def value_from_object(self, obj: models.Model) -> str | None:  # type: ignore[override]  # the stubs leave _GT open
        """Return the value as it is stored, without decrypting it."""
        value = vars(obj)[self.attname] if self.attname in vars(obj) else getattr(obj, self.attname)
        return getattr(value, "token", value)


@cache
def keyed_columns(model: type[models.Model]) -> dict[str, str]:
    """Return a dict from name to label of the model's KeyedTextFields."""
    return {one.name: str(one.verbose_name) for one in model._meta.fields if isinstance(one, KeyedTextField)}
