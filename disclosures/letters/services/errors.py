"""Errors raised when a letter cannot be drafted, issued or sent."""

from collections.abc import Iterable
from datetime import date

from disclosures.letters.validation import why_barred
from disclosures.models import DisclosureRequest
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.web.blockers import Blocker


class NothingToNotify(DomainError):
    """Raised when the decision or step that a letter would notify is not recorded, or was revoked."""

    default_message = "この通知書の基になる決定などが、登録されていないか、取り消されています。"


class Incomplete(DomainError):
    """Raised when a letter cannot be issued because parts of it are unfilled or wrong."""

    def __init__(self, gaps: Iterable[Blocker]) -> None:
        problems = dict.fromkeys(f"{gap.label}（{gap.words.removesuffix('。')}）" for gap in gaps)
        super().__init__(f"つぎの項目に未記入または誤りがあるため、発出できません：{'、'.join(problems)}")


class Outdated(FactsChanged):
    """Raised when a draft does not match its request's current data or the current layouts."""

    def __init__(self, why: str) -> None:
        DomainError.__init__(self, f"{why}通知書のページで、下書きを最新の内容にしてください。")


class NotifiedOnOtherDay(DomainError):
    """Raised when the request records the notification on a date other than the letter's."""

    def __init__(self, day: date) -> None:
        told = format_date(day)
        super().__init__(f"{told}に通知したと登録されています。書類の日付を{told}にするか、登録を修正してください。")


def refuse_barred(case: DisclosureRequest, kind: str) -> None:
    if why := why_barred(case, kind):
        raise DomainError(f"{why}その登録が誤りのときは、先に取り消してください。")
