"""会議と出欠の入力らん."""

from collections.abc import Sequence
from datetime import date, time
from functools import partial
from typing import Any

from django import forms
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from councils.agenda.numbering import next_meetings, series_of, term_on
from councils.meetings import stretches
from councils.meetings.previous_input import values_before_undo
from councils.meetings.services.attendance import Entry, Row, office_holders, saved_row, stretches_of
from councils.meetings.services.meetings import EDITABLE
from councils.models import AgendaItem, Answer, Attendance, Body, Meeting, MeetingStatus, Office, Restart, Term
from nerima_core.common import wareki
from nerima_core.common.formfields import ClockField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import long_text, reason_text
from nerima_core.web.forms import date_field, textarea_field, textarea_widget

COUNT = {"class": "num-in", "inputmode": "numeric"}
MOST = 999
_WRITTEN = ("is_written", "replies_due_on")


def count_field(label: str, *, least: int = 0, most: int = MOST, **options: Any) -> forms.IntegerField:
    """A box for a number, which may be unknown unless it is `required`."""
    options.setdefault("required", False)
    return forms.IntegerField(label=label, min_value=least, max_value=most, widget=forms.TextInput(COUNT), **options)


class MeetingForm(ProjectForm):
    """What the forms of a new and of an existing meeting share."""

    held_on = date_field("開催日")
    starts_at = ClockField(label="開会の時刻", required=False)
    place = forms.CharField(label="場所", required=False, max_length=200)
    papers_due_on = date_field("資料の提出期限", required=False, help_text="期限カレンダーに表示します。")
    is_closed = forms.BooleanField(label="会議を非公開にする", required=False)
    closed_ground = textarea_field("非公開の理由", required=False, help_text="内部の記録です。公表しません。")

    is_written = forms.BooleanField(
        label="書面開催にする",
        required=False,
        help_text="開催日は、結果の日付とする日です。時刻と場所は保存しません。書面開催の可否は、条例や規則で確認してください。",
    )
    replies_due_on = date_field("書面の回答期限", required=False)
    optional_notes = {
        "closed_ground": "非公開のときは必須",
        "replies_due_on": "書面開催のときは必須",
        "term": "空欄のときは日付から判断",
        "number": "後の日の会議があるときは必須",
    }

    def clean(self) -> dict[str, Any]:
        """A closed meeting needs its ground, and a written one its deadline."""
        given = super().clean()
        if given.get("is_written") and given.get("replies_due_on", True) is None:
            self.add_error("replies_due_on", "書面開催には、回答期限が必要です。")
        if given.get("replies_due_on") and not given.get("is_written"):
            self.add_error("replies_due_on", "「書面開催にする」を選択するか、回答期限を空欄にしてください。")
        if given.get("is_closed") and not given.get("closed_ground"):
            self.add_error("closed_ground", "非公開の会議には、その理由が必要です。")
        return given

    def arguments(self) -> dict[str, Any]:
        """What was typed, with is_public in the place of the box."""
        given = self.cleaned_data.copy()
        del given["is_written"]
        return given | {"is_public": not given.pop("is_closed")}


def usual_body() -> Body | None:
    """審議体 of the latest meeting; before the first one the only body there is, if there is but one."""
    latest = Meeting.objects.select_related("body").order_by("-held_on", "-pk").first()
    if latest is not None:
        return latest.body
    bodies = Body.objects.all()[:2]
    return bodies[0] if len(bodies) == 1 else None


class CreateMeetingForm(MeetingForm):
    """会議の登録."""

    body = forms.ModelChoiceField(label="審議体", queryset=Body.objects.all(), empty_label="選択してください")
    term = forms.ModelChoiceField(
        label="期", queryset=Term.objects.none(), required=False, empty_label="開催日から自動で設定"
    )
    number = count_field("回", least=1)
    field_order = ("body", "term", "number", "held_on", "starts_at", "place", "papers_due_on", *_WRITTEN)
    lacks_body = False

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["body"].initial = usual_body()
        self.fields["term"].queryset = Term.objects.select_related("body").order_by("body", "-number")
        self.fields["term"].label_from_instance = lambda term: f"{term.body.short_name}　{term}"
        if not self.fields["body"].initial and not Body.objects.exists():
            self.fields["body"].help_text = "審議体が未登録です。先に登録してください。"
            self.lacks_body = True
        self._prepare_term(self.fields["body"].initial, timezone.localdate())
        coming = "、".join(next_meetings(timezone.localdate()))
        self.fields["number"].help_text = (
            f"空欄の場合は、つぎの回とします（本日開催の場合は、{coming}）。" if coming else ""
        )

    def _prepare_term(self, body: Body | None, today: date) -> None:
        """Where the dates cannot tell the 期, the page shows the latest one, or says that there is none."""
        if body is None or not _counts_by_term(body, today) or term_on(body, today):
            return
        field = self.fields["term"]
        field.initial = next((term for term in body.terms.order_by("-number") if term.holds(today)), None)
        if field.initial is None:
            words = '本日を含む期が登録されていません。先に<a href="{}">期を登録</a>してください。'
            field.help_text = format_html(words, reverse("begin_term"))

    def clean(self) -> dict[str, Any]:
        """A body that counts by 期 gets that of the day."""
        given = super().clean()
        body, day = given.get("body"), given.get("held_on")
        if body and day and "term" in given and not given["term"] and _counts_by_term(body, day):
            given["term"] = term_on(body, day)
            if given["term"] is None:
                self.add_error(
                    "term",
                    "開催日から期を特定できません。期を選択してください。該当する期がないときは、先に登録してください。",
                )
        if body and day and not self.errors and not given["number"]:
            self._refuse_number_out_of_turn(body, day, given["term"])
        return given

    def _refuse_number_out_of_turn(self, body: Body, day: date, term: Term | None) -> None:
        rule = body.rules.as_of(day).first()
        if rule is None:  # the service says so
            return
        later = Meeting.objects.filter(body=body, series=series_of(rule.session_restart, day, term), held_on__gt=day)
        if meeting := later.exclude(status=MeetingStatus.CANCELLED).order_by("held_on").first():
            message = (
                f"{meeting}は、これより後の{wareki.format_date(meeting.held_on)}の開催です。回を入力してください。"
                "開催の順にするときは、先にその会議の回を「会議を編集」で改めます。"
            )
            self.add_error("number", message)


def _counts_by_term(body: Body, day: date) -> bool:
    by_term = Q(session_restart=Restart.TERM) | Q(consultation_restart=Restart.TERM)
    return body.rules.as_of(day).filter(by_term).exists()


class EditMeetingForm(MeetingForm):
    """会議の編集."""

    number = count_field("回", least=1, required=True)
    ends_at = ClockField(label="閉会の時刻", required=False)
    observers = count_field("傍聴人の数")
    field_order = ("number", "held_on", "starts_at", "ends_at", "place", "papers_due_on", "observers", *_WRITTEN)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, meeting: Meeting) -> dict[str, Any]:
        """What the boxes show."""
        shown = {name: getattr(meeting, name) for name in (*EDITABLE, *_WRITTEN, "lock")}
        days = {name: wareki.format_date(day, "short") for name, day in shown.items() if isinstance(day, date)}
        return shown | days | {"is_closed": not meeting.is_public}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = super().arguments()
        return {"lock": given.pop("lock"), "values": given}


class ConveneForm(ProjectForm):
    """開催通知."""

    issuer = forms.CharField(
        label="発信者", required=False, max_length=200, help_text="会長が招集するときは、会長の職名と氏名に改めます。"
    )
    has_seal = forms.BooleanField(label="公印を押す（未選択の場合は公印省略）", required=False)
    reply_by = date_field("出欠の回答期限", required=False)
    text = forms.CharField(label="追記事項", required=False, widget=textarea_widget(4), validators=[long_text])
    allow_missing = forms.BooleanField(label="外字・未対応文字は〓で印刷する", required=False)

    def __init__(self, *args: Any, is_written: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if is_written:  # the meeting has the deadline
            del self.fields["reply_by"]


class CloseMeetingForm(ProjectForm):
    """閉会."""

    starts_at = ClockField(label="開会の時刻")
    ends_at = ClockField(label="閉会の時刻")
    observers = count_field("傍聴人の数")
    carry_over = forms.BooleanField(label="結果のない議題を次回へ持ち越す", required=False)

    def __init__(self, *args: Any, is_written: bool = False, has_open_items: bool = True, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in ("starts_at", "ends_at", "observers") if is_written else ():
            del self.fields[name]
        if not has_open_items:
            del self.fields["carry_over"]

    @staticmethod
    def of(meeting: Meeting) -> dict[str, Any]:
        """The end is looked up only where the form is shown."""
        ends_at = meeting.ends_at or partial(_likely_end, meeting)
        return {"starts_at": meeting.starts_at, "ends_at": ends_at, "observers": meeting.observers}


def _likely_end(meeting: Meeting) -> time | None:
    """Return the time of a close that was undone, unless the meeting went on; else now, on the day itself."""
    closed_at: time | None = values_before_undo(meeting, "reopen_meeting", "ends_at").get("ends_at")
    if closed_at and not meeting.items.filter(Q(begun_at__gt=closed_at) | Q(outcome__taken_at__gt=closed_at)).exists():
        return closed_at
    now = timezone.localtime().replace(second=0, microsecond=0)
    return now.time() if now.date() == meeting.held_on else None


class CancelMeetingForm(ProjectForm):
    """中止."""

    reason = forms.CharField(label="中止の理由", widget=textarea_widget(3), validators=[reason_text])

    @staticmethod
    def of(meeting: Meeting) -> dict[str, Any]:
        return {"reason": values_before_undo(meeting, "undo_cancellation", "cancel_reason").get("cancel_reason")}


class UndoCancellationForm(ProjectForm):
    """中止の取消し."""

    reason = forms.CharField(label="理由", widget=textarea_widget(3), validators=[reason_text])
    number = count_field("回", least=1)
    optional_notes = {"number": "元の回を他の会議が使用している場合は必須"}


class AttendanceForm(ProjectForm):
    """出欠: one row of boxes for each member of the roster.

    Each box carries what it showed: whom somebody else changed meanwhile is not put back by this form.
    """

    CAME = [("", "（未入力）"), ("yes", "出席"), ("no", "欠席")]

    def __init__(self, *args: Any, attendances: list[Attendance], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.attendances = attendances
        for row in attendances:
            self._box(row, "answer", "回答", forms.ChoiceField, choices=Answer.choices)
            self._box(row, "note", "注記", forms.CharField, required=False, max_length=200)
            self._box(row, "came", "出席", forms.ChoiceField, choices=self.CAME, required=False)
            self._box(row, "when", "在席時間", forms.CharField, required=False, max_length=100)
            for name, value in self._boxes_of(row).items():
                self.fields[f"{name}-{row.pk}"].initial = value

    def _box(self, row: Attendance, name: str, label: str, kind: Any, **options: Any) -> None:
        field = kind(label=f"{label}：{row.member}", show_hidden_initial=True, **options)
        field.widget.attrs |= {"class": "in-d"}
        self.fields[f"{name}-{row.pk}"] = field

    def clean(self) -> dict[str, Any]:
        """在席時間 is read here, so that what is wrong stands beside its box."""
        given = super().clean()
        for row in self.attendances:
            name = f"when-{row.pk}"
            if given.get(name) and given.get(f"came-{row.pk}") != "yes":
                self.add_error(name, "在席時間を入力するときは、「出席」を選択してください。")
            try:
                given[name] = stretches.parse(given.get(name, ""))
            except ValueError as refusal:
                self.add_error(name, str(refusal))
        return given

    def rows(self) -> list[tuple[Attendance, list[Any]]]:
        """Each member with their boxes: answer, note, came, when."""
        return [
            (row, [self[f"{name}-{row.pk}"] for name in ("answer", "note", "came", "when")]) for row in self.attendances
        ]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {"entries": [Entry(row.pk, self._typed(row, given), self._shown(row)) for row in self.attendances]}

    def compare_with(self, rows: Sequence[Attendance]) -> None:
        """The next attempt is measured by what stands now for `rows`; what was typed stays."""
        again = self.data.copy()  # type: ignore[union-attr]  # a QueryDict while bound
        for row in rows:
            for name, value in self._boxes_of(row).items():
                again[self.add_initial_prefix(f"{name}-{row.pk}")] = value
        self.data = again

    @classmethod
    def _boxes_of(cls, row: Attendance) -> dict[str, str]:
        """What the four boxes show of a member as saved."""
        return {
            "answer": row.answer,
            "note": row.answer_note,
            "came": {None: "", True: "yes", False: "no"}[row.came],
            "when": stretches.format_stretches(stretches_of(row)),
        }

    @staticmethod
    def _typed(row: Attendance, given: dict[str, Any]) -> Row:
        came = {"": None, "yes": True, "no": False}[given[f"came-{row.pk}"]]
        when = tuple(given[f"when-{row.pk}"]) if came else ()
        return Row(given[f"answer-{row.pk}"], given[f"note-{row.pk}"], came, when)

    def _shown(self, row: Attendance) -> Row:
        """What the boxes had shown; a form without that, or with nonsense in it, is measured by what stands."""
        shown = {name: self.data.get(self.add_initial_prefix(f"{name}-{row.pk}")) for name in self._boxes_of(row)}
        try:
            when = stretches.parse(shown["when"] or "")
        except ValueError:
            return saved_row(row)
        if None in shown.values() or shown["came"] not in dict(self.CAME):
            return saved_row(row)
        return self._typed(row, {f"{name}-{row.pk}": value for name, value in (shown | {"when": when}).items()})


class ExceptionForm(ProjectForm):
    """One member who was absent, came late or left early."""

    attendance = forms.ModelChoiceField(
        label="委員", queryset=Attendance.objects.none(), empty_label="選択してください"
    )
    came = forms.ChoiceField(
        label="出欠", choices=[("", "選択してください"), ("no", "欠席"), ("yes", "出席（遅参・早退を含む）")]
    )
    when = forms.CharField(
        label="在席時間", required=False, max_length=100, help_text="例：10:20から、10:00から10:40まで"
    )

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, auto_id="member_%s", **kwargs)
        self.fields["attendance"].queryset = meeting.attendances.seated().select_related("appointment__member")
        for field in self.fields.values():
            field.widget.attrs["class"] = "in-d"

    def clean_when(self) -> list[stretches.Stretch]:
        """A time is that of somebody who came."""
        if self.cleaned_data["when"] and self.cleaned_data.get("came") == "no":
            raise forms.ValidationError("在席時間を入力するときは、「出席」を選択してください。")
        try:
            return stretches.parse(self.cleaned_data["when"])
        except ValueError as refusal:
            raise forms.ValidationError(str(refusal)) from refusal

    def arguments(self) -> dict[str, Any]:
        """The arguments of `record_presence`."""
        given = self.cleaned_data
        return {"attendance": given["attendance"], "came": given["came"] == "yes", "stretches": given["when"]}


class ChairForm(ProjectForm):
    """議長: an office or a member, from an item on."""

    office = forms.ChoiceField(label="役職", choices=[("", "役職なし（委員を選択）"), *Office.choices], required=False)
    attendance = forms.ModelChoiceField(
        label="委員", queryset=Attendance.objects.none(), required=False, empty_label="選択しない"
    )
    from_item = forms.ModelChoiceField(
        label="交代の時点", queryset=AgendaItem.objects.none(), required=False, empty_label="開会から"
    )

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        holders = office_holders(meeting)
        self.fields["office"].choices = [
            (value, f"{label}（{holders[value]}）" if value in holders else label)
            for value, label in self.fields["office"].choices
        ]
        self.fields["attendance"].queryset = meeting.attendances.seated().select_related("appointment__member")
        self.fields["from_item"].queryset = meeting.items.filter(is_removed=False)
