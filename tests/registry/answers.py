"""Steps that take an answer of their page, with the answer that the page is served with."""

from django.utils import timezone

from registry.activities.consistency import queries
from registry.activities.consistency.rules import all_rules
from registry.activities.consistency.services import dismiss_misfit
from registry.activity_filing.comment_services import comment_on_cell
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import transitions
from registry.filing.sheets.comment_base import SEE_COMMENTS


def request_plan_change(plan, *, on, chosen=None, **options):
    """An activity takes along all that starts or ends with it, unless `chosen` says otherwise."""
    if chosen is None:
        others = plans.together(plan, calls_off=on is None)[1:] if plan.timeline.rank == 0 else []
        chosen = [other.key for other in others]
    return plans.submit_plan_change(plan, on=on, chosen=chosen, **options)


def dismiss_as_shown(row, *, rule, reason, actor):
    misfit = queries.of_row(all_rules()[rule], type(row).objects.get(pk=row.pk), timezone.localdate(), actor)
    return dismiss_misfit(row, rule=rule, fact=misfit.key[-1] if misfit else "", reason=reason, actor=actor)


def return_filing(version, *, comments, actor, reason=""):
    """`comments` are pairs of a sheet's line and the reviewer's words."""
    for line, text in comments:
        comment_on_cell(line, text=text, actor=actor)
    return transitions.send_back(version, reason=reason or SEE_COMMENTS, actor=actor)
