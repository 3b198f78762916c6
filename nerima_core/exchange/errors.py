"""What an import refuses, each with its Japanese message."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError


class ColumnsMissing(DomainError):
    """列の不足: the register cannot be told without `labels`; `found` are the file's headings."""

    def __init__(self, labels: Iterable[str], *, found: Sequence[str] = ()) -> None:
        self.labels = list(labels)
        words = "、".join(f"「{label}」" for label in self.labels)
        seen = "、".join(f"「{heading[:30]}」" for heading in found[:12]) + ("ほか" if len(found) > 12 else "")
        super().__init__(
            f"必要な列がありません：{words}。ファイルの見出しは{seen or '見つかりません'}{'です' if seen else ''}。"
            "対応する列を指定するか、全行に設定する値を入力してください。"
        )


class Unreadable(DomainError):
    """読み取れないファイル: what common.tables says of it."""


class HoldsPasswords(DomainError):
    """An import keeps its files whole, so it takes none that holds a secret."""

    def __init__(self, name: str, place: str) -> None:
        super().__init__(
            f"「{name}」は、{place}にパスワードなどの秘密の情報があるため、取込みも保管もできません。"
            "その部分を削除してから（非表示では残ります）、もう一度取り込んでください。"
        )


class ImportUnderWay(DomainError):
    """同時の取込み: one at a time for each register; `register` names another one."""

    def __init__(self, name: str, since: datetime, register: str = "") -> None:
        local = timezone.localtime(since)
        when = f"{format_date(local.date())} {local.hour}時{local.minute:02}分"
        place = f"台帳「{register}」" if register else "この台帳"
        super().__init__(f"{name}さんが{when}から{place}に取り込んでいます。完了後にもう一度実行してください。")


class RegisterChanged(DomainError):
    """台帳の変化: the register is no longer what the preview compared with."""

    default_message = (
        "確認の後に台帳が変更されたため、取り込みませんでした。"
        "もう一度、内容を確認してください（ファイルは残っています）。"
    )


class NotConfirmed(DomainError):
    """確認されていない取込み: it was cancelled, or is done already."""

    default_message = "この取込みは、中止されたか、既に完了しています。"
