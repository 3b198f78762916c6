"""待っているもの: what waits for a person, as the permission table says what they can do next.

Each group is one statement, with the number of all rows beside the first of them.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from django.db.models import Case, Count, F, Q, QuerySet, Subquery, When, Window
from django.db.models.functions import RowNumber
from django.urls import reverse
from django.utils import timezone
from django.utils.text import Truncator

from common.wareki import format_date
from councils import readiness
from councils.models import Meeting
from organization import rules
from organization.models import Role, User
from records.inquiring import waiting_for
from records.models import Confirmation, Inquiry, OutOfPurposeUseVersion, Proposal
from records.registrations import awaits_department
from records.states import Status
from registry.models import ActivityStatus, ActivityVersion

SHOWN = 10


@dataclass(frozen=True)
class Row:
    """One thing that waits: where it is, what it is, its state, and the day it goes by."""

    title: str
    url: str
    detail: str
    state: str
    state_words: str
    day: str = ""
    days_left: int | None = None
    step_url: str = ""  # where its button leads, if not to the thing itself
    action: str = ""  # its button, if not that of its group
    list_page: str = ""  # the menu's list that counts it, if not that of its group


@dataclass(frozen=True)
class Group:
    """Things of one kind that wait; `total` counts all of them, `url` leads to the list of all, when there is one."""

    code: str
    title: str
    day_label: str
    action: str
    rows: list[Row]
    total: int
    url: str = ""
    note: str = ""  # what holds for its rows together

    @property
    def is_clock(self) -> bool:
        """動いている期限: whether its days are those of the law, which stand beside all other work."""
        return self.code in {"requests", "matters"}


# What has to wait for somebody else's meeting comes after what one can do now.
_LAST = {"to_decide", "drafts", "own_drafts", "activity_drafts"}


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """What waits for `user`, the most pressing first; only groups with something in them.

    `pending` is what `home.pending.actions` found.
    """
    decides = "decide_proposal" in pending and rules.may(user, "accept_proposal")
    at_office = "decide_proposal" if decides else "accept_proposal"
    at_department = "start_registration" if "start_registration" in pending else "request_approval"
    makers = [
        ("confirm_provision", _confirmations),
        ("answer_inquiry", _inquiries),
        ("submit_papers", partial(_requested_papers, today=today)),
        ("approve_proposal", _to_approve),
        (at_office, partial(_at_the_office, today=today)),
        ("register_activity", _to_register),
        (at_department, partial(_at_the_department, today=today, pending=pending)),
        ("submit_proposal", _own_drafts),
        ("submit_activity", _activity_drafts),
    ]
    made = [make(user) for action, make in makers if action in pending]
    found = [group for each in made for group in (each if isinstance(each, list) else [each])]
    return sorted((group for group in found if group.total), key=lambda group: group.code in _LAST)


def has_tasks(user: User) -> bool:
    """Whether anything can ever wait for `user`: 所管課 and 情報公開課."""
    return bool(user.roles_today & {Role.CLERK, Role.HEAD, Role.OFFICE})


def _confirmations(user: User) -> Group:
    uses = OutOfPurposeUseVersion.objects.filter(confirmation=Confirmation.PENDING, ends_on__isnull=True)
    rows = rules.permitted(uses, user, "confirm_provision").order_by("proposal__form_date", "pk")
    return group_of("confirmations", "提供課としての確認", "提出日", "確認", rows, _confirmation_row)


def _inquiries(user: User) -> Group:
    """照会への回答待ち: what the person's side is asked."""
    return group_of("inquiries", "照会への回答待ち", "照会日", "回答", waiting_for(user), _inquiry_row)


def _requested_papers(user: User, today: date) -> Group:
    def row(proposal: Proposal) -> Row:
        due = proposal.paper_due_on
        return replace(proposal_row(proposal), day=format_date(due, "short"), days_left=(due - today).days)

    rows = rules.permitted(Proposal.objects.all(), user, "submit_papers").order_by("paper_due_on", "pk")
    return group_of("requested_papers", "資料の提出を依頼されている案件", "提出期限", "提出", rows, row)


def _to_approve(user: User) -> Group:
    rows = rules.permitted(Proposal.objects.all(), user, "approve_proposal").order_by("pk")
    url = f"{reverse('proposal_list')}?status={Status.AWAITING_HEAD}"
    return group_of("to_approve", "承認待ちの案件", "", "確認", rows, _approval_row, url)


def _at_the_office(user: User, today: date) -> list[Group]:
    """Files to be accepted and files to be decided; one statement for both."""
    kinds = {
        Status.SUBMITTED: ("to_accept", "審査待ちの案件", "審査", "accept_proposal"),
        Status.SCHEDULED: ("scheduled", "付議済みの案件", "開く", "decide_proposal"),
        Status.ACCEPTED: ("to_decide", "審議会の決定・報告待ちの案件", "開く", "decide_proposal"),
    }
    asked = Q(pk__in=[])
    for *_, action in kinds.values():
        asked |= Q(pk__in=rules.permitted(Proposal.objects.all(), user, action).values("pk"))
    order = [F("form_date").asc(), F("pk").asc()]
    meetings = Meeting.objects.filter(status__in=readiness.UNDER_WAY, papers_due_on__gte=today)
    numbered = Proposal.objects.filter(asked).annotate(
        papers_due_on=Subquery(meetings.order_by("papers_due_on").values("papers_due_on")[:1]),
        total_rows=Window(Count("pk"), partition_by=F("status")),
        place=Window(RowNumber(), partition_by=F("status"), order_by=order),
    )
    first = list(numbered.filter(place__lte=SHOWN).select_related("department__parent").order_by("place"))
    found = []
    for status, (code, title, action, _) in kinds.items():
        rows, url = [row for row in first if row.status == status], f"{reverse('proposal_list')}?status={status}"
        shown = [_review_row(row, today) if status == Status.SUBMITTED else proposal_row(row) for row in rows]
        found.append(Group(code, title, "提出日", action, shown, _total(rows), url))
    return found


def _at_the_department(user: User, today: date, pending: set[str]) -> list[Group]:
    """Drafts, returned ones first, and proposals that lack their 業務登録; one statement for both."""
    rows = rules.permitted(Proposal.objects.all(), user, "request_approval")
    url = f"{reverse('proposal_list')}?status={Status.DRAFT}"
    drafts = Group("drafts", "作成中の案件", "", "編集", [], 0, url)
    if "start_registration" not in pending:
        return [group_of(drafts.code, drafts.title, "", drafts.action, _returned_first(rows), _draft_row, url)]
    lacking = rules.permitted(Proposal.objects.filter(awaits_department(today)), user, "start_registration")
    is_draft = Case(When(status=Status.DRAFT, then=1), default=0)
    order = [Case(When(return_reason="", then=1), default=0).asc(), F("pk").desc()]
    numbered = Proposal.objects.filter(Q(pk__in=rows.values("pk")) | Q(pk__in=lacking.values("pk"))).annotate(
        total_rows=Window(Count("pk"), partition_by=is_draft),
        place=Window(RowNumber(), partition_by=is_draft, order_by=order),
    )
    first = list(numbered.filter(place__lte=SHOWN).select_related("department__parent").order_by("place"))
    written = [row for row in first if row.status == Status.DRAFT]
    sent = [row for row in first if row.status != Status.DRAFT]
    return [
        replace(drafts, rows=[_draft_row(row) for row in written], total=_total(written)),
        Group("unregistered", "業務登録が必要な案件", "提出日", "開く", [*map(proposal_row, sent)], _total(sent)),
    ]


def _own_drafts(user: User) -> Group:
    """A head's own: the clerks' drafts are no business of the head yet."""
    rows = rules.permitted(Proposal.objects.filter(written_by__in=user.writer_ids_today), user, "submit_proposal")
    return group_of("own_drafts", "作成中の案件", "", "編集", _returned_first(rows), _draft_row)


def _to_register(user: User) -> Group:
    rows = rules.permitted(ActivityVersion.objects.all(), user, "register_activity").order_by("pk")
    return _activities("to_register", "審査待ちの業務登録", "審査", rows, ActivityStatus.SUBMITTED)


def _activity_drafts(user: User) -> Group:
    """Drafts of one's own departments; the office may edit those of others, but they do not wait for it."""
    own = ActivityVersion.objects.filter(ActivityVersion.owned_by(user.department_ids_today))
    rows = _returned_first(rules.permitted(own, user, "submit_activity"))
    return _activities("activity_drafts", "作成中の業務登録", "編集", rows, ActivityStatus.DRAFT)


def _returned_first(rows: QuerySet) -> QuerySet:
    return rows.alias(is_returned=~Q(return_reason="")).order_by(F("is_returned").desc(), "-pk")


def _activities(code: str, title: str, action: str, rows: QuerySet, status: ActivityStatus) -> Group:
    url = f"{reverse('activity_list')}?state={status}"
    return group_of(code, title, "", action, rows, _activity_row, url)


def group_of(
    code: str, title: str, day_label: str, action: str, rows: QuerySet, make: Callable[..., Row], url: str = ""
) -> Group:
    """The first rows and the number of all, in one statement."""
    owner = "department__parent" if hasattr(rows.model, "department_id") else "proposal__department__parent"
    counted = rows.select_related(owner).annotate(total_rows=Window(Count("pk")))
    first = list(_with_business(counted)[:SHOWN])
    return Group(code, title, day_label, action, [make(row) for row in first], _total(first), url)


def _with_business(rows: QuerySet) -> QuerySet:
    return rows.select_related("activity") if rows.model is ActivityVersion else rows


def _total(rows: Iterable) -> int:
    return next((row.total_rows for row in rows), 0)


def proposal_row(proposal: Proposal) -> Row:
    """A file that waits, with its 提出日."""
    return Row(
        title=proposal.title,
        url=reverse("view_proposal", args=[proposal.pk]),
        detail=proposal.department.full_name,
        state=proposal.shown_state.code,
        state_words=proposal.shown_state.label,
        day=format_date(proposal.form_date, "short") if proposal.form_date else "",
    )


def _draft_row(proposal: Proposal) -> Row:
    return with_return_reason(proposal_row(proposal), proposal.return_reason)


def with_return_reason(row: Row, reason: str) -> Row:
    """What came back says what to correct, in place of its details."""
    return replace(row, detail=f"差戻し：{Truncator(reason).chars(60)}", action="修正") if reason else row


def _approval_row(proposal: Proposal) -> Row:
    return replace(proposal_row(proposal), step_url=reverse("approve_proposal", args=[proposal.pk]))


def _review_row(proposal: Proposal, today: date) -> Row:
    """A file has no term of its own: its days are those until the papers of the next meeting are due."""
    row = replace(proposal_row(proposal), step_url=reverse("accept_proposal", args=[proposal.pk]))
    if (due := proposal.papers_due_on) is None:
        return row
    detail = f"{row.detail}　会議資料の期限 {format_date(due, 'short')}"
    return replace(row, detail=detail, day="", days_left=(due - today).days)


def _activity_row(version: ActivityVersion) -> Row:
    returned = version.status == ActivityStatus.DRAFT and version.return_reason
    kind = "変更" if version.replaces_id else "新規"
    number = version.activity.number or version.number_as_printed
    row = Row(
        title=version.name,
        url=reverse("view_activity", args=[version.activity_id]),
        detail="　".join(part for part in (kind, version.department.full_name, number) if part),
        state="returned" if returned else version.status,
        state_words="差戻し" if returned else version.get_status_display(),
    )
    return with_return_reason(row, version.return_reason if returned else "")


def _inquiry_row(inquiry: Inquiry) -> Row:
    return Row(
        title=inquiry.proposal.title,
        url=inquiry.get_absolute_url(),
        detail=f"{inquiry.asking_words}から：{Truncator(inquiry.first_text).chars(60)}",
        state="submitted",
        state_words=inquiry.get_state_display(),
        day=format_date(timezone.localdate(inquiry.asked_at), "short"),
    )


def _confirmation_row(use: OutOfPurposeUseVersion) -> Row:
    detail = f"{use.providing_department_name} → {use.department_name}　{use.activity_name}"
    return Row(
        title=use.proposal.title,
        url=reverse("view_proposal", args=[use.proposal_id]),
        detail=detail,
        state=use.status,
        state_words=use.get_confirmation_display(),
        day=format_date(use.proposal.form_date, "short") if use.proposal.form_date else "",
    )
