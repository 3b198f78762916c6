"""処理の結果の種類: which results a request may have, by its kind and its regime, in the words of that regime.

表2 of the 運用状況 says those of the ordinance, the Act those since (domain §3.6).
"""

from collections.abc import Mapping
from datetime import date

from disclosures.cases import prefetches
from disclosures.kinds import RequestKind
from disclosures.models import ENDINGS, DisclosureRequest, Outcome, OutcomeKind
from nerima_core.common.regime import Regime
from nerima_core.history.errors import DomainError

_WITHDRAWN = {OutcomeKind.WITHDRAWN: "取下げ"}
_SHOWN = {OutcomeKind.FULL: "全部開示", OutcomeKind.PARTIAL: "部分開示"}
_NOT_THERE = {OutcomeKind.ABSENT: "不存在", OutcomeKind.EXISTENCE_REFUSED: "存否応答拒否"}
_DISMISSED = {OutcomeKind.DISMISSED: "却下"}
_TRANSFERRED = {OutcomeKind.TRANSFERRED: "移送"}  # 法第85条, 第96条; 利用停止 knows none
_AS_ASKED = {OutcomeKind.ACCEPTED: "応じる", OutcomeKind.DECLINED: "応じられない"} | _WITHDRAWN
_OLD_DISCLOSURE = _SHOWN | {OutcomeKind.REFUSED: "非開示"} | _NOT_THERE | _WITHDRAWN
_DISCLOSURE = _SHOWN | {OutcomeKind.REFUSED: "不開示"} | _NOT_THERE | _DISMISSED | _TRANSFERRED | _WITHDRAWN

Words = Mapping[OutcomeKind, str]

OUTCOMES: Mapping[Regime, Mapping[RequestKind, Words]] = {
    Regime.ORDINANCE: {
        RequestKind.DISCLOSURE: _OLD_DISCLOSURE,
        RequestKind.CORRECTION: _AS_ASKED,
        RequestKind.DELETION: _AS_ASKED,
        RequestKind.STOP_USE: _AS_ASKED,
        RequestKind.STOP_PROVISION: _AS_ASKED,
    },
    Regime.ACT: {
        RequestKind.DISCLOSURE: _DISCLOSURE,
        RequestKind.CORRECTION: {
            OutcomeKind.ACCEPTED: "訂正する",
            OutcomeKind.PARTLY_ACCEPTED: "一部訂正",
            OutcomeKind.DECLINED: "訂正しない",
        }
        | _DISMISSED
        | _TRANSFERRED
        | _WITHDRAWN,
        RequestKind.SUSPENSION: {
            OutcomeKind.ACCEPTED: "利用停止する",
            OutcomeKind.PARTLY_ACCEPTED: "一部利用停止",
            OutcomeKind.DECLINED: "利用停止しない",
        }
        | _DISMISSED
        | _WITHDRAWN,
    },
}

# Something is shown, at once or as a copy: third parties are told, and the execution follows.
SHOWING = frozenset({OutcomeKind.FULL, OutcomeKind.PARTIAL})
# Something that is held is withheld; these may also say that another part is not held.
WITHHOLDING = frozenset({OutcomeKind.PARTIAL, OutcomeKind.REFUSED})
# Data is corrected or no longer used, in whole or in part.
ACCEPTING = frozenset({OutcomeKind.ACCEPTED, OutcomeKind.PARTLY_ACCEPTED})
# What is not there, or may not even be said to be there: its letter names no documents.
WITHOUT_DOCUMENTS = frozenset({OutcomeKind.ABSENT, OutcomeKind.EXISTENCE_REFUSED})
# These have pages of their own, and no draft.
DECIDED_APART = frozenset({OutcomeKind.TRANSFERRED, OutcomeKind.REVOKED, *ENDINGS})
# Whoever does not get what was asked for is told why; of 移送, to whom.
REASONED = frozenset(
    {
        OutcomeKind.REFUSED,
        OutcomeKind.ABSENT,
        OutcomeKind.EXISTENCE_REFUSED,
        OutcomeKind.PARTLY_ACCEPTED,
        OutcomeKind.DECLINED,
        OutcomeKind.DISMISSED,
        OutcomeKind.TRANSFERRED,
    }
)


def outcomes_of(case: DisclosureRequest) -> Words:
    """What may become of this request, 取下げ included, in the order of 表2."""
    return OUTCOMES[case.regime][RequestKind(case.kind)]


def words_of(outcome: Outcome) -> str:
    """What the ward calls this result of its request: 「非開示」, since the Act 「不開示」."""
    words = outcomes_of(outcome.case).get(OutcomeKind(outcome.kind), outcome.get_kind_display())
    return f"{outcome.revision_words}：{words}" if outcome.revision_words else words


def draft_of(case: DisclosureRequest) -> Outcome | None:
    """決定案: the decision that awaits its 決裁."""
    return next((row for row in prefetches.all_rows(case, "outcomes") if row.is_draft and not row.is_removed), None)


def under_revision(case: DisclosureRequest) -> Outcome | None:
    """The notified decision that a further one is still to follow; a request has one at a time."""
    return next((row for row in prefetches.active_rows(case, "outcomes") if row.awaits), None)


def is_decided_in_full(case: DisclosureRequest) -> bool:
    """Whether an open request is so only for a further decision, for which no deadline runs."""
    earlier = under_revision(case)
    return earlier is not None and not earlier.leaves_rest


def require_no_revision(case: DisclosureRequest) -> None:
    """Raise DomainError while a further decision is awaited."""
    if earlier := under_revision(case):
        name = earlier.get_awaits_display()
        raise DomainError(f"通知済みの決定について、{name}の手続中です。先に決定をするか、見直しを取りやめてください。")


def wait_runs_from(outcome: Outcome) -> date:
    """Of a third party's two weeks. A 決裁 on paper may date a decision back, but never shortens them."""
    had = Outcome.history.filter(id=outcome.pk).values_list("decided_on", flat=True) if outcome.follows_approval else []
    return max([outcome.decided_on, *had])
