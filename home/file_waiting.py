"""はじめの画面のうち、個人情報ファイル: what was submitted, what came back, what the law still asks for (令第21条)."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Count, F, Q, QuerySet, Window
from django.db.models.functions import RowNumber
from django.urls import reverse

from common.municipality import localize
from file_register import duties
from file_register.kinds import FileStatus
from file_register.models import PersonalFileVersion
from history.memo import Memo
from home.waiting import SHOWN, Group, Row, with_return_reason
from organization import rules
from organization.models import Role, User

DUTIES, TO_REGISTER, DRAFTS = "file_duties", "files_to_register", "file_drafts"
AT_THE_OFFICE = "files_at_the_office"
BY_STATUS = {FileStatus.REGISTERED: DUTIES, FileStatus.SUBMITTED: TO_REGISTER, FileStatus.DRAFT: DRAFTS}
TITLES = {
    DUTIES: ("個人情報ファイル", "確認", "duty=1"),
    TO_REGISTER: ("審査待ちの個人情報ファイル", "審査", "state=submitted"),
    DRAFTS: ("作成中の個人情報ファイル", "編集", "state=draft"),
}
# The duties of files follow from a long query, and seldom change.
_FIRST: Memo[list[Any]] = Memo()


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """What waits for `user` among the files; one statement for all groups, however many files there are."""
    asked = [action for action in ("register_personal_file", "submit_personal_file") if rules.may(user, action)]
    if not asked or not pending & {"revise_personal_file", *asked}:
        return []
    rows: dict[str, list[Any]] = {}
    for row in _FIRST.get((today, rules.reach(user)), lambda: list(_rows(user, today))):
        rows.setdefault(BY_STATUS[row.status], []).append(row)
    if Role.OFFICE not in user.roles_today:
        own_duties = rows.pop(DUTIES, [])
        return [*_of_a_department(own_duties, user, today), *_groups(rows, today)]
    return _groups(rows, today)


def _groups(rows: dict[str, list[Any]], today: date) -> list[Group]:
    return [_group(code, rows[code], today) for code in TITLES if code in rows]


def _of_a_department(versions: list[Any], user: User, today: date) -> list[Group]:
    """The duties that the department can do itself, and apart from them those that wait for the office."""
    own, others = [], []
    for version in versions:
        row, (_, duty) = _duty_row(version, today), duties.judged(version, day=today)
        if duty is None or rules.may(user, duty.kind.value):
            own.append(row)
        else:
            detail = f"{localize('情報公開課が個人情報ファイル簿の')}{duty.kind.label}を行います。"
            others.append(replace(row, detail=detail, state="accepted", state_words=f"{duty.kind.label}待ち"))
    title, action, _ = TITLES[DUTIES]
    found = [
        Group(DUTIES, title, "", action, own, len(own)),
        Group(AT_THE_OFFICE, title, "", "開く", others, len(others)),
    ]
    return [group for group in found if group.total]


def _rows(user: User, today: date) -> QuerySet:
    """The first rows of each group with the number of all, drafts that were returned before others."""
    own = PersonalFileVersion.owned_by(user.department_ids_today)
    waits = (
        (_allowed(user, "revise_personal_file") & duties.waiting(today))
        | _allowed(user, "register_personal_file")
        # The office may submit the drafts of others, but they do not wait for it.
        | (own & _allowed(user, "submit_personal_file"))
    )
    facts = duties.with_facts(PersonalFileVersion.objects.select_related("file", "department__parent"), today)
    order = [F("is_returned").desc(), F("pk").asc()]
    # By the state, not by the condition, which Django would write and the database ask anew at each place.
    numbered = facts.alias(is_returned=~Q(return_reason="")).annotate(
        total_rows=Window(Count("pk"), partition_by=F("status")),
        place=Window(RowNumber(), partition_by=F("status"), order_by=order),
    )
    found = numbered.filter(waits).order_by("place")
    # A department has few files, and its duties are told apart one by one.
    return found.filter(place__lte=SHOWN) if Role.OFFICE in user.roles_today else found


def _allowed(user: User, action: str) -> Q:
    return Q(pk__in=rules.permitted(PersonalFileVersion.objects.all(), user, action).values("pk"))


def _group(code: str, rows: Sequence[Any], today: date) -> Group:
    title, action, query = TITLES[code]
    url = f"{reverse('personal_file_list')}?{query}"
    make = _duty_row if code == DUTIES else _row
    return Group(code, title, "", action, [make(row, today) for row in rows[:SHOWN]], rows[0].total_rows, url)


def _row(version: PersonalFileVersion, today: date) -> Row:
    returned = version.status == FileStatus.DRAFT and version.return_reason
    kind = "変更" if version.replaces_id else "新規"
    row = Row(
        title=version.name,
        url=reverse("view_personalfile", args=[version.file_id]),
        detail=f"{kind}　{version.department.full_name}",
        state="returned" if returned else version.status,
        state_words="差戻し" if returned else version.get_status_display(),
    )
    return with_return_reason(row, version.return_reason if returned else "")


def _duty_row(version: PersonalFileVersion, today: date) -> Row:
    _, duty = duties.judged(version, day=today)
    return Row(
        title=version.name,
        url=reverse("view_personalfile", args=[version.file_id]),
        detail=f"{version.department.full_name}　{duty.words if duty else ''}",
        state="submitted",
        state_words=duty.kind.label if duty else "",
    )
