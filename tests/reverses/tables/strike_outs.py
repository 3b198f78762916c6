"""Registrations and their strike-outs, and the undos of single states."""

from datetime import timedelta

from councils import strike_outs
from councils.agenda.services import agenda
from councils.amendments import services as amendments
from councils.follow_ups import services as follow_ups
from councils.members.services import bodies, members
from councils.members.services.successions import replace_member
from councils.minutes.services.importing import import_minutes
from nerima_core.administration.layouts import services as layouts
from nerima_core.organization.strike_outs import strike_out
from nerima_core.printing.models import SheetLayout
from nerima_privacy.reports.strike_outs import MATTER
from oversight.audits.services import findings
from registry.records.contracts.services.partners import PARTNER, create_partner
from registry.records.models import Party
from registry.records.review.services import inquiries
from tests.audits import factories as audits
from tests.councils.factories import an_amendment
from tests.councils.sittings import sitting
from tests.councils.test_import_minutes import SHORT, kept, seventh_term
from tests.records.factories import submitted
from tests.reports.factories import matter
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.ward import DAY

RULE = {"session_restart": "fiscal_year", "consultation_restart": "never", "quorum": "half"}


def parts(*models):
    """For `stays_again`."""
    globs = [f"{model} {verb} *_id=*" for model in models for verb in ("lost", "gained")]
    return dict.fromkeys(globs, "they belong to the row that was entered again, which has another key")


def strike(kind):
    """The row is taken off `w`, which reads its rows again."""
    return lambda w: strike_out(vars(w).pop("result"), kind=kind, reason=REASON, actor=w.office)


@start(on=DAY)
def council(w):
    w.term = seventh_term()
    for name in ({"surname": "内田"}, {"surname": "中村", "distinction": "三"}):
        members.appoint(w.term, actor=w.secretary, **name)
    w.stored = kept(SHORT)


@start(council)
def meeting(w):
    w.meeting = sitting(term=w.term, members=0, held_on=DAY)
    block = agenda.add_block(w.meeting, kind="consultation", actor=w.secretary)
    w.item = agenda.add_item(block, title="見本の諮問", subject="assessment", actor=w.secretary)
    w.followup = follow_ups.create_followup(
        w.meeting, kind="request", task="確認", department=w.department, actor=w.secretary
    )
    w.amendment = an_amendment()


@start(council)
def cases(w):
    w.finding = audits.reported(audits.found(w.department))
    asked = inquiries.Participant(Party.DEPARTMENT)
    proposal = submitted(department=w.department)
    w.inquiry = inquiries.ask_inquiry(proposal, asked=asked, text="見本の照会", actor=w.office)
    w.layout = SheetLayout.objects.get(code="letter-extension", valid_to=None)


def strike_roster(w):
    for seat in w.result:
        strike_out(seat, kind=strike_outs.APPOINTMENT, reason=REASON, actor=w.secretary)


def undo_adoptions(w):
    for layout in {one.code: one for one in SheetLayout.objects.exclude(adopted_on=None)}.values():
        layouts.undo_adoption(layout, reason=REASON, actor=w.office, on=DAY)


@start(council)
def seated(w):
    w.seat = members.appoint(w.term, surname="前任", actor=w.secretary)


PAIRS = [
    Pair(
        "create_body",
        council,
        lambda w: bodies.create_body(
            name="見本の審査会", short_name="審査会", kind="appeals", rule=RULE, actor=w.office
        ),
        strike(strike_outs.BODY),
        stays_again=parts("BodyRule", "OutcomePhrase"),
    ),
    Pair(
        "begin_term",
        council,
        lambda w: members.begin_term(w.term.body, number=8, actor=w.secretary),
        strike(strike_outs.TERM),
    ),
    Pair(
        "appoint_member",
        council,
        lambda w: members.appoint(w.term, surname="見本", actor=w.secretary),
        strike(strike_outs.APPOINTMENT),
        stays_again=parts("Appointment"),
    ),
    Pair(
        "replace_member",
        seated,
        lambda w: replace_member(w.seat, surname="後任", starts_on=DAY, lock=w.seat.lock, actor=w.secretary),
        strike(strike_outs.APPOINTMENT),
        stays={
            "Appointment.ends_on: *": "the predecessor's last day is corrected by an edit, as the page says",
            "list member_list lost 委員=前任 *": "until that edit, the predecessor is not among today's members",
        },
    ),
    Pair(
        "appoint_members",
        council,
        lambda w: members.appoint_members(w.term, seats=[{"surname": "甲"}, {"surname": "乙"}], actor=w.secretary),
        strike_roster,
        logged_as={"appoint_members": "appoint_member"},
    ),
    Pair(
        "confirm_minutes_import",
        council,
        lambda w: import_minutes(w.stored, actor=w.secretary).meeting,
        strike(strike_outs.IMPORTED_MEETING),
        stays_again=parts(
            "AgendaBlock", "AgendaItem", "Attendance", "Presence", "Chairing", "Outcome", "Minutes", "Utterance"
        ),
        logged_as={"confirm_minutes_import": "import_minutes"},
    ),
    Pair(
        "create_amendment",
        council,
        lambda w: an_amendment(),
        strike(strike_outs.AMENDMENT),
        stays_again=parts("ComparedProvision"),
    ),
    Pair("record_matter", council, lambda w: matter(DAY, DAY, w.office), strike(MATTER)),
    Pair(
        "create_partner",
        council,
        lambda w: create_partner(values={"name": "見本商事"}, actor=w.clerk),
        strike(PARTNER),
    ),
    Pair(
        "number_consultation",
        meeting,
        lambda w: agenda.give_number(w.item, actor=w.secretary),
        strike(strike_outs.CONSULTATION),
        stays_again={"AgendaItem.consultation_id: *": "the same number, in a row with another key"},
    ),
    Pair(
        "answer_followup",
        meeting,
        lambda w: follow_ups.answer_followup(w.followup, answer="確認しました。", lock=w.followup.lock, actor=w.clerk),
        lambda w: follow_ups.undo_followup_answer(w.followup, reason=REASON, actor=w.clerk),
    ),
    Pair(
        "enact_amendment",
        meeting,
        lambda w: amendments.enact_amendment(
            w.amendment, enacted_on=DAY, effective_on=DAY + timedelta(days=30), actor=w.secretary
        ),
        lambda w: amendments.undo_enactment(w.amendment, reason=REASON, actor=w.secretary),
    ),
    Pair(
        "confirm_improvement",
        cases,
        lambda w: findings.confirm_improvement(w.finding, actor=w.auditor, on=DAY),
        lambda w: findings.undo_improvement_confirmation(w.finding, reason=REASON, actor=w.auditor, on=DAY),
    ),
    Pair(
        "close_inquiry",
        cases,
        lambda w: inquiries.close_inquiry(w.inquiry, actor=w.office),
        lambda w: inquiries.reopen_inquiry(w.inquiry, reason=REASON, actor=w.office),
    ),
    Pair("adopt_layout", cases, lambda w: layouts.adopt_layout(w.layout, actor=w.office, on=DAY), undo_adoptions),
    Pair(
        "adopt_all_layouts",
        cases,
        lambda w: layouts.adopt_all_layouts(actor=w.office, on=DAY),
        undo_adoptions,
        logged_as={"adopt_all_layouts": "adopt_layout"},
    ),
]
