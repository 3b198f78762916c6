"""暗号化した文: personal data of a case, in columns that only the case's own key reads (docs/decisions/0017)."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import models

from nerima_core.common.text import control_fault, looks_same
from nerima_core.history.casekeys import CaseKey

STAND_IN = "（暗号化した内容）"


class SealedField(models.TextField):
    """暗号化した文: the column holds what `CaseKey.encrypt` gave; the trail tells that it changed, never what it says.

    `longest`: how many characters the text itself may have.
    """

    def __init__(self, *args: Any, longest: int = 200, **kwargs: Any) -> None:
        self.longest = longest
        super().__init__(*args, **kwargs)

    def deconstruct(self) -> Any:
        """In a migration a text column: how long a text may be is no matter of the table."""
        name, _, args, kwargs = super().deconstruct()
        return name, "django.db.models.TextField", args, kwargs

    def in_words(self, value: str) -> str:
        """What a history shows."""
        return STAND_IN

    def check_text(self, text: str) -> None:
        """Raise ValidationError, at this field, for a text that cannot be kept."""
        if len(text) > self.longest:
            raise ValidationError(
                {self.name: f"{self.longest:,}文字以内で入力してください（現在{len(text):,}文字です）。"}
            )
        if fault := control_fault(text):
            raise ValidationError({self.name: fault})


class HoldsSealed:
    """Mixed into models with sealed columns; `case_key` says which key is theirs."""

    @property
    def case_key(self) -> CaseKey:
        """The key of the case to which the row belongs."""
        raise NotImplementedError

    def seal(self, **texts: str) -> None:
        """Put `texts` into the sealed columns of these names, an empty text as it is.

        A column that says the same already stays as it is, so that the trail shows no change. Raises ValidationError
        (too long, control characters), CaseKeyErased.
        """
        for name, text in texts.items():
            text = text.strip()
            self._meta.get_field(name).check_text(text)  # type: ignore[attr-defined]
            if not looks_same(text, self.opened(name)):
                setattr(self, name, self.case_key.encrypt(text) if text else "")

    def opened(self, name: str) -> str:
        """What the sealed column `name` says. Raises CaseKeyErased, WardKeyMissing."""
        token = getattr(self, name)
        return self.case_key.decrypt(token) if token else ""
