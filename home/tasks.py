"""What the eight questions have left open."""

from django.db.models import QuerySet

from home.first_run.open_settings import Setting, open_settings
from organization.models import Ward
from web.tasks import Task, TaskSource, register


@register
class SettingsToConfirm(TaskSource):
    code, title, order = "open_settings", "未確認", 210
    verb, button, is_computed = "未確認の設定を確認する", "設定", True
    actions, counted_in = ("edit_reference",), "first_steps"
    queryset = Ward.objects.exclude(started_on=None)

    def read(self, rows: QuerySet) -> list[Setting]:
        return open_settings(self.user)

    def task(self, row: Setting) -> Task:
        return Task(row.title, row.url, row.meanwhile, ("waiting", "未確認"))
