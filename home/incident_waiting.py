"""はじめの画面のうち、事故: the law's clocks that run, what waits to be accepted, and a department's own cases."""

from datetime import date

from django.db.models import QuerySet
from django.urls import reverse

from common.wareki import format_date
from home.waiting import SHOWN, Group, Row
from incidents.duties.clocks import Deadline
from incidents.duties.standing import Duties, owing
from incidents.models import Incident, IncidentStatus
from incidents.narrowing import TO_FINISH, TO_REPORT
from organization import rules
from organization.models import Role, User


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """期限のある事故 and 受付を待っている事故 of the office; 自課の事故 that are not closed. None of them empty.

    One statement, and for the office five more for the clocks of all cases, where there is one.
    """
    if "view_incident" not in pending:
        return []
    if Role.OFFICE in user.roles_today:
        cases = list(_open_cases(user))
        found = [_clocks(cases, today), _to_accept(cases)] if cases else []
    elif user.roles_today & {Role.CLERK, Role.HEAD}:
        found = [_own(list(_open_cases(user)))]
    else:
        found = []
    return [group for group in found if group.total]


def _open_cases(user: User) -> QuerySet:
    rows = rules.permitted(Incident.objects.unfinished(), user, "view_incident")
    return rows.select_related("department__parent").order_by("pk")


def _clocks(cases: list[Incident], today: date) -> Group:
    """Cases in which a report, an answer or a notice is owed: first those whose day of knowing nobody has written

    down to the day (more of their time may have run than it seems), then the nearest day.
    """
    rows = [(not duties.lacks_the_day, _clock(case, duties)) for case, duties in owing(cases, today)]
    rows.sort(key=lambda row: (row[0], row[1].days_left is None, row[1].days_left or 0))
    url = f"{reverse('incident_list')}?todo={TO_REPORT}"
    return Group(
        "incident_clocks", "報告の期限がある事故", "期限", "対応", [row for _, row in rows[:SHOWN]], len(rows), url
    )


def _clock(case: Incident, duties: Duties) -> Row:
    pressing: Deadline | None = min(duties.awaited, key=lambda one: one.last, default=None)
    return Row(
        title=str(case),
        url=case.get_absolute_url(),
        detail="　".join([*_department(case), *_owed_words(duties)]),
        state=case.shown_state.code,
        state_words=case.shown_state.label,
        day=format_date(pressing.last, "short") if pressing else "",
        days_left=pressing.days_left if pressing else None,
    )


def _owed_words(duties: Duties) -> list[str]:
    """「報告義務が未判定」「速報、確報」「本人への通知」, or what is missing before anything can be counted."""
    if not duties.is_known:
        return [duties.knowing.words]
    words = ["発覚日が未確定"] if duties.lacks_the_day else []
    words += ["報告義務の再判定が必要"] if duties.strays else []
    words += ["報告義務が未判定"] if duties.unsettled else []
    if reports := "、".join(dict.fromkeys(one.label for one in duties.running)):
        words.append(reports)
    words += ["特定個人情報の漏えい等報告"] if duties.lacks_guideline_report else []
    return words + (["本人への通知"] if duties.notice.is_open else [])


def _to_accept(cases: list[Incident]) -> Group:
    rows = [_row(case) for case in cases if case.status == IncidentStatus.REPORTED]
    url = f"{reverse('incident_list')}?status={IncidentStatus.REPORTED}"
    return Group("incidents_to_accept", "受付待ちの事故", "", "確認", rows[:SHOWN], len(rows), url)


def _own(cases: list[Incident]) -> Group:
    rows = [_row(case) for case in cases]
    return Group(
        "own_incidents",
        "対応中の事故",
        "",
        "確認",
        rows[:SHOWN],
        len(rows),
        f"{reverse('incident_list')}?todo={TO_FINISH}",
    )


def _row(case: Incident) -> Row:
    return Row(
        title=str(case),
        url=case.get_absolute_url(),
        detail="　".join([*_department(case), f"発生：{case.occurred_on.text}"]),
        state=case.shown_state.code,
        state_words=case.shown_state.label,
    )


def _department(case: Incident) -> list[str]:
    return [case.department.full_name] if case.department else []
