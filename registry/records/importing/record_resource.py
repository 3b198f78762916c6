"""The shared import and export logic of the four kinds of record. A new row becomes a migrated record."""

import uuid
from collections.abc import Iterator, Sequence
from copy import copy
from itertools import batched
from typing import Any, ClassVar

from django.core.exceptions import ValidationError
from django.db.models import Exists, OuterRef, QuerySet
from tablib import Dataset

from nerima_core.common.wareki import format_date
from nerima_core.exchange import plausibility_questions
from nerima_core.exchange.applying import ACTION as IMPORT
from nerima_core.exchange.cells import plain
from nerima_core.exchange.drafts import Draft, Fault, Remark
from nerima_core.exchange.lives import Faults
from nerima_core.exchange.questions import Question
from nerima_core.exchange.resources import OWN_NUMBERS, Step, no_step
from nerima_core.exchange.versioned import ID, id_text, is_number
from nerima_core.history.write_context import Actor, WriteContext
from registry.activities.custom_fields.resources import CustomColumnsResource
from registry.records.importing.activity_lookup import ActivityLookup
from registry.records.importing.cells import (
    ActivityNameCell,
    ActivityNumberCell,
    Date,
    RecordDepartment,
    parse_date_or_blank,
)
from registry.records.importing.record_keys import RecordIndex, content_fields, content_keys, party_keys, printed_period
from registry.records.importing.services import completion, legacy_import
from registry.records.interview import late_answers
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import (
    PartnerIndex,
    bare_name,
    is_similar_name,
    is_single_organization,
    partner_key,
)
from registry.records.partners.replacements import is_known_name, shared_values
from registry.records.register.services.late_answers import save_answers
from registry.records.sheets.kinds import RecordKind
from registry.records.sheets.kinds.base import is_empty
from registry.records.states import Status

_BATCH = 500
_TOKENS = uuid.UUID("6f1d4c1e-52a3-4b0c-9a57-3e8f0c2d7b41")
# Maps each activity's key in `values` to the column for its activity number.
_NUMBERS = {"business": "activity_number", "providing_business": "providing_number"}
# A record always has these values, so an empty cell leaves the stored value unchanged.
_ALWAYS_THERE = (*_NUMBERS, "department", "providing_department", "registered_on")
ANOTHER_ENTRY = (
    f"この{ID}は「{{name}}」のもので、この行とは別の記録票と思われます。{OWN_NUMBERS}"
    "登録をこの行の内容に訂正するときも、同じ画面で指定します。"
)
SWAPPED_DEPARTMENTS = (
    "「{department}」は、利用する業務ではなく、保有する業務「{business}」の所管課です。"
    "利用する課と保有する課が逆でないか確認してください。保有する課の列であれば、取込先を変更します。"
)
ANOTHER_COMPANY = (
    "この記録票には、「{name}」の再委託、契約、監督または事故の記録があります。"
    "委託先が替わる場合は、記録票の画面で変更の案件を作成してください。"
    "当初からの誤りを訂正するときは、「列の対応」でそのように指定します。"
)
SAME_COMPANY = (
    "「{new}」は、「{old}」の表記の訂正として扱い、同じ事業者として、再委託、契約、監督および事故の記録を引き継ぎます。"
    "別の事業者であれば、名称を元に戻し、記録票の画面で変更の案件または正誤によってください。"
)
_BY_PROCEDURE = "承認の手続を経た記録票、または変更・終了の案件がある記録票です。"


def _reassigns_contract_facts(stored: RecordVersion, corrected: OutsourcingVersion) -> bool:
    """Return whether an imported contractor name would credit one company's contract history to another.

    That history is the subcontracts, contract number, signing and inspection dates, incidents and the like. An imported
    row overwrites its version, so the new name would appear over what the former company did.
    """
    if not isinstance(stored, OutsourcingVersion) or stored.partner_name == corrected.partner_name:
        return False
    names = ("subcontracts", "contract_number", "clauses_signed_on", "return_certificate_on", "last_inspected_on")
    contract = stored.outsourcing
    has_facts = shared_values(corrected, stored, names) or contract.supervision.exists() or contract.incidents.exists()
    return bool(has_facts) and not is_known_name(stored, corrected.partner_name)


class RecordResource(CustomColumnsResource):
    """Base import and export resource for the records of `kind`. A subclass declares the columns."""

    kind: ClassVar[RecordKind]

    # Export

    def get_queryset(self) -> QuerySet:
        """Return the record versions that have a period of validity and that no other such version replaces."""
        model: Any = self.kind.model  # typed as the abstract base, which lacks the fields of a kind
        begun = model.objects.filter(valid_from__isnull=False)
        return begun.filter(~Exists(begun.filter(replaces=OuterRef("pk")))).order_by(self.kind.identity)

    def iter_queryset(self, queryset: QuerySet) -> Iterator[dict[str, Any]]:
        """Yield each version's column values as a dict, in one query."""
        return map(self.state_of, queryset.select_related("proposal").iterator(_BATCH))

    def state_of(self, record: Any) -> dict[str, Any]:
        """Return a dict from column attribute to the record version's value."""
        departments = self.fields["department"].widget.book.rows
        state = legacy_import.values_of(record) | {
            "id": self._identity_of(record),
            "department": departments[record.proposal.department_id],
            "providing_department": departments.get(getattr(record, "providing_department_id", None)),
        }
        state |= late_answers.built_in_answers(record)
        state |= {field.name: field.value_in(record.custom_values) for field in self.custom_fields}
        return {name: state[name] if name in state else getattr(record, name) for name in self.fields}

    def _identity_of(self, record: Any) -> int:
        return int(getattr(record, f"{self.kind.identity}_id"))

    # Import

    def missing(self, headers: Any) -> list[str]:
        """Return the labels of the required columns that `headers` lacks.

        An activity's number can replace its name, and any one content column is enough. The using department's column
        is not required if the providing department has one.
        """
        there = set(headers)
        named = {self.fields[name].label for name, number in _NUMBERS.items() if self._label(number) in there}
        if any(self._label(name) in there for name in content_fields(self.kind)):
            named |= {self._label(name) for name in content_fields(self.kind)}
        if self._label("providing_department") in there:
            named.add(self._label("department"))  # taken from the using activity
        return [label for label in super().missing(there) if label not in named]

    def _label(self, name: str) -> str:
        return str(self.fields[name].label) if name in self.fields else ""

    def open_book(self, dataset: Dataset) -> None:
        """Load the activities, the partners and every version that has a period of validity, before the
        rows are read.
        """
        if self.locking:
            lock_partner_names()
        businesses, self.partners = ActivityLookup(), PartnerIndex()
        for column in self.columns:
            if isinstance(column.widget, ActivityNameCell | ActivityNumberCell):
                column.widget.book = businesses
            elif isinstance(column.widget, RecordDepartment):
                column.widget.start_label = self._label("start")
        self.businesses = businesses
        self._read_register()
        self.new_rows = RecordIndex(self.partners)
        self.taken: dict[int, int] = {}
        self.twins: dict[int, int] = {}
        self.spellings: set[str] = set()

    def _read_register(self) -> None:
        model: Any = self.kind.model
        rows = model.objects.filter(valid_from__isnull=False).select_related("proposal").order_by("valid_from", "pk")
        self.versions: dict[int, list[Any]] = {}
        self.stored = RecordIndex(self.partners)
        self.by_token: dict[uuid.UUID, Any] = {}
        self.stored_sides: set[tuple[Any, ...]] = set()
        for record in (rows.select_for_update(of=("self", "proposal")) if self.locking else rows).iterator(_BATCH):
            self.versions.setdefault(self._identity_of(record), []).append(record)
            self.stored.add(record, record)
            self.by_token[record.proposal.token] = record
            if record.in_force(self.today):
                self.stored_sides.add(party_keys(record, self.partners))
        following = model.objects.filter(replaces__isnull=False).exclude(status__in=[Status.WITHDRAWN, Status.REJECTED])
        self.followed = set(following.values_list("replaces", flat=True))
        on_pages = model.history.filter(status=Status.MIGRATED, action__in=[completion.ACTION, "correct_record"])
        self.edited = set(on_pages.values_list("id", flat=True))

    def find(self, draft: Draft, row: Any) -> Faults:
        """Match the row to a stored record by its ID (管理番号), and return any errors.

        A row without an ID is matched later, in `settle`, once its cells are parsed.
        """
        text = id_text(row)
        if not text:
            return {}
        versions = self.versions.get(int(text)) if is_number(text) else None
        if versions is None:
            return {"id": [f"この{ID}の記録票はありません。新しい記録票は、{ID}を空欄にしてください。{OWN_NUMBERS}"]}
        self._match_to(draft, self._version_meant(versions, row))
        return {}

    def _version_meant(self, versions: list[Any], row: Any) -> Any:
        """Return the stored version whose dates best match the imported row's, preferring the newest.

        A list exports the version in force on its as-of date (基準日), so the row may describe an older one.
        """
        if len(versions) == 1:
            return versions[0]
        dates = {
            column.attribute: parse_date_or_blank(row.get(column.label)).start
            for column in self.columns
            if isinstance(column.widget, Date)
        }

        def agreement(version: Any) -> int:
            state = self.state_of(version)
            return sum(state[name].start == day for name, day in dates.items())

        return max(reversed(versions), key=agreement)

    def _match_to(self, draft: Draft, record: Any) -> None:
        draft.standing, draft.state = record, self.state_of(record)

    def settle(self, draft: Draft) -> None:
        """Match an imported row without an ID (管理番号) to a stored record, and fill in its derived values.

        Values that must not be applied are dropped, and rows that describe the same record are noted.
        """
        draft.values = {name: value for name, value in draft.values.items() if value or name not in _ALWAYS_THERE}
        if draft.is_new and "providing_business" in draft.values and "business" in draft.values:
            self._resolve_using_department(draft)
        if draft.is_new:
            self._recognise(draft)
        self._resolve_activities(draft)
        if draft.is_new:
            self._settle_new(draft)
        elif (first := self.taken.setdefault(draft.standing.pk, draft.line)) != draft.line:
            self.twins[draft.line] = first

    def _resolve_using_department(self, draft: Draft) -> None:
        """Add a question to an out-of-purpose use's row (目的外利用) if its using and providing departments seem
        swapped.

        If the file has no column for the using department, default to the using activity's department.
        """
        business, provider, label = (
            draft.values["business"],
            draft.values["providing_business"],
            self._label("department"),
        )
        department = draft.values.get("department")
        if department is None and draft.record and label not in draft.record.cells and business.department_id:
            department = draft.values["department"] = self.fields["department"].widget.book.rows[business.department_id]
            draft.remarks.append(Remark(label, f"ファイルに列がないため、業務の所管課（{department}）としました。"))
        has_run = self.businesses.has_run
        if department and has_run(department.pk, provider) and not has_run(department.pk, business):
            words = SWAPPED_DEPARTMENTS.format(department=department, business=provider)
            draft.questions.append(Question(label, words, is_risky=True, topic="sides"))

    def _recognise(self, draft: Draft) -> None:
        record = self._build(draft)
        same = self.stored.find(record)
        if same is not None:
            self._match_to(draft, same)
            self._keep_what_is_newer(draft)
        elif (corrected := self.by_token.get(record.proposal.token)) is not None:
            self._match_to(draft, corrected)
            draft.values = {}
            draft.remarks.append(Remark("", "取込み済の行です。その後に記録票が訂正されているため、反映しません。"))
        else:
            draft.life = record

    def _keep_what_is_newer(self, draft: Draft) -> None:
        """Drop an imported row's values that would blank or wrongly overwrite those of the stored record.

        A value is not overwritten if the record was edited on screen since its import, or if an import may not change
        the record. The row gets a remark for each of those.
        """
        given = draft.record.given if draft.record else ()  # a default given for all rows only fills blanks
        draft.values = {
            name: value
            for name, value in draft.values.items()
            if not is_empty(value) and (self._label(name) not in given or is_empty(draft.state[name]))
        }
        self._resolve_activities(draft)
        record, changed = draft.standing, self._changed(draft)
        if not self._may_change(record):
            kept = [name for name in changed if not (self._is_answer(name) and is_empty(draft.state[name]))]
            why = f"{_BY_PROCEDURE}登録されている内容のままにします。"
        else:
            kept = [name for name in changed if record.pk in self.edited and not is_empty(draft.state[name])]
            why = f"画面で追加入力・訂正された記録票のため、反映しません。改めるときは{ID}を記入してください。"
        for name in kept:
            del draft.values[name]
            draft.remarks.append(Remark(self._label(name), why))

    def _may_change(self, record: Any) -> bool:
        return bool(record.is_migrated and record.pk not in self.followed and record.consent_ends_on is None)

    def _is_answer(self, name: str) -> bool:
        """Return whether the column holds an unprinted answer, which an import may set on any record."""
        return late_answers.has_no_field(name) or name in late_answers.field_names(self.kind)

    def _changed_answers(self, draft: Draft) -> late_answers.Answers:
        """Return the answers that the row gives anew. For a migrated record, `assign` sets those that are fields."""
        if draft.is_new:
            return {name: value for name, value in draft.values.items() if value and late_answers.has_no_field(name)}
        is_answer = late_answers.has_no_field if self._may_change(draft.standing) else self._is_answer
        return {name: draft.values[name] for name in self._changed(draft) if is_answer(name)}

    def _changed(self, draft: Draft) -> list[str]:
        labels = {change.column for change in self.changes_of(draft)}
        return [column.attribute for column in self.columns if column.label in labels]

    def _resolve_activities(self, draft: Draft) -> None:
        """Fill in an imported row's activity numbers from the activities that it names.

        A missing department that provides the data is taken from the providing activity. An unchanged activity keeps
        the name and number stored on the record.
        """
        for name, number in _NUMBERS.items():
            business, standing = draft.values.get(name), draft.state.get(name)
            draft.values.pop(number, None)
            if business and standing and business.key == standing.key:
                del draft.values[name]
            elif business:
                draft.values[number] = business.number
        provider = draft.values.get("providing_business")
        if provider and "providing_department" not in draft.values:
            draft.values["providing_department"] = self.fields["department"].widget.book.rows[provider.department_id]

    def _settle_new(self, draft: Draft) -> None:
        record = draft.life
        if department := draft.values.get("providing_department"):
            legacy_import.assign(record, {"providing_department": department})
        if record.valid_from is not None:
            draft.values["registered_on"] = record.proposal.form_date
        if (first := self.new_rows.find(record)) is not None:
            self.twins[draft.line] = first
        else:
            self.new_rows.add(record, draft.line)

    def _build(self, draft: Draft) -> Any:
        """Build an unsaved record from the row.

        Its token is derived from the row's values, so the row is still recognized after the record has been corrected.
        """
        values = {name: value for name, value in draft.values.items() if name not in {"id", *_NUMBERS.values()}}
        values = {name: value for name, value in values.items() if not late_answers.has_no_field(name)}
        record = legacy_import.build(self.kind, values, token=_TOKENS, today=self.today)
        said = [self.kind.code, *party_keys(record, self.partners), record.proposal.department_id]
        said += [printed_period(record)[0].start, *content_keys(record).items()]
        token = uuid.uuid5(_TOKENS, repr(said))
        record.proposal.token = getattr(record, self.kind.identity).token = token
        return record

    def title_of(self, draft: Draft, row: Any) -> str:
        """Return the row's title: its activity and other party, from the file or else from the stored record."""
        names = ("business", legacy_import.other_party_field(self.kind))
        parts = (plain(row.get(self._label(name))) or str(draft.target(name) or "") for name in names)
        return "　".join(" ".join(part.split())[:100] for part in parts if part)

    def faults_of(self, draft: Draft) -> Faults:
        """Return an imported row's errors by field: invalid or missing values, and changes that imports may not make.

        If there are none, the notes for the import's review page are added to `draft.remarks`.
        """
        if not draft.is_new:
            if faults := self._forbidden_change_errors(draft):
                return faults
            if not self._may_change(draft.standing):
                draft.life = copy(draft.standing)
                return self._set_answers(draft)
            corrected = self._corrected(draft)
            if faults := self._check_company_change(draft, corrected):
                return faults
            draft.life = corrected
        faults = self._set_answers(draft) | legacy_import.validation_errors(draft.life, self.today)
        if not faults:
            draft.remarks += self._remarks(draft)
        found: Faults = {}
        for name, messages in faults.items():
            found.setdefault(name if name in self.fields else "", []).extend(messages)
        return found

    def _set_answers(self, draft: Draft) -> Faults:
        """Set the row's changed answers on its record, and return the errors by field."""
        record = draft.life
        answers = self._changed_answers(draft)
        # The row's own text may already say the same in a sentence.
        current = late_answers.built_in_answers(record) if answers else {}
        try:
            late_answers.set_answers(
                record, {name: answer for name, answer in answers.items() if answer != current.get(name)}
            )
            record.clean_fields(exclude={field.name for field in record._meta.fields} - answers.keys())
        except ValidationError as error:
            return error.message_dict
        return {}

    def _corrected(self, draft: Draft) -> Any:
        record = copy(draft.standing)
        record.proposal = copy(record.proposal)
        fields = [name for name in self._changed(draft) if not late_answers.has_no_field(name)]
        legacy_import.assign(record, {name: draft.values[name] for name in fields})
        return record

    def _forbidden_change_errors(self, draft: Draft) -> Faults:
        record = draft.standing
        if draft.values.get("id") and not self.corrects and self._means_another(draft):
            return {"id": [ANOTHER_ENTRY.format(name=record.proposal.title)]}
        if not self._may_change(record) and not all(map(self._is_answer, self._changed(draft))):
            return {
                "": [f"{_BY_PROCEDURE}表からは変更できません。記録票の画面で、変更の案件または正誤によってください。"]
            }
        return {}

    def _check_company_change(self, draft: Draft, corrected: OutsourcingVersion) -> Faults:
        """Return an error if an imported row gives another contractor's name to a contract that has a history.

        That history is subcontracts, inspections, incidents and the like. A known name of the same company is accepted,
        and a similar one is taken as a spelling correction, with a remark. Any other is an error unless the user chose
        to correct records by ID (`corrects`).
        """
        stored = draft.standing
        if not _reassigns_contract_facts(stored, corrected):
            return {}
        if is_similar_name(stored.partner_name, corrected.partner_name):
            words = SAME_COMPANY.format(new=corrected.partner_name, old=stored.partner_name)
            is_answered = self.corrects and self.options.is_unattended  # --correct-by-id must not fail --strict
            draft.remarks.append(Remark(self._label("partner_name"), words, is_guess=not is_answered))
        elif not self.corrects:
            return {"partner_name": [ANOTHER_COMPANY.format(name=stored.partner_name)]}
        return {}

    def _means_another(self, draft: Draft) -> bool:
        """Return whether the row seems to describe a different record from the one that its ID matches.

        That is so if two of activity, other party, content and start differ, or if the row matches another stored
        record.
        Sharing one value is not enough, since many records of one activity begin on the same April 1.
        """
        changed = set(self._changed(draft))
        content = [name for name in content_fields(self.kind) if name in changed and draft.state[name].strip()]
        differing = len(changed & {"business", legacy_import.other_party_field(self.kind), "start"}) + bool(content)
        same = self.stored.find(self._corrected(draft)) if differing else None
        return differing > 1 or (same is not None and self._identity_of(same) != draft.state["id"])

    def check_together(self) -> None:
        """Add an error to each row that describes the same record as an earlier row."""
        for draft in self.drafts:
            if draft.line in self.twins:
                message = (
                    f"{self.twins[draft.line]}行目と同じ記録票です。重複した行を除くか、"
                    "別の記録票であれば内容の欄で区別してください。"
                )
                draft.faults.append(Fault("", "", message))

    def twins_asked(self) -> plausibility_questions.Asked:
        """Yield questions about new partner names that nearly match another. Undecided partners are skipped."""
        if "partner_name" in self.fields:
            drafts = [draft for draft in self.drafts if draft.life is not None and not draft.life.partner_is_open]
            column, known = self.fields["partner_name"], self.partners.names()
            yield from plausibility_questions.near_duplicate_questions(
                drafts, column, known, key=partner_key, bare=bare_name, is_list=False
            )

    def _remarks(self, draft: Draft) -> list[Remark]:
        """Return the remarks for the office about a valid row, such as a new partner or an unexpected department."""
        record, found = draft.life, []
        if "partner_name" in draft.values and (draft.is_new or "partner_name" in self._changed(draft)):
            found += [Remark(self._label("partner_name"), words) for words in self._partner_messages(record)]
        if not draft.is_new:
            return found
        business = draft.values["business"]
        if not self.businesses.has_run(record.proposal.department_id, business):
            owner = self.fields["department"].widget.book.rows[business.department_id]
            words = f"業務の所管課（{owner}）と異なります。そのまま登録します。"
            found.append(Remark(self._label("department"), words, is_guess=True))
        if business.abolished_on and (record.valid_to is None or record.valid_to > business.abolished_on):
            words = f"業務は{format_date(business.abolished_on)}に廃止されていますが、記録票はその後も続きます。"
            found.append(Remark(self._label("end"), words))
        if record.valid_from > self.today:
            found.append(Remark(self._label("start"), "本日より後の日です。その日から効力が生じます。"))
        if record.in_force(self.today) and party_keys(record, self.partners) in self.stored_sides:
            words = "業務と相手方が同じ記録票が既にあります。内容、開始年月日または所管課が異なるため、別に登録します。"
            found.append(Remark("", words, is_guess=True))
        return found

    def _partner_messages(self, record: Any) -> Iterator[str]:
        """Yield a message on how the record's partner will be matched or registered, once for each spelling.

        An undecided partner, or one that has its registered name, gets none. A new partner is also added to
        `self.partners`, unless the name is not that of a single organization.
        """
        name = record.partner_name
        if record.partner_is_open or name in self.spellings:
            return
        self.spellings.add(name)
        partner = self.partners.find(name)
        if partner is None and not is_single_organization(name):
            yield f"「{name}」は、1つの団体の名称ではないものとして、相手方の台帳には登録しません。"
        elif partner is None:
            self.partners.add(name)
            yield f"「{name}」を相手方の台帳に登録します。"
        elif partner.name != name:
            yield f"「{name}」は、相手方「{partner}」と同じものとして扱います。"

    def kind_of(self, draft: Draft) -> str:
        """Return the label for what importing the row would do: correct a stored record, or create a new one.

        For a new record, it lists the fields left to complete.
        """
        if not draft.is_new:
            return "訂正" if self._may_change(draft.standing) else "取扱いの確認"
        missing = "、".join(self._label(name) for name in completion.missing_fields(draft.life))
        return f"新規（移行）。未記入の項目：{missing}" if missing else "新規（移行）"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Save the imported records in batches, with their history rows and search index entries."""
        done = 0
        for batch in batched(drafts, _BATCH):
            filed = [draft for draft in batch if not (draft.is_new or self._may_change(draft.standing))]
            records = [draft.life for draft in batch if draft.is_new or self._may_change(draft.standing)]
            legacy_import.save_records(records, self.partners, actor=actor, action=IMPORT, reason=reason)
            for draft in filed:
                # Read it again, because an earlier row may have passed its answers on to this version.
                record = self.kind.model.objects.get(pk=draft.standing.pk)
                record.lock += 1
                save_answers(record, self._changed_answers(draft), WriteContext(actor, IMPORT, reason))
            done += len(batch)
            step(done, len(drafts))
