"""The step for an incident's public explanation (対外説明) on its case page."""

from incidents.duties.standing import Duties
from incidents.models import Incident, StatementKind
from incidents.public_explanation.open_investigations import describe_parts, left_open
from incidents.public_explanation.status import ExplanationStatus, explanation_url
from incidents.publication import publishing
from nerima_core.common.wareki import month_day
from nerima_core.web.steps import Button, Step, StepLink

_TITLE = "対外説明"


def outward_documents_due(incident: Incident, duties: Duties) -> list[str]:
    """Return which of these are due for the incident: the notice to the affected persons, the press release.

    The form for the incident's public explanation (対外説明) then requires the texts for all of them at once.
    """
    is_owed = {
        StatementKind.NOTICE: bool(duties.notice.articles and duties.notice.is_open),
        StatementKind.PRESS_RELEASE: publishing.is_due_at_once(incident, publishing.policy_on(duties.day), duties),
    }
    return [kind for kind, is_so in is_owed.items() if is_so]


def explanation_button(incident: Incident, standing: ExplanationStatus, kind: str = "") -> Button:
    label = "対外説明を見直す" if standing.version else "対外説明を作成"
    return Button(label, explanation_url(incident, kind))


def explanation_step(incident: Incident, standing: ExplanationStatus, *, must_review: bool) -> Step:
    """Return the step to write or review the incident's public explanation.

    Writing it is optional, because the step of a document that needs it links here. `must_review` makes writing it
    required: someone was informed, and the facts have changed since. A review is required if changed facts may have
    made the explanation untrue.
    """
    button = explanation_button(incident, standing)
    version = standing.version
    if not standing.may_be_untrue and (parts := left_open(incident, standing)):
        return Step(_TITLE, note=f"{describe_parts(parts)}を改めるか、このままとするかを決めます。", button=button)
    if standing.needs_review and (version or must_review):
        note = f"要見直し：{'、'.join(change.label for change in standing.changes)}が変わりました。"
        return Step(_TITLE, optional=not standing.may_be_untrue, note=note, button=button)
    if version and version.confirmed_on:
        note = f"{month_day(version.confirmed_on)}確定（第{version.number}版）"
        return Step(_TITLE, done=True, note=note, links=[StepLink("対外説明を改める", button.url)])
    return Step(_TITLE, optional=not must_review, note="本人への通知と公表に使う文です。", button=button)
