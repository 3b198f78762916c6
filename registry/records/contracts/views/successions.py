"""Pages for a partner's succession, and for undoing it or a renaming."""

from django.db.models import QuerySet

from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView
from registry.filing.procedure.later_writes import Remainder
from registry.records.contracts.services import successions
from registry.records.contracts.views.partners import affected_context
from registry.records.models import Partner
from registry.records.register.current_names import records_moved_to_successors, records_with_current_name
from registry.records.register.forms.reversals import SuccessionForm, UndoForm, UndoRenameForm


class PartnerStepView(ServiceFormView):
    template_name = "web/step.html"
    queryset = Partner.objects.all()
    list_page = ("相手方の台帳", "partner_list")

    def remaining(self, sheets: list[QuerySet], name: str, way_on: str) -> dict[str, object]:
        """Return template context that lists the records in `sheets` that will still show `name` after the undo.

        Only those that the user may view are listed.
        """
        stays = f"{name}が記載されたままになります。{way_on}"
        found = [
            Remainder(f"{row._meta.verbose_name}：{row.shown_title}", row.get_absolute_url(), outcome=stays)
            for rows in sheets
            for row in rules.permitted(rows, self.user, f"view_{rows.model._meta.model_name}")
        ]
        return {"remainders": found}


class SucceedPartnerView(PartnerStepView):
    template_name = "records/succeed_partner.html"
    form_class = SuccessionForm
    form_takes = {"partner": "object"}
    service = successions.succeed_partner
    heading = "合併・承継の登録"
    submit_label = "合併・承継を登録"
    explanation = (
        "この相手方が、合併や事業譲渡により別の相手方に引き継がれたことを登録します。記録票の記載は変わりませんが、"
        "承継先の名称でも検索できるようになります。記録票のある課に通知します。"
    )
    success_message = "合併・承継を登録しました。"

    def page_context(self, form: SuccessionForm) -> dict[str, object]:
        return affected_context(self.object, self.today)


class UndoPartnerSuccessionView(PartnerStepView):
    form_class = UndoForm
    service = successions.undo_partner_succession
    submit_label = "合併・承継の取消し"
    explanation = "誤って登録した合併・承継を取り消します。記録票のある課に通知します。"
    success_message = "合併・承継を取り消しました。"
    is_destructive = True

    def page_context(self, form: UndoForm) -> dict[str, object]:
        return self.remaining(
            records_moved_to_successors(self.object), "承継先の名称", "記録票のページで修正してください。"
        )


class UndoPartnerRenameView(PartnerStepView):
    form_class = UndoRenameForm
    service = successions.undo_partner_rename
    submit_label = "名称の変更の取消し"
    success_message = "名称を「{result}」に戻しました。"
    is_destructive = True

    def page_context(self, form: UndoRenameForm) -> dict[str, object]:
        sheets = records_with_current_name(self.object) if successions.previous_name(self.object) else []
        for update in successions.updates_undone_with_rename(self.object):
            writes = [write for entry in update.entries for write in entry["writes"]]
            sheets = [
                rows.exclude(pk__in=[write["pk"] for write in writes if write["model"] == rows.model._meta.label])
                for rows in sheets
            ]
        return self.remaining(
            sheets, f"名称「{self.object}」", "受理済みの記録票は、続けて一括反映で元の名称に戻せます。"
        )

    def get_explanation(self) -> str:
        before = successions.previous_name(self.object)
        if not before:
            return successions.NOT_RENAMED
        with_it = "この名称の一括反映も取り消します。" if successions.updates_undone_with_rename(self.object) else ""
        return f"名称を「{before}」に戻します。{with_it}現在の名称は、旧名称に残りません。記録票のある課に通知します。"
