"""Groups the letters of an appeal that share one approval (決裁).

The consultation letter (諮問書) leads its notices, and the written ruling (裁決書) leads the new decision. Such a
companion letter is drafted and approved before the event that it reports, and is issued only afterwards.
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
    """Return the drafts in an appeal that are approved together with `letter`, including it, the main one first.

    The consultation of the review board (諮問書) is approved with its notices, and the ruling (裁決書) with the new
    decision. Any other letter is returned alone.
    """
    lead_kind = LEADS.get(letter.kind, letter.kind)
    if letter.appeal_id is None or lead_kind not in COMPANIONS:
        return [letter]
    leads = sibling_drafts(letter, lead_kind)[:1]
    bundle = [*leads, *sibling_drafts(letter, COMPANIONS[lead_kind])]
    return bundle if leads and letter in bundle else [letter]


def sibling_drafts(letter: Letter, kind: str) -> list[Letter]:
    """Return the drafts of `kind` with the same appeal and organ (実施機関) as the letter, oldest first."""
    wanted = (letter.appeal_id, letter.organ_id, kind, PaperStatus.DRAFT)
    letters = prefetches.all_rows(letter.case, "letters")
    drafts = [other for other in letters if (other.appeal_id, other.organ_id, other.kind, other.status) == wanted]
    return sorted(drafts, key=lambda draft: draft.pk)


def is_drafted_ahead(letter: Letter) -> bool:
    """Return whether the letter belongs to a consultation (諮問) not yet made, or to a draft ruling (裁決)."""
    if letter.appeal is None:
        return False
    lead_kind = LEADS.get(letter.kind, letter.kind)
    if lead_kind == LetterKind.CONSULTATION:
        return letter.appeal.consulted_on is None
    return lead_kind == LetterKind.RULING and bool(letter.appeal.draft_ruling)


def why_early(letter: Letter) -> str:
    """Return a message if an appeal's letter must wait for the event that it follows, else "".

    A notice that the review board was consulted (諮問) waits for that consultation, and a new decision for the ruling
    (裁決).
    """
    if letter.kind not in LEADS or not is_drafted_ahead(letter):
        return ""
    if letter.kind == LetterKind.DECISION:
        return "この決定は、裁決の後に行います。先に裁決書を作成して決裁を受け、発出してください。"
    return "この通知書は、諮問の後に発出します。先に諮問書を発出し、送付を登録してください。"


def parties_to_notify(appeal: Appeal) -> list[AppealParty]:
    """Return the parties who must be notified of the appeal's upcoming consultation (諮問).

    Returns [] once the consultation or the ruling is made, or if the request does not fall under the national Act.
    """
    if appeal.consulted_on or appeal.ruled_on or appeal.case.regime != Regime.ACT:
        return []
    return [party for party in parties_of(appeal) if not (party.is_requester and appeal.case.death_known_on)]


def is_notified_ahead(party: AppealParty) -> bool:
    """Return whether the notice telling an appeal's party that the review board is consulted can be drafted early.

    It can if the party must be notified, and a consultation letter (諮問書) exists that is not dropped or cancelled.
    """
    return party in parties_to_notify(party.appeal) and any(
        letter.stage not in (Status.DROPPED, Status.CANCELLED)
        for letter in prefetches.all_rows(party.appeal.case, "letters")
        if letter.appeal_id == party.appeal_id and letter.kind == LetterKind.CONSULTATION
    )


def issued_lead(companion: Letter) -> Dispatch | None:
    """Return the Dispatch of the issued main letter with which `companion`, a letter in an appeal, shares approval.

    The main letter is the consultation of the review board (諮問書) or the ruling (裁決書). Returns None if there is no
    such letter, or if `companion` was rewritten after it was issued.
    """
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
