"""様式の登録: which sheets this application prints."""

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any

from nerima_core.exchange import batches
from nerima_core.exchange.batches import Batch
from nerima_core.printing import status_mark
from nerima_core.printing.sheets import Sheet, register
from registry.records.models import RecordVersion
from registry.records.register.responsible_departments import transfer_mark
from registry.records.sheets import linkage, out_of_purpose, outsourcing, provision
from registry.records.sheets.kinds import KINDS, kind_of
from registry.records.sheets.values import linkage_values, out_of_purpose_values, outsourcing_values, provision_values
from registry.records.states import WAITING


def _standing(record: RecordVersion, day: date) -> str:
    """An end has no period of its own: it is marked until it takes effect.

    A sheet that waits for the council is the council's paper, and prints as the form is, even after the last day
    that it names itself, unless a result was undone.
    """
    if record.is_called_off:
        return status_mark.mark(record, day, f"{record.event}の取りやめ")
    if not record.has_effect and record.status in WAITING:
        is_undone = record.history.filter(action="undo_decision").exists()
        return status_mark.mark(record, day, "結果の取消し") if is_undone else ""
    if not record.has_effect:
        return status_mark.mark(record, day, record.get_status_display())
    is_over = record.valid_to is not None and record.valid_to <= day
    if record.status in WAITING and is_over and record.valid_to == kind_of(record).period(record)[1]:
        return ""
    cause = "効力発生前に変更" if record.is_superseded else "同意の撤回"
    return "" if record.is_end else status_mark.mark(record, day, cause) or transfer_mark(record, day)


# The module of each kind's sheet, and what turns a version into its texts.
_SHEETS: dict[str, tuple[Any, Callable[[Any], Mapping[str, Any]]]] = {
    "linkage": (linkage, linkage_values),
    "out-of-purpose": (out_of_purpose, out_of_purpose_values),
    "outsourcing": (outsourcing, outsourcing_values),
    "provision": (provision, provision_values),
}

BATCHES = {
    code: Batch(
        code=f"{code}-records",
        sheet=kind.sheet_code,
        title=kind.label,
        headings=("業務登録番号", "業務の名称"),
        action="print_record",
        number=lambda record: record.activity_number,
        name=str,
        place=lambda record: record.department_name,
        related=kind.related,
    )
    for code, kind in KINDS.items()
}


def register_sheets() -> None:
    """Called once, while the application starts."""
    for kind in KINDS.values():
        batches.register(BATCHES[kind.code])
        module, values = _SHEETS[kind.code]
        register(
            Sheet(
                code=kind.sheet_code,
                title=kind.label,
                template=module.TEMPLATE,
                queryset=kind.model.objects.select_related("proposal").order_by("pk").all,
                values=values,
                context=module.context,
                # 提出日 chooses the layout, so that an old sheet reprints unchanged.
                form_date=lambda record: record.proposal.form_date,
                label=lambda record: f"{record.department_name} {record}".strip(),
                standing=_standing,
            )
        )
