"""The task that leads the office from a withheld word that has gone out to 事故の報告."""

from disclosures.models import DisclosureRequest
from nerima_core.web.tasks import Priority, Task, TaskSource


class ExposuresToSettle(TaskSource):
    code, title, order = "request_exposures", "不開示の情報を送付・交付した開示等請求", 9
    verb, button, form = "漏えいを確認し、事故を報告する", "対応", "settle_exposures"
    detail = "送付・交付済みの書類に、不開示とした情報があります。漏えいに当たるときは、事故の報告をしてください。"
    actions, counted_in = ("settle_exposures",), "request_list"
    priority, is_urgent, assumed_days = Priority.PROMPT, True, 0
    queryset = DisclosureRequest.objects.filter(exposure_found_on__isnull=False, erased_on=None)
    arose = "exposure_found_on"

    def task(self, row: DisclosureRequest) -> Task:
        return self.line(row, state=("waiting", "未対応"))
