"""What the register of files refuses, with a message for people."""

from nerima_core.history.errors import DomainError
from registry.activities.procedure.steps import Incomplete
from registry.file_register.publication import Decision


class FileIncomplete(Incomplete):
    """未記入: a file cannot be submitted before these are filled in."""


class ChangeUnderWay(DomainError):
    """手続中の変更: at most one undecided version at a time."""

    default_message = "このファイルには手続中の変更があります。"


class AlreadyChanged(DomainError):
    """変更済みの版: a step starts from the newest registered version."""

    default_message = "この内容は、既に変更されています。最新の内容から手続をしてください。"


class Abolished(DomainError):
    """廃止済み: nothing more is written to a file that the ward no longer holds."""

    default_message = "このファイルは、既に廃止されています。"


class NothingToCorrect(DomainError):
    """修正なし: the entry already says what is in force."""

    default_message = "公表した内容は、その日に効力のある登録と同じです。"


class MustNotBePublished(DomainError):
    """掲載できないファイル: kept out by the ward itself (法第75条第3項), outside the law, or before it."""

    def __init__(self, decision: Decision) -> None:
        why = "".join(f"{reason.words.rstrip('。')}（{reason.citation}）。" for reason in decision.reasons)
        super().__init__(f"このファイルは、その日には掲載できません。{why}")


class AgainstRule(DomainError):
    """掲載の要否と違う公表: written down only when somebody confirms it and says why."""

    def __init__(self, decision: Decision, register: str) -> None:
        why = "".join(f"{reason.words.rstrip('。')}（{reason.citation}）。" for reason in decision.reasons)
        super().__init__(
            f"その日の掲載の要否は「{decision.outcome.label}」で、{register}への掲載と異なります。{why}"
            "掲載した場合は、確認欄を選択し、理由を入力してください。"
        )
