"""ログインの設定の行: sessions and sign-ins as the page shows them."""

from dataclasses import dataclass
from datetime import UTC, datetime

from axes.models import AccessFailureLog, AccessLog
from django.conf import settings
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.organization.models import DirectoryState, SignInMethod, User
from nerima_core.signin import visits
from nerima_core.signin.models import Session
from nerima_core.signin.sessions import row_key

SHOWN = 10
# What programs call themselves, the more special ones first: Edge also says Chrome, Chrome also Safari.
_BROWSERS = {"Edg": "Microsoft Edge", "Firefox": "Firefox", "Chrome": "Chrome", "Safari": "Safari"}
_SYSTEMS = {
    "Windows": "Windows",
    "Android": "Android",
    "iPhone": "iPhone",
    "iPad": "iPad",
    "Mac OS": "Mac",
    "Linux": "Linux",
}


@dataclass(frozen=True)
class Line:
    """A session or an attempt to sign in."""

    at: datetime
    address: str
    program: str
    is_here: bool = False
    failed: bool = False


def places(request: HttpRequest) -> list[Line]:
    """Where the person is signed in now, the newest first."""
    found = []
    for session in Session.objects.filter(user=request.user, expire_date__gt=timezone.now()):
        if begun := session.get_decoded().get(visits.BEGUN):
            at, address, agent = begun
            here = session.pk == row_key(request.session.session_key)
            found.append(Line(datetime.fromtimestamp(at, UTC), address, program_name(agent), is_here=here))
    return sorted(found, key=lambda line: line.at, reverse=True)


def sign_ins(user: User) -> list[Line]:
    """The last sign-ins under the person's name, failed ones too, the newest first."""
    found = [
        Line(row.attempt_time, row.ip_address or "", program_name(row.user_agent), failed=failed)
        for table, failed in ((AccessLog, False), (AccessFailureLog, True))
        for row in table.objects.filter(username=user.username).order_by("-attempt_time")[:SHOWN]
    ]
    return sorted(found, key=lambda line: line.at, reverse=True)[:SHOWN]


def program_name(agent: str) -> str:
    """「Microsoft Edge（Windows）」 out of what a browser says of itself; 「不明」 when that is nothing known."""
    browser = next((name for sign, name in _BROWSERS.items() if sign in agent), "不明")
    system = next((name for sign, name in _SYSTEMS.items() if sign in agent), "")
    return f"{browser}（{system}）" if system else browser


def directory_note(user: User) -> str:
    """Say that the LDAP directory lacks the account or has disabled it, or else nothing."""
    if not settings.LDAP_SERVER or user.directory_state == DirectoryState.PRESENT:
        return ""
    return user.get_directory_state_display()


def way_in(user: User) -> str:
    """Say how the user signs in, where a directory has a part in it."""
    if user.sign_in_method == SignInMethod.PASSWORD:
        return ""
    method = f"ログインの方法は、「{user.get_sign_in_method_display()}」です。"
    if user.is_shut_out:
        return f"{method}前回の照合の結果は「{user.get_directory_state_display()}」で、その間はログインできません。"
    if user.uses_local_password and not user.has_usable_password():
        return f"{method}パスワードが未設定のため、設定してください。"
    return method
