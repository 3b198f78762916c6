import json

from django.db import migrations, models

from nerima_core.history.deputies import deputy_note


def note_deputies(apps, schema_editor):
    """Fill in the index rows that deputies wrote. The audit trail itself is only read."""
    alias = schema_editor.connection.alias
    assignments = apps.get_model("organization", "HistoricalAssignment").objects.using(alias)
    deputies = set(assignments.filter(stands_in_for__isnull=False).values_list("user_id", flat=True))
    index = apps.get_model("audits", "IndexedChange").objects.using(alias)
    links = apps.get_model("history", "Link").objects.using(alias)
    written = links.filter(sequence__in=index.filter(actor__in=deputies).values("pk"), content__contains="の代理）")
    for sequence, content in written.values_list("sequence", "content").iterator():
        if note := deputy_note(json.loads(content)["values"].get("actor_role", "")):
            index.filter(pk=sequence).update(deputy_note=note)


class Migration(migrations.Migration):

    dependencies = [
        ("audits", "0009_audit_methods"),
        ("history", "0006_delete_submission"),
        ("organization", "0017_welcome"),
    ]

    operations = [
        migrations.AddField(
            model_name="indexedchange",
            name="deputy_note",
            field=models.CharField(max_length=200, null=True, verbose_name="代理"),
        ),
        migrations.RunPython(note_deputies, migrations.RunPython.noop, elidable=True),
    ]
