"""Services for an appeal's parties: participants (参加人), agents, and their required notices (法第105条第2項,
第107条第1項).
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.agents import Agent
from disclosures.appeals.notices import required_notices
from disclosures.appeals.rules import NOTICES, objectors, parties_of
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.models import Appeal, AppealParty, PartyRole, ThirdParty
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@dataclass(frozen=True)
class Person:
    """A person in an appeal: a third party who was heard, someone identified by name, or with neither the requester."""

    third_party: ThirdParty | None = None
    name: str = ""
    address: str = ""
    postcode: str = ""  # only for the requester

    @property
    def is_requester(self) -> bool:
        """Whether this is the person who made the request."""
        return self.third_party is None and not self.name.strip()

    def matches(self, party: AppealParty) -> bool:
        return party.third_party == self.third_party and party.opened("name") == self.name.strip()


def add_party(appeal: Appeal, role: PartyRole, person: Person, actor: Actor, action: str) -> AppealParty:
    """Return the person's AppealParty row, creating one with `role` if there is none. The request must be locked."""
    if there := next(filter(person.matches, parties_of(appeal)), None):
        return there
    values = {"appeal": appeal, "role": role, "third_party": person.third_party}
    texts = {"name": person.name, "address": person.address}
    party: AppealParty = write(AppealParty(case=appeal.case), actor, action, values, texts)
    return party


def sync_parties(appeal: Appeal, actor: Actor, action: str) -> None:
    """Ensure that the appeal has a party row for the requester and for each objecting third party (法第105条第2項).

    Removes an objector who has stopped objecting and has not been notified of the consultation.
    """
    add_party(appeal, PartyRole.REQUESTER if appeal.is_by_third_party else PartyRole.APPELLANT, Person(), actor, action)
    objecting = objectors(appeal)
    for third_party in objecting:
        add_party(appeal, PartyRole.OBJECTOR, Person(third_party), actor, action)
    for party in appeal.parties.standing().filter(role=PartyRole.OBJECTOR, consultation_told_on=None):
        if party.third_party not in objecting:
            party.is_removed = True
            party.save_as(actor, action=action)


@transaction.atomic
def join_appeal(
    appeal: Appeal, *, person: Person, joined_on: date, opposes: bool, on: date, actor: Actor
) -> AppealParty:
    """Add the person to the appeal as a participant (参加人). Raises WrongDay or ValidationError.

    `opposes` means that they have stated their opposition to the disclosure.
    """
    appeal = locked_row(appeal, actor, "join_appeal")
    if appeal.ruled_on is not None:
        raise ValidationError("裁決済みの審査請求には、参加人を追加できません。")
    require_day(appeal.case, "参加した日", joined_on, on)
    if joined_on < appeal.filed_on:
        raise ValidationError({"joined_on": "参加した日が、審査請求のあった日より前です。"})
    if opposes and person.is_requester:
        raise ValidationError({"opposes": "開示に反対できるのは、請求者以外の参加人だけです。"})
    sync_parties(appeal, actor, "join_appeal")
    party = add_party(appeal, PartyRole.PARTICIPANT, person, actor, "join_appeal")
    if party.role == PartyRole.APPELLANT:
        raise ValidationError({"who": "審査請求人は、参加人になれません。"})
    has_objected = person.third_party is not None and bool(person.third_party.opposes)
    values = {"role": PartyRole.PARTICIPANT, "joined_on": joined_on, "opposes": opposes or has_objected}
    write(party, actor, "join_appeal", values, {})
    return party


@transaction.atomic
def remove_participant(party: AppealParty, *, reason: str, actor: Actor) -> AppealParty:
    """Remove a participant (参加人) from the appeal. Raises DomainError.

    The requester or an objector stays a party in that role, since they must still be notified of a consultation (諮問).
    """
    party = locked_row(party, actor, "remove_participant")
    appeal = party.appeal
    appeal.case = party.case
    if party.role != PartyRole.PARTICIPANT or appeal.ruled_on is not None:
        raise DomainError("取り消せるのは、裁決の前の参加人だけです。")
    if party.is_requester or party.third_party in objectors(appeal):
        party.role = PartyRole.REQUESTER if party.is_requester else PartyRole.OBJECTOR
        party.joined_on, party.opposes = None, False
    else:
        party.is_removed = True
    return party.save_as(actor, action="remove_participant", reason=reason)


@transaction.atomic
def edit_address(row: ThirdParty | AppealParty, *, address: str, actor: Actor) -> None:
    """Correct the address of a third party or of a party to an appeal. Raises DomainError or ValidationError.

    For a party who was heard as a third party, the address is stored on the ThirdParty row.
    """
    action = "edit_party_address" if isinstance(row, AppealParty) else "edit_third_party_address"
    row = locked_row(row, actor, action)
    if isinstance(row, AppealParty):
        if row.is_requester:
            raise DomainError("請求者の住所は、請求のページの「請求者を表示」から編集してください。")
        row = row.third_party or row
    write(row, actor, action, {}, {"address": address})


@transaction.atomic
def edit_party_agent(party: AppealParty, *, agent: Agent, actor: Actor) -> AppealParty:
    """Set or replace the party's agent (代理人). An empty `agent` ends the representation. Raises ValidationError."""
    party = locked_row(party, actor, "edit_party_agent")
    store_agent(party, agent, actor, "edit_party_agent")
    return party


def store_agent(party: AppealParty, agent: Agent, actor: Actor, action: str) -> None:
    """Validate and save the party's agent (代理人). The request must be locked. Raises ValidationError."""
    if agent.agent_name.strip() and not agent.agent_address.strip():
        raise ValidationError({"agent_address": "書類の送付先になるため、代理人の住所または事務所を入力してください。"})
    if not agent.agent_name.strip() and (agent.agent_address.strip() or agent.agent_postcode.strip()):
        raise ValidationError({"agent_name": "代理人の氏名を入力するか、代理人の欄をすべて空欄にしてください。"})
    write(party, actor, action, {}, asdict(agent))


@transaction.atomic
def notify_party(party: AppealParty, *, days: Mapping[str, date], on: date, actor: Actor) -> AppealParty:
    """Record the days on which notices were sent to the party. Raises WrongDay or ValidationError.

    `days` is keyed by the field names in NOTICES.
    """
    party = locked_row(party, actor, "notify_party")
    require_party_days(party, days, on)
    write(party, actor, "notify_party", days, {})
    return party


def require_party_days(party: AppealParty, days: Mapping[str, date], on: date) -> None:
    """Raise WrongDay or ValidationError unless `days` gives valid sending dates for notices that the party must get."""
    due = {} if party.appeal.is_removed else required_notices(party)
    if not days:
        raise ValidationError("通知した日を入力してください。" if due else "この関係人に必要な通知はありません。")
    for name, day in days.items():
        if name not in due:
            raise ValidationError(f"この関係人への「{NOTICES[name]}」はありません。")
        require_day(party.case, "通知した日", day, on)
        if day < due[name]:
            raise ValidationError(f"「{NOTICES[name]}」の日は、{format_date(due[name])}以後の日にしてください。")
