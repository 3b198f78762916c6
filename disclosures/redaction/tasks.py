"""The home page task that prompts the office to report an incident (事故の報告) when withheld words were sent out."""

from disclosures.models import DisclosureRequest
from nerima_core.web.tasks import Priority, Task, TaskSource


class ExposuresToSettle(TaskSource):
    code = "request_exposures"
    title = "不開示の情報を送付・交付した開示等請求"
    order = 9
    verb = "漏えいを確認し、事故を報告する"
    button = "対応"
    form = "settle_exposures"
    detail = "送付・交付済みの書類に、不開示とした情報があります。漏えいに当たるときは、事故の報告をしてください。"
    actions = ("settle_exposures",)
    counted_in = "request_list"
    priority = Priority.PROMPT
    is_urgent = True
    assumed_days = 0
    queryset = DisclosureRequest.objects.filter(exposure_found_on__isnull=False, erased_on=None)
    arose = "exposure_found_on"
    is_personal = False

    def task(self, row: DisclosureRequest) -> Task:
        return self.line(row, state=("waiting", "未対応"))
