"""Forms for the roster of designated staff, training courses and attendance."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from django import forms
from django.core import signing
from django.utils import timezone

from nerima_core.common.inclusive_end_dates import LastDayForm
from nerima_core.common.plausibility.codes import conversion_warning
from nerima_core.common.plausibility.kinds import ValueKind, implausibility_warning
from nerima_core.common.row_fields import MOST_ROWS, Column, RowsFormField
from nerima_core.common.tables.limits import MAX_BYTES
from nerima_core.common.values.dates import DateDirection
from nerima_core.exchange.forms import UploadForm
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import StepForm, TwoColumnForm, TwoColumnLockForm, date_field
from oversight.assessments.models import AssessedWork
from oversight.audits.forms.boxes import sections_today
from oversight.safeguards.board.evidence import Trainee
from oversight.safeguards.forms.base import RosterFileField, RowForm
from oversight.safeguards.imports import RosterLine, RosterTable
from oversight.safeguards.models import WARD_POSTS, Course, Designation, DesignationKind
from oversight.safeguards.services import courses, roster

_SALT = "roster table"
_PERSON = (Column("number", "職員番号"), Column("name", "氏名", needed=True), Column("post", "職名"))


class DesignateForm(TwoColumnForm):
    """The form for adding people to the roster of staff designated for security safeguards (名簿への登録).

    They come from entered or pasted rows, or from a file.
    """

    department = forms.ModelChoiceField(label="所管課", queryset=Department.objects.none(), required=False)
    kind = forms.ChoiceField(label="区分", choices=DesignationKind.choices)
    work = forms.ChoiceField(label="事務", required=False)
    valid_from = date_field("指定日", initial=timezone.localdate)
    work_name = forms.CharField(label="一覧にない事務の名称", max_length=200, required=False)
    people = RowsFormField(
        label="職員",
        columns=_PERSON,
        help_text=f"{MOST_ROWS}人まで。変更履歴に残るため、職員番号、氏名、職名のほかは入力しないでください。",
    )
    file = RosterFileField(
        label="名簿のファイル",
        required=False,
        help_text="CSVまたはExcel。見出しは、職員番号、氏名、職名です。"
        "所管課、区分、事務、指定日、解除日（この日から解除）の列があれば、その値を優先します。",
    )
    # the signed rows of the previewed file
    table = forms.CharField(widget=forms.HiddenInput, required=False, max_length=MAX_BYTES)
    optional_notes = {"work": "事務取扱担当者は必須", "people": "入力またはファイル", "file": "入力またはファイル"}

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        fields: Any = self.fields
        fields["department"].queryset = rules.permitted(sections_today(), actor, "designate_staff")
        fields["department"].empty_label = "指定しない（ファイルの列による）"
        works = AssessedWork.objects.standing().filter(ended_on=None)
        if not rules.may_on_all(actor, "designate_staff"):
            fields["department"].required, fields["department"].empty_label = True, None
            fields["kind"].choices = [one for one in DesignationKind.choices if one[0] not in WARD_POSTS]
            works = works.filter(AssessedWork.owned_by(actor.department_ids_today))
        listed = rules.permitted(Designation.objects.lasting(timezone.localdate()), actor, "designate_staff")
        others = (
            listed.filter(work=None).exclude(work_name="").order_by("work_name").values_list("work_name", flat=True)
        )
        names = dict.fromkeys([*works.values_list("name", flat=True), *others.distinct()])
        fields["work"].choices = [("", "一覧にない事務・指定しない"), *((name, name) for name in names)]

    def clean(self) -> dict[str, Any]:
        """Require the people to come either from entered rows or from a file, but not both.

        The work (事務) that they handle may be chosen from the list or typed, but not both. The rows of a previewed
        file are restored from the hidden field.
        """
        given = super().clean() or {}
        if given.get("table") and not (given.get("file") or given.get("people")):
            with suppress(signing.BadSignature):
                rows, notes = signing.loads(given["table"], salt=_SALT)
                given["file"] = RosterTable([RosterLine(*row) for row in rows], notes)
        if not {"people", "file"} & self.errors.keys() and bool(given.get("people")) == bool(given.get("file")):
            self.add_error("people", "職員を入力するか、名簿のファイルを添付するか、どちらか一方にしてください。")
        if given.get("work") and given.get("work_name"):
            self.add_error("work_name", "一覧の事務を選択した場合は、空欄にしてください。")
        return given

    def add_confirmation_checkboxes(self) -> bool:
        """Add a confirmation checkbox for each suspicious staff number and each suspicious new name in the file.

        Returns whether any of them is still unchecked.
        """
        rows = self.cleaned_data["file"].rows if self.cleaned_data["file"] else ()
        names = ((line.cells.get("name", ""), line.place) for line in rows)
        asked = {
            name: f"{place}：{words}"
            for name, place in names
            if (words := implausibility_warning(name, ValueKind.PERSON))
        }
        known = set(Designation.objects.standing().values_list("name", flat=True)) if asked else set()
        choices = [(name, words) for name, words in asked.items() if name not in known]
        choices += _number_warnings(rows)
        if choices:
            self.fields["confirmed_names"] = forms.MultipleChoiceField(
                label="このままでよい氏名・職員番号", choices=choices, widget=forms.CheckboxSelectMultiple,
                help_text="誤りがあれば、ファイルを修正して添付し直してください。",
            )  # fmt: skip
        return bool(choices) and not set(dict(choices)) <= set(self["confirmed_names"].value())

    def store_previewed_rows(self) -> None:
        """Store the file's signed rows in a hidden field, because a browser does not resend the file
        after the preview.
        """
        table = self.cleaned_data["file"]
        self.data = data = self.data.copy()  # type: ignore[attr-defined]
        data["table"] = signing.dumps([table.rows, table.notes], salt=_SALT, compress=True)

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `designate_staff`: the people to add to the roster, and their default
        values.
        """
        given = self.cleaned_data
        typed = [RosterLine(f"{at}行目", cells) for at, cells in enumerate(given["people"], start=1)]
        defaults = {name: given[name] for name in ("department", "kind", "valid_from")}
        defaults["work_name"] = given["work"] or given["work_name"]
        return {"lines": typed or given["file"].rows, "defaults": defaults}


class DesignationForm(LastDayForm, RowForm, TwoColumnLockForm):
    """The form for editing or ending a person's designation (指定) to a post or work in the security
    safeguards roster.
    """

    model, VALUES = Designation, roster.FIELDS

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ask_last_day(Designation)


class CourseForm(RowForm):
    """The form for planning a training course."""

    model, VALUES = Course, courses.FIELDS


class EditCourseForm(CourseForm, TwoColumnLockForm):
    """The form for editing an existing training course, with optimistic locking."""


class ImportAttendanceForm(UploadForm):
    """The form for uploading a course's attendance list.

    If the list names just one course and it is a different one, the import's review page asks the user about it.
    """

    attended_on = date_field("受講した日", required=False, side=DateDirection.PAST)
    optional_notes = {"attended_on": "一覧に日付がない場合"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["file"].label = "受講者の一覧"


class TickAttendanceForm(StepForm):
    """The form for recording attendance, with a group of checkboxes for each course that has absentees."""

    attended_on = date_field("受講した日", initial=timezone.localdate, side=DateDirection.PAST)
    is_excused = forms.BooleanField(label="受講ではなく、免除として登録する（休職中など）", required=False)

    def __init__(self, *args: Any, trainees: Sequence[Trainee], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.courses, boxes = {}, {}
        for course in dict.fromkeys(one.course for one in trainees):
            # A submitted form may select a person whom another user has recorded meanwhile, so keep that choice valid.
            own = [one for one in trainees if one.course == course]
            people = {one.number: f"{one.name}（{one.number}）" for one in own if not one.attendance}
            if self.is_bound:
                sent = self.data.getlist(f"course_{course.pk}")  # type: ignore[attr-defined]
                people |= {one.number: f"{one.name}（{one.number}）" for one in own if one.number in sent}
            if people:
                self.courses[f"course_{course.pk}"] = course
                boxes[f"course_{course.pk}"] = forms.MultipleChoiceField(
                    label=course.title, choices=people.items(), required=False, widget=forms.CheckboxSelectMultiple
                )
        self.fields = {**boxes, **self.fields}

    def clean(self) -> dict[str, Any]:
        """Require at least one person to be selected."""
        given = super().clean() or {}
        if not any(given.get(name) or name in self.errors for name in self.courses):
            self.add_error(None, "受講した職員を、1人以上選択してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `record_attendance`, with the selected staff numbers by
        course as `ticks`.
        """
        given = dict(self.cleaned_data)
        ticks = {course: numbers for name, course in self.courses.items() if (numbers := given.pop(name))}
        return {"ticks": ticks} | given


def _number_warnings(lines: Sequence[RosterLine]) -> list[tuple[str, str]]:
    """Return (staff number, warning) for each number whose format is suspicious.

    Missing leading zeros cause no warning, because the roster ignores them when it compares numbers.
    """
    doubts = {}
    for line in lines:
        number = line.cells.get("number", "")
        if words := conversion_warning(number):
            doubts[number] = f"{line.place}：{words}"
    return list(doubts.items())
