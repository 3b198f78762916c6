"""Addresses an appeal's letters to a party's agent (代理人), who is named beside the party (行政不服審査法第12条)."""

from collections.abc import Mapping
from dataclasses import dataclass

from disclosures.models import AppealParty


@dataclass(frozen=True)
class Agent:
    """The name and address of an appeal party's agent (代理人). The fields are named as on AppealParty."""

    agent_name: str = ""
    agent_postcode: str = ""
    agent_address: str = ""


def addressee(party: AppealParty, person: Mapping[str, str]) -> dict[str, str]:
    """Return the name, postcode and address for a letter to the party's agent.

    The name includes the party's own, because not every letter's body mentions the party.
    """
    name = person["name"] if party.is_requester else (party.third_party or party).opened("name")
    return {
        "name": f"{name}　代理人　{party.opened('agent_name')}",
        "postcode": party.opened("agent_postcode"),
        "address": party.opened("agent_address"),
    }


def with_agent(named: str, party: AppealParty) -> str:
    """Return `named`, a party's name and address, followed by a line for the agent (代理人) if there is one."""
    if not party.agent_name:
        return named
    return f"{named}\n代理人　{party.opened('agent_name')}（{party.opened('agent_address')}）"
