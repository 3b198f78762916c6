"""What has changed in the case since a statement was drafted."""

from copy import copy
from datetime import date

from django.utils import timezone

from incidents.external_documents import drafts
from incidents.models import Statement
from incidents.statements import composition, form_items
from incidents.statements.checks import behind_the_facts, has_letterhead, no_longer_true, wording_of
from nerima_core.dispatches.models import Approval, Dispatch, Mode, approval_mode
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.fact_snapshots import ChangedFact, Fact, changes
from nerima_core.organization.municipality import organ_name


def day_at_issue(paper_day: date) -> date:
    """The day whose facts a draft must tell: one that is approved here is dated today at the earliest."""
    today = timezone.localdate()
    return today if paper_day < today and approval_mode() == Mode.IN_APPLICATION else paper_day


def has_left(statement: Statement, dispatch: Dispatch) -> bool:
    """Return whether the user has said that this draft went out on its date (`backdated_drafts.note_departure`)."""
    return bool(dispatch.options.get("sent_on") == str(statement.paper_day))


def facts_day(statement: Statement, dispatch: Dispatch) -> date:
    """Return the day whose facts a draft must tell."""
    return statement.paper_day if has_left(statement, dispatch) else day_at_issue(statement.paper_day)


def dated(statement: Statement, day: date) -> Statement:
    """A copy, not to be saved."""
    moved = copy(statement)
    moved.paper_day = day
    return moved


def head_facts(statement: Statement) -> list[Fact]:
    """Those outside its sections, on the day of the paper. `issuer` and `title` are named as the fields they fill."""
    if not statement.law:
        return drafts.head_facts(statement)
    issuer = form_items.signer(statement) if has_letterhead(statement) else organ_name(form_items.sender(statement))
    title = composition.title_of(statement.law, wording_of(statement))
    return [Fact("issuer", "発出者", issuer), Fact("title", "件名", title)]


def changes_of(statement: Statement, dispatch: Dispatch, day: date) -> list[ChangedFact]:
    """Of a draft that is to bear `day`. Each section records what it was drafted from itself."""
    if statement.status != PaperStatus.DRAFT or (statement.key and statement.key.erased_at):
        return []
    then = dated(statement, day)
    if not statement.law:  # one that has left is recorded with the words that it had
        return [] if has_left(statement, dispatch) else drafts.changes_of(then, dispatch)
    found = changes(dispatch.made_from, head_facts(then), dispatch.key) if dispatch.made_from else []
    behind = no_longer_true(then) if is_fixed(dispatch) else behind_the_facts(then)
    return found + [ChangedFact(row.heading or "本文", row.drafted, vars(row)["now"]) for row in behind]


def is_fixed(dispatch: Dispatch) -> bool:
    """Return whether a draft may have its approval. Where that is given on paper, nothing here shows it."""
    return dispatch.approval not in ("", Approval.RETURNED) or approval_mode() != Mode.IN_APPLICATION
