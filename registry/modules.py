"""The module 業務登録."""

from organization.modules import Module, register
from registry.models import ActivityStatus, ActivityVersion
from web.menu import routes_of

register(
    Module(
        "activities", "業務登録", 10, {*routes_of("activity_list"), "view_activityversion", "activity", "activities"},
        open_cases=lambda: [ActivityVersion.objects.filter(status=ActivityStatus.SUBMITTED)],
    )
)  # fmt: skip
