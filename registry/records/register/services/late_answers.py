"""Saves answers on an accepted record with no new version and no approval, and passes them on to related sheets."""

from copy import copy

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from registry.activities.custom_fields import values as custom_values
from registry.records.interview import late_answers
from registry.records.interview.late_answers import Answers
from registry.records.linked_contracts.sheets import nearest_paired_sheet
from registry.records.models import RecordVersion
from registry.records.proposals.services.locks import locked_record
from registry.records.register.services.errata import CARRY, carry_into_change, columns_of
from registry.records.sheets.kinds import sheet_name
from registry.records.states import UNDECIDED

ACTION = "confirm_data_categories"


@transaction.atomic
def confirm_data_categories(
    record: RecordVersion, *, lock: int, actor: Actor, **answers: str | list[str]
) -> RecordVersion:
    """Fill in or correct a record's unprinted answers, given by the names of `interview.late_answers`.

    Raises DomainError if nothing changes, ValidationError as `set_answers` does, and StaleEdit.
    """
    record = locked_record(record, actor, ACTION)
    record.check_lock(lock)
    before = _answers_of(record)
    if not (changed := {name: value for name, value in answers.items() if not _is_same(value, before[name])}):
        raise DomainError("変更された項目がありません。分かった項目を選択または入力してください。")
    save_answers(record, changed, WriteContext(actor, ACTION, ""))
    return record


def save_answers(record: RecordVersion, changed: Answers, write: WriteContext) -> None:
    """Save changed answers on a locked record, and on the sheets that have shared its former answers.

    Those are its later versions and, for a contract or a linkage, the other sheet of the same service. The caller
    checks the permission and increments `lock`.
    """
    before = _answers_of(record)
    _save_with_later_versions(record, changed, before, write)
    if paired := nearest_paired_sheet(record, timezone.localdate()):
        locked = type(paired).objects.select_for_update().get(pk=paired.pk)
        if taken := _answers_to_take(locked, changed, before):
            locked.lock += 1
            _save_with_later_versions(locked, taken, before, write)
            side_effects.report(f"同じサービスの{sheet_name(locked)}")


def _save_with_later_versions(record: RecordVersion, changed: Answers, before: Answers, write: WriteContext) -> None:
    columns = columns_of(record)
    late_answers.set_answers(record, changed)
    record.store_as(write.actor, action=write.action, reason=write.reason)
    is_later = Q(valid_from__gt=timezone.localdate()) | Q(valid_from=None, status__in=UNDECIDED, ends_on=None)
    later = type(record).objects.select_for_update().filter(is_later & Q(replaces=record)).first()
    if later is not None and later.valid_from is not None:
        if taken := _answers_to_take(later, _for_partner_of(later, record, changed), before):
            later.lock += 1
            _save_with_later_versions(later, taken, before, write)
            side_effects.report(f"{format_date(later.valid_from)}からの{sheet_name(later)}")
        return
    reason = rules.RULES[ACTION].label
    choices = {name: value for name, value in changed.items() if late_answers.has_no_field(name)}
    if later is not None and (taken := _answers_to_take(later, _for_partner_of(later, record, choices), before)):
        late_answers.set_answers(later, taken)
        later.store_as(write.actor, action=CARRY, reason=reason, lock=later.lock + 1)
        side_effects.report(f"手続中の案件「{later.proposal}」の{sheet_name(later)}")
    carry_into_change(record, changed.keys() - choices.keys(), columns, actor=write.actor, reason=reason)


def _answers_to_take(sheet: RecordVersion, changed: Answers, before: Answers) -> Answers:
    """Return the changed answers for which another sheet still has the former value, and that it may take."""
    own = _answers_of(sheet)
    trial = sheet
    taken = {}
    for name, value in changed.items():
        if name in own and _is_same(own[name], before[name]):
            candidate = copy(trial)
            try:
                late_answers.set_answers(candidate, {name: value})
            except ValidationError:  # that sheet prints its own answer
                continue
            trial = candidate
            taken[name] = value
    return taken


def _for_partner_of(later: RecordVersion, record: RecordVersion, changed: Answers) -> Answers:
    """Return `changed`, without the answers about the partner itself if the later version has another partner."""
    if getattr(later, "partner_turn", None) == getattr(record, "partner_turn", None):
        return changed
    asked = {name: late_answers.question_named(name) for name in changed}
    return {name: changed[name] for name, question in asked.items() if not (question and question.per_partner)}


def _answers_of(record: RecordVersion) -> Answers:
    return late_answers.built_in_answers(record) | custom_values.by_name(record)


def _is_same(one: str | list[str], other: str | list[str]) -> bool:
    return one == other if isinstance(one, str) else sorted(one) == sorted(other)
