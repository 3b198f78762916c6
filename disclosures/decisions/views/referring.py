"""所管課への照会のページ: the office asks, each department answers on a page of its own."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from django.db.models import F
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.appeals.current_decision import decision_in_force
from disclosures.cases import prefetches
from disclosures.cases.current_subject import current_subject_text
from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.views.answering import AsksByDayView, RequestFormView, find_open
from disclosures.cases.views.number_columns import number_options
from disclosures.decisions.answered_documents import answered_documents
from disclosures.decisions.earlier_answers import earlier_answers
from disclosures.decisions.forms.answer import DRAFT_BUTTON, AnswerForm
from disclosures.decisions.forms.referring import ReferRequestForm, ReturnReferralForm
from disclosures.decisions.services import department_answers
from disclosures.decisions.services import referring as services
from disclosures.execution.copy_prices import quantity_of
from disclosures.execution.corrections_and_suspensions import remedy_of
from disclosures.models import Document, Referral
from disclosures.requesters.forms import LookForm
from disclosures.requesters.views.guarding import ConfidentialMixin, confidential
from disclosures.requesters.views.reading import ShownDocument, documents_shown, opened
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.paper_approvals import works_alone
from nerima_core.web.columns import Column
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to


class ReferralListView(ConfidentialMixin, ListView):
    title = "開示等請求の照会"
    caption = "自課への開示等請求の照会。回答待ちの照会から表示します。"
    queryset = Referral.objects.select_related("case", "department")
    ordering = [F("answered_on").desc(nulls_first=True), "due_on", "pk"]
    only = ["case__fiscal_year", "case__serial", "case__kind", "department__name", "asked_on", "due_on", "answered_on"]
    columns = [
        Column("受付番号", "case.number", link=link_to("view_referral"), **number_options("case")),
        Column("請求の種類", "case.get_kind_display"),
        Column("照会先", "department.name"),
        Column("照会した日", "asked_on", "num"),
        Column("回答期限", "due_on", "num"),
        Column("回答した日", "answered_on", "num"),
    ]


@confidential
@require_GET
def view_referral(request: HttpRequest, pk: int) -> HttpResponse:
    """照会と回答: what is asked for, the question and one department's answer; nothing of who asks."""
    return _page(request, _find(request, "view_referral", pk))


def _page(request: HttpRequest, referral: Referral, status: int = 200, **shown: Any) -> HttpResponse:
    actions = ["answer_referral", "return_referral", "remove_referral"]
    if remedy := remedy_of(referral):
        actions += ["record_remedy"] * (remedy.is_owed or not referral.case.closed_on)
        reads = rules.may(request.user, "read_request_subject")
        texts = {name: opened(remedy.outcome, name, reads=reads) for name in ("part", "reason")}
        shown |= {"remedy": remedy, "decision": texts | {"words": decision_in_force(remedy.outcome).words}}
    may = rules.allowed(request.user, actions, referral)
    may.discard("answer_referral" if referral.answered_on else "return_referral")
    if not referral.answered_on and "remove_referral" in may and not works_alone(request.user):
        shown["unanswerable"] = services.why_unanswerable([referral], timezone.localdate()).get(referral)
    context = _context(request, referral) | {"may": may} | shown
    return render(request, "disclosures/referral.html", context, status=status)


class ReferRequestView(AsksByDayView):
    form_class = ReferRequestForm
    form_takes = {"on": "today", "decide_by": "object.due_on"}
    service = services.refer_request
    heading = "所管課への照会"
    submit_label = "照会"


class ReferralFormView(RequestFormView):
    def get_object(self) -> Any:
        return _find(self.request, self.url_name, **self.kwargs)

    @property
    def subject(self) -> Any:
        return self.object.case


class AnswerReferralView(ReferralFormView):
    form_class = AnswerForm
    form_takes = {"referral": "object"}
    service = department_answers.answer_with_originals
    heading = "照会への回答"
    submit_label = "回答"
    template_name = "disclosures/answer_referral.html"

    @property
    def is_draft(self) -> bool:
        return DRAFT_BUTTON in self.request.POST

    def get_initial(self) -> dict[str, Any]:
        return AnswerForm.of(self.object)

    def validate(self, form: Any) -> bool:
        is_valid = super().validate(form)
        if not is_valid:
            self._keep_uploads(form)
        return is_valid

    @contextmanager
    def refusals_in(self, form: Any) -> Iterator[None]:
        with super().refusals_in(form):
            yield
        if form.errors:
            self._keep_uploads(form)

    def _keep_uploads(self, form: Any) -> None:
        if not form.uploads:
            return
        try:
            form.show_kept(department_answers.keep_uploads(self.object, uploads=form.uploads, actor=self.user))
        except DomainError:
            form.add_error(None, "原本のファイルは、保存していません。")

    def perform(self, form: Any) -> Any:
        if self.is_draft:
            return department_answers.save_answer_draft(self.object, actor=self.user, **form.arguments())
        return super().perform(form)

    def get_success_message(self, result: Any) -> str:
        return "一時保存しました。回答は、まだ送っていません。" if self.is_draft else "回答しました。"

    def get_next_url(self, result: Any) -> Any:
        return reverse("answer_referral", args=[self.object.pk]) if self.is_draft else self.get_back_url()

    def page_context(self, form: Any) -> dict[str, Any]:
        return _context(self.request, self.object)

    def get_back_url(self) -> str:
        return self.object.get_absolute_url()


class IdentifyPersonView(ReferralFormView):
    form_class = LookForm
    service = services.identify_person
    http_method_names = ["post"]  # the form is on the page of the referral

    def succeed(self, result: Any) -> HttpResponse:
        """The response itself shows the person; no URL does."""
        return _page(self.request, self.object, person=result)

    def form_invalid(self, form: Any) -> HttpResponse:
        """The same page, of which the answer's page takes the part with the form."""
        return _page(self.request, self.object, 422, look_form=form)


class ReturnReferralView(AsksByDayView, ReferralFormView):
    form_class = ReturnReferralForm
    form_takes = {"on": "today", "decide_by": "object.case.due_on"}
    service = services.return_referral
    heading = "回答の差戻し（{object.department.name}）"
    submit_label = "差戻し"
    opens_result = True


class RemoveReferralView(ReferralFormView):
    form_class = RemovalForm
    service = services.remove_referral
    heading = "照会の取消し（{object.department.name}）"
    submit_label = "取消しを確定"


def _find(request: HttpRequest, action: str, pk: int) -> Referral:
    rows = Referral.objects.standing().select_related("case__key", "department__parent")
    return find_open(request, rows, action, pk)


def _earlier_titles(referral: Referral) -> list[str]:
    """Return what this department, and no other, named for the disclosure that the request follows."""
    earlier = referral.case.disclosure
    if earlier is None or earlier.erased_on:
        return []
    documents = earlier.documents.standing().filter(referral__department=referral.department_id)
    return [opened(document, "title", reads=True) for document in documents]


def _as_answered(referral: Referral, present: dict[int, ShownDocument]) -> list[ShownDocument]:
    """Return the department's own words, with the links of the rows that still exist."""
    documents = []
    for number, answer in enumerate(answered_documents(referral) or [], start=1):
        counts = Document(colour_pages=answer.colour_pages, discs=answer.discs)
        quantity = quantity_of(counts, answer.pages)
        row = present.get(answer.pk) or ShownDocument(number, answer.title, quantity, None, [])
        row = replace(row, number=number, title=answer.title, quantity=quantity, purpose=answer.purpose)
        documents.append(replace(row, withheld=answer.withheld))
    return documents


def _context(request: HttpRequest, referral: Referral) -> dict:
    """What both sides read of a referral; an auditor reads the days alone."""
    reads = rules.may(request.user, "answer_referral") or rules.may(request.user, "return_referral")
    texts = {name: opened(referral, name, reads=reads) for name in ("question", "opinion", "return_reason")}
    case = referral.case
    identifies = services.may_identify(referral) and rules.may_on(request.user, "identify_person", referral)
    rows = list(referral.documents.standing())
    shown = documents_shown(case, rows, reads=reads, user=request.user)
    present = {row.pk: document.before_ruling or document for row, document in zip(rows, shown, strict=True)}
    answered = _as_answered(referral, present) if reads else []
    return {
        "look_form": LookForm(auto_id="id_look_%s", initial={"purpose": "対象文書の検索"}) if identifies else None,
        "referral": referral,
        "subject": current_subject_text(case) if reads and not case.erased_on else opened(case, "subject", reads=reads),
        "information": opened(case, "information", reads=reads),
        "earlier_titles": _earlier_titles(referral) if reads else [],
        "appeals": prefetches.active_rows(case, "appeals"),
        "texts": texts,
        "earlier_answers": [(answer, opened(answer, "opinion", reads=reads)) for answer in earlier_answers(referral)],
        "answered_documents": answered,
        "documents": [] if answered == list(present.values()) else list(present.values()),
        "ruled_documents": [document for document in shown if document.before_ruling],
        "may_see_course": rules.may(request.user, "view_request_outcome"),
    }
