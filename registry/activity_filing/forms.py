"""Adapts the edit forms of activities and files to the questions of one page."""

from collections.abc import Collection, Mapping, Sequence

from django import forms
from django.http import QueryDict
from django.utils import timezone

from nerima_core.common import persons
from nerima_core.common.forms import ProjectForm, ProjectModelForm
from nerima_core.common.wareki import format_date
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import textarea_widget
from nerima_core.web.interview import CHIPS, Block, Question
from nerima_core.web.routes import link_to
from registry.activities import field_display
from registry.activities.custom_fields import values as custom_values
from registry.activities.kind_suggestions import suggestion_note
from registry.activities.models import ActivityVersion
from registry.activity_filing.change_choices import RECORD_CHOICES
from registry.activity_filing.facts import KEEPING, Version, answers_of, current_versions
from registry.activity_filing.questions import ACTIVITY, FILE, QUESTIONS, is_new, kind_of, needed_field_names
from registry.file_register import ordinance_categories
from registry.file_register.activity_lines import names_of
from registry.file_register.defaults import invites_proposals
from registry.file_register.models import PersonalFileVersion
from registry.file_register.reading import shown
from registry.filing.states import UNDECIDED, UNNAMED

_INCLUSION: dict[bool | None, str] = {True: "含む", False: "含まない"}
_NOBODY = ("なし", "無し", "ない", "無")


class PersonsField(forms.CharField):
    """A field for a count of persons, normalized to the spelling in which a file's count is stored."""

    def to_python(self, value: object) -> str:
        text = super().to_python(value)
        try:
            return persons.parse(text).text if text else ""
        except persons.PersonsTextError as error:
            raise forms.ValidationError(str(error)) from error


class RecipientsField(forms.CharField):
    """A field for a file's regular recipients, which cleans "none" (なし) to an empty string.

    The file entry (単票) prints an empty value as none, so the clerk has to enter なし explicitly.
    """

    def clean(self, value: object) -> str:
        text: str = super().clean(value)
        return "" if text in _NOBODY else text


def inclusion_field(label: str, *, required: bool = True) -> forms.TypedChoiceField:
    return forms.TypedChoiceField(
        label=label,
        choices=list(_INCLUSION.items()),
        coerce=lambda answer: answer == "True",
        empty_value=None,
        required=required,
        widget=forms.RadioSelect(CHIPS),
    )


def answer_text(version: Version, question: Question) -> str:
    """Return the version's answer to the question as display text."""
    if question.key == "business":
        return "、".join(names_of(version.activities).values()) if isinstance(version, PersonalFileVersion) else ""
    if custom_values.is_custom(question.key):
        return custom_values.field_named(question.key).text_in(version.custom_values)
    if question.key == "forms" and isinstance(version, ActivityVersion):
        return "\n".join(f"{form.line}\n{form.notice_line}" for form in version.forms_in_use)
    if question.key == "change_day":
        return format_date(version.starts_on) if version.starts_on else "登録の日"
    if question.key == "my_number":
        return _INCLUSION.get(version.has_my_number, "")
    values = answers_of(version, question.fields)
    if question.choices:
        return question.choices[values["keeping"]].label if values["keeping"] else ""
    texts = [
        (shown if kind_of(version) is FILE else field_display.shown)(name, value) for name, value in values.items()
    ]
    return "／".join(filter(None, texts)) or (
        "なし" if question.key in ("recipients", "exclusions", "withholding") else ""
    )


def applies(question: Question, version: Version) -> bool:
    if question.key == "business":
        return features.is_on("activities")
    if question.key == "invitation":
        is_undecided = isinstance(version, PersonalFileVersion) and version.invites_proposals is None
        return is_undecided or (is_new(version) and invites_proposals(timezone.localdate()))
    if question.key == "number" and isinstance(version, ActivityVersion):
        return not version.activity.number or version.has_other_number
    if question.key == "change_day":
        return bool(version.replaces_id) and not version.valid_from
    if question.key == "my_number":
        return version.has_my_number is not None and not version.valid_from
    # a future start is rescheduled, not changed here
    if question.key in ("start", "file_start") and version.valid_from:
        return version.valid_from <= timezone.localdate()
    return question.when != "new" or kind_of(version) is FILE or (features.is_on("files") and is_new(version))


def ask(
    form: ProjectModelForm,
    version: Version,
    asked: Sequence[Question],
    *,
    is_strict: bool = False,
    in_rows: bool = False,
    known: Collection[str] = (),
) -> list[Block]:
    """Set up the fields of `form` for the questions `asked`, and return a `Block` for each question that applies.

    The fields are labeled for a single cell, or with `in_rows` for a page of questions. With `is_strict`, the answers
    needed for submission are required at once, except those already `known` from the activity.
    """
    asked = [one for one in asked if applies(one, version)]
    asked = [question for question in asked if question.key in form.fields or not custom_values.is_custom(question.key)]
    keys = {question.key for question in asked}
    if "my_number" in keys:
        form.fields["has_my_number"] = inclusion_field("特定個人情報")
        form.initial["has_my_number"] = version.has_my_number
    if "ordinance_sensitive" in keys:
        _ask_yes_or_no(form, version, "has_ordinance_sensitive", ("含む", "含まない"), is_strict)
        if form.initial["has_ordinance_sensitive"] is None and ordinance_categories.defines_none(timezone.localdate()):
            form.initial["has_ordinance_sensitive"] = False
    if "invitation" in keys:
        _ask_yes_or_no(form, version, "invites_proposals", ("該当", "非該当"), is_strict)
    if form.initial.get("name") == UNNAMED:
        form.initial["name"] = ""
    added = [name for one in asked for name in one.fields if name in ("keeping", "persons")]
    if "keeping" in added:
        offered = QUESTIONS["keeping"].choices
        choices = [(code, offered[code].label) for code in offered if code in KEEPING or kind_of(version) is ACTIVITY]
        widget = forms.RadioSelect(CHIPS)
        form.fields["keeping"] = forms.ChoiceField(label="保有の方法", choices=choices, widget=widget, required=False)
    if "persons" in added:
        field = PersonsField if kind_of(version) is FILE else forms.CharField
        form.fields["persons"] = field(label="人数", max_length=60, required=False)
    if "recipients" in keys and in_rows and is_new(version):
        form.fields["recipients"] = RecipientsField(label="経常的提供先", widget=textarea_widget(2), required=is_strict)
        added.append("recipients")
    form.initial.update(answers_of(version, added) if version.pk else {})
    form.needed = frozenset([*needed_field_names(version), *(added if is_new(version) else [])]).difference(known)
    for name in form.needed & form.fields.keys():
        _require(form.fields[name], is_strict)
    return [_block(form, version, one, in_rows) for one in asked]


def _require(field: forms.Field, is_strict: bool) -> None:
    """Prepare a field that the submission needs. A selected 未記入 would make it look answered, so that choice goes."""
    field.required |= is_strict
    if isinstance(field, forms.ChoiceField) and isinstance(field.widget, forms.RadioSelect):
        field.choices = [(code, label) for code, label in field.widget.choices if code != ""]


def _ask_yes_or_no(form: ProjectModelForm, version: Version, name: str, words: Sequence[str], is_strict: bool) -> None:
    """Replace the boolean field `name` with yes/no radio buttons labeled `words`.

    A new draft that was never saved starts unanswered unless its value is True, although the column defaults to False.
    """
    unanswered = None if name == "invites_proposals" else False
    form.fields[name] = forms.TypedChoiceField(
        label=form.fields[name].label,
        choices=list(zip([True, False], words, strict=True)),
        coerce=lambda answer: answer == "True",
        empty_value=unanswered,  # type: ignore[arg-type]  # Django takes any value here
        required=is_strict or not form.is_bound,
        widget=forms.RadioSelect(CHIPS),
    )
    is_unanswered = is_new(version) and not (version.lock or getattr(version, name))
    form.initial[name] = None if is_unanswered else getattr(version, name)


def _block(form: forms.BaseForm, version: Version, question: Question, in_rows: bool) -> Block:
    fields = [form[name] for name in question.fields if name in form.fields]
    more = [form[name] for name in question.more if name in form.fields]
    if custom_values.is_custom(question.key):  # its label and hint were written by a user, so they are left unchanged
        return Block(question, "", fields, [])
    heading = "" if in_rows else question.word(*fields)
    if in_rows:
        question.apply_labels(*fields)
    if question.key == "item_kinds" and isinstance(version, ActivityVersion):
        fields[0].help_text += suggestion_note(version.items, version.item_kinds)
        fields[0].field.widget.attrs |= CHIPS
    return Block(question, heading, fields or more, more if fields else [])


def narrow(form: ProjectModelForm, blocks: Sequence[Block], *kept: str) -> None:
    """Remove the form's fields that are in neither `blocks` nor `kept`, so that their stored values stay unchanged.

    If the instance `has_other_number`, its number field is disabled instead of removed.
    """
    names = {*kept, *(field.name for one in blocks for field in one.all_fields)}
    if getattr(form.instance, "has_other_number", False) and "number_as_printed" not in names:
        names.add("number_as_printed")  # the model's ValidationError names this field
        form.fields["number_as_printed"].disabled = True
    form.fields = {name: field for name, field in form.fields.items() if name in names}


def clear_field_errors(form: forms.BaseForm) -> list[forms.BoundField]:
    """Clear the form's field errors so that a half-done draft can be saved, and return the fields with invalid input.

    A blank text field is saved as blank. Errors on `lock` and `department` are kept.
    """
    faulty = []
    for name in form.errors.keys() & form.fields.keys() - {"lock", "department"}:
        del form.errors[name]
        if str(form[name].data or "").strip():
            faulty.append(name)
        elif isinstance(form.fields[name], forms.CharField):
            form.cleaned_data[name] = ""
    return [field for field in form if field.name in faulty]


def unstorable_fields(form: forms.BaseForm) -> list[forms.BoundField]:
    """Return the fields whose input would be lost on saving and reopening the draft.

    Their columns cannot distinguish "none" (なし) or "no" from no answer.
    """
    choices = [form[name] for name in ("has_ordinance_sensitive", "invites_proposals") if name in form.fields]
    nobody = [form["recipients"]] if "recipients" in form.fields and form["recipients"].data in _NOBODY else []
    return [*(field for field in choices if field.data != "True"), *nobody]


def restore(form: forms.BaseForm, unread: Mapping[str, object]) -> None:
    """Set the form's initial values to `unread`, the input that could not be stored when the user saved a half-done
    page.

    A "none" (なし), "no" or blank in that input does not replace a value that the draft has gained since.
    """
    for name in form.fields:
        key = form.add_prefix(name)
        if key in unread and not (unread[key] in (None, "", "False", *_NOBODY) and form.initial.get(name)):
            form.initial[name] = unread[key]


def activity_field(user: User) -> forms.ModelChoiceField:
    """Return a field for choosing an activity for which `user` may file a personal file, even an unregistered one."""
    own = rules.permitted(ActivityVersion.objects.all(), user, "view_activityversion")
    own = own.filter(department__in=rules.permitted(Department.objects.all(), user, "create_personal_file"))
    own = own.only("name", "activity", "valid_to").order_by("name")
    rows = own.filter(pk__in=[one.pk for one in current_versions(own, "activity_id")])
    return forms.ModelChoiceField(rows, label="業務", required=False, empty_label="選択してください")


class ChooseChangeForm(ProjectForm):
    """The form for choosing which activity, file or record (記録票) to change (変更する).

    Each choice's value is the URL of the page that starts the change.
    """

    subject = forms.ChoiceField(label="変更する業務・個人情報ファイル")

    def __init__(self, data: QueryDict | None, user: User) -> None:
        super().__init__(data)
        groups = []
        for kind, identity in ((ACTIVITY, "activity"), (FILE, "file")):
            if rules.may(user, action := f"revise_{kind.code}"):
                rows = rules.permitted(kind.model.objects.only("name", identity, "valid_to"), user, action)
                rows = rows.exclude(**{f"{identity}__versions__status__in": UNDECIDED})
                found = sorted(current_versions(rows, f"{identity}_id"), key=str)
                groups.append((kind.short, [(link_to(action)(one), one.name) for one in found]))
        if records := [group for choices_for in RECORD_CHOICES for group in choices_for(user)]:
            self.fields["subject"].label = "変更する業務・個人情報ファイル・記録票"
        self.fields["subject"].choices = [("", "選択してください"), *groups, *records]  # type: ignore[attr-defined]
