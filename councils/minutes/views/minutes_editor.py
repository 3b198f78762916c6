"""The page of a meeting's minutes (会議要録): an editor if the user may edit them, or else the printable sheet."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.db.models import Exists, OuterRef
from django.http import HttpResponse
from django.urls import reverse
from django.views.decorators.http import require_GET, require_POST

from councils.meetings.discrepancies import minutes_discrepancies
from councils.meetings.notifications import reviewers
from councils.meetings.sections import meeting_frame
from councils.minutes import confidentiality, editions
from councils.minutes.absentees import absentees
from councils.minutes.changes import minutes_changes
from councils.minutes.closed_item_leaks import leak_warnings
from councils.minutes.closed_item_warnings import misplaced_speech_warning
from councils.minutes.excerpts import excerpt_for
from councils.minutes.forms.minutes_editor import MinutesEditorForm
from councils.minutes.legacy_lines import invented_lines
from councils.minutes.ordering import ordered_utterances
from councils.minutes.publication_warnings import cautions_of
from councils.minutes.services import minutes as services
from councils.minutes.services import minutes_editing
from councils.minutes.services.utterances import move_utterance
from councils.minutes.sheets import CODE
from councils.models import Minutes, MinutesCorrection, MinutesStatus, Utterance
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.dispatches.views.mixins import request_paper_approval
from nerima_core.history import lost_updates
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from nerima_core.web.double_submit import create_once
from nerima_core.web.error_handling import errors_to_form, errors_to_message
from nerima_core.web.sheets import sheet_html

SECTION = "meeting_minutes"
MINUTES = Minutes.objects.select_related("meeting__body", "meeting__term", "imported_from").annotate(
    # Saves two queries on most pages.
    has_corrections=Exists(MinutesCorrection.objects.filter(minutes=OuterRef("pk"))),
    is_internal=Exists(confidentiality.with_closed_speech().filter(pk=OuterRef("pk"))),
)
_ACTIONS = [
    "save_minutes", "send_minutes", "settle_minutes", "publish_minutes", "return_minutes", "correct_minutes",
    "republish_minutes", "abandon_minutes_correction", "unpublish_minutes", "edit_correction_note",
    "refresh_minutes",
]  # fmt: skip


@require_GET
@with_request_cache
def view_minutes(request: SignedInRequest, pk: int) -> HttpResponse:
    return _page(request, rules.find(MINUTES, request.user, "view_minutes", pk=pk))


@require_POST
def save_minutes(request: SignedInRequest, pk: int) -> HttpResponse:
    """Save the minutes editor, then run the clicked button's action, such as move, request review or finalize.

    Requesting review and finalizing are skipped if saving produced a warning, and finalizing also if the page was
    outdated.
    """
    minutes = rules.find(MINUTES, request.user, "save_minutes", pk=pk)
    form = MinutesEditorForm(request.POST, minutes=minutes, page=request.GET.get("page"))
    if form.is_valid():
        with errors_to_form(form):
            save = partial(minutes_editing.save_minutes, minutes, actor=request.user, **form.arguments())
            # The form merges all other fields.
            with lost_updates.guard(request, lambda row, name: name == "explainer"):
                added = create_once(request, save) if form.pasted.speeches else save()
            minutes.refresh_from_db()
            return htmx_redirect(
                request, _run_button_action(request, form, added, has_doubts=_report(request, form, added))
            )
    return _page(request, minutes, form)


def review_requested_message(sender: User) -> str:
    """Return the message saying which staff were notified of a review request (確認依頼).

    Council members have no accounts, so they are not notified.
    """
    names = "、".join(user.name for user in reviewers(sender))
    reached = (
        f"{names}にお知らせを送りました。" if names else "確定できる職員が他にいないため、お知らせは送っていません。"
    )
    return f"確認依頼をしました。{reached}委員には通知されません。"


def _report(request: SignedInRequest, form: MinutesEditorForm, added: list[Utterance]) -> bool:
    """Add flash messages about pasted utterances and newly absent speakers, and return whether any is a warning."""
    if added:
        messages.success(request, f"発言を{len(added)}件追加しました。{''.join(dict.fromkeys(form.pasted.notes))}")
    doubts = list(dict.fromkeys([*form.strayed, *form.pasted.warnings]))
    if count := sum(bool(row.remark) for row in added):
        doubts.append(f"発言者や区切りの確認が必要な発言が{count}件あります。各発言の注記を確認してください。")
    absent = absentees(form.minutes, ordered_utterances(form.minutes))
    if new := [f"「{label}」" for label in absent if label not in form.absent]:
        doubts.append(f"{''.join(new)}は、出席者にありません。発言者か出席者を確認してください。")
    for doubt in doubts:
        messages.warning(request, doubt)
    return bool(doubts)


def _run_button_action(
    request: SignedInRequest, form: MinutesEditorForm, added: list[Utterance], *, has_doubts: bool
) -> str:
    minutes = form.minutes
    page = form.page
    here = minutes.get_absolute_url() + (f"?page={page.number}" if page.number > 1 else "")
    then, _, key = request.POST.get("then", "").partition("-")
    moved = next((row for row in page.object_list if str(row.pk) == key), None)
    with errors_to_message(request):
        if then in ("up", "down") and moved and minutes.utterances.filter(pk=moved.pk, is_removed=False).exists():
            move_utterance(moved, up=then == "up", actor=request.user)
            return f"{here}#said-{moved.pk}"
        if then == "add" and moved:
            return f"{reverse('add_utterance', args=[minutes.pk])}?after={moved.pk}"
        is_unseen = then == "settle" and form.is_outdated
        if then in ("send", "settle") and (has_doubts or is_unseen):
            cause = "画面を開いた後に、会議の記録または会議要録が変更されたため、" if is_unseen else ""
            messages.warning(request, f"{cause}保存のみ行いました。確認後に、もう一度操作してください。")
        elif then == "send":
            services.send_minutes(minutes, actor=request.user)
            messages.success(request, review_requested_message(request.user))
        elif then == "settle":
            # Outdated minutes are rejected here, on the page that has the refresh button (最新の内容を反映).
            if services.has_questions(minutes) and not minutes_changes(minutes):
                return reverse("settle_minutes", args=[minutes.pk]) + ("?then=submit" if key == "submit" else "")
            services.settle_minutes(minutes, actor=request.user)
            messages.success(request, "会議要録を確定しました。")
            if key == "submit":
                request_paper_approval(request, services.PAPER_KIND, minutes)
        elif not added:
            messages.success(request, "保存しました。")
    return here


def _page(request: SignedInRequest, minutes: Any, form: MinutesEditorForm | None = None) -> HttpResponse:
    may = rules.allowed(request.user, _ACTIONS, minutes)
    correction = (
        editions.pending_correction(minutes) if minutes.has_corrections and "unpublish_minutes" in may else None
    )
    changes = minutes_changes(minutes) if "refresh_minutes" in may else []
    context: dict[str, Any] = {
        **meeting_frame(minutes.meeting, request.user, SECTION),
        "minutes": minutes,
        "may": may,
        "correction": correction,
        "corrections": editions.published_corrections(minutes) if minutes.has_corrections else (),
        "changes": changes,
        "discrepancies": minutes_discrepancies(minutes.meeting),
    }
    if "save_minutes" not in may:
        is_settled = minutes.status == MinutesStatus.SETTLED
        context["is_changed"] = correction is not None and bool(editions.changes(correction))
        context["cautions"] = cautions_of(minutes) if "publish_minutes" in may else []
        if minutes.status == MinutesStatus.PUBLISHED and "unpublish_minutes" in may:
            context["cautions"] = leak_warnings(minutes)
        excerpt = excerpt_for(minutes, request.user)
        context["fragment"] = excerpt or sheet_html(CODE, minutes)
        if excerpt:
            context["discrepancies"] = []  # The messages would name hidden items.
        context["unpublishable"] = services.publication_refusal(minutes.meeting) if is_settled else None
        return render_form(request, "councils/minutes.html", context, invalid=form is not None)
    editor = form or MinutesEditorForm(minutes=minutes, page=request.GET.get("page"))
    if any(not line.item.is_public for line in editor.lines):
        context["misplaced_speech"] = misplaced_speech_warning(minutes)
    context |= {
        "form": editor,
        "has_invented_lines": not changes and invented_lines(minutes).exists(),
        "may_note": rules.may_on(request.user, "create_followup", minutes.meeting),
        "marks": services.marks_left(minutes),
    }
    return render_form(request, "councils/minutes_editor.html", context, invalid=form is not None)
