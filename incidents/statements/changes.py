"""Finds what has changed in an incident since one of its documents was drafted."""

from copy import copy
from datetime import date

from django.utils import timezone

from incidents.external_documents import drafts
from incidents.models import Statement
from incidents.statements import composition, form_items
from incidents.statements.checks import behind_the_facts, has_letterhead, no_longer_true, wording_of
from incidents.statements.sending_marks import was_already_sent
from nerima_core.dispatches.models import Approval, Dispatch, Mode, approval_mode
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.fact_snapshots import ChangedFact, Fact, changes
from nerima_core.organization.municipality import organ_name


def day_at_issue(paper_day: date) -> date:
    """Return the date that a draft dated `paper_day` will have when issued.

    If approvals are given in this application, that is today at the earliest.
    """
    today = timezone.localdate()
    return today if paper_day < today and approval_mode() == Mode.IN_APPLICATION else paper_day


def facts_day(statement: Statement, dispatch: Dispatch) -> date:
    """Return the date as of which an incident's draft document must state the facts.

    That is the draft's own date if the user marked it as already sent, else the date that it will have when issued.
    """
    return statement.paper_day if was_already_sent(statement, dispatch) else day_at_issue(statement.paper_day)


def dated(statement: Statement, day: date) -> Statement:
    """Return a copy of the statement with `day` as its date. The copy must not be saved."""
    moved = copy(statement)
    moved.paper_day = day
    return moved


def head_facts(statement: Statement) -> list[Fact]:
    """Return the issuer and the title that an incident's document should print, as of its date.

    The facts `issuer` and `title` are named after the fields that they fill. For a document that is not a report to the
    Commission, see `drafts.head_facts`, which may return other facts.
    """
    if not statement.law:
        return drafts.head_facts(statement)
    issuer = form_items.signer(statement) if has_letterhead(statement) else organ_name(form_items.sender(statement))
    title = composition.title_of(statement.law, wording_of(statement))
    return [Fact("issuer", "発出者", issuer), Fact("title", "件名", title)]


def changes_of(statement: Statement, dispatch: Dispatch, day: date) -> list[ChangedFact]:
    """Return how a draft differs from the facts as of `day`, or `[]` if it is not a draft or was erased.

    Each section is compared with the generated text that it stores. A draft that is marked as already sent also gives
    `[]`, unless it is a report to the Commission.
    """
    if statement.status != PaperStatus.DRAFT or (statement.key and statement.key.erased_at):
        return []
    then = dated(statement, day)
    if not statement.law:  # a document that was already sent is recorded with its text as sent
        return [] if was_already_sent(statement, dispatch) else drafts.changes_of(then, dispatch)
    found = changes(dispatch.made_from, head_facts(then), dispatch.key) if dispatch.made_from else []
    behind = no_longer_true(then) if is_possibly_approved(dispatch) else behind_the_facts(then)
    return found + [ChangedFact(row.heading or "本文", row.drafted, vars(row)["now"]) for row in behind]


def is_possibly_approved(dispatch: Dispatch) -> bool:
    """Return whether the draft must be treated as fixed, because its approval was requested or given.

    It always is if approvals are not given in this application, which then cannot know.
    """
    return dispatch.approval not in ("", Approval.RETURNED) or approval_mode() != Mode.IN_APPLICATION
