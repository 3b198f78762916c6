from django.db import migrations
from django.db.models import Value
from django.db.models.functions import Replace

PACKAGES = {
    "nerima_privacy": "bench home operations public reports",
    "oversight": "safeguards assessments audits complaints",
    "registry": "disposal records file_register",
    "nerima_core": (
        "dispatches administration web exchange search files notices signin organization printing history common"
    ),
}
MOVED = {app: f"{package}.{app}" for package, apps in PACKAGES.items() for app in apps.split()}
MOVED["registry"] = "registry.activities"


def moved_paths(entries, field):
    """Each stored path of an app that has moved, with its new form."""
    paths = entries.order_by().values_list(field, flat=True).distinct()
    parts = {path: path.partition(".") for path in paths}
    return {path: f"{MOVED[app]}.{rest}" for path, (app, _, rest) in parts.items() if app in MOVED}


def rewrite_paths(apps, schema_editor):
    """The queue finds a task by its module, and tells a mail's fault by the module of the exception."""
    entries = apps.get_model("django_tasks_database", "DBTaskResult").objects.using(schema_editor.connection.alias)
    for old, new in moved_paths(entries, "task_path").items():
        entries.filter(task_path=old).update(task_path=new)
    for old, new in moved_paths(entries, "exception_class_path").items():
        traceback = Replace("traceback", Value(f"\n{old}: "), Value(f"\n{new}: "))
        entries.filter(exception_class_path=old).update(exception_class_path=new, traceback=traceback)


class Migration(migrations.Migration):
    dependencies = [
        ("notices", "0007_notice_tasks"),
        ("django_tasks_database", "0019_rename_django_task_new_ordering_idx_tasks_db_new_ordering_idx_and_more"),
    ]

    operations = [migrations.RunPython(rewrite_paths, migrations.RunPython.noop)]
