"""What a change of departments or people refuses, each with its Japanese message."""

from datetime import date

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError


class NameTaken(DomainError):
    """名称の重複: two units under one bear the same name on the same days, and nobody could tell them apart.

    `name` is the new name, as it was typed.
    """

    def __init__(self, name: str, other: str, parent: str) -> None:
        self.name = name
        super().__init__(
            f"「{parent}」には「{other}」が既にあります。別の名称にするか、"
            f"「{other}」に引き継ぐ場合は、既存の組織から選択してください。"
        )


class NamedTwice(DomainError):
    """名称の重複: the change itself would make two units of one name under one."""

    def __init__(self, name: str, parent: str) -> None:
        self.name = name
        super().__init__(
            f"この改正により、「{parent}」の下に「{name}」が2つできます。先に一方の名称を変更してください。"
        )


class LastAdministrator(DomainError):
    """管理者の不在: without any administrator nobody could give a charge again."""

    def __init__(self, day: date) -> None:
        super().__init__(f"{format_date(day)}から管理者がいなくなります。先に別の管理者を登録してください。")
