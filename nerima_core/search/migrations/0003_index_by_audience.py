"""On PostgreSQL each audience gets indexes of words of its own.

A search asks one audience at a time. With one index for all, the hits of a common word had to be intersected with the
audience's whole range of primary keys. A document still stands in three indexes.
"""

from django.db import migrations

COLUMNS = ["name_words", "purpose_words", "all_words"]
AUDIENCES = {"staff": 0, "public": 1, "draft": 2}  # the two highest bits of the primary key (search.places)
INDEX = "CREATE INDEX {} ON search_searchdocument USING gin ({}) WITH (fastupdate = off)"


def split(apps, schema_editor):
    if schema_editor.connection.vendor != "postgresql":
        return
    for column in COLUMNS:
        schema_editor.execute(f"DROP INDEX search_{column}")
        for audience, code in AUDIENCES.items():
            index = INDEX.format(f"search_{audience}_{column}", column)
            schema_editor.execute(f"{index} WHERE id BETWEEN {code << 61} AND {(code + 1 << 61) - 1}")


def join(apps, schema_editor):
    if schema_editor.connection.vendor != "postgresql":
        return
    for column in COLUMNS:
        for audience in AUDIENCES:
            schema_editor.execute(f"DROP INDEX search_{audience}_{column}")
        schema_editor.execute(INDEX.format(f"search_{column}", column))


class Migration(migrations.Migration):
    dependencies = [("search", "0002_search_index")]
    operations = [migrations.RunPython(split, join)]
