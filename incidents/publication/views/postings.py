"""The pages on which the office posts a press release and takes it down."""

from django.forms import BaseForm

from incidents.external_documents.drafts import changes_since_issue
from incidents.publication import postings
from incidents.publication.forms.postings import NamesForm
from incidents.publication.services import postings as services
from incidents.statements.sheets import code_of
from incidents.statements.view_helpers import StatementView
from nerima_core.web.forms import ReasonForm, StepForm
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_html


class PostReleaseView(StatementView, ServiceFormView):
    service = services.post_release
    template_name = "incidents/post_release.html"
    heading = "プレスリリースの掲載"
    submit_label = "公表ページに掲載"
    success_message = "プレスリリースを、事故の公表ページに掲載しました。"

    def get_form_class(self) -> type[StepForm]:
        return NamesForm if postings.possible_names(self.object) else StepForm

    def page_context(self, form: BaseForm) -> dict[str, object]:
        if obstacle := postings.obstacle(self.object, self.today):
            return {"obstacle": obstacle}
        return {
            "fragment": sheet_html(code_of(self.object), self.object),
            "names": postings.possible_names(self.object),
            "changes": changes_since_issue(self.object),
        }


class TakeDownReleaseView(StatementView, ServiceFormView):
    form_class = ReasonForm
    service = services.take_down_release
    heading = "プレスリリースの掲載の取りやめ"
    explanation = "「{object}」を、公表ページから削除します。事故の概要の公表は、そのまま残ります。"
    submit_label = "掲載を取りやめ"
    success_message = "掲載の取りやめを登録しました。"
