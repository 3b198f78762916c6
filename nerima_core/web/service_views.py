"""Steps that write: find the row, bind a form, call one service. Their own pages show a refusal or redirect.

A step makes no response, so the desk of its case (dispatches.desk) can take it as well.
"""

import inspect
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property, partial
from operator import attrgetter
from typing import Any

from django.contrib import messages
from django.db.models import Model, QuerySet
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import render, resolve_url
from django.views import generic
from django.views.generic.edit import FormMixin

from nerima_core.common.municipality import localize
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.common.wareki import format_date
from nerima_core.history import conflicts, lost_updates, page_tokens
from nerima_core.history.actions import Effect
from nerima_core.history.errors import DomainError, StaleEdit, StalePage
from nerima_core.history.no_op_saves import held_rows
from nerima_core.organization.edit_effects import Unconfirmed
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.grants import EDITS
from nerima_core.organization.permissions.save_only_actions import effect_of
from nerima_core.web import page_versions
from nerima_core.web.base import PageMixin
from nerima_core.web.double_submit import AlreadyCreated, create_once
from nerima_core.web.error_handling import errors_to_form, errors_to_message
from nerima_core.web.forms import StepForm
from nerima_core.web.inline_section_creation import NewSections
from nerima_core.web.side_effects import side_effects_as_message
from nerima_core.web.uploads import warn_of_concealed_content


class ServiceStep(PageMixin):
    """Calls `service(row, actor=user, …)`. A service that requires `on`, and gets none from the form, gets today.

    queryset         where the URL's `pk` is looked up; without one the service gets no row
    permission       on that row; the route's name unless told
    success_message  formatted with `object`, `result`, `view` and `today`; empty for none
    success_url      a route without arguments; else the user returns to the subject, or goes to the new row
    opens_result     whether the user goes to the service's result, also where there is a subject
    list_page        the label and the route of the list above the subject

    An action of `organization.permissions.version_checked_actions` responds 409 where its page showed an older version.
    """

    service: Callable[..., Any]
    object: Any = None
    queryset: QuerySet | None = None
    permission = ""
    success_message = ""
    success_url: Any = ""
    opens_result = False
    list_page: tuple[str, str] | None = None

    def get_object(self) -> Any:
        """The row that the service acts on."""
        return None if self.queryset is None else self.find(self.queryset.all(), self.permission)

    def get_shown_rows(self) -> list[Model]:
        """The rows whose version the page carries."""
        return [self.object]

    def get_own_versions(self) -> dict[str, str]:
        """The present values of the page's own version fields, which its service checks too."""
        return {}

    @property
    def url_query(self) -> QueryDict:
        """That of its route's URL, also at a desk."""
        return QueryDict(self.route.query) if self.route else self.request.GET

    def prepare(self) -> None:
        """Once the row is found, before the form is built. Raises StalePage."""
        self.check_version()

    def check_version(self) -> None:
        """Before validation: a page with errors carries the present version, and would hide the change."""
        if page_versions.is_required(self.request, self.route):
            page_versions.check(self.request, self.get_shown_rows(), self.route)
        sent = self.request.POST
        if sent and any(sent.get(name) != now for name, now in self.get_own_versions().items()):
            raise StalePage

    @property
    def subject(self) -> Any:
        """The row from whose page the user came."""
        return self.object

    def get_back_url(self) -> str:
        """Where cancelling leads."""
        if self.subject is not None:
            return str(self.subject.get_absolute_url())
        return resolve_url(self.list_page[1] if self.list_page else "home")

    def get_next_url(self, result: Any) -> Any:
        """A URL, a route's name or a row."""
        opens_result = result is not None and (self.opens_result or self.subject is None)
        return self.success_url or (result if opens_result else self.get_back_url())

    def get_success_message(self, result: Any) -> str:
        """What the next page says."""
        return self.success_message.format(object=self.object, result=result, view=self, today=format_date(self.today))

    def call_service(self, **arguments: Any) -> Any:
        """The service's result."""
        service = inspect.getattr_static(self, "service")  # a function must not become a method
        on = inspect.signature(service).parameters.get("on")
        if on is not None and on.default is on.empty:
            arguments.setdefault("on", self.today)
        row = self.get_service_row()
        return service(*(() if row is None else (row,)), actor=self.user, **arguments)

    def get_service_row(self) -> Any:
        """The service's first argument; None where it has none."""
        return self.object

    def finish(self, result: Any) -> Any:
        """Leave the message for the next page, and give `get_next_url`."""
        if message := self.get_success_message(result):
            messages.success(self.request, "変更はありません。" if held_rows() else message)
        return self.get_next_url(result)


class ServiceView(ServiceStep, generic.View):
    """A step at its own route."""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """The row is found first, so that 403 and 404 are not taken for refusals of the service."""
        if (request.method or "").lower() in self.http_method_names:
            self.object = self.get_object()
            try:
                self.prepare()
            except StalePage as stale:
                return self.respond_stale(stale)
        return super().dispatch(request, *args, **kwargs)

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        """409: the differences, and the button again."""
        sent = dict(self.request.POST.lists()) | {name: [now] for name, now in self.get_own_versions().items()}
        fields = [(name, one) for name, values in sent.items() for one in values if name not in _RENEWED]
        heading = localize(RULES[self.url_name].label)
        context = {"view": self, "heading": heading, "stale_page": stale, "fields": fields}
        return render(self.request, "web/stale_action.html", context, status=409)

    def succeed(self, result: Any) -> HttpResponse:
        """Message and redirect."""
        return htmx_redirect(self.request, self.finish(result))


class ActionView(ServiceView):
    """A button without a page: POST only. A refusal is a message on the page that it returns to."""

    http_method_names = ["post"]

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        """Call the service."""
        with errors_to_message(request):
            try:
                with side_effects_as_message(request), page_versions.guard(request, self.get_shown_rows):
                    result = self.perform()
            except StalePage as stale:
                return self.respond_stale(stale)
            return self.succeed(result)
        return htmx_redirect(request, self.get_back_url())

    def perform(self) -> Any:
        """The service's result."""
        return self.call_service()


class FormStep(ServiceStep, FormMixin):
    """A step with one form. Where it is about a paper, its `page_context` has that paper's sheet as `fragment`.

    The form opens with `form_class.of(row)`, and the service gets `form.arguments()`, where the form has these; else
    it opens empty and the service gets its cleaned data.

    form_takes           the form's own arguments, each with the view's attribute that gives it: {"actor": "user"}
    context_object_name  another name for `object` in the template
    error_fields         the field beside which a kind of DomainError stands; the first that fits holds, "" for none
    creates              whether the service returns a new row, so that the page asks before it stores a second
    draft_name           the field that names that row, where it is a 課's draft; a second of that name is asked about
    """

    template_name: Any = "web/form.html"
    form_class: Any = StepForm
    heading = ""
    explanation = ""
    submit_label = "保存"
    is_destructive = False
    success_message = "保存しました（{view.title}、{today}）。"
    context_object_name = "object"
    form_takes: Mapping[str, str] = {}
    error_fields: Mapping[type[DomainError], str] = {}
    creates = False
    draft_name = ""

    differences: list[conflicts.Difference] = []
    stale: StalePage | None = None
    desk_url = ""  # set by a step after which its desk does not go on as usual

    def __init__(self, **attributes: Any) -> None:
        for name, value in attributes.items():
            setattr(self, name, value)

    @cached_property
    def new_sections(self) -> NewSections:
        return NewSections(self.request)  # type: ignore[arg-type]

    def get_form(self, form_class: Any = None) -> Any:
        return self.new_sections.form(partial(super().get_form, form_class))

    @property
    def title(self) -> str:
        """`heading`, formatted with `object`; a step without one is called as its button."""
        return self.heading.format(object=self.object) or self.submit_label

    def get_explanation(self) -> str:
        """`explanation`, formatted with `object`."""
        return self.explanation.format(object=self.object)

    def get_initial(self) -> dict[str, Any]:
        """What the fields hold when the page opens."""
        has_values = self.object is not None and hasattr(self.form_class, "of")
        return self.form_class.of(self.object) if has_values else {}

    def form_options(self) -> dict[str, Any]:
        """The form's own keyword arguments."""
        return {name: attrgetter(path)(self) for name, path in self.form_takes.items()}

    def get_form_kwargs(self) -> dict[str, Any]:
        """Django's, and `form_options`."""
        kwargs = super().get_form_kwargs() | self.form_options()
        return {name: value for name, value in kwargs.items() if name not in _OPTIONAL or value}

    def validate(self, form: Any) -> bool:
        """Whether the step can be taken with what was sent."""
        return bool(form.is_valid())

    def take(self, form: Any) -> Any:
        """`perform`, unless the page was outdated."""
        with (
            side_effects_as_message(self.request),
            page_versions.guard(self.request, self.get_shown_rows, self.route),
            lost_updates.guard(self.request, self.guarded_columns(form)),
        ):
            if self.creates:
                path = self.route.path if self.route else ""
                result = create_once(self.request, partial(self.perform, form), path=path, draft_name=self.draft_name)
            else:
                result = self.perform(form)
        if isinstance(form, BaseForm) and form.is_multipart():
            warn_of_concealed_content(self.request)
        return result

    def has_own_lock(self) -> bool:
        """Whether the page has sent a lock or a version of what the step writes, which is then checked alone."""
        has_version_field = any(_is_version_field(name) for name in self.request.POST)
        return has_version_field or page_versions.is_required(self.request, self.route)

    def guarded_columns(self, form: BaseForm) -> lost_updates.IsGuarded:
        """Say in which columns the step must not replace what somebody else has saved since its page was opened.

        Those are the columns that have a field in the form, all those of a row that it edits, and all that a plain
        save writes. What another step derives in further rows follows the latest save.
        """
        if self.has_own_lock() or not isinstance(form, BaseForm):
            return lambda row, name: False
        typed = {name.partition("-")[0] for name in form.fields if not _is_version_field(name)}
        rule = RULES.get(self.url_name)
        only_saves = rule is not None and effect_of(self.url_name, rule) is Effect.SAVE
        is_edit = bool(form.initial) or (rule is not None and rule.only is EDITS)

        def is_guarded(row: Model, name: str) -> bool:
            is_edited = only_saves or (is_edit and row == self.object)
            return name in typed or (is_edited and not name.endswith(_BOOKKEEPING))

        return is_guarded

    @contextmanager
    def refusals_in(self, form: BaseForm) -> Iterator[None]:
        """A refusal ends the block, and stands in `form` or in `stale`."""
        with errors_to_form(form):
            try:
                yield
            except StalePage as stale:
                self.stale = stale
            except Unconfirmed as question:
                question.ask_in(form)
            except lost_updates.LostUpdate as conflict:
                # The form was built from the rows as they are now. A field that opens empty says nothing of them.
                differences = conflicts.refuse_form(form, conflict, conflicts.reopened(form, form.initial))
                self.differences = [difference for difference in differences if difference.before]
            except StaleEdit as conflict:
                self.differences = self.compare(form, conflict)
            except tuple(self.error_fields) as refusal:
                field = next(name for kind, name in self.error_fields.items() if isinstance(refusal, kind))
                if not field or isinstance(refusal, AlreadyCreated):  # which is about the whole form
                    raise
                form.add_error(field, str(refusal))

    def perform(self, form: Any) -> Any:
        """The service's result for the valid `form`."""
        return self.call_service(**(form.arguments() if hasattr(form, "arguments") else form.cleaned_data))

    def renewed_form(self) -> Any:
        """For an outdated page: what was typed, with the present versions."""
        form = self.get_form()
        form.data = self.request.POST.copy()
        for name in form.fields.keys() & form.initial.keys():
            if _is_version_field(name) and form[name].is_hidden:
                form.data[name] = form.initial[name]
        form.is_valid()
        return form

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Refuse the form, and list where it differs from the one that would open now."""
        vars(self).pop("subject", None)  # where a view keeps it
        self.object = self.get_object()
        unbound = {name: value for name, value in self.get_form_kwargs().items() if name not in {"data", "files"}}
        return conflicts.refuse_form(form, conflict, self.get_form_class()(**unbound))

    def get_breadcrumbs(self) -> list[str]:
        """Labels and URLs in turn, as the tag `crumbs` takes them, without this page."""
        steps = [self.list_page[0], resolve_url(self.list_page[1])] if self.list_page else []
        return steps if self.subject is None else [*steps, str(self.subject), self.subject.get_absolute_url()]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """For web/form.html, and `page_context`."""
        context = {
            self.context_object_name: self.object,
            "heading": self.title,
            "explanation": self.get_explanation(),
            "differences": self.differences,
        }
        context = super().get_context_data(**context | kwargs)
        return context | self.page_context(context["form"])

    def page_context(self, form: Any) -> dict[str, Any]:
        """What the page's own template shows besides the form."""
        return {}


class ServiceFormView(FormStep, ServiceView, generic.FormView):
    """A step's own page: 200 when fresh, 422 with what was typed when refused, 303 after the service."""

    http_method_names = ["get", "head", "post"]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """A 課 that the form adds is saved with the step, or not at all."""
        return self.new_sections.run(partial(super().dispatch, request, *args, **kwargs))

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        form = self.get_form()
        return self.form_valid(form) if self.validate(form) else self.form_invalid(form)

    def form_valid(self, form: BaseForm) -> HttpResponse:
        """Call the service."""
        with self.refusals_in(form):
            return self.succeed(self.take(form))
        return self.respond_stale(self.stale) if self.stale else self.form_invalid(form)

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        """409: the page as it is now, with the differences and what was typed."""
        context = self.get_context_data(form=self.renewed_form(), stale_page=stale)
        return render(self.request, self.get_template_names()[0], context, status=409)

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        """Rendered at once, so that a fault in the template is the view's."""
        invalid = self.request.method == "POST"
        return render_form(self.request, self.get_template_names()[0], context, invalid=invalid)


def _is_version_field(name: str) -> bool:
    """By the last word of its name: `agenda_lock` is one, and `block` is not."""
    return name.replace("-", "_").rpartition("_")[2] in _VERSIONS


_RENEWED = {"csrfmiddlewaretoken", page_tokens.FIELD}
_VERSIONS = ("lock", "version", "seen")  # the last words in the names of a form's own version fields
_BOOKKEEPING = ("lock", "digest", "position")  # how the names of columns end that follow from any save
_OPTIONAL = {"initial", "prefix", "files"}  # left out when empty: some forms set their own
