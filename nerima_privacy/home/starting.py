"""はじめの区分: the choices without which a new ward can receive no request and report no incident.

Those of the Act, and examples from the papers of the demo ward, marked so; the ward changes them in 基礎データ.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from disclosures.models import Ground, ProofKind, RequesterKind, TermPolicy
from incidents.models import CauseCode, IncidentKind
from incidents.upgrading import ATTACK_CAUSES, ATTACK_KINDS
from nerima_core.common.municipality import localize
from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.organization.demo import read_fixture
from nerima_core.organization.models import User
from oversight.audits.models import AuditItem
from oversight.audits.standard_items import standard_items
from registry.records.models import RetentionPeriod

ACTION = "starting_choices"
EXAMPLE = {"source_note": "見本：標準の区分として登録した例"}


def lacking() -> dict[Any, list[Mapping[str, Any]]]:
    """{table: the values of its first rows}, of the tables that are still empty."""
    act, incidents = read_fixture("disclosures"), read_fixture("nerima-incidents")
    rows = {
        RequesterKind: act["requester_kinds"],
        TermPolicy: [terms | {"source_note": ""} for terms in act["act_terms"]],
        ProofKind: act["proof_kinds"],
        Ground: [ground | {"words": localize(ground["words"])} for ground in act["grounds"]],
        IncidentKind: _in_order(incidents["kinds"], ATTACK_KINDS),
        CauseCode: _in_order(incidents["cause_codes"], ATTACK_CAUSES),
        RetentionPeriod: [item | EXAMPLE for item in read_fixture("nerima")["retention"]],
        AuditItem: standard_items(),
    }
    return {model: values for model, values in rows.items() if not model.objects.exists()}


def _in_order(names: list[str], further: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    rows = [*({"name": name} for name in names), *further]
    return [{"position": place, **values, **EXAMPLE} for place, values in enumerate(rows)]


@transaction.atomic
def enter_choices(actor: User) -> None:
    """Write what is `lacking`; a table that the ward has begun stays as it is. Raises NotPermitted."""
    rules.require_action(actor, ACTION)
    User.objects.select_for_update().earliest("pk")  # empty tables have no row to wait on for a second click
    for model, items in lacking().items():
        for values in items:
            model(**values).store_as(actor, action=ACTION)


def starting_choices(request: HttpRequest) -> HttpResponse:
    """はじめの区分: what would be entered, and the button that enters it."""
    if request.method == "POST":
        enter_choices(request.user)
        messages.success(request, "標準の区分を登録しました。「マスタ管理」で変更できます。")
        return htmx_redirect(request, "first_steps")
    tables = [
        (model._meta.verbose_name, [values.get("name") or values.get("article") or values["text"] for values in items])
        for model, items in lacking().items()
    ]
    return render(request, "home/starting_choices.html", {"tables": tables})
