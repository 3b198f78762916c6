"""A 変更 starts on the accepted sheet: choose a cell, then give its answer, the day and the reason."""

import builtins
from datetime import date
from functools import partial
from typing import cast

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common.views import answer_form, go_to
from nerima_core.history import conflicts
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.organization import rules
from nerima_core.web.refusals import refusals_in
from nerima_core.web.second_presses import create_once
from nerima_core.web.side_effects import side_effects_as_message
from registry.filing.sheets.forms import take_lock_of
from registry.filing.sheets.overwrite_check import OtherVersion
from registry.filing.timeline import timeline_of
from registry.records.filings import services
from registry.records.filings.forms import ChangeForm
from registry.records.filings.links import question_url
from registry.records.filings.sheets import RecordSheet
from registry.records.filings.topics import Topic, extension_topic, find_topic
from registry.records.filings.views.base import go_to_cell, next_url, question_context
from registry.records.models import RecordVersion
from registry.records.models.record_versions import under_way
from registry.records.proposals.services.errors import ChangeTooEarly, ChangeTooLate
from registry.records.proposals.views.base import RecordFormView
from registry.records.register.services import amending
from registry.records.register.superseded import current_version
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.stale import in_words_of


class ReviseRecordView(RecordFormView):
    """`?continuing` opens the period."""

    object: RecordVersion
    success_message = "変更の案件を作成しました。"

    @cached_property
    def topic(self) -> Topic | None:
        record = self.object
        if "continuing" in self.request.GET:
            return extension_topic(record)
        return find_topic(record, [record], self.request.GET)

    @property
    def known_day(self) -> date | None:
        """A record goes on from its end, and one that has not begun is changed from its first day."""
        record = self.object
        if "continuing" in self.request.GET:
            return record.valid_to
        return record.valid_from if record.valid_from and record.valid_from > self.today else None

    def get(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        if current_version(self.object) != self.object:
            return super().get(request, *args, **kwargs)
        try:
            amending.require_latest(self.object)
        except DomainError as refusal:
            return self._show_sheet(refusal)
        return self._ask(None, self.topic) if self.topic else self._show_sheet(None)

    def post(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        if self.topic is None:
            return go_to(request, request.path)
        return self._ask(request.POST, self.topic)

    def _show_sheet(self, refusal: DomainError | None) -> HttpResponse:
        record = self.object
        versions = timeline_of(record).versions(record)
        shown = RecordSheet(record, [record], may_edit=refusal is None, marks_change=False)
        context: dict[str, object] = {"record": record, "shown": shown, "refusal": refusal}
        if refusal is None:
            coming = versions.filter(valid_from__gt=self.today, is_superseded=False).exclude(pk=record.pk)
            context["coming"] = [(version, question_url(version)) for version in coming.order_by("valid_from")]
        else:
            drafts = rules.permitted(versions.filter(under_way()), self.user, kind_of(record).view_page)
            context["draft"] = drafts.first()
        return render(self.request, "records/filings/revise.html", context)

    def _ask(self, data: QueryDict | None, topic: Topic) -> HttpResponse:
        record = self.object
        asked = ChangeForm(data, record, topic, self.known_day)
        form = self.new_sections.form(lambda: asked.form)
        context = question_context(asked) | {"back_url": question_url(record), "begins_change": True}
        if asked.is_valid():
            with refusals_in(form):
                try:
                    return self._begin(asked)
                except (ChangeTooEarly, ChangeTooLate) as refusal:
                    form.add_error(asked.day_field, str(refusal))
                except StaleEdit as stale:
                    context["differences"] = conflicts.conflicts(form, stale.current, asked.values, in_words_of(record))
                    raise
                except OtherVersion as other:
                    context |= self._turn_to(cast(RecordVersion, other.version), asked)
                    raise
        return answer_form(self.request, "records/filings/question.html", context, invalid=form.is_bound)

    def _begin(self, asked: ChangeForm) -> HttpResponse:
        given = asked.form.cleaned_data
        revise = partial(
            services.revise_cell,
            self.object,
            page=asked.arguments(),
            starts_on=asked.starts_on,
            reason=given["reason"],
            with_pair=asked.pair.is_wanted,
            actor=self.user,
        )
        with side_effects_as_message(self.request):
            proposal = create_once(self.request, revise)
        messages.success(self.request, self.success_message)
        records = proposal.records()
        return go_to_cell(self.request, next_url(self.user, asked, records[0], records))

    def _turn_to(self, version: RecordVersion, asked: ChangeForm) -> dict[str, builtins.object]:
        """Show that version's wording beside what was typed, and send the form to it next time."""
        take_lock_of(asked.form, version, self.request.POST)
        return {
            "action": reverse("revise_record", args=[kind_of(version), version.pk], query=self.request.GET),
            "other_wording": conflicts.conflicts(asked.form, version, asked.page.values, in_words_of(version)),
        }
