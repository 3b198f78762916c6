"""Username matching for directory sign-ins, which ignores case and the configured domains."""

import re
from collections import defaultdict
from collections.abc import Mapping
from string import ascii_lowercase, ascii_uppercase

from django.conf import settings
from django.http import HttpRequest

from nerima_core.organization.models import User

AMBIGUOUS = (
    "大文字と小文字だけが異なる利用者名が複数登録されているため、ログインできません。"
    "管理者に、利用者名の修正を依頼してください。"
)
# ASCII only: under Unicode's rules another person's name, with a Kelvin sign or a dotless i, would match too.
_LOWER = str.maketrans(ascii_uppercase, ascii_lowercase)
_PRINCIPAL_NAME = re.compile(r"(?P<user>[^@\\¥]+)@(?P<domain>.+)")
_DOWN_LEVEL_NAME = re.compile(r"(?P<domain>.+)[\\¥](?P<user>[^@\\¥]+)")  # Japanese Windows shows a backslash as ¥


def users_named(name: str) -> list[User]:
    """Return the active users whose username equals `name`, ignoring ASCII case.

    If there are several, the name is ambiguous and the caller must sign nobody in.
    """
    found = User.objects.filter(username__iexact=name, is_active=True)
    return [user for user in found if user.username.translate(_LOWER) == name.translate(_LOWER)]


def without_domain(name: str) -> str:
    """Return the user part of user@domain if the domain is in OIDC_DOMAINS, else "".

    The same user name in another domain belongs to somebody else.
    """
    user, _, domain = name.rpartition("@")
    named = {one.removeprefix("@").translate(_LOWER) for one in settings.OIDC_DOMAINS}
    return user if domain.translate(_LOWER) in named else ""


def without_ldap_domain(name: str) -> str:
    """Strip the LDAP directory's own domain from a Windows sign-in name, such as user@domain.

    Any other name is returned unchanged, and so is one that is itself a registered username.
    """
    parts = _PRINCIPAL_NAME.fullmatch(name) or _DOWN_LEVEL_NAME.fullmatch(name)
    if not (settings.LDAP_SERVER and parts and parts["domain"].translate(_LOWER) in _ldap_domains()):
        return name
    if User.objects.filter(username__iexact=name).exists():
        return name
    return parts["user"]


def _ldap_domains() -> set[str]:
    labels = re.findall(r"(?:^|,)\s*dc\s*=\s*([^,\s]+)", settings.LDAP_BASE_DN, re.IGNORECASE)
    # The first label is the NetBIOS name that Active Directory proposes for a new domain.
    domains = [".".join(labels), *labels[:1], *settings.LDAP_DOMAINS]
    return {domain.removeprefix("@").translate(_LOWER) for domain in domains}


def ambiguous_names() -> list[list[str]]:
    """Return the groups of active usernames that differ only in case."""
    groups = defaultdict(list)
    for name in User.objects.filter(is_active=True).values_list("username", flat=True):
        groups[name.translate(_LOWER)].append(name)
    return [sorted(names) for names in groups.values() if len(names) > 1]


def lockout_name(request: HttpRequest, credentials: Mapping[str, str] | None) -> str | None:
    """Return the name under which django-axes counts failed sign-ins (AXES_USERNAME_CALLABLE).

    With LDAP, all spellings of a name share one count, whether or not the user exists.
    """
    name = (credentials or request.POST).get("username")
    if not (name and settings.LDAP_SERVER):
        return name
    name = without_ldap_domain(name)
    return min((user.username for user in users_named(name)), default=name.translate(_LOWER))
