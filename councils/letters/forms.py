"""Forms for a consultation letter (諮問書) or an opinion (答申書)."""

from datetime import date

from django import forms

from councils.keeping import UPLOADS
from councils.letters import blockers
from councils.letters.letter_texts import SECTIONS
from councils.models import CouncilLetter
from nerima_core.common.validators import long_text, reason_text
from nerima_core.dispatches import kinds
from nerima_core.dispatches.numbers import NUMBER, number_field
from nerima_core.files.forms import CheckedFileField
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name
from nerima_core.web.forms import StepForm, TwoColumnLockForm, date_field, textarea_field


def day_note(letter: CouncilLetter) -> str:
    """Return the note that the letter's date is set when it is issued, or "" for an attached PDF.

    Users would otherwise expect the entered date or the confirmation date to be printed.
    """
    if letter.upload_id:
        return ""
    return f"{letter.get_kind_display()}の日付は、発出するときに決まります。"


class OrganField(forms.ModelChoiceField):
    """A choice among the organs (実施機関) that exist on a day, plus the one already chosen. Blank means the mayor."""

    def __init__(self, day: date, chosen: Department | None) -> None:
        head = organ_name()
        keys = [organ.pk for organ in Department.objects.as_of(day).filter(parent=None) if organ_name(organ) != head]
        if chosen is not None:
            keys.append(chosen.pk)
        organs = Department.objects.filter(pk__in=keys)
        super().__init__(organs, label="諮問する実施機関", required=False, empty_label=head, initial=chosen)

    def label_from_instance(self, obj: Department) -> str:
        return organ_name(obj)


def _upload_field(kind: str) -> CheckedFileField:
    help_text = "このシステムの外で作成した書類を使う場合のみ指定します。様式の代わりに、そのPDFを発出します。"
    return CheckedFileField(label="別に作成したPDF", purpose=UPLOADS[kind], required=False, help_text=help_text)


class DraftForm(StepForm):
    def __init__(self, *, kind: str, organ: Department | None, day: date, **kwargs: object) -> None:
        super().__init__(**kwargs)
        self.fields["organ"] = OrganField(day, organ)
        self.fields["upload"] = _upload_field(kind)
        self.needed = self.needed | {"organ"}


class LetterForm(TwoColumnLockForm):
    SECTIONS = (
        ("宛名・発信者", ("organ", "addressee", "sender", "has_seal")),
        ("別に作成したPDFの添付", ("upload", "removes_upload")),
    )

    paper_day = date_field("書類の日付")
    title = forms.CharField(label="件名", max_length=300)
    question = textarea_field("諮問事項", validators=[long_text])
    conclusion = textarea_field("結論", validators=[long_text])
    conditions = textarea_field("付された条件", required=False, validators=[long_text])
    opinion = textarea_field("付帯意見", required=False, validators=[long_text])
    reasons = textarea_field(
        "理由", 6, required=False, validators=[long_text], help_text="空欄の項目は、印刷しません。"
    )
    dissent = textarea_field("反対の意見", 2, required=False, validators=[long_text])
    ground = textarea_field("諮問の根拠", 2, required=False, validators=[long_text])
    presenter = forms.CharField(label="担当課", max_length=200, required=False)
    course = textarea_field("審議の経過", required=False, validators=[long_text])
    addressee = textarea_field("宛名", 2, max_length=250, help_text="敬称は、様式から入ります。")
    sender = forms.CharField(label="発信者", max_length=250)
    has_seal = forms.BooleanField(label="公印を押す", required=False)

    def __init__(self, *, letter: CouncilLetter, **kwargs: object) -> None:
        super().__init__(**kwargs)
        self.fields[NUMBER] = number_field(kinds.get(letter.PAPER_KIND), letter, {})
        names = [NUMBER, "paper_day", "title"]
        if letter.upload is None:
            names += [*SECTIONS[letter.kind], "addressee", "sender", "has_seal"]
        self.fields = {name: self.fields[name] for name in [*names, "lock"]}
        self.fields["organ"] = OrganField(letter.paper_day, letter.organ)
        self.fields["upload"] = _upload_field(letter.kind)
        self.needed = self.needed | {"organ"}
        self.VALUES = [*names, "organ"]
        self.fields["paper_day"].help_text = day_note(letter)
        if letter.upload is not None:
            self.opens_all = True
            self.fields["paper_day"].help_text = "PDFに記載された日付を入力します。"
            self.fields["upload"].help_text = "未選択の場合は、添付済みのPDFのままです。"
            self.fields["removes_upload"] = forms.BooleanField(label="添付を削除し、様式で作成する", required=False)


class ConfirmationForm(StepForm):
    confirmed_on = date_field("会長が確認した日")
    confirmed_by = forms.CharField(
        label="確認した者", max_length=250, help_text="職務を代理する委員が確認したときは、書き換えます。"
    )

    def __init__(self, *, letter: CouncilLetter, **kwargs: object) -> None:
        super().__init__(**kwargs)
        if blockers.member_names(letter):
            self.fields["reason"] = textarea_field("氏名などを残す理由", validators=[reason_text])


class IssueForm(StepForm):
    due_on = date_field(
        "条件・意見への回答の期限",
        required=False,
        help_text="条件や付帯意見に期日があるときに入力します。要対応事項の期限になります。",
    )
    allow_missing = forms.BooleanField(label="外字・未対応文字を〓で印刷する", required=False)
