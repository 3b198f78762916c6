"""What waits of complaints."""

from django.urls import reverse_lazy

from complaints.models import Complaint, ComplaintStatus
from web.tasks import TaskSource, register


@register
class OpenComplaints(TaskSource):
    """The Act sets no term, so the day of receipt is only shown."""

    code, title, order = "complaints", "対応中の苦情", 115
    actions = ("answer_complaint",)
    counted_in, list_url = "complaint_list", reverse_lazy("complaint_list", query={"status": "open"})
    due, day_label, counts_down = "received_on", "受付日", False
    queryset = Complaint.objects.filter(status=ComplaintStatus.OPEN)
