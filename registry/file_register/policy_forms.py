"""The form for the file policy (個人情報ファイルの方針), in which the publication of small files may stay undecided."""

from django import forms

from registry.file_register.models import FilePolicy

_UNDECIDED = "undecided"
_ANSWERS = {_UNDECIDED: None, "True": True, "False": False}


class _DecisionField(forms.ChoiceField):
    """A yes/no field with a third answer, "not confirmed" (未確認), which is stored as null."""

    def prepare_value(self, value: object) -> str:
        if value is None:
            return _UNDECIDED
        return str(value)

    def has_changed(self, initial: object, data: object) -> bool:
        return self.prepare_value(initial) != data

    def clean(self, value: object) -> bool | None:
        return _ANSWERS[super().clean(value)]


class FilePolicyForm(forms.ModelForm):
    optional_notes = {"basis": "公表の有無を選択したときは必須"}

    publishes_small = _DecisionField(
        label="1,000人に満たないファイルの公表",
        choices=[(_UNDECIDED, "未確認"), ("True", "公表する"), ("False", "公表しない")],
        help_text="条例個人情報ファイル簿として公表するかどうかです。未確認の間は、公表しません。",
    )

    class Meta:
        model = FilePolicy
        fields = [
            "valid_from",
            "valid_to",
            "publishes_small",
            "basis",
            "request_office",
            "proposal_office",
            "anonymised_office",
        ]
        help_texts = {
            "proposal_office": "行政機関等匿名加工情報の提案を募集する場合に入力します。"
            "都道府県と指定都市を除き、空欄で、募集中のファイルもなければ、新しいファイルの単票は「非該当」になります。"
        }
