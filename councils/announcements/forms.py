"""The form that confirms a meeting's announcement."""

from django.http import QueryDict

from nerima_core.common.validators import reason_text
from nerima_core.web.forms import StepForm, textarea_field


class AnnouncementForm(StepForm):
    """A form that has no input, unless the preview has findings, which need a reason."""

    reason = textarea_field("このまま掲載する理由", validators=[reason_text], help_text="理由は、掲載しません。")

    def __init__(self, data: QueryDict | None = None, *, findings: list[str], **kwargs: object) -> None:
        super().__init__(data, **kwargs)
        if not findings:
            del self.fields["reason"]
