"""The home page task for a department that must carry out a granted correction or suspension of use."""

from disclosures.execution.corrections_and_suspensions import OWED_BY_DEPARTMENT, REFERRAL_GRANTED_ON
from disclosures.models import Referral
from nerima_core.web.tasks import Priority, Task, TaskSource


class RemediesToRecord(TaskSource):
    code, title, order = "remedies", "実施待ちの訂正・利用停止", 41
    priority = Priority.PROMPT
    verb, button = "訂正・利用停止を実施する", "実施"
    actions, counted_in = ("record_remedy",), "referral_list"
    name, detail = "{row.case}", "{row.department.name}　決定のとおり実施し、その日を登録してください。"
    related, assumed_days = ["case", "department"], 7
    queryset = Referral.objects.standing().filter(OWED_BY_DEPARTMENT)
    case_field = "case"
    arose = REFERRAL_GRANTED_ON
    is_personal = False

    def task(self, row: Referral) -> Task:
        return self.line(row, state=("submitted", "実施待ち"))
