"""見せかた: what the pages of 業務登録 show, gathered for the templates."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from django.db.models import Exists, F, QuerySet
from django.urls import reverse

from common import municipality, regime
from files.scanning import Panel
from history.changes import Entry
from history.conflicts import Difference
from history.stories import Story
from organization import modules, rules
from organization.models import User
from registry import links
from registry.corrections import ACTIVITIES
from registry.models import UNDECIDED, Activity, ActivityStatus, ActivityTransfer, ActivityVersion, FiledVersion
from registry.plans.menu import Menu, change_menu
from registry.plans.services import of_entry
from registry.procedure import filings, menu
from registry.reading import Line, differences, lines
from registry.scans import SCANS
from registry.schedule import Scheduled, scheduled_abolition, scheduled_changes


@dataclass(frozen=True)
class Button:
    """A step that is open to this person now."""

    label: str
    url: str
    look: str
    icon: str


def label_of(action: str, label: str) -> str:
    """A button's words in this municipality; an only officer hands nothing to their own office."""
    town, is_submission = municipality.last_read(), action in ("submit_activity", "submit_personal_file")
    if is_submission and town.has_one_officer:
        return "内容を確定"
    return "確認して提出" if is_submission and town.head_approves_filings else municipality.localize(label)


_BUTTONS = {
    "edit_activity": ("編集", "btn-n", "pen"),
    "withdraw_activity": ("取下げ", "btn-n", "dash"),
    "submit_activity": ("情報公開課へ提出", "btn-p", "chev"),
    "approve_activity": ("確認して承認", "btn-p", "check"),
    "number_activity": ("業務登録番号を付ける", "btn-n", "pen"),
    "return_activity": ("差戻し", "btn-d", "back"),
    "register_activity": ("登録", "btn-p", "check"),
    "edit_collecting_forms": ("帳票を編集", "btn-n", "docs"),
}


_UNDECIDED_STEPS = [
    "edit_activity", "edit_collecting_forms", "withdraw_activity", "return_activity", "submit_activity",
    "approve_activity", "register_activity",
]  # fmt: skip


def buttons(user: User, version: ActivityVersion, actions: list[str]) -> list[Button]:
    """Those of `actions` that `user` may take on `version`; one statement."""
    return _buttons(version, actions, rules.allowed(user, actions, version))


def _buttons(version: ActivityVersion, actions: list[str], open_now: Collection[str]) -> list[Button]:
    return [
        Button(label_of(action, label), reverse(action, args=[version.pk]), look, icon)
        for action in actions
        for label, look, icon in [_BUTTONS[action]]
        if action in open_now
    ]


@dataclass(frozen=True)
class ActivityPage:
    """One business as its page shows it on a day."""

    activity: Activity
    shown: ActivityVersion
    state: tuple[str, str]
    lines: list[Line]
    undecided: ActivityVersion | None
    differences: list[Difference]
    scheduled: list[Scheduled]
    companions: list[FiledVersion]  # the files that are filed with what is undecided
    registered: list[ActivityVersion]
    events: list[Entry]
    deceased_article: str
    links: list[links.LinkCount]
    buttons: list[Button]
    scans: Panel
    menu: Menu
    corrections: list[tuple[str, str]]
    may_transfer: bool
    transfers: list[ActivityTransfer]
    last_transfer: ActivityTransfer | None  # the one that this user may undo
    is_transfer_due: bool
    takes_records: bool


def activity_page(user: User, activity: Activity, day: date, today: date) -> ActivityPage:
    """The version in force on `day`, else the newest registered, the draft, what was withdrawn.

    The change under way is compared with what it replaces, and the buttons are those of today, whatever day is asked.
    """
    versions = list(SCANS.asked(visible_versions(user, activity), user))
    undecided = next((version for version in versions if version.status in UNDECIDED), None)
    registered = [version for version in versions if version.status == ActivityStatus.REGISTERED]
    in_force = next((version for version in registered if version.in_force(day)), None)
    # A first draft that was withdrawn stays to be read by those who saw it.
    shown = in_force or next(iter(registered), undecided or versions[0])
    changing = undecided if registered else None
    replaced = next((version for version in registered if changing and version.pk == changing.replaces_id), shown)
    companions = filings.parts_of(undecided)[1:] if undecided else []
    transfers = transfers_of(shown)
    last = next((one for one in transfers if not one.is_undone and rules.may(user, "undo_activity_transfer")), None)
    corrections = menu.corrections(ACTIVITIES, user, shown, registered)
    if corrections:
        corrections.insert(1, ("帳票の誤記を訂正", reverse("correct_collecting_forms", args=[shown.pk])))
    return ActivityPage(
        activity=activity,
        shown=shown,
        state=state_of(shown, day),
        lines=lines(shown),
        undecided=changing,
        differences=differences(replaced, changing) if changing else [],
        scheduled=[
            *scheduled_changes(shown, registered, today, differences=differences),
            *scheduled_abolition(registered[0].abolished_on if registered else None, today),
        ],
        companions=[one for one in companions if rules.may_on(user, f"view_{one._meta.model_name}", one)],
        registered=registered,
        events=Story(versions).outcomes,
        deceased_article=regime.on(day).living_only if shown.has_deceased else "",
        links=links.counts([activity.pk], day)[activity.pk],
        buttons=_open_buttons(user, undecided, registered),
        menu=change_menu(user, registered, today, is_busy=shown.under_way, was_changed=shown.has_plan_changes),
        scans=SCANS.panel(versions),
        corrections=corrections + menu.undo_of_withdrawal(ACTIVITIES, user, versions),
        may_transfer=rules.may_in_state(user, "transfer_activity", shown.status) and not registered[0].abolished_on,
        takes_records=modules.is_on("proposal_list"),
        transfers=transfers,
        last_transfer=last,
        is_transfer_due=last is not None and ActivityTransfer.objects.due(today).filter(pk=last.pk).exists(),
    )


def transfers_of(version: ActivityVersion) -> list[ActivityTransfer]:
    """Those of the business of a row of `visible_versions`, newest first; no statement without any."""
    rows = ActivityTransfer.objects.filter(activity=version.activity_id)
    return list(rows.select_related("source__parent", "target__parent").reverse()) if version.has_transfers else []


def _open_buttons(user: User, undecided: ActivityVersion | None, registered: list[ActivityVersion]) -> list[Button]:
    if undecided is not None:
        return buttons(user, undecided, _UNDECIDED_STEPS[2:] if undecided.ends_on else _UNDECIDED_STEPS)
    needs_number = registered and not (registered[0].activity.number or registered[0].abolished_on)
    if needs_number and rules.may_in_state(user, "number_activity", registered[0].status):  # the office's, of every 課
        return _buttons(registered[0], ["number_activity"], ["number_activity"])
    return []


def visible_versions(user: User, activity: Activity) -> QuerySet:
    """The versions of a business that `user` may see, newest first, those under way before all.

    Each knows whether one is `under_way`, seen or not, and its `first_registered_on`.
    """
    under_way = ActivityVersion.objects.filter(activity=activity, status__in=UNDECIDED)
    rows = activity.versions.with_first_registered_on().annotate(
        under_way=Exists(under_way),
        has_transfers=Exists(ActivityTransfer.objects.filter(activity=activity)),
        has_plan_changes=Exists(of_entry(ActivityVersion(activity=activity))),
    )
    versions = rules.permitted(rows, user, "view_activityversion")
    newest_first = versions.order_by(F("valid_from").desc(nulls_first=True), "-pk")
    return newest_first.select_related("department__parent", "activity").prefetch_related("collecting_forms")


def story(user: User, activity: Activity) -> Story:
    """Of the activity, the versions that `user` may see, its transfers and its scans."""
    versions = list(visible_versions(user, activity))
    return Story(versions, [activity, *(transfers_of(versions[0]) if versions else []), *SCANS.every(versions)])


def state_of(version: ActivityVersion, day: date) -> tuple[str, str]:
    """状態 of a version on `day`: a code for the look (template tag state_chip) and its words."""
    if version.status != ActivityStatus.REGISTERED:
        if version.status == ActivityStatus.DRAFT and version.return_reason:
            return "returned", "差戻し"
        return version.status, version.get_status_display()
    if version.in_force(day):
        return "in_force", "有効"
    if version.abolished_on and version.abolished_on <= day:
        return "ended", "廃止"
    return ("ended", "終了") if version.valid_from <= day else ("scheduled", "効力発生前")
