"""The 409 page for a step that only the row's current state forbids, usually because it was already taken."""

from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.common.municipality import localize
from nerima_core.common.submitted_input import typed_in
from nerima_core.organization import rules
from nerima_core.organization.models import User


def state_conflict_response(request: HttpRequest, refusal: rules.NotPermitted) -> HttpResponse | None:
    """Return a 409 page if only the row's current state forbids the action, and otherwise None.

    The page shows that state, a link to the row or its case, and the user's input. The result is also None if the user
    may see neither.
    """
    user = request.user
    if refusal.row is None or not isinstance(user, User):
        return None
    row = type(refusal.row)._default_manager.filter(pk=refusal.row.pk).first()
    if row is None or not rules.is_refused_by_state(user, refusal.action, row):
        return None
    case, state = _state_of(row)
    linked = _first_visible(user, [case, row])
    if linked is None:
        return None
    context = {
        "heading": localize(rules.RULES[refusal.action].label),
        "noun": case._meta.verbose_name,
        "state": state,
        "way_out": rules.RULES[refusal.action].ways_out.get(getattr(case, "status", ""), ""),
        "row": linked,
        "row_noun": linked._meta.verbose_name,
        "typed": typed_in(request.POST),
    }
    return render(request, "web/late_step.html", context, status=409)


def _state_of(row: Model) -> tuple[Model, str]:
    """Return the row whose status decides what may be done with `row`, and that status's label ("" if none).

    That is `row` itself or a parent, such as a document's proposal.
    """
    for parent in getattr(row, "STATUS_PATH", "status").split("__")[:-1]:
        row = getattr(row, parent)
    if hasattr(row, "shown_state"):
        return row, str(row.shown_state.label)
    if hasattr(row, "get_status_display"):
        return row, str(row.get_status_display())
    return row, ""


def _first_visible(user: User, rows: list[Model]) -> Model | None:
    """Return the first of `rows` that the user may view, or None.

    A department may see its part of a case, such as a referral, without seeing the case.
    """
    for row in rows:
        action = f"view_{row._meta.model_name}"
        if action in rules.RULES and rules.may_on(user, action, row):
            return row
    return None
