"""Declares the home page's to-do items for complaints."""

from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse_lazy

from nerima_core.web.tasks import Calendar, Task, TaskSource, register
from oversight.complaints.models import OPEN_LEAK, Complaint, ComplaintNote, ComplaintReferral, ComplaintStatus, Result

# Matches a complaint that was not referred to its department. An answered one counts too if its result is "handling
# improved" (取扱いを改善), because that is a promise made in the department's name.
_UNREFERRED = Q(
    Q(status=ComplaintStatus.OPEN) | Q(status=ComplaintStatus.ANSWERED, result=Result.CORRECTED),
    ~Exists(ComplaintReferral.objects.standing().filter(complaint=OuterRef("pk"), department=OuterRef("department"))),
    department__isnull=False,
    is_closed_early=False,
)
_REOPENINGS = ComplaintNote.history.filter(complaint_id=OuterRef("pk"), action="reopen_complaint").order_by("-noted_on")


@register
class OpenComplaints(TaskSource):
    """The to-do items for open complaints that need an answer, except those still to be referred to a department.

    The Act sets no deadline, so the target date is counted from the receipt or the last reopening.
    """

    code, title, order = "complaints", "対応中の苦情", 115
    verb, button, form, assumed_days = "苦情に回答する", "回答", "answer_complaint", 14
    actions = ("answer_complaint",)
    counted_in, list_url = "complaint_list", reverse_lazy("complaint_list", query={"status": "open"})
    due, counts_down = "received_on", False
    arose: Coalesce | F = Coalesce(Subquery(_REOPENINGS.values("noted_on")[:1]), "received_on")
    queryset = Complaint.objects.filter(~_UNREFERRED, status=ComplaintStatus.OPEN)
    is_personal = False


@register
class ComplaintsToRefer(OpenComplaints):
    code, title, order = "complaints_to_refer", "所管課に照会していない苦情", 114
    verb, button, form, assumed_days = "苦情を所管課に照会する", "照会", "refer_complaint", 3
    actions, list_url = ("refer_complaint",), reverse_lazy("complaint_list")
    queryset = Complaint.objects.filter(_UNREFERRED)


@register
class PossibleLeaks(OpenComplaints):
    """The to-do items for complaints that may indicate a leak. Answering the complainant does not clear them."""

    code, title, order = "complaint_leaks", "報告の要否が未確認の苦情", 14
    verb = "苦情の報告の要否を確認する"
    button = "要否を確認"
    form = ""
    assumed_days = 0
    actions, list_url = ("dismiss_complaint_leak",), reverse_lazy("complaint_list")
    is_urgent = True  # the period for a leak's prompt report (速報) may already be running
    arose = F("received_on")
    queryset = Complaint.objects.filter(OPEN_LEAK)


@register
class ReferralsToAnswer(TaskSource):
    code, title, order = "complaint_referrals", "回答待ちの苦情の照会", 116
    verb, button, form = "苦情の照会に回答する", "回答", "answer_complaint_referral"
    actions, counted_in = ("answer_complaint_referral",), "complaint_list"
    detail = "{row.department.name}"
    due = "due_on"
    related = ["complaint", "department__parent"]
    calendar = Calendar("complaint_referrals", "苦情の照会", 115)
    queryset = ComplaintReferral.objects.waiting()
    case_field = "complaint"
    is_personal = False

    def task(self, row: ComplaintReferral) -> Task:
        return self.owed_by(row.department_id, self.line(row), "苦情の照会の回答を督促する")
