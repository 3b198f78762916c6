"""見せかた: what the pages of 業務登録 show, gathered for the templates."""

from datetime import date

from django.db.models import Exists, QuerySet
from django.http import Http404, QueryDict
from django.shortcuts import get_list_or_404
from django.urls import reverse

from nerima_core.common import regime
from nerima_core.common.text import parse_pk
from nerima_core.history.record_history import RecordHistory
from nerima_core.organization import features, rules
from nerima_core.organization.models import User
from nerima_core.printing.errors import NoLayout
from registry.activities import links, sheets
from registry.activities.corrections import ACTIVITIES
from registry.activities.custom_fields.sheets import with_registration_time
from registry.activities.field_display import differences, lines
from registry.activities.models import Activity, ActivityTransfer, ActivityVersion, CustomField
from registry.activities.scans import SCANS
from registry.filing.plan_changes.change_menu import change_menu
from registry.filing.plan_changes.services import plan_changes_for_entry
from registry.filing.procedure import transitions
from registry.filing.procedure.entry_page import Button, EntryPage, buttons_to, versions_visible_to
from registry.filing.sheets.lines import SheetLine


class ActivityPage(EntryPage):
    """One business as its page shows it on a day."""

    register, compare = ACTIVITIES, differences
    editors = {
        "edit_activity": Button("編集", route="resume_activity"),
        "edit_collecting_forms": Button("帳票を編集", icon="docs"),
    }

    def __init__(self, user: User, pk: int, day: date, today: date, query: QueryDict) -> None:
        """Raises Http404 where the user may see none of its versions."""
        if parse_pk(str(pk)) is None:  # unlike a lookup by key, one by relation hands it to the database
            raise Http404
        rows = with_registration_time(visible_versions(user, Activity(pk=pk)))
        versions = get_list_or_404(SCANS.asked(rows.select_related("activity"), user))
        super().__init__(user, versions, day, today, query)
        shown, registered = self.shown, self.registered
        self.activity = activity = shown.activity
        files = transitions.parts_of(self.pending)[1:] if self.pending else []
        self.companions = [one for one in files if rules.may_on(user, f"view_{one._meta.model_name}", one)]
        self.deceased_article = regime.on(day).living_only if shown.has_deceased else ""
        is_coming = shown.valid_from is not None and today <= day < shown.valid_from
        self.links = links.counts([activity.pk], shown.valid_from if is_coming else day)[activity.pk]
        self._read_sheet(day)
        self.takes_records = features.is_on("proposal_list")
        self.scans = SCANS.panel(versions)
        self.buttons = self._buttons(user)
        self.menu = change_menu(user, registered, today, is_busy=shown.under_way, was_changed=shown.has_plan_changes)
        if registered and rules.may_in_state(user, ACTIVITIES.correct, shown.status):
            self.corrections.insert(1, ("帳票の誤記を訂正", reverse("correct_collecting_forms", args=[shown.pk])))
        is_open = registered and not registered[0].abolished_on
        self.may_transfer = is_open and rules.may_in_state(user, "transfer_activity", shown.status)
        self.transfers = transfers_of(shown)
        undoable = (one for one in self.transfers if not one.is_undone and rules.may(user, "undo_activity_transfer"))
        self.last_transfer = last = next(undoable, None)
        self.is_transfer_due = last is not None and ActivityTransfer.objects.due(today).filter(pk=last.pk).exists()

    def _read_sheet(self, day: date) -> None:
        """Fill the boxes 有／無 as of the day, or of its last day once it has ended."""
        shown = self.shown
        is_new = not (shown.valid_from or shown.replaces_id)
        boxes = sheets.boxes_as_filed([shown]).get(shown.pk, {}) if is_new else links.boxes_of(self.links)
        if shown.last_day and shown.last_day < day:
            boxes = links.boxes([shown.activity_id], shown.last_day)[shown.activity_id]
        for version in filter(None, (shown, self.baseline)):
            version.link_boxes = boxes
        try:
            self.entry.read(sheets.CODE, self.baseline)
        except NoLayout:
            self.lines = lines(shown)
        else:
            notices = "\n".join(form.notice_line for form in shown.forms_in_use)
            self.entry.answers = [SheetLine("notices", "利用目的の明示", notices)] if notices else []

    def _buttons(self, user: User) -> list[Button]:
        if self.pending:
            return buttons_to(self.pending.pk, self.steps, rules.allowed(user, list(self.steps), self.pending))
        last = next(iter(self.registered), None)
        needs_number = last and not (last.activity.number or last.abolished_on)
        if needs_number and rules.may_in_state(user, "number_activity", last.status):  # the office's, of every 課
            return [Button("業務登録番号を付ける", url=reverse("number_activity", args=[last.pk]))]
        return []


def transfers_of(version: ActivityVersion) -> list[ActivityTransfer]:
    """Those of the business of a row of `visible_versions`, newest first; no statement without any."""
    rows = ActivityTransfer.objects.filter(activity=version.activity_id)
    return list(rows.select_related("source__parent", "target__parent").reverse()) if version.has_transfers else []


def visible_versions(user: User, activity: Activity) -> QuerySet:
    """As `versions_visible_to`; each knows its `first_registered_on`."""
    rows = versions_visible_to(ActivityVersion.objects.filter(activity=activity), user).with_first_registered_on()
    rows = rows.annotate(
        has_transfers=Exists(ActivityTransfer.objects.filter(activity=activity)),
        has_plan_changes=Exists(plan_changes_for_entry(ActivityVersion(activity=activity))),
        has_custom_fields=Exists(CustomField.objects.all()),
    )
    return rows.prefetch_related("collecting_forms")


def story(user: User, activity: Activity) -> RecordHistory:
    """Of the activity, the versions that `user` may see, its transfers and its scans."""
    versions = list(visible_versions(user, activity))
    return RecordHistory(versions, [activity, *(transfers_of(versions[0]) if versions else []), *SCANS.every(versions)])
