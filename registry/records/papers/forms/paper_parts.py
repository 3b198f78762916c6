"""添付資料とチェックリストの入力らん."""

from typing import Any

from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import text_up_to
from nerima_core.files.forms import CheckedFileField
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.printable_forms import PrintedTextForm
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.web.forms import textarea_field
from registry.records.models import Attachment, Checklist, Paper
from registry.records.models.papers import MAX_ATTACHMENT, MAX_NAME
from registry.records.papers.attaching import PURPOSE
from registry.records.papers.checklists import former_items
from registry.records.papers.extracting import attachments
from registry.records.papers.services.paper_parts import Answer
from registry.records.papers.services.policies import Policy, usual_policy_name


class AttachmentForm(ProjectForm):
    """添付資料の編集."""

    text = textarea_field(
        "内容",
        rows=20,
        required=False,
        strip=False,
        validators=[text_up_to(MAX_ATTACHMENT)],
        help_text="図は、説明文のみ入力します。",
    )
    is_third_party = forms.BooleanField(label="相手方など第三者の文書", required=False)
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    field_order = ["upload", "text", "is_third_party"]

    def __init__(self, *args: Any, attachment: Attachment, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in self.fields:
            self.fields[name].initial = getattr(attachment, name)
        label = "ファイルの差替え" if attachment.file_id else "ファイル"
        self.fields["upload"] = CheckedFileField(label=label, purpose=PURPOSE, required=False)
        self.order_fields(self.field_order)


class PoliciesForm(PrintedTextForm, ProjectForm):
    """相手方の文書の添付: those in the register of partners are chosen, and any other is named."""

    names = forms.MultipleChoiceField(label="台帳にある文書", widget=forms.CheckboxSelectMultiple, required=False)
    other_name = forms.CharField(
        label="台帳にない文書の名称",
        required=False,
        max_length=MAX_NAME,
        help_text="つぎの画面で、ファイルを添付するか、内容を貼り付けます。",
    )
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, paper: Paper, policies: list[Policy], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["names"].choices = [
            (policy.name, policy.name if policy.known else f"{policy.name}　— 内容は未入力です") for policy in policies
        ]
        self.fields["lock"].initial = paper.lock
        if not policies:
            del self.fields["names"]
            name = self.fields["other_name"]
            name.label = "文書の名称"
            name.required = True
            name.initial = usual_policy_name(paper.proposal)

    def clean_other_name(self) -> str:
        """Return the name as it will be read from the paper's list of attachments."""
        typed = clean(" ".join(self.cleaned_data["other_name"].splitlines())).removeprefix("・")
        return next((found.name for found in attachments(f"・{typed}")), "") if typed else ""

    def clean(self) -> None:
        super().clean()
        if not (self.errors or self.cleaned_data.setdefault("names", []) or self.cleaned_data["other_name"]):
            self.add_error("other_name", "添付する文書を指定してください。")


class ChecklistForm(ProjectForm):
    """別紙チェックリストの記入: an answer and a word to each item of the layout."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, checklist: Checklist, layout: SheetLayout, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = checklist.lock
        given = {answer.item: answer for answer in checklist.answers.all()}
        answered = [key for key, one in given.items() if one.answer or one.note]
        self.items = [*layout.wording["items"], *former_items(layout.as_mapping(), answered)]
        choices = [*layout.wording["answers"].items(), ("", "未記入")]
        for number, item in enumerate(self.items, start=1):
            answer = given.get(item["key"])
            self.fields[f"answer_{item['key']}"] = forms.ChoiceField(
                label=f"{number} {item['text']}",
                choices=choices,
                required=False,
                initial=answer.answer if answer else "",
                widget=forms.RadioSelect,
            )
            self.fields[f"note_{item['key']}"] = forms.CharField(
                label=f"{number} の説明", required=False, max_length=200, initial=answer.note if answer else ""
            )

    def answers(self) -> dict[str, Answer]:
        """The service's `answers`."""
        given = self.cleaned_data
        keys = [item["key"] for item in self.items]
        return {key: Answer(given[f"answer_{key}"], given[f"note_{key}"]) for key in keys}
