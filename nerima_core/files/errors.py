"""What is refused when a file comes in or goes out, with a message for people."""

import math
from collections.abc import Iterable
from typing import Any

from nerima_core.common.file_formats import ARCHIVE
from nerima_core.files.kinds import MAX_PIXELS, MEGABYTE, FileType
from nerima_core.history.errors import DomainError


class FileRefused(DomainError):
    """保管できないファイル: base of all refusals of what was uploaded."""

    def __reduce__(self) -> tuple[Any, ...]:
        """It comes out of the process that read the file with its message as it is, whatever `__init__` takes."""
        return type(self).__new__, (type(self), *self.args), self.__dict__


class EmptyFile(FileRefused):
    """空のファイル."""

    template = "「{}」は空のファイルです。"


class TooLarge(FileRefused):
    """大きすぎるファイル."""

    def __init__(self, name: str, size: int, limit: int) -> None:
        shown = math.ceil(size * 10 / MEGABYTE) / 10  # rounded up, or it could read as the limit itself
        super().__init__(f"「{name}」は大きすぎます（{shown:,.1f}MB）。{limit // MEGABYTE:,}MBまで受け付けます。")


class WrongType(FileRefused):
    """種類のちがうファイル: told by what is in it, whatever it is called."""

    def __init__(self, name: str, allowed: Iterable[FileType], found: str = "") -> None:
        types = set(allowed)
        kinds = "、".join(kind.label for kind in FileType if kind in types)
        if found == ARCHIVE:
            advice = "展開して、中のファイルを選択してください。"
        elif FileType.PDF in types:
            advice = "PDFとして保存し直してください。"
        else:
            advice = "種類を変えて保存し直してください。"
        subject = f"「{name}」は、"
        if found:
            subject += f"{found}で、"
        super().__init__(f"{subject}受け付けられる種類のファイルではありません。{advice}受け付けるのは、{kinds}です。")


class NamedOtherwise(FileRefused):
    """名前と中身のちがうファイル: a PDF that is called a picture; whoever opens it later would be misled."""

    def __init__(self, name: str, found: FileType) -> None:
        super().__init__(
            f"「{name}」は、内容が{found.label}で、拡張子と一致しません。正しい拡張子にするか、別のファイルを選択してください。"
        )


class BrokenFile(FileRefused):
    """壊れたファイル: it begins as its kind does, but cannot be read to the end."""

    template = "「{}」は、壊れているか途中で切れているため読み取れません。元のファイルを確認してください。"


class TooMuchContent(BrokenFile):
    """中身の大きすぎるファイル: small as it is packed, it would take too much time or memory to open."""

    template = (
        "「{}」は、画素数または内部のデータが多すぎるため受け付けられません"
        f"（画像は{MAX_PIXELS // 10_000:,}万画素まで、透過やプログレッシブの画像はその半分までです）。"
        "解像度を下げるか、ファイルを分割して保存し直してください。"
    )


class LockedFile(FileRefused):
    """暗号化されたPDF・Officeのファイル: it could not be read, printed or joined for as long as it has to be kept."""

    template = "「{}」には、パスワードまたは印刷・複写の制限が付いています。制限を外して保存し直してください。"


class NeedsPassword(FileRefused):
    """A PDF that does not open without its password, where one that only restricts its use is taken."""

    template = "「{}」は、開くためのパスワードが付いています。パスワードを外して保存し直してください。"


class TooManyPages(FileRefused):
    """ページの多すぎるPDF."""

    template = "「{}」は{:,}ページあります。{:,}ページまで受け付けます。ファイルを分割してください。"


class TooIntricate(FileRefused):
    """込み入りすぎたPDF: drawing its pages takes longer than somebody waits."""

    template = (
        "「{}」は、ページの構成が複雑なため、時間内に検査できません。分割するか、ページを画像にして作り直してください。"
    )


class ContentChanged(DomainError):
    """保管した内容との不一致: what lies in the store is not what was put there, or is gone."""

    template = "「{}」は、保管したときの内容と一致しないか失われています。情報システムの担当に連絡してください。"


class StoreAway(DomainError):
    """応答のない保管場所."""

    is_passing = True

    default_message = "現在、ファイルの保管場所に接続できません。しばらくしてから、もう一度操作してください。"


class Discarded(DomainError):
    """保存期間の終わったファイル."""

    template = "「{}」は、保存期間が満了したため廃棄されています。"
