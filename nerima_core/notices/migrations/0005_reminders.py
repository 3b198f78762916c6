import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models
from django.utils import timezone


def mark_upgrade(apps, schema_editor):
    """The first round then sends these users nothing about their old tasks."""
    alias, reminder = schema_editor.connection.alias, apps.get_model("notices", "Reminder")
    users = apps.get_model(settings.AUTH_USER_MODEL)._base_manager.using(alias).filter(is_active=True)
    rows = [reminder(user_id=pk, key="upgrade", kept_until=timezone.localdate()) for pk in users.values_list("pk", flat=True)]
    reminder.objects.using(alias).bulk_create(rows)


class Migration(migrations.Migration):

    dependencies = [
        ("notices", "0004_reworded_labels"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="Reminder",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("key", models.CharField(max_length=32, verbose_name="照合値")),
                ("kept_until", models.DateField(verbose_name="保存する最終日")),
                ("user", models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name="+", to=settings.AUTH_USER_MODEL, verbose_name="宛先")),
            ],
            options={
                "verbose_name": "通知済みの記録",
                "verbose_name_plural": "通知済みの記録",
                "constraints": [models.UniqueConstraint(fields=("user", "key"), name="reminder_once")],
            },
        ),
        migrations.RunPython(mark_upgrade, migrations.RunPython.noop),
    ]
