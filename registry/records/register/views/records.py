"""記録票のページ: one record with its sheet and its PDF."""

from collections.abc import Sequence
from copy import copy
from datetime import date
from functools import partial
from typing import Any, cast

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.views import requested_date
from nerima_core.history import changes, conflicts
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from nerima_core.history.record_history import RecordHistory
from nerima_core.organization import rules
from nerima_core.printing import output, sheets
from nerima_core.printing.responses import pdf_response
from nerima_core.web.service_views import ActionView
from registry.activities.consistency import queries as misfits
from registry.filing.plan_changes.change_menu import Menu, MenuOption, change_menu, change_menu_actions
from registry.filing.timeline import timeline_of
from registry.records.consistency_rules import ChangedFacts
from registry.records.contracts.services import contracts
from registry.records.contracts.services.supervision import is_supervised
from registry.records.importing.services.completion import missing_labels
from registry.records.linked_contracts.sheets import tabs_of
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.partners.questions import partner_answer
from registry.records.partners.undecided_partners import may_be_named
from registry.records.proposals import mentions
from registry.records.proposals.late_filings import late_filing
from registry.records.proposals.presenting import print_changes
from registry.records.proposals.services.conditions import conditions_on
from registry.records.proposals.views.base import RecordFormView, records_of
from registry.records.register.companies import partner_url
from registry.records.register.current_names import name_changes
from registry.records.register.entry_sheet import entry_sheet
from registry.records.register.errata import errata
from registry.records.register.extensions import extensible_version
from registry.records.register.record_history import visible_versions
from registry.records.register.schedule import scheduled_for
from registry.records.register.services import amending, refreshes
from registry.records.register.superseded import current_version
from registry.records.register.views import reversals
from registry.records.review.services.remarks import remarks
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import RecordKind
from registry.records.sheets.stale import in_words_of
from registry.records.states import UNDECIDED


def view_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票; `?changes=1` marks what a 変更 changes, and `?as_of=` shows the version of that day."""
    today = timezone.localdate()
    versions = visible_versions(request.user, kind, pk, today)
    if pk not in versions:
        raise Http404
    asked = requested_date(request)
    has_day = bool(request.GET.get("as_of")) and not asked.error
    record = next((version for version in versions.values() if has_day and version.in_force(asked.day)), versions[pk])
    marks = request.GET.get("changes") == "1"
    history = RecordHistory(versions.values())
    entries = changes.entries([record]) if vars(record)["was_amended"] else []
    actions = [
        *change_menu_actions(timeline_of(record)),
        "correct_record",
        "complete_record",
        "supervision",
        "record_contract",
    ]
    allowed = rules.allowed(
        request.user, [*actions, "confirm_data_categories", *reversals.possible_undo_actions(record)], record
    )
    if record.is_superseded:
        allowed &= {*change_menu_actions(timeline_of(record)), "supervision"}
    undos = reversals.available_undo_actions(record, allowed, entries, today)
    found = misfits.marks(request.user, record, today)
    changed = [one.misfit for one in found if isinstance(one.misfit.rule, ChangedFacts) and not one.misfit.dismissal]
    has_begun = record.valid_from is not None and record.valid_from <= today
    may_refresh = changed and not has_begun and rules.may_on(request.user, "refresh_record", record)
    may_correct = record.valid_from is not None and "correct_record" in allowed
    missing, to_complete = _blanks(record, cast(list[RecordVersion], history.versions))
    if to_complete and to_complete != record and rules.may_on(request.user, "complete_record", to_complete):
        allowed = allowed | {"complete_record"}
    may_confirm = not record.is_end and "confirm_data_categories" in allowed
    confirm_url = reverse("confirm_data_categories", args=[kind, record.pk]) if may_confirm else ""
    context = {
        "record": record,
        "as_of": asked,
        "has_day": has_day,
        "is_in_force": record.in_force(asked.day),
        "kind": kind,
        "current": current_version(record),
        "entry": entry_sheet(record, history.numbered, marks_change=marks, confirm_url=confirm_url),
        "marks": marks,
        "pair": tabs_of(record, asked.day) if vars(record)["is_paired"] else [],
        "partner_url": partner_url(record),
        "scheduled": scheduled_for(record, cast(list[RecordVersion], history.versions), today),
        "misfits": found,
        "changed_facts": changed[0].fact if changed else [],
        "has_begun": has_begun,
        "is_over": has_begun and not record.in_force(today),
        "refresh_url": reverse("refresh_record", args=[kind, record.pk]) if may_refresh else "",
        "remarks": remarks(record),
        "conditions": [
            (proposal, text, rules.may_on(request.user, "view_proposal", proposal))
            for proposal, text in conditions_on(record)
            if not mentions.is_closed_to(request.user, proposal)
        ],
        "mentions": mentions.shown_on_record(request.user, record),
        "errata": errata(entries, kind.box_labels),
        "late": late_filing(record.proposal, [record]),
        "name_changes": name_changes(record),
        "reversals": undos,
        "menu": _menu(request.user, record, history.versions, allowed, undos, today),
        "corrections": [("正誤を登録", reverse("correct_record", args=[kind, record.pk]))] if may_correct else [],
        "contract_fields": _contract_fields(record) if "record_contract" in allowed else {},
        "confirm_url": confirm_url,
        "may_complete": to_complete is not None and "complete_record" in allowed,
        "missing": missing,
        "to_complete": to_complete,
        "may_supervise": record.valid_from is not None and is_supervised(record) and "supervision" in allowed,
        "may_open_proposal": any(one.may_open_proposal for one in history.versions if one == record),
    }
    return render(request, "records/record.html", context)


def _blanks(record: RecordVersion, versions: Sequence[RecordVersion]) -> tuple[list[str], RecordVersion | None]:
    """Return what a migrated sheet or its renewal lacks, and the migrated sheet through which that is filled in."""
    if record.is_migrated:
        return missing_labels(record), record
    migrated = next((version for version in versions if version.is_migrated), None)
    if migrated is None or record.valid_from is None or record.is_superseded:
        return [], None
    missing = missing_labels(record)
    return missing, migrated if set(missing) & set(missing_labels(migrated)) else None


def _menu(user: Any, record: RecordVersion, versions: Any, allowed: set[str], undos: set[str], today: date) -> Menu:
    """That of the whole record, on the page of each of its versions."""
    its, last = timeline_of(record), max(versions, key=lambda one: (one.valid_from or date.min, one.pk))
    is_busy = any(one.status in UNDECIDED and not one.has_effect for one in versions)
    found = change_menu(user, versions, today, is_busy=is_busy or last.consent_ends_on is not None, allowed=allowed)
    other_partners = {
        its.url(version, action): version.partner_name
        for version in versions
        if getattr(version, "partner_name", "") != getattr(record, "partner_name", "")
        for action in (its.revise, *its.endings)
    }
    for position, option in enumerate(found.options):
        if partner := other_partners.get(option.url):
            found.options[position] = option._replace(step=f"{option.step}（{partner}）")
    if "undo_ending_answer" in undos:
        found.options.append(
            MenuOption("終了せずに続ける", "「終了する」の回答の取消し", its.url(record, "undo_ending_answer"))
        )
    elif its.revise in allowed and (extended := extensible_version(versions)):
        has_run_out = (extended.valid_to or date.max) <= today
        words = "期間の満了後も、途切れずに続いている" if has_run_out else "期間の末日より後も続ける"
        found.options.append(MenuOption(words, "期間の延長", f"{its.url(extended, its.revise)}?continuing=1"))
    return found


def _contract_fields(record: RecordVersion) -> dict[str, list[str]]:
    """What is still to be entered of an outsourcing's contract, by stage."""
    if not (isinstance(record, OutsourcingVersion) and contracts.has_contract(record)):
        return {"signing": contracts.missing_signing_fields(record)} if may_be_named(record) else {}
    return {
        "signing": contracts.missing_signing_fields(record),
        "ending": contracts.empty_contract_fields(record, contracts.ENDING),
    }


def print_record(request: HttpRequest, kind: RecordKind, pk: int) -> HttpResponse:
    """記録票の印刷: the official sheet as PDF; characters without a shape are asked about first.

    `?changes=1` marks what a 変更 changes.
    """
    record = rules.find(records_of(kind), request.user, "print_record", pk=pk)
    official = partial(output.print_one, sheets.get(kind.sheet_code), record, timezone.localdate())
    return pdf_response(
        request,
        partial(print_changes, record) if request.GET.get("changes") == "1" else official,
        name=f"{kind.sheet_code}-{record.pk}",
        record=record,
        back=record.get_absolute_url(),
    )


class RefreshRecordView(ActionView):
    service = refreshes.refresh_record
    success_message = "最新の内容を反映しました。"

    def get_object(self) -> RecordVersion:
        record: RecordVersion = self.find(records_of(self.kwargs["kind"]))
        return record

    def get_next_url(self, result: RecordVersion) -> str | RecordVersion:
        return reverse("resume_proposal", args=[result.proposal_id]) if "then" in self.request.GET else result


class CorrectRecordView(RecordFormView):
    service = amending.correct_record
    submit_label = "正誤を登録"
    template_name = "records/correct_record.html"
    success_message = "正誤を登録しました。"

    def get_form_class(self) -> Any:
        return FORMS[self.kwargs["kind"].code]

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object), "asks_reason": True}

    def perform(self, form: Any) -> Any:
        given = {name: form.cleaned_data[name] for name in ("reason", "evidence", "lock")}
        return self.call_service(values=form.values(), partner_change=partner_answer(form), **given)

    def compare(self, form: Any, conflict: StaleEdit) -> list[Difference]:
        conflicts.add_stale_edit_error(form, conflict)
        return conflicts.conflicts(form, conflict.current, form._meta.fields, in_words_of(conflict.current))
