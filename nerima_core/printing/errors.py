"""The exceptions that printing raises, with messages for users."""

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError

if TYPE_CHECKING:
    from nerima_core.printing.glyphs import UnprintableCharacter


class UnknownSheet(DomainError):
    """Raised when no sheet (様式) is registered under a code."""

    template = "「{}」という様式はありません。"


class NoLayout(DomainError):
    """Raised when a sheet has no layout (様式の版) in force on the form's date."""

    def __init__(self, title: str, day: date) -> None:
        super().__init__(
            f"{title}には、{format_date(day)}に使う様式の版がありません。マスタ管理の「様式の版」で使用する期間を確認してください。"
            "版が1件もない場合は、情報システムの担当に seed_layouts コマンドの実行を依頼してください。"
        )


class BrokenLayout(DomainError):
    """Raised when a sheet cannot be rendered because the wording of its stored layout has an error."""

    def __init__(self, title: str, problem: str) -> None:
        super().__init__(
            f"様式「{title}」の文言に誤りがあるため、作成できません。{problem}"
            f"（{localize('情報公開課')}または管理者が、メニューの「様式」で修正できます。）"
        )


class MissingGlyphs(DomainError):
    """Raised when the fonts have no glyph for some characters. `missing` lists each of them once."""

    def __init__(self, missing: Sequence[UnprintableCharacter]) -> None:
        self.missing = list(missing)
        names = "、".join(item.name for item in self.missing) or "〓"
        super().__init__(f"外字・未対応文字があります: {names}")
