"""What the eight questions have left open."""

from datetime import date

from django.db.models import QuerySet

from home.first_run.open_settings import Setting, open_settings
from organization.models import Ward
from web.tasks import Priority, Task, TaskSource, register
from web.tasks.sources import MANY


@register
class SettingsToConfirm(TaskSource):
    code, title, order = "open_settings", "未確認", 210
    priority = Priority.PROMPT
    verb, button, is_computed = "未確認の設定を確認する", "設定", True
    actions = ("edit_reference", "create_body")
    counted_in = "first_steps"
    queryset = Ward.objects.exclude(started_on=None)

    def read(self, rows: QuerySet) -> list[tuple[Setting, date]]:
        settings = open_settings(self.user)[:MANY]  # more would be folded, and hide the first things to do
        if not settings:
            return []
        started_on = rows.values_list("started_on", flat=True).get()
        return [(setting, started_on) for setting in settings]

    def task(self, row: tuple[Setting, date]) -> Task:
        setting, started_on = row
        key = f"{self.code}:{setting.title}"
        return Task(setting.title, setting.url, setting.meanwhile, ("waiting", "未確認"), since=started_on, key=key)
