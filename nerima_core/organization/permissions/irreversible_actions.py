"""Messages that explain why an action cannot be undone.

The action's page shows the message after 「この操作は取り消せません。」.
"""

from enum import Enum


class Cause(Enum):
    """Why an action is irreversible: something was issued, published, destroyed or sent."""

    ISSUED = "発出"
    PUBLISHED = "公表"
    DESTROYED = "消去"
    SENT = "通知"

    def because(self, sentence: str) -> Final:
        """Return `sentence` tagged with this cause, for use as `Rule.final`."""
        final = Final(sentence)
        final.cause = self
        return final


class Final(str):
    """A message explaining why an action is irreversible, which carries its `Cause` as an attribute."""

    cause: Cause


ISSUED = Cause.ISSUED.because("発出した書類は、PDFで保管され、変更できません。")
SENT = Cause.SENT.because("相手に通知が届き、内容は記録に残ります。")
PUBLISHED = Cause.PUBLISHED.because("公表した事実は残ります。内容や日付の誤りは、理由を入力して訂正します。")
DESTROYED = Cause.DESTROYED.because("暗号の鍵やファイルそのものを削除するため、内容を復元できません。")
REPLACED = Cause.DESTROYED.because("以前のパスワードや二段階認証は、使用できなくなります。")

# Values for `Rule.caution`, for a removal that can only be reversed by entering the data again.
DROPPED = "再び必要になった場合は、改めて作成します。入力済みの内容は引き継がれません。"
REMOVED = "再び必要になった場合は、改めて登録します。入力済みの内容は引き継がれません。"
