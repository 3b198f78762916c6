"""Restores a backup and prints what became of its contents, as JSON: `python -m tests.upgrade.restoring BACKUP`.

All in one process, which can read the tables between the restore and the migrations.
"""

import gc
import json
import sys
from contextlib import nullcontext
from io import StringIO
from pathlib import Path

import django
from django.apps import apps
from django.core.management import call_command
from django.db import transaction
from django.db.models.signals import pre_migrate
from django.utils import timezone

from tests.upgrade import contents, finishing, kept_pdfs, outward, record_sheets

DERIVED = ("search_", "audits_indexedchange")  # an upgrade may build these tables again from the others
CONVERTED = "records_editbuffer"  # its rows are encrypted into another table, and `finishing` looks for their texts
RETIRED = {"history_submission"}  # digests of pages that no later release accepts
SHEET_TABLES = [f"records_{kind}version" for kind in ("linkage", "outofpurposeuse", "outsourcing", "provision")]
# An upgrade links a sheet to its partner, and gives it to the 課 that has its 業務 after a transfer or a split.
MAY_CHANGE_ON_SHEETS = {"partner_id", "lock", "transferred_to_id", "providing_department_id"}


def contents_file(backup):
    return backup.with_name(backup.name.replace(".tar.gz.age", "-contents.json"))


def records_file(backup):
    return backup.with_name(f"{backup.name.partition('-')[0]}-records.json")


def work_under_way(backup):
    """As `under_way.py` recorded it; None for the earlier releases."""
    path = backup.with_name(backup.name.replace(".tar.gz.age", "-under-way.json"))
    return json.loads(path.read_text()) if path.exists() else None


def is_changed(column, old, new):
    """A queued task's path may gain the package into which its app has moved."""
    return old != new and not (column == "task_path" and new.endswith(f".{old}"))


def losses(before, after, edited):
    """The tables, columns, rows and values that are gone; `edited` holds (table, key) of rows that may differ."""
    for name, then in before.items():
        now = after.get(name)
        if name in RETIRED:
            continue
        if now is None:
            yield f"{name}: table dropped"
            continue
        yield from (f"{name}.{column}: column dropped" for column in sorted(then.columns - now.columns))
        if name.startswith(DERIVED):
            continue
        if name == CONVERTED:
            if now.rows:
                yield f"{name}: {len(now.rows)} rows left unencrypted"
            continue
        if gone := then.rows.keys() - now.rows.keys():
            yield f"{name}: {len(gone)} rows deleted"
        kept = [(row, now.rows[key]) for key, row in then.rows.items() if key not in gone and (name, key) not in edited]
        for column in sorted(then.columns & now.columns):
            if changed := sum(is_changed(column, old[column], new[column]) for old, new in kept):
                yield f"{name}.{column}: {changed} values changed"


def edited_in_the_trail(before, after):
    """Rows for which the upgrade wrote history, such as a replaced default layout: the trail keeps their old values."""
    from nerima_core.history import chain

    for name, history in chain.tables().items():
        if name in before:
            tracked, entries = history.instance_type._meta, after[name].rows
            for key in entries.keys() - before[name].rows.keys():
                yield tracked.db_table, (entries[key][tracked.pk.column],)


def rewritten_sheets(before, after):
    """The columns of 記録票 that have changed. The trail excuses none, because the linking edits every version."""
    for name in sorted(before.keys() & SHEET_TABLES):
        then, now = before[name], after[name]
        for column in sorted(then.columns - MAY_CHANGE_ON_SHEETS):
            if keys := [key[0] for key, row in then.rows.items() if row[column] != now.rows[key][column]]:
                yield f"{name}.{column}: changed in {keys}"


def printed_records():
    from nerima_core.printing import sheets
    from registry.records.partners.periods import company_periods

    return record_sheets.read(sheets.get, company_periods)


def print_json(found):
    """Print what `keep` records for a later comparison."""
    print(json.dumps(found, ensure_ascii=False, indent=1))


def first_round():
    """The notices of new tasks that the worker's first round would send, and the answered complaints with a task."""
    from nerima_core.notices.models import Notice
    from nerima_core.web.tasks import alerts, registry, reminders
    from oversight.complaints.models import ComplaintStatus

    today = timezone.localdate()
    owed = [rows for code in ("complaints_to_refer", "complaint_leaks") for rows in registry.open_rows(code, today)]
    with transaction.atomic():
        before = list(Notice.objects.values_list("pk", flat=True))
        reminders.send_all(today)
        sent = Notice.objects.exclude(pk__in=before).filter(text__startswith=alerts.AlertKind.ARRIVAL.value)
        found = [*sent, *(one for rows in owed for one in rows.filter(status=ComplaintStatus.ANSWERED))]
        transaction.set_rollback(True)
    return list(map(str, found))


def outdated_copies():
    """By cause, each old text with its new one, unless a 一括反映 is scheduled for it."""
    from registry.activities.entry_updates.queries import waiting

    found = waiting(timezone.localdate())
    return {cause.title: sorted({line for one in entries for line in one.lines}) for cause, entries in found.items()}


def exposed_uploads():
    """Return the names of the uploads that went out with concealed content."""
    from nerima_core.files.gate.exposures import list_exposures
    from nerima_core.files.models import ExposureReview

    list_exposures.call()
    return sorted(exposure["name"] for exposure in ExposureReview.objects.get().exposures)


def restore(backup, names=None):
    """Return what the command said, and the tables before and after the migrations."""
    before, said = {}, StringIO()

    def read_tables(**kwargs):
        before.update(contents.tables(names))

    pre_migrate.connect(read_tables, sender=apps.get_app_config("history"))
    try:
        call_command("restore", backup, identity=backup.with_name("key.txt"), stdout=said)
    finally:
        print(said.getvalue(), file=sys.stderr)  # the trail's faults, where the command fails
    return said.getvalue(), before, contents.tables(names)


def check_sheets(backup):
    """For a release that recorded no contents."""
    said, before, after = restore(backup, SHEET_TABLES)
    return {"said": said, "sheets": contents.counts(before), "rewritten": list(rewritten_sheets(before, after))}


def check_contents(backup):
    said, before, after = restore(backup)
    figures = StringIO()
    call_command("annual_report", 2021, "--format", "json", stdout=figures)
    cases = work_under_way(backup)
    recorded = json.loads(contents_file(backup).read_text())
    with finishing.day_of_backup(cases) if cases else nullcontext():  # a later day brings tasks of its own
        incidents = outward.read()
        records = printed_records() if records_file(backup).exists() else None
        news = first_round()
        outdated = outdated_copies()
    return {
        "said": said,
        "counts": contents.counts(before),
        "losses": list(losses(before, after, set(edited_in_the_trail(before, after)))),
        "rewritten": list(rewritten_sheets(before, after)),
        "records": records,
        "decrypted": contents.decrypted(recorded["decrypted"]),
        "pdfs": kept_pdfs.digests(),
        "figures": json.loads(figures.getvalue()),
        "incidents": incidents,
        "news": news,
        "outdated": outdated,
        "stranded": finishing.stranded(cases, recorded["version"]) if cases else {},  # from here on it writes
        "exposed": exposed_uploads(),
    }


if __name__ == "__main__":
    django.setup()
    gc.freeze()  # as `manage` does: the migrations build thousands of model classes
    gc.set_threshold(50_000)
    path = Path(sys.argv[1])
    print(json.dumps(check_contents(path) if contents_file(path).exists() else check_sheets(path)))
