"""The page where a department states whether a record has sensitive information or My Number data."""

from registry.records.proposals.views.base import RecordFormView
from registry.records.sheets.forms.data_categories import DataCategoriesForm
from registry.records.sheets.services import data_categories


class ConfirmDataCategoriesView(RecordFormView):
    """The view that confirms whether an accepted or migrated record has sensitive information or My Number data.

    A draft answers this in its editor.
    """

    form_class = DataCategoriesForm
    form_takes = {"record": "object"}
    service = data_categories.confirm_data_categories
    heading = "要配慮個人情報・特定個人情報の確認"
    explanation = "この記録票で取り扱う情報に含まれるかどうかを選択してください。一覧の絞込みと集計に使用します。"
    submit_label = "登録"
    success_message = "記録票に登録しました。"
