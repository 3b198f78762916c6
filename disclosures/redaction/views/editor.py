"""Views of the redaction editor (墨塗り). Each change is posted as its own form, and redirects back to the editor."""

from typing import Any

from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.deadlines.office_days import OfficeDays
from disclosures.models import Document, RequestStatus, Tone
from disclosures.redaction import forms
from disclosures.redaction.copy_status import BURN, READ, RedactionState
from disclosures.redaction.editor_context import EditorScreen
from disclosures.redaction.marks import pages_of, size_of
from disclosures.redaction.services import copies, edits, marks, originals
from disclosures.redaction.services.access import note_opening
from disclosures.redaction.views.base import DocumentFormView, find_document, page_context
from disclosures.requesters.views.guarding import confidential
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.files.redaction_engine.geometry import turned
from nerima_core.files.redaction_engine.page_reader import missing_extras
from nerima_core.organization import rules


def editor_url(document: Document, place: int | None = None, part: int | None = None) -> str:
    """Return the redaction editor's URL for a page position and withheld part.

    It has only numbers, never record text.
    """
    query = {name: value for name, value in (("page", place), ("part", part)) if value}
    return reverse("edit_redaction", args=[document.pk], query=query)


@confidential
@require_GET
def edit_redaction(request: Any, pk: int) -> HttpResponse:
    """Show the redaction editor for one page of a document.

    `?page=` is the page's position, `?mark=` the selected mark, and `?part=` the withheld part for new marks.
    """
    draft = RedactionState(find_document(request, "edit_redaction", pk))
    if not draft.leaves:
        return htmx_redirect(request, draft.document)
    return _editor(
        request, EditorScreen(draft, *(parse_pk(request.GET.get(name, "")) for name in ("page", "mark", "part")))
    )


def _editor(request: Any, screen: EditorScreen, refused: Any = None) -> HttpResponse:
    draft, selected, today = screen.draft, screen.selected, timezone.localdate()
    document, case = draft.document, draft.case
    note_opening(document, "原本の閲覧", actor=request.user, action="edit_redaction", is_daily=True)
    is_typed = isinstance(refused, forms.BoxForm)
    is_movable = selected is not None and selected.part is not None and len(selected.boxes) == 1
    burning, is_open = draft.job(BURN), case.status == RequestStatus.OPEN
    context = {
        "screen": screen,
        "draft": draft,
        "here": editor_url(document),
        "days_left": OfficeDays().countdown(case.due_on, today) if is_open and case.due_on else None,
        "last_edit": edits.last_edit(document, request.user),
        "reading": draft.job(READ),
        "burning": burning if burning and burning.is_unfinished else None,
        "why_not": copies.why_not_submittable(draft),
        "missing_extras": missing_extras(),
        "tones": Tone.choices,
        "is_movable": is_movable,
        "box_form": refused
        if is_typed
        else forms.BoxForm(initial=selected.position if selected and is_movable else {}),
        "refusals": list(dict.fromkeys(one for some in refused.errors.values() for one in some)) if refused else [],
    }
    context |= page_context(request, document)
    return render(request, "disclosures/redaction/editor.html", context, status=422 if refused else 200)


@confidential
@require_GET
def page_characters(request: Any, pk: int, row: int) -> HttpResponse:
    """Return a page's characters as JSON for the selection script.

    Each is [text, left, top, right, bottom, line], positioned on the rotated page.
    """
    document = find_document(request, "page_characters", pk)
    page = get_object_or_404(pages_of(document), pk=row)
    note_opening(document, "原本の閲覧", actor=request.user, action="page_characters", is_daily=True)
    found = [[one.text, *turned(one.box, size_of(page), page.turn), one.line] for one in marks.characters_of(page)]
    return JsonResponse({"characters": found})


class EditorStepView(DocumentFormView):
    """Base view for a POST-only change in the redaction editor. Errors are shown by rendering the editor again."""

    http_method_names = ["post"]
    success_message = ""

    def _sent(self, name: str) -> int | None:
        return parse_pk(self.request.POST.get(name, ""))

    def _place(self, draft: RedactionState, page: int | None) -> int | None:
        return next((leaf.place for leaf in draft.leaves if leaf.pk == (page or self._sent("page"))), None)

    def next_place(self, draft: RedactionState, result: Any) -> int | None:
        """Return the position of the page that the editor shows after this change."""
        return self._place(draft, result)

    def get_next_url(self, result: Any) -> str:
        return editor_url(self.object, self.next_place(RedactionState(self.object), result), self._sent("part"))

    def form_invalid(self, form: Any) -> HttpResponse:
        rules.require(self.user, "edit_redaction", self.object)
        draft = RedactionState(self.object)
        if not draft.leaves:
            return htmx_redirect(self.request, self.object)
        screen = EditorScreen(draft, self._place(draft, None), self._sent("mark"), self._sent("part"))
        return _editor(self.request, screen, form)


class AddMarkView(EditorStepView):
    form_class = forms.AddMarkForm
    service = marks.add_mark


class MarkWholePageView(EditorStepView):
    form_class = forms.WholePageForm
    service = marks.mark_whole_page


class MarkCharactersView(EditorStepView):
    form_class = forms.CharactersForm
    service = marks.mark_characters


class MoveMarkView(EditorStepView):
    form_class = forms.MoveMarkForm
    service = marks.move_mark

    def get_next_url(self, result: Any) -> str:
        # Keep the mark selected, so that it can be moved again.
        return f"{super().get_next_url(result)}&mark={self._sent('mark')}"


class AcceptMarksView(EditorStepView):
    form_class = forms.AcceptMarksForm
    service = marks.accept_marks


class RejectMarksView(EditorStepView):
    form_class = forms.RejectMarksForm
    service = marks.reject_marks


class EditOriginalPageView(EditorStepView):
    form_class = forms.PageChangeForm
    service = marks.edit_original_page

    def next_place(self, draft: RedactionState, result: Any) -> int | None:
        """Return the next unchecked page's position after a page is marked as checked; otherwise the current page's."""
        here = self._place(draft, None) or 0
        left = [leaf.place for leaf in draft.included.values() if not leaf.is_checked]
        if self.request.POST["change"] != "check" or not left:
            return here
        return next((place for place in left if place > here), left[0])


class UndoRedactionView(EditorStepView):
    form_class = forms.UndoForm
    service = edits.undo_redaction


class ReadOriginalsView(EditorStepView):
    form_class = forms.ReadForm
    service = originals.read_originals


class SubmitCopyView(EditorStepView):
    service = copies.submit_copy

    def get_next_url(self, result: Any) -> str:
        return reverse("view_copy", args=[self.object.pk])
