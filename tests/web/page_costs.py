"""What opening a page may cost: 40 queries, and no write but a logged look. The exceptions stand here."""

from django.db import connection
from django.test.utils import CaptureQueriesContext

from tests.writes import kept_writes

MOST_QUERIES = 40
# By route: the most queries that it takes on the demo, and why.
MORE_QUERIES = {}
LOOKS = {"history_link"}  # the tables of logged looks, and the trail that signs them
# By route: the other tables that it writes, and why.
WRITES = {}


def open_page(client, page):
    """The response, and what is wrong with its cost."""
    with kept_writes() as written, CaptureQueriesContext(connection) as queries:
        response = client.get(page.address)
    most = MORE_QUERIES.get(page.name, [MOST_QUERIES])[0]
    count = len(queries)
    if count > most:  # the first visit after a write also reads the user's tasks, for the menu
        with CaptureQueriesContext(connection) as queries:
            client.get(page.address)
        count = len(queries)
    tables = {sql.split('"')[1] for sql in written} - LOOKS - set(WRITES.get(page.name, [()])[0])
    faults = [f"{page.name} writes {table}" for table in sorted(tables)]
    return response, faults + [f"{page.name} takes {count} queries at {page.address}"] * (count > most)
