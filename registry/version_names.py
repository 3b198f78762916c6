"""How a message tells the versions of one 業務 or file apart."""

from datetime import date
from typing import Protocol

from common.wareki import format_date


class Version(Protocol):
    name: str
    valid_from: date | None


def version_name(version: Version) -> str:
    """「「収納に関する業務」の令和8年4月1日からの版」."""
    when = f"{format_date(version.valid_from)}から" if version.valid_from else "手続中"
    return f"「{version.name}」の{when}の版"
