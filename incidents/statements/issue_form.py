"""The form by which a paper is issued, with its line among the contacts."""

from typing import Any

from django import forms

from incidents.duties.forms.tellings import MOST_PERSONS
from incidents.models import LEAK_REPORTS, Reach, Statement
from incidents.statements.paper_kind import RECIPIENTS
from incidents.statements.paper_names import doubtful_words
from incidents.statements.recipients import notice_recipients
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.forms import LockedForm


class IssueForm(LockedForm):
    """書類の発出."""

    allow_missing = forms.BooleanField(
        label="外字・未対応文字を〓で印刷する",
        required=False,
    )

    def __init__(self, *args: Any, statement: Statement, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if statement.kind in RECIPIENTS:
            self._ask_about_telling(statement)
        if statement.status == PaperStatus.DRAFT and (words := "」「".join(doubtful_words(statement))):
            label = f"「{words}」は、記載してよい（氏名や、伏せるべき名称ではない）"
            self.fields["names_checked"] = forms.BooleanField(label=label, required=False)

    def _ask_about_telling(self, statement: Statement) -> None:
        is_report = statement.kind in LEAK_REPORTS
        self.fields["records_telling"] = forms.BooleanField(
            label="「報告・通知先」にも記録する",
            required=False,
            initial=True,
            help_text="送付を登録したときに、送付日の日付で記録します。",
        )
        self.SECTIONS = (("報告・通知先への記録", ("records_telling",)),)
        if not is_report:
            groups, reach, number = notice_recipients(statement)
            heading = f"送る人数（{number:,}人）の変更" if number else "送る人数の変更"
            self.SECTIONS = ((heading, ("persons", "records_telling")),)
            unoffered = [Reach.UNDELIVERED] if groups.owed_again else [Reach.UNDELIVERED, Reach.ADDED]
            self.fields["reach"] = forms.ChoiceField(
                label="通知の相手",
                choices=[choice for choice in Reach.choices if choice[0] not in unoffered],
                required=bool(reach),  # a correction goes to those who had the paper
                initial=reach,
                widget=forms.RadioSelect if reach and (groups.reached or groups.gap) else forms.HiddenInput,
                help_text=f"{groups}通知済みの本人に再度送る場合は、通知した人数は増えません。",
            )
            self.fields["persons"] = forms.IntegerField(
                label="送る人数",
                required=False,
                min_value=1,
                max_value=MOST_PERSONS,
                initial=number,
                help_text="空欄は全員です。一部の本人に送る場合は、残りの通知が「対応の手順」に残ります。",
            )
