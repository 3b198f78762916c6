"""The page that lists the registers' changes (異動一覧)."""

from collections import Counter
from collections.abc import Sequence
from functools import cached_property

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from nerima_core.common import fiscal_year, list_exports
from nerima_core.common.paging import ListPage
from nerima_core.common.wareki import format_date
from nerima_core.common.word_search import has_words
from nerima_core.organization import rules
from nerima_core.web.columns import Column
from nerima_core.web.facets.conditions import parameter_names_of
from nerima_core.web.filters import OWN, Filter, SearchFilter
from nerima_core.web.lists import ListView
from registry.records.register_changes import periods
from registry.records.register_changes.columns import EVENT_COLUMN, columns
from registry.records.register_changes.descriptions import Descriptions, describe
from registry.records.register_changes.events import MAIN_EVENTS, Change, Event, changes_for
from registry.records.register_changes.periods import BY_DAYS, FIRST, LAST, YEAR, Period

EVENT = "event"
EVERY_EVENT = "all"
_MAIN_LABEL = "主な異動"
_EVERY_LABEL = "正誤・更新を含む"
_YEARS_OFFERED = 10


class RegisterChangesView(ListView):
    """Lists what began, changed, moved and ended during a period, by default the current fiscal year."""

    template_name = "records/register_changes.html"
    title = "異動一覧"
    caption = "{view.period}の異動。異動日の新しい順。"
    filters = [
        SearchFilter(label="名称、所管課、相手方で検索"),
        OWN,
        Filter(EVENT, choices=[*Event.choices, (EVERY_EVENT, _EVERY_LABEL)]),
        # `period` reads these. They are declared so that the list's links keep them.
        *(Filter(name, pattern=".+") for name in (YEAR, FIRST, LAST)),
    ]
    period_error = ""
    page_rows: Sequence[Change] | None = None

    def get(self, request: HttpRequest, **kwargs: object) -> HttpResponse:
        self.check_period()
        return super().get(request, **kwargs)

    def check_period(self) -> None:
        """Report a period that was not understood like an invalid condition, so that no file is made."""
        errors = self.query.errors
        if self.period_error:
            errors["期間"] = f"指定した期間は、適用していません。{self.period_error}"

    @cached_property
    def period(self) -> Period:
        try:
            return periods.requested_period(self.request.GET, self.today)
        except ValidationError as error:
            self.period_error = "".join(error.messages)
            return periods.period_of_year(fiscal_year.of(self.today), self.today)

    @cached_property
    def events(self) -> set[str]:
        """The kinds of row to list. A condition on that column chooses among all of them."""
        chosen = self.values.get(EVENT)
        has_condition = any(self.request.GET.get(name) for name in parameter_names_of(EVENT_COLUMN))
        if chosen == EVERY_EVENT or (has_condition and not chosen):
            return set(Event)
        return {chosen} if chosen else set(MAIN_EVENTS)

    @cached_property
    def matching(self) -> list[Change]:
        """The period's changes of all kinds that the search and the choice of departments leave."""
        changes = changes_for(self.user, self.period, with_corrections=Event.CORRECTED in self.events)
        narrowed: list[Change] = self.apply_filters(changes, without=(EVENT, YEAR, FIRST, LAST))
        return narrowed

    def get_rows(self) -> list[Change]:
        events = self.events
        return [change for change in self.matching if change.event in events]

    def filter_q(self, rows: list[Change], text: str) -> list[Change]:
        return [row for row in rows if has_words(text, row.version.name, row.version.counterpart, *_names(row))]

    def filter_own(self, rows: list[Change], value: str) -> list[Change]:
        """Keep the changes of what the user's departments hold, provide data for, or have handed over."""
        own = self.user.department_ids_today
        return [
            row
            for row in rows
            if not own.isdisjoint([row.holder.pk, row.version.provider, (row.former_holder or row.holder).pk])
        ]

    def paginate(self, rows: list[Change]) -> ListPage:
        page = super().paginate(rows)
        self.page_rows = page.rows
        return page

    @cached_property
    def descriptions(self) -> Descriptions:
        """The words of the page's rows, or of all rows for a file."""
        if self.page_rows is None:
            return describe(self.listed, self.user)
        return describe(self.page_rows, self.user, is_cached=True)

    def get_columns(self) -> list[Column]:
        is_for_file = list_exports.wants_json(self.request) or bool(list_exports.requested_format(self.request))
        return columns(lambda change: self.descriptions[change], is_for_file=is_for_file)

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        return [*super().get_hidden_filters(), *([(EVENT, self.values[EVENT])] if EVENT in self.values else [])]

    def is_filtered(self) -> bool:
        return "q" in self.values

    def get_empty(self) -> dict[str, str]:
        return {"title": "該当する異動はありません", "why": f"期間は{self.period}です。"}

    def get_conditions(self) -> list[tuple[str, str]]:
        heading, day, *others = super().get_conditions()
        kinds = "、".join(event.label for event in Event if event in self.events)
        narrowing = [line for line in others if line != ("条件", "なし")]
        return [heading, day, ("条件", f"期間：{self.period}"), ("条件", f"対象：{kinds}"), *narrowing]

    def get_frame(self, page: ListPage) -> dict[str, object]:
        return super().get_frame(page) | {"tools": "records/_register_change_period.html"}

    def page_context(self, page: ListPage) -> dict[str, object]:
        may_report = rules.may(self.user, "report_register_changes") and not self.query.errors
        return {
            "period": self.period,
            "period_choice": self._period_choice(),
            "event_links": self._event_links(),
            "agenda_url": reverse("report_register_changes") + self.url_with() if may_report else "",
        }

    def _period_choice(self) -> dict[str, object]:
        query = self.request.GET
        this_year = fiscal_year.of(self.today)
        asked = query.get(YEAR) or (BY_DAYS if query.get(FIRST) or query.get(LAST) else "")
        chosen = BY_DAYS if asked == BY_DAYS else fiscal_year.of(self.period.first)
        years = {*range(this_year - _YEARS_OFFERED + 1, this_year + 2), fiscal_year.of(self.period.first)}
        options = [*((year, fiscal_year.label(year)) for year in sorted(years, reverse=True)), (BY_DAYS, "日付を指定")]
        typed = query if chosen == BY_DAYS else {}
        return {
            "options": [(value, label, value == chosen) for value, label in options],
            "first": typed.get(FIRST) or format_date(self.period.first, "short"),
            "last": typed.get(LAST) or format_date(self.period.last, "short"),
        }

    def _event_links(self) -> list[dict[str, object]]:
        counts = Counter(change.event for change in self.matching)
        chosen = self.values.get(EVENT, EVERY_EVENT if self.events == set(Event) else "")
        choices = {"": (_MAIN_LABEL, sum(counts[event] for event in MAIN_EVENTS))}
        choices |= {event: (event.label, counts[event]) for event in Event if event in (*MAIN_EVENTS, chosen)}
        # The counts ignore the columns' conditions, so they are left out while any applies.
        labels = {
            value: label if self.query.conditions else f"{label} {count:,}件"
            for value, (label, count) in choices.items()
        }
        return [
            {"label": label, "url": self.url_with(**{EVENT: value}), "is_current": value == chosen}
            for value, label in (labels | {EVERY_EVENT: _EVERY_LABEL}).items()
        ]


def _names(change: Change) -> list[str]:
    return [holder.full_name for holder in (change.holder, change.former_holder) if holder]
