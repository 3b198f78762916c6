"""The page on which a department says whether a record handles 要配慮個人情報 and 特定個人情報."""

from registry.records.proposals.views.base import RecordFormView
from registry.records.sheets.forms.data_categories import DataCategoriesForm
from registry.records.sheets.services import data_categories


class ConfirmDataCategoriesView(RecordFormView):
    """For a record that has been accepted or migrated; a draft says it in its editor."""

    form_class = DataCategoriesForm
    form_takes = {"record": "object"}
    service = data_categories.confirm_data_categories
    heading = "要配慮個人情報・特定個人情報の確認"
    explanation = "この記録票で取り扱う情報に含まれるかどうかを選択してください。一覧の絞込みと集計に使用します。"
    submit_label = "登録"
    success_message = "記録票に登録しました。"
