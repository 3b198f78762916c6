"""同じ人の請求: persons are counted apart from requests, so that one who asks twice must be known for one."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from django.db import transaction

from disclosures.cases.services.receiving import Received, receive_request
from disclosures.letters.naming import key_of
from disclosures.models import DisclosureRequest, RequesterIdentity
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError


class PerhapsSame(DomainError):
    """同じ人かもしれない請求: name and address are those of an earlier request of the year."""

    def __init__(self, earlier: DisclosureRequest) -> None:
        received = format_date(earlier.received_on)
        super().__init__(
            f"氏名と住所が、{earlier.number}（{received}受付）と同じです。同一人の請求かどうかを選択してください。"
        )


@transaction.atomic
def receive_asking(received: Received, *, is_same: bool | None, **given: Any) -> DisclosureRequest:
    """請求の受付 by a person: `is_same` None lets them say whether it is the same one who asked before.

    Raises PerhapsSame, and as `receive_request`.
    """
    if received.same_as is None and is_same is not False:
        earlier = same_person(received.person, received.values["received_on"])
        if earlier is not None and is_same is None:
            raise PerhapsSame(earlier)
        received = replace(received, same_as=earlier)
    return receive_request(received, **given)


def same_person(person: Mapping[str, str], day: date) -> DisclosureRequest | None:
    """The last request of the fiscal year of `day` whose person has this name and address.

    The encrypted ones are read one by one, in memory: an index over names would outlast their erasure.
    """
    wanted = _known_by(person.get("name", ""), person.get("address", ""))
    rows = RequesterIdentity.objects.filter(case__fiscal_year=fiscal_year.of(day), case__erased_on=None)
    for identity in rows.select_related("case__key").order_by("-case__serial").iterator(500):
        if _known_by(identity.opened("name"), identity.opened("address")) == wanted:
            return identity.case
    return None


def _known_by(name: str, address: str) -> tuple[str, str]:
    return key_of(name), key_of(address)
