"""Base classes for steps that write: each finds a row, may bind a form, and calls one service.

A step class builds no response, so a case page (dispatches.case_page) can run it too. The view classes give a step its
own page, which shows an error or redirects.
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
from nerima_core.history.no_op_saves import unchanged_rows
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
    """The base class for a step that calls `service(row, actor=user, …)`.

    A service that requires `on`, and gets none from the form, gets today's date.

    queryset         where the URL's `pk` is looked up; without one the service gets no row
    permission       checked on that row; the URL name by default
    success_message  formatted with `object`, `result`, `view` and `today`; empty for none
    success_url      a URL name without arguments; without it the user returns to `subject`, or goes to the new row
    opens_result     whether the user goes to the service's result even if there is a `subject`
    list_page        the label and the URL name of the list above `subject`

    An action in `organization.permissions.version_checked_actions` responds 409 if its page showed an older version.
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
        """Return the row that the service acts on, or None if the step has no `queryset`."""
        return None if self.queryset is None else self.find(self.queryset.all(), self.permission)

    def get_shown_rows(self) -> list[Model]:
        """Return the rows that must not have changed since the page was shown."""
        return [self.object]

    def get_own_versions(self) -> dict[str, str]:
        """Return the current values of the page's own optimistic locking fields, by name.

        `check_version` compares them with the submitted ones.
        """
        return {}

    @property
    def url_query(self) -> QueryDict:
        """The query parameters of the step's own URL, even when the step is embedded in a case page."""
        return QueryDict(self.route.query) if self.route else self.request.GET

    def prepare(self) -> None:
        """Run the checks that come after the row is found and before the form is built. Raises StalePage."""
        self.check_version()

    def check_version(self) -> None:
        """Raise StalePage if the data has changed since the submitted page was shown.

        This must run before validation, because a page redisplayed with errors carries the current version and would
        hide the change.
        """
        if page_versions.is_required(self.request, self.route):
            page_versions.check(self.request, self.get_shown_rows(), self.route)
        sent = self.request.POST
        if sent and any(sent.get(name) != now for name, now in self.get_own_versions().items()):
            raise StalePage

    @property
    def subject(self) -> Any:
        """The model instance whose page this action is opened from and returns to; by default `object`."""
        return self.object

    def get_back_url(self) -> str:
        """Return the URL that cancelling leads to: the page of `subject`, else the list page, else the home page."""
        if self.subject is not None:
            return str(self.subject.get_absolute_url())
        return resolve_url(self.list_page[1] if self.list_page else "home")

    def get_next_url(self, result: Any) -> Any:
        """Return where to redirect after success, as a URL, a URL name or a model instance."""
        opens_result = result is not None and (self.opens_result or self.subject is None)
        return self.success_url or (result if opens_result else self.get_back_url())

    def get_success_message(self, result: Any) -> str:
        return self.success_message.format(object=self.object, result=result, view=self, today=format_date(self.today))

    def call_service(self, **arguments: Any) -> Any:
        """Call the step's service with its row, the user as `actor` and `arguments`, and return the result."""
        service = inspect.getattr_static(self, "service")  # avoids binding the function as a method
        on = inspect.signature(service).parameters.get("on")
        if on is not None and on.default is on.empty:
            arguments.setdefault("on", self.today)
        row = self.get_service_row()
        return service(*(() if row is None else (row,)), actor=self.user, **arguments)

    def get_service_row(self) -> Any:
        """Return the row to pass as the service's first argument, or None to pass no row."""
        return self.object

    def finish(self, result: Any) -> Any:
        """Queue the success message, if any, and return the redirect target from `get_next_url`.

        If the request's saves changed nothing, the message says so instead.
        """
        if message := self.get_success_message(result):
            messages.success(self.request, "変更はありません。" if unchanged_rows() else message)
        return self.get_next_url(result)


class ServiceView(ServiceStep, generic.View):
    """A view that serves a service step at its own URL."""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Find the row and check the page version, then dispatch.

        The row is found first so that a 403 or 404 is not mistaken for an error from the service.
        """
        if (request.method or "").lower() in self.http_method_names:
            self.object = self.get_object()
            try:
                self.prepare()
            except StalePage as stale:
                return self.respond_stale(stale)
        return super().dispatch(request, *args, **kwargs)

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        """Render a 409 page that lists what has changed, with a button to submit again."""
        sent = dict(self.request.POST.lists()) | {name: [now] for name, now in self.get_own_versions().items()}
        fields = [(name, one) for name, values in sent.items() for one in values if name not in _RENEWED]
        heading = localize(RULES[self.url_name].label)
        context = {"view": self, "heading": heading, "stale_page": stale, "fields": fields}
        return render(self.request, "web/stale_action.html", context, status=409)

    def succeed(self, result: Any) -> HttpResponse:
        """Queue the success message and return the redirect to the next page."""
        return htmx_redirect(self.request, self.finish(result))


class ActionView(ServiceView):
    """A POST-only view for a button without a page of its own. An error becomes a message on the page returned to."""

    http_method_names = ["post"]

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        """Call the service and redirect with a success or error message. Respond 409 if the page was stale."""
        with errors_to_message(request):
            try:
                with side_effects_as_message(request), page_versions.guard(request, self.get_shown_rows):
                    result = self.perform()
            except StalePage as stale:
                return self.respond_stale(stale)
            return self.succeed(result)
        return htmx_redirect(request, self.get_back_url())

    def perform(self) -> Any:
        """Call the service and return its result."""
        return self.call_service()


class FormStep(ServiceStep, FormMixin):
    """A service step with one form.

    The form's initial data is `form_class.of(row)` and the service gets `form.arguments()`, if the form defines these.
    Otherwise the form starts empty and the service gets its cleaned data. A step about a document puts that document's
    sheet in its `page_context`, as `fragment`.

    form_takes           maps the form's extra arguments to the view attributes that supply them: {"actor": "user"}
    context_object_name  another name for `object` in the template
    error_fields         maps DomainError classes to the field that shows them; the first match wins, "" for no field
    creates              whether the service returns a new row, so that a second one needs confirmation
    draft_name           the field that names that row, if it is a section's draft; a duplicate name needs confirmation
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
    desk_url = ""  # set by a step to override where its case page redirects afterwards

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
        """The page title: `heading` formatted with `object`, or the submit button's label if there is no heading."""
        return self.heading.format(object=self.object) or self.submit_label

    def get_explanation(self) -> str:
        """Return the `explanation` text, formatted with `object`."""
        return self.explanation.format(object=self.object)

    def get_initial(self) -> dict[str, Any]:
        """Return the form's initial data from `form_class.of(object)`, or `{}` if there is no such
        method or no object.
        """
        has_values = self.object is not None and hasattr(self.form_class, "of")
        return self.form_class.of(self.object) if has_values else {}

    def form_options(self) -> dict[str, Any]:
        """Return the form's extra keyword arguments, as declared in `form_takes`."""
        return {name: attrgetter(path)(self) for name, path in self.form_takes.items()}

    def get_form_kwargs(self) -> dict[str, Any]:
        """Return Django's form arguments plus `form_options`, omitting an empty `initial`, `prefix` or `files`."""
        kwargs = super().get_form_kwargs() | self.form_options()
        return {name: value for name, value in kwargs.items() if name not in _OPTIONAL or value}

    def validate(self, form: Any) -> bool:
        """Return whether the submitted form is valid, so that the step can be taken."""
        return bool(form.is_valid())

    def take(self, form: Any) -> Any:
        """Call `perform` and return its result, guarding against a stale page, a lost update and a duplicate row.

        Messages about side effects and about hidden content in uploads are queued too.
        """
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
        """Return whether this POST has optimistic locking of its own: a lock field, or a required page version.

        The generic guard against lost updates is skipped in that case.
        """
        has_version_field = any(_is_version_field(name) for name in self.request.POST)
        return has_version_field or page_versions.is_required(self.request, self.route)

    def guarded_columns(self, form: BaseForm) -> lost_updates.IsGuarded:
        """Return a predicate (row, column name) for the columns in which the step must not overwrite a concurrent save.

        Those are the columns that have a field in the form, and all but the bookkeeping ones of a row that the step
        edits or that a plain save writes. For values that other steps derive in further rows, the latest save wins. No
        column is guarded if the POST has its own lock (`has_own_lock`) or `form` is not a single Django form.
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
        """Catch a service's errors in the block, and add them to `form`.

        A StalePage is stored in `self.stale` instead.
        """
        with errors_to_form(form):
            try:
                yield
            except StalePage as stale:
                self.stale = stale
            except Unconfirmed as question:
                question.show_checkbox(form)
            except lost_updates.LostUpdate as conflict:
                # The form was built from the current rows. A field that starts empty shows no stored value, so it is
                # not listed.
                differences = conflicts.report_edit_conflict(form, conflict, conflicts.unbound_copy(form, form.initial))
                self.differences = [difference for difference in differences if difference.before]
            except StaleEdit as conflict:
                self.differences = self.compare(form, conflict)
            except tuple(self.error_fields) as refusal:
                field = next(name for kind, name in self.error_fields.items() if isinstance(refusal, kind))
                if not field or isinstance(refusal, AlreadyCreated):  # AlreadyCreated concerns the whole form
                    raise
                form.add_error(field, str(refusal))

    def perform(self, form: Any) -> Any:
        """Call the service with the valid form's data, and return its result."""
        return self.call_service(**(form.arguments() if hasattr(form, "arguments") else form.cleaned_data))

    def renewed_form(self) -> Any:
        """Return the form for redisplaying a stale page: the user's input, with the version fields
        brought up to date.
        """
        form = self.get_form()
        form.data = self.request.POST.copy()
        for name in form.fields.keys() & form.initial.keys():
            if _is_version_field(name) and form[name].is_hidden:
                form.data[name] = form.initial[name]
        form.is_valid()
        return form

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Add the edit conflict to the form's errors, and return the fields in which it differs from the
        reloaded row.
        """
        vars(self).pop("subject", None)  # some views cache it
        self.object = self.get_object()
        unbound = {name: value for name, value in self.get_form_kwargs().items() if name not in {"data", "files"}}
        return conflicts.report_edit_conflict(form, conflict, self.get_form_class()(**unbound))

    def get_breadcrumbs(self) -> list[str]:
        """Return the breadcrumbs above this page as a flat list of alternating labels and URLs, for the
        `crumbs` tag.
        """
        steps = [self.list_page[0], resolve_url(self.list_page[1])] if self.list_page else []
        return steps if self.subject is None else [*steps, str(self.subject), self.subject.get_absolute_url()]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Return the context for web/form.html, merged with `page_context`."""
        context = {
            self.context_object_name: self.object,
            "heading": self.title,
            "explanation": self.get_explanation(),
            "differences": self.differences,
        }
        context = super().get_context_data(**context | kwargs)
        return context | self.page_context(context["form"])

    def page_context(self, form: Any) -> dict[str, Any]:
        """Return extra context for the step's own template."""
        return {}


class ServiceFormView(FormStep, ServiceView, generic.FormView):
    """A form page that calls one service.

    It responds 200 to a GET, 422 with the input on errors, 409 if the page was stale, and redirects on success.
    """

    http_method_names = ["get", "head", "post"]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Dispatch the request so that a section (課) added through the form is saved only if the step succeeds."""
        return self.new_sections.run(partial(super().dispatch, request, *args, **kwargs))

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        form = self.get_form()
        return self.form_valid(form) if self.validate(form) else self.form_invalid(form)

    def form_valid(self, form: BaseForm) -> HttpResponse:
        """Call the service and redirect, or redisplay the form if the service raises an error or the page was stale."""
        with self.refusals_in(form):
            return self.succeed(self.take(form))
        return self.respond_stale(self.stale) if self.stale else self.form_invalid(form)

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        """Render the current page with status 409, showing what has changed and keeping the user's input."""
        context = self.get_context_data(form=self.renewed_form(), stale_page=stale)
        return render(self.request, self.get_template_names()[0], context, status=409)

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        """Render the page immediately rather than lazily, so that a template error is raised inside the view."""
        invalid = self.request.method == "POST"
        return render_form(self.request, self.get_template_names()[0], context, invalid=invalid)


def _is_version_field(name: str) -> bool:
    """Return whether the field name's last word marks a version field: `agenda_lock` is one, and `block` is not."""
    return name.replace("-", "_").rpartition("_")[2] in _VERSIONS


_RENEWED = {"csrfmiddlewaretoken", page_tokens.FIELD}
_VERSIONS = ("lock", "version", "seen")  # the last words in the names of a form's own version fields
_BOOKKEEPING = ("lock", "digest", "position")  # name suffixes of the columns that any save may change
_OPTIONAL = {"initial", "prefix", "files"}  # left out when empty: some forms set their own
