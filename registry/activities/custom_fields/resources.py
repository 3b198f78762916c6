"""The custom fields as columns of a register's export and import."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.common.values import listed
from nerima_core.exchange.cells import Choice, CustomChoices, Text, UnknownValueError, plain
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.importing.cell_cleanup import distinct_choices
from nerima_core.exchange.lives import Entry, Life
from nerima_core.exchange.resources import RegisterResource
from nerima_core.exchange.versioned import VersionedResource
from nerima_core.history.write_context import Actor
from registry.activities.custom_fields import services, values
from registry.activities.models import CustomField, FiledVersion
from registry.activities.models.custom_fields import defined_fields


class CustomColumn(Column):
    """An import and export column for a custom field.

    It also accepts the earlier labels of the field and its choices, so that an older export can still be imported.
    """

    def __init__(self, field: CustomField, former_states: Sequence[CustomField]) -> None:
        offered = [option["label"] for option in field.options if not option["is_retired"]]
        notes = ["独自項目", "、".join(offered), field.hint]
        former_labels = [state.label for state in former_states]
        widget = _widget(field, former_states)
        super().__init__(field.name, field.label, widget, note="。".join(filter(None, notes)), also=former_labels)
        self._field = field

    def save(self, instance: Draft, row: Mapping[str, object], is_m2m: bool = False, **kwargs: object) -> None:
        try:
            super().save(instance, row, is_m2m, **kwargs)
        except UnknownValueError as error:
            advice = "新しい選択肢は、マスタ管理の「独自項目」で追加してから、再確認してください。"
            if isinstance(self.widget, CustomChoices):
                advice += "複数に当たる場合は、「値の対応」で指定してください。"
            raise ValueError(f"{error}。{advice}") from error
        self._reject_retired_choices(instance)

    def _reject_retired_choices(self, draft: Draft) -> None:
        """Raise ValueError if the imported row newly selects a retired choice.

        An entry may keep a retired choice that it has today, or in a future version.
        """
        added = set(self._field.codes_in(draft.values)) - set(self._field.codes_in(draft.state))
        versions = getattr(draft.standing, "versions", [])  # a record's row is matched to one version
        for version in versions:
            if version.valid_to and version.valid_to > timezone.localdate():
                added -= set(self._field.codes_in(version.custom_values))
        for option in self._field.options:
            if option["is_retired"] and option["code"] in added:
                raise ValueError(
                    f"「{option['label']}」は、使用を終了した選択肢です。"
                    "別の選択肢にするか、マスタ管理の「独自項目」で使用を再開してから、再確認してください。"
                )

    def _keeps_standing(self, draft: Draft) -> bool:
        """Return whether an import must keep a custom field's stored value and ignore the cell.

        Besides the base class's cases, it is kept if the cell equals the exported value, because a choice may be named
        「－」, which is read as empty.
        """
        stored = self.export(draft.state)
        if stored and draft.record and plain(stored) == plain(draft.record.typed.get(self.label)):
            return True
        return super()._keeps_standing(draft)


def _widget(field: CustomField, former_states: Sequence[CustomField]) -> Text:
    if field.kind == CustomField.Kind.TEXT:
        return Text()
    labels = field.option_labels
    present_keys = {name_key(label) for label in labels.values()}
    former_codes = {}
    for state in former_states:
        for code, label in state.option_labels.items():
            if code in labels and name_key(label) not in present_keys:
                former_codes[label] = code
    if field.kind == CustomField.Kind.SINGLE:
        return Choice(labels, former_codes)
    widget = CustomChoices(labels, former_codes)
    # the labels do not split back, as when one has an unclosed bracket
    if listed(widget.joint.join(labels.values())) != list(labels.values()):
        widget.joint = "\n"
    return widget


class CustomColumnsResource(RegisterResource):
    """An import and export resource that adds a column for each custom field after the register's own columns."""

    model: ClassVar[Any]
    custom_kinds = dict(CustomField.Kind.choices)

    def __init__(self, **kwargs: object) -> None:
        super().__init__(**kwargs)
        self.custom_fields = defined_fields(self.model.REGISTER)
        if self.custom_fields:
            states = [entry.instance for entry in CustomField.history.order_by("history_id")]
            for field in self.custom_fields:
                self.fields[field.name] = CustomColumn(field, [state for state in states if state.pk == field.pk])

    def add_custom_column(self, heading: str, kind: str, cells: Iterable[str], *, actor: Actor, reason: str) -> str:
        choices = []
        if kind != CustomField.Kind.TEXT:
            choices = distinct_choices(cells, is_multiple=kind == CustomField.Kind.MULTIPLE)
        label = " ".join(heading.replace("\n", "").split())
        services.create_custom_field(
            register=self.model.REGISTER, label=label, kind=kind, choices=choices, actor=actor, reason=reason
        )
        return label


class CustomFieldsResource(CustomColumnsResource, VersionedResource):
    """The resource of a register of filed versions with custom fields."""

    def state_of(self, entry: Entry, version: FiledVersion) -> dict[str, object]:
        custom = {field.name: field.value_in(version.custom_values) for field in self.custom_fields}
        return super().state_of(entry, version) | custom

    def life_of(self, draft: Draft) -> Life:
        # A custom field for which the file has no column keeps its value.
        life = super().life_of(draft)
        changed = [field for field in self.custom_fields if field.name in life.extras]
        if changed:
            stored = life.entry.standing.custom_values if life.entry else {}
            life.values["custom_values"] = values.merged(stored, changed, life.extras)
            if not any(field.is_public for field in changed):
                life.internal = {"custom_values"}
        return life
