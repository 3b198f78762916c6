"""保存年限と廃棄: the list of last year, decided, and that of the present one, with what came back from the first."""

from django.utils import timezone

from nerima_core.common import fiscal_year
from registry.disposal.models import ItemStatus
from registry.disposal.services.deciding import decide_disposal, seal_of
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.disposal.services.extending import extend_retention
from tests.disposal.lists import confirmed_list
from tests.e2e.drafts import person
from tests.e2e.page import Page


def disposals():
    """Two documents were kept a year longer; one of them is needed still."""
    today, office = timezone.localdate(), person("kokai-tanto")
    last_year = fiscal_year.first_day(fiscal_year.of(today) - 1)
    decided = confirmed_list(last_year, office)
    needed = [decided.items.due().filter(department__name=name).get() for name in ("収納課", "税務課")]
    for item in needed:
        extend_retention(item, years=1, reason="照会に答えるため", actor=office)
    decide_disposal(decided, seen=seal_of(decided.items.due()), on=last_year, actor=person("kokai-kacho"))
    listed = draw_up_disposal(due_on=today, on=today, actor=office)
    due = listed.items.due().get(department__name="収納課")
    extended = extend_retention(listed.items.due().get(department__name="税務課"), years=3, reason="訴訟", actor=office)
    return [
        Page("disposal_list", "kokai-tanto"),
        Page("view_disposal", "kokai-tanto", [listed.pk]),
        Page("view_disposal", "shuno-tanto", [listed.pk], query=f"?status={ItemStatus.DUE}"),
        Page("view_disposal", "kansa", [decided.pk]),
        Page("draw_up_disposal", "kokai-tanto"),
        Page("move_disposal_due", "kokai-tanto", [listed.pk]),
        Page("confirm_disposal", "shuno-tanto", [due.pk]),
        Page("extend_retention", "shuno-tanto", [due.pk]),
        Page("take_back_retention", "kokai-tanto", [extended.pk]),
        Page("decide_disposal", "kokai-kacho", [listed.pk]),
        Page("disposal_record", "kokai-kacho", [decided.pk]),
    ]
