"""A party's 代理人 receives the letters of the appeal, and is named beside the party (行政不服審査法第12条)."""

from collections.abc import Mapping
from dataclasses import dataclass

from disclosures.models import AppealParty


@dataclass(frozen=True)
class Agent:
    """The fields of a party have the same names."""

    agent_name: str = ""
    agent_postcode: str = ""
    agent_address: str = ""


def addressee(party: AppealParty, person: Mapping[str, str]) -> dict[str, str]:
    """Return the facts of the address. It names the party too, because not every letter's text does."""
    name = person["name"] if party.is_requester else (party.third_party or party).opened("name")
    return {
        "name": f"{name}　代理人　{party.opened('agent_name')}",
        "postcode": party.opened("agent_postcode"),
        "address": party.opened("agent_address"),
    }


def with_agent(named: str, party: AppealParty) -> str:
    """Return a party's name and address, followed by a line for their 代理人."""
    if not party.agent_name:
        return named
    return f"{named}\n代理人　{party.opened('agent_name')}（{party.opened('agent_address')}）"
