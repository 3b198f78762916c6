"""On PostgreSQL the indexes of words take new entries through a short pending list.

Entries are then merged in sorted order, which makes an import much quicker. A search scans the list too, so it is kept
at an eighth of PostgreSQL's default size.
"""

from django.db import migrations

INDEXES = [
    f"search_{audience}_{column}_words"
    for audience in ("staff", "public", "draft")
    for column in ("name", "purpose", "all")
]


def _set(options):
    def run(apps, schema_editor):
        if schema_editor.connection.vendor == "postgresql":
            for index in INDEXES:
                schema_editor.execute(f"ALTER INDEX {index} SET ({options})")

    return run


class Migration(migrations.Migration):
    dependencies = [("search", "0004_longer_numbers")]
    operations = [migrations.RunPython(_set("fastupdate = on, gin_pending_list_limit = 512"), _set("fastupdate = off"))]
