"""The master data page (マスタ管理) that changes a dated setting from a given date onward."""

from datetime import date

from django.contrib import messages
from django.forms import ModelForm
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.functional import cached_property

from nerima_core.administration.master_data import display
from nerima_core.administration.master_data.change_forms import ChangeForm
from nerima_core.administration.master_data.forms import form_for
from nerima_core.administration.master_data.registry import Occasion, all_masters
from nerima_core.administration.master_data.services import change_setting
from nerima_core.administration.master_data.timelines import DatedRow, Timeline, current_row
from nerima_core.administration.views.masters import EditMasterView
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules


class ChangeMasterView(EditMasterView):
    """Changes a dated setting from a given date onward.

    `?row=` selects the row to start from instead of the one in force. `?occasion=` names the event behind the change.
    """

    template_name = "administration/master_change.html"
    service = staticmethod(change_setting)  # type: ignore[assignment]
    heading = "{}の変更"
    submit_label = "変更"

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponseBase:
        rules.require_action(self.user, self.master.action)
        if not self.master.is_changeable:
            raise Http404
        if self.shown:
            return super().dispatch(request, *args, **kwargs)
        if not self.master.model.objects.exists():
            return redirect(self.master.create_url)
        messages.info(request, "対象の行の「変更」を選択してください。")
        return redirect(self.master.list_url)

    @cached_property
    def shown(self) -> DatedRow | None:
        """The setting's dated row that prefills the change form, or None if the user has yet to choose one.

        The form posts this row's key, because another row may have come into force since the form was opened.
        """
        key = parse_pk(self.request.POST.get("row") or self.request.GET.get("row", ""))
        if key is None:
            return current_row(self.master, self.today)
        row: DatedRow = get_object_or_404(display.visible_rows(self.master, self.user), pk=key)
        return row

    @cached_property
    def occasion(self) -> Occasion | None:
        code = self.request.GET.get("occasion")
        return next((occasion for occasion in self.master.occasions if occasion.code == code), None)

    def get_object(self) -> DatedRow | None:
        return self.shown

    def get_form_class(self) -> type[ModelForm]:
        return form_for(self.master, base=ChangeForm)

    def form_options(self) -> dict[str, object]:
        return {"timeline": Timeline(self.master, self.object), "occasion": self.occasion}

    def page_context(self, form: ChangeForm) -> dict[str, object]:
        related = []
        if self.occasion:
            related = [(words, all_masters()[code]) for code, words in self.occasion.see_also.items()]
        return {
            "later_rows": form.timeline.rows_after(self.object.valid_from or date.min),
            "related": [(words, master) for words, master in related if master.is_on],
        }

    def perform(self, form: ChangeForm) -> None:
        self.row = self.call_service(master=self.master, **form.arguments())

    def get_service_row(self) -> DatedRow | None:
        return self.shown

    def get_success_message(self, result: object) -> str:
        return f"{self.master.title}の変更を登録しました。{format_date(self.row.valid_from)}から適用します。"
