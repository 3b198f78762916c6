"""What the council's work refuses, each with its Japanese message; shared by more than one service."""

from datetime import date
from typing import TYPE_CHECKING

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError

if TYPE_CHECKING:
    from councils.models import Body


class NoBodyRule(DomainError):
    """定めなし: nothing says how the body numbers its meetings on the day."""

    def __init__(self, body: Body, day: date) -> None:
        super().__init__(
            f"{body}の定め（回の数え方、定足数など）が、{format_date(day)}にはありません。管理者がマスタ管理で登録します。"
        )
