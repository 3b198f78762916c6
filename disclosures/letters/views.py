"""通知書等のページ: drafted, read, edited, issued, printed; and their panel on the page of the request."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.decorators import method_decorator
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.cases.sheets.request_form import OTHER_FORMS, blank_forms
from disclosures.cases.special_rules import ASSEMBLY_NOTE
from disclosures.cases.steps.progress import TO_EDITOR
from disclosures.cases.views.answering import RequestFormView, admit, find_request, row_of
from disclosures.deadlines.services.deadlines import deadline_of
from disclosures.execution.services.fees import schedule_on
from disclosures.letters import fact_snapshots, letter_warnings
from disclosures.letters.current_letter import void_letter_labels
from disclosures.letters.drafting import Words, tells_disclosure
from disclosures.letters.forms import DraftLetterForm, IssueLetterForm, LetterForm
from disclosures.letters.naming import Telling
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.sending_effects import replaced_by
from disclosures.letters.services import drafts, encrypted_texts, issuance
from disclosures.letters.sheets.enclosures import enclosure_html, enclosure_of
from disclosures.letters.sheets.letters import ADDRESS, LETTER
from disclosures.letters.subjects import subjects_of
from disclosures.letters.validation import has_old_layout, validation_errors, why_outdated
from disclosures.models import DisclosureRequest, Letter, LetterKind, RequestStatus
from disclosures.redaction.page_references import sending_cautions, why_unsendable
from disclosures.requesters.address_changes import changed_addressee
from disclosures.requesters.views.guarding import ConfidentialMixin, confidential
from nerima_core.common.request_cache import with_request_cache
from nerima_core.dispatches.models import Approval, Mode, Status, approval_mode
from nerima_core.dispatches.numbers import show_last_number
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import SUBMIT
from nerima_core.dispatches.views.mixins import IssueMixin, SubmitMixin
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name
from nerima_core.printing import glyphs, output, pdf
from nerima_core.printing.letterhead import missing_contact_details
from nerima_core.printing.responses import pdf_response
from nerima_core.web.blockers import Blocker
from nerima_core.web.error_handling import redirect_if_facts_changed
from nerima_core.web.service_views import ActionView, ServiceView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from nerima_core.web.word import word_response

TO_ISSUE = "issue"  # as `?then=`: the editor leads on to the page of issue
_ACTIONS = ["edit_letter", "redraft_letter", "issue_letter", "drop_letter"]


def letters_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """通知書等: each by its kind, its day and its state; what it says is on a page of its own."""
    letters, marks = prefetches.all_rows(case, "letters"), void_letter_labels(case)
    for letter in letters:
        letter.mark = marks.get(letter.pk, "")
    is_running = rules.may_in_state(request.user, "draft_letter", case.status) and case.status != RequestStatus.CLOSED
    return {
        "letters": letters,
        "letters_unsent": list(letter_warnings.unsent_extension_warnings(case, letters)) if is_running else [],
        "blank_forms": blank_forms(timezone.localdate()).items(),
    }


class DraftLetterView(RequestFormView):
    form_class = DraftLetterForm
    service = drafts.draft_letter
    heading = "通知書等の作成"
    submit_label = "下書き作成"
    success_message = "下書きを作成しました。"
    opens_result = True

    def form_options(self) -> dict[str, Any]:
        return {"subjects": subjects_of(self.object)}

    def get_initial(self) -> dict[str, Any]:
        """The latest thing to tell."""
        told = [one.key for one in subjects_of(self.object) if one.kind != LetterKind.OWN]
        return {"about": told[-1]} if told else {}

    def get_next_url(self, result: Any) -> Any:
        return f"{self.get_back_url()}?letter={result.pk}" if self.then == TO_EDITOR else result


@confidential
@require_GET
@with_request_cache
def view_letter(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """通知書等: the sheet as it prints, and what keeps a draft from going out."""
    letter = _find(request, "view_letter", pk, number)
    letter.opened_words, telling = encrypted_texts.check_letter(letter, purpose="表示", actor=request.user)
    is_draft = letter.status == PaperStatus.DRAFT
    context = {
        "case": letter.case,
        "letter": letter,
        "mark": LETTERS.marks([letter.pk]).get(letter.pk, ""),
        "fragment": sheet_html(LETTER, letter),
        "may": rules.allowed(request.user, _ACTIONS, letter.case) if is_draft else set(),
        "new_addressee": fact_snapshots.new_addressee(letter, letter.opened_words),
        "unsendable": why_unsendable(letter) if letter.stage == Status.ISSUED else "",
        "sending_cautions": sending_cautions(letter) if letter.stage == Status.ISSUED else [],
        "new_figures": fact_snapshots.new_figures(letter, letter.opened_words),
        "enclosure": OTHER_FORMS.get(enclosure_of(letter), ""),
        **(_before_issuing(letter, letter.opened_words, telling) if is_draft else {}),
    }
    return render(request, "disclosures/letter.html", context)


def gaps_to_mend(letter: Letter, words: Words) -> list[Blocker]:
    """A letter may be approved ahead of the day that it bears."""
    today = timezone.localdate()
    is_ahead = letter.paper_day > today and approval_mode() == Mode.IN_APPLICATION
    why = issuance.why_wrong_day(letter, letter.paper_day if is_ahead else today)
    return [*validation_errors(letter, words), *([Blocker.in_field("paper_day", "書類の日付", why)] if why else [])]


def _before_issuing(letter: Letter, words: Words, telling: list[Telling]) -> dict[str, Any]:
    """What keeps a draft from going out, and what its signer should know."""
    notes = []
    if is_outside_the_act(letter.case, letter.organ):
        notes.append(ASSEMBLY_NOTE)
    elif letter.kind in (LetterKind.EXTENSION, LetterKind.MASS):
        notes += deadline_of(letter.case).notes
    elif tells_disclosure(letter) and schedule_on(letter.paper_day) is None:
        notes.append("写しの費用の額と納付方法は、マスタ管理の「手数料と費用」に登録すると、下書きに入ります。")
    if words["issuer"] == organ_name(letter.organ) and letter.stage != Approval.APPROVED:
        notes.append("発出者に長の氏名がありません。マスタ管理の「実施機関の長」に登録すると、下書きに入ります。")
    return {
        "gaps": gaps_to_mend(letter, words),
        "outdated": why_outdated(letter, words),
        "has_old_layout": has_old_layout(letter, words),
        "telling": telling,
        "notes": notes,
        "warnings": list(letter_warnings.warnings_of(letter, words)),
        "unset": missing_contact_details(),
    }


@confidential
@require_GET
def print_letter(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """通知書等の印刷: word for word as it stands, or as it went out."""
    # Without the other joins of `_find`: a kept PDF needs none of them.
    letter = Letter.objects.filter(case=pk, pk=number).select_related("case__key").first()
    if letter is None or not rules.may_on(request.user, "view_disclosurerequest", letter.case):
        raise Http404
    admit(request, "print_letter", letter.case)
    return _refusal(request, letter) or _print(request, letter, LETTER, "印刷")


@confidential
@require_GET
def print_address(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """宛名の印刷 for a window envelope."""
    letter = _find(request, "print_address", pk, number)
    return _refusal(request, letter, is_for_post=True) or _print(request, letter, ADDRESS, "宛名の印刷")


def _refusal(request: HttpRequest, letter: Letter, *, is_for_post: bool = False) -> HttpResponse | None:
    """An issued letter itself is a record and always prints; its label and its enclosure do not."""
    if letter.case.key.erased_at or not (is_for_post or letter.status == PaperStatus.DRAFT):
        return None
    words = encrypted_texts.decrypt_letter(letter)
    found = fact_snapshots.changes_of(letter, words) or fact_snapshots.new_addressee(letter, words)
    return redirect_if_facts_changed(request, found, letter.get_absolute_url())


@confidential
@require_GET
def export_letter(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """通知書等 as a Word file."""
    letter = _find(request, "export_letter", pk, number)
    if refusal := _refusal(request, letter):
        return refusal
    letter.opened_words = encrypted_texts.open_letter(letter, purpose="Word出力", actor=request.user)
    about = {"author": organ_name(letter.organ), "day": letter.paper_day, "number": letter.number}
    return word_response(sheet_html(LETTER, letter), _file_name(letter), **about)


@confidential
@require_GET
def print_enclosure(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """The 申出書 or 意見書 that goes out with a letter."""
    letter = _find(request, "print_enclosure", pk, number)
    if not (kind := enclosure_of(letter)):
        raise Http404
    if refusal := _refusal(request, letter, is_for_post=True):
        return refusal
    words = encrypted_texts.open_letter(letter, purpose="同封する用紙の印刷", actor=request.user)

    def printed(allow_missing: bool) -> bytes:
        fragments = output.checked([enclosure_html(letter, words)], allow_missing=allow_missing)
        return pdf.render(fragments, title=OTHER_FORMS[kind])

    name = f"{_file_name(letter)}-{kind}"
    return pdf_response(request, printed, name=name, record=letter, back=letter.get_absolute_url())


class LetterView(ConfidentialMixin, ServiceView):
    def get_object(self) -> Any:
        return _find(self.request, self.url_name, **self.kwargs)


class LetterFormView(LetterView, RequestFormView):
    context_object_name = "letter"
    opens_result = True

    @property
    def subject(self) -> Any:
        return self.object.case


@method_decorator(with_request_cache, name="get")
class EditLetterView(SubmitMixin, LetterFormView):
    paper_kind = Letter.PAPER_KIND
    form_class = LetterForm
    service = drafts.edit_letter
    heading = "通知書等の編集"
    template_name = "disclosures/edit_letter.html"

    @property
    def submit_label(self) -> str:  # type: ignore[override]
        return "保存して確認" if self.then == TO_ISSUE else "保存"

    def get_next_url(self, result: Any) -> Any:
        return reverse("issue_letter", args=[result.case_id, result.pk]) if self.then == TO_ISSUE else result

    def page_context(self, form: Any) -> dict[str, Any]:
        letter = self.object
        if letter.status != PaperStatus.DRAFT:
            return {}
        return {"outdated": why_outdated(letter, encrypted_texts.decrypt_letter(letter))}

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        show_last_number(form, "number", LETTERS, self.object)
        return form

    def get_form_kwargs(self) -> dict[str, Any]:
        """The look is written down before the boxes are filled."""
        words = encrypted_texts.open_letter(self.object, purpose="編集", actor=self.user)
        needed = [gap.field for gap in gaps_to_mend(self.object, words)] if self.then == TO_ISSUE else []
        is_replacement = replaced_by(self.object) is not None
        return super().get_form_kwargs() | {"words": words, "to_fill": needed, "is_replacement": is_replacement}


@method_decorator(with_request_cache, name="get")
class IssueLetterView(IssueMixin, LetterFormView):
    paper_kind = Letter.PAPER_KIND
    form_class = IssueLetterForm
    service = issuance.issue_letter
    heading = "通知書等の発出"
    submit_label = "発出"
    success_message = "発出しました。"
    template_name = "disclosures/issue_letter.html"

    @cached_property
    def checked(self) -> tuple[Words, list[Telling]]:
        """The words, and those that may tell a third party who asks; reading them is one look."""
        return encrypted_texts.check_letter(self.object, purpose="発出", actor=self.user, is_step=True)

    def form_options(self) -> dict[str, Any]:
        return {"asks": self.object.is_to_third_party and bool(self.checked[1])}

    def page_context(self, form: Any) -> dict[str, Any]:
        letter, (_, telling) = self.object, self.checked
        fragment = LETTERS.page(letter, {})
        context = _before_issuing(letter, letter.opened_words, telling)
        if missing := glyphs.blocking(glyphs.missing(fragment)):
            names = "、".join(one.name for one in missing)
            context["notes"].append(f"外字・未対応文字があります（{names}）。このまま発出すると、PDFでは〓になります。")
        return context | {"fragment": fragment}

    def get_back_url(self) -> str:
        """After 決裁依頼 there may be other steps to take."""
        return (self.subject if SUBMIT in self.request.POST else self.object).get_absolute_url()


class RedraftLetterView(LetterView, ActionView):
    service = drafts.redraft_letter
    success_message = (
        "下書きを再作成しました。入力した内容は、登録内容や様式が変わった項目を除き、引き継いでいます。"
        "前の下書きは「取りやめ」として残っています。"
    )
    opens_result = True


class DropLetterView(LetterView, ActionView):
    service = drafts.drop_letter
    success_message = "通知書を取りやめました。"


def _find(request: HttpRequest, action: str, pk: int, number: int) -> Letter:
    return row_of(prefetches.all_rows(find_request(request, action, pk), "letters"), number)


def _print(request: HttpRequest, letter: Letter, code: str, purpose: str) -> HttpResponse:
    letter.opened_words = encrypted_texts.open_letter(letter, purpose=purpose, actor=request.user)
    if code == ADDRESS:
        letter.opened_words |= changed_addressee(letter, letter.opened_words)
        letter.opened_words |= fact_snapshots.new_cover(letter)
    return sheet_pdf(request, code, letter, _file_name(letter))


def _file_name(letter: Letter) -> str:
    """The request's number alone."""
    return f"{letter.case.fiscal_year}-{letter.case.serial}"
