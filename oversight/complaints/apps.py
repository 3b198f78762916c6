from django.apps import AppConfig
from django.db.models.signals import post_migrate


class ComplaintsConfig(AppConfig):
    """The app for complaints (苦情) about the handling of personal data (法第128条)."""

    name = "oversight.complaints"
    verbose_name = "苦情"

    def ready(self) -> None:
        from incidents.cases.source_cases import ORIGINS, Origin
        from nerima_core.organization import reassignment
        from oversight.complaints.models import Complaint, ComplaintReferral, ComplaintStatus
        from oversight.complaints.retention import register_complaints
        from oversight.complaints.upgrading import after_migrate

        register_complaints()
        received = Complaint.objects.exclude(status=ComplaintStatus.CANCELLED)
        ORIGINS.append(Origin(received, "incident", "received_on", "苦情の受付日", "office_knew_on"))
        post_migrate.connect(after_migrate, sender=self)
        reassignment.register(
            ComplaintReferral,
            reassignment.Share(
                "department",
                "回答待ちの苦情の照会",
                reassignment.Way.FOLLOWS,
                lambda departments, on: ComplaintReferral.objects.waiting().filter(department__in=departments),
                "view_complaintreferral",
                str,
                needs_successor=True,
            ),
        )
        reassignment.exempt(Complaint, "department", "苦情の対象となったときの課の記録であり、改正ののちも変わらない")
