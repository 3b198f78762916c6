"""Fields for a case's personal data, encrypted with that case's own key (docs/decisions/0017)."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import models

from nerima_core.common.text import control_character_error, looks_same
from nerima_core.history.casekeys import CaseKey

STAND_IN = "（暗号化した内容）"


class SealedField(models.TextField):
    """A text column that stores a ciphertext from `CaseKey.encrypt`. The history shows that it changed, never its text.

    `longest` is the maximum number of characters of the plain text.
    """

    def __init__(self, *args: Any, longest: int = 200, **kwargs: Any) -> None:
        self.longest = longest
        super().__init__(*args, **kwargs)

    def deconstruct(self) -> Any:
        """Deconstruct as a plain TextField for migrations, since `longest` does not affect the schema."""
        name, _, args, kwargs = super().deconstruct()
        return name, "django.db.models.TextField", args, kwargs

    def in_words(self, value: str) -> str:
        """Return the placeholder that a history shows instead of the encrypted value."""
        return STAND_IN

    def check_text(self, text: str) -> None:
        """Raise ValidationError for this field if the plain text is too long or contains control characters."""
        if len(text) > self.longest:
            raise ValidationError(
                {self.name: f"{self.longest:,}文字以内で入力してください（現在{len(text):,}文字です）。"}
            )
        if fault := control_character_error(text):
            raise ValidationError({self.name: fault})


class HoldsSealed:
    """Mixin for models with SealedFields, which encrypts and decrypts them with the model's `case_key`."""

    @property
    def case_key(self) -> CaseKey:
        """The encryption key of the case to which the row belongs. Subclasses must implement it."""
        raise NotImplementedError

    def seal(self, **texts: str) -> None:
        """Encrypt each text into the field of that name, without saving. An empty text is stored as "".

        A field whose text is unchanged keeps its ciphertext, so that the audit trail shows no change. Raises
        ValidationError (too long, control characters), CaseKeyErased.
        """
        for name, text in texts.items():
            text = text.strip()
            self._meta.get_field(name).check_text(text)  # type: ignore[attr-defined]
            if not looks_same(text, self.opened(name)):
                setattr(self, name, self.case_key.encrypt(text) if text else "")

    def opened(self, name: str) -> str:
        """Return the decrypted text of the encrypted field `name`. Raises CaseKeyErased, WardKeyMissing."""
        token = getattr(self, name)
        return self.case_key.decrypt(token) if token else ""
