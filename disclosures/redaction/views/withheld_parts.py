"""Views reached from the redaction editor: editing withheld parts (不開示部分) and searching for words."""

from typing import Any

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property

from disclosures.redaction import forms
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.editor_context import details_of
from disclosures.redaction.ocr_warnings import warning_about
from disclosures.redaction.page_references import page_list
from disclosures.redaction.search import hits_in, near_hits_in
from disclosures.redaction.services import marks, withheld_parts
from disclosures.redaction.services.access import note_opening
from disclosures.redaction.services.edits import AlreadyDecided
from disclosures.redaction.views.base import DocumentFormView
from disclosures.redaction.views.editor import editor_url
from disclosures.redaction.withheld_parts import WithheldPart, first_decision_parts
from nerima_core.common.text import parse_pk
from nerima_core.common.views import render_form
from nerima_core.organization import rules

_MOST_HITS = 1000


class BesideEditorView(DocumentFormView):
    """Base view for a form opened from the redaction editor. It returns to the editor page given by `?page=`."""

    @property
    def place(self) -> int | None:
        """The position of the editor page to return to, from `?page=`, or None."""
        return parse_pk(self.request.GET.get("page", ""))

    def get_back_url(self) -> str:
        return editor_url(self.object, self.place)

    def get_breadcrumbs(self) -> list[str]:
        return [*super().get_breadcrumbs(), "墨塗り", self.get_back_url()]


class AddPartView(BesideEditorView):
    form_class: Any = forms.PartForm
    form_takes = {"document": "object"}
    service = withheld_parts.add_withheld_part
    heading = "不開示部分の追加"
    explanation = "決定通知書に、墨塗りのあるページとともに記載されます。"
    success_message = ""

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.object.outcome_id is not None:
            raise AlreadyDecided
        return super().get(request, *args, **kwargs)

    def get_next_url(self, result: Any) -> str:
        return editor_url(self.object, self.place, result)


class EditPartView(AddPartView):
    form_class = forms.EditPartForm
    heading = "不開示部分の編集"
    template_name = "disclosures/redaction/edit_part.html"

    @cached_property
    def part(self) -> WithheldPart:
        """The stored withheld part that the URL names. Raises Http404 if there is none."""
        found = next((one for one in first_decision_parts(self.object) if one.row == self.kwargs["row"]), None)
        if found is None:
            raise Http404
        return found

    def get_initial(self) -> dict[str, Any]:
        part = self.part
        seen = withheld_parts.version_of(self.object, part)
        return {"part": part.text, "ground": part.ground and part.ground.pk, "reason": part.reason, "seen": seen}

    def perform(self, form: Any) -> Any:
        return withheld_parts.edit_withheld_part(
            self.object, row=self.kwargs["row"], actor=self.user, **form.arguments()
        )


class RemovePartView(BesideEditorView):
    http_method_names = ["post"]
    heading = "不開示部分の削除"
    success_message = ""

    def perform(self, form: Any) -> Any:
        return withheld_parts.remove_withheld_part(self.object, row=self.kwargs["row"], actor=self.user)


class FindWordsView(BesideEditorView):
    form_class: Any = forms.WordsForm
    heading = "同じ語句の墨塗り"
    template_name = "disclosures/redaction/words.html"

    def form_valid(self, form: Any) -> HttpResponse:
        """Render the search results directly instead of redirecting, so that the words never appear in a URL."""
        return self._found(form)

    def form_invalid(self, form: Any) -> HttpResponse:
        return self._found(form)

    def _found(self, form: Any) -> HttpResponse:
        rules.require(self.user, self.url_name, self.object)
        context = self.get_context_data(form=form)
        if words := form.cleaned_data.get("words"):
            note_opening(self.object, "原本の閲覧", actor=self.user, action="find_words", is_daily=True)
            draft = RedactionState(self.object)
            hits = [(one, draft.included[one.page], None) for one in hits_in(self.object, words)]
            left = [hit for hit in hits if not hit[0].is_hidden]
            near = [one for one in near_hits_in(self.object, words) if not one.is_hidden]
            shown = near[:_MOST_HITS]
            details = details_of(draft, [(one.page, one.content) for one in shown])
            context |= {
                "near": [(one, draft.included[one.page], detail) for one, detail in zip(shown, details, strict=True)],
                "unreadable": warning_about(draft, [words]),
                "near_count": len(near),
                "words": words,
                "hits": left[:_MOST_HITS],
                "left": len(left),
                "hidden": len(hits) - len(left),
                "ticked": form.cleaned_data.get("hits") or [] if "hits" in form.fields else None,
                "parts": draft.basis.parts,
                "part": form.cleaned_data.get("part"),
                "unread": page_list(leaf.number or 0 for leaf in draft.included.values() if leaf.is_unread),
            }
        return render_form(self.request, self.template_name, context, invalid=bool(form.errors))

    def page_context(self, form: Any) -> dict[str, Any]:
        query = {"page": self.place} if self.place else {}
        return {
            f"{name}_url": reverse(name, args=[self.object.pk], query=query) for name in ("find_words", "mark_words")
        }


class MarkWordsView(FindWordsView):
    form_class = forms.MarkWordsForm
    service = marks.mark_words
    http_method_names = ["post"]
    success_message = "{result}か所を墨塗りしました。"

    def form_valid(self, form: Any) -> HttpResponse:
        return BesideEditorView.form_valid(self, form)

    def get_next_url(self, result: Any) -> str:
        return editor_url(self.object, self.place, parse_pk(self.request.POST.get("part", "")))
