"""What the procedure refuses, each with its Japanese message."""

from datetime import date

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError


class RecordIncomplete(DomainError):
    """未記入: the file cannot leave the department before these are filled in."""

    def __init__(self, missing: list[str]) -> None:
        self.missing = missing
        super().__init__("つぎの項目を入力してください：" + "、".join(missing))


class RecordContradictory(DomainError):
    """記載の矛盾: the sheets are filled in, but what they say does not fit together."""

    def __init__(self, problems: list[str]) -> None:
        super().__init__("つぎの記載に矛盾があります：" + "／".join(problems))


class WrittenByAnother(DomainError):
    """課長が起案していない案件: only what the head wrote may be submitted without a separate approval."""

    default_message = "課長が直接提出できるのは、自ら起案した案件だけです。担当が承認依頼を行ってください。"


class AlreadyChanged(DomainError):
    """変更済み: a later version has taken its place."""

    default_message = "この記録票は既に変更されています。最新の記録票から変更を起案してください。"


class Superseded(AlreadyChanged):
    """The version is never in force, so nothing that is written on it would be printed."""

    default_message = (
        "この記録票は、効力が生じる前に、変更または終了により置き換えられています。"
        "記録票のページから最新の版を開いて、入力してください。"
    )


class ChangeTooEarly(DomainError):
    """変更日の誤り: the versions of a record must start one after the other."""

    def __init__(self, change: date, previous: date, *, or_same: bool = False) -> None:
        super().__init__(
            f"変更の開始日（{format_date(change)}、期間の初日または「以降継続」の初日）は、変更前の効力発生日"
            f"（{format_date(previous)}）{'以後' if or_same else 'より後'}の日にしてください。"
        )


class ChangeTooLate(ChangeTooEarly):
    """A change that would not begin before what follows the version that it was drafted from."""

    def __init__(self, words: str) -> None:
        DomainError.__init__(self, words)


class Ended(DomainError):
    """終了した記録: what ended by a 終了 is neither changed nor ended again, and its end is not taken back."""

    def __init__(self, last_day: date) -> None:
        super().__init__(
            f"この記録は、{format_date(last_day)}に終了したか、終了することが決まっています。"
            "終了の日までは、記録票の「変更する」から日付の変更や取りやめができます。その後は、新しい案件を作成してください。"
        )


class NotInForce(DomainError):
    """効力のない記録: only what is in force can be ended."""

    def __init__(self, names: list[str]) -> None:
        super().__init__("現在効力がないため、終了の案件に含められない記録票があります：" + "、".join(names))


class SamePairInForce(DomainError):
    """同じ内容の記録: the same business with the same other side has a record in force at the same time."""

    def __init__(self, other: object, since: date) -> None:
        super().__init__(
            f"業務と相手方が同じ記録票「{other}」（{format_date(since)}から）が、同じ時期に有効です。"
            "新規に起案せず、その記録票の変更を起案してください。"
        )
