"""開示等請求の検索: by number and kind alone; nothing of who asks, or for what, is in the index."""

from collections.abc import Collection, Iterable
from datetime import date

from disclosures.models import DisclosureRequest
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search.documents import Document, DocumentKind, Presented, Shown
from nerima_core.search.places import Audience

KIND = "request"
_PLACE = 15  # stands in primary keys of documents: never changed, never used twice


def build(identities: Collection[int]) -> Iterable[Document]:
    """The number, which never changes, and the kind."""
    for row in DisclosureRequest.objects.filter(pk__in=identities).order_by("pk"):
        yield Document(audience=Audience.DRAFT, identity=row.pk, version=row.pk, title=str(row))


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: with the day of the request; one statement."""
    rows = rules.permitted(DisclosureRequest.objects.filter(pk__in=versions), user, "view_disclosurerequest")
    return {}, {
        row.pk: Shown(
            title=str(row),
            url=row.get_absolute_url(),
            number="",
            department=f"{format_date(row.received_on)}受付",
            state=row.shown_state.code,
            state_words=row.shown_state.label,
        )
        for row in rows
    }


# Who sees a request is always asked of the table: it is a draft.
DOCUMENTS = DocumentKind(
    code=KIND,
    label="開示等請求",
    place=_PLACE,
    view="view_disclosurerequest",
    identities=DisclosureRequest.objects.all,
    build=build,
    touched={DisclosureRequest: lambda rows: [row.pk for row in rows]},
    present=present,
)
