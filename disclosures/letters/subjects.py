"""通知書等のもとになる事実: which letters a request can have; each tells of something that is already registered."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from django.db.models import Model
from django.utils import timezone

from disclosures.appeals import approval_bundles, notices
from disclosures.appeals import rules as appeal_rules
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans
from disclosures.deadlines.renewals import renewals_of
from disclosures.decisions.outcomes import draft_of, outcomes_of, words_of
from disclosures.execution.corrections_and_suspensions import remedied_on
from disclosures.execution.recipients import corrected_on
from disclosures.execution.services.third_parties import concerns
from disclosures.letters.drafting import FAMILY, OWN, RECIPIENT, decision_code
from disclosures.models import (
    ENDINGS,
    Appeal,
    AppealParty,
    DisclosureRequest,
    Letter,
    LetterKind,
    Outcome,
    OutcomeKind,
    RecipientNotice,
    RequestCorrection,
    Revision,
    ThirdParty,
)
from nerima_core.common.regime import Regime
from nerima_core.common.request_cache import request_cache_scope, request_cached
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.organization.municipality import organ_name
from nerima_core.printing.models import SheetLayout

ABOUT = ("outcome", "correction", "third_party", "appeal", "party", "recipient")
# The letters to the parties of an appeal, by the field that holds the day of each.
PARTY_LETTERS = {
    LetterKind.CONSULTATION_TOLD: appeal_rules.CONSULTATION_TOLD,
    LetterKind.RULING: appeal_rules.RULING_TOLD,
    LetterKind.RULING_TOLD: appeal_rules.DISCLOSURE_TOLD,
    LetterKind.ORDER: appeal_rules.ORDER_TOLD,
    LetterKind.DEFENCE: appeal_rules.DEFENCE_TOLD,
    LetterKind.CONCLUSION: appeal_rules.CONCLUSION_TOLD,
    LetterKind.CHANGE_TOLD: appeal_rules.CHANGE_TOLD,
    LetterKind.STAY: appeal_rules.STAY_TOLD,
    LetterKind.STAY_ENDED: appeal_rules.STAY_END_TOLD,
}
REPEATED = (LetterKind.ORDER, LetterKind.STAY, LetterKind.STAY_ENDED)  # a party may be owed these more than once


@dataclass(frozen=True)
class Subject:
    """もとになる事実: the kind of letter and the rows of the request that it is about; `words` tell it from others."""

    kind: LetterKind
    words: str = ""
    outcome: Outcome | None = None
    correction: RequestCorrection | None = None
    third_party: ThirdParty | None = None
    appeal: Appeal | None = None
    party: AppealParty | None = None
    recipient: RecipientNotice | None = None
    organ: Organ = None
    is_one_of_several: bool = False  # other 実施機関 write about the same
    layout_code: str = ""  # of a letter that the office added, and of a decision after a ruling

    @property
    def rows(self) -> dict[str, Model | None]:
        """The rows that it is about, by the names that a letter has for them."""
        return {name: getattr(self, name) for name in ABOUT}

    @property
    def key(self) -> str:
        """「decision-12」「third-party-told-12-7」「decision-12-by-3」: how a form names it."""
        key = "-".join([self.layout_code or self.kind.value, *(str(row.pk) for row in self.rows.values() if row)])
        return f"{key}-by-{self.organ.pk if self.organ else 0}" if self.is_one_of_several else key

    @property
    def label(self) -> str:
        """「決定通知書（部分開示、令和6年7月1日決定）」, with its writer where there are several."""
        label = f"{self.kind.label}（{self.words}）" if self.words else str(self.kind.label)
        return f"{organ_name(self.organ)}の{label}" if self.is_one_of_several else label

    def letter(self, case: DisclosureRequest) -> Letter:
        """A new letter about it."""
        letter = Letter(case=case, kind=self.kind, organ=self.organ, layout_code=self.layout_code, **self.rows)
        letter.extension_round = len(case.earlier_extensions) if self.kind == LetterKind.EXTENSION else 0
        if self.correction:
            letter.extension_round = renewals_of(self.correction)
        return letter

    def is_told_by(self, letter: Letter) -> bool:
        """Whether `letter` is about the same, whoever writes it."""
        is_same = letter.kind == self.kind and self.layout_code in ("", letter.layout_code)
        return is_same and all(getattr(letter, f"{name}_id") == (row and row.pk) for name, row in self.rows.items())


@request_cache_scope()
def subjects_of(case: DisclosureRequest, *, with_own: bool = True) -> list[Subject]:
    """What one can write about a request as it stands, in the order of its course; once for each 実施機関."""
    found = [*course_subjects(case), *_by_writer(case, _own() if with_own else [])]
    return [one for one in found if not _is_superseded(case, one)]


@request_cache_scope()
def course_subjects(case: DisclosureRequest) -> list[Subject]:
    """Those that are steps of the request, also where they were superseded since."""
    return _by_writer(case, [*_on_the_way(case), *_decided(case), *_complaints(case), *_corrected(case)])


def _is_superseded(case: DisclosureRequest, subject: Subject) -> bool:
    """A decision whose successor was notified or that a ruling overturned, and a 諮問 that the ruling came without."""
    outcome, appeal = subject.outcome, subject.appeal
    if subject.kind == LetterKind.CONSULTATION and appeal is not None:
        return appeal.ruled_on is not None and appeal.consulted_on is None
    if subject.kind != LetterKind.DECISION or outcome is None:
        return False
    further = prefetches.active_rows(case, "outcomes") if outcome.is_replaced else []
    if any(one.earlier_id == outcome.pk and one.revision != Revision.SUPPLEMENT and one.notified_on for one in further):
        return True
    # The requester's own win leaves a first notice owed that never went out.
    return appeal is None and any(
        appeal_rules.overturns(one) and (one.is_by_third_party or outcome.notified_on)
        for one in prefetches.active_rows(case, "appeals")
        if one.outcome_id == outcome.pk and one.organ_id in (None, subject.organ and subject.organ.pk)
    )


def letter_of(draft: Outcome | None) -> Letter | None:
    """The letter that goes to 決裁 with the draft of a decision."""
    letters = prefetches.all_rows(draft.case, "letters") if draft and draft.pk else []
    return next((one for one in letters if one.outcome_id == draft.pk and one.status == PaperStatus.DRAFT), None)


def _by_writer(case: DisclosureRequest, subjects: Sequence[Subject]) -> list[Subject]:
    holders, found = ResponsibleOrgans(case), []
    for subject in subjects:
        organs = _writers(subject, holders)
        found += [replace(subject, organ=organ, is_one_of_several=len(organs) > 1) for organ in organs]
    return found


def _writers(subject: Subject, holders: ResponsibleOrgans) -> Sequence[Organ]:
    if subject.appeal is not None:
        return holders.of_appeal(subject.appeal)
    if subject.third_party is not None and subject.third_party.document is not None:
        return holders.of_document(subject.third_party.document, subject.outcome.organ if subject.outcome else None)
    return holders.of_outcome(subject.outcome) if subject.outcome else holders.of_notices()


def _on_the_way(case: DisclosureRequest) -> Iterator[Subject]:
    for correction in prefetches.active_rows(case, "corrections"):
        words = f"{format_date(correction.asked_on)}に求めた補正"
        yield Subject(LetterKind.CORRECTION, words, correction=correction)
    if case.extended_on is not None:
        yield Subject(LetterKind.EXTENSION)
    if case.mass_notified_on is not None:
        yield Subject(LetterKind.MASS)
    for number, party in enumerate(prefetches.active_rows(case, "third_parties"), 1):
        words = f"第三者{number}、{format_date(party.asked_on)}照会"
        yield Subject(LetterKind.THIRD_PARTY, words, third_party=party)


def _decided(case: DisclosureRequest) -> Iterator[Subject]:
    heard = prefetches.active_rows(case, "third_parties")
    decisions = [row for row in prefetches.active_rows(case, "outcomes") if row.kind not in ENDINGS]
    for outcome in decisions:
        decided = f"{format_date(outcome.decided_on)}決定"
        yield Subject(LetterKind.DECISION, f"{words_of(outcome)}、{decided}", outcome=outcome)
        if outcome.kind == OutcomeKind.TRANSFERRED:
            yield Subject(LetterKind.TRANSFER, decided, outcome=outcome)
        for number, party in enumerate(heard, 1):
            if party.opposes and concerns(party, outcome):
                words = f"第三者{number}、{decided}"
                yield Subject(LetterKind.THIRD_PARTY_TOLD, words, outcome=outcome, third_party=party)
    if draft := draft_of(case):
        yield Subject(LetterKind.DECISION, f"{words_of(draft)}の案", outcome=draft)


def _complaints(case: DisclosureRequest) -> Iterator[Subject]:
    for number, appeal in enumerate(prefetches.active_rows(case, "appeals"), 1):
        words = f"{number}件目、{format_date(appeal.filed_on)}の審査請求"
        yield Subject(LetterKind.CONSULTATION, words, outcome=appeal.outcome, appeal=appeal)
        if appeal.has_needless_consultation:
            yield Subject(LetterKind.CONSULTATION_DROPPED, words, outcome=appeal.outcome, appeal=appeal)
        if appeal.draft_ruling and (first := appeal_rules.first_served(appeal)):
            yield Subject(LetterKind.RULING, f"{words}の裁決の案", outcome=appeal.outcome, appeal=appeal, party=first)
        for place, party in enumerate(appeal_rules.parties_of(appeal), 1):
            to = f"{number}件目、関係人{place}：{party.get_role_display()}"
            owed = notices.required_notices(party)
            for kind, day in PARTY_LETTERS.items():
                if day in owed or (kind == LetterKind.CONSULTATION_TOLD and approval_bundles.is_notified_ahead(party)):
                    code = _layout_for(kind, party)
                    yield Subject(kind, to, outcome=appeal.outcome, appeal=appeal, party=party, layout_code=code)
        for result in appeal_rules.results_after(appeal):
            words = f"{number}件目の審査請求の裁決に基づく決定：{outcomes_of(case)[result]}"
            code = decision_code(result)
            yield Subject(LetterKind.DECISION, words, outcome=appeal.outcome, appeal=appeal, layout_code=code)


def _layout_for(kind: LetterKind, party: AppealParty) -> str:
    """A new decision to disclose is told to a third party as a first one is (法第86条第3項)."""
    wait = notices.third_party_period(party) if kind == LetterKind.RULING_TOLD else None
    return f"{FAMILY}{LetterKind.THIRD_PARTY_TOLD}" if wait and wait.follows_decision else ""


def _corrected(case: DisclosureRequest) -> Iterator[Subject]:
    if case.regime == Regime.ACT and corrected_on(case) and remedied_on(case):
        yield Subject(LetterKind.OWN, "提供先への訂正の通知", layout_code=RECIPIENT)
        for row in case.recipient_notices.standing().filter(needless_reason=""):
            yield Subject(LetterKind.OWN, f"{row.name}への訂正の通知", recipient=row, layout_code=RECIPIENT)


@request_cached
def _own() -> list[Subject]:
    layouts = SheetLayout.objects.as_of(timezone.localdate()).filter(code__startswith=OWN)
    return [Subject(LetterKind.OWN, layout.title, layout_code=layout.code) for layout in layouts]
