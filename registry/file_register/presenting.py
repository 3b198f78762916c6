"""見せかた: what the pages of 個人情報ファイル show, gathered for the templates."""

from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass
from datetime import date

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.http import QueryDict

from nerima_core.common import regime
from nerima_core.common.wareki import format_date
from nerima_core.history.record_history import RecordHistory
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, User
from registry.activities.custom_fields.values import INTERNAL_MARK
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.file_register import duties, listing, sheets
from registry.file_register.models import FileActivity, FileCount, PersonalFile, PersonalFileVersion, PublicEntry
from registry.file_register.reading import differences, lines_beside, old_lines, withheld_lines
from registry.file_register.scans import SCANS
from registry.file_register.services.corrections import FILES
from registry.file_register.services.renaming import names_of
from registry.filing.plan_changes.change_menu import MenuOption, change_menu, change_menu_actions
from registry.filing.procedure.entry_page import Button, EntryPage, buttons_to, versions_visible_to
from registry.filing.scheduled_notes import ScheduledNote
from registry.filing.sheets.lines import SheetLine
from registry.filing.states import FilingStatus

_RENAME = {"rename_file_section": Button("名称を変更")}
_PUBLIC_BUTTONS = {
    "publish_file_entry": Button("公表を記録"),
    "correct_file_entry": Button("修正を記録"),
    "remove_file_entry": Button("消除を記録"),
}
_FILE_ACTIONS = [*_PUBLIC_BUTTONS, "count_personal_file", "correct_entry_days"]


def open_actions(user: User, version: PersonalFileVersion, steps: Iterable[str]) -> set[str]:
    """What the permission table allows now on `version` and on its file; one statement, none for other roles."""
    same_version = PersonalFileVersion.objects.filter(pk=OuterRef("pk"))
    same_file = PersonalFile.objects.filter(pk=OuterRef("file"))
    rows = dict.fromkeys([*steps, *change_menu_actions(FILES)], same_version) | dict.fromkeys(_FILE_ACTIONS, same_file)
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


def _public_steps(entries: list[PublicEntry], held: PersonalFileVersion | None, today: date) -> set[str]:
    """What can be noted about the public registers as they stand today; `held` is in force today."""
    entry = next((one for one in entries if one.removed_on is None or one.removed_on > today), None)
    if entry is None:
        return {"publish_file_entry"} if held else set()
    is_outdated = held and held.pk != entry.version_id
    return {"correct_file_entry", "remove_file_entry"} if is_outdated else {"remove_file_entry"}


class FilePage(EntryPage):
    """One file as its page shows it on a day."""

    register = FILES
    compare = differences
    editors = {"edit_personal_file": Button("編集", route="resume_personal_file")}

    def __init__(self, user: User, file: PersonalFile, day: date, today: date, query: QueryDict) -> None:
        versions = list(SCANS.asked(duties.with_facts(visible_versions(user, file), day), user))
        super().__init__(user, versions, day, today, query)
        self.file, shown = file, self.shown
        self.withheld = withheld_lines(shown)
        self.old_lines = old_lines(shown)
        self.businesses = _business_links(shown, today)
        self.takes_businesses = features.is_on("activities")
        if self.takes_businesses:
            self._foresee_transfer(day, today)
        if _prints(shown, day):
            self.entry.read(sheets.CODE, self.baseline)
        printed = {line.label.removesuffix(INTERNAL_MARK) for line in self.entry.lines}
        beside = [line for line in lines_beside(shown) if line.label.removesuffix(INTERNAL_MARK) not in printed]
        self.entry.answers = [SheetLine("", line.label, line.text) for line in beside]
        self.decision, self.duty = duties.judged(shown, day=day)
        self.counts, self.scans = _counts(file, day, today), SCANS.panel(versions)
        entries = list(file.public_entries.order_by("-published_on", "-pk"))
        self.entries = [entry_row(entry, day, today) for entry in entries]

        newest = self.pending or next(iter(self.registered), shown)
        steps = self.steps or (_RENAME if _lacks_department(newest, today) else {})
        allowed = open_actions(user, newest, steps)
        self.buttons = buttons_to(newest.pk, steps, allowed)
        self.may_count, self.may_correct_days = "count_personal_file" in allowed, "correct_entry_days" in allowed
        self.menu = change_menu(user, self.registered, today, is_busy=shown.under_way, allowed=allowed)

        held = next((one for one in self.registered if one.in_force(today)), None)
        public = _public_steps(entries, held, today) & allowed
        self.public_buttons = buttons_to(file.pk, _PUBLIC_BUTTONS, public)
        if "remove_file_entry" in public and not (self.duty and self.duty.kind == duties.DutyKind.REMOVE):
            removal = self.public_buttons.pop()
            self.menu.options.append(MenuOption("公表を終了した", removal.label, removal.url))

    def _foresee_transfer(self, day: date, today: date) -> None:
        """A file's versions learn of a transfer only on its day, so a later 基準日 shows a copy under the new names."""
        for moves_on in sorted({link.moves_on for link in self.businesses if link.moves_on}):
            on = max(day, moves_on)
            holders = self.file.versions.as_of(on).values_list(listing.holder_on(on, today))
            holder = Department.objects.filter(pk__in=holders).exclude(pk=self.shown.department_id).first()
            if holder is None:
                continue
            words = f"業務の移管により、{format_date(moves_on)}から、所管課が{holder.full_name}に変わります。"
            if day < moves_on:
                words += "表示しているのは、移管前の内容です。"
            else:
                words += "表示しているのは、移管後の内容です。PDFとWordには、移管日から反映されます。"
                self.entry.version = copy(self.shown)
                for name, value in {"department": holder, **names_of(holder)}.items():
                    setattr(self.entry.version, name, value)
            self.scheduled.append(ScheduledNote(words))
            return


def _lacks_department(last: PersonalFileVersion, today: date) -> bool:
    """Whether only a renaming can give it one. A change that this person may not see is under way all the same."""
    goes_on = last.status == FilingStatus.REGISTERED and not (last.file.abolished_on or last.under_way)
    return goes_on and not last.department.exists_on(today)


def _counts(file: PersonalFile, day: date, today: date) -> list[FileCount]:
    """What had been counted by `day`, and what bears a day ahead of today: it has to be seen to be corrected."""
    rows = file.counts.dated().filter(Q(day__lte=day) | Q(day__gt=today))
    for row in rows:
        row.is_ahead = row.day > today
    return list(rows)


def _prints(version: PersonalFileVersion, day: date) -> bool:
    """The 単票 of the law is shown on days since it exists; before, the ordinance's four items."""
    return regime.files_on(day) is not None and sheets.has_sheet(version)


def _business_links(version: PersonalFileVersion, today: date) -> QuerySet:
    """The businesses of a version, each with its newest name, its abolition and its coming transfer."""
    named = ActivityVersion.objects.filter(
        Q(status=FilingStatus.REGISTERED) | Q(replaces=None), activity=OuterRef("activity")
    )
    newest = named.order_by(F("valid_from").desc(nulls_last=True))
    links = version.activity_links.filter(is_linked=True).select_related("activity")
    links = links.annotate(name=newest.values("name")[:1], abolished_on=newest.values("abolished_on")[:1])
    coming = ActivityTransfer.objects.standing().filter(activity=OuterRef("activity"), on__gt=today)
    links = links.annotate(moves_on=coming.values("on")[:1], moves_to=coming.values("target__name")[:1])
    return links.order_by(F("activity__number").asc(nulls_last=True), "activity")


def visible_versions(user: User, file: PersonalFile) -> QuerySet:
    """As `versions_visible_to`, without the copies that public entries point to."""
    return versions_visible_to(file.versions.filter(is_published_copy=False), user).select_related("file")


def story(user: User, file: PersonalFile) -> RecordHistory:
    """Of the file, the versions that `user` may see, their activities and scans, its counts and public entries."""
    versions = list(visible_versions(user, file))
    links = FileActivity.objects.filter(version__in=versions).order_by("pk")
    counts = file.counts.filter(Q(version=None) | Q(version__in=versions))
    return RecordHistory(versions, [file, *links, *counts, *file.public_entries.all(), *SCANS.every(versions)])
