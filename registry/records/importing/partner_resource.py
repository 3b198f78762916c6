"""Import and export of partners (相手方). Each row is one partner, matched by its name in any spelling."""

import uuid
from collections.abc import Iterator, Sequence
from copy import copy
from itertools import batched
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from tablib import Dataset

from nerima_core.common.values.names import read_party
from nerima_core.exchange import plausibility_questions
from nerima_core.exchange.applying import ACTION
from nerima_core.exchange.cells import plain
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Fault, Remark
from nerima_core.exchange.lives import Faults
from nerima_core.exchange.resources import OWN_NUMBERS, RegisterResource, Step, no_step
from nerima_core.exchange.versioned import ID, id_text, is_number
from nerima_core.history.write_context import Actor
from registry.records.contracts.services import partners
from registry.records.importing.cells import PartnerAddress, PartnerName
from registry.records.importing.record_resource import ANOTHER_ENTRY
from registry.records.importing.record_tables import field_column
from registry.records.models import Partner
from registry.records.partners.affected_sheets import affected_sheets
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import PartnerIndex, bare_name, partner_key

_BATCH = 500


class PartnerResource(RegisterResource):
    """The import and export resource for partners (相手方)."""

    id = Column("id", ID, note="このシステムの番号。名称を変更するときに使用します。新しい相手方は空欄")
    name = Column(
        "name",
        "名称",
        PartnerName("name", "address"),
        required=True,
        note="株式会社と（株）、全角と半角、空白の違いは、同じ名称として扱います。",
        also=("相手方", "相手方の名称", "事業者名", "会社名", "法人名", "団体名", "商号または名称", "委託先", "提供先"),
    )
    address = Column("address", "住所", PartnerAddress("address"), also=("所在地", "相手方の住所"))
    former_names = field_column(Partner, "former_names")
    certifications = field_column(Partner, "certifications")
    policies = field_column(Partner, "policies")
    note = field_column(Partner, "note")

    def get_queryset(self) -> QuerySet:
        return Partner.objects.all()

    def iter_queryset(self, queryset: QuerySet) -> Iterator[dict[str, Any]]:
        """Yield each partner's field values as a dict, in one query."""
        return map(_state_of, queryset.iterator(_BATCH))

    def open_book(self, dataset: Dataset) -> None:
        """Load all partners before the rows are read, locking them if `locking` is set."""
        if self.locking:
            lock_partner_names()
        self.book = PartnerIndex(locking=self.locking)
        self.taken: dict[str, Draft] = {}

    def find(self, draft: Draft, row: Any) -> Faults:
        """Match the row to a stored partner by ID (管理番号), else by a current or former name, and
        return any errors.
        """
        text, name = id_text(row), plain(row.get("名称"))
        named = self.book.find(name) or self.book.find(read_party(name).value.name) if name else None
        partner = (self.book.by_pk.get(int(text)) if is_number(text) else None) if text else named
        if text and partner is None:
            return {"id": [f"この{ID}の相手方はありません。新しい相手方は、{ID}を空欄にしてください。{OWN_NUMBERS}"]}
        if partner is not None:
            draft.standing, draft.state = partner, _state_of(partner)
        if named is not None and named != partner:
            return {"id": [f"「{named}」は{ID} {named.pk} の相手方です。{OWN_NUMBERS}"]}
        return {}

    def settle(self, draft: Draft) -> None:
        """Decide which of an imported row's values apply, and merge it into an earlier row for the same partner
        (相手方).

        A row without an ID (管理番号) can neither rename a stored partner nor clear its values.
        """
        name = draft.values.get("name", "")
        if not draft.is_new and not draft.values.get("id"):
            draft.values = {key: value for key, value in draft.values.items() if value and key != "name"}
            if name != draft.standing.name:
                draft.remarks.append(
                    Remark("名称", f"「{name}」は、相手方「{draft.standing}」と同じものとして扱います。")
                )
        elif not draft.is_new and name and name != draft.standing.name:
            draft.remarks.append(Remark("名称", self._renaming_message(draft.standing, name)))
        if not name:
            return
        first = self.taken.setdefault(self.book.key(draft.standing.name if draft.standing else name), draft)
        if first is not draft:
            self._merge(draft, first, name)

    def _renaming_message(self, partner: Partner, name: str) -> str:
        sheets = "、".join(f"{sheet.department}の{sheet.title}" for sheet in affected_sheets(partner, self.today))
        return f"「{partner}」の名称を、すべての課について「{name}」に変更します。影響する記録票：{sheets or 'なし'}"

    def _merge(self, draft: Draft, first: Draft, name: str) -> None:
        """Merge a later row for the same partner into `first`, which alone is written.

        Conflicting values are errors.
        """
        for key, value in draft.values.items():
            column = self.fields[key]
            if key in {"id", "name"} or not value:
                continue
            if not first.values.get(key) and (first.is_new or first.changes):
                first.values[key] = value
                first.changes = [] if first.is_new else self.changes_of(first)
            elif not column.same(first.target(key), value):
                words = f"{first.line}行目と同じ相手方ですが、{column.label}が異なります。1行にまとめてください。"
                draft.faults.append(Fault(column.label, column.show(value), words))
        draft.remarks = [Remark("名称", f"「{name}」は、{first.line}行目と同じ相手方として扱います。")]
        draft.standing, draft.state, draft.values = first.standing or first, first.state | first.values, {}

    def twins_asked(self) -> plausibility_questions.Asked:
        """Yield a question for the importing user about each new name that nearly matches another partner's (相手方).

        This includes names that differ only in their legal form, such as 株式会社.
        """
        return plausibility_questions.near_duplicate_questions(
            self.drafts, self.fields["name"], self.book.names(), key=partner_key, bare=bare_name
        )

    def title_of(self, draft: Draft, row: Any) -> str:
        """Return the partner name in the row, as the row's title."""
        return " ".join(plain(row.get("名称")).split())[:200]

    def faults_of(self, draft: Draft) -> Faults:
        """Return the row's validation errors by field, including an ID (管理番号) that seems to be a different
        partner's.
        """
        if not draft.target("name"):
            return {"name": ["名称を入力してください。"]}
        if not draft.is_new and not self.corrects and self._means_another(draft):
            return {"id": [ANOTHER_ENTRY.format(name=draft.standing)]}
        try:
            self._partner_of(draft).clean_fields()
        except ValidationError as error:
            return error.message_dict
        return {}

    def _means_another(self, draft: Draft) -> bool:
        """Return whether the row seems to describe a different partner from the one that its ID matches.

        A new name counts as a renaming only if the row keeps the address, or has one of the partner's known names as
        its name or as a former one.
        """
        changed = {change.column for change in draft.changes}
        if "名称" not in changed:
            return False
        names = [draft.values["name"], *(row["name"] for row in draft.values.get("former_names", ()))]
        keeps_address = draft.values.get("address") and "住所" not in changed
        return not keeps_address and all(self.book.find(name) != draft.standing for name in names)

    def kind_of(self, draft: Draft) -> str:
        """Return the label for what importing the row would do: create (新規) or correct (訂正) a partner."""
        return "新規" if draft.is_new else "訂正"

    def _partner_of(self, draft: Draft) -> Partner:
        values = {name: value for name, value in draft.values.items() if name in partners.FIELDS}
        if draft.is_new:
            return Partner(token=uuid.uuid4(), **values)
        partner, labels = copy(draft.standing), {change.column for change in draft.changes}
        changed = {name: value for name, value in values.items() if self.fields[name].label in labels}
        partners.assign(partner, changed, on=self.today)
        return partner  # type: ignore[no-any-return]

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Save the partners in batches, with their history rows."""
        done = 0
        for batch in batched(drafts, _BATCH):
            rows = [self._partner_of(draft) for draft in batch]
            partners.save_partners(rows, actor=actor, action=ACTION, reason=reason)
            done += len(batch)
            step(done, len(drafts))


def _state_of(partner: Partner) -> dict[str, Any]:
    return {name: getattr(partner, name) for name in ("id", *partners.FIELDS)}
