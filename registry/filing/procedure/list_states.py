"""The states by which the lists of activities and of files are filtered."""

from datetime import date

from django.db.models import Q

from nerima_core.history.versions import in_force_on
from registry.filing.states import FilingStatus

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
    """Return a filter for each of `STATES` that selects the activity or file versions in that state on `day`.

    `abolished` must select the last version of an abolished activity or file.
    """
    registered = Q(status=FilingStatus.REGISTERED)
    return {state: Q(status=state) for state in STATES} | {
        USUAL_STATE: registered & in_force_on(day),
        "coming": registered & Q(valid_from__gt=day),
        "abolished": registered & abolished,
        # A granted request for abolition (廃止) and an undone move are stored as withdrawn, but nobody withdrew them.
        "withdrawn": Q(status=FilingStatus.WITHDRAWN, moved=False, ends_on=None),
    }
