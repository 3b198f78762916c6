"""How far a paper has come, for the pages of its own app. Load with `{% load dispatches %}`."""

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
    """`{% stage_chips letter.stage letter.mark %}`; `mark`: that its ground was cancelled."""
    looks = _CHIPS[stage][-1:] if is_short else _CHIPS[stage]
    looks = [*looks, (mark, "err", "alert")] if mark else looks
    return format_html_join(" ", "{}", ((chip(*look),) for look in looks))


@register.inclusion_tag("dispatches/_panel.html", takes_context=True)
def dispatch_panel(context: Any, code: str, row: Any) -> dict[str, Any]:
    """`{% dispatch_panel "letter" letter %}`: its approval and sending, and what may follow; nothing before either."""
    kind, user = kinds.get(code), context["user"]
    if not rules.may(user, "view_dispatch"):
        return {}
    rows = Dispatch.objects.of(code, kind.key_of(row)).exclude(status=Status.DROPPED).select_related("key")
    newest = list(rows[:2])
    draft = next((one for one in newest if one.status == Status.DRAFT), None)
    standing = ApprovalState(kind, row, draft, Mode.NONE, draft.options) if draft else None
    shown: list[Any] = [one for one in newest if one.approval or one.replaces_id or one.status != Status.DRAFT]
    shown = shown if shown and shown[0].status == Status.DRAFT else shown[:1]  # a notice holds until the next is issued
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
    """`{% changed_facts standing %}`, outside any form: what has changed since the draft was made, and the button."""
    values: dict[str, object] = {"csrf_token": context.get("csrf_token"), "changes": [], "refresh_url": ""}
    if standing is not None and standing.changes:
        kind, user = standing.kind, context["user"]
        values["changes"] = standing.changes
        if rules.may(user, kind.refresh_action) and rules.may(user, kind.action):
            values["refresh_url"] = kind.refresh_url(standing.row, standing.dispatch)
    return values


@register.inclusion_tag("dispatches/_twin.html", takes_context=True)
def number_warning(context: Any, code: str, row: Any) -> dict[str, Any]:
    """`{% number_warning "letter" letter %}`: that a draft's 文書番号 is in use, for whoever may issue it."""
    kind = kinds.get(code)
    is_asked = row.status == Status.DRAFT and rules.may(context["user"], kind.action)
    return {"twin": with_same_number(kind, row, {}) if is_asked else None, "user": context["user"]}


@register.inclusion_tag("dispatches/_omissions.html", takes_context=True)
def omitted_texts(
    context: template.Context, code: str, row: Model, options: kinds.Options | None = None
) -> dict[str, object]:
    """`{% omitted_texts "letter" letter %}` warns a draft's writer of what its edited layout leaves out."""
    kind = kinds.get(code)
    is_writer = rules.may(context["user"], kind.action)
    return {"warnings": layout_omissions.warnings_of(kind, row, options or {}) if is_writer else []}


@register.filter
def as_draft(page: str) -> SafeString:
    """`{{ fragment|as_draft }}`: a finished page, which has no mark because it is what is approved, with the mark."""
    return SafeString(page if _MARK in page else _SHEET.sub(rf"\g<0>{_MARK}", page, count=1))


@register.simple_tag
def needs_approval() -> bool:
    """`{% needs_approval as asked %}`: whether the setting asks for any."""
    return approval_mode() != Mode.NONE


@register.simple_tag
def awaits_approval_request(code: str, row: Any) -> bool:
    """`{% awaits_approval_request "minutes" minutes as is_next %}`: whether 決裁依頼 is the draft's next step."""
    return awaits_request(code, row)


@register.simple_tag
def variant_warning(fragment: str) -> str:
    """`{% variant_warning fragment %}`: that a 異体字 of the paper prints in its base form; nothing if none does."""
    words = glyphs.variant_warning(fragment)
    return words and render_to_string("ui/_note.html", note(words, "warning"))


@register.filter
def title_for(dispatch: Dispatch, user: Any) -> str:
    """Its title; of a paper about a case only the kind, for who does not see the cases."""
    kind = kinds.of(dispatch)
    return dispatch.title if rules.may(user, "view_request_outcome") or kind.desk != OFFICE else kind.label
