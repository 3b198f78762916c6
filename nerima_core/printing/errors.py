"""What printing refuses, with a message for people."""

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError

if TYPE_CHECKING:
    from nerima_core.printing.glyphs import Missing


class UnknownSheet(DomainError):
    """様式の誤り: no sheet is registered under this code."""

    template = "「{}」という様式はありません。"


class NoLayout(DomainError):
    """様式の版がない: no layout of this sheet is in force on the day of the form."""

    def __init__(self, title: str, day: date) -> None:
        super().__init__(
            f"{title}には、{format_date(day)}に使う様式の版がありません。マスタ管理の「様式の版」で使用する期間を確認してください。"
            "版が1件もない場合は、情報システムの担当に seed_layouts コマンドの実行を依頼してください。"
        )


class BrokenLayout(DomainError):
    """様式の文言の誤り: a stored layout cannot be filled."""

    def __init__(self, title: str, problem: str) -> None:
        super().__init__(
            f"様式「{title}」の文言に誤りがあるため、作成できません。{problem}"
            f"（{localize('情報公開課')}または管理者が、メニューの「様式」で修正できます。）"
        )


class MissingGlyphs(DomainError):
    """印刷できない文字: the form's fonts have no shape for these characters. `missing` names each of them once."""

    def __init__(self, missing: Sequence[Missing]) -> None:
        self.missing = list(missing)
        names = "、".join(item.name for item in self.missing) or "〓"
        super().__init__(f"外字・未対応文字があります: {names}")
