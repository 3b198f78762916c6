"""管理画面の土台: how tracked tables appear in the admin."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django import forms
from django.contrib import admin
from django.contrib.admin.utils import unquote
from django.contrib.admin.widgets import AdminTextInputWidget
from django.core.exceptions import ValidationError
from django.db.models import DateField, Model, Q, QuerySet
from django.http import HttpRequest
from django.utils.text import smart_split

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import normalize_submitted_texts, reject_period_separators
from nerima_core.common.inclusive_end_dates import LastDayForm, last_day_label, short_last_day
from nerima_core.common.limits import limit_texts
from nerima_core.common.paging import PER_PAGE
from nerima_core.common.templatetags.wording import wareki_dense
from nerima_core.common.word_search import contains_words
from nerima_core.history import changes, lost_updates
from nerima_core.organization import features, rules
from nerima_core.organization.admin_filters import SectionFilter
from nerima_core.organization.admin_links import RowLinksAdmin
from nerima_core.organization.edit_effects import ConfirmingForm, Effects, Unconfirmed, effects_of, require_confirmed
from nerima_core.organization.feature_fields import hide_settings
from nerima_core.organization.row_history import readable_entries

MOST_WORDS = 50  # each is a condition, and SQLite limits the depth of an expression


def joined_phrase(word: str) -> str:
    """Return a word of the admin's search box. A phrase in quotes becomes one word, as blanks do not count."""
    return "".join(word.strip("\"'").split())


def text_cell(label: str, text: Callable[[Any], str], ordering: str | None) -> Callable[[Model], str]:
    """For `list_display` and `fields`."""
    return admin.display(lambda row: text(row) or "―", description=label, ordering=ordering)


class _WithReason(forms.ModelForm):
    """変更の理由, for the trail; no column of the table."""

    change_reason = forms.CharField(
        label="変更の理由", widget=AdminTextInputWidget, help_text="変更履歴に記録されます。"
    )


class _WithLimits(LastDayForm, ConfirmingForm):
    """Texts have a limit, what is off is hidden and a stale save is refused, as on the application's own pages."""

    request: HttpRequest
    table: ReferenceAdmin

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ask_last_day(type(self.instance))
        hide_settings(self)

    def full_clean(self) -> None:
        limit_texts(self)
        normalize_submitted_texts(self)
        reject_period_separators(self)
        super().full_clean()
        if self.is_bound and self.instance.pk is not None and not self.errors:
            self._refuse_lost_update()
        if self.is_bound and not self.errors:
            self._ask_about_effects()

    def _ask_about_effects(self) -> None:
        try:
            require_confirmed(effects_of(self.instance, self.table.effects), self.cleaned_data["confirmed"])
        except Unconfirmed as question:
            question.show_checkbox(self)
        except ValidationError as refusal:
            self.add_error(None, refusal)

    def _refuse_lost_update(self) -> None:
        """Here, because the admin cannot show a refusal of `save_model`. Its transaction keeps the row locked."""
        type(self.instance)._base_manager.select_for_update().filter(pk=self.instance.pk).exists()
        try:
            with lost_updates.guard(self.request, lambda row, name: name in self.fields):
                lost_updates.check(self.instance)
        except lost_updates.LostUpdate as conflict:
            self.add_error(None, str(conflict))


class ReadOnlyAdmin(RowLinksAdmin):
    """登録簿: changed only on the application's own pages, and shown as there.

    A table with a line "view_…" in the permission table shows the rows that the line grants; reference data have no
    such line and are shown to whoever may open the admin.

    department_path  from a row to its 課, for the filter; a model with `owned_by` needs none
    """

    department_path = ""
    list_per_page = PER_PAGE
    view_on_site = False  # 職員画面 takes its place

    @property
    def view_action(self) -> str:
        """The line that says who sees the rows: "view_…", or "admin" for reference data."""
        action = f"view_{self.opts.model_name}"
        return action if action in rules.RULES else "admin"

    @property
    def module_names(self) -> list[str]:
        """By which a module may own the table."""
        return [self.opts.app_label, self.view_action, *features.disabled_terms_in(self.opts.verbose_name)]

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        """The rows in sight; lists, single rows, their histories and the actions all start from here."""
        rows = super().get_queryset(request)
        return rows if self.view_action == "admin" else rules.permitted(rows, request.user, self.view_action)

    def get_search_results(self, request: HttpRequest, queryset: QuerySet, search_term: str) -> tuple[QuerySet, bool]:
        """Search as the staff lists do. Each word has its own subquery, so it may match another related row."""
        found = queryset
        if not (fields := self.get_search_fields(request)):
            return found, False
        words = list(smart_split(search_term))
        if len(words) > MOST_WORDS:
            self.message_user(request, f"検索できる語句は{MOST_WORDS}語までです。語句を減らしてください。", "error")
            return queryset.none(), False
        for word in words:
            matching = self.model._base_manager.filter(contains_words(joined_phrase(word), *fields))
            found = found.filter(pk__in=matching.values("pk"))
        return found, False

    def get_list_display(self, request: HttpRequest) -> list[Any]:
        return [*self.get_cells(), "row_links"]

    def get_cells(self) -> list[Any]:
        """Return the list's columns before its links."""
        return list(self.list_display)

    def get_list_filter(self, request: HttpRequest) -> list[Any]:
        if self.department_path or hasattr(self.model, "owned_by"):
            return [SectionFilter, *self.list_filter]
        return list(self.list_filter)

    def rows_of(self, departments: set[int]) -> Q:
        """Return the condition of the filter by 課."""
        if self.department_path:
            return Q((f"{self.department_path}__in", departments))
        return self.model.owned_by(departments)

    def render_change_form(self, request: Any, context: dict[str, Any], *args: Any, **kwargs: Any) -> Any:
        if row := kwargs.get("obj"):
            context["staff_url"] = self.get_staff_url(request.user, row)
        return super().render_change_form(request, context, *args, **kwargs)

    def list_cell(self, name: str) -> Callable[[Model], str]:
        """Return `field_cell`, but with a day in the short form of the staff's lists."""
        field: Any = self.opts.get_field(name)
        if field.get_internal_type() == "DateField":
            return text_cell(field.verbose_name, lambda row: wareki_dense(getattr(row, name)), name)
        return self.field_cell(name)

    def field_cell(self, name: str) -> Callable[[Model], str]:
        """The text that the trail shows: in 和暦, and no link."""
        field: Any = self.opts.get_field(name)
        return text_cell(field.verbose_name, partial(changes.text_of, field=field), name)

    def has_module_permission(self, request: HttpRequest) -> bool:
        """As the site itself, while the table's module is on."""
        return rules.may(request.user, "admin") and features.is_on(*self.module_names)

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """Who may open the admin and has the table's line."""
        return rules.may(request.user, "admin") and rules.may(request.user, self.view_action)

    def history_view(self, request: HttpRequest, object_id: str, extra_context: dict[str, Any] | None = None) -> Any:
        """履歴: the trail of the row, not the admin's own log, which knows nothing of the application's pages."""
        row = self.get_object(request, unquote(object_id))
        entries = readable_entries(request.user, row) if row is not None else []
        return super().history_view(request, object_id, {"entries": entries} | (extra_context or {}))

    def has_add_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """Never."""
        return False

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """Never."""
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """Never; nothing is deleted."""
        return False


class ReferenceAdmin(ReadOnlyAdmin):
    """基礎データ: edited here, each save through the one write path."""

    # The line of the permission table that allows editing, and the trail's name for it.
    action = "edit_reference"
    effects: Effects  # those of its master
    formfield_overrides = {DateField: {"form_class": WholeDateField, "widget": AdminTextInputWidget}}

    def get_cells(self) -> list[Any]:
        """With the period in 和暦."""
        last_day = text_cell(last_day_label(self.model), lambda row: short_last_day(row.valid_to), "valid_to")
        cells = [last_day if name == "valid_to" else name for name in self.list_display]
        return [self.list_cell(cell) if cell == "valid_from" else cell for cell in cells]

    def has_add_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """By the table."""
        return rules.may(request.user, self.action)

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """By the table."""
        return rules.may(request.user, self.action)

    def get_form(self, request: HttpRequest, obj: Any = None, **kwargs: Any) -> type[forms.ModelForm]:
        """With a box for the reason where a row that stands is changed: the ward's rules follow from these tables."""
        is_change = obj is not None and self.has_change_permission(request, obj)
        bases = (*([_WithReason] if is_change else []), _WithLimits, self.form)
        kwargs["form"] = type(self.form.__name__, bases, {"request": request, "table": self})
        return super().get_form(request, obj, **kwargs)

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        """Row and history row."""
        obj.save_as(request.user, action=self.action, reason=form.cleaned_data.get("change_reason", ""))
