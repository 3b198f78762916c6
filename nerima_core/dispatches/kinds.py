"""Defines `PaperKind`, through which an app plugs one kind of outgoing document into this workflow.

Each app registers its kinds in `AppConfig.ready`.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, cast

from django.db.models import Model, Q, QuerySet
from django.forms import Field
from django.urls import reverse

from nerima_core.dispatches.models import AUDIT, OFFICE, REGISTERED_KINDS, Dispatch
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.fact_snapshots import ChangedFact, Fact, changes
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User
from nerima_core.printing import sheets

Options = Mapping[str, Any]  # JSON values that are entered on the issue page and printed on the document
# Each function returns the dispatches that another app will send inside its own mailing, so they get no "send" task.
ENCLOSURES: list[Callable[[], QuerySet[Dispatch]]] = []


@dataclass(frozen=True)
class Description:
    """The details of a document that the register of issued documents (発出簿) lists.

    `title` must not name a person. `key` encrypts the Dispatch's sealable fields, such as the approver's comment.
    `number` is encrypted only with `is_number_private`.
    """

    title: str
    organ: str
    day: date
    number: str = ""
    case: int | None = None
    key: CaseKey | None = None
    is_number_private: bool = False


@dataclass(frozen=True)
class LayoutUse:
    """The layout that applies to a document on `day`, with callables for finding the input that it leaves out.

    entered  returns the user's input, as texts in any nesting of lists and mappings
    render   returns the document's plain text when rendered with the given layout
    """

    layout: sheets.Layout
    day: date
    entered: Callable[[], object]
    render: Callable[[sheets.Layout], str]


class PaperKind:
    """The base class for one kind of outgoing document, with the hooks that the approval and sending workflow calls.

    action       the permission rule and URL name for issuing a document
    route        the URL name of the document's own page
    read_action  the permission that is needed to open that page
    ways         the sending methods, the usual one first; empty for a published document, which the register omits
    print_route  the URL name of the document's PDF
    refresh_action     the permission rule of the button that updates a draft with the current facts
    blank_number_note  help text on leaving the document number (文書番号) blank; if set, the issue step asks for it
    is_dated_at_issue  whether the document is dated when issued; if so, the kind implements `set_day`
    is_resent_as_new   whether an undelivered document is drafted again, because it states an address and periods
    subject_models     the models whose writes can leave a draft without its subject (see `orphans`)
    """

    code: str
    label: str
    model: Any
    action: str
    route: str
    read_action: str
    print_route = ""
    has_harmless_title = False  # True promises that titles never contain user input, so emails may show them
    issue_label = "発出"  # label of the home page's button for an approved draft
    case_model: type[Model] | None = None  # the model whose key `Dispatch.case` stores
    desk = OFFICE
    ways: Sequence[str] = ()
    can_be_corrected = False
    refresh_action = "refresh_dispatch"
    blank_number_note = ""
    is_dated_at_issue = is_resent_as_new = False
    subject_models: Collection[type[Model]] = ()

    @property
    def approver_label(self) -> str:
        return "監査の担当者" if self.desk == AUDIT else "課長"

    def key_of(self, row: Any) -> int:
        """Return the key under which `Dispatch.row` stores this document; by default its primary key."""
        return int(row.pk)

    def get(self, key: int) -> Any:
        """Fetch the document whose key, as stored in `Dispatch.row`, is `key`."""
        return self.model.objects.get(pk=key)

    def lock(self, key: int) -> Any:
        """Fetch the document with this key, taking the same database lock as the document's own services."""
        return self.model.objects.select_for_update().get(pk=key)

    def url(self, dispatch: Dispatch, route: str = "") -> str:
        """Return the URL of the document's own page, or of the URL name `route` for that document."""
        return reverse(route or self.route, args=[*filter(None, [dispatch.case]), dispatch.row])

    def issue_url(self, dispatch: Dispatch) -> str:
        """Return the URL of the page on which the document is issued."""
        return self.url(dispatch, self.action)

    def pdf_url(self, dispatch: Dispatch) -> str:
        """Return the URL of the document's PDF, or "" if this kind has none."""
        return self.url(dispatch, self.print_route) if self.print_route else ""

    def case_of(self, dispatch: Dispatch) -> tuple[type[Model], int]:
        """Return the model and key of the case under which the home page lists the document.

        A document without a case is listed under its own model and key.
        """
        if self.case_model and dispatch.case:
            return self.case_model, dispatch.case
        return self.model, dispatch.row

    def desk_url(self, dispatch: Dispatch) -> str:
        """Return the URL of the case page on which the document is approved and issued, or "" if there is none."""
        return ""

    def describe(self, row: Any, options: Options) -> Description:
        """Return the document's title, organ, date and number for the register of issued documents."""
        raise NotImplementedError

    def with_typed_number(self) -> Q:
        """Return a Q for this kind's dispatches, except those with an automatic document number (文書番号)."""
        return Q(kind=self.code)

    def notice_name(self, dispatch: Dispatch) -> str:
        """Return the name by which notifications refer to the document: its title if harmless, else the kind's label.

        The name is sent by email and outlives the case.
        """
        return dispatch.title[:150] if self.has_harmless_title else self.label

    def page(self, row: Any, options: Options) -> str:
        """Return the finished document as HTML.

        A change in this output voids the draft's approval, unless the workflow itself filled in a date.
        """
        raise NotImplementedError

    def facts(self, row: Any) -> Sequence[Fact]:
        """Return the current facts from which this draft would be made, the addressee first.

        Leave out anything that depends on the draft's own date.
        """
        return ()

    def changes(self, row: Any, dispatch: Dispatch) -> list[ChangedFact]:
        """Return the facts that have changed since the draft was made.

        A kind that stores the snapshot of facts in its own row overrides this and `refresh_url`.
        """
        return changes(dispatch.made_from, self.facts(row), dispatch.key) if dispatch.made_from else []

    def changes_since_issue(self, row: Any) -> list[ChangedFact]:
        """Return the facts that have changed since the document was issued, and that argue against sending it now."""
        return []

    def take_facts(self, row: Any, on: date, actor: Actor) -> None:
        """Update and save the locked draft with the current facts, keeping the text that a person wrote."""

    def refresh_url(self, row: Model, dispatch: Dispatch) -> str:
        """Return the URL to which the button posts that updates the draft with the current facts."""
        return reverse(self.refresh_action, args=[dispatch.pk])

    def needs_issue_page(self, row: Any) -> bool:
        """Return whether the issue page has a question that a one-click issue would skip."""
        return False

    def may_change_date(self, row: Any) -> bool:
        """Return whether this draft's date may be changed when it is issued."""
        return self.is_dated_at_issue

    def set_day(self, row: Any, day: date) -> None:
        """Set the draft's date to `day`, and recompute the dates that depend on it. Does not save.

        Raise DomainError or ValidationError if the draft cannot have that date.
        """
        raise NotImplementedError

    def dated_page(self, row: Any, options: Options) -> str:
        """Return the draft's HTML after `set_day`, including anything else that issuing derives from that date."""
        return self.page(row, options)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        """Raise an error if anything other than a missing approval prevents `actor` from issuing the document."""
        raise NotImplementedError

    def bundle(self, row: Any) -> Sequence[Any]:
        """Return the drafts that may share one approval (決裁), including `row`, in order of taking effect."""
        return [row]

    def to_submit(self, row: Any) -> Sequence[Any]:
        """Return the drafts that an approval request for `row` would include now; by default only `row`."""
        return [row]

    def issued_lead(self, row: Any) -> Dispatch | None:
        """Return the Dispatch of the issued document that was approved together with this draft, or None.

        The issue page copies that document's recorded approval into its form.
        """
        return None

    def held_back(self) -> QuerySet:
        """Return the issued documents that get no "send" task, e.g. because they are delivered in another way."""
        return self.model.objects.none()

    def log_approver_access(self, row: Any, actor: Actor) -> None:
        """Log that the approver viewed the document, if it names a person. The default does nothing."""

    def cautions(self, row: Any) -> Iterable[str]:
        """Return warnings about the document for its approver, one sentence each."""
        return ()

    def layout_use(self, row: Any, options: Options) -> LayoutUse | None:
        """Return the draft's layout and input, from which `layout_omissions` finds what an edited layout leaves out.

        None skips that check.
        """
        raise NotImplementedError

    def drafters(self, row: Any) -> set[int]:
        """Return the primary keys of the users who created or edited the document."""
        return set(self.model.history.filter(id=row.pk).values_list("history_user_id", flat=True))

    def why_not_approver(self, row: Any, approver: User | str, on: date) -> str:
        """Return the reason why `approver` must not approve the document, or "" if there is none.

        `approver` is a user, or the text that was entered for an approval given outside the application.
        """
        return ""

    def case_began_on(self, row: Any) -> date:
        """Return the earliest date on which the document can have been approved or sent; by default `date.min`.

        Return the date of a real event in the case, never the date on which a row was entered.
        """
        return date.min

    def may_go_first(self, row: Any) -> bool:
        """Return whether the document may be issued first and approved afterwards."""
        return False

    def ways_of(self, row: Any) -> Sequence[str]:
        """Return the sending methods for this document. Override this if they vary; the default is `ways`."""
        return self.ways

    def on_approval_changed(self, row: Model, dispatch: Dispatch, on: date, actor: Actor) -> bool:
        """Update the document's case to match `dispatch.approved_on`; return whether that changed the document's date.

        `approved_on` is None after the approver has returned the document.
        """
        return False

    def on_sending_changed(self, row: Any, dispatch: Dispatch, before: date | None, on: date, actor: Actor) -> None:
        """Update the document's case after the effective sending date changed from `before` to
        `dispatch.effective_sent_on`.

        Raise an error if the case does not allow the change.
        """

    def on_cancelled(self, dispatch: Dispatch, on: date, actor: Actor) -> None:
        """Update the document's case after the document was cancelled, whether or not it had been sent."""

    def sending_note(self, row: Any, dispatch: Dispatch) -> str:
        """Return a note for the page that records the document's sending, or "".

        It may say what else then happens, what the user must still do, or why the document should not be sent.
        """
        return ""

    def sending_cautions(self, row: Any) -> list[str]:
        """Return the warnings to show before an issued document is first sent."""
        return []

    def sending_questions(self, row: Any, on: date) -> dict[str, Field]:
        """Return extra form fields, by name, to show when the document's sending is first recorded."""
        return {}

    def take_sending_answers(self, row: Any, answers: Mapping[str, Any], on: date, actor: Actor) -> str:
        """Apply the answers to `sending_questions` after the sending is recorded; return a message on what was done."""
        return ""

    def url_after_sending(self, row: Any) -> str:
        """Return the URL to redirect to after the document's first sending, or "" to go back to the previous page."""
        return ""

    def revocation_note(self, row: Any) -> str:
        """Return a note for the user on what stays in effect if the sending is revoked or the document cancelled."""
        return ""

    def resends_as_new(self, row: Any) -> bool:
        """Return whether this document must be drafted again after it comes back undelivered.

        The default is `is_resent_as_new`.
        """
        return self.is_resent_as_new

    def draft_correction(self, row: Any, sentence: str, on: date, actor: Actor) -> Any:
        """Create and return a new draft that corrects or resends `row`. It must print `sentence`, which cites `row`."""
        raise NotImplementedError

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        """Return a warning label, by key, for each of these documents whose basis was cancelled or has changed.

        Such a basis is a decision or a meeting, for example. Implementations should use a single query.
        """
        return {}

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        """Return the keys of the draft documents that are obsolete, such as those about a cancelled incident.

        `written` limits the search to drafts about those rows of `subject_models`; None checks all drafts.
        """
        return []

    def issued_rows(self) -> QuerySet:
        """Return all issued documents of this kind. Each must have an `issued_on` attribute."""
        return self.model.objects.filter(status="issued")


def finished_page(code: str, row: Any, day: date) -> str:
    """Render `row` as HTML in the printed form `code`, using the layout for `day` and without the "draft" mark."""
    sheet = sheets.get(code)
    return sheets.render_fragment(sheet, {**sheet.values(row), "mark": ""}, sheets.layout_for(sheet, row, today=day))


def register(*kinds: PaperKind) -> None:
    """Register document kinds under their codes, which `Dispatch.kind` stores."""
    REGISTERED_KINDS.update({kind.code: kind for kind in kinds})


def get(code: str) -> PaperKind:
    """Return the registered document kind with this code. Raises KeyError for an unknown code."""
    return cast(PaperKind, REGISTERED_KINDS[code])


def of(dispatch: Dispatch) -> PaperKind:
    """Return the kind of the document that `dispatch` belongs to."""
    return get(dispatch.kind)


def every() -> list[PaperKind]:
    """Return all registered document kinds, in the order in which their apps registered them."""
    return [get(code) for code in REGISTERED_KINDS]
