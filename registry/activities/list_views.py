"""業務登録の一覧と登録状況: the register as a whole, on a day and over a year."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, TextField, Value
from django.db.models.functions import Cast, Coalesce, NullIf
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from nerima_core.common import fiscal_year, regime
from nerima_core.common.paging import ListPage, page_of
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Department
from nerima_core.web.columns import ASCENDING, Column, ColumnKind, extra_column, field_columns
from nerima_core.web.filters import OWN, ChipFilter, LinkFilter, SearchFilter, count_each
from nerima_core.web.routes import link_to
from nerima_core.web.version_columns import old_text_match_html, state_chips, state_text
from registry.activities import statistics
from registry.activities.count_columns import GROUP, count_columns
from registry.activities.custom_fields.lists import with_custom_columns
from registry.activities.models import ActivityVersion, Collection
from registry.activities.search import VERSIONS
from registry.activities.sheets import BATCH
from registry.filing.procedure.list_states import STATES, USUAL_STATE, state_conditions
from registry.filing.scheduled_lists import COMING, RegisterListView
from registry.filing.states import UNDECIDED

_MARKS = {"sensitive": Q(has_sensitive=True), "deceased": Q(has_deceased=True)}
_NUMBER, _OWNER = Coalesce("activity__number", "number_as_printed"), full_name_of("department")
_EXTRA = [
    *field_columns(ActivityVersion, "purpose"),
    *(replace(column, unknown=(None,)) for column in field_columns(ActivityVersion, "started_on")),
    extra_column("現在の内容になった日", "valid_from", ColumnKind.DATE),
    *field_columns(ActivityVersion, "subjects", "items", "has_sensitive", "has_deceased", group="個人情報"),
    extra_column(
        "収集の方法",
        NullIf(Cast("collected_from", TextField()), Value("[]"), output_field=TextField()),
        ColumnKind.CHOICE,
        choices=dict(Collection.choices),
        unknown=(None,),
        is_multiple=True,
        has_few_values=True,
        group="個人情報",
    ),
]
# The figures of the filters read the whole register, which seldom changes.
_COUNTED: ResultCache[Any] = ResultCache()


class ActivityListView(RegisterListView):
    """The businesses in force on a day, or those under way that the user may see."""

    template_name = "registry/activity_list.html"
    title = "業務登録"
    caption = "業務登録（{view.shown}）、業務登録番号の順、基準日 {day}"
    queryset = ActivityVersion.objects.all()
    ordering = [F("activity__number").asc(nulls_last=True), "pk"]
    filters = [
        SearchFilter(label="番号・名称・目的・所管課・記録項目などで検索"),
        OWN,
        LinkFilter("department", queryset=Department.objects.select_related("parent"), describe="所管課：{}".format),
        ChipFilter("movement", pattern="|".join(statistics.MOVEMENTS)),  # with the year: a figure of 登録状況
        ChipFilter("year", pattern="[0-9]{4}"),
        ChipFilter("state"),
        ChipFilter("sensitive"),
        ChipFilter("deceased", choices=[("1", "死者に関する情報")]),
        LinkFilter("organ", queryset=Department.objects.all(), describe=lambda organ: f"実施機関：{organ.name}"),
    ]
    has_as_of = True
    only = [
        "name", "number_as_printed", "item_kinds", "status", "return_reason", "valid_from", "valid_to", "abolished_on",
        "is_migrated", "registered_on", "activity__number", "department__name", "department__kind",
        "department__parent__name", "department__parent__kind", "custom_values",
    ]  # fmt: skip
    create = ("create_activity", "業務を登録")
    batch, list_route, print_route = BATCH, "activity_list", "print_activities"
    old_texts: Mapping[int, Any] = {}

    @cached_property
    def movement(self) -> tuple[str, int] | None:
        """One kind of event of a fiscal year, which is shown in place of a state."""
        kind, year = self.values.get("movement"), int(self.values.get("year", 0))
        return (kind, year) if kind and statistics.is_year(year) else None

    @property
    def shown(self) -> str:
        if self.movement:
            return f"{fiscal_year.label(self.movement[1])}の{statistics.MOVEMENTS[self.movement[0]]}"
        return STATES[self.values.get("state", USUAL_STATE)]

    def filter_queryset(self, rows: QuerySet) -> QuerySet:
        """State and marks last: their chips count the rows that the other filters leave."""
        self.found = self.apply_filters(rows, without=("movement", "year", "state", *_MARKS))
        states = state_conditions(self.day, abolished=Q(abolished_on__lte=self.day))
        state = statistics.movement(*self.movement) if self.movement else states[self.values.get("state", USUAL_STATE)]
        shown = Q(state, *(_MARKS[name] for name in _MARKS if name in self.values))
        self.conditions = {("state", code): one for code, one in states.items()} | {"shown": shown}
        self.conditions |= {(name, "1"): state & mark for name, mark in _MARKS.items()}
        self.conditions["deceased"] = shown & _MARKS["deceased"]
        return self._versions(shown)

    def get_coming(self) -> QuerySet | None:
        if self.movement or "state" in self.values or self.counts.get(("state", COMING)) == 0:
            return None
        marks = [mark for name, mark in _MARKS.items() if name in self.values]
        return self._versions(Q(self.conditions["state", COMING], *marks))

    def describe_coming(self, version: ActivityVersion) -> tuple[str, str, str]:
        return version.name, reverse("view_activity", args=[version.activity_id]), version.department.name

    def _versions(self, shown: Q) -> QuerySet:
        changes = ActivityVersion.objects.filter(activity=OuterRef("activity"), status__in=UNDECIDED)
        in_sight = rules.permitted(changes, self.user, "view_activityversion")
        rows = self.found.filter(shown).with_first_registered_on().annotate(is_changing=Exists(in_sight))
        return rows.select_related("activity", "department__parent")

    def filter_q(self, rows: QuerySet, text: str) -> QuerySet:
        return rows.filter(VERSIONS.matches(text))

    def filter_organ(self, rows: QuerySet, organ: Department) -> QuerySet:
        return rows.filter(department__in=[pk for pk, one in statistics.organs_by_department().items() if one == organ])

    def paginate(self, rows: QuerySet) -> ListPage:
        if self.query.conditions:
            self.counts = count_each(rows, {"shown": Q(pk__isnull=False), "deceased": _MARKS["deceased"]})
        else:
            key, count = (
                (rules.reach(self.user), self.day, *self.values.items()),
                partial(count_each, self.found, self.conditions),
            )
            # An organ's departments were read before the count, where the memo does not see them.
            self.counts = count() if {"q", "organ"} & self.values.keys() else _COUNTED.get(key, count)
        page = page_of(self.request, rows.only(*self.only), total=self.counts["shown"])
        self.old_texts = VERSIONS.other_texts(page.rows, self.values.get("q", ""), self.day)
        return page

    def state_choices(self) -> list[tuple[str, str]]:
        return [one for one in STATES.items() if one[0] != USUAL_STATE and "movement" not in self.request.GET]

    def sensitive_choices(self) -> list[tuple[str, str]]:
        return [("1", regime.on(self.day).sensitive_data)]

    def get_columns(self) -> list[Column]:
        state = partial(ActivityVersion.state_on, day=self.day)
        columns = [
            Column(
                "業務登録番号", lambda row: row.activity.number or row.number_as_printed, "num", heading=ASCENDING,
                expression=_NUMBER,
            ),
            Column(
                "業務の名称", "name", link=link_to("view_activity", "activity_id"), is_main=True,
                below=lambda row: old_text_match_html(self.old_texts.get(row.pk)),
            ),
            Column(
                "所管課", "department.name", tooltip="department.full_name", expression=_OWNER, kind=ColumnKind.CHOICE,
                has_few_values=True,
            ),
            Column("記録の種別", lambda row: "・".join(row.item_kind_labels), "muted", kind=ColumnKind.TEXT),
            Column("登録年月日", "first_registered_on", "num", unknown=(None,)),
            Column(
                "状態", lambda row: state_text(row, state(row)), html=lambda row: state_chips(row, state(row)),
                kind=ColumnKind.TEXT,
            ),
            *_EXTRA,
            *count_columns(self.user, self.day),
        ]  # fmt: skip
        return with_custom_columns(columns, ActivityVersion.REGISTER)

    def get_column_sets(self) -> dict[str, list[str]]:
        return {f"{GROUP}を表示": ["所管課", *(one.name for one in self.query.columns if one.group == GROUP)]}

    def get_count(self, page: ListPage) -> str:
        return f"{self.shown} {page.total:,}件"

    def get_chips(self) -> list[dict[str, Any]]:
        movement = [{"label": self.shown, "url": self.url_with(movement="", year=""), "pressed": True}]
        return (movement if self.movement else []) + super().get_chips()

    def get_empty(self) -> dict[str, str]:
        return self.empty_message_for_day("条件に該当する業務はありません")

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"deceased": statistics.deceased_note("この件数", self.counts["deceased"], self.day)}


@dataclass(frozen=True)
class Cell:
    """One figure of 登録状況 and the list that it counts."""

    number: int
    url: str


def registration_status(request: HttpRequest) -> HttpResponse:
    """登録状況: the yearly movement for each 実施機関, every figure leading to the list that it counts."""
    this_year = fiscal_year.of(timezone.localdate())
    years = range(this_year, min(statistics.first_year() or this_year, this_year - 1) - 1, -1)
    asked = _asked_year(request)
    # The figures of the year that has ended are final, so that one is shown first.
    year = asked if asked in years else this_year - 1
    status = statistics.registration_status(year)
    context = {
        "missing": _missing_year(asked, years),
        "status": status,
        "label": fiscal_year.label(year),
        "years": [(each, fiscal_year.label(each), each == year) for each in years],
        "opening": statistics.opening_day(year),
        "closing": fiscal_year.last_day(year),
        "is_over": year < this_year,
        "rows": [(row.organ, row.figures, _cells(row.figures, year, row.organ.pk)) for row in status.rows],
        "total": _cells(status.total, year, None),
        "notes": statistics.notes(status),
    }
    return render(request, "registry/registration_status.html", context)


def _asked_year(request: HttpRequest) -> int | None:
    """The fiscal year of the address; None for none, and for what the calendar has not."""
    text = request.GET.get("year", "")
    is_number = text.isascii() and text.isdigit() and len(text) == 4
    return int(text) if is_number and statistics.is_year(int(text)) else None


def _missing_year(asked: int | None, years: range) -> str:
    """What is said of a fiscal year that was asked for and of which the register has no figures; usually empty."""
    if asked is None or asked in years:
        return ""
    yet = "まだ" if asked > years[0] else ""
    return f"{fiscal_year.label(asked)}の登録状況は{yet}ありません。"


def _cells(figures: statistics.Figures, year: int, organ: int | None) -> list[Cell]:
    """The five columns in their order."""
    where = {"organ": organ} if organ is not None else {}
    return [
        Cell(figures.start, _list_on(statistics.opening_day(year), where)),
        *(
            Cell(getattr(figures, kind), reverse("activity_list", query={"movement": kind, "year": year, **where}))
            for kind in statistics.MOVEMENTS
        ),
        Cell(figures.end, _list_on(fiscal_year.last_day(year), where)),
    ]


def _list_on(day: date, where: dict[str, Any]) -> str:
    return reverse("activity_list", query={"as_of": day.isoformat(), **where})
