"""Home page tasks for content that should be public and is not yet, or that is public and out of date."""

from collections import Counter
from datetime import date
from typing import NamedTuple

from django.db.models import Exists, Q, QuerySet, Subquery
from django.urls import reverse

from councils.models import Minutes, OpinionPublication
from incidents.models import YearlyTable
from nerima_core.common import municipality, publication
from nerima_core.organization import features
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.permissions.public import PUBLISHING
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import local_day
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.site import changes
from nerima_privacy.reports import errata
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport, Erratum
from nerima_privacy.reports.provenance import Declarations
from nerima_privacy.reports.rechecks import ISSUED_REPORTS
from oversight.assessments.models import Assessment
from registry.file_register.models import PublicEntry


@register
class ReportsToPublish(TaskSource):
    """The task source for issued annual reports that are not on the public pages.

    It applies only if the municipality has no publication policy. With a policy it has made its choice, and may publish
    elsewhere.
    """

    code, title, order = "reports_to_publish", "未公表の運用状況", 123
    verb = "運用状況を公表する"
    button = "公表"
    assumed_days = 7
    actions, roles, counted_in = ("publish_reports",), [Role.OFFICE], "annual_report"
    due, counts_down = "issued_on", False
    is_personal = False

    def is_on(self) -> bool:
        return features.is_on("annual_report")

    def rows(self) -> QuerySet:
        has_chosen = Exists(PublicPolicy.objects.as_of(self.day)) | Exists(Ward.objects.filter(publishes_reports=True))
        return AnnualReport.objects.filter(~has_chosen, issued_on__isnull=False)

    def task(self, row: AnnualReport) -> Task:
        return self.line(row, state=("waiting", "未公表"))


@register
class ReportsToCorrect(TaskSource):
    """The task source for public annual reports that differ from the registers in ways that no erratum covers.

    Each year that may have changed costs a full recount.
    """

    code, title, order = "reports_to_correct", "現在の記録と異なる運用状況", 124
    verb = "運用状況の正誤表を掲載する"
    button = "正誤表を掲載"
    actions, counted_in = ("publish_errata",), "annual_report"
    is_computed, memo = True, code
    detail = "発行した後に、台帳の内容が変わりました。"
    is_personal = False

    def rows(self) -> QuerySet:
        policy = PublicPolicy.objects.as_of(self.day)
        by_itself = ~Exists(policy) & Exists(Ward.objects.filter(publishes_reports=True))
        return AnnualReport.objects.as_of(self.day).filter(Exists(policy.filter(publishes_reports=True)) | by_itself)

    def read(self, rows: QuerySet) -> list[AnnualReport]:
        rows = rows.filter(ISSUED_REPORTS.doubtful())
        if not rows:
            return []
        declarations = Declarations()
        return [row for row in rows if errata.unpublished(corrections(row, declarations), errata.in_effect(row))]

    def task(self, row: AnnualReport) -> Task:
        return self.line(row, state=("submitted", "要訂正"), step_url=reverse("publish_errata", args=[row.fiscal_year]))


class _SiteTask(TaskSource):
    counted_in = "site_status"
    is_computed, has_rows, queryset = True, False, Ward.objects.none()
    is_personal = False


class _Update(NamedTuple):
    """The changes that have yet to be uploaded to the public site.

    `turn` identifies this round of changes, so that each new round causes a new notification.
    """

    turn: str
    pending: list[changes.Change]


def _first_unsent() -> date | None:
    """Return the day of the earliest publication that is missing from the uploaded public site, or None.

    Only file register entries, minutes, opinions, yearly incident tables, errata and assessments are looked at.
    """
    exported_at = Subquery(changes.uploads().values("exported_at")[:1])
    is_unsent = Q(history_date__gt=exported_at) | Q(~Exists(changes.uploads()))
    first, *others = (
        model.history.filter(is_unsent, action__in=PUBLISHING).order_by().values_list("history_date", flat=True)
        for model in (PublicEntry, Minutes, OpinionPublication, YearlyTable, Erratum, Assessment)
    )
    return local_day(first.union(*others).order_by("history_date").first())


@register
class SiteToUpdate(_SiteTask):
    """The task source for updating the exported public site, with a single task for all pending changes.

    It is registered twice, as urgent and as ordinary, and only one of the two yields the task.
    """

    code, title, order = "site_update", "公表サイトの更新", 8
    priority = Priority.PROMPT
    verb, button, assumed_days = "公表サイトを更新する", "更新", 7
    actions = ("record_site_upload",)

    def is_on(self) -> bool:
        return publication.is_carried_out()

    def read(self, rows: QuerySet) -> list[_Update]:
        pending = list(changes.pending(self.day).values())
        if not pending or pending[0].is_urgent != self.is_urgent:
            return []
        last = changes.uploads().values_list("pk", flat=True).first()
        return [_Update(f"{last} {sum(change.is_urgent for change in pending)}", pending)]

    def task(self, row: _Update) -> Task:
        counts, first = Counter(change.kind for change in row.pending), row.pending[0]
        detail = "、".join(
            f"{kind.label}{counts[kind]:,}件" for kind in reversed(changes.PageChangeKind) if counts[kind]
        )
        if not self.is_urgent:
            return Task(self.title, reverse("site_status"), detail, ("waiting", "未更新"), since=_first_unsent())
        detail += f"（{first.page.label}の{first.kind.label}を含む）"
        return Task(self.title, reverse("site_status"), detail, ("found", "至急"))


register(SiteToUpdate, is_urgent=True, assumed_days=0)


@register
class MethodToChoose(_SiteTask):
    """The task source that asks a new municipality to choose its publication method, once it has
    published something.
    """

    code, title, order = "publication_method", "公表の方法", 9
    verb, button, assumed_days = "公表の方法を選択する", "選択", 0
    actions = ("edit_site",)

    def is_on(self) -> bool:
        return municipality.last_read().publication_method == publication.UNDECIDED

    def read(self, rows: QuerySet) -> list[str]:
        return [self.title] if changes.has_publications(self.day) else []

    def task(self, row: str) -> Task:
        detail = "公表した内容を、住民が閲覧できるかどうかの確認が必要です。"
        return Task(row, reverse("site_status"), detail, ("waiting", "未選択"), step_url=reverse("edit_site"))
