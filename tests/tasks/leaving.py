"""What leaves the application unasked while a task of `cases.py` waits, and the typed words that must not."""

from datetime import timedelta

from django.apps import apps
from django.db.models import CharField, TextField
from django.urls import reverse
from django.utils import timezone

from nerima_core.files.models import StoredFile
from nerima_core.notices.models import Notice
from nerima_core.organization.models import User
from nerima_core.web.tasks.alerts import alerts_of
from tests.visiting import Visitor

# These rows tell of persons and of lapses.
APPS = ["audits", "complaints", "councils", "disclosures", "dispatches", "incidents", "reports", "safeguards"]
CASES = [
    "audits.AuditFinding",
    "complaints.Complaint",
    "complaints.ComplaintReferral",
    "councils.AgendaItem",
    "councils.Amendment",
    "councils.FollowUp",
    "disclosures.DisclosureRequest",
    "incidents.Incident",
    "incidents.Measure",
    "incidents.Spread",
    "incidents.Statement",
    "reports.CommissionMatter",
    "reports.VisitFinding",
    "safeguards.SelfCheckAnswer",
]
NAME = "見本太郎"


def leaks(case, w):
    """Notices and files were made of the words as they are; calendar and reminders are read with a name in each."""
    models = [apps.get_model(label) for label in CASES]
    typed = {str(row) for model in models if hasattr(model, "outside_name") for row in model.objects.all()}
    made = [*Notice.objects.values_list("mail_text", flat=True), *StoredFile.objects.values_list("name", flat=True)]
    for model in models:
        for name in _texts(model):
            model._base_manager.exclude(**{name: ""}).update(**{name: NAME})
    for user in User.objects.filter(pk__in=[w.office.pk, getattr(w, case.owner).pk]):
        made.append(Visitor(user).client.get(reverse("due_calendar_file")).text.replace("\r\n ", ""))
        for day in (timezone.localdate(), timezone.localdate() + timedelta(days=90)):
            made += [str(alert) for _, alert in alerts_of(user, day, lambda source: True)]
    return [f"{case}: 「{words}」 in {text}" for text in made for words in {NAME, *typed} if words in text]


def _texts(model):
    plain = [one for one in model._meta.concrete_fields if type(one) in (CharField, TextField)]
    return [one.name for one in plain if one.editable and not one.choices and not one.name.endswith("number")]
