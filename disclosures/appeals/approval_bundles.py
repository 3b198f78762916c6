"""The letters of an appeal that share one 決裁: the 諮問書 with its notices, the 裁決書 with the new decision.

A companion is written and approved before what it tells has happened, and is issued only afterwards.
"""

from disclosures.appeals.rules import parties_of
from disclosures.cases import prefetches
from disclosures.models import Appeal, AppealParty, Letter, LetterKind
from nerima_core.common.regime import Regime
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus

COMPANIONS: dict[str, LetterKind] = {
    LetterKind.CONSULTATION: LetterKind.CONSULTATION_TOLD,
    LetterKind.RULING: LetterKind.DECISION,
}
LEADS: dict[str, str] = {companion: lead for lead, companion in COMPANIONS.items()}
DAY_OF_CONSULTATION = "（諮問書を送付する日）"
DAY_OF_APPROVAL = "（決裁の日）"


def bundle_of(letter: Letter) -> list[Letter]:
    """Return the leading draft and its companions; only the letter itself if it is not among such."""
    lead_kind = LEADS.get(letter.kind, letter.kind)
    if letter.appeal_id is None or lead_kind not in COMPANIONS:
        return [letter]
    leads = drafts_beside(letter, lead_kind)[:1]
    bundle = [*leads, *drafts_beside(letter, COMPANIONS[lead_kind])]
    return bundle if leads and letter in bundle else [letter]


def drafts_beside(letter: Letter, kind: str) -> list[Letter]:
    """Return the drafts of a kind that the same 実施機関 has in the same appeal."""
    wanted = (letter.appeal_id, letter.organ_id, kind, PaperStatus.DRAFT)
    letters = prefetches.every(letter.case, "letters")
    drafts = [other for other in letters if (other.appeal_id, other.organ_id, other.kind, other.status) == wanted]
    return sorted(drafts, key=lambda draft: draft.pk)


def is_ahead(letter: Letter) -> bool:
    """Return whether the 諮問 or the 裁決 of its bundle is yet to be made."""
    if letter.appeal is None:
        return False
    lead_kind = LEADS.get(letter.kind, letter.kind)
    if lead_kind == LetterKind.CONSULTATION:
        return letter.appeal.consulted_on is None
    return lead_kind == LetterKind.RULING and bool(letter.appeal.draft_ruling)


def why_early(letter: Letter) -> str:
    """Return a sentence for a companion that cannot be issued yet."""
    if letter.kind not in LEADS or not is_ahead(letter):
        return ""
    if letter.kind == LetterKind.DECISION:
        return "この決定は、裁決の後に行います。先に裁決書を作成して決裁を受け、発出してください。"
    return "この通知書は、諮問の後に発出します。先に諮問書を発出し、送付を登録してください。"


def to_notify(appeal: Appeal) -> list[AppealParty]:
    """Return the parties who will be owed the notice of a 諮問 that is yet to be made."""
    if appeal.consulted_on or appeal.ruled_on or appeal.case.regime != Regime.ACT:
        return []
    return [party for party in parties_of(appeal) if not (party.is_requester and appeal.case.death_known_on)]


def is_notified_ahead(party: AppealParty) -> bool:
    """Return whether the party's notice can be drafted because the 諮問書 is begun."""
    return party in to_notify(party.appeal) and any(
        letter.stage not in (Status.DROPPED, Status.CANCELLED)
        for letter in prefetches.every(party.appeal.case, "letters")
        if letter.appeal_id == party.appeal_id and letter.kind == LetterKind.CONSULTATION
    )


def issued_lead(companion: Letter) -> Dispatch | None:
    """Return the dispatch of the leading letter, if the companion has not been rewritten since that was issued."""
    if companion.appeal is None or companion.kind not in LEADS:
        return None
    leads = prefetches.issued(companion.case, LEADS[companion.kind], appeal=companion.appeal)
    if not leads:
        return None
    actions = ("draft_letter", "redraft_letter", "edit_letter", "issue_letter")
    writes = Letter.history.filter(id__in=[companion.pk, leads[-1].pk], action__in=actions).order_by("history_id")
    if writes.values_list("id", flat=True).last() == companion.pk:
        return None
    return Dispatch.objects.of(Letter.PAPER_KIND, leads[-1].pk).first()
