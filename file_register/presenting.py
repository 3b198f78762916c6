"""見せかた: what the pages of 個人情報ファイル show, gathered for the templates."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils.safestring import SafeString

from common import regime
from file_register import duties, sheets
from file_register.kinds import UNDECIDED, FileStatus
from file_register.models import FileActivity, FileCount, PersonalFile, PersonalFileVersion, PublicEntry
from file_register.publication import Decision
from file_register.reading import Line, differences, lines_beside, old_lines, withheld_lines
from file_register.scans import SCANS
from file_register.services.corrections import FILES
from files.scanning import Panel
from history.conflicts import Difference
from history.stories import Story
from organization import modules, rules
from organization.models import User
from registry.models import ActivityStatus, ActivityVersion
from registry.plans.menu import Menu, Option, actions_of, change_menu
from registry.presenting import Button, label_of
from registry.procedure import menu
from registry.schedule import Scheduled, scheduled_abolition, scheduled_changes
from web.sheets import sheet_html

_VERSION_BUTTONS = {
    "edit_personal_file": ("編集", "btn-n", "pen"),
    "withdraw_personal_file": ("取下げ", "btn-n", "dash"),
    "return_personal_file": ("差戻し", "btn-d", "back"),
    "submit_personal_file": ("情報公開課へ提出", "btn-p", "chev"),
    "approve_personal_file": ("確認して承認", "btn-p", "check"),
    "register_personal_file": ("登録", "btn-p", "check"),
    "rename_file_section": ("名称を変更", "btn-n", "pen"),
}
_UNDECIDED_STEPS = [
    "edit_personal_file", "withdraw_personal_file", "return_personal_file", "submit_personal_file",
    "approve_personal_file", "register_personal_file",
]  # fmt: skip
_PUBLIC_BUTTONS = {
    "publish_file_entry": "公表を記録",
    "correct_file_entry": "修正を記録",
    "remove_file_entry": "消除を記録",
}
_FILE_ACTIONS = [*_PUBLIC_BUTTONS, "count_personal_file", "correct_entry_days"]


def version_buttons(version: PersonalFileVersion, actions: list[str], open_now: set[str]) -> list[Button]:
    """Those of `actions` on `version` that are `open_now`."""
    return [
        Button(label_of(action, label), reverse(action, args=[version.pk]), look, icon)
        for action in actions
        for label, look, icon in [_VERSION_BUTTONS[action]]
        if action in open_now
    ]


def open_actions(user: User, version: PersonalFileVersion) -> set[str]:
    """What the permission table allows now on `version` and on its file; one statement, none for other roles."""
    same_version = PersonalFileVersion.objects.filter(pk=OuterRef("pk"))
    same_file = PersonalFile.objects.filter(pk=OuterRef("file"))
    rows = dict.fromkeys([*_VERSION_BUTTONS, *actions_of(FILES)], same_version) | dict.fromkeys(
        _FILE_ACTIONS, same_file
    )
    asked = {action: found for action, found in rows.items() if rules.may(user, action)}
    if not asked:
        return set()
    conditions = {action: Exists(rules.permitted(found, user, action)) for action, found in asked.items()}
    answers = PersonalFileVersion.objects.filter(pk=version.pk).values(**conditions).get()
    return {action for action in asked if answers[action]}


@dataclass(frozen=True)
class EntryRow:
    """公表した記載 as it stands on a day: "coming", "public" or "removed"; `is_ahead`: it has a day ahead of today."""

    entry: PublicEntry
    state: str
    is_ahead: bool


def entry_row(entry: PublicEntry, day: date, today: date) -> EntryRow:
    """How `entry` stands on `day`."""
    if entry.removed_on is not None and entry.removed_on <= day:
        state = "removed"
    else:
        state = "coming" if entry.published_on > day else "public"
    days = (entry.published_on, entry.corrected_on, entry.removed_on)
    return EntryRow(entry, state, any(each is not None and each > today for each in days))


def public_buttons(
    file: PersonalFile, entries: list[PublicEntry], open_now: set[str], *, held: PersonalFileVersion | None, today: date
) -> list[Button]:
    """What the office may note about the public registers as they stand today; `held` is in force today."""
    if entry := next((one for one in entries if one.removed_on is None or one.removed_on > today), None):
        actions = (
            ["correct_file_entry", "remove_file_entry"]
            if held and held.pk != entry.version_id
            else ["remove_file_entry"]
        )
    else:
        actions = ["publish_file_entry"] if held else []
    return [
        Button(_PUBLIC_BUTTONS[action], reverse(action, args=[file.pk]), "btn-n", "pen")
        for action in actions
        if action in open_now
    ]


@dataclass(frozen=True)
class FilePage:
    """One file as its page shows it on a day."""

    file: PersonalFile
    shown: PersonalFileVersion
    state: tuple[str, str]
    fragment: SafeString | None
    withheld: list[Line]
    old_lines: list[Line]
    beside: list[Line]
    businesses: list[tuple[int, str]]
    takes_businesses: bool
    undecided: PersonalFileVersion | None
    differences: list[Difference]
    scheduled: list[Scheduled]
    registered: list[PersonalFileVersion]
    decision: Decision
    duty: duties.Duty | None
    counts: list[FileCount]
    entries: list[EntryRow]
    buttons: list[Button]
    menu: Menu
    corrections: list[tuple[str, str]]
    public_buttons: list[Button]
    may_count: bool
    may_correct_days: bool
    scans: Panel


def file_page(user: User, file: PersonalFile, day: date, today: date) -> FilePage:
    """The version in force on `day`, else the newest registered, else the draft; the buttons are those of today."""
    versions = list(SCANS.asked(duties.with_facts(visible_versions(user, file), day), user))
    undecided = next((version for version in versions if version.status in UNDECIDED), None)
    registered = [version for version in versions if version.status == FileStatus.REGISTERED]
    in_force = next((version for version in registered if version.in_force(day)), None)
    # A first draft that was withdrawn stays to be read by those who saw it.
    version = in_force or next(iter(registered), undecided or versions[0])
    changing = undecided if registered else None
    replaced = next((row for row in registered if changing and row.pk == changing.replaces_id), version)
    decision, duty = duties.judged(version, day=day)
    entries = list(file.public_entries.order_by("-published_on", "-pk"))
    open_now = open_actions(user, undecided or next(iter(registered), version))
    held = next((row for row in registered if row.in_force(today)), None)
    changes = change_menu(user, registered, today, is_busy=version.under_way, allowed=open_now)
    public = public_buttons(file, entries, open_now, held=held, today=today)
    if (
        public
        and public[-1].url == reverse("remove_file_entry", args=[file.pk])
        and not (duty and duty.kind == duties.DutyKind.REMOVE)
    ):
        removal = public.pop()
        changes.options.append(Option("公表を終了した", removal.label, removal.url))
    return FilePage(
        menu=changes,
        file=file,
        shown=version,
        state=state_of(version, day, file),
        fragment=sheet_html(sheets.CODE, version) if _prints(version, day) else None,
        withheld=withheld_lines(version),
        old_lines=old_lines(version),
        beside=lines_beside(version),
        businesses=_business_links(version),
        takes_businesses=modules.is_on("activities"),
        undecided=changing,
        differences=differences(replaced, changing) if changing else [],
        scheduled=[
            *scheduled_changes(version, registered, today, differences=differences),
            *scheduled_abolition(file.abolished_on, today),
        ],
        registered=registered,
        decision=decision,
        duty=duty,
        counts=_counts(file, day, today),
        entries=[entry_row(entry, day, today) for entry in entries],
        buttons=_open_buttons(file, undecided, registered, today, open_now),
        corrections=menu.corrections(FILES, user, version, registered) + menu.undo_of_withdrawal(FILES, user, versions),
        public_buttons=public,
        may_count="count_personal_file" in open_now,
        may_correct_days="correct_entry_days" in open_now,
        scans=SCANS.panel(versions),
    )


def _counts(file: PersonalFile, day: date, today: date) -> list[FileCount]:
    """What had been counted by `day`, and what bears a day ahead of today: it has to be seen to be corrected."""
    rows = file.counts.filter(Q(counted_on__lte=day) | Q(counted_on__gt=today)).order_by("-counted_on")
    for row in rows:
        row.is_ahead = row.counted_on > today
    return list(rows)


def _prints(version: PersonalFileVersion, day: date) -> bool:
    """The 単票 of the law is shown on days since it exists; before, the ordinance's four items."""
    return regime.files_on(day) is not None and sheets.has_sheet(version)


def _business_links(version: PersonalFileVersion) -> list[tuple[int, str]]:
    """The businesses of a version: number and newest name, and where their pages are."""
    named = ActivityVersion.objects.filter(
        Q(status=ActivityStatus.REGISTERED) | Q(replaces=None), activity=OuterRef("activity")
    )
    newest = named.order_by(F("valid_from").desc(nulls_last=True)).values("name")[:1]
    links = version.activity_links.filter(is_linked=True).select_related("activity").annotate(name=Subquery(newest))
    ordered = links.order_by(F("activity__number").asc(nulls_last=True), "activity")
    return [(row.activity_id, f"{row.activity.number or ''}　{row.name or row.activity}".strip()) for row in ordered]


def _open_buttons(
    file: PersonalFile,
    undecided: PersonalFileVersion | None,
    registered: list[PersonalFileVersion],
    today: date,
    open_now: set[str],
) -> list[Button]:
    if undecided is not None:
        return version_buttons(undecided, _UNDECIDED_STEPS[1:] if undecided.ends_on else _UNDECIDED_STEPS, open_now)
    # A change that this person may not see is under way all the same.
    if not registered or file.abolished_on is not None or registered[0].under_way:
        return []
    is_gone = not registered[0].department.exists_on(today)
    return version_buttons(registered[0], ["rename_file_section"] if is_gone else [], open_now)


def visible_versions(user: User, file: PersonalFile) -> QuerySet:
    """The versions of a file that `user` may see, newest first, those under way before all.

    Each knows whether one is `under_way`, seen or not.
    """
    under_way = PersonalFileVersion.objects.filter(file=file, status__in=UNDECIDED)
    rows = file.versions.filter(is_published_copy=False).annotate(under_way=Exists(under_way))
    versions = rules.permitted(rows, user, "view_personalfileversion")
    newest_first = versions.order_by(F("valid_from").desc(nulls_first=True), "-pk")
    return newest_first.select_related("department__parent", "file")


def story(user: User, file: PersonalFile) -> Story:
    """Of the file, the versions that `user` may see, their activities and scans, its counts and public entries."""
    versions = list(visible_versions(user, file))
    links = FileActivity.objects.filter(version__in=versions).order_by("pk")
    return Story(versions, [file, *links, *file.counts.all(), *file.public_entries.all(), *SCANS.every(versions)])


def state_of(version: PersonalFileVersion, day: date, file: PersonalFile) -> tuple[str, str]:
    """状態 of a version on `day`: a code for the look (template tag state_chip) and its words."""
    if version.status != FileStatus.REGISTERED:
        if version.status == FileStatus.DRAFT and version.return_reason:
            return "returned", "差戻し"
        return version.status, version.get_status_display()
    if version.in_force(day):
        return "in_force", "有効"
    if version.valid_from > day:
        return "scheduled", "効力発生前"
    return "ended", "廃止" if file.abolished_on is not None and file.abolished_on == version.valid_to else "終了"
