"""Whatever is not finished is somebody's. `STATES` says of every model with states what is finished, and what waits."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache

from django.apps import apps
from django.db.models import Model, Q
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.dispatches import kinds
from nerima_core.history.result_cache import ResultCache, _with_rows
from nerima_core.organization.models import User, Ward
from nerima_core.web.tasks import queries
from nerima_core.web.tasks.sources import row_of
from registry.records.states import UNDECIDED

STATE_FIELDS = ("status", "state", "stage")


@dataclass(frozen=True)
class States:
    """
    ends     the states in which nothing is left to do
    only     which of its other rows are open at all
    through  (row): the rows whose task stands for it too
    waits    by state, the day or the outsider for which it may wait. A home must then show it among what is awaited
    is_waiting  (row, task): whether it does wait, where the state alone does not say
    """

    ends: str = ""
    only: Q = field(default_factory=Q)
    through: Callable = lambda row: ()
    waits: Mapping[str, str] = field(default_factory=dict)
    is_waiting: Callable = lambda row, task: True


def _papers(kind, row):
    return list(apps.get_model("dispatches.Dispatch").objects.filter(kind=kind, row=row.pk))


def _of_paper(row):
    return [*_papers(row.PAPER_KIND, row), getattr(row, "incident", None) or getattr(row, "case", None)]


def _of_request(row):
    papers = apps.get_model("dispatches.Dispatch").objects.filter(kind="letter", case=row.pk)
    return [*papers, *row.referrals.all(), *row.corrections.all()]


def _request_waits(row, task):
    """It waits until a day that has not passed, and only for an appeal or for a requester who was granted something."""
    if task.target is None or task.target < timezone.localdate():
        return False
    granted = row.outcomes.standing().filter(kind__in=["full", "partial"], notified_on__isnull=False)
    return granted.exists() or row.appeals.standing().exists()


def _of_dispatch(row):
    paper = kinds.of(row).get(row.row)
    corrections = row.corrections.filter(status="draft")
    return [paper, *corrections, *(getattr(paper, name, None) for name in ("incident", "case", "meeting"))]


def _of_proposal(row):
    meetings = [item.meeting for item in row.agenda_items.filter(is_removed=False)]
    return [*meetings, *row.outofpurposeuseversions.all(), *row.inquiries.all()]


def _with_proposal(row):
    return [row.proposal, *_of_proposal(row.proposal)]


def _of_minutes(row):
    return [row.meeting, *_papers("minutes", row)]


_DECIDED = "decided reported notified rejected withdrawn migrated"
_SHEET = States(_DECIDED, through=_with_proposal)
_PLAN_IS_OPEN = Q(plan__closed_on=None, plan__self_check=True)
# Former registers hold withdrawals that nobody closed.
_OLD_WITHDRAWAL = Q(status="withdrawn", received_on__lt=timezone.localdate() - timedelta(days=365))
_UNANSWERED = apps.get_model("incidents.SpreadAnswer").objects.waiting()
STATES = {
    "organization.AccessChange": States("approved rejected done"),
    "registry.ActivityVersion": States("registered withdrawn"),
    "registry.PlanChange": States("draft registered withdrawn"),  # it shares an activity's states, and is never a draft
    "file_register.PersonalFileVersion": States("registered withdrawn", through=lambda row: [row.filed_with]),
    "records.Proposal": States(_DECIDED, through=_of_proposal),
    **{f"records.{kind}Version": _SHEET for kind in ("OutOfPurposeUse", "Outsourcing", "Linkage", "Provision")},
    "records.ReviewComment": States("done kept", Q(proposal__status__in=UNDECIDED), _with_proposal),
    "records.Inquiry": States("answered closed", ~Q(proposal__status="withdrawn")),
    "records.RenewalBatch": States("approved withdrawn"),
    "records.Survey": States("closed", through=lambda row: row.sheets.all()),
    "records.SurveySheet": States("submitted unanswered"),
    # The worker finishes a running one, and its failure is a task on 稼働状況.
    "disposal.Disposal": States("running decided", Q(items__status="due"), lambda row: row.items.all()),
    "disposal.DisposalItem": States(
        "unfilled extended out disposed", through=lambda row: [row.disposal, *row.disposal.items.all()]
    ),
    "dispatches.Dispatch": States("dropped sent replaced cancelled", through=_of_dispatch),
    "incidents.Incident": States("closed cancelled"),
    "incidents.Statement": States("issued dropped", through=_of_paper),
    "incidents.Spread": States(
        "closed",
        through=lambda row: row.answers.all(),
        only=~Q(pk__in=_UNANSWERED.filter(department=None).values("spread")),  # that answer is held to waiting
    ),
    "disclosures.DisclosureRequest": States(
        "closed",
        Q(erased_on=None) & ~_OLD_WITHDRAWAL,
        _of_request,
        waits={"decided": "for a party or the 審査会, until a day"},
        is_waiting=_request_waits,
    ),
    "disclosures.Copy": States(
        "approved returned", ~Q(document__case__status="closed"), lambda row: [row.document, row.document.case]
    ),
    "disclosures.Letter": States("issued dropped", Q(case__erased_on=None), _of_paper),
    "assessments.Assessment": States(
        "done dropped", through=lambda row: [row.work], waits={"running": "the hearing's last day, or the meeting"}
    ),
    "audits.Audit": States("settled dropped"),
    "audits.AuditFinding": States("done withdrawn", ~Q(audit__status="dropped"), lambda row: [row.audit]),
    "audits.AuditPaper": States("issued dropped", through=_of_paper),
    "complaints.Complaint": States("answered cancelled erased"),
    "safeguards.SelfCheck": States("submitted", _PLAN_IS_OPEN),
    "safeguards.SelfCheckAnswer": States("done", Q(reply="unmet", sheet__status="submitted"), lambda row: [row.sheet]),
    "councils.Meeting": States("closed cancelled", waits={"convened": "its day, once notice and packet are done"}),
    "councils.CouncilLetter": States("issued dropped", through=_of_paper),
    "councils.Amendment": States("enacted", waits={"draft": "the assembly"}),
    "councils.Minutes": States("published", Q(meeting__is_public=True) | ~Q(status="settled"), _of_minutes),
    "councils.MinutesCorrection": States(
        "published abandoned", Q(minutes__meeting__is_public=True), lambda row: _of_minutes(row.minutes)
    ),
    "councils.FollowUp": States("reported dropped", waits={"answered": "the next meeting"}),
    "reports.AnnualReport": States("issued", through=lambda row: _papers("annual-report", row)),
    # These have no column for it: a day says that they are done.
    "incidents.Measure": States(only=Q(pk__in=apps.get_model("incidents.Measure").objects.promised())),
    "incidents.SpreadAnswer": States(
        only=Q(pk__in=_UNANSWERED),
        through=lambda row: [] if row.department_id else [row.spread],
        waits={"": "for a body outside the municipality, whose answer the office enters"},
    ),
    "disclosures.Referral": States(only=Q(answered_on=None, is_removed=False, case__status="open")),
    "complaints.ComplaintReferral": States(
        only=Q(pk__in=apps.get_model("complaints.ComplaintReferral").objects.waiting())
    ),
    "reports.VisitFinding": States(only=Q(improved_on=None, is_removed=False)),
}
EXEMPT = {
    "notices.Job": "the worker moves it, and notifies whoever started it",
    "django_tasks_database.DBTaskResult": "the worker's queue",
    "exchange.ImportRun": "an upload has written nothing until it is applied, and may be abandoned",
    "file_register.CellComment": "a remark on a version, whose filing is the task",
    "disclosures.Mark": "a box on a page of a copy, which is its request's task",
}


def state_field(model):
    """None for a model without states."""
    return next((one for one in model._meta.concrete_fields if one.name in STATE_FIELDS and one.choices), None)


def state_of(row):
    """Empty without such a column."""
    column = state_field(type(row))
    return getattr(row, column.name) if column else ""


@cache
def _open(label):
    model, declared = apps.get_model(label), STATES[label]
    rows = model._default_manager.filter(declared.only).distinct()
    column = state_field(model)
    return rows.exclude(**{f"{column.name}__in": declared.ends.split()}) if column else rows


def open_rows(labels=STATES):
    """Of these models. Most have none, which one query tells."""
    probes = [_open(label) for label in labels]
    with_rows = _with_rows(probes)
    return [row for probe in probes if probe in with_rows for row in probe.all()]


def _rows_of(item):
    """What a source's item is about."""
    parts = [row_of(item), *(getattr(item, name, None) for name in ("work", "batch")), *getattr(item, "blocked", ())]
    reports = apps.get_model("reports.AnnualReport").objects
    if isinstance(item, Ward):  # which stands for last year's report, stored or not
        parts += reports.filter(fiscal_year=fiscal_year.of(timezone.localdate()) - 1)
    return [one for one in parts if isinstance(one, Model)]


_MODEL_OF = {"renewals": "records.RenewalBatch", "report_to_issue": "reports.AnnualReport"}  # not that of its rows


def holders_of(rows, *, only_known=False):
    """{row: (user, task)} of those that an active account has as its own task, or awaits where they may wait.

    `only_known` asks just the users and sources that have held a row in the same state before.
    """
    stand_for = {row: {row, *filter(None, STATES[row._meta.label].through(row))} for row in rows}
    day, held = timezone.localdate(), {}
    for user in User.objects.filter(is_active=True).order_by("pk") if stand_for else ():
        unheld = stand_for.keys() - held.keys()
        known_keys = {key for row in unheld for key in _known_sources(user, row)}
        if only_known and not known_keys:
            continue
        labels = {one._meta.label for row in unheld for one in stand_for[row]}
        for source in queries.sources_offered_to(user, day) if labels else ():
            if len(held) == len(stand_for) or (only_known and source.key not in known_keys):
                continue
            is_about_them = source.code == "missing_accounts" or _MODEL_OF.get(source.code, _label(source)) in labels
            if source.is_live or not is_about_them:
                continue
            for item, task in (pair for found in queries.find_own([source]) for pair in found.read_all()):
                for row, its in stand_for.items():
                    if task and its.intersection(_rows_of(item)) and (not task.is_awaited or _may_wait(row, task)):
                        held.setdefault(row, (user, task))
                        _known_sources(user, row).add(source.key)
    return held


def _known_sources(user, row):
    return _KNOWN_SOURCES.setdefault((user.pk, row._meta.label, state_of(row)), set())


_KNOWN_SOURCES = {}


def _may_wait(row, task):
    declared = STATES[row._meta.label]
    return state_of(row) in declared.waits and declared.is_waiting(row, task)


def _label(source):
    if (key := source.key) not in _LABELS:
        _LABELS[key] = source.rows().model._meta.label
    return _LABELS[key]


_LABELS = {}


def ownerless(labels=STATES):
    """The open rows of these models that are on nobody's home. For the state machines."""
    rows = open_rows(labels)
    kept, ResultCache.get = (
        ResultCache.get,
        lambda memo, key, compute, trail=None: compute(),
    )  # a rollback repeats the trail's keys
    try:
        # Asking every source for every user after each step would take most of a machine's time.
        held = holders_of(rows, only_known=True)
        held |= holders_of([row for row in rows if row not in held])
    finally:
        ResultCache.get = kept
    return [row for row in rows if row not in held]


def of_apps(*names):
    """The labels of their models."""
    return [label for label in STATES if label.partition(".")[0] in names]
