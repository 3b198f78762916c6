"""Declares activity registration (業務登録) as a feature that can be switched off."""

from nerima_core.organization.features import Module, register
from nerima_core.web.menu import routes_of
from registry.activities.models import ActivityVersion
from registry.filing.states import HANDED_ON

_RELATED = {"view_impact", "print_impact"}  # files and departments have these pages too
_NAMES = {
    "view_activityversion",
    "activity",
    "activities",
    "register_changes",
    "register=activity",
    "ward.number_format",
    "publicpolicy.activity_fields",
}

register(
    Module(
        "activities", "業務登録", 10, routes_of("activity_list") - _RELATED | _NAMES,
        words="業務登録 業務の移管 帳票",
        open_cases=lambda: [ActivityVersion.objects.filter(status__in=HANDED_ON)],
    )
)  # fmt: skip
