"""The list page that shows which users had which roles on a given day."""

from nerima_core.common.inclusive_end_dates import last_day
from nerima_core.history.periods import PeriodQuerySet
from nerima_core.organization.models import Assignment
from nerima_core.web.columns import DATE, Column
from nerima_core.web.lists import ListView


class RoleListView(ListView):
    title = "役割の一覧"
    caption = "{day}に役割を持つ利用者。所属の順。"
    queryset = Assignment.objects.select_related("user", "department__parent", "stands_in_for")
    permission, has_as_of, department = "role_list", True, "department"
    ordering = ["department__parent__name", "department__name", "role", "pk"]
    columns = [
        Column("氏名", "user.name"),
        Column("利用者ID", "user.username"),
        Column("所属", "department.name"),
        Column("役割", "title"),
        Column("開始日", "valid_from", DATE),
        Column("最終日", lambda row: last_day(row.valid_to), DATE),
        Column("現在のアカウント", lambda row: "有効" if row.user.is_active else "無効"),
    ]

    def filter_queryset(self, rows: PeriodQuerySet) -> PeriodQuerySet:
        return rows.as_of(self.day)
