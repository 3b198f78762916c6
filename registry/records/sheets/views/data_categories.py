"""The page where a department fills in or corrects the unprinted answers of an accepted record."""

from registry.records.proposals.views.base import RecordFormView
from registry.records.register.forms.late_answers import LateAnswersForm
from registry.records.register.services import late_answers


class ConfirmDataCategoriesView(RecordFormView):
    """The view that saves the unprinted answers of an accepted or migrated record. A draft has its own pages."""

    form_class = LateAnswersForm
    form_takes = {"record": "object"}
    service = late_answers.confirm_data_categories
    heading = "取扱いの確認"
    explanation = (
        "分かる項目だけ回答してください。一覧の絞込みと集計に使用します。記録票の記載は変わらず、承認も不要です。"
    )
    submit_label = "登録"
    success_message = "記録票に登録しました。"
