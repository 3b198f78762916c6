"""公表のページ: the published registers for everybody; they ask neither who looks nor for any cookie."""

from dataclasses import replace
from uuid import UUID

from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse

from nerima_core.common.paging import PER_PAGE, page_of
from nerima_privacy.public import feeds, incidents, listing, meetings, news, open_data, papers, searching
from nerima_privacy.public.annual import issued_reports
from nerima_privacy.public.entries import Page
from nerima_privacy.public.framing import answer_csv, answer_json, for_everybody, inline_pdf, listed, show, today
from nerima_privacy.public.registers import KINDS, REGISTERS, Register, open_today, sizes
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.site import catalog
from nerima_privacy.public.yearly import issued_tables

NEW_ON_FRONT = 8


@for_everybody
def front(request: HttpRequest) -> HttpResponse:
    """公表の入口: the open registers with their sizes, search, what is new."""
    known = today()
    context = {
        "counted": sizes(known),
        "news": news.lines(known, NEW_ON_FRONT),
        "meetings": meetings.upcoming(known),
        "tables": issued_tables(),
        "reports": issued_reports(known).defer("printed"),
    }
    return show(request, "front", known, context)


@for_everybody
def register_page(request: HttpRequest, register: str) -> HttpResponse:
    """帳簿の一覧: one register on a day."""
    known, wanted = today(), REGISTERS[register]
    if not wanted.is_open(known):
        return show(request, "closed", known, {"register": wanted})
    asked = listing.understand(request, known)
    everything = wanted.rows(known, asked.day)
    rows = wanted.narrowed(everything, known, asked.place)
    found = searching.find(asked.keyword, known, within=wanted) if asked.keyword else None
    if found is not None:
        rows = rows.filter(**{f"{wanted.identity}__in": [hit.identity for hit in found.hits]})
    page = listed(request, rows)
    context = {
        "register": wanted,
        "current": register,
        "asked": asked,
        "found": found,
        "page": page,
        "entries": wanted.entries(page.rows, known),
        "selects": listing.selects(wanted.places(everything, known), asked.place),
        "has_present_texts": register == incidents.KIND and asked.day != known.today,
        "removed": listing.removed_since(wanted, known, asked.day),
        "tables": issued_tables() if register == incidents.KIND else (),
    }
    return show(request, "register", known, context)


@for_everybody
def entry(request: HttpRequest, kind: str, key: UUID) -> HttpResponse:
    """記載: one entry as it stands today, or since when it does not."""
    known = today()
    return _show_entry(request, _find(kind, key, known), known)


@for_everybody
def entry_json(request: HttpRequest, kind: str, key: UUID) -> HttpResponse:
    """記載のJSON: the page's twin."""
    known = today()
    return answer_json(open_data.twin(_find(kind, key, known), known, request.build_absolute_uri))


@for_everybody
def entry_pdf(request: HttpRequest, kind: str, key: UUID) -> HttpResponse:
    """単票の印刷; of an entry that is over, its page with 410."""
    known = today()
    found = _find(kind, key, known)
    if kind not in papers.PRINTED:
        raise Http404
    if found.entry is None:
        return _show_entry(request, found, known, status=410)
    return inline_pdf(papers.printed(found, known), f"{kind}-{key}")


def _show_entry(request: HttpRequest, page: Page, known: Setting, status: int = 200) -> HttpResponse:
    where = [page.ref.kind, page.ref.key]
    context = {
        "page": page,
        "current": page.register,
        "canonical": request.build_absolute_uri(page.ref.url),
        "register_url": reverse("public_register", args=[page.register]),
        "request_query": "" if page.ref.kind == incidents.KIND else f"?{page.ref.kind}={page.ref.key}",
        "json_url": reverse("public_entry_json", args=where),
        "pdf_url": reverse("public_entry_pdf", args=where) if page.ref.kind in papers.PRINTED else "",
    }
    return show(request, "entry", known, context, status)


def _find(kind: str, key: UUID, known: Setting) -> Page:
    found = KINDS[kind](key, known)
    if found is None:
        raise Http404
    return found


@for_everybody
def register_json(request: HttpRequest, register: str) -> HttpResponse:
    """帳簿のJSON."""
    known = today()
    return answer_json(open_data.as_json(_open(register, known), known, request.build_absolute_uri))


@for_everybody
def register_csv(request: HttpRequest, register: str) -> HttpResponse:
    """帳簿のCSV (UTF-8 with BOM)."""
    known = today()
    return answer_csv(*open_data.as_table(_open(register, known), known, request.build_absolute_uri), register)


@for_everybody
def schema(request: HttpRequest, register: str) -> HttpResponse:
    """帳簿のJSON Schema."""
    custom = today().custom_fields_of(REGISTERS[register].found_as)
    content = open_data.schema(REGISTERS[register], request.build_absolute_uri, custom)
    return answer_json(content, "application/schema+json")


def _open(register: str, known: Setting) -> Register:
    wanted = REGISTERS[register]
    if not wanted.is_open(known):
        raise Http404
    return wanted


@for_everybody
def open_data_page(request: HttpRequest) -> HttpResponse:
    """オープンデータの説明: files, fields, terms."""
    known = today()
    described = [
        (register, open_data.dictionary(register.fields(known), register.kind)) for register in open_today(known)
    ]
    return show(
        request,
        "open_data",
        known,
        {"described": described, "licence": open_data.licence(known), "current": "open-data"},
    )


@for_everybody
def feed(request: HttpRequest) -> HttpResponse:
    """変更の知らせ (Atom)."""
    content = feeds.atom(today(), request.build_absolute_uri)
    return HttpResponse(content, content_type="application/atom+xml; charset=utf-8")


@for_everybody
def search(request: HttpRequest) -> HttpResponse:
    """公表の検索: all open registers and the published 要録 at once."""
    known = today()
    if known.is_export:
        items = [item for source in catalog.SOURCES for item in source(known) if item.texts]
        return show(request, "contents", known, {"items": items})
    text = request.GET.get("q", "").strip()[: searching.LONGEST]
    found, kind = searching.find(text, known), request.GET.get("kind", "")
    per_page = searching.QUOTED_MINUTES if kind in (searching.MINUTES, searching.COUNCIL) else PER_PAGE
    page = page_of(request, found.of_kind(kind), per_page)
    page = replace(page, rows=searching.shown(page.rows, known))
    return show(request, "search", known, {"text": text, "found": found, "kind": kind, "page": page})
