"""Services that edit, adopt and add layouts. Documents that were already issued keep their wording."""

from collections.abc import Iterable
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.administration.layouts.versions import listed, own_letter_pattern
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.printing.catalog import Layout
from nerima_core.printing.layout_parts import PRINTED
from nerima_core.printing.layout_validation import part_errors
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import OWN_LETTER, is_own_letter


@transaction.atomic
def edit_layout(
    layout: SheetLayout, *, texts: Layout, valid_from: date | None, lock: int, reason: str = "", actor: Actor, on: date
) -> SheetLayout:
    """Save `texts` as the layout's wording from `valid_from` to the end of this version's period, and adopt the layout.

    If `valid_from` is the version's own first day, the version is overwritten; a later day starts a new version. If the
    texts are unchanged, the layout is only adopted. Raises StaleEdit, ValidationError.
    """
    rules.require_action(actor, "edit_layout")
    versions = _locked_versions(layout.code)
    layout = next(one for one in versions if one.pk == layout.pk)
    if lock != layout.lock:
        raise StaleEdit(layout)
    if not layout.holds_on(valid_from or date.min):
        raise ValidationError({"valid_from": _outside_period_message(layout)})
    _adopt(versions, actor, on)
    if all(getattr(layout, name) == texts[name] for name in PRINTED):
        return layout
    if valid_from and valid_from != layout.valid_from:
        ended, layout = layout, layout.continued(valid_from)
        ended.save_as(actor, action="edit_layout", reason=reason)
    return _write(layout, texts, actor, "edit_layout", reason)


@transaction.atomic
def adopt_layout(layout: SheetLayout, *, actor: Actor, on: date) -> SheetLayout:
    """Mark the layout as adopted (採用): the office accepts its default wording. Repeating this changes nothing."""
    rules.require_action(actor, "adopt_layout")
    _adopt(_locked_versions(layout.code), actor, on)
    return layout


@transaction.atomic
def adopt_all_layouts(*, actor: Actor, on: date) -> int:
    """Adopt (採用) the listed layouts that are not adopted yet, and return how many.

    Layouts that have an invalid text or whose use has ended are skipped.
    """
    rules.require_action(actor, "adopt_all_layouts")
    waiting = [one for one in listed(on) if one.adopted_on is None and not part_errors(one.as_mapping())]
    return sum(_adopt(_locked_versions(layout.code), actor, on) for layout in waiting)


@transaction.atomic
def undo_adoption(layout: SheetLayout, *, reason: str, actor: Actor, on: date) -> SheetLayout:
    """Undo the layout's adoption, so that it counts as an unreviewed default again.

    Raises DomainError if the layout is not adopted or has been edited, and ReasonRequired.
    """
    rules.require_action(actor, "undo_adoption")
    adopted = [one for one in _locked_versions(layout.code) if one.adopted_on and on < (one.valid_to or date.max)]
    if not adopted or is_edited(layout.code):
        raise DomainError("取り消せるのは、初期値のまま採用した様式だけです。文言の誤りは、編集で訂正してください。")
    for one in adopted:
        one.adopted_on = None
        one.save_as(actor, action="undo_adoption", reason=reason)
    return layout


def is_edited(code: str) -> bool:
    """Return whether the office has ever edited or created the wording of the layout with this code."""
    return bool(SheetLayout.history.filter(code=code, action__in=["edit_layout", "create_own_letter"]).exists())


@transaction.atomic
def create_own_letter(*, texts: Layout, valid_from: date, reason: str = "", actor: Actor, on: date) -> SheetLayout:
    """Create the layout of a custom letter (独自の通知書), which disclosure requests can use from `valid_from`.

    Raises ValidationError.
    """
    rules.require_action(actor, "create_own_letter")
    _locked_versions(OWN_LETTER)  # so that two concurrent calls do not pick the same number
    pattern = own_letter_pattern(on)
    if pattern.valid_from and valid_from < pattern.valid_from:
        raise ValidationError(
            {"valid_from": f"使用開始日は、{format_date(pattern.valid_from)}以後の日にしてください。"}
        )
    codes = set(SheetLayout.objects.filter(code__startswith=f"{OWN_LETTER}-").values_list("code", flat=True))
    code = next(code for number in range(1, len(codes) + 2) if (code := f"{OWN_LETTER}-{number}") not in codes)
    layout = SheetLayout(code=code, valid_from=valid_from, adopted_on=on)
    return _write(layout, texts, actor, "create_own_letter", reason)


@transaction.atomic
def end_own_letter(layout: SheetLayout, *, actor: Actor, on: date) -> SheetLayout:
    """End the use of a custom letter (独自の通知書) after the day `on`, or after its first day if that is later.

    Letters dated up to that day still find their layout. An end date that is already set is kept. Raises DomainError
    for a built-in layout.
    """
    rules.require_action(actor, "end_own_letter")
    last = _locked_versions(layout.code)[-1]
    if not is_own_letter(last.code):
        raise DomainError("使用を終了できるのは、追加した独自の通知書だけです。")
    if last.valid_to is None:
        last.valid_to = max(on, last.valid_from or on) + timedelta(days=1)
        last.save_as(actor, action="end_own_letter")
    return last


def _locked_versions(code: str) -> list[SheetLayout]:
    """Lock the existing versions of the layout with this code, then read all its versions again and return them.

    The locking query alone would miss a version that was added while it waited for the lock.
    """
    versions = SheetLayout.objects.filter(code=code)
    list(versions.select_for_update())
    return list(versions)


def _adopt(versions: Iterable[SheetLayout], actor: Actor, on: date) -> bool:
    waiting = [one for one in versions if one.adopted_on is None and on < (one.valid_to or date.max)]
    for layout in waiting:
        layout.adopted_on = on
        layout.save_as(actor, action="adopt_layout")
    return bool(waiting)


def _write(layout: SheetLayout, texts: Layout, actor: Actor, action: str, reason: str) -> SheetLayout:
    for name in PRINTED:
        setattr(layout, name, texts[name])
    layout.revised_at = timezone.now()
    layout.full_clean()
    layout.require_essentials()
    _require_unique_title(layout)
    return layout.save_as(actor, action=action, reason=reason)


def _require_unique_title(layout: SheetLayout) -> None:
    """Raise ValidationError if the layout is a custom letter and another one without an end date has its title.

    Users pick custom letters by title. The check also prevents a double submission from creating a duplicate.
    """
    others = SheetLayout.objects.filter(code__startswith=f"{OWN_LETTER}-", valid_to=None).exclude(code=layout.code)
    if is_own_letter(layout.code) and others.filter(title=layout.title).exists():
        raise ValidationError(
            {"title": "同じ標題の通知書が既にあります。標題を変更するか、その通知書を編集してください。"}
        )


def _outside_period_message(layout: SheetLayout) -> str:
    return (
        f"使用開始日は、この版の期間（{layout.period}）の中の日にしてください。"
        "他の期間の文言は、「版」の一覧からその版を開いて編集します。"
    )
