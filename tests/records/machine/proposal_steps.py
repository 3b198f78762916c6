"""Steps of proposals, their sheets and papers, records in force, and partners."""

from functools import partial

from django.db import transaction

from registry.records.contracts.services import contracts, partners, successions
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.services import legacy_import
from registry.records.papers.services import papers
from registry.records.proposals.services import conditions, drafting, settling, steps, undoing
from registry.records.proposals.services.authorship import is_own_work
from registry.records.proposals.services.routes import offered_routes
from registry.records.register.services import amending, consents, endings, record_ends, reversals
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, kind_of
from registry.records.sheets.regimes import is_under_act
from registry.records.states import RESULTS, UNDECIDED, Route, Status
from tests.records.factories import VALUES
from tests.records.machine.register_steps import department, goes_on, is_abolished
from tests.records.machine.rows import Rows
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.records.machine.ward import TODAY, written
from tests.records.paper_factories import layout

WINNER = "落札した事業者"

WITHDRAW = by(steps.withdraw_proposal, result)
DRAFTED, SUBMITTED, ACCEPTED = ["create_proposal"], ["approve_proposal"], ["accept_proposal"]


def provider(ward, activity):
    """Another activity, as it is today or was last."""
    others = [one for one in ward.rows.activities if one.valid_from and one.activity_id != activity]
    return ward.one_of(*[one for one in others if one.in_force(ward.today)] or others or ward.rows.activities)


def period(ward, kind, *, is_change=False):
    """The days of a sheet, and the grounds that go with them."""
    first = ward.day(0, 1, 7, 20, 45) if is_change else ward.day(-60, -20, -7, 0, 7)
    last = ward.day(50, 90, 400) if ward.chance(0.5) else None
    if kind is LINKAGE:
        return {"changed_on" if is_change else "linked_on": written(first), "linked_until": written(last)}
    values = {"period_from": written(last and first), "period_to": written(last)}
    values["continues_from"] = written(None if last else first)
    if not kind.has_grounds:
        return values
    is_new_law = is_under_act(min(first, ward.today))
    ground = "act_consent" if is_new_law else ward.one_of("council", "consent", "preapproved")
    criterion = (4, 1, written(first)) if ground == "preapproved" else (None, None, written(None))
    return values | dict(zip(("criterion_article", "criterion_type", "applied_on"), criterion), grounds=[ground])


def sheet(ward, activity, kind=None):
    """The kind and the values of a complete sheet."""
    kind = kind or ward.one_of(OUT_OF_PURPOSE, OUTSOURCING, *KINDS.values())
    values = {name: value for name, value in VALUES[kind.code].items() if name != "activity_name"} | period(ward, kind)
    if kind is not OUT_OF_PURPOSE:
        return kind, values | {"partner_name": ward.one_of(*ward.rows.partners).name}
    other = provider(ward, activity.activity_id)
    return kind, values | {
        "providing_number": other.activity.number or "",
        "providing_activity_name": other.name,
        "providing_department": other.department,
    }


@transaction.atomic
def add_sheets(proposal, activity, sheets, *, actor):
    for kind, values in sheets:
        (record,) = drafting.add_records(proposal, kind=kind, activities=[activity], actor=actor)
        drafting.edit_record(record, values=values, lock=record.lock, actor=actor)
    return record


@transaction.atomic
def draft(activity, sheets, *, actor):
    title = f"{activity.name}の案件"
    proposal = drafting.create_proposal(title=title, department=activity.department, actor=actor)
    add_sheets(proposal, activity, sheets, actor=actor)
    return proposal


def has_room(rows, activity):
    """Few proposals at a time, so that each gets far."""
    return activity.in_force(rows.today) and sum(one.status in UNDECIDED for one in rows.proposals) < 6


@step("activities", when=has_room, asked=department, weight=4, undo=WITHDRAW, after=["withdraw_proposal"])
def create_proposal(ward, activity):
    return partial(draft, activity, [sheet(ward, activity) for _ in range(ward.one_of(1, 1, 2))])


@step("proposals", undo=lambda proposal, record: partial(drafting.remove_record, record), after=DRAFTED)
def add_record(ward, proposal):
    own = [one for one in ward.rows.activities if one.department_id == proposal.department_id]
    activity = ward.one_of(*own or ward.rows.activities)
    return partial(add_sheets, proposal, activity, [sheet(ward, activity)])


def new_words(ward, record):
    kind = kind_of(record)
    values = period(ward, kind, is_change=record.is_change)
    if kind is not OUT_OF_PURPOSE and ward.chance(0.4):
        values["partner_name"] = ward.one_of(*ward.rows.partners).name
    if kind is OUT_OF_PURPOSE and (course := ward.rows.courses["activity", record.providing_activity_id]):
        values["providing_department"] = course[-1].department
    return values


@step("records", when=lambda rows, record: not record.is_end, weight=2, after=DRAFTED)
def edit_record(ward, record):
    return partial(drafting.edit_record, record, values=new_words(ward, record), lock=record.lock)


@step("records", when=lambda rows, record: record.is_end, after=["end_record"])
def edit_end(ward, record):
    return partial(record_ends.edit_end, record, ends_on=ward.day(), reason=REASON, lock=record.lock)


plain(
    drafting.remove_record, "records", reason=False, weight=0.7, undo=by(reversals.undo_record_removal), after=DRAFTED
)
plain(
    reversals.undo_record_removal,
    "records",
    when=lambda rows, one: one.proposal.status == Status.DRAFT,
    weight=3,
    after=["remove_record"],
)


@step("proposals", weight=0.7, after=DRAFTED)
def create_paper(ward, proposal):
    return partial(papers.create_paper, proposal, layout=layout())


@step("papers", when=lambda rows, paper: not paper.is_removed, after=["create_paper"])
def edit_paper(ward, paper):
    entry = papers.PaperEntry(title="標題", texts={"outline": ward.word("文")})
    return partial(papers.edit_paper, paper, layout=layout(), entry=entry, lock=paper.lock)


plain(papers.remove_paper, "papers", reason=False, weight=0.5, after=["create_paper"])

# The way to the office


def is_own_draft(rows, proposal):
    return proposal.status == Status.DRAFT and is_own_work(proposal, proposal.written_by)


def is_confirmed(rows, proposal):
    return not settling.awaiting_provider(rows.sheets(proposal))


def is_unconfirmed(rows, use):
    return bool(settling.awaiting_provider([use]))


plain(
    steps.request_approval,
    "proposals",
    reason=False,
    when=Rows.sheets,
    weight=8,
    undo=by(steps.send_back_proposal),
    after=DRAFTED,
)
plain(
    steps.submit_proposal,
    "proposals",
    reason=False,
    dated=True,
    when=is_own_draft,
    weight=8,
    undo=by(steps.return_proposal),
    after=DRAFTED,
)
plain(steps.approve_proposal, "proposals", reason=False, dated=True, weight=14, after=["request_approval"])
plain(steps.send_back_proposal, "proposals", after=["request_approval"])
plain(steps.return_proposal, "proposals", weight=0.7, after=SUBMITTED)
plain(steps.reopen_proposal, "proposals", when=lambda rows, one: rows.waits(one, Route.CONSULTATION), weight=1.5)
plain(steps.withdraw_proposal, "proposals", undo=by(undoing.undo_withdrawal))
plain(undoing.undo_withdrawal, "proposals", after=["withdraw_proposal"])
plain(
    steps.confirm_provision,
    "uses",
    reason=False,
    when=is_unconfirmed,
    weight=14,
    after=SUBMITTED,
    wishes=[OUT_OF_PURPOSE],
)
plain(steps.object_to_provision, "uses", after=SUBMITTED, wishes=[OUT_OF_PURPOSE])
plain(
    reversals.undo_provider_answer,
    "uses",
    when=lambda rows, use: use.confirmation != "pending",
    after=["confirm_provision"],
)


@step("proposals", when=is_confirmed, weight=14, undo=by(undoing.undo_acceptance), after=SUBMITTED)
def accept_proposal(ward, proposal):
    def route(record):
        offered = offered_routes(record, proposal.form_date or ward.today)
        return ward.one_of(*offered if ward.chance(0.95) else Route)

    routes = {sheet: route(sheet) for sheet in ward.rows.sheets(proposal)}
    updates = {sheet: sheet.pk % 2 == 0 for sheet in routes}
    return partial(settling.accept_proposal, proposal, routes=routes, partner_updates=updates)


def has_result(rows, proposal):
    return any(one.status in RESULTS for one in rows.sheets(proposal))


plain(undoing.undo_acceptance, "proposals", when=lambda rows, proposal: not has_result(rows, proposal))
plain(undoing.undo_decision, "proposals", when=has_result, after=["decide_proposal"])

# Results that are entered on the proposal's page


def decision(ward, proposal):
    given = [one.consultation.number for one in ward.rows.items if one.proposal_id == proposal.pk and one.consultation]
    return {"council_date": ward.day(-1, 0, 0, 0), "consultation_number": str(given[0] if given else 90)}


def by_hand(route):
    undo = by(undoing.undo_decision, route=route)
    options = {"undo": undo, "weight": 0.8, "after": ACCEPTED, "wishes": [route]}
    return step("proposals", when=lambda rows, proposal: rows.waits(proposal, route), **options)


@by_hand(Route.CONSULTATION)
def decide_proposal(ward, proposal):
    return partial(settling.decide_proposal, proposal, conditions=ward.one_of("", "条件"), **decision(ward, proposal))


@by_hand(Route.CONSULTATION)
def reject_proposal(ward, proposal):
    return partial(settling.reject_proposal, proposal, reason=REASON, **decision(ward, proposal))


@by_hand(Route.REPORT)
def report_proposal(ward, proposal):
    return partial(settling.report_proposal, proposal, on=ward.day(-1, 0, 0, 0), conditions=ward.one_of("", "条件"))


@step(
    "proposals",
    when=lambda rows, one: one.has_unmet_conditions,
    weight=2,
    undo=by(conditions.undo_fulfilment),
    after=["decide_proposal"],
    wishes=["条件", TODAY],
)
def fulfil_conditions(ward, proposal):
    return partial(conditions.fulfil_conditions, proposal, met_on=ward.today, report="対応済み")


plain(
    conditions.undo_fulfilment,
    "proposals",
    when=lambda rows, proposal: proposal.conditions_met_on,
    after=["fulfil_conditions"],
)

# Records in force


def is_latest(rows, record):
    followers = [one for one in rows.by_kind[kind_of(record)] if one.replaces_id == record.pk]
    return rows.is_last(record) and all(one.status in (Status.WITHDRAWN, Status.REJECTED) for one in followers)


def migration(ward, activity, kind):
    def business(version):
        return ActivityReference(version.activity_id, version.name, version.activity.number or "")

    other = provider(ward, activity.activity_id)
    values = {"business": business(activity), "department": activity.department, "purpose": "見本の目的"}
    values["start"] = written(ward.day(-300, -100))
    if kind is OUT_OF_PURPOSE:
        values |= {"providing_business": business(other), "providing_department": other.department}
    else:
        values["partner_name"] = ward.one_of(*ward.rows.partners).name
    return partial(legacy_import.migrate_record, kind=kind, values=values)


@step("activities", when=goes_on, weight=0.7, undo=by(reversals.undo_migration, result))
def migrate_record(ward, activity):
    return migration(ward, activity, ward.one_of(*KINDS.values()))


plain(reversals.undo_migration, "records", weight=0.2)


@transaction.atomic
def draft_change(record, words, *, actor):
    proposal = amending.revise_record(record, title="変更", reason=REASON, actor=actor, starts_on=None)
    (change,) = proposal.records()
    drafting.edit_record(change, values=words(change), lock=change.lock, actor=actor)
    return proposal


@step("records", when=is_latest, weight=2, undo=WITHDRAW)
def revise_record(ward, record):
    def words(change):
        lacking = {name: value for name, value in VALUES[kind_of(change).code].items() if not getattr(change, name)}
        return lacking | new_words(ward, change)

    return partial(draft_change, record, words)


def end(ward):
    return {"title": "終了", "ends_on": ward.day(-7, 0, 0, 7, 40, 200), "reason": REASON}


@step("records", when=is_latest, weight=1.5, undo=WITHDRAW)
def end_record(ward, record):
    return partial(record_ends.end_record, record, **end(ward))


def end_all(activity, *, actor, **values):
    records = record_ends.records_of_activity(activity, values["ends_on"], actor=actor)
    return record_ends.end_activity_records(activity, records=records, actor=actor, **values)


def leaves_records(rows, activity):
    own = (one for one in rows.records if one.activity_id == activity.activity_id and one.in_force(rows.today))
    return is_abolished(rows, activity) and any(is_latest(rows, one) for one in own)


@step("activities", when=leaves_records, weight=3, undo=WITHDRAW, after=["abolish_activity"])
def end_activity_records(ward, activity):
    return partial(end_all, activity, **end(ward))


@step("records", when=lambda rows, record: record.valid_from)
def correct_record(ward, record):
    values = period(ward, kind_of(record), is_change=record.is_change) if ward.chance(0.7) else {}
    values = {name: value for name, value in values.items() if not name.startswith(("grounds", "criterion"))}
    values["responsible"] = ward.word("責任者")
    return partial(amending.correct_record, record, values=values, reason=REASON, evidence="答申", lock=record.lock)


@step("outsourcings", when=lambda rows, record: record.valid_from)
def record_contract(ward, record):
    values = ward.one_of({"contract_to": written(ward.day())}, {"return_certificate_on": written(ward.today)})
    return partial(contracts.record_contract, record, values=values, lock=record.lock)


@step("outsourcings", when=lambda rows, one: one.contract_to or one.return_certificate_on, after=["record_contract"])
def undo_contract(ward, record):
    return partial(
        reversals.undo_contract, record, names=reversals.undoable_fields(record, "undo_contract"), reason=REASON
    )


@step(
    "records",
    when=lambda rows, record: record.in_force(rows.today) and record.valid_to,
    weight=0.5,
    after=["records ended"],
)
def answer_ending(ward, record):
    return partial(endings.answer_ending, record, note="", day=ward.today)


plain(
    reversals.undo_ending_answer,
    "records",
    when=lambda rows, record: endings.answer_of(record),
    weight=0.5,
    after=["answer_ending"],
)


@step(
    "uses",
    when=lambda rows, use: consents.may_be_withdrawn(use, rows.today),
    weight=1.5,
    undo=by(consents.undo_consent_withdrawal),
)
def withdraw_consent(ward, use):
    return partial(consents.withdraw_consent, use, ends_on=ward.day(), reason=REASON)


plain(consents.undo_consent_withdrawal, "uses", when=lambda rows, use: use.consent_ends_on, after=["withdraw_consent"])

# Partners


def is_no_winner(rows, partner):
    """The invariants recognise a winner's facts by its name, so a winner is never renamed or merged."""
    return WINNER not in partner.name


@step(
    "partners",
    when=lambda rows, one: not one.successor_id and is_no_winner(rows, one),
    weight=0.4,
    undo=by(successions.undo_partner_succession),
)
def succeed_partner(ward, partner):
    successor = ward.one_of(*(one for one in ward.rows.partners if one != partner and is_no_winner(ward.rows, one)))
    return partial(successions.succeed_partner, partner, successor=successor, on=ward.day(), reason=REASON)


plain(
    successions.undo_partner_succession,
    "partners",
    when=lambda rows, partner: partner.successor_id,
    weight=0.4,
    after=["succeed_partner"],
)


def old_name(partner, renamed):
    return partial(successions.undo_partner_rename, renamed, reason=REASON, lock=renamed.lock)


@step("partners", action="rename_partner", when=is_no_winner, weight=0.3, undo=old_name)
def edit_partner(ward, partner):
    return partial(
        partners.edit_partner, partner, values={"name": ward.word("見本商事")}, lock=partner.lock, on=ward.today
    )


@step("partners", when=lambda rows, partner: partner.former_names, weight=0.3, after=["edit_partner"])
def undo_partner_rename(ward, partner):
    return old_name(partner, partner)
