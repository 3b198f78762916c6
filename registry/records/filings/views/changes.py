"""The view that starts a change (変更) on an accepted sheet: choose a cell, then enter its value, a date
and a reason.
"""

import builtins
from datetime import date
from typing import cast

from django.contrib import messages
from django.forms import BaseForm
from django.utils.functional import cached_property

from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from registry.filing.timeline import timeline_of
from registry.filing.views.cells import ChangeView
from registry.records.filings import services
from registry.records.filings.forms import ChangeForm
from registry.records.filings.links import question_url
from registry.records.filings.question_groups import Topic, extension_topic, find_topic
from registry.records.filings.sheets import RecordSheet
from registry.records.filings.views.base import RecordCellView
from registry.records.models import Proposal, RecordVersion
from registry.records.models.record_versions import under_way
from registry.records.proposals.services.errors import ChangeTooEarly, ChangeTooLate
from registry.records.proposals.views.base import RecordFormView
from registry.records.register.extensions import extension_day
from registry.records.register.services import amending
from registry.records.sheets.kinds import kind_of


class ReviseRecordView(RecordFormView, RecordCellView, ChangeView[RecordVersion]):
    """The page that starts a change to an accepted record. `?continuing` opens its end date, to extend the record."""

    object: RecordVersion
    question: ChangeForm
    service = services.revise_cell
    sheet_template_name = "records/filings/revise.html"
    creates = True
    success_message = "変更の案件を作成しました。"

    @cached_property
    def topic(self) -> Topic | None:
        record = self.object
        if "continuing" in self.request.GET:
            return extension_topic(record)
        return find_topic(record, [record], self.request.GET)

    @property
    def default_change_date(self) -> date | None:
        """The default effective date of the change, or None if there is no obvious one.

        An extension starts the day after the record ends. A record that has not begun is changed from its first day.
        """
        record = self.object
        if "continuing" in self.request.GET:
            return extension_day(record)
        return record.valid_from if record.valid_from and record.valid_from > self.today else None

    @cached_property
    def refusal(self) -> DomainError | None:
        """The error that explains why no change can start from this version, or None if one can."""
        try:
            amending.require_latest(self.object)
        except DomainError as refusal:
            return refusal
        return None

    def has_question(self) -> bool:
        # For a POST, let the service raise the error instead, so that the user's input is kept.
        return (self.request.method == "POST" or self.refusal is None) and self.topic is not None

    def get_question(self) -> ChangeForm:
        return ChangeForm(
            self.get_form_kwargs().get("data"), self.object, cast(Topic, self.topic), self.default_change_date
        )

    def get_back_url(self) -> str:
        return question_url(self.object)

    def perform(self, form: BaseForm) -> builtins.object:
        question = self.question
        self.error_fields = dict.fromkeys([ChangeTooEarly, ChangeTooLate], question.day_field)
        return self.call_service(
            page=question.arguments(),
            starts_on=question.starts_on,
            reason=question.lapse.added_to(form.cleaned_data["reason"]),
            with_pair=question.pair.is_wanted,
        )

    def finish(self, result: Proposal) -> str:
        messages.success(self.request, self.success_message)
        records = result.records()
        return self.url_after_saving(records[0], records)

    def page_context(self, form: BaseForm) -> dict[str, builtins.object]:
        return super().page_context(form) | {"begins_change": True}

    def sheet_context(self) -> dict[str, builtins.object]:
        record = self.object
        versions = timeline_of(record).versions(record)
        shown = RecordSheet(record, [record], may_edit=self.refusal is None, marks_change=False)
        if self.refusal:
            drafts = rules.permitted(versions.filter(under_way()), self.user, kind_of(record).view_page)
            return {"shown": shown, "refusal": self.refusal, "draft": drafts.first()}
        coming = versions.filter(valid_from__gt=self.today, is_superseded=False).exclude(pk=record.pk)
        links = [(version, question_url(version)) for version in coming.order_by("valid_from")]
        return {"shown": shown, "refusal": None, "coming": links}
