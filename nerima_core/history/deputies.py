"""Reads from a history row's role text whether its actor acted as a deputy (代理)."""

import re

# `Assignment.title` writes a deputy's role like this, and `User.acting_as` joins several roles with "・".
_DEPUTY_ROLE = re.compile(r"(?:^|・)[^・]+?（(.+?)の代理）")


def deputy_note(role: str) -> str:
    """Return a note such as 「収納課長の代理」, or "" if the actor also had a role of their own for the action."""
    if not (names := _DEPUTY_ROLE.findall(role)) or _DEPUTY_ROLE.sub("", role):
        return ""
    return f"{'、'.join(dict.fromkeys(names))}の代理"


def with_deputy_note(name: str, role: str) -> str:
    """Return the actor's name, followed by `deputy_note` in parentheses if there is one."""
    return f"{name}（{note}）" if (note := deputy_note(role)) else name
