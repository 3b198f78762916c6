"""Why a letter is not drafted, issued or sent."""

from collections.abc import Iterable
from datetime import date

from disclosures.letters.validation import why_barred
from disclosures.models import DisclosureRequest
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.web.blockers import Blocker


class NothingToTell(DomainError):
    """もとになる事実なし: what the letter would tell is not registered, or was taken back."""

    default_message = "この通知書の基になる決定などが、登録されていないか、取り消されています。"


class Incomplete(DomainError):
    """書かれていない項目: what the letter must say, or words to be filled in."""

    def __init__(self, gaps: Iterable[Blocker]) -> None:
        problems = dict.fromkeys(f"{gap.label}（{gap.words.removesuffix('。')}）" for gap in gaps)
        super().__init__(f"つぎの項目に未記入または誤りがあるため、発出できません：{'、'.join(problems)}")


class Outdated(FactsChanged):
    """A draft that no longer fits its request or today's layouts."""

    def __init__(self, why: str) -> None:
        DomainError.__init__(self, f"{why}通知書のページで、下書きを最新の内容にしてください。")


class OtherDay(DomainError):
    """登録とちがう日: the request says that this was told on another day."""

    def __init__(self, day: date) -> None:
        told = format_date(day)
        super().__init__(f"{told}に通知したと登録されています。書類の日付を{told}にするか、登録を修正してください。")


def refuse_barred(case: DisclosureRequest, kind: str) -> None:
    if why := why_barred(case, kind):
        raise DomainError(f"{why}その登録が誤りのときは、先に取り消してください。")
