"""Why a backup is not made, is not whole, or is not brought back, with a message for people."""

from collections.abc import Sequence
from pathlib import Path

from django.conf import settings

from nerima_core.common.system_packages import install_hint
from nerima_core.history.errors import DomainError


class NotEmpty(DomainError):
    """控えを戻す先が空でない: nothing that stands is written over."""

    template = (
        "{}が空ではありません。バックアップは、空のデータベースと空のフォルダーに復元します。"
        "手順は、docs/guide.md の「データのあるサーバーへの復元」にあります。"
    )


class UnreadableBackup(DomainError):
    """The backup is missing, or only root can read it."""

    template = (
        "{} がないか、読む権限がありません。サーバーでは、install --owner サービスの利用者 --mode 600 で"
        "バックアップのフォルダーに写し、その絶対パスを指定してください。"
    )


class UnreadableIdentity(DomainError):
    """The private key is missing, or only root can read it."""

    template = "{} がないか、読む権限がありません。秘密鍵は、--identity - <秘密鍵のファイル の形で渡してください。"


class OtherIdentity(DomainError):
    """The backup was encrypted for another key."""

    default_message = (
        "この秘密鍵では開けません。age-keygen -y 秘密鍵 の表示が、作成時の BACKUP_KEY と同じものを指定してください。"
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


class NewerDump(DomainError):
    """A backup that a newer pg_dump wrote than the server is."""

    template = (
        "このバックアップは、復元先（PostgreSQL {}）より新しい版の pg_dump で作成されています。"
        "作成に使われた版以降の PostgreSQL に復元してください。"
    )


class NotABackup(DomainError):
    """控えでないもの: no file of this application."""

    default_message = "このファイルは、このプログラムで読み取れるバックアップではありません。"


class OtherEngine(DomainError):
    """別の種類のデータベースの控え: each engine reads only its own."""

    template = "このバックアップは {} のものです。同じ種類のデータベースに復元してください。"


class OtherEncoding(DomainError):
    """UTF8 でないデータベース, in the words of `common.database_encoding`."""


class Damaged(DomainError):
    """壊れたデータベース: what the engine found first."""

    template = "データベースのファイルが破損しています。これより前のバックアップから復元してください（{}）。"


class OtherProgram(DomainError):
    """新しい版の控え: its tables are none of this program's, nor of an earlier one."""

    template = (
        "このバックアップは、新しい版のプログラム（{}）で作成されています。"
        "その版を導入してから、もう一度復元してください。"
    )


class OtherKeys(DomainError):
    """別の鍵の控え: the end of its trail is signed with a key that is not known here."""

    default_message = (
        "このバックアップの履歴は、この環境に登録されていない鍵で署名されています。"
        f"バックアップを作成した環境で {settings.MANAGE_COMMAND} history_key public が示す公開鍵を、"
        "HISTORY_PUBLIC_KEYS に設定してください。"
        "鍵がファイルの環境では、代わりに元の VAR_DIR の history-key と case-key をここの VAR_DIR にコピーします。"
    )


class OtherUser(DomainError):
    """フォルダーの持ち主でない人: what they restored, the ward's service could not write."""

    def __init__(self, owner: str) -> None:
        super().__init__(f"{settings.VAR_DIR} の所有者は {owner} です。{owner} として実行してください。")


class NotWhole(DomainError):
    """欠けのある控え: it was made of what there is; only the whole ones before it may hold the rest.

    `files`: those whose content is gone or altered; else `found`, what a restore said of it.
    """

    def __init__(self, made: Path, files: Sequence[str], found: str) -> None:
        lost = f"保管したファイルのうち{len(files):,}件は、内容が失われたか変わっています：{'、'.join(files[:5])}"
        why = lost if files else f"試験的な復元で異常がありました（{found}）"
        super().__init__(f"{made} を作成しましたが、{why}。欠落のないバックアップは、これとは別に数えて残します。")
