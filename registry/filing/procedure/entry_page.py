"""What the page of an activity and the page of a file show alike."""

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
from registry.filing.states import UNDECIDED, ActivityStatus
from registry.filing.timeline import Version


class Button(NamedTuple):
    """A step that is open to this person now."""

    label: str
    look: str = "btn-n"
    icon: str = "pen"
    url: str = ""
    route: str = ""  # where it is not the action's own


def buttons_to(pk: int, steps: Mapping[str, Button], allowed: Collection[str]) -> list[Button]:
    """Those of `steps`, by action, that are `allowed`, each leading to its page for the row `pk`."""
    return [
        button._replace(url=reverse(button.route or action, args=[pk]))
        for action, button in steps.items()
        if action in allowed
    ]


def in_sight(versions: QuerySet, user: User) -> QuerySet:
    """Those of one entry's `versions` that `user` may see, newest first, those under way before all.

    Each knows whether one is `under_way`, seen or not, and whether it `has_comments` that were kept.
    """
    rows = versions.annotate(under_way=Exists(versions.filter(status__in=UNDECIDED)))
    rows = rows.annotate(has_comments=Exists(versions.filter(pk=OuterRef("pk"), comments__state=CommentState.KEPT)))
    rows = rules.permitted(rows, user, f"view_{versions.model._meta.model_name}")
    return rows.order_by(F("valid_from").desc(nulls_first=True), "-pk").select_related("department__parent")


def _kept_comments(user: User, versions: Sequence[Any], shown: Version) -> list[Comment]:
    """Return those on the version that is shown and on later filings, such as a change whose day is still to come."""
    return [
        comment
        for version in versions
        if version.pk >= shown.pk and version.has_comments and rules.may_on(user, "read_cell_comments", version)
        for comment in version.comments.filter(state=CommentState.KEPT).select_related("written_by")
    ]


class EntryPage:
    """An entry on a day: `shown` is the version in force then, else the next, else the last, else the draft.

    The `query` may name the version under way as `version`, and ask for marks by `changes`.
    `pending` is the version under way, and `undecided` the same where it is a change. The buttons are those of today.
    """

    register: ClassVar[Register]
    editors: ClassVar[Mapping[str, Button]]  # by action
    compare: ClassVar[Callable[[Version, Version], list[Difference]]]

    def __init__(self, user: User, versions: Sequence[Version], day: date, today: date, query: QueryDict) -> None:
        register, compare = self.register, type(self).compare
        self.pending = pending = next((one for one in versions if one.status in UNDECIDED), None)
        is_submitted = pending is not None and pending.status == ActivityStatus.SUBMITTED
        self.needs_return = is_submitted and not rules.may(user, register.register)
        self.registered = registered = [one for one in versions if one.status == ActivityStatus.REGISTERED]
        in_force = next((one for one in registered if one.in_force(day)), None)
        # A first draft that was withdrawn stays to be read by those who saw it.
        first = next((version for version in versions if version.replaces_id is None), versions[0])
        asked = pending if pending and str(pending.pk) == query.get("version") and not pending.ends_on else None
        coming = [version for version in registered if version.valid_from and version.valid_from > day]
        self.shown = shown = asked or in_force or next(iter(coming[-1:] or registered), pending or first)
        self.marks = query.get("changes", "1" if asked else "") == "1"
        self.baseline = next((former for former in registered if self.marks and former.pk == shown.replaces_id), None)
        self.entry = EntrySheet(shown, RecordHistory(registered).numbered)
        self.comments = _kept_comments(user, versions, shown)
        self.state = shown.state_on(day)
        self.is_withdrawn = shown.status == ActivityStatus.WITHDRAWN
        self.was_registered = self.is_withdrawn and shown.history.filter(status=ActivityStatus.REGISTERED).exists()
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
        """Return what registry/entries/filed.html shows."""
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
        """By action, those of the pending version. A request for 廃止 has no words to edit."""
        if self.pending is None:
            return {}
        is_returned = self.pending.return_reason and not self.pending.ends_on
        submit_label = "差戻しに対応" if is_returned else _submit_label()
        is_with_head = self.pending.status == ActivityStatus.AWAITING_HEAD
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
    """An only officer hands nothing to their own office."""
    town = municipality.last_read()
    if town.has_one_officer:
        return "内容を確定"
    return "確認して提出" if town.head_approves_filings else municipality.localize("情報公開課へ提出")
