"""変更履歴のページ: search, one record through time, what is unusual, evidence to take away."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common import list_exports
from nerima_core.common.paging import ListPage
from nerima_core.common.views import download, query_string_with, render_form
from nerima_core.exchange import slow_requests
from nerima_core.history import encrypted_texts
from nerima_core.history.links import Link
from nerima_core.history.record_history import VersionSummary
from nerima_core.history.verification import Fault, check
from nerima_core.web.lists import ListView
from oversight.audits.change_search import paging
from oversight.audits.change_search.entries import matching_entries
from oversight.audits.change_search.search_suggestions import other_searches
from oversight.audits.change_search.system_rows import system_rows
from oversight.audits.forms.changes import ChangeSearchForm, PeriodForm, RecordDaysForm
from oversight.audits.models import IndexedChange, WatchPolicy
from oversight.audits.sheet_history.verification import verdict_of
from oversight.audits.trail import (
    actors,
    backlog,
    display,
    evidence,
    indexing,
    registers,
    searching,
    unreviewed_changes,
    unusual,
)
from oversight.audits.trail.evidence import Evidence
from oversight.audits.trail.file_columns import list_columns
from oversight.audits.trail.recorded import Recorded
from oversight.audits.views.change_columns import COLUMNS

_GO_WITH = {"who": ["actor"], "register": ["record"]}  # a link names both


class ChangeListView(ListView):
    """The page shows what each person did, newest first. Its files have every row of the trail."""

    template_name = "audits/change_search/page.html"
    title = "変更履歴"
    caption = "変更履歴。新しい順。"
    exportable = False  # its files have other columns than its page
    columns = COLUMNS
    refusal = ""
    left = 0  # changes that are not indexed yet

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.form = ChangeSearchForm(request.GET)

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        is_json = list_exports.wants_json(request)
        makes_file = (is_json or list_exports.requested_format(request)) and not self.refusal
        if makes_file:
            self.left = backlog.index_before_export(request)
        else:
            self.left = backlog.index_before_page()
        if makes_file and not self.errors:
            if (rows := _few(self.listed, searching.MOST_IN_A_FILE)) is not None:
                export = list_exports.of(self.title, list_columns(rows), rows, self.today)
                export = self.describe_export(export)
                return list_exports.export_response(request, export, IndexedChange.objects.none())
            self.refusal = _too_many(searching.MOST_IN_A_FILE)
        return list_exports.json_error_response(self.errors or [self.refusal]) if is_json else super().get(request)

    @property
    def errors(self) -> list[str]:
        """What of the query string is not understood; no file is made then."""
        return [*(one for found in self.form.errors.values() for one in found), *self.query.errors.values()]

    def get_rows(self) -> Any:
        return searching.found(self.form.cleaned_data) if self.form.is_valid() else IndexedChange.objects.none()

    def asked_for(self) -> list[tuple[str, str]]:
        """The conditions of the form and of the columns."""
        return [
            *self.form.conditions(),
            *(("条件", one.describe(in_full=True)) for one in self.query.conditions.values()),
            *([("未検索", searching.not_indexed(self.left))] if self.left else []),
        ]

    def get_conditions(self) -> list[tuple[str, str]]:
        return [*super().get_conditions()[:2], *(self.asked_for() or [("条件", "なし")])]

    @property
    def lists_rows(self) -> bool:
        """The rows of one operation, and those of the system, are listed one by one."""
        asked = self.form.cleaned_data if self.form.is_valid() else {}
        return bool(asked.get("operation") or (asked.get("who") and None in asked["who"].names))

    def paginate(self, rows: Any) -> ListPage:
        """The page is always newest first; `?sort=` orders only the files."""
        query = self.request.GET
        page = paging.page_of(query, rows, are_operations=not self.lists_rows, is_search=bool(query))
        for operation in page.rows:
            operation.prefer("{q} {field}".format_map(self.form.cleaned_data).split())
        return page

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        own = {"count": searching.count_in_words(page.total), "exports": list_exports.menu(self.request, has_pdf=True)}
        return super().get_frame(page) | own

    def get_empty(self) -> dict[str, str]:
        if not self.form.is_valid():
            return {"title": "検索していません", "why": "検索条件を修正してください。"}
        why = searching.not_searched(self.form.cleaned_data, self.left)
        if self.query.conditions:
            why += "暗号化された理由は、列の条件ではなく「詳細条件」で検索してください。"
        if self.left:
            return {"title": "該当する変更の有無は、まだ確認できません", "why": why}
        return {"title": "該当する変更はありません", "why": why, "url": "?", "action": "条件をすべて解除"}

    def get_status(self) -> int:
        return 422 if self.refusal or not self.form.is_valid() else 200

    def page_context(self, page: ListPage) -> dict[str, Any]:
        query = self.request.GET
        asked = self.form.cleaned_data if self.form.is_valid() else {}
        accounts = actors.choices()
        newest = max((operation.rows[-1].sequence for operation in page.rows), default=0)
        return {
            "form": self.form,
            "chips": [
                (
                    words,
                    query_string_with(query, **dict.fromkeys([name, *_GO_WITH.get(name, ()), "older", "newer"], "")),
                )
                for words, name in self.form.chips()
            ],
            "left": self.left,
            "refusal": self.refusal,
            "query": query.urlencode(),
            "lists_rows": self.lists_rows,
            "entries": matching_entries(asked["q"], self.user) if asked.get("q") else None,
            "system": None if self.lists_rows or asked.get("who") else system_rows(query, self.listed),
            "activity": searching.activity_of(self.listed) if asked.get("who") else [],
            "accounts": accounts,
            "other_searches": other_searches(query, asked["q"], accounts) if asked.get("q") else [],
            "verdict": verdict_of(lambda check: newest <= check.links, self.today),
        }


@require_GET
def change_evidence(request: HttpRequest) -> HttpResponse:
    """検索の結果の証拠ファイル, with what stood before each of the changes."""
    view = ChangeListView(left=backlog.index_before_export(request))
    view.setup(request)
    rows = _few(view.listed, evidence.MOST)
    if rows is None or view.errors:
        return ChangeListView.as_view(refusal="" if view.errors else _too_many(evidence.MOST))(request)
    if len(rows) > evidence.AT_ONCE:
        slow_requests.continue_as_job(request)
    links = list(Link.objects.filter(sequence__in=[row.sequence for row in rows]).order_by("sequence"))
    every = list({link.sequence: link for link in [*links, *indexing.earlier(links)]}.values())
    return _answer_evidence(request, "検索結果", view.asked_for(), links, every, check(every))


def _few(rows: QuerySet[IndexedChange], most: int) -> list[IndexedChange] | None:
    """The rows, unless they are more than `most`."""
    found = list(rows[: most + 1])
    encrypted_texts.prefetch(found, "reason")
    return found if len(found) <= most else None


def _too_many(most: int) -> str:
    return f"1つのファイルに出力できるのは{most:,}件までです。期間や台帳で絞り込んでください。"


@require_GET
def recorded_changes(request: HttpRequest, register: str, pk: int) -> HttpResponse:
    """記録別の変更履歴: a record's state on a pair of days, and what differs from another pair.

    Without a day, an entry of the six registers leads to its sheet, unless its history rows were tampered with.
    """
    recorded = Recorded(register, pk, request.user)
    form, links = RecordDaysForm(request.GET, has_versions=bool(recorded.story.versions)), recorded.links()
    faults = recorded.faults(links)
    change = {str(link.sequence): link for link in links}.get(request.GET.get("change", ""))
    sheet_url = recorded.sheet_history_url(change)
    has_days = any(name in request.GET for name in RecordDaysForm.base_fields)
    if sheet_url and not has_days and not faults:
        return redirect(sheet_url)
    context = {
        "recorded": recorded,
        "form": form,
        "has_days": has_days,
        "sheet_url": sheet_url,
        "stored": display.stored_values(recorded.trails.values(), links),
        "links": links,
        "faults": registers.with_table_labels(faults),
        "register": registers.label_of(register),
    }
    if form.is_valid():
        context |= _states(recorded, form.days(timezone.localdate()))
    return render_form(request, "audits/recorded_changes.html", context, invalid=not form.is_valid())


def _states(recorded: Recorded, days: list[tuple[date | None, date]]) -> dict[str, Any]:
    """The official sheet of the days; with another pair first that one's, then this with the differences marked."""
    asked = [recorded.on(*pair) for pair in days]
    state, than = (one if one and one.row else None for one in [*asked, None][:2])
    sheets = [(than, recorded.sheet(than))] if state and than else []
    sheets += [(state, recorded.sheet(state, than))] if state else []
    return {
        "state": state,
        "than": than,
        "unanswered": [one.words for one in asked if one.row is None],
        "previous": recorded.changed_before(days[0][1]),
        "next": recorded.changed_after(days[0][1]),
        "sheets": [(one, sheet) for one, sheet in sheets if sheet is not None],
        "boxes": recorded.boxes(state, than) if state else [],
    }


@require_GET
def record_evidence(request: HttpRequest, register: str, pk: int) -> HttpResponse:
    """記録別の変更履歴の証拠ファイル: all changes of one record, however many."""
    recorded = Recorded(register, pk, request.user)
    links = recorded.links()
    if len(links) > evidence.AT_ONCE:
        slow_requests.continue_as_job(request)
    chapters = recorded.story.chapters
    return _answer_evidence(request, recorded.title, recorded.cover(), links, links, recorded.faults(links), chapters)


def _answer_evidence(
    request: HttpRequest,
    title: str,
    conditions: Sequence[tuple[str, str]],
    shown: Sequence[Link],
    links: Sequence[Link],
    faults: Sequence[Fault],
    chapters: Sequence[VersionSummary] = (),
) -> HttpResponse:
    now, actor = timezone.now(), request.user.acting_as("change_evidence")
    changes_told = evidence.changes_in(shown)
    made_by = f"{actor.department}　{actor.name}".strip()
    names = {(one.version._meta.label_lower, one.version.pk): one.name for one in chapters}
    made = Evidence(title, conditions, changes_told, links, registers.with_table_labels(faults), now, made_by, names)
    return download(evidence.packed(made), f"evidence-{timezone.localtime(now):%Y%m%d-%H%M}.zip", "application/zip")


@require_GET
def unusual_changes(request: HttpRequest) -> HttpResponse:
    """通常と異なる操作: without a second person or a procedure, corrected afterwards, at night, many at once."""
    left = backlog.index_before_page()
    form = PeriodForm(request.GET)
    chosen = form.cleaned_data if form.is_valid() else {}
    until = chosen.get("until") or max(chosen.get("since") or date.min, timezone.localdate())
    since = chosen.get("since") or until - timedelta(days=unusual.DAYS)
    policy = WatchPolicy.objects.as_of(until).first()
    context = {
        "form": form,
        "since": since,
        "until": until,
        "left": left,
        "not_recorded": "" if left else searching.not_recorded(since),
        "policy": policy,
        "first": f":{unusual.SHOWN}",
        "most": unusual.SHOWN,
        "hours": unusual.out_of_hours(since, until, policy) if policy else [],
        "masses": unusual.in_masses(since, until, policy) if policy else [],
        "corrections": unusual.corrections(since, until),
        "audit_plans": unusual.audit_plan_changes(since, until),
        "deputies": unusual.approvals_by_deputies(since, until),
        "late": unusual.filed_late(since, until),
        "unchecked": unreviewed_changes.without_second_person(since, until),
        "unfiled": unreviewed_changes.without_procedure(since, until),
    }
    return render_form(request, "audits/unusual_changes.html", context, invalid=not form.is_valid())
