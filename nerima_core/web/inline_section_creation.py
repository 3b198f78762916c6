"""Lets a user add a section (課) by entering its name beside a form's drop-down, which helps a small municipality.

The section is saved with the form's step. A form lists such fields in `section_fields`, by default `department`.
django/forms/field.html renders the input.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpResponseBase

from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import Department, Role, User
from nerima_core.organization.services import section_named

PREFIX = "new_"
NOTE = localize_lazy("区長の下の課として追加します。他の実施機関の課は、先に「組織」で登録します。")


class NameForm(ProjectForm):
    name = forms.CharField(label="一覧にない課の名称", max_length=80)


def may_add(user: User) -> bool:
    """Return whether the user may add a section from a form: privacy office staff who may also edit the
    organization.
    """
    return rules.may(user, "edit_organization") and Role.OFFICE in user.roles_today


def _is_redirect(response: HttpResponseBase) -> bool:
    return response.has_header("Location") or response.has_header("HX-Redirect")


class NewSections:
    """A per-request helper that creates the sections (課) whose names were entered in a form.

    Call the view's handler through `run`, and build the form through `form`.
    """

    def __init__(self, request: SignedInRequest) -> None:
        self.request = request
        self.added: dict[str, Department] = {}  # keyed by their values in the drop-down

    def run[Result](self, handler: Callable[[], Result], is_taken: Callable[[Any], bool] = _is_redirect) -> Result:
        """Call `handler`, and roll back any section that it added unless `is_taken(result)` says that the step
        succeeded.
        """
        if not any(name.startswith(PREFIX) and text for name, text in self.request.POST.items()):
            return handler()
        with transaction.atomic():
            response = handler()
            if self.added and not is_taken(response):
                transaction.set_rollback(True)
                return response
        for section in self.added.values():
            messages.success(self.request, f"「{section.name}」を組織に追加しました。")
        return response

    def form[Form: forms.BaseForm](self, make: Callable[[], Form]) -> Form:
        """Build the form with `make`, creating and selecting any new section (課) whose name the user entered.

        `make` is called again afterwards, because a form reads its choices when it is built.
        """
        form = make()
        if not (fields := _section_fields(form)) or not may_add(self.request.user):
            return form
        typed = {name: self.request.POST.get(PREFIX + form.add_prefix(name), "").strip() for name in fields}
        chosen, faults = {}, {}
        for name in (name for name, text in typed.items() if text and form.is_bound):
            try:
                chosen[form.add_prefix(name)] = self._section(typed[name], form[name])
            except (DomainError, ValidationError) as refusal:
                faults[name] = " ".join(getattr(refusal, "messages", [str(refusal)]))
        if chosen:
            form = make()
            form.data = data = form.data.copy()  # type: ignore[attr-defined]
            for name, value in chosen.items():
                data[name] = value
        for name, field in _section_fields(form).items():
            field.addition = {"name": PREFIX + form.add_prefix(name), "value": typed.get(name, ""), "note": NOTE}
            if self.added:  # the form is rendered only on failure, which rolls the new sections back
                field.widget.choices = [one for one in _flat_choices(field) if str(one[0]) not in self.added]
            if name in faults:
                _force_field_error(field, faults[name])
        return form

    def _section(self, name: str, field: forms.BoundField) -> str:
        unchosen = [None, "", field.initial, *(value for value, _ in _flat_choices(field.field)[:1])]
        if str(field.data) not in {str(getattr(one, "pk", one)) for one in unchosen}:
            raise ValidationError("課の選択と「一覧にない課の名称」の入力は、どちらか一方にしてください。")
        if not (named := NameForm({"name": name})).is_valid():
            raise ValidationError(named.errors.as_data()["name"])
        before = set(Department.objects.values_list("pk", flat=True))
        section = section_named(name, actor=self.request.user)
        if section.pk not in before:
            self.added[str(section.pk)] = section
            self.request.user.forget_departments()
        return str(section.pk)


def adds_sections[Response: HttpResponseBase](view: Callable[..., Response]) -> Callable[..., Response]:
    """Decorate a function view so that its forms can add sections (課). The view gets a `NewSections` as `sections`."""

    @wraps(view)
    def run[Result](request: SignedInRequest, *args: object, **kwargs: object) -> Response:
        sections = NewSections(request)
        return sections.run(lambda: view(request, *args, sections=sections, **kwargs))

    return run


def _section_fields(form: forms.BaseForm) -> dict[str, Any]:
    found = {name: form.fields.get(name) for name in getattr(form, "section_fields", ["department"])}
    return {name: one for name, one in found.items() if one and type(one.widget) is forms.Select and not one.disabled}


def _flat_choices(field: forms.Field) -> list[tuple[Any, Any]]:
    """Return the field's choices as a flat list, without option groups."""
    choices = field.widget.choices  # type: ignore[attr-defined]
    return [one for value, label in choices for one in (label if isinstance(label, list) else [(value, label)])]


def _force_field_error(field: forms.Field, message: str) -> None:
    """Make the field fail validation with `message`, whether or not it has a value.

    `add_error` is not used, because it would validate the form before its view has finished setting it up.
    """

    def validator(value: object) -> None:
        raise ValidationError(message)

    field.required, field.error_messages["required"] = True, message
    field.validators.append(validator)
