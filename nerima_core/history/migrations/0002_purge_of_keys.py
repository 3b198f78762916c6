"""Only a table's owner may write it anew; the role that serves does so through this function (history.casekeys)."""

from django.db import migrations

PURGE = """
CREATE FUNCTION history_purge_keys() RETURNS void LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp
AS 'CLUSTER history_casekey USING history_casekey_pkey'
"""


def create(apps, editor):
    if editor.connection.vendor == "postgresql":
        editor.execute(PURGE)


def drop(apps, editor):
    if editor.connection.vendor == "postgresql":
        editor.execute("DROP FUNCTION history_purge_keys()")


class Migration(migrations.Migration):
    dependencies = [("history", "0001_initial")]
    operations = [migrations.RunPython(create, drop)]
