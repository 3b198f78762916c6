"""The form that issues an incident's document and optionally records it among the notified parties."""

from typing import Any

from django import forms

from incidents.duties.forms.tellings import MOST_PERSONS
from incidents.models import LEAK_REPORTS, Reach, Statement
from incidents.statements.paper_kind import RECIPIENTS
from incidents.statements.personal_name_check import possible_names
from incidents.statements.recipients import follow_up_recipient_count, notice_recipients
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.forms import TwoColumnLockForm

_FIRST = "first"  # persons with no notice yet, when others need a supplement; Reach.OWED covers both
_BOTH = "上の両方"


class IssueForm(TwoColumnLockForm):
    """The form that issues (発出) an incident's document."""

    allow_missing = forms.BooleanField(
        label="外字・未対応文字を〓で印刷する",
        required=False,
    )

    def __init__(self, *args: Any, statement: Statement, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._sizes: dict[str, int] = {}
        if statement.kind in RECIPIENTS:
            self._add_telling_fields(statement)
        if statement.status == PaperStatus.DRAFT and (words := "」「".join(possible_names(statement))):
            label = f"「{words}」は、記載してよい（氏名や、伏せるべき名称ではない）"
            self.fields["names_checked"] = forms.BooleanField(label=label, required=False)

    def _add_telling_fields(self, statement: Statement) -> None:
        self.fields["records_telling"] = forms.BooleanField(
            label="「報告・通知先」にも記録する",
            required=False,
            initial=True,
            help_text="送付を登録したときに、送付日の日付で記録します。",
        )
        self.SECTIONS = (("報告・通知先への記録", ("records_telling",)),)
        if statement.kind not in LEAK_REPORTS:
            self._add_recipient_fields(statement)

    def _add_recipient_fields(self, statement: Statement) -> None:
        """Add the fields for which group of affected persons receives the notice, and how many.

        A choice may show its group's size, which is recorded unless the user enters another number.
        """
        groups, reach, number = notice_recipients(statement)
        labels = {key: label for key, label in Reach.choices if key != Reach.UNDELIVERED}
        is_mixed = bool(reach) and 0 < groups.owed_again < groups.owed
        if is_mixed:
            labels = {_FIRST: labels.pop(Reach.OWED), Reach.ADDED: labels[Reach.ADDED], Reach.OWED: _BOTH} | labels
        if not groups.owed_again:
            del labels[Reach.ADDED]
        is_asked = reach and (groups.reached or groups.gap)
        if is_asked and number:
            self._sizes = {
                _FIRST: groups.owed - groups.owed_again,
                Reach.OWED: 0 if reach == Reach.ADDED else groups.owed or groups.excused,
                Reach.ADDED: groups.owed_again,
                Reach.RETURNED: groups.returned,
                Reach.TOLD: follow_up_recipient_count(statement.incident, groups),
            }
            sized = {key: f"{label}（{self._sizes[key]:,}人）" for key, label in labels.items() if self._sizes[key]}
            # A total that fell may hide persons who were added.
            labels = sized if groups.owed or not groups.dropped else {Reach.OWED: labels[Reach.OWED]} | sized
            number = None
        heading = f"送る人数（{number:,}人）の変更" if number else "送る人数の変更"
        self.SECTIONS = ((heading, ("persons", "records_telling")),)
        dropped = f"ほかに、通知の後で対象から外れた方が{groups.dropped:,}人います。" if groups.dropped else ""
        self.fields["reach"] = forms.ChoiceField(
            label="通知の相手",
            choices=list(labels.items()),
            required=False,  # needed to issue, but not to request approval
            initial="" if is_mixed else reach,
            widget=forms.RadioSelect if is_asked else forms.HiddenInput,
            help_text=f"{groups}{dropped}通知済みの本人に再度送る場合は、通知した人数は増えません。",
        )
        self.needed = self.needed | {"reach"}
        self.fields["persons"] = forms.IntegerField(
            label="送る人数",
            required=False,
            min_value=1,
            max_value=MOST_PERSONS,
            initial=number,
            help_text="空欄は全員です。一部の本人に送る場合は、残りの通知が「対応の手順」に残ります。",
        )

    def clean(self) -> dict[str, Any]:
        given: dict[str, Any] = super().clean() or self.cleaned_data
        if size := self._sizes.get(given.get("reach", "")):
            given["persons"] = given.get("persons") or size
        if given.get("reach") == _FIRST:
            given["reach"] = Reach.OWED
            if not given.get("persons"):
                self.add_error("persons", "未通知の本人のうち、送る人数を入力してください。")
        return given
