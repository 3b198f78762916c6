"""Steps of the yearly renewal, and of what a prepared sheet was made from. Mergers are in `proposal_steps.py`."""

from datetime import timedelta
from functools import partial

from django.db import transaction

from registry.records.contracts import yearly_contracts
from registry.records.contracts.services import contracts, renewals
from registry.records.register.services import amending, refreshes
from registry.records.sheets.kinds import OUTSOURCING
from tests.records.machine.proposal_steps import is_latest
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.records.machine.ward import written

CORRECTED = "訂正した目的"


@step(
    "outsourcings",
    action="record_contract",
    when=lambda rows, one: is_latest(rows, one) and not one.contract_renewal,
    after=["migrate_record"],
    wishes=[OUTSOURCING],
)
def sign_yearly_contract(ward, record):
    values = {"contract_renewal": "yearly", "contract_to": written(ward.day(-7, 5, 20, 20))}
    return partial(contracts.record_contract, record, values=values, lock=record.lock)


@transaction.atomic
def renew(department, choice, day, *, actor):
    due, batch = yearly_contracts.contracts_of(department, day), yearly_contracts.open_batch(department, day)
    longer = timedelta(days=choice == "change")  # a 変更 must change something
    terms = {one.record.pk: one.next_period for one in due}
    marks = {pk: renewals.RenewalInput(choice, "", first, last + longer, REASON) for pk, (first, last) in terms.items()}
    batch = renewals.renew_contracts(department, marks=marks, lock=batch.lock if batch else 0, actor=actor)
    return renewals.submit_renewal(batch, actor=actor)


@step(
    "outsourcings",
    action="renew_contracts",
    when=lambda rows, one: one.contract_renewal and is_latest(rows, one) and one.owner.exists_on(rows.today),
    asked=lambda record: record.owner,
    undo=by(renewals.undo_renewal, result),
    weight=3,
    after=["sign_yearly_contract"],
    wishes=["renew", 20],
)
def renew_contracts(ward, record):
    return partial(renew, record.owner, ward.one_of("renew", "renew", "change"), ward.today)


plain(renewals.undo_renewal, "batches", weight=0.5, after=["renew_contracts"])


def correction(record, purpose, lock):
    values = {"values": {"purpose": purpose}, "reason": REASON, "evidence": "答申", "lock": lock}
    return partial(amending.correct_record, record, **values)


def has_coming_copy(rows, record):
    return any(type(one) is type(record) and one.replaces_id == record.pk for one in coming(rows))


def coming(rows):
    return [one for one in rows.records if one.valid_from and one.valid_from > rows.today and not one.is_superseded]


@step(
    "records",
    action="correct_record",
    when=has_coming_copy,
    undo=lambda record, corrected: correction(corrected, record.purpose, corrected.lock),
    weight=2,
    after=["renew_contracts"],
)
def correct_original(ward, record):
    return correction(record, ward.word(CORRECTED), record.lock)


def is_marked(rows, record):
    return any(one.row == record and one.rule.code.startswith("facts-") for one in rows.misfits)


plain(
    refreshes.refresh_record,
    "records",
    reason=False,
    when=lambda rows, one: is_marked(rows, one) or (one.status == "draft" and not one.is_end),
    weight=3,
    after=["correct_original"],
)
