"""Shows, on the sheet of an activity or a file, the input that a user left unsaved in an earlier release's editor."""

from collections.abc import Iterable
from copy import copy

from django.contrib import messages
from django.http import HttpResponse
from django.views.decorators.http import require_POST

from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from registry.activity_filing.facts import Version
from registry.activity_filing.questions import ACTIVITY, RegisterKind, check_url, kind_of, label_of, url_for
from registry.filing.procedure import transitions
from registry.filing.sheets import legacy_buffers


def _by_editor(drafts: Iterable[Version]) -> dict[str, Version]:
    found = {}
    for draft in drafts:
        register = "activities" if kind_of(draft) is ACTIVITY else "personal-files"
        found[f"{register}/versions/{draft.pk}/edit/"] = draft
    return found


def unsaved_text(user: User, drafts: list[Version]) -> legacy_buffers.UnsavedText | None:
    """Return the input that `user` left unsaved for `drafts` in an older version of this application, or None.

    `drafts` are the activity and file registrations, to be submitted together, that `user` may edit.
    """
    editors = _by_editor(drafts)
    buffers = legacy_buffers.buffers_of(user, editors)
    if not buffers:
        return None
    typed = []
    for editor, buffer in buffers:
        draft = editors[editor]
        sheet = f"{label_of(draft)}：" if len(drafts) > 1 else ""
        for label, text in legacy_buffers.unsaved_fields(buffer, kind_of(draft).form(instance=copy(draft))):
            typed.append((sheet + label, text))
    _, newest = buffers[0]
    return legacy_buffers.UnsavedText(
        list(dict.fromkeys(typed)), newest.saved_at, url_for("discard_buffer_of", drafts[0])
    )


@require_POST
def discard_buffer(request: SignedInRequest, pk: int, kind: RegisterKind) -> HttpResponse:
    draft = rules.find(kind.model.objects.all(), request.user, f"discard_buffer_of_{kind.code}", pk=pk)
    legacy_buffers.discard(request.user, _by_editor(transitions.parts_of(draft)))
    messages.success(request, "一時保存を破棄しました。")
    return htmx_redirect(request, check_url(draft))
