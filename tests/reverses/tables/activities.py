"""業務登録."""

from django.utils import timezone

from registry import corrections, services
from tests.registry.factories import activity_draft
from tests.reverses.pairs import REASON, Pair, start


@start()
def draft(w):
    w.version = activity_draft(w.department)


@start(draft)
def submitted(w):
    services.submit_activity(w.version, actor=w.clerk)


PAIRS = [
    Pair(
        "submit_activity",
        draft,
        lambda w: services.submit_activity(w.version, actor=w.clerk),
        lambda w: services.return_activity(w.version, reason=REASON, actor=w.office),
    ),
    Pair(
        "register_activity",
        submitted,
        lambda w: services.register_activity(w.version, on=timezone.localdate(), actor=w.office),
        lambda w: corrections.undo_activity_registration(w.version, reason=REASON, actor=w.office),
    ),
]
