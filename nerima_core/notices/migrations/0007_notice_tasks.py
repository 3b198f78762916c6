from importlib import import_module

from django.db import migrations, models

# This release finds new tasks in old rows too.
mark_upgrade = import_module("nerima_core.notices.migrations.0006_quiet_upgrade").mark_upgrade


class Migration(migrations.Migration):
    dependencies = [("notices", "0006_quiet_upgrade")]

    operations = [
        migrations.AddField(
            model_name="notice",
            name="tasks",
            field=models.TextField(blank=True, default="", verbose_name="依頼している要対応"),
        ),
        migrations.RunPython(mark_upgrade, migrations.RunPython.noop),
    ]
