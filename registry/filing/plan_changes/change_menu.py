"""Builds an entry's change menu (変更する): what may have happened to it, in plain words, and the step
for each case.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import Q
from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.plan_changes import services
from registry.filing.plan_changes.base_model import AbstractPlanChange
from registry.filing.plan_changes.plan_references import why_outdated
from registry.filing.states import HANDED_ON
from registry.filing.timeline import (
    LATE_ACTIONS,
    LATE_CALL_OFF,
    LATE_MOVE,
    STRIKE_DUPLICATE,
    Plan,
    Timeline,
    Version,
    lasting,
    timeline_of,
)

# For a department, a pending request is looked up only this long after a plan's date, which saves other pages a query.
_RECENT = timedelta(days=60)


class MenuOption(NamedTuple):
    """An item of the change menu: an answer to "what happened?" (何がありましたか), and the step that it links to."""

    words: str
    step: str
    url: str


class Menu(NamedTuple):
    """The options for changing, ending or correcting a register entry, for registry/_change_menu.html.

    `waiting` is the entry's pending request to reschedule or cancel a planned start, change or end, if any.
    """

    options: list[MenuOption]
    waiting: AbstractPlanChange | None = None
    corrections: Sequence[MenuOption] = ()


def change_menu_actions(timeline: Timeline) -> list[str]:
    """Return the actions of the register `its` whose permissions `change_menu` needs to check."""
    return [timeline.revise, *timeline.endings, services.SUBMIT]


def plan_url(plan: Plan, *, calls_off: bool = False) -> str:
    """Return the URL of the form that reschedules an entry's accepted start or end, or with `calls_off` cancels it."""
    of_end, of_start = ("continue", "cancel") if calls_off else ("end", "start")
    what = of_end if plan.is_end else of_start
    return reverse(services.SUBMIT, args=[plan.timeline.identity, plan.version.pk, what])


def change_menu(
    user: User,
    versions: Sequence[Version],
    today: date,
    *,
    is_busy: bool,
    allowed: Collection[str] | None = None,
    was_changed: bool = True,
) -> Menu:
    """Return the options that `user` has for changing, ending or correcting the register entry with these `versions`.

    `is_busy` is whether a version is being filed. To save queries, a page that already knows them passes `allowed`, the
    permitted actions, and `was_changed`, whether the entry ever had a request to reschedule or cancel (予定の変更).
    """
    if not versions:
        return Menu([])
    timeline = timeline_of(versions[0])
    is_office = rules.may(user, "accept_plan_change")
    known = sorted(timeline.plans(versions, date.min if is_office else today - _RECENT), key=lambda plan: plan.day)
    plans = [plan for plan in known if plan.day > today]
    by_day = {one.valid_from: one for one in sorted(versions, key=lambda one: one.pk) if one.valid_from}
    line = lasting([by_day[day] for day in sorted(by_day) if by_day[day].valid_to != day])
    allowed = rules.allowed(user, change_menu_actions(timeline), line[0]) if allowed is None else allowed
    goes_on = bool(line) and (line[-1].valid_to or date.max) > today and not is_busy
    options = list(_change_options(timeline, line)) if goes_on and timeline.revise in allowed else []
    changes = (
        list(services.plan_changes_for_entry(versions[0]).filter(Q(day__gt=today) | Q(status__in=HANDED_ON)))
        if was_changed and (known or is_office)
        else []
    )
    waiting = next((one for one in changes if one.status in HANDED_ON), None)
    is_outdated = bool(waiting and why_outdated(waiting))
    may_ask = services.SUBMIT in allowed and (not waiting or is_outdated)
    open_plans = plans if may_ask else []
    for plan in open_plans:
        day = format_date(plan.day - plan.offset)
        options.append(MenuOption(f"{plan.event}の日（{day}）が変わる", "日付の変更", plan_url(plan)))
        if plan.is_end:
            options.append(
                MenuOption(f"{timeline.end}せずに続ける", f"{timeline.end}の取りやめ", plan_url(plan, calls_off=True))
            )
        elif plan.is_start:
            words = f"{plan.event}しないことになった（{day}の予定）"
            options.append(MenuOption(words, f"{plan.event}の取りやめ", plan_url(plan, calls_off=True)))
    ending = next((one for one in timeline.endings if one in allowed), None)
    if goes_on and ending and not any(one.is_end for one in plans):
        last = [line[0], *(one for one in line if not getattr(one, "moved", False))][-1]
        after = "" if last == line[0] or timeline.names_last_day else f"（{format_date(last.valid_from)}より後）"
        options.append(MenuOption(f"終了する{after}", timeline.steps[ending], timeline.url(last, ending)))
    if is_office and changes and not waiting and changes[0].is_undoable:
        options.append(
            MenuOption("予定の変更が誤りだった", changes[0].title, reverse("undo_plan_change", args=[changes[0].pk]))
        )
    shown = waiting if waiting and rules.may_on(user, "view_planchange", waiting) else None
    return Menu(options, shown, list(_correction_options(known, today)) if is_office and may_ask else [])


def _correction_options(plans: Sequence[Plan], today: date) -> Iterator[MenuOption]:
    """Yield menu options to correct the last past start or change and the past end, and to strike out the entry."""
    passed = {plan.is_end: plan for plan in plans if plan.day <= today and not plan.follows_end}
    for plan in passed.values():
        day = format_date(plan.day - plan.offset)
        yield MenuOption(f"{plan.event}の日（{day}）が変わっていた", LATE_ACTIONS[LATE_MOVE], plan_url(plan))
        yield MenuOption(
            f"実際には{plan.event}しなかった（{day}）", LATE_ACTIONS[LATE_CALL_OFF], plan_url(plan, calls_off=True)
        )
    if plans:
        url = reverse(services.SUBMIT, args=[plans[0].timeline.identity, plans[0].version.pk, "duplicate"])
        yield MenuOption("同じものを重複して登録していた", LATE_ACTIONS[STRIKE_DUPLICATE], url)


def _change_options(timeline: Timeline, line: Sequence[Version]) -> Iterator[MenuOption]:
    """Yield a "content changes" menu option for the first version in `line` and each later one that a person submitted.

    `line` is a register entry's versions in date order. Each needs its own option, because a change is drafted from the
    version in force on its date.
    """
    first, *later = [line[0], *(one for one in line[1:] if not getattr(one, "moved", False))]
    before = f"（{format_date(later[0].valid_from)}より前から）" if later else ""
    yield MenuOption(f"内容が変わる{before}", timeline.steps[timeline.revise], timeline.url(first, timeline.revise))
    for one in later:
        yield MenuOption(
            f"内容が変わる（{format_date(one.valid_from)}以後）",
            timeline.steps[timeline.revise],
            timeline.url(one, timeline.revise),
        )
