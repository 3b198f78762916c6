"""Template tags that show a document's approval and sending status. Load with `{% load dispatches %}`."""

import re
from typing import Any

from django import template
from django.db.models import Model
from django.template.loader import render_to_string
from django.utils.html import format_html_join
from django.utils.safestring import SafeString

from nerima_core.common.templatetags.ui import chip, note
from nerima_core.dispatches import kinds, layout_omissions
from nerima_core.dispatches.models import LAPSED, OFFICE, UNDELIVERED, Approval, Dispatch, Mode, Status, approval_mode
from nerima_core.dispatches.register import with_same_number
from nerima_core.dispatches.services.approvals import ApprovalState, present_stage
from nerima_core.dispatches.steps import awaits_request
from nerima_core.organization import rules
from nerima_core.printing import glyphs

register = template.Library()
register.filter(present_stage)

_SHEET, _MARK = re.compile(r"<article\b[^>]*>"), '<p class="statement-mark">下書き</p>'
_ISSUED = ("発出済", "ok", "check")
_CHIPS: dict[str, list[tuple[str, str, str]]] = {
    Status.DRAFT: [("下書き", "wait", "pen")],
    Status.DROPPED: [("取りやめ", "", "dash")],
    Approval.REQUESTED: [("決裁待ち", "wait", "clock")],
    Approval.RETURNED: [("差戻し", "err", "back")],
    LAPSED: [("決裁無効", "err", "alert")],
    Approval.APPROVED: [("決裁済", "ok", "check")],
    Status.ISSUED: [_ISSUED, ("未送付", "warn", "clock")],
    Status.SENT: [_ISSUED, ("送付済", "ok", "check")],
    UNDELIVERED: [_ISSUED, ("返戻", "err", "back")],
    Status.REPLACED: [("訂正済", "", "dash")],
    Status.CANCELLED: [("取消し", "err", "x")],
}
_ACTIONS = [
    "view_dispatch", "approve_dispatch", "submit_dispatch", "withdraw_dispatch", "record_approval", "record_sending",
    "revoke_sending", "record_return", "revoke_return", "correct_dispatch", "cancel_dispatch",
]  # fmt: skip


@register.simple_tag
def stage_chips(stage: str, mark: str = "", is_short: bool = False) -> SafeString:
    """Render the status badges for a document's stage: `{% stage_chips letter.stage letter.mark %}`.

    `mark` adds a warning badge with that text. `is_short` shows only the stage's last badge.
    """
    looks = _CHIPS[stage][-1:] if is_short else _CHIPS[stage]
    looks = [*looks, (mark, "err", "alert")] if mark else looks
    return format_html_join(" ", "{}", ((chip(*look),) for look in looks))


@register.inclusion_tag("dispatches/_panel.html", takes_context=True)
def dispatch_panel(context: Any, code: str, row: Any, only_draft: bool = False) -> dict[str, Any]:
    """Render a panel with a document's approval and sending, and the available actions.

    Usage: `{% dispatch_panel "letter" letter %}`. A draft without an approval state is listed only if it is a
    correction. `only_draft` leaves out an earlier issue, whose approval does not cover the text on the page.
    """
    kind, user = kinds.get(code), context["user"]
    if not rules.may(user, "view_dispatch"):
        return {}
    rows = Dispatch.objects.of(code, kind.key_of(row)).exclude(status=Status.DROPPED).select_related("key")
    newest = list((rows.filter(status=Status.DRAFT) if only_draft else rows)[:2])
    draft = next((one for one in newest if one.status == Status.DRAFT), None)
    standing = ApprovalState(kind, row, draft, Mode.NONE, draft.options) if draft else None
    shown: list[Any] = [one for one in newest if one.approval or one.replaces_id or one.status != Status.DRAFT]
    # beside a new draft, also show the earlier notice, which is valid until that draft is issued
    shown = shown if shown and shown[0].status == Status.DRAFT else shown[:1]
    for one in shown:
        one.may = rules.allowed(user, _ACTIONS, one)
        one.is_void = one is draft and standing is not None and standing.is_void
        one.is_resent_as_new = kind.resends_as_new(row)
        one.is_kept_as_issued = one.is_returned and kind.is_resent_as_new and not one.is_resent_as_new
        one.correction = one.corrections.exclude(status__in=(Status.DROPPED, Status.CANCELLED)).first()
    shown = [one for one in shown if "view_dispatch" in one.may]
    if standing is None and getattr(row, "status", "") == Status.DRAFT:
        standing = ApprovalState(kind, row, Dispatch(kind=code, row=kind.key_of(row)), Mode.NONE, {})
    return {"dispatches": shown, "kind": kind, "user": user, **changed_facts(context, standing)}


@register.inclusion_tag("web/_changed_facts.html", takes_context=True)
def changed_facts(context: template.Context, standing: ApprovalState | None) -> dict[str, object]:
    """Render the facts that have changed since a draft was made, with the button that updates the draft.

    Usage: `{% changed_facts standing %}`, outside any form.
    """
    values: dict[str, object] = {"csrf_token": context.get("csrf_token"), "changes": [], "refresh_url": ""}
    if standing is not None and standing.changes:
        kind, user = standing.kind, context["user"]
        values["changes"] = standing.changes
        if rules.may(user, kind.refresh_action) and rules.may(user, kind.action):
            values["refresh_url"] = kind.refresh_url(standing.row, standing.dispatch)
    return values


@register.inclusion_tag("dispatches/_twin.html", takes_context=True)
def number_warning(context: Any, code: str, row: Any) -> dict[str, Any]:
    """Render a warning if a draft's document number (文書番号) is already in use, for users who may issue the draft.

    Usage: `{% number_warning "letter" letter %}`.
    """
    kind = kinds.get(code)
    is_asked = row.status == Status.DRAFT and rules.may(context["user"], kind.action)
    return {"twin": with_same_number(kind, row, {}) if is_asked else None, "user": context["user"]}


@register.inclusion_tag("dispatches/_omissions.html", takes_context=True)
def omitted_texts(
    context: template.Context, code: str, row: Model, options: kinds.Options | None = None
) -> dict[str, object]:
    """Render a warning about the input that a draft's edited layout omits, for users who may issue the draft.

    Usage: `{% omitted_texts "letter" letter %}`.
    """
    kind = kinds.get(code)
    is_writer = rules.may(context["user"], kind.action)
    return {"warnings": layout_omissions.omission_warnings(kind, row, options or {}) if is_writer else []}


@register.filter
def as_draft(page: str) -> SafeString:
    """Add the "draft" (下書き) mark to a document's HTML, unless it already has one: `{{ fragment|as_draft }}`.

    The finished HTML has no mark of its own, because it is exactly what gets approved.
    """
    return SafeString(page if _MARK in page else _SHEET.sub(rf"\g<0>{_MARK}", page, count=1))


@register.simple_tag
def needs_approval() -> bool:
    """Return whether the municipality's settings require documents to be approved: `{% needs_approval as asked %}`."""
    return approval_mode() != Mode.NONE


@register.simple_tag
def awaits_approval_request(code: str, row: Any) -> bool:
    """Return whether the draft's next step is to request approval (決裁依頼).

    Usage: `{% awaits_approval_request "minutes" minutes as is_next %}`.
    """
    return awaits_request(code, row)


@register.simple_tag
def variant_warning(fragment: str) -> str:
    """Render a warning if a variant kanji (異体字) in the document will print in its base form; otherwise nothing.

    Usage: `{% variant_warning fragment %}`.
    """
    words = glyphs.variant_warning(fragment)
    return words and render_to_string("ui/_note.html", note(words, "warning"))


@register.filter
def title_for(dispatch: Dispatch, user: Any) -> str:
    """Return the document's title, or only its kind's label if the user may not see that title.

    The titles of the office's documents (approval group OFFICE) need the permission `view_request_outcome`.
    """
    kind = kinds.of(dispatch)
    return dispatch.title if rules.may(user, "view_request_outcome") or kind.desk != OFFICE else kind.label
