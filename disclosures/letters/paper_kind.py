"""The PaperKind for letters, through which the `dispatches` app handles their approval, issue and sending."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, Value, When
from django.forms import Field
from django.urls import reverse

from disclosures.appeals import approval_bundles
from disclosures.appeals.procedure_warnings import last_day_of_hearing
from disclosures.cases import closing_on_sending
from disclosures.deadlines.notice_dates import is_of_revoked_term
from disclosures.decisions.services.deciding import first_decidable_day
from disclosures.letters import fact_snapshots, layout_omissions, letter_warnings, visit_days
from disclosures.letters.orphaned_drafts import orphans_among
from disclosures.letters.services import decisions, deliveries, drafts, encrypted_texts, issuance
from disclosures.letters.subjects import ABOUT
from disclosures.letters.validation import AFTER_LAPSE
from disclosures.models import (
    Appeal,
    AppealEvent,
    AppealParty,
    DisclosureRequest,
    Letter,
    LetterKind,
    Outcome,
    RecipientNotice,
    RequestCorrection,
    Revision,
    Ruling,
    ThirdParty,
)
from disclosures.models.choices import RequestStatus
from disclosures.redaction.page_references import sending_cautions, why_unsendable
from disclosures.requesters.services.people import note_visit
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind, finished_page
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.history.write_context import Actor
from nerima_core.organization.municipality import organ_name


@request_cached
def stored_letter(key: int) -> Letter:
    """Return the letter with this primary key, cached inside a `request_cache_scope`.

    A view that has already loaded the letter can fill the cache with `request_cache.remember`.
    """
    return Letter.objects.select_related("case__key", "organ", *ABOUT).get(pk=key)


class Letters(PaperKind):
    code, label, model = Letter.PAPER_KIND, "通知書等", Letter
    has_harmless_title = True
    action, route, read_action = "issue_letter", "view_letter", "view_letter"
    ways = (Way.LETTER, Way.REGISTERED, Way.RESTRICTED, Way.VISIT, Way.MAIL, Way.OTHER)
    can_be_corrected = is_dated_at_issue = is_resent_as_new = True
    refresh_action = "redraft_letter"
    print_route = "print_letter"
    subject_models = (
        DisclosureRequest, Outcome, RequestCorrection, ThirdParty, Appeal, AppealParty, AppealEvent, RecipientNotice,
    )  # fmt: skip
    case_model = DisclosureRequest

    def get(self, key: int) -> Any:
        return stored_letter(key)

    def lock(self, key: int) -> Any:
        DisclosureRequest.objects.select_for_update().get(pk__in=Letter.objects.filter(pk=key).values("case"))
        return self.get(key)

    def desk_url(self, dispatch: Dispatch) -> str:
        return reverse("view_disclosurerequest", args=[dispatch.case], query={"letter": dispatch.row})

    def describe(self, row: Any, options: Options) -> Description:
        return Description(str(row), organ_name(row.organ), row.paper_day, row.number, row.case_id, row.case.key)

    def page(self, row: Any, options: Options) -> str:
        row.opened_words = encrypted_texts.decrypt_letter(row)
        return finished_page(issuance.SHEET, row, row.paper_day)

    def changes(self, row: Letter, dispatch: Dispatch) -> list[ChangedFact]:
        return [] if row.case.key.erased_at else fact_snapshots.changes_of(row, encrypted_texts.decrypt_letter(row))

    def refresh_url(self, row: Any, dispatch: Dispatch) -> str:
        return reverse(self.refresh_action, args=[row.case_id, row.pk])

    def changes_since_issue(self, row: Letter) -> list[ChangedFact]:
        if row.case.key.erased_at:
            return []
        words = encrypted_texts.decrypt_letter(row)
        return fact_snapshots.new_addressee(row, words) + fact_snapshots.new_figures(row, words)

    def set_day(self, row: Letter, day: date) -> None:
        issuance.set_day(row, day)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        issuance.require_ready(row, on, actor)

    def on_approval_changed(self, row: Any, dispatch: Dispatch, on: date, actor: Actor) -> bool:
        return decisions.follow_approval(row, dispatch, on, actor)

    def bundle(self, row: Letter) -> list[Letter]:
        return approval_bundles.bundle_of(row)

    def to_submit(self, row: Letter) -> list[Letter]:
        return approval_bundles.bundle_of(row) if approval_bundles.is_drafted_ahead(row) else [row]

    def issued_lead(self, row: Letter) -> Dispatch | None:
        return approval_bundles.issued_lead(row)

    def held_back(self) -> QuerySet:
        served_publicly = AppealEvent.objects.standing().filter(party__isnull=False, party__ruling_told_on=None)
        return Letter.objects.filter(kind=LetterKind.RULING, party__in=served_publicly.values("party"))

    def drafters(self, row: Letter) -> set[int]:
        written = Letter.history.filter(id=row.pk).exclude(action__in=[decisions.DATING, decisions.RULING_DATING])
        return set(written.values_list("history_user_id", flat=True))

    def log_approver_access(self, row: Any, actor: Actor) -> None:
        note_visit(row.case, purpose=f"{row.get_kind_display()}の決裁", actor=actor)

    def cautions(self, row: Any) -> Iterable[str]:
        words = encrypted_texts.decrypt_letter(row)
        yield from letter_warnings.warnings_of(row, words)
        if rule := visit_days.postponement_note(row, words):
            yield rule

    def layout_use(self, row: Letter, options: Options) -> LayoutUse | None:
        return layout_omissions.layout_use(row)

    def case_began_on(self, row: Letter) -> date:
        if row.appeal and row.kind == LetterKind.RULING and (row.appeal.draft_ruling or row.appeal.follows_approval):
            return max(row.appeal.reported_on or date.min, last_day_of_hearing(row.appeal))
        if row.appeal:
            return max(row.appeal.filed_on, (row.follows_ruling and row.appeal.ruled_on) or date.min)
        if row.kind == LetterKind.DECISION and row.outcome and row.outcome.follows_approval:
            return first_decidable_day(row.outcome)
        return row.case.received_on

    def on_sending_changed(self, row: Any, dispatch: Dispatch, before: date | None, on: date, actor: Actor) -> None:
        if before and dispatch.is_returned:
            deliveries.follow_return(row, before, on, actor)
        else:
            deliveries.follow_sending(row, before, dispatch.effective_sent_on, on, actor)

    def sending_note(self, row: Letter, dispatch: Dispatch) -> str:
        return "" if dispatch.sent_on else why_unsendable(row)

    def sending_cautions(self, row: Letter) -> list[str]:
        return sending_cautions(row)

    def sending_questions(self, row: Letter, on: date) -> dict[str, Field]:
        return closing_on_sending.closing_fields(row)

    def take_sending_answers(self, row: Letter, answers: Mapping[str, Any], on: date, actor: Actor) -> str:
        return closing_on_sending.close_if_finished(row, answers.get("retention_years"), on, actor)

    def resends_as_new(self, row: Letter) -> bool:
        return not row.is_resent_as_issued

    def draft_correction(self, row: Any, sentence: str, on: date, actor: Actor) -> Any:
        return drafts.draft_correction(row, sentence, on, actor)

    def marks(self, keys: Collection[int]) -> dict[int, str]:
        if not keys:
            return {}
        sent = Dispatch.objects.filter(kind=self.code, sent_on__isnull=False).values("row")
        won = Appeal.objects.standing().filter(ruling__in=(Ruling.UPHELD, Ruling.PARTLY_UPHELD))
        # each organ (実施機関) rules on the appeal against its own decision
        won = won.filter(Q(organ=None) | Q(organ=OuterRef("organ")))
        overturned = Q(Exists(won.filter(outcome=OuterRef("outcome"))), kind=LetterKind.DECISION, appeal=None)
        further = Outcome.objects.standing().filter(earlier=OuterRef("outcome")).exclude(revision=Revision.SUPPLEMENT)
        replaced = Q(Exists(further.exclude(notified_on=None)), kind=LetterKind.DECISION)
        barred = ~Q(pk__in=sent) & ~Q(kind__in=AFTER_LAPSE)
        mark = Case(
            When(Q(case__status=RequestStatus.WITHDRAWN) & ~Q(pk__in=sent), then=Value("請求取下済")),
            When(barred, case__death_known_on__isnull=False, then=Value("本人死亡")),
            When(barred, case__authority_lost_on__isnull=False, then=Value("請求取下済")),
            When(outcome__is_removed=True, then=Value("決定取消済")),
            *(When(Q((f"{name}__is_removed", True)), then=Value("手続取消済")) for name in ABOUT[1:]),
            When(replaced, then=Value("後の決定で取消し・変更")),
            When(overturned, then=Value("裁決で取消し・変更")),
            default=Value(""),
        )
        rows = Letter.objects.filter(pk__in=keys).select_related("case").defer("words").annotate(mark=mark)
        marks = {row.pk: row.mark or "延長取消済" * is_of_revoked_term(row.case, row) for row in rows}
        return {pk: words for pk, words in marks.items() if words}

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        cases = {row.pk if isinstance(row, DisclosureRequest) else row.case_id for row in written or ()}
        letters = Letter.objects.all() if written is None else Letter.objects.filter(case__in=cases)
        return [letter.pk for letter in orphans_among(letters)]

    def issued_rows(self) -> QuerySet:
        return super().issued_rows().select_related("case__key", "organ")


LETTERS = Letters()
