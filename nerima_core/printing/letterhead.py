"""The letterhead (文書の頭書き) of outgoing documents: document number, date, addressee, issuer, seal and contact.

A letterhead consists of plain strings, so that an issued document can store it. `printing/_letterhead.html` prints it
above the title, and `printing/_letter_contact.html` prints the contact at the end.
"""

from datetime import date
from typing import TypedDict

from nerima_core.common import municipality
from nerima_core.common.wareki import format_date

SEAL, NO_SEAL = "公印", "公印省略"
SEALS = [(SEAL, "公印を押す"), (NO_SEAL, "公印省略")]
REQUIRED = {"number": "文書番号", "day": "日付", "to_name": "宛名", "issuer": "発信者", "contact": "問合せ先"}


class Letterhead(TypedDict):
    """The texts of a document's letterhead as they are printed. A text that is not known yet is empty."""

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
    """Build a letterhead with the municipality's contact details and an empty postal address.

    `to_name` includes the honorific. `issuer` is the sender line, as from `organization.municipality.signature`.
    """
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
    """Return a letter's contact block (問合せ先): the office's name, the municipality's address and its telephone.

    `office` defaults to the privacy office.
    """
    ours = municipality.current()
    telephone = f"電話　{ours.telephone}" if ours.telephone else ""
    return "\n".join(filter(None, [f"{ours.name}　{office or ours.office}".strip(), ours.address, telephone]))


def missing_contact_details() -> str:
    """Return the labels of the contact details missing from the municipality's settings, such as
    「所在地と電話番号」.
    """
    ours = municipality.current()
    return "と".join(label for label, text in (("所在地", ours.address), ("電話番号", ours.telephone)) if not text)
