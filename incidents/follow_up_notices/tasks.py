"""Tasks to inform audiences that something they were told about an incident is no longer true."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from django.db.models import OuterRef, QuerySet
from django.db.models.functions import Coalesce, Greatest
from django.urls import reverse

from incidents.cases.reopened_duties import needing_duty_check
from incidents.duties.approvals import awaited_approvals
from incidents.duties.standing import Duties
from incidents.duties.tasks import report_task_fields, shared_duties
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.follow_up_notices.updates import REVIEW, Update, may_owe_update, possibly_needing_updates, updates_of
from incidents.models import LEAK_REPORTS, Audience, Incident, Measure, StatementKind, TimelineEvent
from incidents.public_explanation.audience_texts import PUBLIC
from incidents.public_explanation.status import explanation_statuses, explanation_url
from nerima_core.common.breach_rules import Law
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import last_of, last_written

# Editing a timeline event or a measure does not write the incident's own row, as a change of any other fact does.
_ROW_EDITS = [last_of(model.history.filter(incident=OuterRef("pk"))) for model in (TimelineEvent, Measure)]


class PendingUpdates(NamedTuple):
    """The notices of an incident's changed facts that are still to be sent and that one task covers.

    `words` overrides fields of that Task, such as its `verb`.
    """

    incident: Incident
    updates: Sequence[Update]
    words: dict[str, str]


@register
class UpdatesOwed(TaskSource):
    """Tasks to send follow-up notices about incidents whose facts changed after they were announced.

    Each follow-up report to the Commission, and each update to a legally required notice, is its own task. An
    incident's other updates share one.
    """

    code = "incident_updates"
    title = "伝えた内容と異なる事故"
    order = 15
    priority = Priority.PROMPT
    verb = "変わった内容を改めて伝える"
    button = "変更を確認"
    assumed_days = 0
    actions = ("waive_update",)
    head_action = "view_incident"
    counted_in = "incident_list"
    is_computed = True
    can_return = True
    related = ["kind", "partner", "department__parent"]
    queryset = possibly_needing_updates(Incident.objects.all())
    arose = Greatest(last_written(Incident), *(Coalesce(edit, last_written(Incident)) for edit in _ROW_EDITS))
    is_personal = False

    def read(self, rows: QuerySet) -> list[PendingUpdates]:
        cases = list(super().read(rows.filter(self.shared("incidents to judge", needing_duty_check))))
        standings = explanation_statuses(cases)
        cases = [case for case in cases if may_owe_update(case, standings[case.pk])]
        duties = shared_duties(self, cases)
        logs = logs_of(tuple(case.pk for case in cases))
        found: list[PendingUpdates] = []
        for case in cases:
            updates = updates_of(case, duties[case], logs[case.pk], standings[case.pk])
            found += self._untold(case, duties[case], [update for update in updates if update.is_task])
        # Legal duties come first, because the home page shows only the first tasks.
        return sorted(found, key=lambda untold: "duty" not in untold.words)

    def _untold(self, case: Incident, duties: Duties, updates: Sequence[Update]) -> Iterator[PendingUpdates]:
        others = []
        for update in updates:
            if words := _legal_task_fields(update, duties):
                yield PendingUpdates(case, [update], words | {"key": f"{self.key_of(case)}:{update.key}"})
            else:
                others.append(update)
        # the other updates wait for this review
        if reviews := [update for update in others if update.audience == REVIEW]:
            words = {"verb": "対外説明を見直す", "button": "見直し", "step_url": explanation_url(case)}
            # The review decides whether a legally required notice is due again, so no other task may hide it.
            is_duty = duties.notice.articles and not reviews[0].is_left_open
            yield PendingUpdates(case, reviews, words | ({"duty": reviews[0].title} if is_duty else {}))
        elif [update.key for update in others] == [PUBLIC]:
            url = reverse("decide_publication", args=[case.pk])
            yield PendingUpdates(case, others, {"verb": "事故の公表内容を訂正する", "button": "訂正", "step_url": url})
        elif others:
            yield PendingUpdates(case, others, {})

    def task(self, row: PendingUpdates) -> Task:
        titles = "、".join(update.title for update in row.updates)
        labels = "、".join(dict.fromkeys(change.label for update in row.updates for change in update.changes))
        fields = {"step_url": reverse("waive_update", args=[row.incident.pk])} | row.words
        law = row.updates[0].law
        approvals = awaited_approvals(self, row.incident, LEAK_REPORTS if law else [StatementKind.NOTICE], law)
        detail = row.updates[0].note if row.updates[0].is_left_open else f"{titles}（変更：{labels}）"
        return self.line(row.incident, detail=detail, approvals=approvals, **fields)


def _legal_task_fields(update: Update, duties: Duties) -> dict[str, str]:
    """Return Task field overrides if the incident's changed facts must be reported or notified by law, else {}."""
    if update.law:
        return report_task_fields("続報", Law(update.law), duties) | {"button": UpdatesOwed.button}
    if update.audience != Audience.PERSONS or not duties.notice.articles:
        return {}
    return {"verb": "変わった内容を本人に通知する", "duty": update.title}
