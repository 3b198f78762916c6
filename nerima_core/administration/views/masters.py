"""The master data pages (マスタ管理): the index, and the generic pages of every registered master."""

from copy import copy
from typing import Any

from django.contrib import messages
from django.db.models import Max, QuerySet
from django.forms import BaseForm
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.functional import cached_property
from django.views import generic

from nerima_core.administration.master_data import display
from nerima_core.administration.master_data.forms import REASON, form_for
from nerima_core.administration.master_data.registry import Group, Master, all_masters
from nerima_core.administration.master_data.services import save_master
from nerima_core.common.paging import ListPage
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, return_url
from nerima_core.history import changes, conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.edit_effects import CONFIRMED
from nerima_core.organization.models import AccessChange
from nerima_core.web.base import PageMixin
from nerima_core.web.columns import Column
from nerima_core.web.filters import Filter, ParameterFilter, SearchFilter
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView

INDEX = ("マスタ管理", "master_list")


class MasterIndexView(PageMixin, generic.View):
    """The index of the master tables, grouped by topic, without those of features that are switched off."""

    def get(self, request: HttpRequest) -> HttpResponse:
        context = {
            "groups": display.index_for(self.user),
            "closed_days_group": Group.DISCLOSURES.value,
            "occasions": display.occasions_for(self.user),
        }
        return render(request, "administration/master_list.html", context)


class MasterMixin(PageMixin):
    """A mixin for pages of the master table whose `code` is in the URL."""

    @cached_property
    def master(self) -> Master:
        """The Master whose code is in the URL. Raises Http404 for an unknown code."""
        if self.kwargs["code"] not in all_masters():
            raise Http404
        return all_masters()[self.kwargs["code"]]

    @property
    def may_edit(self) -> bool:
        """Whether the user may edit this master. The office can read the administrator's masters but not edit them."""
        return rules.may(self.user, self.master.action)

    def get_row(self) -> Any:
        """Return the master row whose `pk` is in the URL, or raise Http404 if the user cannot see it."""
        return get_object_or_404(display.visible_rows(self.master, self.user), pk=self.kwargs["pk"])

    def get_breadcrumbs(self) -> list[str]:
        """Return the breadcrumb labels and URLs of the master data index and this master's list."""
        return [INDEX[0], reverse(INDEX[1]), self.master.title, self.master.list_url]


class MasterRowsView(MasterMixin, ListView):
    """The list of a master table's rows, including ended and future ones."""

    template_name = "administration/master_rows.html"
    caption = "{view.title}の一覧"
    exportable = False

    @property
    def title(self) -> str:  # type: ignore[override]
        return self.master.title

    @cached_property
    def filters(self) -> list[Filter]:  # type: ignore[override]
        """The search box and the drop-down filters that the master declares."""
        master = self.master
        search = [SearchFilter(label=f"{master.title}を検索", fields=master.search)] if master.search else []
        fields = map(master.model._meta.get_field, master.filters)
        return [*search, *(ParameterFilter(field.name, str(field.verbose_name), field.choices) for field in fields)]

    def get_queryset(self) -> QuerySet:
        return self.master.listed(display.visible_rows(self.master, self.user))

    def get_columns(self) -> list[Column]:
        return display.columns_of(self.master, self.today, may_edit=self.may_edit)

    def get_empty(self) -> dict[str, str]:
        return {} if self.is_filtered() else {"title": f"{self.title}は登録されていません"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        master = self.master
        may_create = self.may_edit and master.can_create and not (master.is_single and page.rows)
        has_own_page = master.create_page and rules.may(self.user, master.create_page)
        url = reverse(master.create_page) if has_own_page else master.create_url
        offers_change = self.may_edit and master.is_one_setting and bool(page.rows or master.may_stay_undecided)
        return {"master": master, "create_url": url if may_create else "", "offers_change": offers_change}


class MasterDetailView(MasterMixin, generic.View):
    """The detail page of a master row, with its change history."""

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        master, row = self.master, self.get_row()
        context = {
            "view": self,
            "master": master,
            "row": row,
            "state": display.state_chip(row, self.today) if master.has_period else "",
            "may_end": display.may_be_ended(master, row, self.today),
            "terms": display.labelled_values(master, row),
            "links": master.links(row) if master.links else (),
            "entries": changes.entries([row]),
        }
        return render(request, "administration/master.html", context)


class EditMasterView(MasterMixin, ServiceFormView):
    """The edit form of a master row. `?next=` gives the URL to return to."""

    template_name = "administration/master_form.html"
    service = save_master
    heading = "{}の編集"
    success_message = "{master}「{row}」を保存しました。"

    @property
    def title(self) -> str:
        """The page heading, with the master's title filled in."""
        return self.heading.format(self.master.title)

    def get_object(self) -> Any:
        rules.require_action(self.user, self.master.action)
        return self.get_row()

    def get_explanation(self) -> str:
        return self.master.description

    def get_form_class(self) -> Any:
        return form_for(self.master)

    def form_options(self) -> dict[str, Any]:
        """Give the form a copy of the row, because a ModelForm changes its instance even when the input is invalid."""
        return {"instance": copy(self.object)}

    def perform(self, form: Any) -> Any:
        self.row, values = form.instance, form.cleaned_data
        said = {"lock": values["lock"], "reason": values.get(REASON, ""), "confirmed": values[CONFIRMED]}
        return self.call_service(master=self.master, values=values, **said)

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"links": self.master.links(self.object) if self.master.links and self.object else ()}

    def get_service_row(self) -> Any:
        return self.row

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Return the differences of an edit conflict for model fields only, so that an entered password
        is not shown.
        """
        stored = {field.name for field in self.master.model._meta.fields}
        others = {str(field.label) for field in form if field.name not in stored}
        return [one for one in super().compare(form, conflict) if one.label not in others]

    def succeed(self, result: AccessChange | None) -> HttpResponse:
        if result is not None:
            messages.warning(self.request, result.pending_message)
            return htmx_redirect(self.request, "access_change_list")
        response = super().succeed(result)
        url = self.master.after_save(self.user) if self.master.after_save else ""
        return htmx_redirect(self.request, url) if url else response

    def get_success_message(self, result: Any) -> str:
        return self.success_message.format(master=self.master.title, row=self.row)

    def get_back_url(self) -> str:
        return return_url(self.request) or self.master.list_url


class CreateMasterView(EditMasterView):
    """The form for a new master row.

    `?copy=` names a row to copy from. A query parameter named after a field preselects its related row or choice.
    """

    @property
    def title(self) -> str:
        """The page heading, which says "edit" instead of "register" if the master's single row already exists."""
        return f"{self.master.title}の{'登録' if self.object is None else '編集'}"

    @property
    def submit_label(self) -> str:  # type: ignore[override]
        """The submit button's label: "register" (登録) for a new row, "save" (保存) for an existing single row."""
        return "登録" if self.object is None else "保存"

    def get_object(self) -> Any:
        rules.require_action(self.user, self.master.action)
        if not self.master.can_create:
            raise Http404
        return self.master.model.objects.first() if self.master.is_single else None

    def get_initial(self) -> dict[str, Any]:
        if self.object is not None:
            return {}
        model, query = self.master.model, self.request.GET
        initial = dict(self.master.initial())
        if any(field.name == "position" for field in model._meta.fields):
            initial["position"] = (model.objects.aggregate(last=Max("position"))["last"] or 0) + 1
        initial |= {
            field.name: query[field.name] for field in model._meta.fields if field.choices and field.name in query
        }
        keys = {field.name: parse_pk(query.get(field.name, "")) for field in model._meta.fields if field.is_relation}
        return ({} if self.original else initial) | {name: key for name, key in keys.items() if key}

    @cached_property
    def original(self) -> Any:
        """The row that `?copy=` names on a GET, or None.

        Only rows with a validity period can be copied, because the copy begins where the original ends.
        """
        key = parse_pk(self.request.GET.get("copy", ""))
        if key is None or not self.master.has_period or self.request.method == "POST":
            return None
        return display.visible_rows(self.master, self.user).filter(pk=key).first()

    def form_options(self) -> dict[str, Any]:
        if self.original is None:
            return super().form_options()
        row = copy(self.original)
        row.pk, row.valid_from, row.valid_to = None, row.valid_to, None
        return {"instance": row}

    def get_success_message(self, result: Any) -> str:
        name = "" if str(self.row) == self.master.title else f"「{self.row}」"
        return f"{self.master.title}{name}を{self.submit_label}しました。"

    def get_next_url(self, result: Any) -> str:
        """Return the master's `after_create` URL if it has one, else the URL to go back to.

        The query string is passed on to `after_create`'s form, so that it knows what to preselect and where to return.
        """
        if not self.master.after_create:
            return self.get_back_url()
        url = self.master.after_create(self.row)
        if not self.request.GET:
            return url
        separator = "&" if "?" in url else "?"
        return url + separator + self.request.GET.urlencode()


class EndMasterView(EditMasterView):
    """Sets the end date of a master row, validated by the master's own form."""

    heading = "{}の終了"
    submit_label = "終了"
    success_message = "{master}「{row}」の終了を登録しました。"

    def get_object(self) -> Any:
        row = super().get_object()
        if not self.master.is_endable:
            raise Http404
        return row

    def get_explanation(self) -> str:
        return "終了しても削除はされず、有効であった期間の記録には引き続き使用されます。"

    def get_form_class(self) -> Any:
        return form_for(self.master, shown=["valid_to"])

    def get_next_url(self, result: Any) -> str:
        """Return the URL to go back to if `?next=` is given, else that of the row's detail page."""
        if "next" in self.request.GET:
            return self.get_back_url()
        return display.row_url("view_master", self.master, self.row)
