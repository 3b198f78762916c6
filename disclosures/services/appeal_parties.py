"""The released path of `disclosures.appeals.services.parties`."""

from disclosures.appeals.services.parties import (
    NotAParticipant,
    Person,
    add_party,
    join_appeal,
    list_parties,
    notify_party,
    remove_participant,
)

__all__ = [
    "NotAParticipant",
    "Person",
    "add_party",
    "join_appeal",
    "list_parties",
    "notify_party",
    "remove_participant",
]
