"""会議資料の入力らん."""

from typing import Any

from django import forms
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.forms import offer_matters
from councils.keeping import MOST
from councils.meetings.forms.meetings import count_field
from councils.models import AgendaItem, Meeting, MeetingAttachment, MeetingPaper
from councils.models.papers import MAX_FREE_PAPER
from incidents.models import Statement, StatementKind
from nerima_core.common.forms import ProjectForm
from nerima_core.common.text import parse_pk
from nerima_core.common.validators import long_text, text_up_to
from nerima_core.files.services import content_of
from nerima_core.web.forms import OptimisticLockForm, textarea_field

_PDF = {"accept": ".pdf", "data-limit": MOST}


def uploaded(file: Any) -> dict[str, Any]:
    """What a service takes of an uploaded file; nothing of none."""
    return {"content": file.read(), "file_name": file.name} if file else {}


class PaperForm(ProjectForm):
    """会議資料の編集."""

    number = count_field("資料番号", least=1, required=True)
    branch = count_field("枝番", help_text="資料54-1の「1」。枝番がない場合は空欄にします。")
    title = forms.CharField(label="標題", max_length=300)
    dated = forms.CharField(label="日付", required=False, max_length=60, help_text="例：平成25年1月17日")
    senders = textarea_field(
        "報告担当課", rows=2, required=False, validators=[text_up_to(400)], help_text="連名は1行に1課"
    )
    text = textarea_field(
        "本文",
        rows=20,
        required=False,
        validators=[text_up_to(MAX_FREE_PAPER)],
        help_text="１ 見出し、（１）項目、・箇条、【　】のまとまり。Wordから貼り付けられます。",
    )
    file = forms.FileField(
        label="PDFの差替え",
        required=False,
        widget=forms.FileInput(attrs=_PDF),
        help_text="未選択の場合は、現在のPDFのままです。配布済みのPDFは変わりません。",
    )
    on_desk = forms.BooleanField(label="机上配布", required=False)
    is_ready = forms.BooleanField(label="この資料を確定する", required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, paper: MeetingPaper, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if paper.paper_id or paper.file_id or paper.is_from_filing:
            for name in ("dated", "senders", "text"):
                del self.fields[name]
        if paper.paper_id or paper.is_from_filing:
            del self.fields["is_ready"]
        if not paper.file_id:
            del self.fields["file"]

    @classmethod
    def of(cls, paper: MeetingPaper) -> dict[str, Any]:
        """What the boxes show."""
        names = [name for name in cls.base_fields if name != "file"]
        return {name: getattr(paper, name) for name in names} | {"branch": paper.branch or None}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = {"is_ready": False, **self.cleaned_data}
        file = given.pop("file", None)
        return given | {"branch": given["branch"] or 0} | uploaded(file)


class AdditionForm(OptimisticLockForm):
    addition = textarea_field(
        "補足",
        rows=10,
        required=False,
        validators=[long_text],
        help_text="経緯など、記録票にないことを入力します。資料一式が確定するまで、変更できます。",
    )


class AddPaperForm(ProjectForm):
    """会議資料の追加: a text of its own, a PDF, or a paper that the application holds."""

    item = forms.ModelChoiceField(label="議題", queryset=AgendaItem.objects.none(), empty_label="選択してください")
    number = count_field("資料番号", least=1, help_text="空欄の場合は、つぎの番号を付番します。")
    branch = count_field("枝番")
    report = forms.ModelChoiceField(
        label="事故の報告書",
        queryset=Statement.objects.none(),
        required=False,
        empty_label="選択しない",
        help_text="発出済みの報告書のPDFを、そのまま資料にします。",
    )
    matter = forms.TypedChoiceField(label="運用状況・評価書", required=False, empty_value=None)
    title = forms.CharField(label="標題", required=False, max_length=300)
    file = forms.FileField(
        label="PDF",
        required=False,
        widget=forms.FileInput(attrs=_PDF),
        help_text="PDFがない場合は、つぎの画面で本文を入力します。",
    )
    on_desk = forms.BooleanField(label="机上配布", required=False)
    optional_notes = {"title": "空欄のときは報告書や議題の件名"}

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = meeting.items.filter(is_removed=False)
        today = timezone.localdate()
        reports = Statement.objects.issued().filter(kind=StatementKind.COUNCIL_REPORT)
        self.fields["report"].queryset = (
            matters.unreplaced(reports).select_related("file").order_by("-issued_on", "-pk")
        )
        held = [
            one
            for one in matters.pending_matters(today, also_listed=True)
            if one.code in ("annual-report", "assessment")
        ]
        offer_matters(self, "matter", held, "選択しない")
        has_choices = {"report": self.fields["report"].queryset.exists(), "matter": held}
        if item := parse_pk(self.initial.get("item", "")):
            self.initial["report"] = self.fields["report"].queryset.filter(incident__agenda_items=item).first()
            its = meeting.items.filter(pk=item).first()
            self.initial["matter"] = f"{its.matter_kind}-{its.matter_row}" if its and held else None
        for name, is_offered in has_choices.items():
            if not is_offered and not self.data.get(name):  # a choice that has gone meanwhile gets its error
                del self.fields[name]

    def clean(self) -> dict[str, Any]:
        """One PDF, not two."""
        given = super().clean()
        if given.get("report") and given.get("file"):
            self.add_error("file", "事故の報告書を選択したときは、PDFを選択しないでください。")
        if matter := given.get("matter"):
            given["content"] = matter.pdf(timezone.localdate())
            if given.get("report") or given.get("file"):
                self.add_error("matter", "運用状況か評価書を選択したときは、他の書類やPDFを選択しないでください。")
            elif given["content"] is None:
                self.add_error("matter", "PDFの評価書がありません。先に事務のページで、PDFを添付してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = dict(self.cleaned_data)
        file = given.pop("file")
        report = given.pop("report", None)
        if matter := given.pop("matter", None):
            given |= {"title": given["title"] or str(matter), "file_name": matter.file_name, "is_ready": True}
        given["title"] = given["title"] or (report or given["item"]).title
        if report:
            given |= {"content": content_of(report.file), "file_name": report.file.name, "is_ready": True}
        return given | {"branch": given["branch"] or 0} | uploaded(file)


class AttachForm(ProjectForm):
    """会議資料の添付: a PDF, or one that another paper of the meeting has."""

    name = forms.CharField(label="名称", max_length=200)
    file = forms.FileField(label="PDF", required=False, widget=forms.FileInput(attrs=_PDF))
    same_as = forms.ModelChoiceField(
        label="他の資料の添付と同一",
        queryset=MeetingAttachment.objects.none(),
        required=False,
        empty_label="選択しない",
        help_text="選択すると添付の印刷は1回となり、この資料には「同一のため省略する」と記載します。",
    )

    optional_notes = dict.fromkeys(["file", "same_as"], "どちらか一方は必須")

    def __init__(self, *args: Any, paper: MeetingPaper, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        rows = MeetingAttachment.objects.filter(
            paper__meeting=paper.meeting_id, is_removed=False, file__isnull=False, paper__is_removed=False
        )
        self.fields["same_as"].queryset = rows.exclude(paper=paper).select_related("paper")
        self.fields["same_as"].label_from_instance = lambda row: f"{row.paper.label}　{row.name}"

    def clean(self) -> dict[str, Any]:
        """One of the two."""
        given = super().clean()
        if bool(given.get("file")) == bool(given.get("same_as")):
            self.add_error("file", "PDFか、同一の添付のどちらか一つを選択してください。")
        return given


class DistributeForm(ProjectForm):
    """配布: the whole packet, or one paper alone (as on the desk of the day)."""

    paper = forms.ModelChoiceField(
        label="配布する資料", queryset=MeetingPaper.objects.none(), required=False, empty_label="資料一式"
    )
    note = forms.CharField(label="注記", required=False, max_length=200, help_text="例：事前送付、当日机上配布")
    is_double_sided = forms.BooleanField(
        label="両面印刷用にする", required=False, help_text="資料一式に余白のページを入れ、各資料を表面から始めます。"
    )
    allow_missing = forms.BooleanField(label="外字・未対応文字は〓で印刷する", required=False)

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["paper"].queryset = meeting.papers.filter(is_removed=False)
