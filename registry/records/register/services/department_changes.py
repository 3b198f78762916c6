"""Updates the department (課) printed on records that have not begun yet when work moves or a move is undone."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import pairwise, product
from types import SimpleNamespace as Row

from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.history import actions
from nerima_core.history.write_context import WriteContext
from nerima_core.organization import rules
from nerima_core.organization.models import OrganizationChange, Succession, User
from nerima_core.organization.staff_moves.undo_log import entries
from registry.filing.procedure.undo_effects import named
from registry.records.models import RecordVersion
from registry.records.proposals.services.locks import lock_record
from registry.records.proposals.services.notifications import notify
from registry.records.register import facts
from registry.records.register.current_names import records_with_activities
from registry.records.register.table_history import TableHistory
from registry.records.sheets.kinds import KINDS, kind_of
from registry.records.states import UNDECIDED

ACTION = "follow_move"
_FIELDS = {"department_name", "responsible", "providing_department_name"}


def follow_move(
    write: WriteContext, activity: int | None = None, entered_at: datetime | None = None, **kwargs: object
) -> None:
    """Rewrite the department names on records that begin after today, after work has moved between departments.

    Receives the `work_moved` signal. Each department whose records change is notified once.
    """
    changed = defaultdict(list)
    for kind in KINDS.values():
        if sheets := _not_yet_begun(
            records_with_activities(kind, [activity]) if activity else kind.model.objects.all()
        ):
            for sheet, values in _new_values(sheets, entered_at):
                row = lock_record(sheet)
                vars(row).update(values, lock=row.lock + 1)
                changed[sheet.owner].append(row.save_as(write.actor, action=ACTION, reason=write.reason))
    for owner, rows in changed.items():
        titles = named(row.shown_title for row in rows)
        words = f"{actions.label(write.action)}により、効力発生前の記録票{titles}の課の記載が変わりました。"
        notify([owner], words, rows[0].get_absolute_url(), actor=write.actor)


def cancellation_note(change: OrganizationChange, user: User, **kwargs: object) -> str:
    """Return a note that cancelling this reorganization rewrites department names on future records, or "" if on none.

    Receives the `cancellation_shown` signal. Records that `user` may not see are counted but not named.
    """
    ties = Succession.objects.filter(pk__in=entries(change, Succession)).select_related("after__parent")
    after = {name_key(tie.after.full_name): tie.after_id for tie in ties}
    found, titles = [], []
    for kind in KINDS.values() if after else ():
        for sheet in _not_yet_begun(kind.model.objects.all()):
            provider = getattr(sheet, "providing_department_name", ""), getattr(sheet, "providing_department_id", 0)
            sides = [(sheet.department_name, sheet.owner.pk), provider]
            if any(after.get(name_key(name), pk) != pk for name, pk in sides):
                found.append(sheet)
                titles += [sheet.shown_title] if rules.may_on(user, kind.view_page, sheet) else []
    words = f"効力発生前の記録票{len(found):,}件{named(titles, 50)}には、改正後の課が記載されています。"
    return f"{words}取り消すと、改正前の課の記載に改め、所管課に通知します。" if found else ""


def _not_yet_begun(rows: QuerySet) -> list[RecordVersion]:
    today = timezone.localdate()
    rows = rows.filter(Q(valid_from=None, status__in=UNDECIDED) | Q(valid_from__gt=today, is_superseded=False))
    rows = rows.select_related("proposal__department", "proposal__transferred_to", "transferred_to").order_by("pk")
    return [sheet for sheet in rows if (facts.first_day(sheet, today) or today) > today]


def _new_values(
    sheets: list[RecordVersion], entered_at: datetime | None
) -> Iterator[tuple[RecordVersion, facts.Values]]:
    """Yield each record whose department fields must change after work moved between departments, with the values.

    The comparison starts from the values that users last entered, so that an undo restores their wording. A field that
    was already outdated in the same way before `entered_at`, when the move was entered, keeps the value that it had
    then.
    """
    kind, today = kind_of(sheets[0]), timezone.localdate()
    names = _FIELDS.intersection(kind.editable)
    stored = [{name: getattr(sheet, name) for name in names} for sheet in sheets]
    trail = TableHistory(kind.model.history.filter(id__in=[sheet.pk for sheet in sheets]), "action", *names)
    for sheet, name in product(sheets, names):
        setattr(sheet, name, getattr(_last_user_write(trail.rows[sheet.pk], name), name))
    outdated = facts.outdated(sheets, today)
    if entered_at and any(outdated):
        eve = entered_at - timedelta.resolution
        for sheet, found, before in zip(sheets, outdated, facts.outdated(sheets, today, eve), strict=True):
            for name in names & found.keys():
                if found[name] == before.get(name) and _last_user_write(trail.rows[sheet.pk], name).history_date <= eve:
                    found[name] = getattr(trail.at(sheet.pk, eve), name)
    for sheet, was, found in zip(sheets, stored, outdated, strict=True):
        if (values := {name: found.get(name, getattr(sheet, name)) for name in names}) != was:
            yield sheet, values


def _last_user_write(rows: list[Row], name: str) -> Row:
    """Return the history row in which the field was last written by something other than `follow_move`."""
    writes = [new for old, new in pairwise(rows) if getattr(old, name) != getattr(new, name) and new.action != ACTION]
    return [rows[0], *writes][-1]
