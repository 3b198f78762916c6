"""What background work refuses, with a message for people."""

from nerima_core.history.errors import DomainError


class NotRepeatable(DomainError):
    """やり直せない処理: it did not stop halfway, or doing it twice would not be the same as once."""

    default_message = "この処理は、この画面からは再実行できません。処理を依頼した画面から、もう一度実行してください。"


class NotCancellable(DomainError):
    """取り消せない処理: it has ended, or it is not for its owner to call off while it writes."""

    default_message = "この処理は、既に取り消せない段階です。"


class Cancelled(DomainError):
    """取消し: what the work hears of it; nothing of it is kept."""

    default_message = "この処理は取り消されました。"
