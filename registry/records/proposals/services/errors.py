"""What the procedure refuses, each with its Japanese message."""

from datetime import date

from django.utils.text import Truncator

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError

WRITTEN_BY_ANOTHER = "課長が直接提出できるのは、自ら起案した案件だけです。担当が承認依頼を行ってください。"


class RecordContradictory(DomainError):
    """記載の矛盾: the sheets are filled in, but what they say does not fit together."""

    def __init__(self, problems: list[str]) -> None:
        super().__init__("つぎの記載に矛盾があります：" + "／".join(problems))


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

    def __init__(self, purpose: str, since: date) -> None:
        named = f"目的「{Truncator(' '.join(purpose.split())).chars(40)}」、" if purpose.strip() else ""
        super().__init__(
            f"業務と相手方が同じ記録票（{named}{format_date(since)}から）が、同じ時期に有効です。"
            "別のものであれば、「既存の記録票との違い」を入力してください。"
            "同じものであれば、その記録票の変更を起案してください。"
        )
