"""The steps of `tests.records.machine`, with the undos and the further steps that a walk over undos needs.

They are declared apart, so that the seeds of that machine keep their walks.
"""

from dataclasses import replace
from functools import partial

from django.db import transaction
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.strike_outs import strike_out
from registry.activities.entry_updates import services as entry_updates
from registry.activities.entry_updates.queries import outdated
from registry.filing.procedure import withdrawals
from registry.records.contracts.services import partners, renewals, successions
from registry.records.importing.services import completion
from registry.records.models import OutsourcingVersion, Partner
from registry.records.partners.periods import PARTNER_KINDS
from registry.records.proposals.services import drafting, settling, steps, undoing
from registry.records.proposals.services.routes import offered_routes
from registry.records.register.services import amending, reversals
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, kind_of
from registry.records.states import Route
from tests.records.factories import VALUES
from tests.records.machine import goals
from tests.records.machine.proposal_steps import draft, has_room, is_confirmed, is_latest, sheet
from tests.records.machine.register_steps import department
from tests.records.machine.steps import REASON, STEPS, Step, by
from tests.records.machine.ward import TODAY

steps_by_name = dict(STEPS)


def step(table, action, **options):
    def declare(call):
        steps_by_name[call.__name__] = Step(call.__name__, action, table, call, **options)
        return call

    return declare


def emptied(service):
    def undo(record, saved):
        names = reversals.undoable_fields(saved, service.__name__).keys()
        changed = [name for name in names if getattr(record, name) != getattr(saved, name)]
        return partial(service, saved, names=changed, reason=REASON)

    return undo


@transaction.atomic
def undo_and_withdraw(batch, *, actor):
    """The machine's step fills in the table and approves it, so two steps lead back."""
    renewals.withdraw_renewal(renewals.undo_renewal(batch, reason=REASON, actor=actor), reason=REASON, actor=actor)


for name, undo in {
    "record_contract": emptied(reversals.undo_contract),
    "sign_yearly_contract": emptied(reversals.undo_contract),
    "answer_ending": by(reversals.undo_ending_answer),
    "confirm_provision": by(reversals.undo_provider_answer),
    "object_to_provision": lambda use, _: (
        by(reversals.undo_provider_answer)(use, None) if use.confirmation == "pending" else None
    ),
    "withdraw_activity": by(withdrawals.undo_withdrawal),
    "withdraw_personal_file": by(withdrawals.undo_withdrawal),
    "renew_contracts": lambda record, batch: partial(undo_and_withdraw, batch),
    # A return is no undo: it says what to correct, and leaves the day of the submission.
    **dict.fromkeys(["request_approval", "submit_proposal", "submit_activity", "submit_personal_file"]),
    **dict.fromkeys(["return_activity", "return_personal_file"]),
}.items():
    steps_by_name[name] = replace(STEPS[name], undo=undo)


def hand_in(proposal):
    return steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())


def accept(proposal, *, actor):
    """Accept it without the council where the law allows that, and let the register take its names and addresses."""
    records = proposal.records()
    notified = [one for one in records if Route.NOTIFICATION in offered_routes(one, proposal.form_date)]
    routes, updates = dict.fromkeys(notified, Route.NOTIFICATION), dict.fromkeys(records, True)
    return settling.accept_proposal(proposal, routes=routes, partner_updates=updates, actor=actor)


@transaction.atomic
def file_change(record, values, day, *, actor):
    proposal = amending.revise_record(record, title="変更", reason=REASON, actor=actor, starts_on=day)
    (change,) = proposal.records()
    lacking = {name: value for name, value in VALUES[kind_of(change).code].items() if not getattr(change, name)}
    period = {name: value for name, value in lacking.items() if name in ("period_from", "period_to", "continues_from")}
    values = {name: value for name, value in lacking.items() if name not in period} | values
    drafting.edit_record(change, values=values, lock=change.lock, actor=actor, partner_change="same")
    return hand_in(proposal)


def has_partner(rows, record):
    return kind_of(record) is not OUT_OF_PURPOSE and record.partner_id and is_latest(rows, record)


@step("records", "revise_record", when=has_partner, weight=2, after=["migrate_record"], wishes=[OUTSOURCING])
def file_new_details(ward, record):
    name, address = {"partner_name": ward.word("見本新生株式会社")}, {"partner_address": ward.word("見本市新生町")}
    return partial(file_change, record, ward.one_of(name | address, name, address), ward.day(0, 7))


@transaction.atomic
def file_service(activity, sheets, *, actor):
    return hand_in(draft(activity, sheets, actor=actor))


@step("activities", "create_proposal", when=has_room, asked=department, weight=2, after=["withdraw_proposal"])
def file_new_partner(ward, activity):
    own = {"partner_name": ward.word("見本新規株式会社")}
    sheets = [(kind, sheet(ward, activity, kind)[1] | own) for kind in (OUTSOURCING, LINKAGE)]
    return partial(file_service, activity, sheets)


def accepting(words, after):
    def is_filed(rows, proposal):
        named = [
            f"{one.partner_name}{one.partner_address}" for one in rows.sheets(proposal) if kind_of(one) in PARTNER_KINDS
        ]
        return is_confirmed(rows, proposal) and any(words in one for one in named)

    return step("proposals", "accept_proposal", when=is_filed, weight=8, undo=by(undoing.undo_acceptance), after=after)


@accepting("新生", ["file_new_details"])
def accept_new_details(ward, proposal):
    return partial(accept, proposal)


@accepting("見本新規", ["file_new_partner"])
def accept_new_partner(ward, proposal):
    return partial(accept, proposal)


@step(
    "records",
    "complete_record",
    when=lambda rows, record: record.is_migrated and not record.responsible,
    undo=emptied(reversals.undo_completion),
    after=["migrate_record"],
)
def complete_record(ward, record):
    return partial(completion.complete_record, record, values={"responsible": "見本課長"}, lock=record.lock)


@step(
    "sections",
    "create_partner",
    undo=lambda row, partner: partial(strike_out, partner, kind=partners.PARTNER, reason=REASON),
    weight=0.3,
)
def create_partner(ward, section):
    return partial(partners.create_partner, values={"name": ward.word("見本工業")})


def is_named(rows, partner):
    named = (one for one in rows.records if getattr(one, "partner_id", None) == partner.pk)
    return any(one.in_force(rows.today) for one in named)


@step("partners", "rename_partner", when=is_named, weight=1.5)
def rename_and_move(ward, partner):
    values = {"name": ward.word("見本改名"), "address": ward.word("見本市本町")}
    return partial(partners.edit_partner, partner, values=values, lock=partner.lock, on=ward.today)


@step(
    "sections",
    "update_entries",
    when=lambda rows, section: any(one.code == "partner" for one in rows.outdated),
    undo=STEPS["update_entries"].undo,
    weight=3,
    after=["rename_and_move"],
)
def spread_new_details(ward, section):
    cause, entries = next(item for item in ward.rows.outdated.items() if item[0].code == "partner")
    values = {"cause": cause.key, "chosen": [one.key for one in entries], "on": max(cause.since, ward.today)}
    return partial(entry_updates.update_entries, **values, reason=REASON)


@transaction.atomic
def change_at_once(record, values, day, *, actor):
    return accept(file_change(record, values, day, actor=actor), actor=SYSTEM)


def is_renewed(rows, record):
    return record.in_force(rows.today) and any(one.is_renewal and one.valid_from for one in rows.course(record))


@step("outsourcings", "revise_record", when=is_renewed, weight=3, after=["renew_contracts"], wishes=["renew", 20])
def change_within_term(ward, record):
    return partial(change_at_once, record, {"items": ward.word("氏名、項目")}, ward.day(1, 3))


# Undos that come after other steps. No earlier view can be compared, so each says what must hold afterwards.


def renewed_line(batch):
    return batch.lines.filter(choice="renew", proposal__isnull=False).first()


@step(
    "batches",
    "undo_renewal",
    when=lambda rows, batch: renewed_line(batch),
    after=["change_within_term"],
    wishes=["renew", 20],
)
def undo_one_renewal(ward, batch):
    line = renewed_line(batch)
    return partial(renewals.undo_renewal_line, batch, line=line.pk if line else 0, reason=REASON)


def is_spread(rows, partner):
    named = (one for one in rows.records if getattr(one, "partner_name", "") == partner.name)
    return partner.former_names and any(one.valid_from for one in named)


@step(
    "partners", "undo_partner_rename", when=is_spread, after=["rename_and_move", "spread_new_details"], wishes=[TODAY]
)
def undo_spread_rename(ward, partner):
    return partial(successions.undo_partner_rename, partner, reason=REASON, lock=partner.lock)


def renewals_left(call, before):
    """Yield what still stands of the renewal lines that `call` has undone."""
    (batch,) = call.args
    filed = [line for line in before["lines"] if line.batch_id == batch.pk and line.proposal_id]
    for line in (one for one in filed if call.keywords.get("line", one.pk) == one.pk):
        own = OutsourcingVersion.objects.filter(proposal=line.proposal_id, outsourcing=line.record.outsourcing_id)
        if own.filter(valid_from__isnull=False).exists():
            yield "the next term is still in force"


def rename_left(call, before):
    """Yield what the undo of a renaming has left without a task, or has taken back too."""
    was = before["partners"][call.args[0].pk]
    partner, today = Partner.objects.get(pk=was.pk), timezone.localdate()
    moves = [[one["new_address"] for one in row.detail_changes if one["new_address"]] for row in (was, partner)]
    if moves[0] != moves[1]:
        yield "a change of address is gone"
    offered = {
        (entry.source.register.model, entry.identity) for entries in outdated(today).values() for entry in entries
    }
    for kind in PARTNER_KINDS:
        for record in kind.model.objects.as_of(today).filter(partner=partner, partner_name=was.name):
            if (kind.model, record.serializable_value(kind.identity)) not in offered:
                yield "a sheet keeps the wrong name, and no task says so"


LEFT_BY = {
    renewals.undo_renewal: renewals_left,
    renewals.undo_renewal_line: renewals_left,
    successions.undo_partner_rename: rename_left,
}
WAYS = goals.WAYS | {name: goals.Way(name) for name in steps_by_name}
