"""The tasks of enacting an amendment and of filing it with the 委員会."""

from councils.meetings.tasks import Secretariats
from councils.models import (
    Amendment,
)
from records.sheets.regimes import CRITERIA_CLOSED
from web.tasks import Priority, Task, TaskSource, register


@register
class AmendmentsUnderWay(Secretariats):
    code, title, order = "amendments", "公布を待つ条例改正", 57
    actions, counted_in, detail = ("enact_amendment",), None, "議決と公布の後に、公布日を登録します。"
    queryset = Amendment.objects.filter(enacted_on=None)

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("draft", row.get_stage_display()))


@register
class AmendmentsToFile(TaskSource):
    """法第167条 asks it of the ordinances on personal data, not of a 規則 or of other ordinances."""

    code, title, order = "amendments_to_file", "届出をしていない条例改正", 57
    priority = Priority.PROMPT
    verb, button, form, assumed_days = "条例を個人情報保護委員会に届け出る", "届出", "file_amendment", 14
    actions, counted_in = ("file_amendment",), "amendment_list"
    due, counts_down = "enacted_on", False
    queryset = Amendment.objects.filter(
        enacted_on__gte=CRITERIA_CLOSED, filed_on=None, ordinance__contains="個人情報"
    ).exclude(ordinance__endswith="規則")

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("waiting", "未届出"))
