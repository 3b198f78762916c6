"""The service that refreshes (最新の内容の反映) the outdated copied values on a record that is not yet in force."""

from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from registry.records.models import RecordVersion
from registry.records.proposals.services.locks import locked_record
from registry.records.proposals.services.notifications import notify
from registry.records.register import facts
from registry.records.register.services.validity import put_into_force
from registry.records.states import Status

ACTION = "refresh_record"


@transaction.atomic
def refresh_record(record: RecordVersion, *, actor: Actor) -> RecordVersion:
    """Replace the outdated copied values on a record that is not yet in force with those valid on its first day.

    Text that a user wrote and the approval are kept. Raises DomainError, SamePairInForce.
    """
    record, today = locked_record(record, actor, ACTION), timezone.localdate()
    if record.valid_from is not None and record.valid_from <= today:
        raise DomainError("効力が生じた記録票には、反映できません。変更の案件または正誤で修正してください。")
    (values,) = facts.outdated([record], today)
    if not values:
        raise DomainError("反映する内容はありません。記録票は、最新の内容です。")
    labels = "、".join(one.label for one in facts.changes(record, values))
    proposal, name = record.proposal, record.activity_name
    facts.apply_new_values(record, values)
    if (title := facts.retitled(proposal.title, name, record.activity_name)) != proposal.title:
        proposal.store_as(actor, action=ACTION, title=title, lock=proposal.lock + 1)
    record.lock += 1
    if record.valid_from is None:
        record.store_as(actor, action=ACTION)
    else:
        put_into_force(record, actor=actor, action=ACTION)
    if record.status != Status.DRAFT:
        words = f"記録票「{record.shown_title}」の{labels}に、最新の内容が反映されました。"
        office = record.status != Status.AWAITING_HEAD
        notify([record.owner], words, record.get_absolute_url(), actor=actor, office=office)
    return record
