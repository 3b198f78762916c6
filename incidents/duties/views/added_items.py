"""The page for entering how many notified persons are unaffected by the data items added after the notice."""

from django import forms

from incidents.cases.views.answering import IncidentFormView
from incidents.duties.forms.tellings import MOST_PERSONS
from incidents.duties.services.added_items import limit_added_items
from incidents.duties.standing import duties_of
from nerima_core.web.forms import TwoColumnLockForm


class AddedItemsForm(TwoColumnLockForm):
    persons = forms.IntegerField(
        label="追加した項目に該当しない本人の数",
        min_value=0,
        max_value=MOST_PERSONS,
        help_text="この人数には、改めて通知する必要がなくなります。全員に該当する場合は、0を入力します。",
    )


class LimitAddedItemsView(IncidentFormView):
    form_class = AddedItemsForm
    service = limit_added_items
    heading = "追加した項目が一部の本人のみの場合"
    success_message = "追加した項目に該当しない本人の数を保存しました。"

    def get_explanation(self) -> str:
        groups = duties_of(self.object, self.today).notice.groups
        words = f"項目を追加する前の内容で通知した本人は、{groups.told_of_less:,}人です。"
        if groups.unaffected:
            words += f"現在は、そのうち{groups.unaffected:,}人を該当しないものとしています。"
        return words
