"""The pages for listing, applying and undoing entry updates (変更の一括反映)."""

from collections import Counter
from datetime import timedelta
from hashlib import sha256
from typing import Any

from django import forms
from django.db.models import Model
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import path, reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.decorators.http import require_safe

from nerima_core.notices.models import Job
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import Department
from nerima_core.web.forms import StepForm, date_field, textarea_field
from nerima_core.web.menu import in_menu
from nerima_core.web.service_views import ServiceFormView
from registry.activities.entry_updates import jobs, queries, services
from registry.activities.entry_updates.sources import Cause, OutdatedEntry
from registry.activities.models import EntryUpdate
from registry.filing.procedure.forms import UndoForm
from registry.filing.procedure.undo_effects import UndoBlocked, named

AT_ONCE = 10  # above this many entries, a background job writes them
MAX_ENTRIES_PER_PAGE = 4000  # entries on one page, within DATA_UPLOAD_MAX_NUMBER_FIELDS; the rest remain a task
RECENT = timedelta(days=31)  # for an older change the date defaults to today, so that past versions stay unchanged


@require_safe
def entry_update_list(request: SignedInRequest) -> HttpResponse:
    """List the bulk updates of register entries (変更の一括反映), newest first, and the changes that still need one.

    Such a change, like a reorganization, has made the text of entries outdated.
    """
    waiting = [
        (cause, queries.count_summary(entries)) for cause, entries in queries.waiting(timezone.localdate()).items()
    ]
    updates = EntryUpdate.objects.prefetch_related("steps").order_by("-pk")
    return render(request, "registry/entry_update_list.html", {"waiting": waiting, "updates": updates})


class UpdateEntriesForm(StepForm):
    """The form that selects which outdated register entries a bulk update (変更の一括反映) rewrites, and from when.

    The template renders the checkboxes of `chosen` beside the entries.
    """

    on = date_field("効力発生日", help_text="先の日付の場合は、その日に自動で反映します。")
    reason = textarea_field("理由", rows=2)
    keeps_rest = forms.BooleanField(label="選択しなかった登録は、対応不要とする", required=False)
    chosen = forms.MultipleChoiceField(label="反映する登録", required=False, widget=forms.CheckboxSelectMultiple)
    seen = forms.CharField(label="対象の登録", widget=forms.HiddenInput, max_length=64)

    def __init__(self, *, entries: list[OutdatedEntry], **options: Any) -> None:
        super().__init__(**options)
        self.fields["chosen"].choices = [(one.key, one.name) for one in entries]  # type: ignore[attr-defined]


class StepView(ServiceFormView):
    """Base view for applying or undoing a bulk update of register entries (変更の一括反映).

    The service's result is the update, or the background job that will do the work.
    """

    list_page = ("変更の一括反映", "entry_update_list")

    def get_next_url(self, result: EntryUpdate | Job) -> str:
        return reverse("view_job", args=[result.pk]) if isinstance(result, Job) else result.get_absolute_url()

    def get_success_message(self, result: EntryUpdate | Job) -> str:
        return "" if isinstance(result, Job) else result.outcome


class UpdateEntriesView(StepView):
    """The page that applies one change, such as a reorganization, to a selection of the entries that it outdated.

    `?cause=` selects the change, by default the first pending one. With `?ticked=0` no entry is preselected.
    """

    template_name = "registry/update_entries.html"
    form_class, form_takes = UpdateEntriesForm, {"entries": "entries"}
    submit_label = "一括反映"

    @cached_property
    def found(self) -> tuple[Cause | None, list[OutdatedEntry]]:
        waiting = queries.waiting(self.today)
        return queries.find_cause(waiting, self.request.GET.get("cause") or next((one.key for one in waiting), ""))

    @property
    def entries(self) -> list[OutdatedEntry]:
        return self.found[1][:MAX_ENTRIES_PER_PAGE]

    @property
    def title(self) -> str:
        return f"{self.found[0].title}の反映" if self.found[0] else "変更の一括反映"

    def get_shown_rows(self) -> list[Model]:
        return []

    def get_own_versions(self) -> dict[str, str]:
        return {"seen": sha256(repr([(one.key, one.lines) for one in self.entries]).encode()).hexdigest()}

    def get_initial(self) -> dict[str, Any]:
        since = self.found[0].since if self.found[0] else None
        ticked = [] if self.request.GET.get("ticked") == "0" else [one.key for one in self.entries]
        on = since if since and since > self.today - RECENT else self.today
        reason = self.found[0].reason if self.found[0] else ""
        return {"on": on, "reason": reason, "chosen": ticked, **self.get_own_versions()}

    def perform(self, form: UpdateEntriesForm) -> EntryUpdate | Job:
        on, reason, chosen = (form.cleaned_data[name] for name in ("on", "reason", "chosen"))
        kept = sorted({one.key for one in self.entries} - {*chosen}) if form.cleaned_data["keeps_rest"] else []
        given = {"cause": self.found[0].key if self.found[0] else "", "chosen": chosen, "kept": kept, "reason": reason}
        if len(chosen) <= AT_ONCE or on > self.today:
            return services.update_entries(on=on, actor=self.user, **given)
        services.check(given["cause"], chosen, on)
        return services.start_job(self.title, on=on.isoformat(), actor=self.user, **given)

    def page_context(self, form: UpdateEntriesForm) -> dict[str, Any]:
        ticked = set(form["chosen"].value() or ())
        units = Department.objects.select_related("parent").in_bulk({one.department for one in self.entries})
        return {
            "cause": self.found[0],
            "counted": queries.count_summary(self.entries),
            "lines": Counter(line for one in self.entries for line in one.lines).most_common(),
            "rows": [(one, units[one.department], one.key in ticked) for one in self.entries],
        }


class UndoEntryUpdateView(StepView):
    form_class, object = UndoForm, EntryUpdate()
    submit_label, is_destructive = "一括反映を取消し", True
    subject = None

    def get_object(self) -> EntryUpdate:
        return get_object_or_404(EntryUpdate, pk=self.kwargs["pk"])

    def get_explanation(self) -> str:
        try:
            returning, staying = services.partition_for_undo(self.object)
        except UndoBlocked as obstacle:
            return str(obstacle)
        words = f"{self.object}を取り消し、要対応に戻します。"
        if returning:
            words += f"{len(returning):,}件が反映前の記載に戻ります。公表している記載は、本日付けで再び修正します。"
        if staying:
            words += f"{named(one['name'] for one in staying)}は、反映の後に変更されているため、元に戻りません。"
        return words

    def perform(self, form: UndoForm) -> EntryUpdate | Job:
        reason = form.cleaned_data["reason"]
        if not self.object.is_being_undone and len(services.partition_for_undo(self.object)[0]) <= AT_ONCE:
            return services.undo_entry_update(self.object, reason=reason, actor=self.user)
        return jobs.start_undo(self.object, reason=reason, actor=self.user)


urlpatterns = in_menu(
    "misfit_list",
    path("", entry_update_list, name="entry_update_list"),
    path("new/", UpdateEntriesView.as_view(), name="update_entries"),
    path("<int:pk>/undo/", UndoEntryUpdateView.as_view(), name="undo_entry_update"),
)
