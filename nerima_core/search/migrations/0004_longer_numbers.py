"""A municipality's own 業務登録番号 may be longer.

SQLite does not enforce the length, and altering the column there would make the table anew without its triggers.
"""

from django.db import migrations, models


def widen(apps, schema_editor):
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute("ALTER TABLE search_searchdocument ALTER COLUMN number TYPE varchar(20)")


class Migration(migrations.Migration):
    dependencies = [("search", "0003_index_by_audience")]

    operations = [
        migrations.SeparateDatabaseAndState(
            database_operations=[migrations.RunPython(widen, migrations.RunPython.noop)],
            state_operations=[
                migrations.AlterField(
                    model_name="searchdocument",
                    name="number",
                    field=models.CharField(blank=True, max_length=20, verbose_name="業務登録番号"),
                )
            ],
        )
    ]
