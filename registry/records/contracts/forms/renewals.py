"""The table form in which a department chooses to renew, change or end each contract (年度更新)."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any, NamedTuple

from django import forms
from django.forms.boundfield import BoundField

from nerima_core.common.forms import ProjectForm
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import format_date
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.web.forms import textarea_field
from registry.records.contracts.forms.yearly_sheets import DayNear, SheetRows
from registry.records.contracts.services.renewals import INPUT_FIELDS, RenewalInput, field_key
from registry.records.contracts.yearly_contracts import (
    Contract,
    coming_changes,
    digest,
    entered_changes,
    possible_successors,
    with_drafts,
)
from registry.records.importing.services.completion import missing_fields
from registry.records.linked_contracts.renewals import linkages_of
from registry.records.models import LinkageVersion, OutsourcingVersion, RecordVersion, RenewalBatch, RenewalLine
from registry.records.models.renewals import RenewalChoice
from registry.records.register.yearly_sheets import next_period

_LINKAGE = "linkage"


class RenewalRow(NamedTuple):
    """One contract's row in the yearly renewal table.

    `missing` names the required fields that its record lacks, having come from the former register, and that the
    renewed record would lack too. `with_linkage` is the checkbox for including the same service's computer link
    (電算結合) record, or None if there is none.
    """

    contract: Contract
    missing: list[str]
    changes: list[ChangedFact]
    fields: list[BoundField]
    with_linkage: BoundField | None
    separate_linkages: list[LinkageVersion]
    successor: OutsourcingVersion | None


class RenewalForm(ProjectForm):
    """The yearly renewal table, with one row of fields per contract.

    Field names end in the record's pk: `choice_12`.
    """

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)
    facts = forms.CharField(label="表示した変更", widget=forms.HiddenInput)
    renews_rest = forms.BooleanField(label="未選択の契約は、すべて「そのまま更新」とする", required=False)

    def __init__(
        self,
        *args: Any,
        contracts: Sequence[Contract],
        batch: RenewalBatch | None,
        today: date,
        yearly_sheets: Sequence[RecordVersion] = (),
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.contracts = contracts
        self.fields["lock"].initial = batch.lock if batch else 0
        lines = with_drafts(batch.lines.select_related("record")) if batch else []
        saved = {line.record_id: line for line in lines}
        found = linkages_of({contract.record: contract.last_day for contract in contracts})
        self.linkages = found.offered
        self.separate = found.separate
        self.successors = possible_successors(contracts)
        self.starts: dict[OutsourcingVersion, date] = {}
        for number, contract in enumerate(contracts, start=1):
            self._add_row(number, contract, saved.get(contract.record.pk))
        self.sheet_rows = SheetRows(self, yearly_sheets, batch, len(contracts) + 1)
        self.changes = coming_changes(self.starts, today)
        self.changes |= {line.record_id: entered_changes(line) for line in lines if line.draft}
        sheets = [*(one.record for one in contracts), *(line.draft for line in lines if line.draft)]
        self.fields["facts"].initial = digest([self.changes, [sheet.lock for sheet in sheets], sorted(self.linkages)])
        periods = [*(contract.next_period for contract in contracts), *map(next_period, yearly_sheets)]
        if any(first < today for first, _ in periods):
            self.fields["late_reason"] = textarea_field(
                "事後届出の理由",
                rows=2,
                required=False,
                initial=batch.late_reason if batch else "",
                help_text="新しい期間が既に始まっているものは、事後届出になります。その事情を入力します。",
            )
        if self.is_bound:
            self._compare_rows()

    def _add_row(self, number: int, contract: Contract, line: RenewalLine | None) -> None:
        if line is None or line.last_day != contract.last_day:
            first, last = contract.next_period
            line = RenewalLine(starts_on=first, ends_on=last)
        self.starts[contract.record] = line.starts_on or contract.next_period[0]
        row: dict[str, forms.Field] = {
            "choice": forms.ChoiceField(choices=RenewalChoice.choices),
            "contract_number": forms.CharField(max_length=100),
            "starts_on": DayNear(contract.next_period[0]),
            "ends_on": DayNear(contract.next_period[1]),
            "note": forms.CharField(max_length=200),
        }
        for name, field in row.items():
            value = getattr(line, name)
            field.label = f"{number}行目の{line._meta.get_field(name).verbose_name}"  # type: ignore[union-attr]
            field.initial = format_date(value, "short") if isinstance(value, date) else value
            field.required = False
            self.fields[field_key(name, contract.record.pk)] = field
        if linkage := self.linkages.get(contract.record.pk):
            belongs = linkage.linkage.contract_id is not None or linkage.last_day == contract.last_day
            is_ticked = line.linkage_id is not None or (belongs and not line.choice)
            self.fields[field_key(_LINKAGE, contract.record.pk)] = forms.BooleanField(
                label="電算結合記録票も同じ扱い", required=False, initial=is_ticked
            )

    def _compare_rows(self) -> None:
        """Detect whether the contracts listed for renewal, or their contents, changed since the page was opened.

        A contract that has appeared since then gets its default values in the submitted data.
        """
        sent = {key for key in self.data if key.startswith("choice_")}
        shown = {field_key("choice", one.record.pk): one.record.pk for one in self.contracts}
        self.has_other_rows = sent != set(shown)
        data: Any = self.data.copy()  # type: ignore[attr-defined]
        for key in _keys(pk for choice, pk in shown.items() if choice not in sent):
            data[key] = self.fields[key].initial or ""
        for pk in self.linkages:
            if field_key("choice", pk) not in sent:
                data[field_key(_LINKAGE, pk)] = "on" if self.fields[field_key(_LINKAGE, pk)].initial else ""
        present = self.fields["facts"].initial
        self.has_other_facts = data.get("facts") != present
        data["facts"] = present
        self.data = data

    def clean(self) -> dict[str, Any]:
        """Reject the form if the contracts listed for renewal, or their contents, changed since the page was opened."""
        if self.has_other_rows:
            raise forms.ValidationError(
                "この画面を開いた後に、対象の契約が変わりました。表を確認して、もう一度操作してください。"
            )
        if self.has_other_facts:
            raise forms.ValidationError(
                "この画面を開いた後に、新しい記録票の内容が変わりました。表を確認して、もう一度操作してください。"
            )
        if self.cleaned_data.get("renews_rest"):
            self._require_own_choices()
        return self.cleaned_data

    def _require_own_choices(self) -> None:
        """Add an error to each contract that is left to renew by default although a new one may be replacing it.

        Renewing such a contract would put two companies in force for one job.
        """
        for pk, successor in self.successors.items():
            key = field_key("choice", pk)
            if self.cleaned_data.get(key) == RenewalChoice.NONE and pk != self.opened:
                self.add_error(
                    key,
                    f"同じ業務に、新しい契約「{successor.shown_title}」があります。"
                    "その契約に引き継ぐ場合は「終了」を、並行して続ける場合は「そのまま更新」を選択してください。",
                )

    def rows(self) -> Iterator[RenewalRow]:
        for contract in self.contracts:
            pk = contract.record.pk
            tick = self[field_key(_LINKAGE, pk)] if pk in self.linkages else None
            fields = [self[key] for key in _keys([pk])]
            missing = missing_fields(contract.record)
            changes, separate = self.changes.get(pk, []), self.separate.get(pk, [])
            yield RenewalRow(contract, missing, changes, fields, tick, separate, self.successors.get(pk))

    @property
    def opened(self) -> int | None:
        """The pk of the record whose "enter changes" button (変更内容を入力) was pressed, or None."""
        pressed = parse_pk(self.data.get("open", ""))
        return pressed if any(contract.record.pk == pressed for contract in self.contracts) else None

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `renew_contracts`."""
        given, marks = self.cleaned_data, {}
        opened = self.opened
        for contract in self.contracts:
            pk = contract.record.pk
            typed = {name: given[field_key(name, pk)] for name in INPUT_FIELDS}
            if pk == opened:
                typed["choice"] = RenewalChoice.CHANGE
            elif given["renews_rest"] and not typed["choice"]:
                typed["choice"] = RenewalChoice.RENEW
            marks[pk] = RenewalInput(**typed, with_linkage=given.get(field_key(_LINKAGE, pk), False))
        rest = {"lock": given["lock"], "late_reason": given.get("late_reason", "")}
        return {"marks": marks, "sheet_marks": self.sheet_rows.marks(), **rest}


def _keys(records: Iterable[int]) -> Iterator[str]:
    return (field_key(name, record) for record in records for name in INPUT_FIELDS)
