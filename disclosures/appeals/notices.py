"""Works out which notices each party to an appeal must get, and when a third party's two-week waiting period starts."""

from datetime import date
from typing import NamedTuple

from disclosures.appeals.current_decision import decision_after, latest_redecision_date
from disclosures.appeals.rules import (
    CHANGE_TOLD,
    CONCLUSION_TOLD,
    CONSULTATION_TOLD,
    DEFENCE_TOLD,
    DISCLOSURE_TOLD,
    IN_THE_PROCEEDINGS,
    ORDER_TOLD,
    RULING_TOLD,
    STAY_END_TOLD,
    STAY_TOLD,
    discloses_more,
    overturns,
)
from disclosures.appeals.stays import last_stay
from disclosures.cases import prefetches
from disclosures.decisions.outcomes import SHOWING
from disclosures.kinds import RequestKind
from disclosures.models import AppealParty, EventKind, PartyRole, Ruling
from nerima_core.common.regime import Regime

_NOT_UPHELD = (Ruling.INADMISSIBLE, Ruling.REJECTED, Ruling.PARTLY_UPHELD)


class ThirdPartyPeriod(NamedTuple):
    """The two-week waiting period, with its notice, before data is disclosed against a third party's objection.

    It starts with a ruling against that party, or with a new decision to disclose.
    """

    since: date
    follows_decision: bool = False
    not_before: date = date.min

    @property
    def runs_from(self) -> date:
        """The day from which the two-week wait before disclosure counts.

        An approval (決裁) on paper may backdate the decision, but never shortens the period.
        """
        return max(self.since, self.not_before)

    @property
    def article(self) -> str:
        """The citation of the article that requires this waiting period."""
        return "法第86条第3項" if self.follows_decision else "法第107条第1項"


def third_party_period(party: AppealParty) -> ThirdPartyPeriod | None:
    """Return the two-week wait before data is disclosed against this third party's objection; None if none applies."""
    appeal, case = party.appeal, party.appeal.case
    if party.is_requester or not appeal.ruled_on or (case.kind, case.regime) != (RequestKind.DISCLOSURE, Regime.ACT):
        return None
    is_appellant = party.role == PartyRole.APPELLANT
    if appeal.ruling in _NOT_UPHELD if is_appellant else party.opposes and discloses_more(appeal):
        return ThirdPartyPeriod(appeal.ruled_on)
    # If a third party's appeal only narrowed a disclosure, the remainder has already been announced to them.
    if _objects(party) and overturns(appeal) and (appeal.ruling == Ruling.UPHELD or discloses_more(appeal)):
        decision = decision_after(appeal)
        if decision.decided_on and decision.kind in SHOWING:
            return ThirdPartyPeriod(
                decision.decided_on, follows_decision=True, not_before=latest_redecision_date(appeal)
            )
    return None


def awaits_decision(party: AppealParty) -> bool:
    """Return whether an objecting third party's two-week wait before disclosure starts only with a new decision.

    That is so when the request falls under the national Act, and the ruling on the appeal does not itself start the
    wait.
    """
    is_under_act = party.appeal.case.regime == Regime.ACT
    wait = third_party_period(party)
    return is_under_act and not party.is_requester and _objects(party) and (wait is None or wait.follows_decision)


def _objects(party: AppealParty) -> bool:
    return party.opposes or party.role in (PartyRole.APPELLANT, PartyRole.OBJECTOR)


def required_notices(party: AppealParty) -> dict[str, date]:
    """Return the notices that the party must get, sent or not, as a dict from date field name to
    earliest sending day.
    """
    appeal = party.appeal
    found = _hearing_notices(party) | _stay_notices(party)
    if (
        appeal.consulted_on
        and appeal.case.regime == Regime.ACT
        and (party.consultation_told_on or not appeal.is_withdrawn)
    ):
        found[CONSULTATION_TOLD] = appeal.consulted_on
    if appeal.ruled_on is not None and not appeal.is_withdrawn:
        # 行政不服審査法第51条第1項, 第52条第4項
        if party.role in IN_THE_PROCEEDINGS or (party.role == PartyRole.REQUESTER and overturns(appeal)):
            found[RULING_TOLD] = appeal.ruled_on
        elif overturns(appeal) and _was_told_of_the_decision(party):
            found[CHANGE_TOLD] = appeal.ruled_on
        if wait := third_party_period(party):
            found[DISCLOSURE_TOLD] = wait.since
    is_deceased = party.is_requester and appeal.case.death_known_on is not None
    return {name: day for name, day in found.items() if not is_deceased or getattr(party, name)}


def _was_told_of_the_decision(party: AppealParty) -> bool:
    outcome, heard = party.appeal.outcome, party.third_party
    return outcome is not None and outcome.kind in SHOWING and heard is not None and heard.told_on is not None


def _stay_notices(party: AppealParty) -> dict[str, date]:
    """Return the party's notices about a stay (執行停止), as a dict from date field name to earliest sending day.

    The requester is notified of the stay while it lasts, and of its end unless the written ruling reports that. The
    appellant is notified if it is lifted. Notices already sent are included.
    """
    if (stay := last_stay(party.appeal)) is None:
        return {}
    found = {}
    if party.is_requester and (party.stay_told_on or stay.ended_on is None):
        found[STAY_TOLD] = stay.order.happened_on
    is_concerned = (
        not overturns(party.appeal) if party.is_requester else party.role == PartyRole.APPELLANT and stay.is_lifted
    )
    if stay.ended_on and (is_concerned or party.stay_end_told_on):
        found[STAY_END_TOLD] = stay.ended_on
    return found


def _hearing_notices(party: AppealParty) -> dict[str, date]:
    """Return the party's notices during the hearing, as a dict from date field name to earliest sending day.

    After the ruling it is too late to send them, so only those already sent are returned.
    """
    appeal = party.appeal
    if party.role not in IN_THE_PROCEEDINGS or appeal.case.regime != Regime.ACT:
        return {}
    since = party.joined_on or appeal.filed_on
    found = {DEFENCE_TOLD: since, CONCLUSION_TOLD: party.defence_told_on or since}
    orders = [one for one in prefetches.of(appeal, "appeal_events") if one.kind == EventKind.ORDER]
    if party.role == PartyRole.APPELLANT and orders:
        found = {ORDER_TOLD: orders[-1].happened_on} | found
    return {name: day for name, day in found.items() if appeal.ruled_on is None or getattr(party, name)}
