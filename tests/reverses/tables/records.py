"""記録票 in force, their partners, the yearly renewal and the survey."""

from datetime import date, timedelta

from nerima_core.common.fields import parse_date_input
from nerima_core.files.forms import Upload
from nerima_core.files.kinds import FileType
from registry.records.contracts.services import (
    contracts,
    partners,
    renewals,
    successions,
    supervision,
    supervision_files,
)
from registry.records.contracts.yearly_contracts import contracts_of, open_batch
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.services import completion, legacy_import
from registry.records.proposals.services import steps
from registry.records.register.services import amending, consents, endings, record_ends, reversals
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from registry.records.surveys.services import answering, surveying
from tests.files.conftest import SAMPLES
from tests.records.contracts import approve_as_shown
from tests.records.survey_factories import answered
from tests.registry.factories import registered_activity
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.remains import (
    STORED_FILE,
    WITHDRAWN_PROPOSAL,
    attached_again,
    returned,
    withdrawn_first_version,
    withdrawn_version,
)
from tests.reverses.ward import DAY, business_of

DUE = DAY + timedelta(days=14)
END = {"title": "見本の終了", "ends_on": DUE, "reason": REASON}
ENTRY = {"kind": "log_check", "on": DAY, "count": None, "by_whom": "収納課の係長", "text": "不審な操作はない。"}
WITHDRAWN = WITHDRAWN_PROPOSAL | withdrawn_version("Outsourcing")


def replaced(status):
    globs = [
        f"OutsourcingVersion.status: '{status}' -> 'withdrawn'",
        "OutsourcingVersion.valid_from: * -> None",
        f"OutsourcingVersion gained status={status} *",
    ]
    return dict.fromkeys(globs, "a new version takes the place of the withdrawn one")


@start(on=DAY)
def business(w):
    w.activity = registered_activity(w.department, date(2023, 4, 1), number_as_printed="1303-01")
    w.partner, w.successor = (
        partners.create_partner(values={"name": name}, actor=w.clerk)
        for name in ("見本印刷株式会社", "見本運送株式会社")
    )


def migrate(w, **values):
    values |= {"business": business_of(w.activity), "department": w.department, "partner_name": w.partner.name}
    values |= {"purpose": "見本の目的", "subject": "見本の委託", "start": parse_date_input("R6.4.1")}
    return legacy_import.migrate_record(kind=OUTSOURCING, values=values, actor=w.office)


@start(business)
def outsourcing(w):
    w.record = migrate(w)


def add_entry(w):
    w.entry = supervision.add_supervision(w.record, values=ENTRY, actor=w.clerk)


supervised = start(outsourcing)(add_entry)


def rename(w):
    partners.edit_partner(w.partner, values={"name": "見本商事株式会社"}, lock=w.partner.lock, on=DAY, actor=w.office)


partner_renamed = start(outsourcing)(rename)


@start(business)
def use(w):
    values = {"business": business_of(w.activity), "department": w.department, "purpose": "見本の目的"}
    values |= {
        "providing_business": ActivityReference(None, "見本の提供業務"),
        "providing_department": w.other_department,
    }
    values |= {"start": parse_date_input("R6.4.1"), "end": parse_date_input("R8.3.31")}
    w.record = legacy_import.migrate_record(kind=OUT_OF_PURPOSE, values=values, actor=w.office)


def withdraw_result(w):
    steps.withdraw_proposal(w.result, reason=REASON, actor=w.clerk)


RECORDS = [
    Pair(
        "migrate_record",
        business,
        migrate,
        lambda w: reversals.undo_migration(w.result, reason=REASON, actor=w.office),
        stays=WITHDRAWN_PROPOSAL | withdrawn_first_version("Outsourcing"),
        stays_again=replaced("migrated"),
    ),
    Pair(
        "complete_record",
        outsourcing,
        lambda w: completion.complete_record(w.record, values={"items": "氏名"}, lock=w.record.lock, actor=w.clerk),
        lambda w: reversals.undo_completion(
            w.record, names=reversals.undoable_fields(w.record, "undo_completion"), reason=REASON, actor=w.clerk
        ),
    ),
    Pair(
        "record_contract",
        outsourcing,
        lambda w: contracts.record_contract(
            w.record, values={"contract_to": parse_date_input("R8.2.28")}, lock=w.record.lock, actor=w.clerk
        ),
        lambda w: reversals.undo_contract(
            w.record, names=reversals.undoable_fields(w.record, "undo_contract"), reason=REASON, actor=w.clerk
        ),
    ),
    Pair(
        "revise_record",
        outsourcing,
        lambda w: amending.revise_record(w.record, title="見本の変更", reason=REASON, actor=w.clerk, starts_on=None),
        withdraw_result,
        stays=WITHDRAWN,
    ),
    Pair(
        "end_record",
        outsourcing,
        lambda w: record_ends.end_record(w.record, **END, actor=w.clerk),
        withdraw_result,
        stays=WITHDRAWN,
    ),
    Pair(
        "end_activity_records",
        outsourcing,
        lambda w: record_ends.end_activity_records(w.activity, records=[w.record], **END, actor=w.clerk),
        withdraw_result,
        stays=WITHDRAWN,
    ),
    Pair(
        "add_supervision",
        outsourcing,
        add_entry,
        lambda w: supervision.correct_supervision(
            w.entry, values={}, is_struck=True, reason=REASON, lock=w.entry.lock, actor=w.clerk
        ),
        stays={"SupervisionEntry gained * is_struck=True": "it stays listed, struck out"},
    ),
    Pair(
        "attach_supervision_file",
        supervised,
        lambda w: supervision_files.attach_supervision_file(
            w.entry, upload=Upload("見本.pdf", SAMPLES[FileType.PDF]), actor=w.clerk
        ),
        lambda w: supervision_files.remove_supervision_file(w.result, reason=REASON, actor=w.clerk),
        stays=STORED_FILE,
        stays_again=attached_again("SupervisionFile"),
    ),
    Pair(
        "answer_ending",
        use,
        lambda w: endings.answer_ending(w.record, note="事業の終了", day=DAY, actor=w.clerk),
        lambda w: reversals.undo_ending_answer(w.record, reason=REASON, actor=w.clerk),
        stays={"PeriodEnd gained *_id=* until=2026-04-01": "the row of the question, without an answer"},
    ),
    Pair(
        "withdraw_consent",
        use,
        lambda w: consents.withdraw_consent(w.record, ends_on=DAY, reason=REASON, actor=w.other_clerk),
        lambda w: consents.undo_consent_withdrawal(w.record, reason=REASON, actor=w.other_clerk),
    ),
    Pair(
        "succeed_partner",
        outsourcing,
        lambda w: successions.succeed_partner(w.partner, successor=w.successor, on=DAY, reason=REASON, actor=w.office),
        lambda w: successions.undo_partner_succession(w.partner, reason=REASON, actor=w.office),
    ),
    Pair(
        "undo_partner_rename",
        partner_renamed,
        lambda w: successions.undo_partner_rename(w.partner, reason=REASON, lock=w.partner.lock, actor=w.office),
        rename,
    ),
]


@start(business)
def contract_due(w):
    migrate(w, contract_renewal="yearly", contract_number="旧第1号", contract_to=parse_date_input("R8.3.31"))


def mark(w, actor=None):
    marks = {
        one.record.pk: renewals.RenewalInput("renew", "新第1号", *one.next_period)
        for one in contracts_of(w.department, DAY)
    }
    lock = getattr(open_batch(w.department, DAY), "lock", 0)
    w.batch = renewals.renew_contracts(w.department, marks=marks, lock=lock, actor=actor or w.clerk)


def request_renewal(w):
    renewals.request_renewal(w.batch, actor=w.clerk)


def return_renewal(w):
    renewals.return_renewal(w.batch, reason=REASON, actor=w.head)


def approve_renewal(w):
    approve_as_shown(w.batch, actor=w.head)


def undo_renewal(w):
    renewals.undo_renewal(w.batch, reason=REASON, actor=w.head)


marked = start(contract_due)(mark)
renewal_requested = start(marked)(request_renewal)
renewed = start(renewal_requested)(approve_renewal)


@start(contract_due)
def marked_by_the_head(w):
    mark(w, w.head)


RENEWALS = [
    Pair(
        "renew_contracts",
        contract_due,
        mark,
        lambda w: renewals.withdraw_renewal(w.batch, reason=REASON, actor=w.clerk),
        stays=dict.fromkeys(
            ["RenewalBatch gained status=withdrawn *", "RenewalLine gained *"],
            "nothing is deleted: the table stays as 取下げ",
        ),
    ),
    Pair(
        "request_renewal",
        marked,
        request_renewal,
        return_renewal,
        stays=returned("RenewalBatch.return_reason: '' -> *", "task renewals of *.state: * -> '差戻し'"),
    ),
    Pair(
        "submit_renewal",
        marked_by_the_head,
        lambda w: renewals.submit_renewal(w.batch, actor=w.head),
        undo_renewal,
        stays=WITHDRAWN,
    ),
    Pair(
        "approve_renewal", renewal_requested, approve_renewal, in_turn(undo_renewal, request_renewal), stays=WITHDRAWN
    ),
    Pair("return_renewal", renewal_requested, return_renewal, in_turn(mark, request_renewal)),
    Pair(
        "undo_renewal",
        renewed,
        undo_renewal,
        in_turn(mark, request_renewal, approve_renewal),
        stays=WITHDRAWN_PROPOSAL
        | replaced("notified")
        | {"RenewalLine.proposal_id: *": "the new approval has a proposal of its own"},
    ),
]


@start(use)
def survey(w):
    w.survey = surveying.open_survey(year=2024, due_on=DUE, actor=w.office, on=DAY)
    w.sheet = answered(w.survey.sheets.get(), w.clerk)


SURVEYS = [
    Pair(
        "submit_survey",
        survey,
        lambda w: answering.submit_survey(w.sheet, actor=w.clerk, on=DAY),
        lambda w: answering.return_survey(w.sheet, reason=REASON, actor=w.office, on=DAY),
        stays=returned(
            "SurveySheet.return_reason: '' -> *",
            "list survey_sheet_list.状態: * -> '返却'",
            "task surveys of *.state: * -> '返却'",
        ),
    ),
    Pair(
        "close_survey",
        survey,
        lambda w: surveying.close_survey(w.survey, actor=w.office, on=DAY),
        lambda w: surveying.reopen_survey(w.survey, due_on=DUE, reason=REASON, actor=w.office, on=DAY),
    ),
]
PAIRS = [*RECORDS, *RENEWALS, *SURVEYS]
