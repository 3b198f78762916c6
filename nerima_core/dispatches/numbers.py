"""Form helpers for entering a document number (文書番号).

Numbers come from the municipality's document management system, so the form shows the last one and guesses none.
"""

from django import forms
from django.db.models import Model, Q

from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import ISSUED_STATUSES, SUBMITTED, Dispatch

NUMBER = "document_number"


def last_number_note(desk: str, organ: str) -> str:
    """Return a sentence that names the entered document number of this organ's (実施機関) latest document, or "".

    The latest is found by document date, among the kinds of the approval group `desk`. A draft that was submitted for
    approval has used its number.
    """
    is_typed = Q()
    for kind in kinds.every():
        if kind.desk == desk:
            is_typed |= kind.with_typed_number()
    is_used = Q(status__in=ISSUED_STATUSES) | Q(approval__in=SUBMITTED)
    has_number = ~Q(number="") | (~Q(private_number="") & Q(key__erased_at=None))
    used = Dispatch.objects.filter(is_typed, is_used, has_number, organ=organ)
    last = used.select_related("key").order_by("paper_day", "pk").last()
    if last is None:
        return ""
    return f"{organ}の書類で最後に使用した番号は、{last.shown_number}（{format_date(last.paper_day)}）です。"


def show_last_number(form: forms.BaseForm, name: str, kind: PaperKind, row: Model) -> None:
    """Prepend the last used document number to the help text of the form's field `name`, if `row` has no number."""
    if name in form.fields and not (about := kind.describe(row, {})).number:
        field = form.fields[name]
        field.help_text = f"{last_number_note(kind.desk, about.organ)}{field.help_text}"


def number_field(kind: PaperKind, row: Model, options: Options) -> forms.CharField:
    about = kind.describe(row, options)
    help_text = kind.blank_number_note
    if not about.number:
        help_text = last_number_note(kind.desk, about.organ) + help_text
    return forms.CharField(label="文書番号", required=False, max_length=60, initial=about.number, help_text=help_text)
