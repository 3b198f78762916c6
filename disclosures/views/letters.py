"""通知書等のページ: drafted, read, edited, issued, printed; and their panel on the page of the request."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from disclosures.forms.letters import DraftLetterForm, IssueLetterForm, LetterForm
from disclosures.kinds import kinds_on
from disclosures.letters.naming import Telling
from disclosures.letters.subjects import ABOUT, subjects_of
from disclosures.models import DisclosureRequest, Letter, LetterStatus
from disclosures.services import letters as services
from disclosures.sheets.letters import ADDRESS, LETTER
from disclosures.views.answering import RequestFormView, find_request
from disclosures.views.guarding import ConfidentialMixin, confidential
from organization import rules
from web.editing import ActionView
from web.sheets import sheet_html, sheet_pdf

_ACTIONS = ["edit_letter", "issue_letter", "drop_letter"]


def letters_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """通知書等: each by its kind, its day and its state; what it says is on a page of its own."""
    may = rules.allowed(request.user, ["view_letter", "draft_letter", "print_request_form"], case)
    return {
        "letters": case.letters.order_by("paper_day", "pk"),
        "letters_may": may,
        "blank_forms": kinds_on(timezone.localdate()) if "print_request_form" in may else (),
    }


class DraftLetterView(RequestFormView):
    form_class = DraftLetterForm
    service = services.draft_letter
    heading = "通知書等の作成"
    submit_label = "下書きを作る"
    opens_result = True

    def form_options(self) -> dict[str, Any]:
        return {"subjects": subjects_of(self.object)}


@confidential
@require_GET
def view_letter(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """通知書等: the sheet as it prints, and what keeps a draft from going out."""
    letter = _find(request, "view_letter", pk, number)
    letter.opened_words, telling = services.check_letter(letter, purpose="表示", actor=request.user)
    is_draft = letter.status == LetterStatus.DRAFT
    context = {
        "case": letter.case,
        "letter": letter,
        "fragment": sheet_html(LETTER, letter),
        "may": rules.allowed(request.user, _ACTIONS, letter.case) if is_draft else set(),
        "gaps": services.gaps(letter.opened_words) if is_draft else [],
        "telling": telling if is_draft else [],
    }
    return render(request, "disclosures/letter.html", context)


@confidential
@require_GET
def print_letter(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """通知書等の印刷: word for word as it stands, or as it went out."""
    return _print(request, _find(request, "print_letter", pk, number), LETTER, "印刷")


@confidential
@require_GET
def print_address(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """宛名の印刷 for a window envelope."""
    return _print(request, _find(request, "print_address", pk, number), ADDRESS, "宛名の印刷")


class LetterFormView(RequestFormView):
    context_object_name = "letter"
    opens_result = True

    def get_object(self) -> Any:
        return _find(self.request, self.url_name, **self.kwargs)

    @property
    def subject(self) -> Any:
        return self.object.case


class EditLetterView(LetterFormView):
    form_class = LetterForm
    service = services.edit_letter
    heading = "通知書等の編集"

    def get_form_kwargs(self) -> dict[str, Any]:
        """The look is written down before the boxes are filled."""
        words = services.open_letter(self.object, purpose="編集", actor=self.user)
        return super().get_form_kwargs() | {"words": words}


class IssueLetterView(LetterFormView):
    form_class = IssueLetterForm
    service = services.issue_letter
    heading = "通知書等の発出"
    submit_label = "発出する"
    template_name = "disclosures/issue_letter.html"

    @cached_property
    def telling(self) -> list[Telling]:
        """The words that may tell a third party who asks; finding them is one look."""
        return services.check_letter(self.object, purpose="発出", actor=self.user)[1] if self.object.third_party else []

    def form_options(self) -> dict[str, Any]:
        return {"asks": bool(self.telling)}

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"telling": self.telling}

    def get_back_url(self) -> str:
        return self.object.get_absolute_url()


class DropLetterView(ConfidentialMixin, ActionView):
    service = services.drop_letter
    success_message = "通知書を取りやめました。"

    def get_object(self) -> Any:
        return _find(self.request, self.url_name, **self.kwargs)


def _find(request: HttpRequest, action: str, pk: int, number: int) -> Letter:
    case = find_request(request, action, pk)
    rows = Letter.objects.select_related(*ABOUT)
    letter = get_object_or_404(rows, pk=number, case=case)
    letter.case = case
    return letter


def _print(request: HttpRequest, letter: Letter, code: str, purpose: str) -> HttpResponse:
    """A PDF whose name says the request's number alone."""
    letter.opened_words = services.open_letter(letter, purpose=purpose, actor=request.user)
    return sheet_pdf(request, code, letter, f"{letter.case.fiscal_year}-{letter.case.serial}")
