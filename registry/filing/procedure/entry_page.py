"""The data and buttons that an activity's page and a file's page have in common."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from typing import Any, ClassVar, NamedTuple

from django.db.models import Exists, F, OuterRef, QuerySet
from django.http import HttpRequest, QueryDict
from django.urls import reverse

from nerima_core.common import municipality
from nerima_core.common.views import AsOf
from nerima_core.history.conflicts import Difference
from nerima_core.history.record_history import RecordHistory
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.procedure import correction_links
from registry.filing.procedure.register_interface import Register
from registry.filing.scheduled_notes import scheduled_abolition, scheduled_changes
from registry.filing.sheets.comment_base import Comment, CommentState
from registry.filing.sheets.entry_sheet import EntrySheet
from registry.filing.states import UNDECIDED, FilingStatus
from registry.filing.timeline import Version


class Button(NamedTuple):
    """A button for an action, such as submitting, on the page of a business activity or a personal data file."""

    label: str
    look: str = "btn-n"
    icon: str = "pen"
    url: str = ""
    route: str = ""  # the URL name, if it differs from the action's code


def buttons_to(pk: int, steps: Mapping[str, Button], allowed: Collection[str]) -> list[Button]:
    """Return the buttons in `steps` whose action is `allowed`, each with the URL of its page for the row `pk`."""
    return [
        button._replace(url=reverse(button.route or action, args=[pk]))
        for action, button in steps.items()
        if action in allowed
    ]


def versions_visible_to(versions: QuerySet, user: User) -> QuerySet:
    """Return the versions of one activity or file that `user` may see, newest first, with undated ones on top.

    Each is annotated with `under_way`, whether any version, visible or not, is still being drafted or reviewed, and
    `has_comments`, whether it has reviewers' comments that need no answer.
    """
    rows = versions.annotate(under_way=Exists(versions.filter(status__in=UNDECIDED)))
    rows = rows.annotate(has_comments=Exists(versions.filter(pk=OuterRef("pk"), comments__state=CommentState.KEPT)))
    rows = rules.permitted(rows, user, f"view_{versions.model._meta.model_name}")
    return rows.order_by(F("valid_from").desc(nulls_first=True), "-pk").select_related("department__parent")


def _kept_comments(user: User, versions: Sequence[Any], shown: Version) -> list[Comment]:
    """Return the reviewers' comments that need no answer (参考), on the `shown` version and on later ones.

    "Later" means created after it. Only the comments that `user` may read are included.
    """
    return [
        comment
        for version in versions
        if version.pk >= shown.pk and version.has_comments and rules.may_on(user, "read_cell_comments", version)
        for comment in version.comments.filter(state=CommentState.KEPT).select_related("written_by")
    ]


class EntryPage:
    """The content of the page of a business activity or a personal data file, as of `day`.

    `shown` is the version in force then, else the next, else the last, else the draft. `pending` is the version that is
    still being drafted or reviewed. `undecided` is the same, but None if no version is registered yet. In `query`,
    `version` may select the pending version, and `changes` highlights the differences from the previous one. The
    buttons are those of today.
    """

    register: ClassVar[Register]
    editors: ClassVar[Mapping[str, Button]]  # the edit buttons, by action code
    compare: ClassVar[Callable[[Version, Version], list[Difference]]]

    def __init__(self, user: User, versions: Sequence[Version], day: date, today: date, query: QueryDict) -> None:
        register, compare = self.register, type(self).compare
        self.pending = pending = next((one for one in versions if one.status in UNDECIDED), None)
        is_submitted = pending is not None and pending.status == FilingStatus.SUBMITTED
        self.needs_return = is_submitted and not rules.may(user, register.register)
        self.registered = registered = [one for one in versions if one.status == FilingStatus.REGISTERED]
        in_force = next((one for one in registered if one.in_force(day)), None)
        # A first draft that was withdrawn stays readable for those who could see it.
        first = next((version for version in versions if version.replaces_id is None), versions[0])
        asked = pending if pending and str(pending.pk) == query.get("version") and not pending.ends_on else None
        coming = [version for version in registered if version.valid_from and version.valid_from > day]
        self.shown = shown = asked or in_force or next(iter(coming[-1:] or registered), pending or first)
        self.marks = query.get("changes", "1" if asked else "") == "1"
        self.baseline = next((former for former in registered if self.marks and former.pk == shown.replaces_id), None)
        self.entry = EntrySheet(shown, RecordHistory(registered).numbered)
        self.comments = _kept_comments(user, versions, shown)
        self.state = shown.state_on(day)
        self.is_withdrawn = shown.status == FilingStatus.WITHDRAWN
        self.was_registered = self.is_withdrawn and shown.history.filter(status=FilingStatus.REGISTERED).exists()
        self.call_off = shown.call_off if self.was_registered else None
        if self.call_off:
            self.state = shown.status, self.call_off.label
        self.undecided = change = pending if registered else None
        replaced = next((one for one in registered if change and one.pk == change.replaces_id), shown)
        self.differences = compare(replaced, change) if change else []
        self.scheduled = [
            *scheduled_changes(shown, registered, today, differences=compare),
            *scheduled_abolition(register.abolition(registered[0])[0] if registered else None, today),
        ]
        self.corrections = [
            *correction_links.corrections(register, user, shown, registered),
            *correction_links.undo_of_withdrawal(register, user, versions),
        ]

    def context(self, request: HttpRequest, asked: AsOf) -> dict[str, object]:
        """Return the template context for registry/entries/filed.html."""
        return {
            "page": self,
            "entry": self.entry,
            "marks": self.marks,
            "comments": self.comments,
            "as_of": asked,
            "has_day": bool(request.GET.get("as_of")) and not asked.error,
            "is_in_force": self.shown.in_force(asked.day),
        }

    @property
    def changed_labels(self) -> list[str]:
        return [difference.label for difference in self.differences]

    @property
    def steps(self) -> dict[str, Button]:
        """The buttons to edit, submit, approve, register, return or withdraw the version in progress, by action code.

        A request to abolish (廃止) the activity or file has no edit buttons.
        """
        if self.pending is None:
            return {}
        is_returned = self.pending.return_reason and not self.pending.ends_on
        submit_label = "差戻しに対応" if is_returned else _submit_label()
        is_with_head = self.pending.status == FilingStatus.AWAITING_HEAD
        review = self.register.approve if is_with_head else self.register.register
        return {
            **({} if self.pending.ends_on else self.editors),
            self.register.withdraw: Button("取下げ", icon="dash"),
            self.register.send_back: Button("差戻し", "btn-d", "back", route=review),
            self.register.submit: Button(submit_label, "btn-p", "chev"),
            self.register.approve: Button("確認して承認", "btn-p", "check"),
            self.register.register: Button("登録", "btn-p", "check"),
        }


def _submit_label() -> str:
    """Return the submit button's label, which says "finalize" if one officer does all the municipality's
    privacy work.
    """
    town = municipality.last_read()
    if town.has_one_officer:
        return "内容を確定"
    return "確認して提出" if town.head_approves_filings else municipality.localize("情報公開課へ提出")
