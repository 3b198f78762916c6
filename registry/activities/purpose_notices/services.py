"""Edits the purpose notice of a registered collecting form (帳票).

No sheet prints the notice, so it is entered without filing a change (変更) of the activity.
"""

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.activities.models import CollectingForm
from registry.filing.scheduled_notes import version_name
from registry.filing.states import UNDECIDED

ACTION = "edit_purpose_notice"


@transaction.atomic
def edit_purpose_notice(
    form: CollectingForm, *, purpose_notice: str, notice_exception: str, lock: int, actor: Actor
) -> CollectingForm:
    """Save how a form that collects personal data (帳票) states its purpose, or the exception for not stating it.

    Copies of the form in the activity's later or undecided versions are updated too, if their name and notice still
    match. Raises StaleEdit, ValidationError, or DomainError if the form was removed.
    """
    rows = CollectingForm.objects.select_for_update(of=("self",))
    form = rows.select_related("version").get(pk=form.pk)
    rules.require(actor, ACTION, form)
    if form.is_removed:
        raise DomainError("この帳票は、訂正または使用の中止により変更されています。一覧から開き直してください。")
    form.check_lock(lock)
    coming = Q(version__status__in=UNDECIDED) | Q(version__valid_from__gt=form.version.valid_from)
    same = {name: getattr(form, name) for name in ("name", "purpose_notice", "notice_exception")}
    copies = list(rows.in_use().filter(coming, version__activity=form.version.activity_id, **same))
    for row in (form, *copies):
        if row is not form and row.version.in_force(timezone.localdate()):
            rules.require(actor, ACTION, row)  # the activity may have gone to another department
        row.purpose_notice, row.notice_exception = purpose_notice.strip(), notice_exception
        row.lock += row is not form
        row.store_as(actor, action=ACTION)
    for copy in copies:
        side_effects.report(f"{version_name(copy.version)}の帳票「{copy}」")
    return form
