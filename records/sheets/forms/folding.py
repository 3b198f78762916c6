"""The editor's fields in the order of the sheet, with the rarely needed ones folded away."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from django.forms import BaseForm

from records.review.forms.comments import AnswerField
from records.sheets.kinds.base import is_empty
from web.forms import Section


class Fold(NamedTuple):
    """Fields under one heading, at the place of the first. `is_prefilled`: their having values does not open it."""

    heading: str
    names: tuple[str, ...]
    is_prefilled: bool = False


POINTED = "data-pointed"  # the attribute of a field that the user came to change
BUSINESS = Fold(
    "業務・所管課・責任者", ("activity_number", "department_name", "activity_name", "responsible"), is_prefilled=True
)


def sections(
    form: BaseForm, folds: Iterable[Fold], *, later: Collection[str], urgent: Collection[str]
) -> list[Section]:
    """The visible fields; a section without a heading is always in view.

    Fields of a `later` stage are left out while they are empty. A fold is open where a field of it is `urgent`, has
    a value or an error, or was commented on.
    """
    fold_of = {name: fold for fold in folds for name in fold.names}
    groups: dict[Fold | str, list] = {}
    wanted = set()
    for field in form.visible_fields():
        is_comment = isinstance(field.field, AnswerField)
        name = field.field.comment.field if isinstance(field.field, AnswerField) else field.name
        fold, has_value = fold_of.get(name), not is_empty(field.value())
        is_wanted = is_comment or bool(field.errors) or name in urgent or POINTED in field.field.widget.attrs
        if name in later and not (is_wanted or has_value):
            continue
        groups.setdefault(fold or name, []).append(field)
        if fold and (is_wanted or (has_value and not fold.is_prefilled)):
            wanted.add(fold)
    return [
        Section(key.heading, fields, key in wanted) if isinstance(key, Fold) else Section("", fields, True)
        for key, fields in groups.items()
    ]
