"""The `PaperKind` that connects an incident's documents to `dispatches`, and updates the incident when one is sent."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from datetime import date
from typing import Any

from django.db.models import Exists, Min, Model, OuterRef, QuerySet
from django.urls import reverse

from incidents.external_documents import bundled_drafts, drafts
from incidents.external_documents import services as outward
from incidents.external_documents.composition import ANNOUNCED, announced_on
from incidents.follow_up_notices.sent_notices import COMMISSION, logs_of
from incidents.follow_up_notices.updates import changes_since
from incidents.models import LEAK_REPORTS, Incident, IncidentStatus, Statement, StatementKind
from incidents.models.tellings import WRITTEN_TO_BEFORE, Audience, Means, Reach, ReportKind, Telling
from incidents.publication.services.postings import post_announced, take_down_outdated
from incidents.publication.services.publishing import is_published, publish_announced, published_with
from incidents.statements import form_items, layout_omissions, services
from incidents.statements.changes import changes_of, dated, facts_day, head_facts
from incidents.statements.checks import finished_page, known_day
from incidents.statements.draft_warnings import cautions_of
from incidents.statements.joint_releases import incidents_of
from incidents.statements.recipients import notice_recipients
from incidents.statements.report_contacts import contact_for, was_sent_before_entry
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.fact_snapshots import ChangedFact, Fact
from nerima_core.history.write_context import Actor
from nerima_core.organization.municipality import organ_name

_COMMISSION = {"audience": Audience.STATE, "name": COMMISSION, "means": Means.FORM, "is_commission": True}
# For each kind of document, the `Telling` field values that record who receives it.
RECIPIENTS: Mapping[str, dict[str, Any]] = {
    StatementKind.PROMPT: {**_COMMISSION, "report_kind": ReportKind.PROMPT},
    StatementKind.FINAL: {**_COMMISSION, "report_kind": ReportKind.FINAL},
    StatementKind.NOTICE: {"audience": Audience.PERSONS, "means": Means.LETTER},
}
_WAYS: Mapping[str, Sequence[str]] = {
    **dict.fromkeys(LEAK_REPORTS, (Way.FORM, Way.MAIL, Way.LETTER, Way.OTHER)),
    StatementKind.PRESS_RELEASE: (Way.WEB, Way.MAIL, Way.VISIT, Way.OTHER),
    StatementKind.COUNCIL_REPORT: (Way.MEETING, Way.LETTER, Way.MAIL, Way.OTHER),
}
CANCELLED = "事故取消済"
_LATER_FINAL = "漏えい等報告（続報・確報）"


@request_cached
def stored_statement(key: int) -> Statement:
    """Return the statement with this ID, cached for the request.

    A page that has already loaded it can fill the cache with `request_cache.remember`.
    """
    return Statement.objects.get(pk=key)


class StatementPaperKind(PaperKind):
    code, label, model = Statement.PAPER_KIND, "事故の書類", Statement
    action, route, read_action = "issue_statement", "view_statement", "view_statement"
    print_route = "print_statement"
    ways = (Way.LETTER, Way.MAIL, Way.VISIT, Way.OTHER)
    can_be_corrected = is_dated_at_issue = True
    subject_models = (Incident,)
    case_model = Incident

    def describe(self, row: Any, options: Options) -> Description:
        name = _LATER_FINAL if _follows_final_report(row) else row.kind_name
        title = f"{name}{_readers_of(row)}　{row.incident.title}"
        organ = organ_name(form_items.sender(row))
        return Description(title, organ, row.paper_day, row.number, row.incident_id, row.key, bool(row.key_id))

    def notice_name(self, dispatch: Dispatch) -> str:
        row = self.get(dispatch.row)
        is_later = dispatch.title.startswith(_LATER_FINAL)
        return f"{_LATER_FINAL}　{row.incident.outside_name}" if is_later else row.outside_name

    def page(self, row: Any, options: Options) -> str:
        return finished_page(row)

    def get(self, key: int) -> Statement:
        return stored_statement(key)

    def desk_url(self, dispatch: Dispatch) -> str:
        return reverse("view_incident", args=[dispatch.case], query={"paper": dispatch.row})

    def facts(self, row: Statement) -> list[Fact]:
        return head_facts(dated(row, facts_day(row, dispatch_for_draft(self, row))))

    def changes(self, row: Statement, dispatch: Dispatch) -> list[ChangedFact]:
        return changes_of(row, dispatch, facts_day(row, dispatch))

    def changes_since_issue(self, row: Statement) -> list[ChangedFact]:
        return changes_since(row) if row.law else drafts.changes_since_issue(row)

    def take_facts(self, row: Statement, on: date, actor: Actor) -> None:
        if row.law:
            services.take_facts(row, actor)
        else:
            outward.regenerate_draft(row, actor)

    def refresh_url(self, row: Model, dispatch: Dispatch) -> str:
        return reverse("redraft_section", args=[vars(row)["incident_id"], row.pk])

    def set_day(self, row: Statement, day: date) -> None:
        services.set_day(row, day)

    def dated_page(self, row: Statement, options: Options) -> str:
        """Render the document with its current date, also in a press release's date section unless that was edited."""
        sections = [copy(section) for section in row.sections.all()]
        for section in sections:
            if section.key == ANNOUNCED and section.text == section.drafted:
                section.text = announced_on(row.paper_day)
        return finished_page(row, sections)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        services.require_ready(row, on, actor)

    def bundle(self, row: Statement) -> list[Statement]:
        return bundled_drafts.bundle_of(row)

    def to_submit(self, row: Statement) -> list[Statement]:
        papers = bundled_drafts.bundle_of(row)
        return papers if len({paper.account_version_id for paper in papers}) == 1 else [row]

    def issued_lead(self, row: Statement) -> Dispatch | None:
        return bundled_drafts.issued_lead(row)

    def cautions(self, row: Any) -> Iterator[str]:
        yield from cautions_of(row)
        if row.kind == StatementKind.NOTICE and (count := notice_recipients(row)[2]):
            yield f"この通知の対象は{count:,}人です。実際に送付した人数は、発出のときに記録します。"

    def case_began_on(self, row: Statement) -> date:
        return known_day(row.incident).start or date.min

    def layout_use(self, row: Statement, options: Options) -> LayoutUse | None:
        if row.status != PaperStatus.DRAFT:
            return None
        return layout_omissions.layout_use(row) if row.law else drafts.layout_use(row)

    def may_go_first(self, row: Any) -> bool:
        """Return whether the document may be issued before its approval (決裁).

        A prompt report (速報) may, and so may a final report (確報) that was already sent, which can only be approved
        afterwards.
        """
        return bool(
            row.kind == StatementKind.PROMPT or (row.kind == StatementKind.FINAL and was_sent_before_entry(row))
        )

    def ways_of(self, row: Any) -> Sequence[str]:
        return _WAYS.get(row.kind, self.ways)

    def on_sending_changed(self, row: Any, dispatch: Dispatch, before: date | None, on: date, actor: Actor) -> None:
        incident = Incident.objects.select_for_update().get(pk=row.incident_id)
        action = self.action if before is None and dispatch.sent_on == dispatch.issued_on else "record_sending"
        if row.kind in LEAK_REPORTS:
            _note_first_report(incident, before, actor)
        if row.kind in RECIPIENTS and (dispatch.options.get("records_telling") or "telling" in dispatch.options):
            _note_telling(row, dispatch, actor, action)
        if dispatch.options.get("publishes") and dispatch.effective_sent_on:
            publish_announced(row, announced_on=dispatch.effective_sent_on, on=on, actor=actor)
        if dispatch.options.get("posts") and dispatch.effective_sent_on and before is None:
            post_announced(row, on=on, actor=actor)
        if not dispatch.effective_sent_on:
            take_down_outdated(
                Statement.objects.filter(pk=row.pk), reason="書類の取消し、返戻または送付の取消し", actor=actor
            )

    def sending_note(self, row: Statement, dispatch: Dispatch) -> str:
        posting = "送付を登録すると、全文を公表ページに掲載します。" if dispatch.options.get("posts") else ""
        if dispatch.options.get("publishes") and published_with(row):
            return f"送付日を公表日として、対外説明の概要を公表ページにも掲載します。掲載は取り消せません。{posting}"
        if row.kind in LEAK_REPORTS and not dispatch.sent_on:
            return "個人情報保護委員会への送信は、「報告フォームへ転記」から別途行ってください。"
        return posting

    def revocation_note(self, row: Statement) -> str:
        if row.kind == StatementKind.PRESS_RELEASE and any(map(is_published, incidents_of(row))):
            return "事故の公表日と公表ページの掲載は、そのまま残ります。掲載中のプレスリリースは、削除します。"
        return ""

    def draft_correction(self, row: Any, sentence: str, on: date, actor: Actor) -> Any:
        correct = services.draft_correction if row.law else outward.draft_correction
        return correct(row, sentence, on, actor)

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        cancelled = Statement.objects.filter(pk__in=keys, incident__status=IncidentStatus.CANCELLED)
        return dict.fromkeys(cancelled.values_list("pk", flat=True), CANCELLED)

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        """Return the IDs of the drafts, except erased ones, that are obsolete because their incident was cancelled.

        A draft report that follows one already sent to the Commission is kept, because it becomes the withdrawal.
        Unless `written` is None, only the incidents in it are checked.
        """
        drafts = Statement.objects.filter(status=PaperStatus.DRAFT, incident__status=IncidentStatus.CANCELLED)
        if written is not None:
            drafts = drafts.filter(incident__in=[one for one in written if one.status == IncidentStatus.CANCELLED])
        reported = Statement.objects.left().filter(incident=OuterRef("incident"), law=OuterRef("law")).exclude(law="")
        return list(drafts.filter(~Exists(reported), key__erased_at=None).values_list("pk", flat=True))

    def issued_rows(self) -> QuerySet:
        return super().issued_rows().select_related("incident", "key")


def _follows_final_report(row: Statement) -> bool:
    """Return whether a final report (確報) is a follow-up (続報) to an earlier one, and not its correction."""
    if row.kind != StatementKind.FINAL or row.title.endswith("（訂正）"):
        return False
    sent = (message.paper for message in logs_of((row.incident_id,))[row.incident_id].messages if message.paper)
    return any((paper.kind, paper.law) == (row.kind, row.law) and (not row.pk or paper.pk < row.pk) for paper in sent)


def _readers_of(row: Statement) -> str:
    """Return whom a draft letter is for, in brackets, if some persons have been notified already; otherwise ""."""
    if row.kind != StatementKind.NOTICE or row.status != PaperStatus.DRAFT or row.pk is None:
        return ""
    groups, reach, _number = notice_recipients(row)
    return f"（{Reach(reach).label}あて）" if reach and groups.reached else ""


def _note_first_report(incident: Any, before: date | None, actor: Actor) -> None:
    """Set the incident's external report date (区の外へ報告した日) to the day its first report was sent.

    The date is cleared if no report counts as sent any more. An earlier date that a user entered is kept.
    """
    sent = incident.statements.sent().with_dispatch().filter(kind__in=LEAK_REPORTS)
    first, noted = sent.aggregate(day=Min("sending_day"))["day"], incident.reported_on.start
    if first == noted or (noted is not None and noted != before and noted < (first or date.max)):
        return
    incident.check_lock(incident.lock)  # bump the lock, so that anyone editing the incident sees the change
    incident.store_as(actor, action="record_sending", reported_on=PartialDate.of(first) if first else BLANK)


def _note_telling(row: Any, dispatch: Dispatch, actor: Actor, action: str) -> None:
    """Create or update the document's row among the notified parties (報告・通知先), with the date and means of
    sending.

    The row is removed if the sending no longer counts.
    """
    telling: Any = Telling.objects.in_use().filter(pk=dispatch.options.get("telling") or 0).first()
    if (day := dispatch.effective_sent_on) is None:
        if telling is not None:
            telling.is_removed = True
            telling.save_as(actor, action="remove_telling", reason="書類の送付の取消し")
        return
    note = f"{row.kind_name}　{dispatch.number}".strip()  # stored unencrypted, so it omits a notice's number
    given = {"incident_id": row.incident_id, "persons": dispatch.options.get("persons"), "note": note}
    if (reach := (row.coverage or {}).get("reach")) in WRITTEN_TO_BEFORE:
        given["name"] = Reach(reach).label
    telling = telling or contact_for(row, day) or Telling(**given, **RECIPIENTS[row.kind])
    means = dispatch.way or telling.means
    is_same_day = telling.pk and telling.told_on.start == day == telling.told_on.end
    if not is_same_day or means != telling.means:
        # another spelling of the same date would count as a change
        told_on = telling.told_on if is_same_day else PartialDate.of(day)
        telling.store_as(actor, action="edit_telling" if telling.pk else "edit_tellings", told_on=told_on, means=means)
    if dispatch.options.get("telling") != telling.pk:
        dispatch.options = {**dispatch.options, "telling": telling.pk}
        dispatch.save_as(actor, action=action)


STATEMENTS = StatementPaperKind()
