"""Letterhead (文書の頭書き) of every outgoing paper: 文書番号, date, addressee, issuer, seal and contact.

A letterhead is plain texts, so that an issued paper can store it. `printing/_letterhead.html` prints it above the
title and `printing/_letter_contact.html` prints the contact at the end.
"""

from datetime import date
from typing import TypedDict

from nerima_core.common import municipality
from nerima_core.common.wareki import format_date

SEAL, NO_SEAL = "公印", "公印省略"
SEALS = [(SEAL, "公印を押す"), (NO_SEAL, "公印省略")]
REQUIRED = {"number": "文書番号", "day": "日付", "to_name": "宛名", "issuer": "発信者", "contact": "問合せ先"}


class Letterhead(TypedDict):
    """Each part as it prints; empty where it is not known yet."""

    number: str
    day: str
    to_postcode: str
    to_address: str
    to_name: str
    issuer: str
    seal: str
    contact: str


def letterhead(
    *,
    number: str,
    day: date | None,
    to_name: str,
    issuer: str,
    seal: str = SEAL,
    office: str = "",
) -> Letterhead:
    """`to_name` includes its honorific; `issuer` is `organization.municipality.signature(department, day)`."""
    return Letterhead(
        number=number,
        day=format_date(day) if day else "",
        to_postcode="",
        to_address="",
        to_name=to_name,
        issuer=issuer,
        seal=seal,
        contact=contact(office),
    )


def contact(office: str = "") -> str:
    """問合せ先: `office` (by default the privacy office), then the municipality's address and telephone."""
    ours = municipality.current()
    telephone = f"電話　{ours.telephone}" if ours.telephone else ""
    return "\n".join(filter(None, [f"{ours.name}　{office or ours.office}".strip(), ours.address, telephone]))


def unset_contact() -> str:
    """「所在地と電話番号」: what the municipality's settings lack for a 問合せ先."""
    ours = municipality.current()
    return "と".join(label for label, text in (("所在地", ours.address), ("電話番号", ours.telephone)) if not text)
