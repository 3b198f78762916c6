"""入力の保管: a form that was sent after the session had ended, until its writer has signed in again.

It waits in the new session, encrypted, and is given back to nobody but the person who worked in that browser last.
"""

import json
from dataclasses import dataclass

from django.http import HttpRequest

from nerima_core.common.submitted_input import is_secret
from nerima_core.history import casekeys
from nerima_core.signin import visits

KEY = "kept_form"


@dataclass(frozen=True)
class KeptForm:
    """What was typed, and where it was to go."""

    person: int
    address: str
    fields: list[tuple[str, str]]
    had_files: bool


def sent_fields(request: HttpRequest) -> list[tuple[str, str]]:
    """The fields of a form, to be sent once more; none of one with a password or another `secret_` field."""
    if request.method != "POST" or any(map(is_secret, request.POST)):
        return []
    return [(name, value) for name, values in request.POST.lists() for value in values]


def keep(request: HttpRequest) -> bool:
    """Keep the form that `request` sends; False when it is nobody's or holds a password. CSRF was checked before."""
    person, sent = visits.last_person(request), sent_fields(request)
    if person is None or not sent:
        return False
    fields = [(name, value) for name, value in sent if name != "csrfmiddlewaretoken"]
    form = [person, request.get_full_path(), fields, bool(request.FILES)]
    request.session[KEY] = casekeys.encrypt(json.dumps(form, ensure_ascii=False))
    return True


def kept(request: HttpRequest) -> KeptForm | None:
    """The form that waits for the person who is signed in; one that waits for somebody else is thrown away."""
    if KEY not in request.session:
        return None
    person, address, fields, had_files = json.loads(casekeys.decrypt(request.session[KEY]))
    if person != request.user.pk:
        discard(request)
        return None
    return KeptForm(person, address, [(name, value) for name, value in fields], had_files)


def discard(request: HttpRequest) -> None:
    """Forget the form."""
    request.session.pop(KEY, None)
