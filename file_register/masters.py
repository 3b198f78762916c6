"""The master of the personal information files."""

from django.utils import timezone

from administration.master_data.registry import Group, Master, register
from file_register.models import FilePolicy
from organization import rules
from organization.models import User
from registry.copies import queries


def _update_url(user: User) -> str:
    """Whoever has moved a counter goes straight on to the files that name the old one."""
    causes = queries.waiting(timezone.localdate()) if rules.may(user, "update_entries") else {}
    return next((cause.url for cause in causes if cause.code == "counter"), "")


register(
    Master(
        "file-policies",
        FilePolicy,
        Group.REGISTERS,
        "単票に記載する請求の窓口と、1,000人未満のファイルの公表の有無です。",
        ["basis", "publishes_small"],
        after_save=_update_url,
    ),
)
