"""会議の検索: a meeting by its number, day and place; what it dealt with is found with the items (councils.search)."""

from collections.abc import Collection, Iterable
from datetime import date

from councils.models import Body, Meeting
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search.documents import Document, DocumentKind, Line, Presented, Shown
from nerima_core.search.places import Audience

KIND = "meeting"
_PLACE = 16  # stands in primary keys of documents: never changed, never used twice


def build(identities: Collection[int]) -> Iterable[Document]:
    """What a meeting is called, when and where it is held."""
    for meeting in Meeting.objects.filter(pk__in=identities).select_related("body"):
        lines = [Line("開催日", format_date(meeting.held_on)), Line("場所", meeting.place)]
        yield Document(Audience.STAFF, meeting.pk, str(meeting), lines=[line for line in lines if line.text])


def present(user: User, identities: Collection[int], versions: Collection[int], day: date) -> Presented:
    """How hits are shown: the meeting with its day and state."""
    rows = Meeting.objects.with_notice_status().filter(pk__in=identities).select_related("body")
    found = {
        meeting.pk: Shown(
            title=str(meeting),
            url=meeting.get_absolute_url(),
            number="",
            department=format_date(meeting.held_on),
            state=meeting.shown_state.code,
            state_words=meeting.shown_state.label,
        )
        for meeting in rules.permitted(rows, user, "view_meeting")
    }
    return found, {}


DOCUMENTS = DocumentKind(
    code=KIND,
    label="審議会の会議",
    place=_PLACE,
    view="view_meeting",
    identities=Meeting.objects.all,
    build=build,
    touched={
        Meeting: lambda rows: [row.pk for row in rows],
        Body: lambda rows: Meeting.objects.filter(body__in=rows).values_list("pk", flat=True),
    },
    drafts=lambda user: Meeting.objects.none().values("pk"),
    present=present,
)
