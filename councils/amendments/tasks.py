"""Home page tasks for enacting an ordinance amendment and filing it with the Commission (個人情報保護委員会)."""

from councils.meetings.tasks import SecretariatTaskSource
from councils.models import (
    Amendment,
)
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from registry.records.sheets.regimes import CRITERIA_CLOSED


@register
class AmendmentsUnderWay(SecretariatTaskSource):
    code = "amendments"
    title = "公布を待つ条例改正"
    order = 57
    actions = ("enact_amendment",)
    counted_in = None
    detail = "議決と公布の後に、公布日を登録します。"
    queryset = Amendment.objects.filter(enacted_on=None)

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("draft", row.get_stage_display()))


@register
class AmendmentsToFile(TaskSource):
    """A task source for amendments enacted since `CRITERIA_CLOSED` that have not been filed with the Commission.

    法第167条 requires this for ordinances on personal data, not for regulations (規則) or other ordinances.
    """

    code = "amendments_to_file"
    title = "届出をしていない条例改正"
    order = 57
    priority = Priority.PROMPT
    verb = "条例を個人情報保護委員会に届け出る"
    button = "届出"
    form = "file_amendment"
    assumed_days = 14
    actions = ("file_amendment",)
    counted_in = "amendment_list"
    due = "enacted_on"
    counts_down = False
    queryset = Amendment.objects.filter(
        enacted_on__gte=CRITERIA_CLOSED, filed_on=None, ordinance__contains="個人情報"
    ).exclude(ordinance__endswith="規則")
    is_personal = False

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("waiting", "未届出"))
