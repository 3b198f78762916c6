"""編集できない状態: the file was handed on while somebody typed; what was typed is given back to be copied (409)."""

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.organization import rules
from registry.records.models import Proposal


def answer_closed(
    request: HttpRequest,
    record: Any,
    label: str,
    proposal: Proposal,
    refusal: rules.NotPermitted,
    typed: Sequence[tuple[str, str]],
) -> HttpResponse:
    """The page with what was typed of `record`, which is a `label`, and why it cannot be saved."""
    context = {"record": record, "proposal": proposal, "label": label, "refusal": refusal, "typed": typed}
    return render(request, "records/closed_record.html", context, status=409)
