"""The states by which the lists of activities and of files are filtered."""

from datetime import date

from django.db.models import Q

from nerima_core.history.versions import in_force_on
from registry.filing.states import ActivityStatus

USUAL_STATE = "in_force"
STATES = {
    USUAL_STATE: "有効",
    "coming": "効力発生前",
    "submitted": "提出済",
    "awaiting_head": "課長承認待ち",
    "draft": "下書き",
    "abolished": "廃止",
    "withdrawn": "取下げ",
}


def state_conditions(day: date, *, abolished: Q) -> dict[str, Q]:
    """The versions that stand under each of `STATES` on `day`; `abolished` finds the last of an ended entry."""
    registered = Q(status=ActivityStatus.REGISTERED)
    return {state: Q(status=state) for state in STATES} | {
        USUAL_STATE: registered & in_force_on(day),
        "coming": registered & Q(valid_from__gt=day),
        "abolished": registered & abolished,
        # Nobody withdrew a granted request for 廃止, or the version of a move that did not come about.
        "withdrawn": Q(status=ActivityStatus.WITHDRAWN, moved=False, ends_on=None),
    }
