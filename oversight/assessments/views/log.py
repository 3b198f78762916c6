"""特定個人情報保護評価の一覧: every 事務 with what is asked of it, and what is due next.

What is due follows from the whole of a 事務 and is no column: the list reads all of them, some dozens in a ward.
"""

from nerima_core.common.word_search import has_words
from nerima_core.web.columns import Column, ColumnKind, days_left_column
from nerima_core.web.filters import ParameterFilter, SearchFilter, SelectFilter, YearParameter
from nerima_core.web.lists import ListView
from oversight.assessments.models import LEVELS, AssessedWork
from oversight.assessments.reading import reviews_of
from oversight.assessments.standing import Standing, by_urgency, standings

STATES = {
    "late": "期限超過",
    "pressing": "要対応",
    "running": "評価を実施中",
    "unjudged": "人数が未入力",
}
LEVEL_CHOICES = [(str(level.value), f"{words}評価") for level, words in LEVELS.items()] + [("0", "義務なし")]


def _released_judgement(row: Standing) -> str:
    return judged(row).replace("未入力", "未記入")  # released


def judged(row: Standing) -> str:
    """「全項目評価」, the ward's own raising in it; 「人数が未記入」 while nobody can judge."""
    level = row.threshold.level
    if level is None:
        return "人数が未入力"
    return f"{LEVELS[level]}評価" if level in LEVELS else "義務なし"


class AssessedWorkListView(ListView):
    """Every 事務 on a day, the most pressing first."""

    template_name = "assessments/assessed_work_list.html"
    title = "特定個人情報保護評価"
    caption = "特定個人情報ファイルを取り扱う事務。対応期限の近い順。"
    queryset = AssessedWork.objects.all()
    has_as_of = True
    filters = [
        SearchFilter(label="事務の名称で検索"),
        SelectFilter("state", "状況", STATES.items()),
        ParameterFilter("level", "評価", LEVEL_CHOICES),
        ParameterFilter("department", "所管課", pattern=".+"),
        YearParameter("reviewed", "第三者点検"),
    ]
    create = ("register_assessed_work", "事務を登録")

    def everything(self) -> list[Standing]:
        """With `reviewed`, a row for each 第三者点検 of that year, also of a 事務 that has ended since."""
        if "reviewed" not in self.values:
            return standings(self.get_queryset().as_of(self.day), self.day)
        works = list(reviews_of(int(self.values["reviewed"])).values_list("work", flat=True))
        found = standings(self.get_queryset().filter(pk__in=works), self.day)
        return [row for row in found for _ in range(works.count(row.work.pk))]

    def get_rows(self) -> list[Standing]:
        return by_urgency(self.apply_filters(self.everything(), without=["reviewed"]), self.day)

    def filter_q(self, rows: list[Standing], text: str) -> list[Standing]:
        """Return the rows whose name matches, or whose name in the `reviewed` year's annual report does."""
        reviews = reviews_of(int(self.values["reviewed"])) if "reviewed" in self.values else ()
        printed = {review.work_id for review in reviews if has_words(text, review.printed_name)}
        return [row for row in rows if row.work.pk in printed or has_words(text, row.work.name)]

    def filter_state(self, rows: list[Standing], state: str) -> list[Standing]:
        if state == "late":
            return [row for row in rows if any(point.last and point.last < self.day for point in row.points)]
        if state == "pressing":
            return [row for row in rows if any(point.is_pressing(self.day) for point in row.points)]
        if state == "running":
            return [row for row in rows if row.running is not None]
        return [row for row in rows if row.threshold.level is None]

    def filter_level(self, rows: list[Standing], level: str) -> list[Standing]:
        return [row for row in rows if row.threshold.level == int(level)]

    def filter_department(self, rows: list[Standing], name: str) -> list[Standing]:
        return [row for row in rows if name in {share.name for share in row.work.shares}]

    def is_filtered(self) -> bool:
        return any(self.request.GET.get(name) for name in ("as_of", *(one.name for one in self.filters)))

    def get_columns(self) -> list[Column]:
        return [
            Column("事務の名称", "work.name", link="work.get_absolute_url"),
            Column("所管課", "departments"),
            Column("しきい値判断", judged, export_value=_released_judgement),
            Column(
                "現在の評価", lambda row: row.newest.kind_words if row.newest else "なし", export_label="いまの評価"
            ),
            Column("公表した日", lambda row: row.newest and row.newest.published_on, kind=ColumnKind.DATE),
            Column(
                "要対応事項", lambda row: row.points[0].words if row.points else "なし", export_label="つぎに行うこと"
            ),
            Column("期限", lambda row: row.points[0].last if row.points else None, "nowrap", kind=ColumnKind.DATE),
            days_left_column("残り", lambda row: row.points[0].last if row.points else None, self.day),
        ]
