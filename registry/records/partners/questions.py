"""The form question that asks whether an edited partner name means a different partner."""

from typing import cast

from django import forms
from django.urls import reverse
from django.utils.html import format_html

from nerima_core.common.forms import ProjectModelForm
from nerima_core.web.interview import CHIPS
from registry.records.models import OutsourcingVersion
from registry.records.partners.names import is_same_name
from registry.records.partners.periods import Sheet
from registry.records.partners.replacements import PartnerChange, changes_partner, has_partner_values, is_known_name
from registry.records.sheets.kinds import kind_of

FIELD = "partner_change"
_STILL_ANOTHER = "still_another"  # a draft's earlier answer that another partner takes over
_NOT_INHERITED = "別の相手方には、入力済みの住所などを引き継ぎません。"
_ADDED = "added"  # never saved: an added partner has its own first day, so it needs its own record


class PartnerChangeField(forms.ChoiceField):
    """Radio buttons that ask whether an edited partner name means the same partner or another.

    An answer is required only when the name has changed, so the page presents a missing one as a question, not an
    error.
    """

    widget = forms.RadioSelect(CHIPS)
    is_needed = False
    has_former_name = False

    def validate(self, value: str) -> None:
        is_unanswered = not value or (value == _STILL_ANOTHER and not self.valid_value(value))
        if self.is_needed and is_unanswered:
            raise forms.ValidationError("名称が変わっています。該当するものを選択してください。", code="question")
        if value == _ADDED:
            message = "記録票は、相手方ごとに作成します。「追加する相手方の記録票を作成」に進んでください。"
            raise forms.ValidationError(message)
        if self.has_former_name and value == PartnerChange.ANOTHER:
            raise forms.ValidationError("名称が変更前と同じです。新しい相手方の名称を入力してください。")
        super().validate(value)


def add_partner_question(form: ProjectModelForm, sheet: Sheet) -> bool:
    """Add to a record's form the question whether an edited partner name means the same company or another.

    Return whether it was added, which it is only where the answer matters. If `sheet` is an accepted version, the form
    is one that starts a change (変更) from it.
    """
    if not (sheet.valid_from or sheet.is_change):
        if has_partner_values(sheet):
            _add_same_partner_question(form, sheet, PartnerChange.RESPELT, _NOT_INHERITED)
        return FIELD in form.fields
    former = sheet if sheet.valid_from else cast(Sheet, sheet.replaces)
    if former.partner_is_open:
        return False
    if _may_name_third_partner(form, sheet, former):
        kept = f"どちらの場合も、「{former.partner_name}」とは別の相手方のままです。"
        _add_same_partner_question(form, sheet, PartnerChange.RESPELT, kept + _NOT_INHERITED)
        return True
    field = PartnerChangeField(
        label="変更の内容",
        choices=_choices(sheet, former),
        initial=_earlier_answer(sheet, former),
        required=False,
        help_text=_help_text(form, sheet, former),
    )
    field.has_former_name = is_same_name(_submitted_name(form), former.partner_name)
    field.is_needed = not field.has_former_name and _has_new_name(form, sheet)
    form.fields[FIELD] = field
    form.optional_notes = form.optional_notes | {FIELD: "名称を変更する場合は必須"}
    return True


def _earlier_answer(sheet: Sheet, former: Sheet) -> str:
    """Return the "same or another partner" answer that a draft change already implies by its saved partner name.

    Return "" if the draft (`sheet`) still has the name of the accepted version (`former`).
    """
    if is_same_name(sheet.partner_name, former.partner_name):
        return ""
    return _STILL_ANOTHER if changes_partner(sheet) else PartnerChange.SAME


def _choices(sheet: Sheet, former: Sheet) -> list[tuple[str, str]]:
    """Return the choices for why a record's partner name was edited: replaced, renamed, or joined by another.

    Each label names the old partner.
    """
    old = f"「{former.partner_name}」"
    another: tuple[str, str] = (PartnerChange.ANOTHER, f"{old}から別の相手方に替わる（住所などは引き継がない）")
    if _earlier_answer(sheet, former) == _STILL_ANOTHER:
        another = (_STILL_ANOTHER, f"{old}から別の相手方に替わる（新しい相手方の名称の修正を含む）")
    return [
        another,
        (PartnerChange.SAME, f"相手方は替わらず、{old}の名称や住所が変わる"),
        (_ADDED, f"{old}に加えて、別の相手方を追加する"),
    ]


def _may_name_third_partner(form: forms.BaseForm, sheet: Sheet, former: Sheet) -> bool:
    """Return whether the user changed the partner's name again in a draft that already replaces the accepted partner.

    The draft's stored partner details, such as the address, may then belong to a different company. Return False if the
    user answered "same partner" or "added partner", or kept the earlier answer in a draft with no such details.
    """
    answer = form.data.get(FIELD)
    if _earlier_answer(sheet, former) != _STILL_ANOTHER or answer in (PartnerChange.SAME, _ADDED):
        return False
    if is_same_name(_submitted_name(form), former.partner_name) or not _has_new_name(form, sheet):
        return False
    return answer != _STILL_ANOTHER or has_partner_values(sheet)


def _help_text(form: forms.BaseForm, sheet: Sheet, former: Sheet) -> str:
    if form.data.get(FIELD) != _ADDED:
        return f"現在：{former.partner_name}　{former.partner_address}".strip()
    url = reverse("find_procedures", query={"kind": kind_of(sheet).code, "added_to": former.pk})
    advice = "" if sheet == former else "この変更が不要になる場合は、案件を取り下げてください。"
    return format_html('<a class="btn btn-n" href="{}">追加する相手方の記録票を作成</a> {}', url, advice)


def add_correction_partner_question(form: forms.BaseForm, sheet: Sheet) -> None:
    advice = "途中から別の相手方に替わった場合は、正誤ではなく、変更の案件を作成してください。"
    advice += "同じ相手方で、他に記録票がない場合は、相手方の台帳の名称も訂正します。"
    _add_same_partner_question(form, sheet, PartnerChange.SAME, advice)


def _add_same_partner_question(form: forms.BaseForm, sheet: Sheet, same: PartnerChange, help_text: str) -> None:
    """Add a required "is this the same partner?" field after the name, if the form was submitted with a new name.

    A known name of the same partner is not new, nor is a change to or from undecided (未定).
    """
    if not _has_new_name(form, sheet):
        return
    field = PartnerChangeField(
        label=f"「{_submitted_name(form)}」は、「{sheet.partner_name}」と同じ相手方ですか",
        choices=[(PartnerChange.ANOTHER.value, "別の相手方"), (same.value, "同じ相手方（誤記の訂正など）")],
        help_text=help_text,
    )
    field.is_needed = True
    names = list(form.fields)
    form.fields[FIELD] = field
    form.order_fields([*names[: names.index("partner_name") + 1], FIELD])


def _submitted_name(form: forms.BaseForm) -> str:
    return str(form.data.get("partner_name", "")).strip()


def _has_new_name(form: forms.BaseForm, sheet: Sheet) -> bool:
    name = _submitted_name(form)
    if not (name and sheet.partner_name) or sheet.partner_is_open:
        return False
    return not (OutsourcingVersion(partner_name=name).partner_is_open or is_known_name(sheet, name))


def partner_answer(form: forms.BaseForm) -> str:
    answer = str(form.cleaned_data.get(FIELD, ""))
    return PartnerChange.RESPELT if answer == _STILL_ANOTHER else answer
