"""The review (審査) of a filing by the head or the office: comments on its cells, and its return."""

import builtins
from collections.abc import Callable
from functools import cached_property
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model, QuerySet
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode

from nerima_core.common.views import htmx_redirect
from nerima_core.signin import form_buffers
from nerima_core.signin.form_buffers import BufferKind
from nerima_core.web import menu_counts, page_versions
from nerima_core.web.routes import Route
from registry.filing.sheets.comment_base import SEE_COMMENTS
from registry.filing.sheets.forms import ReviewForm
from registry.filing.sheets.lines import PlacedComment, SheetLine
from registry.filing.states import FilingStatus
from registry.filing.views.filing import FilingView


class ReviewView(FilingView):
    """Base view on which a reviewer approves, accepts or registers a filing, comments on its lines, or returns it.

    `?sheet=` is the tab, `?cell=` the line whose comment is open, and `?finding=` the finding that prefills the
    comment.
    The page is one form. The step's button posts it to `step_route`, and every other button to `review_route`, which
    saves the open comment, buffers the other fields, and returns the filing or goes to the tab or line that the button
    names.
    """

    step_route: str
    review_route: str
    returned_message = "所管課へ差し戻しました。"

    def save_comment(self, line: SheetLine, own: PlacedComment | None, text: str) -> None:
        """Save `text` as the user's comment on the line.

        `own` is their earlier comment on it in this review, if any.
        """
        raise NotImplementedError

    def send_back(self, reason: str) -> None:
        raise NotImplementedError

    @cached_property
    def step_url(self) -> str:
        return reverse(self.step_route, args=[self.object.pk])

    @cached_property
    def open_line(self) -> SheetLine | None:
        shown = self.filing.shown
        line = shown.line_named(self.request.GET.get("cell", "")) if shown and shown.may_comment else None
        return line if line and (line.url or line.comments) else None

    @property
    def own_comment(self) -> PlacedComment | None:
        comments = self.open_line.comments if self.open_line else []
        own = [placed for placed in comments if placed.is_fresh and placed.comment.written_by_id == self.user.pk]
        return own[0] if own else None

    @property
    def saved_text(self) -> str:
        return self.own_comment.comment.text if self.own_comment else ""

    @property
    def entered_comment_text(self) -> str:
        """Return the text that the open comment should have: the posted text if it was edited or saved, else the stored
        one.

        So a stale page from the browser's Back button does not restore a deleted comment.
        """
        review = self.review_form
        if "comment" not in review.data or not review.is_valid():
            return self.saved_text
        text: str = review.cleaned_data["comment"]
        is_saving = self.url_name == self.review_route and not {"do", "sheet", "cell"} & set(review.data)
        return text if is_saving or text != review.cleaned_data["saved_comment"] else self.saved_text

    @cached_property
    def kept(self) -> dict[str, Any]:
        """Return the field values that the user has entered and not yet submitted in this review.

        They are ignored if the filing has had another status since, because that starts a new review.
        """
        for buffer in form_buffers.find(BufferKind.REVIEW, [self.user.pk], [self.step_url]):
            since = self.object.history.filter(history_date__gt=buffer.saved_at)
            if not since.exclude(status=self.object.status).exists():
                return buffer.fields
        return {}

    @cached_property
    def review_form(self) -> ReviewForm:
        data = self.request.POST if self.request.method == "POST" else None
        form = ReviewForm(
            data, initial=self.kept | {"comment": self._initial_comment_text(), "saved_comment": self.saved_text}
        )
        form.fields["comment"].widget.attrs |= {"form": "review", "autofocus": data is None}
        return form

    def _initial_comment_text(self) -> str:
        findings = dict(enumerate(self.open_line.findings if self.open_line else [], start=1))
        asked = self.request.GET.get("finding")
        copied = [spot.words for number, (_, spot) in findings.items() if str(number) == asked]
        return "\n".join(filter(None, [self.saved_text, *(words for words in copied if words not in self.saved_text)]))

    def get_form_kwargs(self) -> dict[str, Any]:
        """Leave the step's form unbound unless the step's own button was pressed, so that other buttons do not validate
        it.
        """
        kwargs = super().get_form_kwargs()
        if self.url_name == self.review_route:
            kwargs.pop("data", None)
        return kwargs

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        form: BaseForm = super().get_form(form_class)
        if not form.is_bound:
            form.initial.update(self.kept)
        return form

    def validate(self, form: BaseForm) -> bool:
        """Validate the form that approves, accepts or registers the filing.

        An unsaved comment or a reason for returning the filing is an error, because it would be discarded.
        """
        review = self.review_form
        if self.entered_comment_text != self.saved_text:
            review.add_error("comment", "入力中のコメントを、先に保存するか、キャンセルしてください。")
        if review.data.get("return_reason", "").strip():
            review.add_error("return_reason", "差し戻さない場合は、差戻しの理由を空欄にしてください。")
        return super().validate(form) and not review.errors

    def finish(self, result: builtins.object) -> builtins.object:
        self._discard_buffered_input()
        return super().finish(result)

    def post(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        if self.url_name != self.review_route:
            return super().post(request, *args, **kwargs)
        button = request.POST.get("do", "")
        review = self.review_form
        if button in ("cancel", "delete"):
            review.fields["comment"].disabled = True  # a discarded comment is not validated
        self._buffer_input()
        with self.refusals_in(review):
            # Check first, because every response carries the current page version, even another tab or a page with
            # errors.
            page_versions.check(request, self.get_shown_rows(), Route.of(self.step_url), self._is_own_comment)
            if review.is_valid():
                return self._handle_button(button)
        context = self.get_context_data(stale_page=self.stale)
        return render(request, self.get_template_names()[0], context, status=409 if self.stale else 422)

    def _is_own_comment(self, entry: Model) -> bool:
        """Return whether the history row `entry` is the user's own write to their own comment.

        Such a write does not make the page stale: after the Back button, the page is older than the comment just saved.
        """
        return bool(getattr(entry, "written_by_id", None) == vars(entry)["history_user_id"] == self.user.pk)

    def _buffer_input(self) -> None:
        sent = self.get_form_class()(**super().get_form_kwargs())
        typed = {name: sent[name].data for name in sent.changed_data if not sent[name].is_hidden}
        if reason := self.review_form["return_reason"].data:
            typed["return_reason"] = reason
        self.kept = typed
        if typed:
            form_buffers.keep(BufferKind.REVIEW, self.user.pk, self.step_url, typed, at=timezone.now())
        else:
            self._discard_buffered_input()

    def _discard_buffered_input(self) -> None:
        form_buffers.forget(BufferKind.REVIEW, [self.user.pk], self.step_url)

    def _handle_button(self, button: str) -> HttpResponse:
        review = self.review_form
        text = {"delete": "", "cancel": self.saved_text}.get(button, self.entered_comment_text)
        others = [placed for placed in self.filing.fresh if placed != self.own_comment]
        reason = review.cleaned_data["return_reason"]
        if button == "return" and not (reason or others or (text and self.open_line)):
            raise ValidationError({"return_reason": "差戻しの理由を入力するか、欄にコメントしてください。"})
        line = self.open_line if text != self.saved_text else None
        if line or button == "return":
            with transaction.atomic(), page_versions.guard(self.request, self.get_shown_rows, Route.of(self.step_url)):
                if line:
                    self.save_comment(line, self.own_comment, text)
                if button == "return":
                    self.send_back(reason or SEE_COMMENTS)
        if button != "return":
            return htmx_redirect(self.request, self._next_place())
        self._discard_buffered_input()
        menu_counts.mark_as_step(self.request)
        messages.success(self.request, self.returned_message)
        return htmx_redirect(self.request, self.get_back_url())

    def _next_place(self) -> str:
        sent = self.request.POST
        if "sheet" in sent:
            return f"{self.step_url}?{urlencode({'sheet': sent['sheet']})}"
        query = {"sheet": self.filing.shown.tab if self.filing.shown else ""}
        key, _, finding = sent.get("cell", "").partition(" ")
        if key:
            query["cell"] = key
        if finding:
            query["finding"] = finding
        anchor = f"#cell-{self.open_line.key}" if self.open_line and not key else ""  # an open field takes the focus
        return f"{self.step_url}?{urlencode(query)}{anchor}"

    def get_context_data(self, **kwargs: builtins.object) -> dict[str, Any]:
        state = {"sheet": self.filing.shown.tab if self.filing.shown else ""}
        if self.open_line:
            state["cell"] = self.open_line.key
        return super().get_context_data(**kwargs) | {
            "review": self.review_form,
            "open_line": self.open_line,
            "step_url": f"{self.step_url}?{urlencode(state)}",
            "review_url": reverse(self.review_route, args=[self.object.pk], query=state),
        }


def review_view(
    rows: QuerySet, *, of_head: Callable[..., HttpResponseBase], of_office: Callable[..., HttpResponseBase]
) -> Callable[..., HttpResponseBase]:
    """Return a view that calls `of_head` while a filing awaits the department head's approval, else `of_office`."""

    def view(request: HttpRequest, pk: int) -> HttpResponseBase:
        is_with_head = rows.filter(pk=pk, status=FilingStatus.AWAITING_HEAD).exists()
        return (of_head if is_with_head else of_office)(request, pk=pk)

    return view
