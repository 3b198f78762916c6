"""What has changed in the case since a statement was drafted."""

from collections.abc import Sequence
from copy import copy
from datetime import date

from django.utils import timezone

from incidents.models import LEAK_REPORTS, Counted, Statement, StatementKind, StatementStatus
from incidents.statements import composition, form_items
from incidents.statements.checks import behind_the_facts, no_longer_true, wording_of
from incidents.statements.facts import Facts, facts_of
from incidents.statements.joint_releases import incidents_of
from nerima_core.common import municipality
from nerima_core.dispatches.models import Approval, Dispatch, Mode, approval_mode
from nerima_core.history.facts import ChangedFact, Fact, changes
from nerima_core.organization.municipality import organ_name

DATE_SECTION = "when"  # it prints the paper's own date


def day_at_issue(paper_day: date) -> date:
    """The day whose facts a draft must tell: one that is approved here is dated today at the earliest."""
    today = timezone.localdate()
    return today if paper_day < today and approval_mode() == Mode.IN_APPLICATION else paper_day


def has_left(statement: Statement, dispatch: Dispatch) -> bool:
    """Return whether the user has said that this draft went out on its date (`departures.note_departure`)."""
    return bool(dispatch.options.get("sent_on") == str(statement.paper_day))


def facts_day(statement: Statement, dispatch: Dispatch) -> date:
    """Return the day whose facts a draft must tell."""
    return statement.paper_day if has_left(statement, dispatch) else day_at_issue(statement.paper_day)


def dated(statement: Statement, day: date) -> Statement:
    """A copy, not to be saved."""
    moved = copy(statement)
    moved.paper_day = day
    return moved


def head_facts(statement: Statement, facts: Sequence[Facts] = ()) -> list[Fact]:
    """Those outside its sections, on the day of the paper. `issuer` and `title` are named as the fields they fill."""
    wording = wording_of(statement)
    facts = facts or [facts_of(one, statement.paper_day) for one in incidents_of(statement)]
    title = composition.title_of(facts[0], statement.law, wording, statement.kind)
    issuer = composition.issuer_of(*facts)
    # Outside the municipality a 課 alone names nobody: the 実施機関 reports, and a notice says whose 課 it is.
    if wording.get("letterhead"):
        issuer = form_items.signer(statement)
    elif statement.kind in LEAK_REPORTS:
        issuer = organ_name(form_items.sender(statement))
    elif statement.kind == StatementKind.NOTICE:
        issuer = municipality.current().qualified(issuer)[:200]
    to = Fact("recipients", "通知の対象者", "、".join(facts[0].figures[Counted.AFFECTED]))
    return [
        *([to] if statement.kind == StatementKind.NOTICE else []),
        Fact("issuer", "発出者", issuer),
        Fact("title", "件名", composition.joint_title(len(facts), wording) if facts[1:] else title),
    ]


def changes_of(statement: Statement, dispatch: Dispatch, day: date) -> list[ChangedFact]:
    """Of a draft that is to bear `day`. Each section records what it was drafted from itself."""
    if statement.status != StatementStatus.DRAFT or (statement.key and statement.key.erased_at):
        return []
    then = dated(statement, day)
    found = changes(dispatch.made_from, head_facts(then), dispatch.key) if dispatch.made_from else []
    return found + changed_sections(then, with_date=day == statement.paper_day, is_fixed=is_fixed(dispatch))


def is_fixed(dispatch: Dispatch) -> bool:
    """Return whether a draft may have its approval. Where that is given on paper, nothing here shows it."""
    return dispatch.approval not in ("", Approval.RETURNED) or approval_mode() != Mode.IN_APPLICATION


def changed_sections(statement: Statement, *, with_date: bool = True, is_fixed: bool = True) -> list[ChangedFact]:
    """Those that would be drafted otherwise now; of a paper that `is_fixed`, only where it is no longer true."""
    found = no_longer_true(statement) if is_fixed else behind_the_facts(statement)
    behind = [one for one in found if with_date or one.key != DATE_SECTION]
    return [ChangedFact(one.heading or "本文", one.drafted, vars(one)["now"]) for one in behind]
