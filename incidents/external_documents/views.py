"""The page for writing an outward document beside its preview. The incident's case page embeds the same form."""

from copy import copy
from functools import cached_property
from typing import Any

from incidents.external_documents import drafts
from incidents.external_documents.bundled_drafts import bundle_of, release_draft, release_offer
from incidents.external_documents.forms import OutwardPaperForm
from incidents.external_documents.services import write_paper
from incidents.models import Statement, StatementKind, StatementSection
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.versions import PublicExplanation
from incidents.statements.checks import finished_page, has_letterhead
from incidents.statements.completeness import missing_parts
from incidents.statements.view_helpers import DraftEditor
from nerima_core.dispatches.approval_bundles import sheets_html
from nerima_core.dispatches.steps import SUBMIT
from nerima_core.dispatches.views.mixins import SubmitMixin


class WritePaperView(SubmitMixin, DraftEditor):
    """The view that edits a draft letter, press release or council report, or an unsaved one on the case page."""

    paper_kind = Statement.PAPER_KIND
    form_class = OutwardPaperForm
    service = write_paper
    heading = "書類の編集"
    submit_label = "保存して確認"
    success_message = ""
    template_name = "incidents/write_paper.html"

    @cached_property
    def sections(self) -> list[StatementSection]:
        paper = self.object
        return drafts.active_sections(paper) if paper.pk else drafts.new_sections(paper, drafts.subjects_of(paper))

    def form_options(self) -> dict[str, Any]:
        return {
            "paper": self.object,
            "sections": self.sections,
            "release_offer": release_offer(self.object, self.today),
        }

    def get_initial(self) -> dict[str, Any]:
        return {"with_release": bool(bundle_of(self.object)[1:])}

    def validate(self, form: OutwardPaperForm) -> bool:
        """Return whether the form is valid.

        When submitting for approval, each missing part is an error on its field.
        """
        self.reject_past_date(form)
        if form.is_valid() and SUBMIT in self.request.POST:
            paper, sections = self._with_entered_values(form.arguments())
            for part in missing_parts(paper, sections, has_letterhead=has_letterhead(paper)):
                form.add_error(part.field if part.field in form.fields else None, f"{part.label}：{part.words}。")
        return bool(form.is_valid())

    def _with_entered_values(self, typed: dict[str, Any]) -> tuple[Statement, list[StatementSection]]:
        paper = copy(self.object)
        for name in typed.keys() & {"title", "issuer", "number", "seal", "paper_day"}:
            setattr(paper, name, typed[name])
        sections = [copy(section) for section in self.sections]
        for section in sections:
            section.text = typed.get("texts", {}).get(section.key, section.text)
        return paper, sections

    def preview(self, form: OutwardPaperForm) -> str:
        typed = form.arguments() if form.is_bound else {"with_release": form.initial["with_release"]}
        typed.pop("paper_day", None)  # a date that has no layout is rejected when the form is saved
        pages = [finished_page(*self._with_entered_values(typed))]
        if typed.get("with_release"):
            pages.append(self._release_page())
        elif self.object.kind == StatementKind.PRESS_RELEASE:
            pages += [finished_page(letter) for letter in bundle_of(self.object)[:-1]]
        return str(sheets_html(pages))

    def _release_page(self) -> str:
        incident = self.object.incident
        version = explanation_status(incident).version or self.object.account_version
        release = release_draft(incident)
        if release and release.account_version == version:
            return finished_page(release)
        return drafts.preview(incident, PublicExplanation.of(version), StatementKind.PRESS_RELEASE, self.today)

    def get_back_url(self) -> str:
        return str(self.object.incident.get_absolute_url())

    def get_next_url(self, result: Statement) -> str:
        return self.url_after_writing(result)

    def page_context(self, form: OutwardPaperForm) -> dict[str, Any]:
        return super().page_context(form) | {"former_words": drafts.former_words(self.object) if self.object.pk else []}
