"""How the editors are asked for their aids (records.aids), with and without scripts."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from common.text import row_number
from common.views import go_to
from records.models import RecordVersion
from records.proposals.progress import editor_url
from records.review import examples
from records.review.aids import Aids
from records.sheets import buffering

# Values of the query parameter `aids`: the editor with all of them, and they alone.
WHOLE, ALONE = "whole", "alone"


def asked(request: HttpRequest) -> str:
    """WHOLE, ALONE, or anything else for the plain editor."""
    return request.GET.get("aids", "")


def render_aids(request: HttpRequest, aids: Aids, proposal: Any) -> HttpResponse:
    """The fragments that aids.js puts into their places."""
    return render(request, "records/_aids.html", {"aids": aids, "proposal": proposal})


def is_aid_button(request: HttpRequest) -> bool:
    """Whether the form was sent to get the aids or to take an example, not to be saved."""
    return "aids" in request.POST or "example" in request.POST


def answer_aid_button(request: Any, row: Any, form: Any, names: Any) -> HttpResponse:
    """Buffer what is typed, with the chosen example behind it, and open the editor at that field."""
    typed = request.POST.copy()
    name, _, source = (typed.get("example") or typed.get("aids", "")).partition(":")
    if source and isinstance(row, RecordVersion) and name in examples.FIELDS and name in form.fields:
        if text := examples.text_of(request.user, row, name, row_number(source)):
            typed[name] = "\n".join(filter(None, [typed.get(name, "").rstrip(), text]))
        else:
            messages.warning(request, "この文例は、使用できなくなりました。他の文例を選択してください。")
    buffering.keep(request.user, row, typed, names=names, at=timezone.now())
    anchor = f"#id_{name}" if name in form.fields else ""
    return go_to(request, f"{editor_url(row)}?aids={WHOLE}{anchor}")
