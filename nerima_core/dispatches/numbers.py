"""Form helpers for entering a document number (文書番号).

Numbers come from the municipality's document management system, so the form shows the last one and guesses none.
"""

import re

from django import forms
from django.db.models import Model, Q

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.register import HOLDS_NUMBER, normalize_document_number

NUMBER = "document_number"
_RECENT = 50  # documents; an older one does not have the highest number
_SERIAL = re.compile(r"[0-9]+(?=[^0-9]*$)")


def last_number_note(desk: str, organ: str) -> str:
    """Return a sentence that names the last document number that was entered for this organ (実施機関), or "".

    That is the highest number in the series and fiscal year of the latest document, among the kinds of the approval
    group `desk`. Documents are not issued in the order of their numbers, and a draft holds its number too.
    """
    is_typed = Q()
    for kind in kinds.every():
        if kind.desk == desk:
            is_typed |= kind.with_typed_number()
    has_number = ~Q(number="") | (~Q(private_number="") & Q(key__erased_at=None))
    used = Dispatch.objects.filter(is_typed, HOLDS_NUMBER, has_number, organ=organ)
    recent = list(used.select_related("key").order_by("-paper_day", "-pk")[:_RECENT])
    if not recent:
        return ""
    last = max((paper for paper in recent if _series(paper) == _series(recent[0])), key=_serial)
    return f"{organ}の書類で最後に使用した番号は、{last.shown_number}（{format_date(last.paper_day)}）です。"


def _series(dispatch: Dispatch) -> tuple[int, str]:
    return fiscal_year.of(dispatch.paper_day), _SERIAL.sub("", normalize_document_number(dispatch.shown_number))


def _serial(dispatch: Dispatch) -> int:
    match = _SERIAL.search(normalize_document_number(dispatch.shown_number))
    return int(match[0]) if match else 0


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
