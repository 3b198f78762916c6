"""The models of activity registration (業務登録), and of the procedures that the three registers share."""

from registry.activities.models.activities import (
    ONE_NOTICE,
    OTHER_NUMBER,
    Activity,
    ActivityScan,
    ActivityVersion,
    CollectingForm,
    Collection,
    FiledVersion,
    NoticeException,
    OfVersion,
    with_forms,
)
from registry.activities.models.custom_fields import CustomField
from registry.activities.models.dismissals import Dismissal
from registry.activities.models.entry_updates import EntryUpdate, EntryUpdateStep
from registry.activities.models.plan_changes import PlanChange
from registry.activities.models.transfers import ActivityTransfer

__all__ = [
    "ONE_NOTICE",
    "OTHER_NUMBER",
    "Activity",
    "ActivityScan",
    "ActivityTransfer",
    "ActivityVersion",
    "CollectingForm",
    "Collection",
    "CustomField",
    "Dismissal",
    "EntryUpdate",
    "EntryUpdateStep",
    "FiledVersion",
    "NoticeException",
    "OfVersion",
    "PlanChange",
    "with_forms",
]
