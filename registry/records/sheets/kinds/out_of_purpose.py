"""目的外利用: one kind of record (第3号様式, domain §1.5)."""

from collections.abc import Iterator
from dataclasses import replace

from django.db.models import Q
from django.utils import timezone

from nerima_core.common.text import name_key
from registry.activities.models import Activity, ActivityVersion
from registry.records.models import ActGround, CriterionScope, OutOfPurposeUse, OutOfPurposeUseVersion
from registry.records.models.grounds import MEDICAL_USE, AssemblyGround, NumberGround
from registry.records.sheets import fields
from registry.records.sheets.fields import Owner, SheetField
from registry.records.sheets.kinds.base import (
    NAMES,
    RecordKind,
    applied_outside,
    find_activity,
    from_applied_day,
    missing_period_or_grounds,
    own_activity,
)
from registry.records.sheets.regimes import derive_criterion, provisional_route
from registry.records.states import Status


def _derive(record: OutOfPurposeUseVersion) -> None:
    record.activity = own_activity(record)
    provider = record.providing_activity
    # A migrated record may be tied to a business that has no number to find it by.
    if record.providing_number.strip() or (provider is not None and provider.number is not None):
        record.providing_activity = find_activity(record.providing_number)
    elif provider is not None and record.status == Status.DRAFT:
        _follow_typed_provider(record, provider)
    is_unlinked = record.providing_activity is None and not record.providing_number.strip()
    if is_unlinked and record.status == Status.DRAFT and not record.is_end:
        _link_namesake(record)
    record.route = provisional_route(record)
    derive_criterion(record, CriterionScope.USE)


def _follow_typed_provider(record: OutOfPurposeUseVersion, provider: Activity) -> None:
    """An activity without a number cannot be unlinked by clearing one, so the typed name and department decide."""
    known = list(provider.versions.values_list("name", "department"))
    if record.providing_activity_name in {name for name, _ in known}:
        return
    if not _link_namesake(record) and record.providing_department_id not in {department for _, department in known}:
        record.providing_activity = None


def _link_namesake(record: OutOfPurposeUseVersion) -> bool:
    """Link the providing department's only activity of the typed name, and return whether there is one."""
    name = name_key(record.providing_activity_name)
    if not name or record.providing_department_id is None:
        return False
    in_force = ActivityVersion.objects.as_of(timezone.localdate()).filter(department=record.providing_department_id)
    named = [version for version in in_force.select_related("activity") if name_key(version.name) == name]
    if len(named) != 1:
        return False
    record.providing_activity = named[0].activity
    record.providing_number = named[0].activity.number or ""
    return True


def _contradictions(use: OutOfPurposeUseVersion) -> Iterator[str]:
    yield from applied_outside(use, "目的外利用")
    yield from _of_the_provider(use)
    if _is_itself(use):
        yield "目的外利用する業務と、目的外利用させる業務が同じです。同じ業務の中での利用は、目的外利用ではありません。"


def _of_the_provider(use: OutOfPurposeUseVersion) -> Iterator[str]:
    """The department asked to confirm is the one whose business provides; one's own only where the register says so."""
    owners = []
    if use.providing_activity_id is not None:
        versions = ActivityVersion.objects.filter(activity=use.providing_activity_id, valid_from__isnull=False)
        newest_first = list(versions.order_by("-valid_from").values_list("department", "valid_to"))
        # Until the day of a transfer or a reorganisation, the department of today answers too.
        today = timezone.localdate()
        owners = [pk for at, (pk, end) in enumerate(newest_first) if at == 0 or (end or today) > today]
    if owners and use.providing_department_id not in owners:
        yield "提供する課が、目的外利用させる業務の所管課と異なります。"
    elif not owners and use.providing_department_id == use.proposal.department_id:
        yield "提供する課に自課を選択できるのは、目的外利用させる業務が自課の登録業務の場合に限られます。"


def _is_itself(use: OutOfPurposeUseVersion) -> bool:
    if use.activity_id is not None and use.activity_id == use.providing_activity_id:
        return True
    same_words = use.activity_name.strip() == use.providing_activity_name.strip()
    return same_words and use.department_name.strip() == use.providing_department_name.strip()


def _same_pair(use: OutOfPurposeUseVersion) -> Q | None:
    if use.activity_id is None or use.providing_activity_id is None:
        return None
    return Q(activity=use.activity_id, providing_activity=use.providing_activity_id)


_FIELDS = (
    fields.ACTIVITY_LINK,
    SheetField("activity_number", Owner.ACTIVITY, cell="using_number", question="business"),
    SheetField(
        "department_name", Owner.PLAN, cell="using_department", question="business", is_folded=True, column="department"
    ),
    SheetField("activity_name", Owner.ACTIVITY, cell="using_activity_name", question="business", column="business"),
    SheetField("purpose", Owner.PLAN, cell="purpose", question="use_purpose"),
    SheetField("providing_activity", Owner.COUNTERPART, cell="", question="", column="providing_business"),
    SheetField("providing_number", Owner.COUNTERPART, cell="providing_number", question="provider", is_folded=True),
    SheetField("providing_department", Owner.COUNTERPART, cell="providing_department", question="provider"),
    SheetField(
        "providing_department_name",
        Owner.COUNTERPART,
        cell="providing_department",
        question="provider",
        is_folded=True,
        column="providing_department",
    ),
    SheetField(
        "providing_activity_name",
        Owner.COUNTERPART,
        cell="providing_activity_name",
        question="provider",
        column="providing_business",
    ),
    *fields.period_fields("use_period"),
    *fields.kind_fields("use_kinds"),
    SheetField("sensitive_data", Owner.COUNTERPART, cell="", question="use_categories"),
    SheetField("number_data", Owner.COUNTERPART, cell="number_data", question="use_categories"),
    *fields.ground_fields("use_grounds"),
    *fields.use_form_fields("use_forms"),
    fields.APPLIED_ON,
    fields.GROUND_DOCUMENTS,
    replace(fields.DISTINCTION, owner=Owner.COUNTERPART),  # a use has no company
    fields.RESPONSIBLE,
)

OUT_OF_PURPOSE = RecordKind(
    code="out-of-purpose",
    label="目的外利用記録票",
    short="目的外利用",
    sheet_code="out-of-purpose-record",
    model=OutOfPurposeUseVersion,
    identity="use",
    identity_model=OutOfPurposeUse,
    list_page="out_of_purpose_list",
    fields=_FIELDS,
    slips=NAMES | {"providing_number", "providing_department_name", "providing_activity_name"},
    labels={
        "activity_number": "目的外利用する業務登録番号",
        "department_name": "目的外利用する所管課名",
        "activity_name": "目的外利用する業務の名称",
        "purpose": "目的外利用する業務の目的",
        "kinds": "目的外利用する保有個人情報の記録の種別",
        "grounds": "目的外利用の根拠",
        "use_forms": "目的外利用の形態",
    },
    counterpart=("providing_department", "providing_number", "providing_activity_name"),
    required=(
        "department_name",
        "activity_name",
        "purpose",
        "providing_department",
        "providing_department_name",
        "providing_activity_name",
        "kinds",
        "grounds",
        "responsible",
    ),
    derive=_derive,
    period=from_applied_day,
    same_pair=_same_pair,
    also_missing=missing_period_or_grounds,
    contradictions=_contradictions,
    not_copied=("applied_on",),
    related=("activity", "replaces", "providing_department__parent", "providing_activity"),
    long_texts=(
        "kinds", "grounds", "use_forms", "confirmation_note", "applied_on", "council_date", "ground_reason",
        "ground_documents",
    ),
    act_grounds=(ActGround.LAW, ActGround.CONSENT, ActGround.INTERNAL, ActGround.SPECIAL),
    other_grounds=(ActGround.PUBLIC_BODY, *MEDICAL_USE, NumberGround.USE, AssemblyGround.RULE),
    criterion_scope=CriterionScope.USE,
)  # fmt: skip
