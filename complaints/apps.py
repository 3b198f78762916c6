from django.apps import AppConfig


class ComplaintsConfig(AppConfig):
    """苦情 about the handling of personal data (法第128条)."""

    name = "complaints"
    verbose_name = "苦情"

    def ready(self) -> None:
        from complaints.models import Complaint
        from complaints.retention import register_complaints
        from organization import reassignment

        register_complaints()
        reassignment.exempt(Complaint, "department", "苦情の対象となったときの課の記録であり、改正ののちも変わらない")
