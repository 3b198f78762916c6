"""Shows the council's published opinions (答申書) to everybody."""

from datetime import date
from uuid import UUID

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from councils.letters import queries
from councils.letters.letter_texts import SECTIONS
from councils.minutes.editions import as_published
from councils.models import CouncilLetter
from nerima_core.common.wareki import format_date
from nerima_core.files.gate.services import outgoing_file
from nerima_core.files.services import content_of
from nerima_core.history.result_cache import ResultCache
from nerima_core.printing import sheets
from nerima_core.search import words
from nerima_privacy.public.councils import published_minutes
from nerima_privacy.public.entries import Event, Ref
from nerima_privacy.public.framing import for_everybody, hides_file_names, inline_pdf, show, stored_download, today

KIND = "opinions"
LABEL = "審議会の答申書"
_SEARCH_KEYS: ResultCache[dict[int, str]] = ResultCache(room=1)


def newest(limit: int) -> list[Event]:
    """Return news events (新着情報) for the `limit` most recently published council opinions."""
    events = []
    for opinion in queries.published().order_by("-publication__published_on", "-pk")[:limit]:
        ref = Ref(KIND, opinion.publication.key, title_of(opinion), url_of(opinion))
        events.append(Event(opinion.publication.published_on, "公開", ref, LABEL))
    return events


def url_of(opinion: CouncilLetter) -> str:
    return reverse("public_opinion", args=[opinion.publication.key])


def title_of(opinion: CouncilLetter) -> str:
    return f"{opinion.title}（{opinion}）"


def format_opinion_date(answered_on: date, paper_day: date) -> str:
    if answered_on == paper_day:
        return format_date(answered_on)
    return f"{format_date(answered_on)}（{format_date(paper_day)} 訂正）"


def texts_of(opinion: CouncilLetter) -> dict[str, str]:
    """Return a dict from field label to text for the opinion's public fields.

    If an uploaded PDF replaced the drafted text, only the document number is included.
    """
    names = ["document_number"]
    if opinion.upload_id is None:
        names += SECTIONS[opinion.kind]
    fields = [field for field in CouncilLetter._meta.fields if field.name in names]
    return {str(field.verbose_name): getattr(opinion, field.name) for field in fields}


def search_keys() -> dict[int, str]:
    """Return a dict from pk to normalized search text for each published opinion, newest first.

    The texts are cached.
    """
    published = tuple(queries.published().values_list("pk", flat=True))
    if not published:
        return {}
    return _SEARCH_KEYS.get(published, lambda: _folded_texts(published))


def _folded_texts(keys: tuple[int, ...]) -> dict[int, str]:
    letters = CouncilLetter.objects.in_bulk(keys)
    return {pk: words.key(title_of(letters[pk]), *texts_of(letters[pk]).values()) for pk in keys}


def _redirect_to_correction(route: str, key: UUID) -> HttpResponse:
    """Redirect from the URL of a replaced opinion that was once public to its published correction.

    Raises Http404 if there is none.
    """
    earlier = queries.replaced().filter(publication__key=key, publication__published_on__isnull=False)
    correction = get_object_or_404(queries.published(), consultation__in=earlier.values("consultation"))
    return redirect(route, correction.publication.key)


@for_everybody
def page(request: HttpRequest, key: UUID) -> HttpResponse:
    opinion = queries.published().filter(publication__key=key).first()
    if opinion is None:
        return _redirect_to_correction("public_opinion", key)
    sheet = sheets.get(opinion.sheet_code)
    layout = sheets.layout_for(sheet, opinion, today=opinion.paper_day)
    meetings = queries.items_of(opinion.consultation).values("meeting")
    context = {
        "current": "minutes",
        "opinion": opinion,
        "day": format_opinion_date(opinion.answered_on, opinion.paper_day),
        "paper": sheet.context(sheet.values(opinion), layout.as_mapping(), None),
        "minutes": as_published(published_minutes().filter(meeting__in=meetings)),
    }
    return show(request, "opinion", today(), context)


@for_everybody
@hides_file_names
def pdf(request: HttpRequest, key: UUID) -> HttpResponseBase:
    """Serve a published opinion's PDF: inline if the application printed it, or as a download if it was uploaded.

    An upload gets a generated file name, because it was made elsewhere.
    """
    opinion = queries.published().filter(publication__key=key).first()
    if opinion is None:
        return _redirect_to_correction("public_opinion_pdf", key)
    if opinion.upload is None:
        return inline_pdf(content_of(opinion.file), f"opinion-{key}")
    return stored_download(outgoing_file(opinion.upload), f"opinion-{key}.pdf")
