"""事故, their papers, their 横展開 and the yearly table."""

from datetime import timedelta

from incidents.cases import figures
from incidents.cases.services import relations, reporting, reversals
from incidents.duties.services import tellings
from incidents.models import PublicationPolicy, SpreadReply, StatementKind
from incidents.publication.services import postings, yearly_tables
from incidents.spreading.addressees import Whom
from incidents.spreading.services import spread_answers, spreading
from incidents.statements import services as statements
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import parse
from tests.incidents import factories
from tests.organization.factories import DepartmentFactory, OrganFactory
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.ward import DAY

DUE = DAY + timedelta(days=7)
LAST_YEAR = fiscal_year.of(DAY) - 1
TELLING = {"audience": "persons", "name": "", "told_on": parse("R8.3.2"), "by_whom": "収納課長", "means": "letter"}
CANCELLED_INCIDENT = dict.fromkeys(
    [
        "Incident gained status=cancelled *",
        "IncidentDepartment gained *",
        "Quantity gained *",
        "list incident_list gained 状態=取消 *",
    ],
    "nothing is deleted: the incident stays listed as 取消",
)


def report_of(w, day="R8.2.27"):
    """What `report_incident` takes."""
    values = {"title": "通知の誤送付", "summary": "別人の通知を同封し、送付", "cause": "確認が不十分であったため"}
    values |= {"kind": w.kind, "occurred_on": day, "department_knew_on": day, "has_my_number": False}
    given = {"department": w.department, "values": values, "figures": figures.parse("2名分")}
    return given | {"on": DAY, "actor": w.clerk}


def cancel_result(w):
    reporting.cancel_incident(w.result, reason=REASON, actor=w.office)


@start(on=DAY)
def kind(w):
    w.kind = factories.IncidentKindFactory(name="誤送付")


@start(kind)
def reported(w):
    w.incident = reporting.report_incident(**report_of(w))


def accept(w):
    reporting.accept_incident(w.incident, actor=w.office)


@start(reported)
def accepted(w):
    accept(w)


@start(accepted)
def answered(w):
    factories.answered(w.incident, DAY)


@start(accepted)
def spread(w):
    w.spread = factories.spread(w.incident, DAY, whom=Whom(all_departments=True))
    w.answer = w.spread.answers.get(department=w.other_department)
    given = {"reply": SpreadReply.FOUND, "note": "1件あった。", "lock": w.answer.lock}
    spread_answers.answer_spread(w.answer, on=DAY, actor=w.other_clerk, **given)


@start(accepted)
def second_organ(w):
    w.elections = DepartmentFactory(name="選挙課", parent=OrganFactory(name="選挙管理委員会"))


@start(kind)
def last_years(w):
    factories.confirmed(reporting.accept_incident(reporting.report_incident(**report_of(w, "R6.5.10")), actor=w.office))


@start(accepted)
def worded(w):
    factories.confirmed(w.incident, DAY)


@start(accepted)
def announced(w):
    PublicationPolicy(basis="公表基準").save_as(w.office, action="edit_reference")
    w.incident.store_as(w.office, action="publish_incident", publication="at_once", published_on=str(DAY))
    factories.confirmed(w.incident)
    w.release = factories.sent(w.incident, StatementKind.PRESS_RELEASE, DAY)


PAIRS = [
    Pair(
        "post_release",
        announced,
        lambda w: postings.post_release(w.release, on=DAY, actor=w.office),
        lambda w: postings.take_down_release(w.release, reason=REASON, actor=w.office),
    ),
    Pair(
        "report_incident",
        kind,
        lambda w: reporting.report_incident(**report_of(w)),
        cancel_result,
        stays=CANCELLED_INCIDENT,
    ),
    Pair(
        "report_related_incident",
        second_organ,
        lambda w: relations.report_related_incident(
            w.incident, **report_of(w) | {"department": w.elections, "actor": w.office}
        ),
        cancel_result,
        stays=CANCELLED_INCIDENT,
    ),
    Pair(
        "accept_incident",
        reported,
        accept,
        lambda w: reversals.undo_incident_acceptance(w.incident, reason=REASON, actor=w.office),
        stays={"Incident.receipt_*: None -> *": "a number is given once"},
    ),
    Pair(
        "cancel_incident",
        accepted,
        lambda w: reporting.cancel_incident(w.incident, reason=REASON, actor=w.office),
        lambda w: reversals.undo_incident_cancellation(w.incident, reason=REASON, actor=w.office),
    ),
    Pair(
        "edit_tellings",
        accepted,
        lambda w: tellings.edit_tellings(w.incident, values=TELLING | {"persons": 2}, on=DAY, actor=w.clerk),
        lambda w: tellings.remove_telling(w.result, reason=REASON, actor=w.clerk),
        stays={"FactRecord gained *": "it stays with its removed telling, and only a telling in use is read"},
    ),
    Pair(
        "draft_statement",
        worded,
        lambda w: statements.draft_statement(
            w.incident, kind=StatementKind.PRESS_RELEASE, law="", paper_day=DAY, actor=w.office
        ),
        lambda w: statements.drop_statement(w.result, reason=REASON, actor=w.office),
        stays=dict.fromkeys(
            ["Statement gained status=dropped *", "StatementSection gained *", "Dispatch gained status=dropped *"],
            "nothing is deleted: the draft stays, marked as dropped",
        ),
        stays_again=dict.fromkeys(
            ["Dispatch.status: * -> 'dropped'", "Dispatch gained status=draft *"], "each draft has its own dispatch"
        ),
    ),
    Pair(
        "close_incident",
        answered,
        lambda w: reporting.close_incident(w.incident, on=DAY, actor=w.office),
        lambda w: reporting.reopen_incident(w.incident, reason=REASON, actor=w.office),
    ),
    Pair(
        "close_spread",
        spread,
        lambda w: spreading.close_spread(w.spread, on=DAY, actor=w.office),
        lambda w: spreading.reopen_spread(w.spread, due_on=DUE, reason=REASON, on=DAY, actor=w.office),
    ),
    Pair(
        "report_found",
        spread,
        lambda w: spread_answers.report_found(
            w.answer, **report_of(w) | {"department": w.other_department, "actor": w.other_clerk}
        ),
        cancel_result,
        stays=CANCELLED_INCIDENT
        | {
            "SpreadAnswer.found_id: None -> *": "the incident can be restored; while it is cancelled, it does not count"
        },
    ),
    Pair(
        "publish_yearly_table",
        last_years,
        lambda w: yearly_tables.publish_yearly_table(LAST_YEAR, on=DAY, actor=w.office),
        lambda w: yearly_tables.edit_yearly_table(
            LAST_YEAR, breaks="", note="", issued_on=None, reason=REASON, lock=w.result.lock, on=DAY, actor=w.office
        ),
        stays={
            "YearlyTable gained fiscal_year=2024": "an empty row, as good as none",
            "KeptPaper gained sheet=incident-table *": "what was published is kept",
        },
    ),
]
