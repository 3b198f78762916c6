from django.conf import settings
from django.db import migrations
from django.utils import timezone


def mark_upgrade(apps, schema_editor):
    """The first round then sends nobody a notice of the tasks that this release's rules find in old rows."""
    alias, reminder = schema_editor.connection.alias, apps.get_model("notices", "Reminder")
    users = apps.get_model(settings.AUTH_USER_MODEL)._base_manager.using(alias).filter(is_active=True)
    today = timezone.localdate()
    rows = [reminder(user_id=pk, key="upgrade", kept_until=today) for pk in users.values_list("pk", flat=True)]
    reminder.objects.using(alias).bulk_create(rows, ignore_conflicts=True)


class Migration(migrations.Migration):
    dependencies = [("notices", "0005_reminders")]

    operations = [migrations.RunPython(mark_upgrade, migrations.RunPython.noop)]
