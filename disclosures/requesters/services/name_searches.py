"""Find a person's requests by their exact name."""

from django.db import transaction

from disclosures.letters.naming import key_of
from disclosures.models import DisclosureRequest, NameSearch, RequesterIdentity
from disclosures.requesters.services.people import note_look
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.models import User

ACTION = "find_requests"
_NAMES = ("name", "kana", "principal_name")


def find_requests(*, name: str, actor: User) -> list[DisclosureRequest]:
    """Return the unerased requests whose requester or represented person has this full name, newest first.

    Spaces and character variants are ignored, and the requester's kana reading matches too. Names are decrypted one by
    one in memory, because an index would outlive their erasure. The search is logged, and so is an access to each
    request found.
    """
    rules.require_action(actor, ACTION)
    if not (wanted := key_of(name)):
        raise DomainError("氏名またはフリガナを、姓と名の両方とも入力してください。")
    people = RequesterIdentity.objects.filter(case__erased_on=None, case__key__erased_at=None)
    people = people.select_related("case__key").order_by("-case__fiscal_year", "-case__serial")
    found = [one.case for one in people.iterator(500) if any(key_of(one.opened(field)) == wanted for field in _NAMES)]
    with transaction.atomic():
        NameSearch(user=actor, found=len(found)).save_as(actor, action=ACTION)
        for case in found:
            note_look(case, purpose=rules.RULES[ACTION].label, actor=actor)
    return found
