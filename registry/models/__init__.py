"""The tables of 業務登録, and of the steps that the three registers share."""

from registry.models.activities import (
    HANDED_ON,
    ONE_NOTICE,
    OTHER_NUMBER,
    UNDECIDED,
    Activity,
    ActivityScan,
    ActivityStatus,
    ActivityVersion,
    CollectingForm,
    Collection,
    FiledVersion,
    NoticeException,
    OfVersion,
    with_forms,
)
from registry.models.custom_fields import CustomField
from registry.models.dismissals import Dismissal
from registry.models.entry_updates import EntryUpdate, EntryUpdateStep
from registry.models.plan_changes import PlanChange
from registry.models.transfers import ActivityTransfer

__all__ = [
    "HANDED_ON",
    "ONE_NOTICE",
    "OTHER_NUMBER",
    "UNDECIDED",
    "Activity",
    "ActivityScan",
    "ActivityStatus",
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
