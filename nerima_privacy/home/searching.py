"""検索の画面: one box over the product itself (home.finder) and every register (search.documents)."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.cache import patch_vary_headers

from nerima_core.common.views import query_string_with
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.search import documents, marking, queries
from nerima_core.search.documents import DocumentKind, Presented, Shown
from nerima_core.search.marking import Passage, Piece
from nerima_core.search.queries import Found, Hit
from nerima_core.search.words import LONGEST_QUERY, MOST_PHRASES
from nerima_privacy.home import page_search

PER_PAGE = 20


@dataclass(frozen=True)
class Result:
    """One entry found: its kind, how it is shown, its marked title, and the lines that hold what was looked for."""

    kind: str
    shown: Shown
    title: list[Piece]
    passages: list[Passage]


def search(request: HttpRequest) -> HttpResponse:
    """検索: the page, or as somebody types its results alone."""
    text, page = request.GET.get("q", "").strip(), _page(request)
    chosen = request.GET.get("kind", "")
    seen = [kind for kind in documents.kinds() if rules.may(request.user, kind.view)]
    kinds = [kind.code for kind in seen if kind.code == chosen] or [kind.code for kind in seen]
    found = queries.find(text, actor=request.user, kinds=kinds, start=(page - 1) * PER_PAGE, size=PER_PAGE)
    matches = page_search.find(text, request.user, timezone.localdate()) if page == 1 and not chosen else []
    if is_loose := page == 1 and not (chosen or matches or found.total):
        matches = page_search.find_by_words(text, request.user, timezone.localdate())
    best = matches[0] if matches and matches[0].buttons else None
    context = {
        "matches": matches,
        "is_loose": is_loose,
        "best": best,
        "others": matches[1:] if best else matches,
        "text": text,
        "longest": LONGEST_QUERY,
        "most_words": MOST_PHRASES,
        "found": found,
        "results": results(request.user, found, timezone.localdate()),
        "chips": [_chip(request, "", "すべて", chosen), *_chips_of_kinds(request, seen, found, chosen)],
        "kind": chosen if [chosen] == kinds else "",
        "pager": _pager(request, found, page),
        "labels": "、".join(kind.label for kind in seen),
    }
    # htmx asks for the whole page again when the browser goes back.
    fragment = request.htmx and not request.htmx.history_restore_request
    answer = render(request, "home/_found.html" if fragment else "home/search.html", context)
    # Page and fragment share their address: going back must not show the fragment as if it were the page.
    patch_vary_headers(answer, ["HX-Request", "HX-History-Restore-Request"])
    return answer


def results(user: User, found: Found, day: date) -> list[Result]:
    """The hits as they are shown; a statement for each kind among them, or for the kinds that are shown together."""
    rows, shown = found.documents, _shown(user, found.hits, day)
    return [
        Result(
            kind=documents.kind_of(hit.kind).label,
            shown=shown[hit.id],
            title=marking.marked(shown[hit.id].title, found.query),
            passages=marking.passages(rows[hit.id], found.query, day, shown[hit.id].title),
        )
        for hit in found.hits
        if hit.id in shown
    ]


def _shown(user: User, hits: list[Hit], day: date) -> Mapping[int, Shown]:
    asked = {
        code: (
            [hit.identity for hit in own if hit.version is None],
            [hit.version for hit in own if hit.version is not None],
        )
        for code in dict.fromkeys(hit.kind for hit in hits)
        if (own := [hit for hit in hits if hit.kind == code])
    }
    presented: dict[str, Presented] = {}
    for code in asked:
        kind = documents.kind_of(code)
        if code in presented:
            continue
        if kind.together is None:
            presented[code] = kind.present(user, *asked[code], day)
        else:
            of_these = {one: both for one, both in asked.items() if documents.kind_of(one).together is kind.together}
            presented |= kind.together(user, of_these, day)
    found: dict[int, Shown] = {}
    for hit in hits:
        by_identity, by_version = presented[hit.kind]
        one = by_identity.get(hit.identity) if hit.version is None else by_version.get(hit.version)
        if one is not None:
            found[hit.id] = one
    return found


def _page(request: HttpRequest) -> int:
    text = request.GET.get("page", "")
    last = queries.MOST // PER_PAGE
    return min(max(int(text), 1), last) if text.isascii() and text.isdigit() and len(text) < 9 else 1


def _pager(request: HttpRequest, found: Found, page: int) -> dict[str, str]:
    first, last = (page - 1) * PER_PAGE + 1, (page - 1) * PER_PAGE + len(found.hits)
    return {
        "words": f"{first:,}〜{last:,}件目（{found.count_words}）" if found.hits else "",
        "previous": query_string_with(request.GET, page=page - 1) if page > 1 else "",
        "next": query_string_with(request.GET, page=page + 1) if last < found.total else "",
    }


def _chips_of_kinds(request: HttpRequest, seen: list[DocumentKind], found: Found, chosen: str) -> list[dict[str, Any]]:
    """The kinds, with the number of their hits where all were counted; then one of which there is none is left out."""
    numbers = {code: f" {number:,}件" for code, number in found.by_kind.items()}
    are_all = not found.is_capped and chosen not in {kind.code for kind in seen}
    return [
        _chip(request, kind.code, kind.label + numbers.get(kind.code, ""), chosen)
        for kind in seen
        if not are_all or kind.code in numbers
    ]


def _chip(request: HttpRequest, code: str, label: str, chosen: str) -> dict[str, Any]:
    return {"label": label, "url": query_string_with(request.GET, kind=code), "pressed": code == chosen}
