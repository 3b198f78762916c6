"""What opening a page may cost: 40 queries, 60 kB of SQL, and no write but a logged look. The exceptions stand here."""

from django.core.management import call_command
from django.db import connection, reset_queries
from django.test.utils import CaptureQueriesContext

from nerima_privacy.bench.timing import sql_kilobytes
from tests.ending import end_transaction
from tests.writes import kept_writes

MOST_QUERIES = 40
MOST_KILOBYTES = 60  # so that no count is met by packing queries into one
_COUNTS = "counts every register for the year"
_HANGS = "asks every register what hangs on the activity"
_COMPARES = "composes the draft from the present facts, to show what has changed"
_OFFERS = "shows agenda, papers, letters and notice, and asks every register what waits for the agenda"
# By route: the most queries that it takes on the demo, and why.
MORE_QUERIES = {
    "commission_answers": (42, _COUNTS),
    "view_department": (57, "asks every register what the department holds"),
    "undo_activity_abolition": (60, _HANGS),
    "undo_activity_registration": (50, _HANGS),
    "undo_activity_transfer": (47, _HANGS),
    "confirm_accounts": (43, "reads the facts of each incident that it lists, which are 30 at most"),
    "complete_statement": (48, _COMPARES),
    "view_disclosurerequest": (46, "reads each kind of row of the request, and composes the next letter"),
    "view_meeting": (52, _COMPARES),
    "meeting_results": (52, _COMPARES),
    "meeting_attendance": (45, _OFFERS),
    "strike_out_request": (65, "reads each kind of row that goes with the request"),
}
# By route: the most kilobytes of SQL that it sends on the demo, and why.
_FORESEES = "asks every relation what the filing would break"
_PRECHECKS = "reads every register of the department"
MORE_KILOBYTES = {
    "abolish_activity": (95, _HANGS),
    "request_activity_abolition": (70, _HANGS),
    "undo_activity_abolition": (80, _HANGS),
    "undo_activity_registration": (70, _HANGS),
    "submit_activity": (75, _FORESEES),
    "approve_activity": (75, _FORESEES),
    "register_activity": (75, _FORESEES),
    "review_activity": (75, _FORESEES),  # shows the page of one of the two above
    "audit_precheck": (105, _PRECHECKS),
    "answer_audit": (85, _PRECHECKS),
    "answer_self_check": (85, _PRECHECKS),
    "view_selfcheck": (85, _PRECHECKS),
    "view_meeting": (80, _COMPARES),
    "meeting_results": (80, _COMPARES),
    "view_agenda": (75, _OFFERS),
    "meeting_attendance": (85, _OFFERS),
    "record_replies": (70, _OFFERS),
    "view_disclosurerequest": (65, "reads each kind of row of the request, and composes the next letter"),
}
# The tables of logged looks, and the trail that signs them.
LOOKS = {
    "history_link", "disclosures_look", "disclosures_historicallook", "complaints_complaintlook",
    "complaints_historicalcomplaintlook",
}  # fmt: skip
_INDEX = (["audits_indexedchange"], "the index of the trail catches up before it is searched")
# By route: the other tables that it writes, and why.
WRITES = {
    "change_list": _INDEX,
    "unusual_changes": _INDEX,
    "mfa_view_recovery_codes": (["mfa_authenticator"], "django-allauth notes that the codes were shown"),
    "publish_assessment": (
        ["files_fileinspection", "files_historicalfileinspection"],
        "a file that nobody has inspected is inspected once, so that the page can show what it conceals",
    ),
}


def open_page(client, page):
    """The response, and what is wrong with its cost."""
    if WRITES.get(page.name) is _INDEX:  # a page catches up for a time, so its queries would follow the machine's speed
        call_command("index_changes", verbosity=0)
    responses = []
    with kept_writes() as written:
        excess = _excess(page, lambda: responses.append(client.get(page.address)))
    if excess:  # a first visit also logs its look and fills `history.result_cache`
        end_transaction()
        excess = _excess(page, lambda: client.get(page.address))
    tables = {sql.split('"')[1] for sql in written} - LOOKS - set(WRITES.get(page.name, [()])[0])
    return responses[0], [f"{page.name} writes {table}" for table in sorted(tables)] + excess


def _excess(page, visit):
    reset_queries()  # Django's log keeps 9,000, and a full one would count none
    with CaptureQueriesContext(connection) as queries:
        kilobytes = sql_kilobytes(visit)
    faults = []
    if len(queries) > MORE_QUERIES.get(page.name, [MOST_QUERIES])[0]:
        faults.append(f"{page.name} takes {len(queries)} queries at {page.address}")
    if kilobytes > MORE_KILOBYTES.get(page.name, [MOST_KILOBYTES])[0]:
        faults.append(f"{page.name} sends {kilobytes:.0f} kB of SQL at {page.address}")
    return faults
