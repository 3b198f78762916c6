"""Registers the master data page for the file policy: the service counters, and whether small files are published."""

from django.utils import timezone

from nerima_core.administration.master_data.registry import Group, Master, Occasion, register
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.columns import Column
from registry.activities.entry_updates import queries
from registry.file_register.defaults import COUNTERS, present_counters
from registry.file_register.models import FilePolicy
from registry.file_register.policy_forms import FilePolicyForm


def _update_url(user: User) -> str:
    """Return the URL of the pending bulk update of files that name a former service counter for requests.

    Returns "" if there is none or the user may not run it. This takes a user who has changed a counter straight to
    those files.
    """
    causes = queries.waiting(timezone.localdate()) if rules.may(user, "update_entries") else {}
    return next((cause.url for cause in causes if cause.code == "counter"), "")


register(
    Master(
        "file-policies",
        FilePolicy,
        Group.REGISTERS,
        "単票に記載する請求の窓口と、1,000人未満のファイルの公表の有無です。",
        [Column("方針", str), Column("請求の窓口", "request_office"), "publishes_small"],
        after_save=_update_url,
        form=FilePolicyForm,
        series=(),
        fallbacks=present_counters,
        may_stay_undecided=True,
        occasions=[
            Occasion(
                "counter",
                "請求の窓口が移転した",
                10,
                COUNTERS,
                see_also={
                    "execution-policy": "決定通知書に記載する開示の場所",
                    "municipality": "通知書に記載する所在地",
                },
            ),
            Occasion("small-files", "1,000人未満のファイルの公表の有無を決めた", 90, ["publishes_small", "basis"]),
        ],
    ),
)
