"""A query filter for the records that may have outdated copied values, so that other records skip the comparison."""

from django.db.models import Exists, OuterRef, Q, Subquery

from nerima_core.organization.models import Department, Succession
from registry.activities.models import ActivityVersion
from registry.records.models import Partner
from registry.records.register.current_names import activity_link_fields
from registry.records.sheets.kinds import OUT_OF_PURPOSE, RecordKind


def may_be_outdated(kind: RecordKind) -> Q:
    """Return a filter for the records whose copied values may be outdated, because their origin has changed.

    They are copied from an activity, department, partner or earlier version. The filter must match every record in
    which `facts.outdated` finds something.
    """
    found, history = Q(), kind.model.history
    for copy, original in (("pk", "replaces"), ("replaces", "replaces__replaces")):
        created = history.filter(id=OuterRef(OuterRef(copy)), history_type="+").values("history_id")[:1]
        before = history.filter(id=OuterRef(original), history_id__lt=Subquery(created)).order_by("-history_id")
        # every edit of a text increments `lock`
        found |= Q((f"{original}__lock__gt", Subquery(before.values("lock")[:1])))
    for activity, unit in zip(
        activity_link_fields(kind), ("proposal__department", "providing_department"), strict=False
    ):
        versions = ActivityVersion.history.filter(activity_id=OuterRef(activity), valid_from__isnull=False)
        found |= Q(Exists(versions.exclude(name=OuterRef(f"{activity}_name"), department_id=OuterRef(unit))))
        edited = Department.history.filter(history_type="~")
        found |= Q(Exists(edited.filter(Q(id=OuterRef(unit)) | Q(id=OuterRef(f"{unit}__parent")))))
        found |= Q(Exists(Succession.history.filter(after_id=OuterRef(unit))))
    if kind is not OUT_OF_PURPOSE:
        changed = Partner.history.filter(Q(history_type="~") | Q(successor_id__isnull=False) | ~Q(former_names=[]))
        found |= Q(Exists(changed.filter(Q(id=OuterRef("partner")) | Q(successor_id=OuterRef("partner")))))
        found |= Q(Exists(changed), partner=None)
    return found
