"""What background work refuses, with a message for people."""

from nerima_core.history.errors import DomainError


class Cancelled(DomainError):
    """取消し: what the work hears of it; nothing of it is kept."""

    default_message = "この処理は取り消されました。"
