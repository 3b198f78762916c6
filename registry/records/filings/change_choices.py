"""Lists the records (記録票) for the home page's "change a registration" (登録した内容を変更する)."""

from django.urls import reverse

from nerima_core.organization import features, rules
from nerima_core.organization.models import User
from registry.activity_filing.change_choices import ChoiceGroup
from registry.activity_filing.facts import current_versions
from registry.records.models import RecordVersion
from registry.records.models.record_versions import under_way
from registry.records.sheets.kinds import KINDS, RecordKind


def record_choices(user: User) -> list[ChoiceGroup]:
    """Return the records (記録票) that `user` may change, as (kind's label, [(URL, name), …]) for each enabled kind.

    Records that have ended or have a change under way are left out.
    """
    if not rules.may(user, "revise_record"):
        return []
    return [(kind.label, _choices(kind, user)) for kind in KINDS.values() if features.is_on(kind.list_page)]


def _choices(kind: RecordKind, user: User) -> list[tuple[str, str]]:
    changing = kind.model.objects.filter(under_way()).exclude(**{kind.identity: None}).values(kind.identity)
    rows = kind.model.objects.filter(valid_from__isnull=False, is_superseded=False, ends_on=None)
    rows = rules.permitted(rows.exclude(**{f"{kind.identity}__in": changing}), user, "revise_record")
    records = current_versions(rows.defer(*kind.long_texts), f"{kind.identity}_id")
    choices = [(reverse("revise_record", args=[kind, record.pk]), _name_of(record, kind)) for record in records]
    return sorted(choices, key=lambda choice: choice[1])


def _name_of(record: RecordVersion, kind: RecordKind) -> str:
    """Return the record's title followed by its other party, which distinguishes records of the same activity."""
    other = getattr(record, kind.counterpart[-1])
    return f"{record.shown_title}（{other}）" if other else record.shown_title
