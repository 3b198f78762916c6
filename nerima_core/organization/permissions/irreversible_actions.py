"""Why a step is final. Its page says the sentence behind 「この操作は取り消せません。」."""

from enum import Enum


class Cause(Enum):
    """What the world cannot take back."""

    ISSUED = "発出"
    PUBLISHED = "公表"
    DESTROYED = "消去"
    SENT = "通知"

    def because(self, sentence: str) -> Final:
        """The value of `Rule.final`."""
        final = Final(sentence)
        final.cause = self
        return final


class Final(str):
    """A sentence that knows its cause."""

    cause: Cause


ISSUED = Cause.ISSUED.because("発出した書類は、PDFで保管され、変更できません。")
SENT = Cause.SENT.because("相手に通知が届き、内容は記録に残ります。")
PUBLISHED = Cause.PUBLISHED.because("公表した事実は残ります。内容や日付の誤りは、理由を入力して訂正します。")
DESTROYED = Cause.DESTROYED.because("暗号の鍵やファイルそのものを削除するため、内容を復元できません。")
REPLACED = Cause.DESTROYED.because("以前のパスワードや二段階認証は、使用できなくなります。")

# Values of `Rule.caution`, for a removal whose reverse is to enter the thing again.
DROPPED = "再び必要になった場合は、改めて作成します。入力済みの内容は引き継がれません。"
REMOVED = "再び必要になった場合は、改めて登録します。入力済みの内容は引き継がれません。"
