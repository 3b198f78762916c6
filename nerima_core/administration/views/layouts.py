"""Views for layouts (様式): the list, the editor with its preview, and adoption."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.safestring import SafeString

from nerima_core.administration.layouts import services
from nerima_core.administration.layouts.forms import LayoutForm
from nerima_core.administration.layouts.versions import in_use_or_next, invalid_versions, listed, own_letter_pattern
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.word_search import has_words
from nerima_core.printing import layout_validation
from nerima_core.printing.catalog import for_layout
from nerima_core.printing.errors import UnknownSheet
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import OWN_LETTER, is_own_letter
from nerima_core.web.columns import Column
from nerima_core.web.filters import ChipFilter, SearchFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ActionView, ServiceFormView, ServiceView

# The label, style and icon of each state, in the order of the list's filter.
_STATES = {
    "wrong": ("要修正", "err", "alert"),
    "default": ("初期値", "wait", "info"),
    "adopted": ("採用済", "ok", "check"),
    "ended": ("使用終了", "", ""),
}
_RANKS = {"wrong": -1, "ended": 1}


@dataclass(frozen=True)
class _Row:
    layout: SheetLayout
    kind: str
    state: str

    @classmethod
    def of(cls, layout: SheetLayout, today: date, *, is_wrong: bool) -> _Row:
        try:
            kind = for_layout(layout.code).title
        except UnknownSheet:
            kind = ""
        if is_wrong:
            return cls(layout, kind, "wrong")
        if layout.valid_to and layout.valid_to <= today:
            return cls(layout, kind, "ended")
        return cls(layout, kind, "adopted" if layout.adopted_on else "default")

    @property
    def chip(self) -> SafeString:
        return chip(*_STATES[self.state])


def _page_of(layout: SheetLayout) -> str:
    return reverse("edit_layout", args=[layout.code])


class LayoutListView(ListView):
    """The list of layouts (様式), with the state of each."""

    template_name = "administration/layouts.html"
    title = "様式"
    caption = "様式の一覧。種類の順。"
    exportable = False
    create = ("create_own_letter", "独自の通知書を追加")
    columns = [
        Column("様式", "layout.name", link=lambda row: _page_of(row.layout)),
        Column("種類", "kind"),
        Column("様式番号", "layout.form_label"),
        Column("この版の期間", "layout.period"),
        Column("状態", lambda row: _STATES[row.state][0], html=lambda row: row.chip),
    ]
    filters = [
        SearchFilter(label="様式の名称で検索"),
        ChipFilter("state", choices=[(state, words) for state, (words, _, _) in _STATES.items()]),
    ]

    def get_queryset(self) -> list[_Row]:
        """Return a row for each document template (様式): invalid ones first, and those no longer in use last.

        Among equals, templates of letters come first.
        """
        wrong = {one.code for one in invalid_versions(SheetLayout.objects.all())}
        rows = [_Row.of(layout, self.today, is_wrong=layout.code in wrong) for layout in listed(self.today)]
        self.counts = {("state", state): sum(row.state == state for row in rows) for state in _STATES}
        return sorted(rows, key=lambda row: (_RANKS.get(row.state, 0), not row.layout.code.startswith("letter-")))

    def filter_q(self, rows: list[_Row], words: str) -> list[_Row]:
        """Keep the rows whose layout name, kind or form number contains each of the search words."""
        return [row for row in rows if has_words(words, row.layout, row.layout.name, row.kind)]

    def filter_state(self, rows: list[_Row], state: str) -> list[_Row]:
        return [row for row in rows if row.state == state]

    def page_context(self, page: Any) -> dict[str, Any]:
        """Add the number of valid document templates (様式) in use whose default wording the office has
        not accepted.
        """
        return {"defaults": self.counts["state", "default"]}


class _LayoutView(ServiceView):
    """The base view for the layout whose code is in the URL.

    It uses the version in `?version=`, else today's, else the next one to begin, else the last one.
    """

    list_page = ("様式", "layout_list")
    success_url: Any = "layout_list"
    versions: list[SheetLayout]
    subject = None

    def get_object(self) -> SheetLayout:
        self.versions = list(SheetLayout.objects.filter(code=self.kwargs["code"]).exclude(code=OWN_LETTER))
        if not self.versions:
            raise Http404
        asked = (one for one in self.versions if str(one.pk) == self.request.GET.get("version"))
        return next(asked, None) or in_use_or_next(self.versions, self.today)


class EditLayoutView(_LayoutView, ServiceFormView):
    """The layout editor (様式の編集).

    A POST with `preview` saves nothing. It returns only the preview to htmx, and otherwise the whole page.
    """

    template_name = "administration/edit_layout.html"
    form_class = LayoutForm
    form_takes = {"layout": "object", "today": "today"}
    service = services.edit_layout
    heading = "{object.name}"
    submit_label = "新しい版として保存"
    success_message = "様式「{result.name}」を保存しました（この版の期間：{result.period}）。"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Render a preview if the POST contains `preview`; otherwise save the layout."""
        if "preview" not in request.POST:
            return super().post(request, *args, **kwargs)
        if "HX-Request" in request.headers:
            return render(request, "administration/_layout_preview.html", _preview(self.get_form()))
        return render(request, self.template_name, self.get_context_data())

    def get_next_url(self, result: SheetLayout) -> str:
        """Return the editor's URL for the saved version.

        The URL of today's version has no version number, so it also shows what other users save later.
        """
        return _page_of(result) + ("" if result.holds_on(self.today) else f"?version={result.pk}")

    def page_context(self, form: LayoutForm) -> dict[str, Any]:
        """Add the preview, the layout's versions and state, and which actions are available."""
        layout = self.object
        wrong = invalid_versions(self.versions)
        return _preview(form) | {
            "is_new": layout.code == OWN_LETTER,
            "row": _Row.of(layout, self.today, is_wrong=layout in wrong),
            "versions": [(one, one.holds_on(self.today), one in wrong) for one in reversed(self.versions)],
            "may_end": is_own_letter(layout.code) and self.versions[-1].valid_to is None,
            "may_undo": layout.adopted_on and not services.is_edited(layout.code),
        }


class CreateOwnLetterView(EditLayoutView):
    """The layout editor for adding a custom letter (独自の通知書), prefilled from the template for such letters."""

    service = services.create_own_letter  # type: ignore[assignment]
    heading = "独自の通知書の追加"
    submit_label = "追加"
    success_message = "「{result.name}」を追加しました。使用開始日から、開示等請求の通知書等で選択できます。"

    def get_object(self) -> SheetLayout:
        """Return the layout from which a new custom letter starts, and empty the page's list of versions."""
        self.versions = []
        return own_letter_pattern(self.today)

    def get_service_row(self) -> None:
        """Pass no row to the service, because the template layout itself is not changed."""


class AdoptLayoutView(_LayoutView, ActionView):
    """Adopts a layout's default wording (様式の採用)."""

    service = services.adopt_layout
    success_message = "様式「{object.name}」を採用しました。"


class UndoAdoptionView(_LayoutView, ServiceFormView):
    """Undoes the adoption of a layout (様式の採用の取消し), given a reason."""

    form_class = ReasonForm
    service = services.undo_adoption
    heading = "「{object.name}」の採用の取消し"
    submit_label = "取消し"


class EndOwnLetterView(_LayoutView, ActionView):
    """Ends the use of a custom letter (独自の通知書)."""

    service = services.end_own_letter
    success_message = "「{object.name}」の使用を終了します（{result.period}）。作成済みの通知書は変わりません。"


class AdoptAllLayoutsView(ServiceFormView):
    """Adopts all valid default layouts at once (様式の一括採用), after a confirmation page."""

    service = services.adopt_all_layouts
    list_page = ("様式", "layout_list")
    heading = "初期値の様式の一括採用"
    explanation = (
        "初期値のままの様式を、現在の文言で採用します。ホームの要対応からなくなります。文言は、採用後も編集できます。"
    )
    submit_label = "一括採用"
    success_message = "{result}件の様式を採用しました。"
    success_url = "layout_list"


def _preview(form: LayoutForm) -> dict[str, Any]:
    """Return the template context for previewing the layout as currently entered, with its error messages.

    An invalid text is shown with its placeholders as plain text.
    """
    layout = {**form.typed()}
    layout["title"] = layout["title"] or "（標題）"
    found = layout_validation.layout_errors(layout)
    return {
        "problems": layout_validation.in_words(layout, found),
        "fragment": layout_validation.try_sample(layout_validation.without_braces(layout, found)),
    }
