"""個人情報ファイルの表: the register of files as a table, out and in (domain §1.9, §3.2)."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django.db.models import Q
from django.utils import timezone
from tablib import Dataset

from nerima_core.common.business_number import BusinessNumberError, parse
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import (
    Answer,
    Choice,
    Choices,
    Day,
    Days,
    Lines,
    Name,
    PartialDay,
    Text,
    day_of,
    plain,
    spelling_key,
)
from nerima_core.exchange.columns import Column, model_column
from nerima_core.exchange.departments import HEADINGS, DepartmentName
from nerima_core.exchange.drafts import Draft, Remark
from nerima_core.exchange.lives import Entry
from nerima_core.exchange.rows import Record
from nerima_core.exchange.versioned import ID, is_number
from registry.activities.custom_fields.resources import CustomFieldsResource
from registry.activities.models import Activity
from registry.file_register.defaults import must_invite_proposals
from registry.file_register.kinds import EXCLUSION_CHOICES, FileKind, WithheldPart
from registry.file_register.migrating import FileWriter, count_faults
from registry.file_register.models import FileActivity, FileCount, PersonalFileVersion, PublishedState
from registry.file_register.services.renaming import names_of
from registry.filing.states import UNDECIDED, FilingStatus

MARK = "移行"
BY_ID = "#"  # before the 管理番号 of a business that has no number
KIND_WORDS = {
    word: kind.value
    for kind, number, words in (
        (FileKind.COMPUTER, "1", ("電算", "電算処理", "電子計算機処理", "電子計算機処理ファイル", "電子")),
        (FileKind.MANUAL, "2", ("マニュアル", "マニュアル処理", "手作業", "手作業処理ファイル")),
    )
    for word in (
        kind.short,
        f"法第60条第2項第{number}号",
        f"第{number}号",
        f"{number}号",
        f"{kind.short}（法第60条第2項第{number}号）",
        *words,
    )
}
_COUNTED_ON = re.compile(r"(.+?)\s*[（(](.+?)(?:現在|時点)[)）]")


class Businesses(Text):
    """利用する業務: numbers in any spelling, 「#12」 for a business without one; `learn` comes before the rows."""

    def __init__(self) -> None:
        super().__init__()
        self.known: dict[str, int] = {}
        self.words: dict[int, str] = {}

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> tuple[int, ...]:
        """The keys of the businesses. ValueError names every one that is not registered."""
        found, gone = [], []
        for text in _parts(value):
            key = self.known.get(_canonical(text))
            (found.append(key) if key is not None else gone.append(text[:40]))
        if gone:
            raise ValueError(f"登録されていない業務です：{'、'.join(gone)}")
        return tuple(dict.fromkeys(found))

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """「0701-01、1309-14」."""
        return "、".join(self.words.get(key, f"{BY_ID}{key}") for key in value or ())

    def same(self, old: Any, new: Any) -> bool:
        """Whether the same businesses use the file."""
        return set(old or ()) == set(new)

    def learn(self, rows: Iterable[tuple[int, str | None]]) -> None:
        """Take in (key, number) of registered businesses."""
        for key, number in rows:
            self.words[key] = number or f"{BY_ID}{key}"
            self.known[self.words[key]] = self.known[f"{BY_ID}{key}"] = key


class Counts(Lines):
    """本人の数: a line for each day on which somebody counted."""

    is_dated, kind = True, ValueKind.COUNT

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Any:
        """The lines, days as ISO text. ValueError for one that the register would refuse."""
        lines = super().clean(value)
        if len(lines) == 1 and not any(lines[0][1:]):
            lines = (self._dated(lines[0][0], kwargs.get("draft")),)
        if faults := count_faults(lines):
            raise ValueError(" ".join(faults))
        return tuple((str(day_of(day)), text, note) for day, text, note in lines)

    def _dated(self, text: str, draft: Draft | None) -> tuple[str, str, str]:
        """A count alone: of the day in its brackets, else the register's newest if it says the same, else of today."""
        if told := _COUNTED_ON.fullmatch(text):
            return told[2], told[1], ""
        standing = draft.state.get("counts") if draft else None
        if standing and spelling_key(standing[-1][1]) == spelling_key(text):
            return tuple(standing[-1])
        if draft is not None:
            words = f"調査日がないため、取込みの日（{format_date(self.today)}）の人数としました。"
            draft.remarks.append(Remark(self.label, words))
        return self.today.isoformat(), text, ""

    def same(self, old: Any, new: Any) -> bool:
        """Days that the file leaves out stay as they are: counts are never taken away."""
        known = {line[0]: line for line in old or ()}
        return all(line[0] in known and self.same_line(known[line[0]], line) for line in new)


_EXCLUSIONS = {  # released
    code: words.replace("採用試験を含む", "採用試験をふくむ") for code, words in EXCLUSION_CHOICES
}


def _field(name: str, widget: Text | None = None, **options: Any) -> Column:
    return model_column(PersonalFileVersion, name, widget, **options)


class PersonalFileResource(CustomFieldsResource):
    """個人情報ファイルの表: one row is one file as it stands."""

    writer = FileWriter
    statuses = UNDECIDED
    name_column = "個人情報ファイルの名称"
    life_fields = ("moved",)
    version_fields = (
        "name", "organ_name", "section_name", "department", "purpose", "items", "scope", "collection_method",
        "has_sensitive", "has_ordinance_sensitive", "recipients", "request_office", "special_procedure", "kind",
        "has_manual_twin", "invites_proposals", "proposal_office", "anonymised_summary", "anonymised_office",
        "anonymised_period", "remarks", "held_from", "exclusions", "is_withheld", "withheld_parts", "published_items",
        "withholding_reason", "source_note",
    )  # fmt: skip

    id = Column("id", ID, note="このシステムの番号。登録済みのファイルを修正するときに使用します。新しいファイルは空欄")
    name = _field("name", Name(), required=True, also=("ファイル名", "ファイルの名称", "個人情報ファイル名", "名称"))
    department = _field("department", DepartmentName(), required=True, note="例：総務部 総務課", also=HEADINGS)
    organ_name = _field("organ_name", also=("実施機関", "実施機関の名称", "行政機関の名称"))
    section_name = _field(
        "section_name", also=("事務をつかさどる組織の名称", "利用に供される事務をつかさどる組織の名称", "組織の名称")
    )
    purpose = _field("purpose", also=("利用目的", "ファイルの利用目的"))
    items = _field("items", also=("個人情報ファイルの記録項目",))
    scope = _field("scope", also=("個人の範囲", "対象者の範囲"))
    collection_method = _field("collection_method", also=("収集方法",))
    has_sensitive = _field(
        "has_sensitive",
        Answer("含む", "含まない"),
        note="含む、含まない、または空欄",
        also=(
            "要配慮個人情報が含まれるときは、その旨",
            "記録情報に要配慮個人情報が含まれるときは、その旨",
            "要配慮個人情報の有無",
        ),
    )
    has_ordinance_sensitive = _field(
        "has_ordinance_sensitive",
        Answer("含む", "含まない", empty=False),
        also=(
            "条例要配慮個人情報が含まれるときは、その旨",
            "条例要配慮個人情報が含まれているときは、その旨",
            "記録情報に条例要配慮個人情報が含まれるときは、その旨",
            "記録情報に条例要配慮個人情報が含まれているときは、その旨",
            "条例要配慮個人情報の有無",
        ),
    )
    recipients = _field("recipients", also=("経常的提供先",))
    request_office = _field("request_office")
    special_procedure = _field(
        "special_procedure",
        also=(
            "他の法令の規定による特別の手続等",
            "訂正および利用停止に関する他の法律またはこれに基づく命令の規定による特別の手続等",
        ),
    )
    kind = _field(
        "kind",
        Choice(dict(FileKind.choices), KIND_WORDS),
        note="電算処理ファイル、またはマニュアル処理ファイル",
        also=("種別", "ファイルの種別"),
    )
    has_manual_twin = _field(
        "has_manual_twin",
        Answer("有", "無"),
        note="有、無、または空欄",
        also=("令第21条第7項に該当するファイルの有無",),
    )
    invites_proposals = _field(
        "invites_proposals",
        Answer("該当", "非該当"),
        also=("行政機関等匿名加工情報の提案の募集をする個人情報ファイルである旨",),
    )
    proposal_office = _field("proposal_office")
    anonymised_summary = _field("anonymised_summary")
    anonymised_office = _field("anonymised_office")
    anonymised_period = _field("anonymised_period")
    remarks = _field("remarks")
    activities = Column(
        "activities",
        "ファイルを利用する業務",
        Businesses(),
        note="業務登録番号を「、」で区切ります。番号のない業務は「#」と管理番号（例：#12）",
    )
    counts = Column(
        "counts",
        "本人の数",
        Counts(3, "2023-04-01｜1,234人｜住民記録から"),
        note="1行に1回分、調査日｜人数｜注記。記入のない日の人数は、そのまま残ります。",
        also=("本人数", "対象者数", "対象者の人数", "人数"),
    )
    held_from = _field("held_from", PartialDay(), also=("保有開始年月日", "保有開始の予定年月日"))
    exclusions = _field(
        "exclusions", Choices(_EXCLUSIONS, {words: code for code, words in EXCLUSION_CHOICES}), note="1行に1つ"
    )
    is_withheld = _field("is_withheld", Answer("掲載しない", "", empty=False), note="掲載しない、または空欄")
    withheld_parts = _field("withheld_parts", Choices(dict(WithheldPart.choices)))
    published_items = _field("published_items")
    withholding_reason = _field("withholding_reason")
    registered_on = _field(
        "registered_on", Day(), required=True, note="台帳に登録した日", also=("届出年月日", "作成年月日", "掲載年月日")
    )
    valid_from = _field("valid_from", Day(), released="効力の始まる日", note="空欄のときは登録年月日と同じです。")
    changed_on = Column(
        "changed_on",
        "変更年月日",
        Days(),
        note="変更の効力発生日。複数ある場合は「、」で区切ります。",
        also=("最終変更年月日",),
    )
    abolished_on = Column("abolished_on", "廃止年月日", Day(), note="保有しなくなった最初の日")
    abolition_reason = Column("abolition_reason", "廃止の理由", note="廃止年月日を記入した場合に必要です。")
    is_migrated = _field("is_migrated", Answer(MARK, "", empty=False), ignored=True, note="出力専用の列")
    source_note = _field("source_note")
    published_on = Column(
        "published_on", "公表日", Day(), exported=False, note="登録年月日の列がないとき、その代わりにします。"
    )

    def missing(self, headers: Iterable[str]) -> list[str]:
        """The standard form and the public register have other columns for 所管課 and 登録年月日."""
        labels = set(headers)
        return super().missing(labels | {label for label, other in self._stand_ins() if other in labels})

    def _stand_ins(self) -> list[tuple[str, str]]:
        pairs = (("department", "section_name"), ("registered_on", "published_on"))
        return [(self.fields[name].label, self.fields[other].label) for name, other in pairs]

    def arrange(self, records: Sequence[Record], labels: Sequence[str]) -> tuple[Sequence[Record], Sequence[str]]:
        """With the columns that others stand in for."""
        added = {}
        for record in records:
            for label, other in self._stand_ins():
                if label not in record.cells and other in record.cells:
                    record.cells[label] = record.cells[other]
                    record.given |= {label}
                    record.remarks.append(Remark(label, f"ファイルに列がないため、「{other}」から読みました。"))
                    added[label] = None
        published = self.fields["published_on"].label
        return records, [label for label in dict.fromkeys([*labels, *added]) if label != published]

    def open_book(self, dataset: Dataset) -> None:
        """Also the businesses that the rows name."""
        column: Column = self.fields["activities"]
        texts = {_canonical(text) for row in dataset.dict for text in _parts(row.get(column.label))}
        ids = sorted(int(text[1:]) for text in texts if text.startswith(BY_ID) and is_number(text[1:]))
        registered = Activity.objects.filter(versions__status=FilingStatus.REGISTERED).distinct()
        for lookup, keys in (("number__in", sorted(texts)), ("pk__in", ids)):
            for start in range(0, len(keys), 500):
                found = registered.filter(**{lookup: keys[start : start + 500]})
                column.widget.learn(found.values_list("pk", "number"))
        self._names_by_department: dict[int, dict[str, str]] = {}
        self._unstated_invitation = None if must_invite_proposals() else False
        super().open_book(dataset)

    def settle(self, draft: Draft) -> None:
        """The 単票 must name its 実施機関 and 組織: where the file has no such column, a new one's 所管課 says."""
        super().settle(draft)
        is_written = draft.is_new or "invites_proposals" in draft.values
        if is_written and draft.values.get("invites_proposals") is None:
            draft.values["invites_proposals"] = self._unstated_invitation
        department = draft.values.get("department")
        absent = [name for name in ("organ_name", "section_name") if name not in draft.values]
        if not (draft.is_new and department and absent):
            return
        if department.pk not in self._names_by_department:
            self._names_by_department[department.pk] = names_of(department)
        for name in absent:
            text = draft.values[name] = self._names_by_department[department.pk][name]
            draft.remarks.append(Remark(self.fields[name].label, f"ファイルに列がないため、「{text}」としました。"))

    def hanging_on(self, versions: Sequence[Any]) -> dict[int, dict[str, Any]]:
        """Businesses, counts, and whether everybody could read it; three statements."""
        found: dict[int, dict[str, Any]] = {version.pk: {"links": {}, "counts": []} for version in versions}
        for pk in PublishedState.objects.filter(version__in=list(found)).values_list("version", flat=True):
            found[pk]["was_published"] = True
        links = FileActivity.objects.filter(version__in=list(found)).select_related("activity").order_by("pk")
        for link in links:
            found[link.version_id]["links"][link.activity_id] = link
        self.fields["activities"].widget.learn((link.activity_id, link.activity.number) for link in links)
        by_file: dict[int, dict[date, FileCount]] = defaultdict(dict)
        counts = FileCount.objects.dated().filter(file__in={version.file_id for version in versions})
        # An import takes no count for a later day, so a coming change's is left out.
        for count in counts.filter(Q(version=None) | Q(day__lte=timezone.localdate())).reverse():
            by_file[count.file_id][count.day] = count
        for version in versions:
            found[version.pk]["counts"] = list(by_file[version.file_id].values())
        return found

    def own_state(self, entry: Entry, version: PersonalFileVersion) -> dict[str, Any]:
        """Businesses, counts and end."""
        links: dict[int, FileActivity] = entry.extras.get("links", {})
        linked = sorted(link.activity_id for link in links.values() if link.is_linked)
        words = self.fields["activities"].widget.words
        return {
            "activities": tuple(sorted(linked, key=lambda key: words.get(key, ""))),
            "counts": [(str(row.day), row.text, row.note) for row in entry.extras.get("counts", ())],
            "abolished_on": entry.identity.abolished_on,
            "abolition_reason": entry.identity.abolition_reason,
        }


def _parts(value: Any) -> list[str]:
    """The businesses of a cell, as typed."""
    text = plain(value)
    for separator in (",", "，", "\n"):
        text = text.replace(separator, "、")
    return [part.strip() for part in text.split("、") if part.strip()]


def _canonical(text: str) -> str:
    """NNNN-NN where the text is a number, else the text."""
    try:
        return parse(text).number
    except BusinessNumberError:
        return text.replace("＃", BY_ID)
