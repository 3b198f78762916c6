"""What an app tells this package about one kind of outgoing paper. It registers its kinds in `AppConfig.ready`."""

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

Options = Mapping[str, Any]  # what is typed on the page of issue and printed on the paper, as JSON


@dataclass(frozen=True)
class Description:
    """A paper as the register lists it. `title` names no person; with a `key`, typed texts are encrypted."""

    title: str
    organ: str
    day: date
    number: str = ""
    case: int | None = None
    key: CaseKey | None = None
    is_number_private: bool = False


@dataclass(frozen=True)
class LayoutUse:
    """How a paper is made from its layout, which is that of `day`.

    entered  returns what was entered, as texts in any nesting of lists and mappings
    render   returns the paper's plain text with the given layout
    """

    layout: sheets.Layout
    day: date
    entered: Callable[[], object]
    render: Callable[[sheets.Layout], str]


class PaperKind:
    """One kind of paper.

    action       the rule and the route of its issue; `route` is that of its own page
    read_action  who may open that page
    ways         how it is sent, the usual way first; none for what is published, and not in the register
    print_route  that of its PDF
    refresh_action     the rule of the button that takes the new facts
    blank_number_note  what a blank 文書番号 does; with it, the step that ends the draft asks for the number
    is_dated_at_issue  whether it has `set_day`
    is_resent_as_new   whether a paper that came back is drafted again, because it bears an address and periods
    subject_models     the tables whose writes can leave a draft without its subject (`orphans`)
    """

    code: str
    label: str
    model: Any
    action: str
    route: str
    read_action: str
    print_route = ""
    has_harmless_title = False  # True declares that its title never has typed text, so mail may show it
    issue_label = "発出"  # the home's button once it is approved
    case_model: type[Model] | None = None  # to which `Dispatch.case` leads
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
        """What `Dispatch.row` holds."""
        return int(row.pk)

    def get(self, key: int) -> Any:
        """The paper."""
        return self.model.objects.get(pk=key)

    def lock(self, key: int) -> Any:
        """The paper, under the lock that its own services take."""
        return self.model.objects.select_for_update().get(pk=key)

    def url(self, dispatch: Dispatch, route: str = "") -> str:
        """Of its own page, or of `route`."""
        return reverse(route or self.route, args=[*filter(None, [dispatch.case]), dispatch.row])

    def issue_url(self, dispatch: Dispatch) -> str:
        """Where it is issued."""
        return self.url(dispatch, self.action)

    def pdf_url(self, dispatch: Dispatch) -> str:
        """Return the URL of its PDF; empty for a kind without one."""
        return self.url(dispatch, self.print_route) if self.print_route else ""

    def case_of(self, dispatch: Dispatch) -> tuple[type[Model], int]:
        """Return the model and the key of the case under which the home lists it."""
        if self.case_model and dispatch.case:
            return self.case_model, dispatch.case
        return self.model, dispatch.row

    def desk_url(self, dispatch: Dispatch) -> str:
        """Where its case has one page on which it is approved and issued; else empty."""
        return ""

    def describe(self, row: Any, options: Options) -> Description:
        """For the register."""
        raise NotImplementedError

    def with_typed_number(self) -> Q:
        """Match its dispatches, but those whose 文書番号 the application gave."""
        return Q(kind=self.code)

    def notice_name(self, dispatch: Dispatch) -> str:
        """Return what a notice calls the paper. The name leaves by mail, and outlives the case."""
        return dispatch.title[:150] if self.has_harmless_title else self.label

    def page(self, row: Any, options: Options) -> str:
        """The finished page as HTML. An approval holds as long as this stays the same."""
        raise NotImplementedError

    def facts(self, row: Any) -> Sequence[Fact]:
        """What a draft would be made from now, the addressee first; nothing that follows its own date."""
        return ()

    def changes(self, row: Any, dispatch: Dispatch) -> list[ChangedFact]:
        """Of a draft. A kind that stores the snapshot in its own row overrides this and `refresh_url`."""
        return changes(dispatch.made_from, self.facts(row), dispatch.key) if dispatch.made_from else []

    def changes_since_issue(self, row: Any) -> list[ChangedFact]:
        """Of an issued paper: what speaks against sending it now."""
        return []

    def take_facts(self, row: Any, on: date, actor: Actor) -> None:
        """Save the present facts into the locked draft, and keep what a person wrote."""

    def refresh_url(self, row: Model, dispatch: Dispatch) -> str:
        """The target of the button that takes the new facts."""
        return reverse(self.refresh_action, args=[dispatch.pk])

    def may_move_day(self, row: Any) -> bool:
        """Say whether this draft may get another date when it is issued."""
        return self.is_dated_at_issue

    def set_day(self, row: Any, day: date) -> None:
        """Date a draft, with the days counted from its date; unsaved. Raise where it cannot bear `day`."""
        raise NotImplementedError

    def dated_page(self, row: Any, options: Options) -> str:
        """Return the page of a draft after `set_day`, with whatever else its issue takes from that date."""
        return self.page(row, options)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        """Raise what would keep `actor` from issuing it, the approval apart."""
        raise NotImplementedError

    def bundle(self, row: Any) -> Sequence[Any]:
        """Return the drafts that may share its 決裁, itself included, in the order in which they take effect."""
        return [row]

    def to_submit(self, row: Any) -> Sequence[Any]:
        """Return those of the bundle that a request for its approval would include now."""
        return [row]

    def issued_lead(self, row: Any) -> Dispatch | None:
        """Return the issued paper beside which this draft was approved elsewhere."""
        return None

    def held_back(self) -> QuerySet:
        """Return the issued papers that nobody has to send, because they are served in another way."""
        return self.model.objects.none()

    def note_look(self, row: Any, actor: Actor) -> None:
        """Log that its approver reads it, where it names a person."""

    def cautions(self, row: Any) -> Iterable[str]:
        """What its approver should know, a sentence each."""
        return ()

    def layout_use(self, row: Any, options: Options) -> LayoutUse | None:
        """Return how a draft is made from its layout, so that `omissions` finds what an edited one leaves out."""
        raise NotImplementedError

    def drafters(self, row: Any) -> set[int]:
        """The users who have written it."""
        return set(self.model.history.filter(id=row.pk).values_list("history_user_id", flat=True))

    def why_not_approver(self, row: Any, approver: User | str, on: date) -> str:
        """A sentence where this user, or whom this typed text names, must not approve it."""
        return ""

    def case_began_on(self, row: Any) -> date:
        """No approval of it can be older. It is the day of an event, never that on which a row was typed."""
        return date.min

    def may_go_first(self, row: Any) -> bool:
        """Whether it may be approved after its issue."""
        return False

    def ways_of(self, row: Any) -> Sequence[str]:
        """`ways`, where they depend on the paper."""
        return self.ways

    def follow_approval(self, row: Model, dispatch: Dispatch, on: date, actor: Actor) -> bool:
        """Bring its case in line with `dispatch.approved_on`, which a return has emptied. Whether that redated it."""
        return False

    def follow_sending(self, row: Any, dispatch: Dispatch, before: date | None, on: date, actor: Actor) -> None:
        """Bring its case in line with `dispatch.counts_from`, which was `before`; raise where it cannot be."""

    def follow_cancellation(self, dispatch: Dispatch, on: date, actor: Actor) -> None:
        """Bring its case in line with its cancellation, whether it was sent or not."""

    def sending_note(self, row: Any, dispatch: Dispatch) -> str:
        """Return what else recording its sending does, in sentences."""
        return ""

    def sending_cautions(self, row: Any) -> list[str]:
        """Return the warnings to show before an issued paper is first sent."""
        return []

    def sending_questions(self, row: Any, on: date) -> dict[str, Field]:
        """Return what its case asks when the sending is first entered."""
        return {}

    def take_sending_answers(self, row: Any, answers: Mapping[str, Any], on: date, actor: Actor) -> str:
        """Act on them once the sending is recorded, and return a sentence that says what was done."""
        return ""

    def url_after_sending(self, row: Any) -> str:
        """Return where its first sending leads on to; empty for the page from which the user came."""
        return ""

    def revocation_note(self, row: Any) -> str:
        """Return what stays when its sending is revoked or it is cancelled, in sentences."""
        return ""

    def resends_as_new(self, row: Any) -> bool:
        """`is_resent_as_new`, where it depends on the paper."""
        return self.is_resent_as_new

    def draft_correction(self, row: Any, sentence: str, on: date, actor: Actor) -> Any:
        """A new draft with the words of `row`, beginning with `sentence`."""
        raise NotImplementedError

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        """Of these papers, those whose ground was cancelled, each with the words that say so. One query."""
        return {}

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        """The keys of the drafts whose subject is gone: all, or those about the `written` rows of `subject_models`."""
        return []

    def issued_rows(self) -> QuerySet:
        """All that have gone out, each with its `issued_on`."""
        return self.model.objects.filter(status="issued")


def finished_page(code: str, row: Any, day: date) -> str:
    """The sheet `code` of a row, without the mark of a draft."""
    sheet = sheets.get(code)
    return sheets.render_fragment(sheet, {**sheet.values(row), "mark": ""}, sheets.layout_for(sheet, row, today=day))


def register(*kinds: PaperKind) -> None:
    """Make them known by their codes, which are stored."""
    REGISTERED_KINDS.update({kind.code: kind for kind in kinds})


def get(code: str) -> PaperKind:
    """Raises KeyError."""
    return cast(PaperKind, REGISTERED_KINDS[code])


def of(dispatch: Dispatch) -> PaperKind:
    """Return the kind of the paper that `dispatch` belongs to."""
    return get(dispatch.kind)


def every() -> list[PaperKind]:
    """In the order of their apps."""
    return [get(code) for code in REGISTERED_KINDS]
