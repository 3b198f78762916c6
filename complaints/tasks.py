"""What waits of complaints."""

from django.urls import reverse_lazy

from complaints.models import Complaint, ComplaintStatus
from web.tasks import TaskSource, register


@register
class OpenComplaints(TaskSource):
    """The Act sets no term, so the target day is counted from the receipt."""

    code, title, order = "complaints", "対応中の苦情", 115
    verb, button, form, assumed_days = "苦情に回答する", "回答", "answer_complaint", 14
    actions = ("answer_complaint",)
    counted_in, list_url = "complaint_list", reverse_lazy("complaint_list", query={"status": "open"})
    due, counts_down = "received_on", False
    queryset = Complaint.objects.filter(status=ComplaintStatus.OPEN)
