"""The base views behind a cell's 変更 link, which edit a draft or start a change of an entry in force."""

import builtins
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Protocol, cast

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse

from nerima_core.common.views import htmx_redirect
from nerima_core.history.conflicts import Difference
from nerima_core.history.versions import VersionModel
from nerima_core.web.service_views import ServiceFormView
from registry.filing.sheets.lines import PlacedComment
from registry.filing.sheets.overwrite_check import OtherVersion


class CellQuestion[Version](Protocol):
    """The interface for editing one cell of a register entry's official form. Each register implements it."""

    @property
    def form(self) -> BaseForm: ...

    @property
    def label(self) -> str: ...

    @property
    def entry_kind(self) -> str:
        """Return what the register calls its entries, such as 業務."""

    @property
    def entry_name(self) -> str: ...

    def is_valid(self) -> bool: ...

    def differences_from(self, version: Version) -> list[Difference]:
        """Return the fields in which the validated input for this cell differs from the entry's stored `version`."""


class CellView[Version: VersionModel](ServiceFormView):
    """Base view for the form that edits one cell of `object`. Its template extends registry/cells/question.html."""

    object: Version
    question: CellQuestion[Version]

    def get_question(self) -> CellQuestion[Version]:
        """Build the object that holds the form for editing the chosen cell, bound to the posted data."""
        raise NotImplementedError

    def has_question(self) -> bool:
        """Return whether the HTTP request names a cell of the official form whose edit form can be shown now."""
        return True

    def respond_without_question(self) -> HttpResponse:
        return htmx_redirect(self.request, self.get_back_url())

    def get_comments(self) -> Sequence[PlacedComment]:
        """Return the reviewers' comments on the cell."""
        return ()

    def get(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        return super().get(request, *args, **kwargs) if self.has_question() else self.respond_without_question()

    def post(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        return super().post(request, *args, **kwargs) if self.has_question() else self.respond_without_question()

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        self.question = self.get_question()
        return self.new_sections.form(lambda: self.question.form)

    def validate(self, form: BaseForm) -> bool:
        return self.question.is_valid()

    def page_context(self, form: BaseForm) -> dict[str, builtins.object]:
        return {
            "label": self.question.label,
            "entry_kind": self.question.entry_kind,
            "entry_name": self.question.entry_name,
            "back_url": self.get_back_url(),
            "comments": [placed for placed in self.get_comments() if placed.is_open],
        }


class ChangeView[Version: VersionModel](CellView[Version]):
    """Base view that starts a change (変更する) of a register entry that is in force.

    It shows the entry's official form for picking a cell, and then that cell's inputs with the date and the reason of
    the change. The service raises OtherVersion if the cell has other text in the version in force on that date. The
    page then shows that text beside the user's input, and its form posts to that version.
    """

    sheet_template_name: str
    other_version: Version | None = None

    def sheet_context(self) -> dict[str, builtins.object]:
        """Return the context of the page that shows the entry's official form, where the user picks a
        cell to change.
        """
        raise NotImplementedError

    def respond_without_question(self) -> HttpResponse:
        if self.request.method == "POST":
            return htmx_redirect(self.request, self.request.path)
        context = {"view": self, self.context_object_name: self.object, **self.sheet_context()}
        return render(self.request, self.sheet_template_name, context)

    @contextmanager
    def refusals_in(self, form: BaseForm) -> Iterator[None]:
        with super().refusals_in(form):
            try:
                yield
            except OtherVersion as refusal:
                self.other_version = cast(Version, refusal.version)
                data = self.request.POST.copy()
                data["lock"] = str(refusal.version.serializable_value("lock"))
                form.data = data
                raise

    def page_context(self, form: BaseForm) -> dict[str, builtins.object]:
        context = super().page_context(form)
        if other := self.other_version:
            context["action"] = reverse(self.url_name, kwargs=self.kwargs | {"pk": other.pk}, query=self.request.GET)
            context["other_wording"] = self.question.differences_from(other)
        return context
