"""The answer to a step that comes too late, which gives back what was typed."""

from collections.abc import Iterable
from typing import NamedTuple

from django.forms import BaseForm, Textarea
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render


class MovedFiling(NamedTuple):
    noun: str
    name: str
    url: str
    state_label: str


def answer_late(request: HttpRequest, heading: str, filing: MovedFiling, forms: Iterable[BaseForm]) -> HttpResponse:
    boxes = [field for form in forms for field in form if isinstance(field.field.widget, Textarea)]
    typed = [(box.label, box.value()) for box in boxes if box.value()]
    return render(request, "web/late_step.html", {"heading": heading, "filing": filing, "typed": typed}, status=409)
