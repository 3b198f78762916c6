"""Imports training attendance (受講記録) from an e-learning system's list, matching it to the roster by
staff number.
"""

import re
import uuid
from collections.abc import Sequence
from datetime import date
from functools import cached_property

from django.utils.timezone import localdate
from tablib import Dataset

from nerima_core.common import fiscal_year
from nerima_core.common.text import name_key
from nerima_core.common.values.dates import Around
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import Choice, Day, Name, Text, UnknownValueError, plain
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Remark
from nerima_core.exchange.lives import Faults
from nerima_core.exchange.options import Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.resources import RegisterResource, Step, no_step
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from oversight.safeguards.imports import PERSON, day_in
from oversight.safeguards.models import Course
from oversight.safeguards.models.roster import number_key
from oversight.safeguards.services.attendance import AttendanceBatch

CODE, ACTION = "attendance", "import_attendance"
COURSE, TITLE, RESULT, DAY = "登録先の研修", "研修名", "受講状況", "受講した日"
ATTENDED, ABSENT, EXCUSED = "修了", "未受講", "免除"
# These patterns are matched against `name_key`, which converts hiragana to katakana and letters to lower case.
_RESULTS = {
    ATTENDED: r"(受講|学習)?(修了|完了|終了|済|合格)(済)?ミ?|受講|補講|出席|[○〇◯✓]|100(\.0*)?%|completed?|passed",
    ABSENT: r"|未.*|(受講|学習|進行|実施)中|不合格|欠席|期限切レ|期限超過|[×✕x-]|[0-9]{1,2}(\.[0-9]*)?%|incomplete"
    r"|failed|not.*|inprogress|0",
    EXCUSED: "免除|対象外",
}
NO_RESULT = Question(
    RESULT,
    "ファイルに列がないため、修了としました。未受講の職員が含まれていないか確認してください。",
    True,
    is_lasting=True,
)
_TIME = re.compile(r"[\d:時分秒\s]+")  # a time of day, which e-learning systems append to their dates
Row = dict[str, str | None]


def label_of(course: Course) -> str:
    """Return the label that identifies the course in an imported table: its fiscal year and title."""
    return f"{course.plan.year_label} {course.title}"


def options_for(course: Course, attended_on: date | None) -> Options:
    """Return import options that apply the course, and the attendance date if given, to the rows of a list."""
    constants = {COURSE: label_of(course)} | ({DAY: format_date(attended_on)} if attended_on else {})
    return Options(constants=constants)


class CourseCell(Choice):
    """An import cell that selects a course of a fiscal year that is not closed."""

    def __init__(self) -> None:
        Text.__init__(self)

    def same(self, old: object, new: object) -> bool:
        return old == new

    @cached_property
    def labels(self) -> dict[Course, str]:  # type: ignore[override]
        """The label of each course that can be selected, loaded on first use."""
        courses = Course.objects.standing().filter(plan__closed_on=None).select_related("plan")
        return {course: label_of(course) for course in courses}

    @cached_property
    def codes(self) -> dict[str, Course]:  # type: ignore[override]
        """A dict from normalized label to course."""
        return {name_key(label): course for course, label in self.labels.items()}


class ResultCell(Text):
    """An import cell that reads an e-learning system's status text as attended, absent or excused."""

    def clean(self, value: object, row: object = None, **kwargs: object) -> str:
        """Return ATTENDED, ABSENT or EXCUSED for the cell's text. An empty cell means ABSENT.

        Raises UnknownValueError for any other text.
        """
        key = name_key(plain(value))
        if result := next((result for result, words in _RESULTS.items() if re.fullmatch(words, key)), ""):
            return result
        raise UnknownValueError(f"受講状況「{plain(value)[:20]}」は、修了、未受講、免除のどれですか。", _RESULTS)

    def options(self) -> list[str]:
        return list(_RESULTS)


class CourseDay(Day):
    """An import cell for a date. A missing year is taken from the row's course, whose column is read first."""

    def clean(self, value: object, row: object = None, *, draft: Draft | None = None, **kwargs: object) -> date | None:
        """Return the cell's date without its time, or None if the cell is empty."""
        course = draft.values.get("course") if draft else None
        return day_in(
            plain(value), Around.fiscal_year(course.plan.fiscal_year if course else fiscal_year.of(localdate()))
        )


class AttendanceResource(RegisterResource):
    """The import of a training attendance list (受講記録).

    A row that is skipped is counted as "not registered" (登録なし), with a remark that says why.
    """

    course = Column("course", COURSE, CourseCell(), required=True, note="列がなければ、つぎの画面で選択します")
    staff = Column("staff", "職員番号", Name(), required=True, also=PERSON["number"], note="名簿と照合します")
    name = Column("name", "氏名", Name(), also=PERSON["name"], note="名簿と異なる行は誤りです")
    result = Column(
        "result", RESULT, ResultCell(), note="修了、未受講、免除。合格、100%なども読み取ります",
        also=("合否", "修了状況", "受講状態", "学習状況", "ステータス", "出欠", "結果", "状況", "状態", "修了",
              "受講", "進捗率", "進捗"),
    )  # fmt: skip
    finished_on = Column(
        "finished_on", "修了日", CourseDay(), also=("修了日時", "完了日", "完了日時", "受講完了日", "受講完了日時"),
        note="受講した日より優先します",
    )  # fmt: skip
    day = Column("day", DAY, CourseDay(), also=("受講日", "受講日時", "実施日", "最終受講日", "最終受講日時"))
    title = Column(
        "title", TITLE, Name(), also=("研修", "研修の名称", "コース名", "コース", "講座名", "講座", "教材名"),
        note="他の研修の行は登録しません",
    )  # fmt: skip

    def __init__(self, token: uuid.UUID | None = None) -> None:
        super().__init__()
        self.token = token or uuid.uuid4()

    def open_book(self, dataset: Dataset) -> None:
        """Note whether the list has dates and which course titles it names. Rosters are loaded later, on first use."""
        self.sheets: dict[Course, AttendanceBatch] = {}
        self.has_days = any(record.file_text(DAY) for record in self.records)
        self.titles = {name_key(text) for text in dataset[TITLE] if text} if TITLE in dataset.headers else set()

    def find(self, draft: Draft, row: Row) -> Faults:
        # This import only adds rows, so there is no stored row to look up.
        return {}

    def title_of(self, draft: Draft, row: Row) -> str:
        """Return the row's staff number as its title."""
        return plain(row["職員番号"])[:60]

    def settle(self, draft: Draft) -> None:
        """Queue an imported row's training attendance for saving, or add a remark that says why it is skipped.

        Errors are stored in `draft.life`, as a dict from field name to messages.
        """
        draft.remarks = [one for one in draft.remarks if not _TIME.fullmatch(one.facts.get("unused", ""))]
        try:
            draft.life = {} if (why := self._why_not(draft)) else self._enter(draft)
        except DomainError as refusal:
            why, draft.life = "", {"course": [str(refusal)]}
        if why:
            words = f"{why}ため、登録しません。"
            draft.remarks.append(Remark("職員番号", words, is_guess="名簿" in why))
            draft.standing, draft.state = why, dict(draft.values)

    def _sheet(self, draft: Draft) -> AttendanceBatch:
        if not (course := draft.values["course"]):
            raise DomainError("研修を選択してください。")
        if course not in self.sheets:
            self.sheets[course] = AttendanceBatch(course, self.token, SYSTEM, ACTION, self.today, locking=self.locking)
        return self.sheets[course]

    def _why_not(self, draft: Draft) -> str:
        values, sheet = draft.values, self._sheet(draft)
        own, people = name_key(sheet.course.title), sheet.people.get(number_key(values["staff"]))
        if own in self.titles and name_key(values.get("title", "")) != own:
            return "他の研修の行の"
        if not (people and values["staff"]):
            return f"「{values['staff'][:20] or '空欄'}」は名簿にない"
        if "result" not in values:
            values["result"] = self._infer_result(draft, is_entered=people[0].number in sheet.entered)
        return "未受講の" if values["result"] == ABSENT else "登録済みの" * (people[0].number in sheet.entered)

    def _infer_result(self, draft: Draft, *, is_entered: bool) -> str:
        """Infer ATTENDED or ABSENT from the dates of a row that has no result column.

        Only a completion date (修了日) counts as proof, and only if no unmapped column could contradict it. Otherwise
        the user is asked to confirm an attendance.
        """
        record, is_finished = draft.record, "finished_on" in draft.values
        has_day = draft.values.get("day") and DAY not in record.given
        if not (draft.values["finished_on"] if is_finished else has_day or not self.has_days):
            return ABSENT
        if not is_entered and (record.unplaced or not is_finished):
            draft.questions.append(NO_RESULT)
        return ATTENDED

    def _enter(self, draft: Draft) -> Faults:
        values, sheet = draft.values, self._sheet(draft)
        people, is_excused = sheet.people[number_key(values["staff"])], values["result"] == EXCUSED
        if values.get("name") and name_key(values["name"]) not in {name_key(one.name) for one in people}:
            return {"name": [f"名簿の「{people[0].name}」と異なります。職員番号と名簿を確認してください。"]}
        for heading, text in draft.record.unplaced.items() if values["result"] == ATTENDED else ():
            if (key := name_key(text)) not in ("0", "-") and re.fullmatch(_RESULTS[ABSENT], key):
                words = f"列「{heading[:20]}」は「{text[:20]}」です。修了としてよいか確認してください。"
                draft.questions.append(Question(RESULT, words, is_risky=True, topic=heading))
        if self.titles and name_key(sheet.course.title) not in self.titles:
            if len(self.titles) > 1 or not values.get("title"):
                return {"title": [f"複数の研修の一覧です。この研修の行は「{sheet.course}」に修正してください。"]}
            words = f"一覧は、「{values['title'][:30]}」のものです。「{sheet.course}」と同じ研修ですか。"
            draft.questions.append(Question(TITLE, words, is_risky=True))
        values["day"] = values.get("finished_on") or values.get("day") or (self.today if is_excused else None)
        if values["day"] is None:
            return {"day": ["受講した日がありません。入力してください。"]}
        try:
            sheet.add(people[0], values["day"], is_excused)
        except ValueError as refusal:
            return {"finished_on" if values.get("finished_on") else "day": [str(refusal)]}
        return {}

    def faults_of(self, draft: Draft) -> Faults:
        """Return the errors that `settle` found in the row."""
        return dict(draft.life)

    def kind_of(self, draft: Draft) -> str:
        return "新規"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Save the new attendance rows. They share one token, so that they can be cancelled together."""
        rows = [row for sheet in self.sheets.values() for row in sheet.rows]
        bulk.create_all_as(rows, actor, action=ACTION, reason=reason)
