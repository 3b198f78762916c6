"""業務登録の表: the register of businesses as a table, out and in (domain §1.4)."""

from collections import defaultdict
from collections.abc import Sequence
from functools import lru_cache
from typing import Any

from django.db.models import QuerySet

from nerima_core.common import municipality
from nerima_core.common.business_number import BusinessNumberError, parse, parse_as
from nerima_core.common.values import join_unused, listed, without_note
from nerima_core.exchange.cells import Answer, Choices, Day, Days, Lines, Name, PartialDay, Text, plain
from nerima_core.exchange.columns import Column, model_column
from nerima_core.exchange.departments import HEADINGS, DepartmentName
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.lives import Entry, Faults, Life
from nerima_core.exchange.rows import Record
from nerima_core.exchange.states import by_number
from nerima_core.exchange.versioned import ID, id_text
from registry.activities.custom_fields.resources import CustomFieldsResource
from registry.activities.kinds import ItemKind
from registry.activities.migrating import CHUNK, ActivityWriter, form_faults, form_line
from registry.activities.models import Activity, ActivityVersion, CollectingForm, Collection
from registry.filing.states import UNDECIDED

NUMBER = "業務登録番号"
MARK = "移行"


class NumberText(Text):
    """業務登録番号: any spelling; the cell shows NNNN-NN."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """The text as typed. BusinessNumberError when it is no number."""
        text = plain(value)
        if text:
            parse(text)
        return text

    def same(self, old: Any, new: Any) -> bool:
        """Another spelling of the same number is no change."""
        return (parse(new).number if new else "") == (old or "")


class FormLines(Lines):
    """帳票: the names, editions and items."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Any:
        """The lines. ValueError for one that the table would refuse."""
        lines = super().clean(value)
        if faults := form_faults(lines):
            raise ValueError(" ".join(faults))
        return lines


def _field(name: str, widget: Text | None = None, **options: Any) -> Column:
    return model_column(ActivityVersion, name, widget, **options)


class ActivityResource(CustomFieldsResource):
    """業務登録の表: one row is one business as it stands."""

    writer = ActivityWriter
    statuses = UNDECIDED
    name_column = "業務の名称"
    life_fields = ("moved",)
    version_fields = (
        "name", "purpose", "department", "responsible", "subjects", "persons", "item_kinds", "items", "collected_from",
        "collection_note", "media", "has_sensitive", "has_deceased", "started_on", "source_note",
    )  # fmt: skip

    id = Column("id", ID, note="このシステムの番号。業務登録番号のない業務を修正するときに使用します。新しい業務は空欄")
    number = Column(
        "number",
        NUMBER,
        NumberText(),
        note="全角・半角のいずれでも構いません（例：1309-14、１３０９－１４）",
        also=("登録番号", "事務番号", "事務登録番号", "業務番号", "届出番号"),
    )
    name = _field(
        "name",
        Name(),
        required=True,
        also=(
            "事務の名称",
            "個人情報取扱事務の名称",
            "個人情報を取り扱う事務の名称",
            "個人情報取扱事務名",
            "業務名",
            "事務名",
            "事務事業名",
            "名称",
        ),
    )
    purpose = _field(
        "purpose",
        also=("事務の目的", "個人情報取扱事務の目的", "個人情報を取り扱う事務の目的", "利用目的", "収集の目的", "目的"),
    )
    department = _field(
        "department",
        DepartmentName(),
        required=True,
        note="例：総務部 総務課",
        also=(*HEADINGS, "事務を所管する組織の名称", "事務を所掌する組織の名称", "組織の名称"),
    )
    responsible = _field("responsible", also=("管理責任者", "保護管理者"))
    subjects = _field(
        "subjects", also=("対象者", "対象者の範囲", "個人の範囲", "個人情報の対象者の範囲", "対象となる個人の範囲")
    )
    persons = _field("persons", also=("対象者数", "対象人数"))
    item_kinds = _field(
        "item_kinds",
        Choices({kind.value: kind.short for kind in ItemKind}, {str(kind.label): kind.value for kind in ItemKind}),
        note="「、」で区切ります。例：戸籍等事項、心身健康",
    )
    items = _field("items", also=("個人情報の記録項目", "個人情報の項目", "記録の項目"))
    collected_from = _field(
        "collected_from",
        Choices(dict(Collection.choices), {"本人": Collection.PERSON, "本人以外": Collection.OTHERS}),
        note="例：本人から、本人以外から",
        also=("収集先", "個人情報の収集先", "個人情報の収集方法"),
    )
    collection_note = _field("collection_note")
    media = _field("media", also=("記録形態", "保存媒体"))
    has_sensitive = _field(  # released
        "has_sensitive",
        Answer("あり", "なし"),
        released="要注意情報",
        note="あり、なし、または空欄",
        also=("センシティブ情報",),
    )
    has_deceased = _field("has_deceased", Answer("あり", "なし"), note="あり、なし、または空欄")
    started_on = _field(
        "started_on",
        PartialDay(),
        note="例：平成12年4月。入力どおりに保存します。",
        also=("開始年月日", "事務の開始年月日"),
    )
    forms = Column(
        "forms",
        "帳票",
        FormLines(3, "保健相談票｜令和4年4月版｜氏名、住所"),
        note="1行に1つ、名称｜版｜記録項目。例：保健相談票｜令和4年4月版｜氏名、住所",
        also=("収集に用いる帳票",),
    )
    registered_on = _field("registered_on", Day(), required=True, note="台帳に登録した日", also=("届出年月日",))
    valid_from = _field("valid_from", Day(), released="効力の始まる日", note="空欄のときは登録年月日と同じです。")
    changed_on = Column(
        "changed_on",
        "変更年月日",
        Days(),
        note="変更の効力発生日。複数ある場合は「、」で区切ります。",
        also=("最終変更年月日",),
    )
    abolished_on = _field("abolished_on", Day(), note="効力を失った日")
    abolition_reason = _field("abolition_reason", note="廃止年月日を記入した場合に必要です。", also=("廃止事由",))
    is_migrated = _field("is_migrated", Answer(MARK, "", empty=False), ignored=True, note="出力専用の列")
    source_note = _field("source_note", also=("備考",))

    def in_order(self, versions: QuerySet) -> QuerySet:
        """By number, those without one at the end."""
        return versions.order_by(by_number("activity__number"), "pk")

    def arrange(self, records: Sequence[Record], labels: Sequence[str]) -> tuple[Sequence[Record], Sequence[str]]:
        """「本人から（申請書による）」, or 本人以外 with ticks under it, is a choice and its note."""
        choice, note = (self.fields[name].label for name in ("collected_from", "collection_note"))
        if note in labels:
            return records, labels
        for record in records:
            chosen, said = _collection(record.cells.get(choice, ""))
            if said:
                record.cells |= {choice: chosen, note: said}
                record.given |= {note}
        return records, [*labels, note] if any(note in record.cells for record in records) else labels

    def keys_of(self, row: Any) -> list[tuple[str, str]]:
        """管理番号 and 業務登録番号; a number that cannot be read is told at its cell."""
        number = _canonical(row)
        return [*super().keys_of(row), *([("number", number)] if number else [])]

    def ids_of_keys(self, rows: Sequence[Any]) -> set[int]:
        """The businesses that bear the numbers of the file."""
        numbers = sorted({number for row in rows if (number := _canonical(row))})
        self.owners: dict[str, int] = {}
        for start in range(0, len(numbers), CHUNK):
            owned = Activity.objects.filter(number__in=numbers[start : start + CHUNK])
            self.owners.update(owned.values_list("number", "pk"))
        return set(self.owners.values())

    def stored_codes(self, column: Column) -> list[str]:
        """A number with a format gets its zeros back when it is parsed."""
        if column.label != NUMBER or municipality.last_read().number_format:
            return []
        return [number for number in Activity.objects.values_list("number", flat=True) if number]

    def is_found_by_name(self, row: Any) -> bool:
        """Also with a number that nobody bears: a business registered without one may be given it now."""
        return not id_text(row) and _canonical(row) not in self.owners

    def entry_of(self, row: Any, draft: Draft, faults: Faults) -> Entry | None:
        """By 管理番号 or number; the two must mean the same business."""
        number, text = _canonical(row), id_text(row)
        if not number:
            return super().entry_of(row, draft, faults)
        owner = self.owners.get(number)
        if not text:
            if owner and owner not in self.entries:
                faults["number"] = [f"業務登録番号 {number} は、登録を取り消した業務で使用されています。"]
            return self.entries.get(owner) if owner else self._unnumbered(row, faults)
        entry = self.entry_by_id(text, faults)
        if owner is not None and entry is not None and owner != entry.identity.pk:
            faults["number"] = [f"業務登録番号 {number} は、他の業務（{ID} {owner}）で使用されています。"]
        return entry

    def _unnumbered(self, row: Any, faults: Faults) -> Entry | None:
        """The one business without a number that bears the row's name in its department and waits for this number.

        One that another row names by its 管理番号 is not meant, nor one that has ended, unless the row says its end.
        """
        meant = [entry for entry in self.namesakes_of(row) if self._waits_for_number(entry, row)]
        if len(meant) > 1:
            ids = "、".join(str(entry.identity.pk) for entry in meant)
            faults["number"] = [
                f"番号のない「{meant[0].standing.name}」が{len(meant)}件登録されています（{ID} {ids}）。"
                f"番号を付ける業務の{ID}を記入してください。"
            ]
        return meant[0] if len(meant) == 1 else None

    def _waits_for_number(self, entry: Entry, row: Any) -> bool:
        if entry.identity.number or self.lines_of.get(("id", str(entry.identity.pk))):
            return False
        return entry.standing.abolished_on is None or bool(plain(row.get("廃止年月日")))

    def kind_of(self, draft: Draft) -> str:
        """With the number that a business registered without one is given."""
        words = super().kind_of(draft)
        given = draft.life.extras.get("number")
        if draft.is_new or draft.state.get("number") or not given:
            return words
        corrected = {change.column for change in draft.changes} - {NUMBER}
        assigned = f"変更（登録されている業務に番号 {given} を付ける）"
        return f"{assigned}、{words}" if corrected else assigned

    def title_of(self, draft: Draft, row: Any) -> str:
        """「1309-14　…に関する業務」."""
        number = draft.state.get("number") or plain(row.get(NUMBER))
        return "　".join(part for part in (number, super().title_of(draft, row)) if part)

    def faults_of(self, draft: Draft) -> Faults:
        """A number once given out stays with its business."""
        given, typed = draft.state.get("number"), draft.values.get("number")
        if given and typed is not None and not self.fields["number"].widget.same(given, typed):
            return {"number": [f"この業務の業務登録番号は {given} です。登録した番号は変更できません。"]}
        if given and self._means_another(draft):
            return {"number": [self._owner_words(draft)]}
        return super().faults_of(draft)

    def _means_another(self, draft: Draft) -> bool:
        """Whether the number is all that a row has in common with its business (without 管理番号, which is explicit).

        An abolished business keeps its name: its number under another name is a number handed on.
        """
        if draft.values.get("id") or not draft.values.get("number"):
            return False
        labels = {change.column for change in draft.changes}
        if self.fields["name"].label not in labels:
            return False
        if draft.state["abolished_on"]:
            return True
        is_dated_alike = draft.values.get("registered_on") == draft.state["registered_on"]
        return self.fields["department"].label in labels and not is_dated_alike

    def _owner_words(self, draft: Draft) -> str:
        place = self.names.book.label(draft.state["department"])
        end = "、廃止済" if draft.state["abolished_on"] else ""
        return (
            f"{draft.state['number']} は「{draft.state['name']}」（{place}{end}）の番号です。"
            f"番号は他の業務に使用できません。この業務を修正する場合は、{ID}も記入してください。"
        )

    def life_of(self, draft: Draft) -> Life:
        """With the number, canonical beside as typed."""
        life = super().life_of(draft)
        if typed := life.extras.pop("number", ""):
            life.extras["number"], life.values["number_as_printed"] = parse(typed).number, typed
        return life

    def hanging_on(self, versions: Sequence[Any]) -> dict[int, dict[str, Any]]:
        """帳票 of the versions, one statement."""
        found: dict[int, dict[str, Any]] = defaultdict(lambda: {"forms": []})
        for form in CollectingForm.objects.filter(version__in=[version.pk for version in versions]).in_use():
            found[form.version_id]["forms"].append(form)
        return found

    def own_state(self, entry: Entry, version: ActivityVersion) -> dict[str, Any]:
        """Number, 帳票 and end."""
        return {
            "number": entry.identity.number or "",
            "forms": [form_line(form) for form in entry.extras.get("forms", [])],
            "abolished_on": version.abolished_on,
            "abolition_reason": version.abolition_reason,
        }


def _collection(text: str) -> tuple[str, str]:
    """The choices of 収集の方法, and what stands in their brackets or follows 本人以外."""
    chosen: list[str] = []
    said = []
    for item in listed(text) if text else ():
        word, note = without_note(item)
        is_choice = word in ("本人", "本人から", "本人以外", "本人以外から")
        if is_choice or not any(one.startswith("本人以外") for one in chosen):
            chosen.append(word if is_choice else item)
            said.append(note * is_choice)
        else:
            said.append(item)
    return "、".join(chosen), join_unused(*said)


def _canonical(row: Any) -> str:
    """NNNN-NN of the row's cell; empty for none, and for what is no number."""
    return _number(plain(row.get(NUMBER)), municipality.last_read().number_format)


@lru_cache(maxsize=16_384)  # a file's rows are gone through several times
def _number(text: str, number_format: str) -> str:
    try:
        return parse_as(text, number_format).number if text else ""
    except BusinessNumberError:
        return ""
