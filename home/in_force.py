"""効力のある記録: which end soon and want a change, and which are new; one statement for all kinds of records."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.db.models import CharField, Exists, F, QuerySet, Value
from django.urls import reverse

from common.wareki import format_date
from home.user_queries import per_user
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import Role, User
from organization.models.departments import NAMED_WITH_SECTION
from records.kinds import KINDS, RecordKind
from records.services.endings import ending as coming_to_an_end
from records.services.endings import reminder_days
from records.states import Status


def ending(user: User, today: date) -> Group | None:
    """期間が終わる記録: those whose 期間 ends soon (継続の確認の時期), that no change follows and none said to end.

    None for other roles. The table's line says whose: a department its own, the office all of the ward (変更の起案,
    正誤). The department is asked whether its business goes on.
    """
    action = "correct_record" if rules.may(user, "correct_record") else "revise_record"
    if not user.roles_today & {Role.CLERK, Role.OFFICE} or not rules.may(user, action):
        return None
    within = max(reminder_days(today))
    parts = [_ending_of(kind, user, action, today, within) for kind in _kinds_that_end(today, within)]
    found = list(parts[0].union(*parts[1:], all=True).order_by("valid_to", "pk")) if parts else []
    asks = rules.may(user, "answer_ending")
    # A department answers each of its own, and no list has them all.
    listed = found[:SHOWN] if Role.OFFICE in user.roles_today else found
    rows = [_ending_row(each, today, asks=asks) for each in listed]
    return Group("ending", f"期間が満了する記録票（{within}日以内）", "期限まで", "回答", rows, len(found))


def _kinds_that_end(today: date, within: int) -> list[RecordKind]:
    """Those with any record that ends so soon. For most of the year there is none, and no long query is built."""
    days = today + timedelta(days=1), today + timedelta(days=within + 1)
    asked = {kind.identity: Exists(kind.model.objects.filter(valid_to__range=days)) for kind in KINDS.values()}
    found = User.objects.values(**asked).first() or {}
    return [kind for kind in KINDS.values() if found.get(kind.identity)]


def _ending_of(kind: RecordKind, user: User, action: str, today: date, within: int) -> QuerySet:
    """(kind, what a row shows) of the records of one kind; the same columns for all, so that one statement asks all."""
    mine = rules.permitted(coming_to_an_end(kind, today, within), user, action).order_by()
    return mine.values(
        "pk",
        "activity_name",
        "status",
        "valid_to",
        kind_code=Value(kind.code, output_field=CharField()),
        parent=F("proposal__department__parent__name"),
        parent_kind=F("proposal__department__parent__kind"),
        section=F("proposal__department__name"),
    )


def newest(user: User, today: date) -> list[Row]:
    """新しく効力が生じた記録: for people for whom nothing ever waits here; one statement for all kinds."""
    return [_newest_row(each) for each in _newest(user, today)]


@per_user
def _newest(user: User, today: date) -> QuerySet:
    parts = [_in_force_of(kind, user, today) for kind in KINDS.values()]
    return parts[0].union(*parts[1:], all=True).order_by("-valid_from", "-pk")[:SHOWN]


def _in_force_of(kind: RecordKind, user: User, today: date) -> QuerySet:
    seen = rules.permitted(kind.model.objects.filter(valid_from__lte=today), user, kind.view_page)
    rows = kind.model.objects.filter(pk__in=seen.order_by("-valid_from", "-pk").values("pk")[:SHOWN]).order_by()
    code = Value(kind.code, output_field=CharField())
    return rows.values("pk", "activity_name", "department_name", "status", "valid_from", kind_code=code)


def _ending_row(found: Mapping[str, Any], today: date, *, asks: bool) -> Row:
    kind = KINDS[found["kind_code"]]
    last_day = found["valid_to"] - timedelta(days=1)
    division = found["parent"] if found["parent_kind"] in NAMED_WITH_SECTION else ""
    question = "事業は継続しますか　" if asks else ""
    department = " ".join(filter(None, (division, found["section"])))
    return Row(
        title=found["activity_name"],
        url=reverse(kind.view_page, args=[found["pk"]]),
        detail=f"{kind.short}　{format_date(last_day)}まで　{question}{department}",
        state=found["status"],
        state_words=str(Status(found["status"]).label),
        days_left=(last_day - today).days,
        step_url=reverse("answer_ending", args=[kind, found["pk"]]) if asks else "",
        list_page=kind.list_page,
    )


def _newest_row(found: Mapping[str, Any]) -> Row:
    kind = KINDS[found["kind_code"]]
    return Row(
        title=found["activity_name"],
        url=reverse(kind.view_page, args=[found["pk"]]),
        detail=f"{kind.label}　{found['department_name']}",
        state=found["status"],
        state_words=str(Status(found["status"]).label),
        day=format_date(found["valid_from"], "short"),
    )
