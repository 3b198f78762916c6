"""統計の言葉: how the tables name requests and outcomes; the ordinance and the Act differ (domain §3.6, §8)."""

from disclosures.decisions.outcomes import OUTCOMES
from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from nerima_core.common.regime import Regime

PENDING_WORDS = "処理中"
# What a request is about, in the headings.
DATA = {Regime.ORDINANCE: "自己情報", Regime.ACT: "保有個人情報"}


def kind_words(kind: RequestKind) -> str:
    """「目的外利用中止請求」, as 表2 shortens it."""
    return str(kind.label).replace("の中止", "中止")


def outcome_words(outcome: OutcomeKind, kind: RequestKind, held: Regime) -> str:
    """The row of an outcome under the regime `held`: 「非開示」 or 「不開示」, 「応じる」 or 「訂正する」."""
    return OUTCOMES[held].get(kind, {}).get(outcome, str(outcome.label))


def appeal_words(outcome: OutcomeKind, kind: RequestKind, held: Regime) -> str:
    """What a complaint is about: 「非開示」 of a disclosure, else what was asked, 「目的外利用の中止」."""
    if kind == RequestKind.DISCLOSURE:
        return outcome_words(outcome, kind, held)
    return str(kind.label).removesuffix("請求")


def listed(words: list[str]) -> str:
    """「訂正請求および削除請求」, 「ア、イおよびウ」."""
    return "および".join(filter(None, ["、".join(words[:-1]), *words[-1:]]))
