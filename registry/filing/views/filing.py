"""The base views that show a filing on its sheets for checking (回答の確認), and let its department submit it."""

from collections.abc import Sequence
from functools import cached_property

from django.forms import BaseForm

from nerima_core.history.errors import DomainError
from nerima_core.history.versions import VersionModel
from nerima_core.web.service_views import ServiceFormView
from registry.filing.duplicates import near_duplicates
from registry.filing.sheets.filing_page import Filing
from registry.filing.sheets.legacy_buffers import UnsavedText
from registry.filing.timeline import merge_notes


class FilingView(ServiceFormView):
    """Base view for a workflow step on the forms that a department submits together. It shows each form in a tab.

    `?sheet=` selects the open tab. The template extends registry/cells/filing.html.
    """

    def get_versions(self) -> Sequence[VersionModel]:
        """Return the versions that are filed together."""
        raise NotImplementedError

    def get_filing(self, tab: str) -> Filing:
        raise NotImplementedError

    @cached_property
    def filing(self) -> Filing:
        return self.get_filing(self.request.GET.get("sheet", ""))

    def page_context(self, form: BaseForm) -> dict[str, object]:
        versions = self.get_versions()
        return super().page_context(form) | {
            "filing": self.filing,
            "merges": list(merge_notes(versions)),
            "duplicates": near_duplicates(versions),
            "distinctions": [text for version in versions if (text := getattr(version, "distinction", ""))],
        }


class HandOnView(FilingView):
    """Base view that submits a draft to the head or the office.

    It raises DomainError while a comment on the filing itself, or on a sheet that the user may edit, is unanswered.
    """

    open_comments_message: str

    def get_return_reason(self) -> str:
        """Return why a reviewer sent the submission back, without text that only repeats or points to the comments."""
        raise NotImplementedError

    def get_unsaved_text(self) -> UnsavedText | None:
        """Return the input that the user left unsaved in an editor of an earlier software version, or None."""
        raise NotImplementedError

    def has_open_comments(self) -> bool:
        return bool(self.filing.open)

    def perform(self, form: BaseForm) -> object:
        if self.has_open_comments():
            raise DomainError(self.open_comments_message)
        return self.hand_on(form)

    def hand_on(self, form: BaseForm) -> object:
        """Call the service that submits the filing, and return its result."""
        return super().perform(form)

    def page_context(self, form: BaseForm) -> dict[str, object]:
        return super().page_context(form) | {
            "return_reason": self.get_return_reason(),
            "unsaved_text": self.get_unsaved_text(),
        }
