"""The assessment plan table (評価計画管理書), with one row per assessed work. Cells without stored data stay empty."""

from collections.abc import Callable
from datetime import date

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.common.wareki import format_date
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.lists import ListView
from oversight.assessments.models import AssessedWork
from oversight.assessments.points import RENEWAL_YEARS, years_after
from oversight.assessments.standing import Standing, standings
from oversight.assessments.views.log import judged


def _name(row: Standing, day: date) -> str:
    ended_on = row.work.ended_on
    return f"{row.work.name}【{format_date(ended_on)}終了】" if ended_on and ended_on <= day else str(row.work.name)


def _day_columns(label: str, lowest: AssessmentLevel) -> list[Column]:
    """Return the columns for the last and next assessment dates at the level `lowest` or above.

    An assessment counts for its own level and the lower ones, because each includes the basic one (基礎項目評価).
    """

    def last(row: Standing) -> date | None:
        return next((one.published_on for one in row.done if one.level >= lowest), None)

    def following(row: Standing) -> date | None:
        is_owed = row.work.ended_on is None and (row.threshold.level is None or row.threshold.level >= lowest)
        return years_after(day, RENEWAL_YEARS) if is_owed and (day := last(row)) else None

    days: dict[str, Callable[[Standing], date | None]] = {"前回実施日": last, "次回実施予定日": following}
    return [Column(f"{label} {words}", value, DATE, kind=ColumnKind.DATE) for words, value in days.items()]


def _remarks(row: Standing) -> str:
    notes = [f"{row.running.kind_words}を実施中"] if row.running else []
    notes += ["前回の公表日が未登録"] if row.newest and not row.newest.published_on else []
    return "、".join(notes)


class AssessmentPlanView(ListView):
    """The assessment plan (評価計画管理書): the assessed works as of the chosen day, in order of their report number.

    Each organ (実施機関) submits its own plan, so the organ is a filterable column.
    """

    template_name = "assessments/plan.html"
    title = "評価計画管理書"
    caption = "{day}の評価計画管理書。評価書番号の順。"
    queryset = AssessedWork.objects.all()
    has_as_of = True

    def get_rows(self) -> list[Standing]:
        rows = standings(self.get_queryset().as_of(self.day), self.day)
        return sorted(rows, key=lambda row: (not row.work.number, len(row.work.number), row.work.number))

    def get_columns(self) -> list[Column]:
        return [
            Column("評価書番号", "work.number", "nowrap"),
            Column("法令上の根拠", "work.legal_basis"),
            Column(
                "事務の名称", lambda row: _name(row, self.day), "nowrap", link="work.get_absolute_url", is_main=True
            ),
            Column("システムの名称", "work.systems"),
            Column("情報連携", "work.get_network_use_display", "nowrap", kind=ColumnKind.CHOICE),
            *_day_columns("基礎項目評価", AssessmentLevel.BASIC),
            Column("しきい値判断", judged, kind=ColumnKind.CHOICE),
            *_day_columns("重点項目・全項目評価", AssessmentLevel.PRIORITY),
            Column("備考", _remarks, "nowrap"),
            Column("担当部署", "departments", "nowrap"),
            Column("実施機関", lambda row: "、".join(sorted(row.work.organs(row.work.shares))), kind=ColumnKind.CHOICE),
        ]
