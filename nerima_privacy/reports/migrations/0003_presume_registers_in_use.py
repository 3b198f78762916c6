"""A municipality that is already running keeps its counts as facts: each register that has rows is presumed complete."""

from django.db import migrations

MODELS = {
    "requests": "disclosures.DisclosureRequest",
    "activities": "registry.ActivityVersion",
    "files": "file_register.PersonalFileVersion",
    "outsourcings": "records.OutsourcingVersion",
    "out_of_purpose_uses": "records.OutOfPurposeUseVersion",
    "provisions": "records.ProvisionVersion",
    "linkages": "records.LinkageVersion",
    "reviews": "assessments.Assessment",
    "incidents": "incidents.Incident",
}


def presume(apps, schema_editor):
    presumed = apps.get_model("reports.PresumedCompletion")
    for register, label in MODELS.items():
        if apps.get_model(label).objects.exists():
            presumed.objects.get_or_create(register=register)


class Migration(migrations.Migration):
    dependencies = [
        ("assessments", "0001_initial"),
        ("disclosures", "0001_initial"),
        ("file_register", "0001_initial"),
        ("incidents", "0001_initial"),
        ("records", "0001_initial"),
        ("registry", "0001_initial"),
        ("reports", "0002_moving_in"),
    ]

    operations = [migrations.RunPython(presume, migrations.RunPython.noop, elidable=True)]
