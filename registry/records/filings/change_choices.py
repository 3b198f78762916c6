"""Lists the records (記録票) for the home page's "change a registration" (登録した内容を変更する)."""

from datetime import date, timedelta

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from nerima_core.organization import features, rules
from nerima_core.organization.models import User
from registry.activity_filing.change_choices import ChoiceGroup
from registry.records.models import RecordVersion
from registry.records.models.record_versions import under_way
from registry.records.register.services.endings import run_out
from registry.records.sheets.kinds import KINDS, RecordKind

_LISTED_AFTER_END = timedelta(days=366)


def record_choices(user: User) -> list[ChoiceGroup]:
    """Return the records (記録票) that `user` may change, as (kind's label, [(URL, name), …]) for each enabled kind.

    Records that were ended or have a change under way are left out. One that ran out within the last year is listed
    for its extension.
    """
    if not rules.may(user, "revise_record"):
        return []
    return [(kind.label, _choices(kind, user)) for kind in KINDS.values() if features.is_on(kind.list_page)]


def _choices(kind: RecordKind, user: User) -> list[tuple[str, str]]:
    changing = kind.model.objects.filter(under_way()).exclude(**{kind.identity: None}).values(kind.identity)
    rows = kind.model.objects.filter(valid_from__isnull=False, is_superseded=False, ends_on=None)
    rows = rules.permitted(rows.exclude(**{f"{kind.identity}__in": changing}), user, "revise_record")
    today = timezone.localdate()
    lapsed = run_out(kind, today - _LISTED_AFTER_END, today).values("pk")
    rows = rows.filter(~Q(valid_to__lte=today) | Q(pk__in=lapsed)).defer(*kind.long_texts)
    earliest = {record.serializable_value(kind.identity): record for record in rows.order_by("-valid_from")}
    return sorted((_choice(record, kind, today) for record in earliest.values()), key=lambda choice: choice[1])


def _choice(record: RecordVersion, kind: RecordKind, today: date) -> tuple[str, str]:
    url = reverse("revise_record", args=[kind, record.pk])
    name = _name_of(record, kind)
    has_run_out = (record.valid_to or date.max) <= today
    return (f"{url}?continuing=1", f"{name}　満了した期間の延長") if has_run_out else (url, name)


def _name_of(record: RecordVersion, kind: RecordKind) -> str:
    """Return the record's title followed by its other party, which distinguishes records of the same activity."""
    other = getattr(record, kind.counterpart[-1])
    return f"{record.shown_title}（{other}）" if other else record.shown_title
