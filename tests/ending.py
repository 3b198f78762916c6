"""A test's own transaction, which is never committed."""

from django.db import connection
from django.db.models import QuerySet

from nerima_core.search.models import SearchDocument


def end_transaction() -> None:
    """What the end of a transaction does: search documents are written, and every history row gets its link."""
    connection.finish()


def written_documents() -> QuerySet[SearchDocument]:
    """The search documents as they stand at the end of the transaction."""
    end_transaction()
    return SearchDocument.objects.all()
