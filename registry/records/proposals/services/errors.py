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


class NothingToSubmit(DomainError):
    """記録票なし: a proposal without any record cannot be submitted."""

    default_message = "記録票が1枚もありません。記録票を追加してください。"


class WrittenByAnother(DomainError):
    """課長が起案していない案件: only what the head wrote may be submitted without a separate approval."""

    default_message = "課長が直接提出できるのは、自ら起案した案件だけです。担当が承認依頼を行ってください。"


class ProviderNotAsked(DomainError):
    """提供課の確認待ち: a 目的外利用 is accepted only with the providing department's confirmation."""

    def __init__(self, names: list[str]) -> None:
        super().__init__("提供する課の確認が済んでいません：" + "、".join(names))


class RouteDoesNotFit(DomainError):
    """手続区分と根拠の不一致."""


class NothingToUndo(DomainError):
    """取り消す結果なし: nothing of the file has been decided, refused or reported."""

    default_message = (
        "取り消す結果がありません。審議会の決定、不承認または報告は登録されていません。"
        "受理の誤りは、「受理の取消し」で訂正します。"
    )


class NotRevisable(DomainError):
    """A proposal goes back to its department whole, so none of its records may have taken effect."""

    default_message = (
        "効力が生じた記録票、または結果が登録された記録票を含むため、下書きに戻せません。"
        "先に「結果の取消し」または「受理の取消し」が必要です。"
    )


class NothingToDecide(DomainError):
    """決定する記録票なし: no accepted record of this proposal goes by the route."""

    def __init__(self, route_label: str) -> None:
        super().__init__(f"この案件には、{route_label}の記録票がありません。案件のページで手続区分を確認してください。")


class ChangeUnderWay(DomainError):
    """手続中の変更: at most one undecided version of a record."""

    default_message = "この記録には手続中の変更があります。その案件で修正するか、手続の完了後に起案してください。"


class NotATemplate(DomainError):
    """空欄の書式の誤り: a bracket that is not decided yet holds no date."""

    def __init__(self, text: str) -> None:
        super().__init__(f"「{text}」は空欄の書式ではありません。審議会の日付は、決定の際に入力します。")


class ConsultationNumberMissing(DomainError):
    """諮問番号の未記入: a decision without its number could never be found again."""

    default_message = "諮問番号を入力してください。"


class AlreadySettled(DomainError):
    """決定・報告済み: what the council has dealt with cannot be taken back with the rest of its file."""

    default_message = (
        "一部の記録票が既に決定または報告済みのため、取り下げられません。"
        "結果が誤りであれば、先に「結果の取消し」を行ってください。"
    )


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


class InForce(DomainError):
    """効力のある記録: what has been used already cannot be made undone."""

    def __init__(self, since: date) -> None:
        super().__init__(
            f"{format_date(since)}から効力のある記録票があるため、取り下げられません。"
            "終了する場合は、終了の案件を作成してください。受理が誤りの場合は、先に「受理の取消し」が必要です。"
            "実施しなかった場合と重複の場合は、記録票の「変更する」から、遡っての取りやめが必要です。"
        )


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


class EndHasNoSheet(DomainError):
    """終了の編集: a 終了 has a day and a reason; the sheet itself stays that of the record."""

    default_message = (
        "終了の記録票は、終了する日と理由のみ編集できます。内容を改めるときは、変更の案件を作成してください。"
    )


class NotInForceYet(DomainError):
    """決定前の訂正: before the decision a record is mended by its department, not corrected by the office."""

    default_message = "効力発生前の記録票は訂正できません。所管課が修正してください。"


class ImplausibleDate(DomainError):
    """審議会の日付の誤り: the council deals with a file after its submission and not in the future."""


class ConsultationNumberWrong(DomainError):
    """諮問番号の誤り: the form prints 「諮問第　号」 around a number."""

    def __init__(self, text: str) -> None:
        super().__init__(f"諮問番号は数字のみ入力してください（例：26）。入力された内容：{text}")


class SamePairInForce(DomainError):
    """同じ内容の記録: the same business with the same other side has a record in force at the same time."""

    def __init__(self, other: object, since: date) -> None:
        super().__init__(
            f"業務と相手方が同じ記録票「{other}」（{format_date(since)}から）が、同じ時期に有効です。"
            "新規に起案せず、その記録票の変更を起案してください。"
        )
