"""パスワードの規則: what colleagues would try first is no password."""

import re
from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common.municipality import localize

# The ward, its offices, this application: in the letters in which passwords are typed.
WORDS = (
    "nerima", "tokyo", "kuyakusho", "yakusho", "kojin", "jouhou", "joho", "hogo", "koukai", "kokai", "shingikai",
    "daichou", "daicho", "kanri", "himitsu", "privacy", "password", "admin",
)  # fmt: skip
ENOUGH = 8  # characters beside them


class NotOfTheWard:
    """区の言葉だけのパスワード: refuses `nerima-2026`; the same words within a longer text do no harm."""

    def validate(self, password: str, user: Any = None) -> None:
        """Raise ValidationError when too little is left without the words of the ward."""
        left = re.sub("|".join(WORDS), "", password.lower())
        if left != password.lower() and len(left) < ENOUGH:
            raise ValidationError(
                localize(f"区、組織またはこのシステムに関連する語以外に、{ENOUGH}文字以上を含めてください。"),
                code="of_the_ward",
            )

    def get_help_text(self) -> str:
        """For the page on which a password is chosen."""
        return localize("区、組織またはこのシステムに関連する語だけのパスワードは使用できません。")
