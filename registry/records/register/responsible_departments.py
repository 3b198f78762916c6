"""Query expressions for the department (課) responsible for a record on a given day.

The record itself prints the department's name at the time of filing.
"""

from datetime import date
from functools import lru_cache

from django.db.models import BigIntegerField, F, Func, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce

from nerima_core.common.wareki import format_date
from nerima_core.organization.department_names import full_name_of, successor_of
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.records.models import OutOfPurposeUseVersion, RecordVersion


@lru_cache(maxsize=8)  # every list of records needs it, and a query works on a copy
def holder_on(day: date) -> Func:
    """Return an expression for the pk of the department responsible for the record on `day`."""
    owner = Coalesce(OuterRef("transferred_to"), OuterRef("proposal__department"))
    return _department_of_activity("activity", owner, F("proposal__department"), day)


def provider_on(day: date) -> Func:
    """Return an expression for the pk of an out-of-purpose use's (目的外利用) providing department on `day`."""
    return _department_of_activity(
        "providing_activity", OuterRef("providing_department"), F("providing_department"), day
    )


def holder_name(day: date) -> Func:
    return full_name_of(holder_on(day), as_on_sheet=True)


def provider_name(day: date) -> Coalesce:
    return Coalesce(full_name_of(provider_on(day), as_on_sheet=True), "providing_department_name")


def with_holders(rows: QuerySet, day: date) -> QuerySet:
    """Annotate the records with `holder_name`, the name of their responsible department on `day`.

    Out-of-purpose uses (目的外利用) also get `provider_name`.
    """
    annotated: QuerySet = rows.annotate(holder_name=holder_name(day))
    if rows.model is OutOfPurposeUseVersion:
        annotated = annotated.annotate(provider_name=provider_name(day))
    return annotated


def transfer_mark(record: RecordVersion, day: date) -> str:
    """Return the note printed above a record (記録票) that names the departments to which it has been transferred.

    Return "" if no department has changed as of `day`.
    """
    sides = {"所管課": _new_holder(record, day), "提供する課": _new_provider(record, day)}
    moved = "、".join(f"{side}：{name}" for side, name in sides.items() if name)
    return f"移管後の{moved}（{format_date(day)}現在）" if moved else ""


def _new_holder(record: RecordVersion, day: date) -> str | None:
    if record.transferred_to_id is None:
        return None
    rows = type(record).objects.filter(pk=record.pk).alias(holder=holder_on(day))
    moved = rows.exclude(holder=successor_of("proposal__department", day))
    name: str | None = moved.values_list(holder_name(day), flat=True).first()
    return None if name == record.department_name else name


def _new_provider(record: RecordVersion, day: date) -> str | None:
    if not isinstance(record, OutOfPurposeUseVersion) or record.providing_department is None:
        return None
    if record.providing_department.sheet_name == record.providing_department_name:
        return None
    transfers = ActivityTransfer.objects.completed().filter(on__lte=day)
    rows = OutOfPurposeUseVersion.objects.filter(pk=record.pk, providing_activity__in=transfers.values("activity"))
    name: str | None = rows.values_list(provider_name(day), flat=True).first()
    return None if name == record.providing_department_name else name


def _department_of_activity(link: str, owner: Coalesce | OuterRef, filer: F, day: date) -> Func:
    """Return an expression for the department that on `day` runs the activity (業務) in a record's field `link`.

    If the department `owner` never ran that activity, the result is the fallback department `filer`, or its successor.
    For a future record, the activity's version is that of the record's first day.
    """
    versions = ActivityVersion.objects.filter(
        Q(valid_from__lte=day) | Q(valid_from__lte=OuterRef("valid_from")),
        activity=OuterRef(link),
        activity__versions__department=owner,
        activity__versions__valid_from__isnull=False,
    )
    running = Subquery(versions.order_by("-valid_from").values("department")[:1])
    return successor_of(Coalesce(running, filer, output_field=BigIntegerField()), day)
