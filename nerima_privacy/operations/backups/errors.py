"""Why a backup is not made, is not whole, or is not brought back, with a message for people."""

from collections.abc import Sequence
from pathlib import Path

from nerima_core.common.system_packages import install_hint
from nerima_core.history.errors import DomainError


class NotEmpty(DomainError):
    """控えを戻す先が空でない: nothing that stands is written over."""

    template = (
        "{}が空ではありません。バックアップは、空のデータベースと空のフォルダーに復元します。"
        "手順は、docs/guide.md の「データのあるサーバーへの復元」にあります。"
    )


class ToolFailed(DomainError):
    """外のプログラムの失敗: what it said."""

    def __init__(self, tool: str, said: str) -> None:
        self.said = said.strip() or "理由は示されませんでした"
        super().__init__(f"{tool} が失敗しました：{self.said}")


class OtherClient(DomainError):
    """No client program of the PostgreSQL server's major version; `found`: the versions that there are."""

    def __init__(self, program: str, version: int, found: Sequence[int]) -> None:
        others = f"（導入済みの版：{'、'.join(map(str, found))}）" if found else ""
        super().__init__(
            f"データベースのサーバーと同じ版（PostgreSQL {version}）の {program} がありません{others}。"
            "版が異なると、バックアップをこのサーバーに復元できません。"
            + install_hint([f"postgresql-client-{version}"])
        )


class NotABackup(DomainError):
    """控えでないもの: no file of this application."""

    default_message = "このファイルは、このプログラムで読み取れるバックアップではありません。"


class Damaged(DomainError):
    """壊れたデータベース: what the engine found first."""

    template = "データベースのファイルが破損しています。これより前のバックアップから復元してください（{}）。"


class NotWhole(DomainError):
    """欠けのある控え: it was made of what there is; only the whole ones before it may hold the rest.

    `files`: those whose content is gone or altered; else `found`, what a restore said of it.
    """

    def __init__(self, made: Path, files: Sequence[str], found: str) -> None:
        lost = f"保管したファイルのうち{len(files):,}件は、内容が失われたか変わっています：{'、'.join(files[:5])}"
        why = lost if files else f"試験的な復元で異常がありました（{found}）"
        super().__init__(f"{made} を作成しましたが、{why}。欠落のないバックアップは、これとは別に数えて残します。")
