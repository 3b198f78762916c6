"""How a paper's editor is asked for its aids (records.review.aids), with and without scripts."""

from collections.abc import Iterable
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.views import go_to
from nerima_core.organization.http import SignedInRequest
from registry.records.filings.links import part_url
from registry.records.models import Paper
from registry.records.review.aids import Aids
from registry.records.sheets import buffering

# Values of the query parameter `aids`: the editor with all of them, and they alone.
WHOLE, ALONE = "whole", "alone"


def asked(request: HttpRequest) -> str:
    """WHOLE, ALONE, or anything else for the plain editor."""
    return request.GET.get("aids", "")


def render_aids(request: HttpRequest, aids: Aids, proposal: Any) -> HttpResponse:
    """The fragments that aids.js puts into their places."""
    return render(request, "records/_aids.html", {"aids": aids, "proposal": proposal})


def is_aid_button(request: HttpRequest) -> bool:
    """Whether the form was sent to get the aids, not to be saved."""
    return "aids" in request.POST


def answer_aid_button(request: SignedInRequest, paper: Paper, names: Iterable[str]) -> HttpResponse:
    """Buffer what is typed, and open the editor with all aids."""
    buffering.keep(request.user, paper, request.POST, names=names, at=timezone.now())
    return go_to(request, f"{part_url(paper)}?aids={WHOLE}")
