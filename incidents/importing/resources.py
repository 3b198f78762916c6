"""事故の表: the log as the yearly table prints it, in from a file and out again (docs/import.md)."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from copy import copy
from typing import Any
from uuid import UUID, uuid4

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.db.models import QuerySet
from tablib import Dataset

from incidents import occurrence
from incidents.duties.asking import overtaken
from incidents.importing import follow_up_columns
from incidents.importing.case_book import CHUNK, CaseBook, state_of, with_parts
from incidents.importing.department_matching import DepartmentDirectory
from incidents.importing.row_facts import ACTOR, NOTICED, OCCURRED, TOLD, YEAR, has_date_columns
from incidents.importing.row_normalization import list_departments, merge_continuation_rows
from incidents.importing.table_book import CAUSE, DEPARTMENTS, KIND, NUMBER, read_table
from incidents.importing.table_cells import (
    COUNT_WITH_UNIT,
    CauseCell,
    CauseCodeCell,
    DepartmentsCell,
    KindCell,
    NoticedCell,
    NumberCell,
    OccurredCell,
    PartCell,
    TableCell,
    ToldCell,
)
from incidents.importing.taking_over import TableCase, closed_case, correct, take_over, title_of
from incidents.models import CauseCode, Incident, IncidentKind, IncidentStatus, Quantity
from incidents.publication.told import EXAMPLE, Told
from nerima_core.common import fiscal_year
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.text import name_key
from nerima_core.common.wareki import BLANK
from nerima_core.exchange import plausibility_questions, registers
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Remark
from nerima_core.exchange.lives import ACTION, Faults
from nerima_core.exchange.questions import Question
from nerima_core.exchange.resources import STRANGER, RegisterResource, Step, no_step
from nerima_core.exchange.rows import Record
from nerima_core.exchange.versioned import ID, id_text
from nerima_core.history.bulk import create_all_as
from nerima_core.history.periods import in_force
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department

CAUSE_CODE = "原因の分類"
NOT_YET = "{day}は、未来の日付です。令和でなければ、元号を入力してください。"
NOT_IN_USE = "「{kind}」は、{day}には使われていない種別です。種別の適用期間を確認してください。"
NEAR_CASE = (
    "時期と所管が同じで、内容の近い事故（管理番号{key}、{told}）があります。"
    "同じ事故であれば管理番号を入力するか行を除外し、別の事故であればこのままにしてください。"
)
UNDER_WAY = "この事故は「{state}」です。表から修正できるのは終了した事故だけです。事故の画面で修正してください。"
LEAVES_ANSWER = "報告義務の判定と合わなくなります。{words}事故の画面で対応中に戻し、数を修正してください。"
_AFTER = ("data_items", "responses", "damage", "measures")
# Which column tells what the table of cases refuses.
_COLUMN_OF = {
    "summary": "told", "occurred_on": "told", "actor_note": "told", "cause": "cause", "title": "departments",
    "noticed_on": "noticed_on", "data_items": "data_items", "secondary_damage_note": "damage",
}  # fmt: skip


def _part(attribute: str, heading: str, note: str, *also: str) -> Column:
    """A column that other offices' lists have for a part of 内容."""
    kind = ValueKind.NAME if attribute in ("fiscal", "source") else ValueKind.COUNT
    return Column(attribute, heading, PartCell(heading).of(kind), note=note, also=also, exported=False)


class IncidentResource(RegisterResource):
    """事故の表: one row is one case."""

    id = Column("id", ID, note="このシステムの番号。出力した事故を修正する場合に使います。年度別一覧では不要です")
    number = Column(
        "number", NUMBER, NumberCell(), note="表の中の番号。省略できます",
        also=("No", "No.", "項番", "連番", "通番", "通し番号", "整理番号", "事案番号", "事故番号"),
    )  # fmt: skip
    kind = Column(
        "kind", KIND, KindCell(), required=True, note="例：誤送付 (6)。続く行は空欄で構いません",
        also=("種類", "類型", "区分", "分類", "態様", "事故種別", "事故の種別", "事故の種類", "事故区分", "事故類型",
              "事故の類型", "事案の種類", "事案の類型", "事案区分"),
    )  # fmt: skip
    told = Column(
        "told", TOLD, ToldCell(), required=True,
        note=f"例：{EXAMPLE}。元号のない年は令和です。発生日、発生元、数は別の列でも構いません",
        also=("概要", "事故の概要", "事故概要", "事故の内容", "事故内容", "事案の概要", "事案概要", "事案の内容",
              "事案内容"),
    )  # fmt: skip
    cause = Column(
        "cause", CAUSE, CauseCell(), required=True, note="「同上」は、上の行の原因に置き換えます",
        also=("発生原因", "事故の原因", "事故原因", "主な原因", "要因", "発生要因"),
    )  # fmt: skip
    cause_code = Column(
        "cause_code", CAUSE_CODE, CauseCodeCell(), note="登録してある分類の名称。省略できます",
        also=("原因分類", "原因区分"),
    )  # fmt: skip
    departments = Column(
        "departments", DEPARTMENTS, DepartmentsCell(), required=True,
        note="連名は改行、「、」、「・」または空白で区切ります",
        also=("所管課", "所管部署", "所管部課", "所管所属", "担当課", "担当部署", "担当所属", "主管課", "所属",
              "所属名", "課名", "部署", "部署名", "発生課", "発生部署", "発生所属"),
    )  # fmt: skip
    occurred = Column(
        "occurred", OCCURRED, OccurredCell(OCCURRED), note="例：令和3年5月14日、令和3年5月～7月、不明", exported=False,
        also=("発生年月日", "発生年月", "発生月", "発生月日", "発生日時", "発生時期", "発生", "発生した日",
              "発生した月", "事故発生日", "事案発生日", "年月日", "日付"),
    )  # fmt: skip
    noticed_on = Column(
        "noticed_on", NOTICED, NoticedCell(), note="発生日が不明の事故は、この日の年度に数えます", exported=False,
        also=("発覚年月日", "発覚日時", "判明日", "判明年月日", "発見日", "覚知日", "認知日", "気付いた日"),  # released
    )  # fmt: skip
    fiscal = _part("fiscal", YEAR, "発生日が不明の行と、日付に年のない行に使います", "発生年度")
    source = _part(
        "source", ACTOR, "例：直営、受託事業者、指定管理者、外部提供先",
        "起こした者", "発生主体", "行為者", "直営・委託の別",  # released
    )  # fmt: skip
    persons = _part(
        "persons", "人数", "例：2、約100、不明",
        "対象人数", "対象者数", "漏えい人数", "本人の数", "本人数", "影響人数", "人数（人）", "人数（名）",
    )  # fmt: skip
    items = _part("items", "件数", "例：37、2箱、不明", "対象件数", "漏えい件数", "漏えい等の件数", "件数（件）")
    households = _part("households", "世帯数", "例：8", "対象世帯数")
    quantities = _part(
        "quantities", "件数・人数", "単位を付けます。例：8世帯11名分、件数不明",
        "人数・件数", "件数（人数）", "人数（件数）", "件数等", "数量", "規模", "対象数", "影響のあった数",
    )  # fmt: skip
    quantities.hint = (re.compile("対象|影響|被害|該当|漏えい|漏洩|流出"), re.compile(COUNT_WITH_UNIT))
    data_items = Column(
        "data_items", "個人情報の項目", note="例：氏名、住所、口座番号", exported=False,
        also=("漏えいした情報", "漏えいした個人情報", "漏えいした項目", "漏えい項目", "漏えい情報", "漏洩した情報",
              "漏えい等した情報", "漏えい等した個人情報", "漏えい等の項目", "漏えいした情報の項目", "流出した情報",
              "流出した個人情報", "個人情報の内容", "個人情報の種類", "含まれる個人情報", "情報の項目", "情報の内容"),
    )  # fmt: skip
    responses = Column(
        "responses", "対応状況", follow_up_columns.PointsCell("responses"), note="経緯に登録します", exported=False,
        also=("対応", "対応内容", "対応経過", "事後の対応", "事後対応", "事故後の対応", "その後の対応", "発生後の対応",
              "本人への対応", "対応の状況"),
    )  # fmt: skip
    damage = Column(
        "damage", "二次被害", follow_up_columns.DamageCell(), note="例：なし、あり（不審な電話）", exported=False,
        also=("二次被害の有無", "二次被害の状況", "二次被害の内容", "二次被害のおそれ", "2次被害", "2次被害の有無"),
    )  # fmt: skip
    measures = Column(
        "measures", "再発防止策", follow_up_columns.PointsCell("measures"), note="1行に1つ", exported=False,
        also=("再発防止", "再発防止対策", "再発防止措置", "再発防止の取組", "再発防止のための措置", "防止策", "改善策",
              "今後の対策", "対策"),
    )  # fmt: skip

    def get_queryset(self) -> QuerySet:
        """Every case."""
        return Incident.objects.order_by("pk")

    def iter_queryset(self, queryset: QuerySet) -> Iterator[dict[str, Any]]:
        """The states of the cases, `CHUNK` at a time."""
        return map(state_of, with_parts(queryset).iterator(CHUNK))

    def arrange(self, records: Sequence[Record], labels: Sequence[str]) -> tuple[Sequence[Record], Sequence[str]]:
        """One record for each incident; in a list, with its departments parted so that each can be matched."""
        records = merge_continuation_rows(records)
        if has_date_columns(labels):
            list_departments(records, DepartmentDirectory(self.today, asks=True).knows)
        return records, labels

    def open_book(self, dataset: Dataset) -> None:
        """The rows read together, and the cases that they may mean."""
        rows = dataset.dict
        self.is_list = has_date_columns(rows[0])
        self.directory = DepartmentDirectory(self.today, asks=self.is_list)
        self.rows = read_table(rows, self.lines, self.directory.knows)
        for column in self.columns:
            if isinstance(column.widget, TableCell):
                column.widget.rows = self.rows
        self.kinds: dict[str, list[IncidentKind]] = defaultdict(list)
        for kind in IncidentKind.objects.all():
            self.kinds[kind.name].append(kind)
        self.codes = {code.name: code for code in CauseCode.objects.all()}
        self.fields["kind"].widget.names = {name_key(name): name for name in self.kinds}
        self.fields["cause_code"].widget.names = {name_key(name): name for name in self.codes}
        self.fields["departments"].widget.directory = self.directory
        ids = {line: id_text(row) for line, row in zip(self.lines, rows, strict=True)}
        self.cases = CaseBook(self.rows, ids, self.directory, locking=self.locking)
        self.taken: dict[Any, int] = {}
        self.year = self._printed_year()
        listed = [name for name in follow_up_columns.LISTS if self.fields[name].label in rows[0]]
        self.points = {name: follow_up_columns.stored_points(name) for name in listed}

    def _printed_year(self) -> int:
        """The 年度 of a printed table, which counts its kinds and has each number once; 0 for any other file."""
        numbered = [row for row in self.rows.values() if row.tokens]
        is_printed = not self.is_list and any(row.kind.is_counted for row in numbered)
        if not is_printed or len({row.number for row in numbered}) < len(numbered):
            return 0
        years = Counter(row.year for row in numbered if row.year <= fiscal_year.of(self.today))
        return years.most_common(1)[0][0] if years else 0

    def find(self, draft: Draft, row: Any) -> Faults:
        """The case of the row, each once."""
        read = self.rows[draft.line]
        draft.remarks += read.facts.remarks
        if self.is_list and read.kind.name and not row[KIND]:
            draft.remarks.append(Remark(KIND, f"上の行と同じ「{read.kind.name}」と読みました。"))
        case, faults = self.cases.find(read, draft.remarks)
        if case is not None:
            draft.standing, draft.state = case, state_of(case)
            draft.state |= {name: points[case.pk] for name, points in self.points.items()}
        if faults or (case is None and read.told is None):
            return faults
        key = case.pk if case else (read.number, str(read.told), *read.shared)
        other = self.taken.setdefault(key, draft.line)
        if other != draft.line and (case or read.number):
            return {"": [f"{other}行目と同じ事故です。"]}
        if other != draft.line:
            draft.remarks.append(
                Remark(TOLD, f"{other}行目と同じ内容ですが、別の事故として取り込みます。", is_guess=True)
            )
        return {}

    def settle(self, draft: Draft) -> None:
        """Of a new case: which of its departments are kept by their names only."""
        if draft.is_new:
            known = self._departments(draft)
            draft.remarks += [
                Remark(DEPARTMENTS, f"「{one.name}」は組織にないため、名称だけを残します。", {"department": one.name})
                for one in draft.values["departments"]
                if one.name not in known
            ]

    def twins_asked(self) -> plausibility_questions.Asked:
        """New cases that may be stored ones in other words."""
        new = {draft.line: draft for draft in self.drafts if draft.is_new and not draft.faults}
        taken = {draft.standing.pk for draft in self.drafts if not draft.is_new}
        for line, key, text in self.cases.near_twins([self.rows[line] for line in new], taken):
            yield new[line], Question(TOLD, NEAR_CASE.format(key=key, told=text[:40]), is_risky=True)

    def values_of(self, draft: Draft) -> dict[str, str]:
        """With what is stored though no export has it."""
        noticed_on = draft.values.get("noticed_on")
        more = {
            self.fields[name].label: self.fields[name].show(draft.values[name])
            for name in _AFTER
            if name in draft.values
        }
        return super().values_of(draft) | ({NOTICED: noticed_on.text} if noticed_on else {}) | more

    def title_of(self, draft: Draft, row: Any) -> str:
        """「14　紛失　令和3年12月　石神井保健相談所、大泉保健健康相談所」."""
        told, state = draft.target("told"), draft.standing.status if draft.standing else IncidentStatus.CLOSED
        parts = [
            draft.target("number", ""),
            draft.target("kind", ""),
            occurrence.display(told.occurred_on) if told else "",
            "、".join(one.name for one in draft.target("departments", ())),
            "" if state == IncidentStatus.CLOSED else f"（{IncidentStatus(state).label}）",
        ]
        return "　".join(filter(None, parts))

    def faults_of(self, draft: Draft) -> Faults:
        """What a closed case must have, what the table of cases refuses, and a case that is not closed."""
        if draft.standing is not None and draft.standing.status != IncidentStatus.CLOSED:
            return {"": [UNDER_WAY.format(state=draft.standing.get_status_display())]}
        is_by_id = draft.values.get("id") and not self.corrects
        if is_by_id and self.cases.is_stranger(self.rows[draft.line], draft.standing):
            return {"id": [STRANGER.format(name=draft.standing.summary[:60])]}
        asked = {
            "cause": (draft.target("cause"), "原因を入力してください。"),
            "departments": (draft.target("departments"), "所管を入力してください。"),
        }
        missing = {name: [words] for name, (there, words) in asked.items() if not there}
        faults = missing or self._day_faults(draft) or self._kind_faults(draft)
        return faults or self._model_faults(draft)

    def _day_faults(self, draft: Draft) -> Faults:
        told, row = draft.target("told"), self.rows[draft.line]
        day = told.occurred_on
        column = "occurred" if "occurred" in draft.values else "told"
        for name, one in (("noticed_on", draft.values.get("noticed_on", BLANK)), (column, day)):
            if occurrence.is_after(one, self.today):
                return {name: [NOT_YET.format(day=occurrence.display(one))]}
        if self.year and row.tokens and row.year != self.year:
            one, other = fiscal_year.label(row.year), fiscal_year.label(self.year)
            words = f"{one}の事故です。番号のある表には、1つの年度（{other}）の事故だけを入れてください。"
            return {"told": [f"{words}年が正しいときは、番号の列を取り込まないでください。"]}
        return {}

    def _kind_faults(self, draft: Draft) -> Faults:
        if self._kind(draft) is not None:
            return {}
        day = occurrence.display(draft.target("told").occurred_on)
        return {"kind": [NOT_IN_USE.format(kind=draft.target("kind"), day=day)]}

    def _kind(self, draft: Draft) -> IncidentKind | None:
        """The kind of that name at the time of the case; one that is not distinguished then is none."""
        name, day = draft.target("kind"), draft.target("told").occurred_on.start or self.today
        if draft.standing is not None and draft.standing.kind.name == name:
            return draft.standing.kind
        there = [kind for kind in self.kinds.get(name, []) if in_force(kind, day)]
        return there[-1] if there else None

    def _model_faults(self, draft: Draft) -> Faults:
        case = self._new_case(draft, "", uuid4()).incident if draft.is_new else self._corrected(draft)
        try:
            case.clean_fields(exclude=["kind", "department", "token"])
            case.clean()
        except ValidationError as error:
            found: Faults = defaultdict(list)
            for name, messages in error.message_dict.items():
                found["" if name == NON_FIELD_ERRORS else _COLUMN_OF.get(name, "")] += messages
            return dict(found)
        if draft.is_new:
            return {}
        if left := overtaken(case, [Quantity(**figure._asdict()) for figure in draft.target("told").figures]):
            return {"told": [LEAVES_ANSWER.format(words="".join(question.contradiction for question in left))]}
        return {}

    def kind_of(self, draft: Draft) -> str:
        """What writing the row would be."""
        return "終了した事故として新規" if draft.is_new else "訂正"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """New cases all at once, corrections one by one."""
        new = [draft for draft in drafts if draft.is_new]
        cases = [self._new_case(draft, reason, self.cases.new_token(self.rows[draft.line])) for draft in new]
        take_over(cases, actor=actor, reason=reason)
        for name in self.points:
            pairs = zip(cases, (draft.values.get(name, ()) for draft in new), strict=True)
            rows = [row for case, points in pairs for row in follow_up_columns.new_rows(name, case.incident, points)]
            create_all_as(rows, actor, action=ACTION, reason=reason)
        for done, draft in enumerate((draft for draft in drafts if not draft.is_new), start=len(new) + 1):
            figures, shared = draft.target("told").figures, draft.target("departments")
            case = self._corrected(draft)
            correct(case, shared=shared, figures=figures, actor=actor, reason=reason)
            follow_up_columns.correct_points(case, draft.values, actor=actor, action=ACTION, reason=reason)
            step(done, len(drafts))

    def _new_case(self, draft: Draft, file_name: str, token: UUID) -> TableCase:
        row = self.rows[draft.line]
        return closed_case(
            kind=self._kind(draft),
            shared=draft.values["departments"],
            figures=draft.values["told"].figures,
            known=self._departments(draft),
            token=token,
            source_note=f"{file_name[:200]}　{row.number or draft.line}番",
            cause_code=self.codes.get(draft.target("cause_code", "")),
            **_fields(draft),
        )

    def _corrected(self, draft: Draft) -> Incident:
        case = copy(draft.standing)
        case.kind, case.cause_code = self._kind(draft), self.codes.get(draft.target("cause_code", ""))
        if case.title == title_of(draft.state["kind"], draft.state["departments"]):
            case.title = title_of(draft.target("kind"), draft.target("departments"))
        for name, value in _fields(draft).items():
            setattr(case, name, value)
        return case

    def _departments(self, draft: Draft) -> dict[str, Department]:
        return self.directory.tied(draft.values["departments"], draft.values["told"].occurred_on)


def _fields(draft: Draft) -> dict[str, Any]:
    told: Told = draft.target("told")
    damage = draft.target("damage", follow_up_columns.Damage())
    return {
        "occurred_on": told.occurred_on,
        "noticed_on": draft.target("noticed_on", BLANK),
        "summary": told.summary,
        "actor": told.actor,
        "actor_note": told.actor_note,
        "cause": draft.target("cause"),
        "data_items": draft.target("data_items", ""),
        "secondary_damage": damage.code,
        "secondary_damage_note": damage.note,
    }


def register_resource() -> None:
    """Called when the application starts. Only the office takes cases over, so an import asks for that too."""
    registers.register(
        registers.Register("incidents", "事故", IncidentResource, "incident_list", also="accept_incident")
    )
