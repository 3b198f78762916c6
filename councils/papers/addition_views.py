"""The page on which a department writes an addition (補足) to the meeting paper generated from its proposal."""

from django.forms import BaseForm
from django.utils.functional import cached_property

from councils.models import MeetingPaper
from councils.papers import proposal_papers
from councils.papers.forms import AdditionForm
from councils.papers.sheets import CODE
from nerima_core.printing import sheets
from nerima_core.web.service_views import ServiceFormView
from registry.records.models import Proposal


class AddToPaperView(ServiceFormView):
    object: Proposal
    queryset = Proposal.objects.all()
    template_name = "councils/add_to_paper.html"
    form_class = AdditionForm
    service = proposal_papers.add_to_paper
    heading = "会議資料の補足"
    success_message = "{result.meeting}の{result.label}に、補足を保存しました。"

    @cached_property
    def paper(self) -> MeetingPaper | None:
        return proposal_papers.open_papers(self.object).first()

    def get_initial(self) -> dict[str, str | int]:
        paper = proposal_papers.open_papers(self.object).first()
        if paper is None:
            return {"lock": 0}
        return {"addition": paper.addition, "lock": paper.lock}

    def page_context(self, form: BaseForm) -> dict[str, MeetingPaper | str | None]:
        context: dict[str, MeetingPaper | str | None] = {
            "paper": self.paper,
            "obstacle": proposal_papers.obstacle_to_addition(self.paper, self.user),
        }
        if self.paper is not None:
            sheet = sheets.get(CODE)
            layout = sheets.layout_for(sheet, self.paper, today=self.today)
            context["fragment"] = sheets.render_fragment(sheet, sheet.values(self.paper), layout)
        return context
