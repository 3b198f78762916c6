"""Finds the unusual changes (通常と異なる操作) that no second person saw, or that bypassed a register's procedure."""

from collections.abc import Mapping
from datetime import date
from functools import cache, reduce
from operator import or_
from typing import Any

from django.db.models import Case, DateTimeField, Exists, ExpressionWrapper, F, OuterRef, Q, Subquery, When
from django.db.models.functions import TruncDate

from disclosures.models import Copy
from nerima_core.dispatches.models import IN_FORCE, Approval, Dispatch
from nerima_core.exchange.lives import ACTION as IMPORT
from nerima_core.exchange.models import ImportRun, RunState
from nerima_core.history.models import TrackedModel, TrackedWrites
from nerima_core.organization.models import AccessChange, AccessChangeStatus, Assignment, Role
from nerima_core.organization.paper_approvals import AFTERWARDS, SKIPPED
from oversight.audits.models import IndexedChange
from oversight.audits.models.changes import BY_PERSON
from oversight.audits.trail.searching import found
from oversight.audits.trail.unusual import CORRECTIONS, SHOWN
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.filing.procedure.version_writes import Status
from registry.records.proposals.self_approvals import OWN_FILINGS
from registry.records.sheets.kinds import KINDS

_SHEETS = [kind.model for kind in KINDS.values()]
_VERSIONS: list[type[TrackedModel]] = [ActivityVersion, PersonalFileVersion, *_SHEETS]
# Regular expressions that match action codes by their prefix.
_ASKING = "submit_|request_(approval|renewal)"
_PROCEDURE = "^((submit|approve|accept|register|decide|reject|report|schedule|unschedule)_|withdraw_proposal)"
_EARLIER = IndexedChange.objects.filter(
    register=OuterRef("register"), record=OuterRef("record"), sequence__lt=OuterRef("sequence")
).order_by("-sequence")


def without_second_person(since: date, until: date) -> dict[str, list[IndexedChange]]:
    """Return the period's changes that no second person saw in the system, as a dict by kind, newest first.

    Examples are self-approvals and approvals given on paper. Each kind has at most `SHOWN` + 1 changes.
    """
    # Skip these models, because the step of a proposal or yearly renewal that writes them is listed itself.
    parts = [model._meta.label_lower for model in _SHEETS]
    parts += ["records.renewalline", "records.renewalsheetline", "records.periodend"]
    return _by_kind(since, until, _kinds_without_second_person(), BY_PERSON & ~Q(register__in=parts))


def without_procedure(since: date, until: date) -> dict[str, list[IndexedChange]]:
    """Return the period's changes that bypassed the filing procedure, as a dict by kind, newest first.

    These are imports, including those run by a command, and direct registrations or changes. Each kind has at most
    `SHOWN` + 1 changes.
    """
    return _by_kind(since, until, _kinds_without_procedure(), ~Q(fields=""))


@cache  # the conditions never change, and building them takes longer than running them
def _kinds_without_second_person() -> Mapping[str, Q]:
    issues = Dispatch.history.filter(id=OuterRef("id"), history_id__lt=OuterRef("history_id"), status__in=IN_FORCE)
    issued = Q(status__in=IN_FORCE) & ~Exists(issues)
    asked_and_approved = Q(action__regex="^(approve|register)_", actor=_last_actor(_ASKING))
    asked_and_approved &= Q(actor=_last_actor(f"{_ASKING}|approve_"))
    own_access = Q(user=F("actor"), status=AccessChangeStatus.DONE)
    typed_later = (issued | Q(action="record_approval")) & Q(approval_typed_on__isnull=False)
    return {
        "紙の決裁（事後入力）": Q(reason__contains=SKIPPED, reason__endswith=AFTERWARDS)
        | _history_matches(Dispatch, typed_later),
        "紙の決裁": Q(reason__contains=SKIPPED) | _history_matches(Dispatch, issued & Q(approval=Approval.RECORDED)),
        "自ら起案して提出": Q(action__in=OWN_FILINGS) | _head_filed(ActivityVersion) | _head_filed(PersonalFileVersion),
        "自己承認": asked_and_approved
        | Q(action__in=["confirm_improvement", "confirm_remedy"], actor=_last_actor("report_(improvement|remedy)"))
        | _history_matches(Copy, Q(action="approve_copy", is_self_approved=True))
        | _history_matches(AccessChange, own_access),
        "決裁を経ない発出": _history_matches(
            Dispatch, issued & ~Q(approval__in=[Approval.APPROVED, Approval.RECORDED])
        ),
    }


@cache
def _kinds_without_procedure() -> Mapping[str, Q]:
    in_force = Q(valid_from__isnull=False)
    overwritten = reduce(or_, (_history_matches(model, in_force & Q(history_type="~")) for model in _VERSIONS))
    written = reduce(or_, (_history_matches(model, in_force & ~_grants_abolition(model)) for model in _VERSIONS))
    # Given the plain OR, SQLite would try the registers' changes of all years, instead of people's in the period.
    written = Q(Case(When(written, then=True), default=False))
    is_known = Q(action__regex=_PROCEDURE) | Q(action__in=[IMPORT, *CORRECTIONS])
    return {
        "取込みによる上書き": Q(action=IMPORT) & overwritten,
        "取込み": _history_matches(ImportRun, Q(action=IMPORT, status=RunState.APPLIED)),
        "直接の登録・変更": BY_PERSON & ~is_known & written,
    }


def _history_matches(model: type[TrackedWrites], condition: Q) -> Q:
    """Return a Q object for the indexed changes of `model` whose history row meets `condition`."""
    history = model.history  # type: ignore[attr-defined]
    # Compared as a range, or SQLite would search by the date, which all rows of an import share.
    moment = OuterRef("written_at")
    rows = history.filter(condition, id=OuterRef("record"), history_date__range=(moment, moment))
    return Q(register=model._meta.label_lower) & Q(Exists(rows))


def _head_filed(model: type[TrackedModel]) -> Q:
    """Return a Q object for the changes in which a department head submitted their own draft straight to the office.

    This happens where filings need no approval.
    """
    day: Any = TruncDate(ExpressionWrapper(OuterRef("history_date"), DateTimeField()))
    writer = OuterRef("history_user_id")
    heads = Assignment.objects.as_of(day).filter(user=writer, role=Role.HEAD, department=OuterRef("department"))
    drafted = model.history.filter(id=OuterRef("id"), history_type="+", history_user_id=writer)
    return _history_matches(
        model, Q(Exists(heads), Exists(drafted), action__startswith="submit_", status=Status.SUBMITTED)
    )


def _grants_abolition(model: type[TrackedModel]) -> Q:
    """Return a Q for a register entry's history rows written when the office accepted a request to abolish it."""
    requests = model.history.filter(replaces=OuterRef("id"), ends_on__isnull=False, action__startswith="register_")
    return Q(Exists(requests.filter(request_id=OuterRef("request_id"))))


def _last_actor(actions: str) -> Subquery:
    return Subquery(_EARLIER.filter(action__regex=f"^({actions})").values("actor")[:1])


def _by_kind(since: date, until: date, kinds: Mapping[str, Q], among: Q) -> dict[str, list[IndexedChange]]:
    """Return the period's audit trail changes that match `among`, each under the first of `kinds` that it matches.

    Each kind is limited to its newest `SHOWN` + 1 changes. Those beyond that limit are left out.
    """
    rows = found({"since": since, "until": until}).filter(among).order_by("-written_at", "-sequence")
    listed: dict[str, list[IndexedChange]] = {}
    rest = rows
    for kind, condition in kinds.items():
        listed[kind] = list(rest.filter(condition)[: SHOWN + 1])
        # Negating the condition would also drop the rows for which it is NULL.
        is_cut_off = len(listed[kind]) > SHOWN
        taken = rows.filter(condition).values_list("pk", flat=True) if is_cut_off else [row.pk for row in listed[kind]]
        rest = rest.exclude(pk__in=taken)
    return listed
