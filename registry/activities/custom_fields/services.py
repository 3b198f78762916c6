"""Checks and writes the definitions of custom fields."""

from collections.abc import Callable, Iterable, Sequence

from django.core.exceptions import ValidationError
from django.db.models import Max, QuerySet

from nerima_core.common.text import name_key
from nerima_core.exchange import registers
from nerima_core.exchange.importing.column_mapping import heading_key
from nerima_core.history.versions import VersionModel
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.activities.custom_fields.values import is_custom
from registry.activities.models import CustomField
from registry.activities.models.custom_fields import LONGEST_LABEL, Option
from registry.filing.timeline import TIMELINES

ACTION = "edit_reference"
MOST_FIELDS = 150  # per register: with the standard columns, an export must stay within an import's MAX_COLUMNS
MOST_OPTIONS = 100
# By register, a function that returns the versions published to residents today. The app `public` fills it in.
PUBLISHED_VERSIONS: dict[str, Callable[[], QuerySet]] = {}

# By register, the code of its table for import and export.
_TABLES = {
    "activity": "registry",
    "file": "files",
    "outsourcing": "outsourcings",
    "out-of-purpose": "out_of_purpose_uses",
    "provision": "provisions",
    "linkage": "linkages",
}
_OPEN_DATA_HEADINGS = ["識別子", "アドレス", "公表日", "修正日"]


def create_custom_field(
    *,
    register: str,
    label: str,
    kind: str,
    actor: Actor,
    choices: Iterable[str] = (),
    reason: str = "",
    **flags: object,
) -> CustomField:
    """Create a custom field, positioned after the existing ones. Raises NotPermitted and ValidationError."""
    rules.require_action(actor, ACTION)
    position = CustomField.objects.aggregate(last=Max("position", default=0))["last"] + 1
    field = CustomField(register=register, label=label, kind=kind, position=position, options=with_options([], choices))
    check_field_limit(register)
    check_label(label, register)
    check_options(field.options, kind)
    return field.store_as(actor, action=ACTION, reason=reason, **flags)


def with_options(options: Sequence[Option], labels: Iterable[str]) -> list[Option]:
    """Return `options` plus a new choice for each label.

    Choices are never removed, so numbering them by position always gives an unused code.
    """
    found = list(options)
    for label in labels:
        found.append(Option(code=f"c{len(found) + 1}", label=label, is_retired=False))
    return found


def check_field_limit(register: str) -> None:
    """Raise ValidationError if the register already has the maximum number of custom fields.

    Retired fields count, because they are exported too.
    """
    if CustomField.objects.filter(register=register).count() >= MOST_FIELDS:
        raise ValidationError(
            f"独自項目は、使用を終了したものを含めて、台帳ごとに{MOST_FIELDS}個までです。"
            "出力した表を取り込めなくなるためです。既存の項目にまとめてください。"
        )


def check_label(label: str, register: str, own_key: int | None = None) -> None:
    """Raise ValidationError if a custom field's label is empty, too long or already used in the register.

    Labels must be unique, because an import column and a line of the history are identified by label alone.
    """
    if not heading_key(label) or len(label) > LONGEST_LABEL:
        raise ValidationError(f"項目名は、記号以外の文字を含む{LONGEST_LABEL}文字以内の名称にしてください。")
    columns = registers.get(_TABLES[register]).resource().columns
    taken = [column.label for column in columns if not is_custom(column.attribute)]
    taken += [str(column.verbose_name) for column in _model_of(register)._meta.fields]
    taken += CustomField.objects.filter(register=register).exclude(pk=own_key or 0).values_list("label", flat=True)
    for other in [*taken, *_OPEN_DATA_HEADINGS]:
        if heading_key(other) == heading_key(label):
            raise ValidationError(f"この台帳には、既に「{other}」の項目があります。別の項目名にしてください。")


def check_options(options: Sequence[Option], kind: str) -> None:
    if kind == CustomField.Kind.TEXT:
        if options:
            raise ValidationError(
                "文字を入力する項目に、選択肢は設定できません。入力方法を変えるか、空欄にしてください。"
            )
        return
    if all(option["is_retired"] for option in options):
        raise ValidationError("使用する選択肢を、1つ以上入力してください。")
    if len(options) > MOST_OPTIONS or any(len(option["label"]) > LONGEST_LABEL for option in options):
        raise ValidationError(
            f"選択肢は{MOST_OPTIONS}個まで、それぞれ{LONGEST_LABEL}文字までです。超える場合は「文字を入力」にしてください。"
        )
    seen = set()
    for option in options:
        if name_key(option["label"]) in seen:
            raise ValidationError(f"選択肢「{option['label']}」が重複しています。別の名称にしてください。")
        seen.add(name_key(option["label"]))


def _model_of(register: str) -> type[VersionModel]:
    return next(timeline.model for timeline in TIMELINES.values() if register == timeline.model.REGISTER)


def was_used(field: CustomField) -> bool:
    """Return whether any version has ever had a value for the custom field.

    The history counts too, because a value that remains only there must stay readable.
    """
    return bool(_model_of(field.register).history.filter(custom_values__has_key=field.name).exists())


def count_publishable(field: CustomField) -> int:
    """Return how many of the custom field's values residents could read if the field were public."""
    return PUBLISHED_VERSIONS[field.register]().filter(custom_values__has_key=field.name).count()
