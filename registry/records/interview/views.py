"""The pages of the interview. 回答の確認 is the page of the steps that hand a draft on and approve it."""

from collections.abc import Sequence
from copy import copy
from functools import partial
from typing import cast

from django.http import HttpResponse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from nerima_core.common.boxes import typed_in
from nerima_core.common.views import answer_form, go_to, url_with
from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web import menu_counts
from nerima_core.web.interview import find_page, goes_on, next_url, paused
from nerima_core.web.new_sections import NewSections, adds_sections
from nerima_core.web.refusals import refusals_in
from nerima_core.web.second_presses import create_once
from nerima_core.web.side_effects import side_effects_as_message
from registry.activities.models import ActivityVersion
from registry.records.interview import services
from registry.records.interview.causes import cause_of_sheet
from registry.records.interview.duplicates import warn_of_duplicates
from registry.records.interview.forms import PageForm
from registry.records.interview.script import pages_of
from registry.records.interview.start_forms import NEW_ACTIVITY, BusinessForm, IntentionForm, options
from registry.records.interview.steps import Step, applies, resume_url, steps_of
from registry.records.interview.warnings import warn_of_sentences, warn_of_spare_sheets
from registry.records.models import Partner, Proposal, RecordVersion
from registry.records.planning.forms import INTENTIONS, OwnActivityField
from registry.records.planning.views import procedures
from registry.records.proposals.progress import hand_on_url
from registry.records.proposals.services.copying import files_to_copy
from registry.records.proposals.views.base import PROPOSALS, records_of
from registry.records.review.comparing import text_of
from registry.records.review.examples import examples
from registry.records.sheets.kinds import KINDS, RecordKind, kind_of
from registry.records.sheets.stale import in_words_of
from registry.records.sheets.views.closing import answer_closed

STARTED = "started"  # in the query of the second page
_EARLIER = 3
_WITH_EXAMPLES = ("purpose", "work", "items", "provided_items", "ground_reason")


@require_http_methods(["GET", "HEAD", "POST"])
def find_procedures(request: SignedInRequest) -> HttpResponse:
    """何をしますか, then 業務と目的. The questionnaire for those who cannot tell has the same address."""
    is_started = STARTED in request.GET and "uses_numbers" not in request.GET  # a 評価 takes the questionnaire
    if not is_started and (request.method == "POST" or request.GET.keys() - {"kind", "ticked"}):
        return procedures.find_procedures(request)
    if "kind" in request.GET and not is_started:  # the link that was followed has answered the first page
        return go_to(request, request.path + url_with(request.GET, started=1))
    form = IntentionForm(request.GET if is_started else None)
    if form.is_valid():
        kinds = [KINDS[code] for code in INTENTIONS if code in form.cleaned_data["kind"]]
        return _ask_business(request, kinds) if kinds else go_to(request, "create_activity")
    context = {"form": form, "options": options(), "ticked": request.GET.getlist("ticked")}
    context["asks_numbers"] = rules.may(request.user, "register_assessed_work")
    context["earlier"] = files_to_copy(request.user).exclude(form_date=None).order_by("-form_date")[:_EARLIER]
    return answer_form(request, "records/interview_start.html", context, invalid=is_started)


@adds_sections
def _ask_business(request: SignedInRequest, kinds: Sequence[RecordKind], sections: NewSections) -> HttpResponse:
    data = request.POST if request.method == "POST" else None
    form = sections.form(lambda: BusinessForm(data, kinds=kinds, actor=request.user, day=timezone.localdate()))
    if NEW_ACTIVITY in request.GET.getlist("kind"):
        form.initial["activity"] = OwnActivityField.NEW
    if form.is_valid():
        plan, given = form.plan(), form.cleaned_data
        title = given["title"] or plan.title
        start = partial(services.start_interview, plan, title=title, purpose=given["purpose"], actor=request.user)
        with refusals_in(form):
            proposal = create_once(request, start, draft_name="title")
            warn_of_duplicates(request, [], proposal.records())
            return go_to(request, paused(request) or resume_url(request.user, proposal))
    kinds = form.kinds
    steps = steps_of([kind.model(proposal=Proposal()) for kind in kinds])
    context = {"form": form, "steps": steps, "current": steps[0], "kinds": kinds, "ticked": request.GET.getlist("kind")}
    return answer_form(request, "records/interview_business.html", context, invalid=form.is_bound)


@require_safe
def resume_proposal(request: SignedInRequest, pk: int) -> HttpResponse:
    """To where the draft goes on; to its page for those who cannot edit it now."""
    proposal = rules.find(PROPOSALS, request.user, "resume_proposal", pk=pk)
    may_edit = rules.may_on(request.user, "edit_proposal", proposal)
    return go_to(request, resume_url(request.user, proposal) if may_edit else proposal)


@require_http_methods(["GET", "HEAD", "POST"])
@adds_sections
def answer_questions(
    request: SignedInRequest, kind: RecordKind, pk: int, slug: str, sections: NewSections
) -> HttpResponse:
    data = request.POST if request.method == "POST" else None
    try:
        rows = kind.model.objects.select_related("proposal").only("proposal")  # `records` reads the sheet itself
        record = rules.find(rows, request.user, "answer_questions", pk=pk)
    except rules.NotPermitted as refusal:
        if data is None:
            raise
        record = records_of(kind).get(pk=pk)
        typed = typed_in(PageForm(data, record, find_page(pages_of(record), slug).questions).form)
        return answer_closed(request, record, kind.label, record.proposal, refusal, typed)
    records = record.proposal.records()
    if record in records:
        record = copy(records[records.index(record)])  # it was read with its related rows
    page = find_page(pages_of(record), slug)
    steps = steps_of(records)
    current = next((one for one in steps if (one.record, one.page) == (record, page)), None)
    questions = [one for one in page.questions if applies(one, record, records)]
    if current:
        questions = list(current.questions)
    if not questions:
        return go_to(request, "resume_proposal", pk=record.proposal_id)
    versions = ActivityVersion.objects.filter(activity=getattr(record, "providing_activity_id", record.activity_id))
    activity = versions.nameable(timezone.localdate()).first()
    asked = PageForm(data, record, questions, activity.items if activity else "", records=records)
    differences = []
    form = sections.form(lambda: asked.form)
    if asked.is_valid(is_strict=goes_on(request)):
        with refusals_in(form):
            try:
                with side_effects_as_message(request):
                    _save(request, asked)
            except StaleEdit as refusal:
                differences = conflicts.conflicts(form, refusal.current, asked.values, in_words_of(record))
                raise
            menu_counts.keep(request)
            before = records
            records = record.proposal.records()
            warn_of_duplicates(request, before, records)
            warn_of_spare_sheets(request, record, records)
            check_url = partial(hand_on_url, request.user, record.proposal, records)
            return go_to(request, next_url(request, Step(record, page, ()), steps_of(records), check_url))
    names = [name for name in asked.names if name in _WITH_EXAMPLES]
    similar = examples(request.user, record, names) if names else {}
    is_first_of_sheet = current and current == next(step for step in steps if step.record == record)
    context = {
        "proposal": record.proposal,
        "kind": kind,
        "page": page,
        "asked": asked,
        "form": form,
        "steps": steps,
        "current": current,
        "differences": differences,
        "cause": cause_of_sheet(record, records) if is_first_of_sheet else "",
        "activity": activity,
        "partners": Partner.objects.values_list("name", flat=True) if "partner_name" in asked.names else (),
        "last_time": _last_time(asked),
        "examples": [one for found in similar.values() for one in found[:2]],
    }
    return answer_form(request, "records/interview_page.html", context, invalid=form.is_bound)


def _save(request: SignedInRequest, asked: PageForm) -> None:
    remaining = services.answer_questions(asked.record, **asked.arguments(), actor=request.user)
    warn_of_sentences(request, remaining)


def _last_time(asked: PageForm) -> list[tuple[str, str]]:
    if not (earlier := cast(RecordVersion | None, asked.record.replaces)):
        return []
    said = [(kind_of(earlier).label_of(name), text_of(earlier, name)) for name in asked.names]
    said += [(one.label, one.words(earlier)) for one in asked.choices]
    return [(label, text) for label, text in said if text]
