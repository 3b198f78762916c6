"""Finds the draft incident documents that await approval by the privacy office's head."""

from collections import defaultdict
from collections.abc import Collection

from django.db.models import QuerySet

from incidents.models import Incident, Statement
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.tasks import TaskSource
from nerima_core.web.tasks.keys import approval_key


def awaited_approvals(source: TaskSource, case: Incident, kinds: Collection[str], law: str = "") -> list[str]:
    """Return the task keys for approving the incident's draft documents of these `kinds` under `law`.

    Only the privacy office's head has such tasks, so other users get an empty list without a query.
    """
    if source.head_action not in source.actions:
        return []
    papers = source.shared("incidents' papers to approve", _papers_to_approve)
    return [key for kind in kinds for key in papers.get((case.pk, kind, law), ())]


def _papers_to_approve() -> dict[tuple[int, str, str], list[str]]:
    drafts: QuerySet = Statement.objects.filter(status=PaperStatus.DRAFT).with_dispatch()
    requested = drafts.filter(dispatch_stage=Approval.REQUESTED)
    found: dict[tuple[int, str, str], list[str]] = defaultdict(list)
    for incident, kind, law, dispatch in requested.values_list("incident", "kind", "law", "dispatch_pk"):
        found[incident, kind, law].append(approval_key(dispatch))
    return found
