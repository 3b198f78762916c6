"""The decision in force: the first one, as rulings, the decisions after them and the office's own have left it.

It is computed, never stored. A ruling counts here from its own day, so one against a disclosure blocks it at once.
What a ruling allows must wait until it is served (`effective_dates.py`).
"""

from copy import copy
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple, cast

from django.utils.timezone import localdate

from disclosures.appeals.rules import discloses_more, overturns
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.decisions.outcomes import ACCEPTING, SHOWING, outcomes_of
from disclosures.models import (
    Appeal,
    DisclosureRequest,
    Document,
    Ground,
    Letter,
    LetterKind,
    Outcome,
    OutcomeKind,
    Revision,
)
from nerima_core.common.request_cache import request_cached

_BUT = ("（", "を除く。）")


class DecryptedPart(NamedTuple):
    """A withheld part, decrypted."""

    document: Document | None
    part: str
    ground: Ground | None
    reason: str


@dataclass(frozen=True)
class Decision:
    """`appeal`: the one whose ruling changed it last. `kind` is empty until the decision after that ruling is made.

    `successor`: the office's 変更決定 or 職権取消し, or the decision after that, which has taken its place.
    """

    outcome: Outcome
    kind: str
    decided_on: date | None
    told_on: date | None
    appeal: Appeal | None = None
    successor: Outcome | None = None

    @property
    def is_suspended(self) -> bool:
        """Whether a third party has won, and the requester has not been told what holds instead."""
        return self.appeal is not None and self.appeal.is_by_third_party and self.told_on is None

    @property
    def discloses(self) -> bool:
        """Whether something may be shown. What a ruling grants the requester need not wait for the new decision."""
        if self.is_suspended or self.successor:
            return False
        if self.appeal is None or self.kind:
            return self.kind in SHOWING
        return discloses_more(self.appeal)

    @property
    def corrects(self) -> bool:
        """Whether it grants a 訂正 or 利用停止, as it must after a ruling against a refusal on the merits."""
        is_examined = self.outcome.kind in (OutcomeKind.DECLINED, OutcomeKind.PARTLY_ACCEPTED)
        return self.kind in ACCEPTING if self.kind else is_examined

    @property
    def words(self) -> str:
        """「部分開示」, or that the new decision is still owed."""
        return result_words(self.outcome, self.kind) if self.kind else "裁決により取消しまたは変更（新たな決定は未了）"


def result_words(outcome: Outcome, kind: str) -> str:
    """A result in the words of the request's regime."""
    return outcomes_of(outcome.case).get(OutcomeKind(kind), str(OutcomeKind(kind).label))


def decision_in_force(outcome: Outcome, on: date = date.max) -> Decision:
    """The decision that holds on a day; without one, now."""
    rows = prefetches.standing(outcome.case, "outcomes") if outcome.is_replaced else []
    further = [one for one in rows if one.earlier_id == outcome.pk and one.revision != Revision.SUPPLEMENT]
    successor = next((one for one in reversed(further) if one.decided_on <= on), None)
    return replace(_as_ruled(outcome, on), successor=successor)


def last_revision(outcome: Outcome, on: date = date.max) -> Outcome:
    """Return the office's latest decision in its place, or the decision itself."""
    while successor := decision_in_force(outcome, on).successor:
        outcome = successor
    return outcome


def revision_during(appeal: Appeal) -> Outcome | None:
    """Return the decision that the office put in the place of the appealed one before the ruling."""
    if (first := appeal.filed_against or appeal.outcome) is None:
        return None
    first.case = appeal.case
    last = last_revision(first, appeal.ruled_on or date.max)
    return None if last == first else last


def _as_ruled(outcome: Outcome, on: date) -> Decision:
    decision = Decision(outcome, outcome.kind, outcome.decided_on, outcome.notified_on)
    # Each 実施機関 of a shared decision has a ruling of its own, which leaves the others' documents as they are.
    latest: dict[int | None, Decision] = {}
    for appeal in _rulings(outcome):
        if appeal.ruled_on and appeal.ruled_on <= on:
            before, after = latest.get(appeal.organ_id, decision), _after(outcome, appeal, on)
            # The requester's win does not lift a third party's; only a notified decision does.
            latest[appeal.organ_id] = before if before.is_suspended and after.told_on is None else after
    if not latest:
        return decision
    if suspended := next((one for one in latest.values() if one.is_suspended), None):
        return suspended
    last = max(latest.values(), key=lambda one: (one.appeal and one.appeal.ruled_on) or date.min)
    kinds = {one.kind for one in latest.values()}
    if None not in latest and len(latest) < len(ResponsibleOrgans(outcome.case).of_outcome(outcome)):
        kinds.add(outcome.kind)
    if last.kind and len(kinds) > 1 and kinds & {*SHOWING, *ACCEPTING}:
        return replace(last, kind=OutcomeKind.PARTIAL if kinds & SHOWING else OutcomeKind.PARTLY_ACCEPTED)
    return last


def is_revoked(outcome: Outcome) -> bool:
    """Whether a third party has won against it: its own notice would promise what is no longer disclosed."""
    return any(appeal.is_by_third_party for appeal in _rulings(outcome))


def first_told_on(outcome: Outcome) -> date | None:
    """When the requester learnt of it, or, where it was revoked before that, of what took its place."""
    return outcome.notified_on or (decision_in_force(outcome).told_on if is_revoked(outcome) else None)


def decision_after(appeal: Appeal) -> Decision:
    """What follows the ruling of an appeal that overturned a decision."""
    return _after(cast(Outcome, appeal.outcome), appeal, date.max)


def redecision_appealed(appeal: Appeal) -> Decision | None:
    """The decision after an earlier ruling, where this appeal is against that and not against the first one."""
    if (outcome := appeal.outcome) is None:
        return None
    outcome.case = appeal.case
    earlier = [one for one in _rulings(outcome) if one.pk < appeal.pk and one.organ_id == appeal.organ_id]
    made = [decision for one in earlier if (decision := _after(outcome, one, appeal.filed_on)).kind]
    return made[-1] if made else None


def _after(outcome: Outcome, appeal: Appeal, on: date) -> Decision:
    """The decision that follows one ruling: as it was entered, else as its issued letter tells it."""
    letters = prefetches.issued(appeal.case, LetterKind.DECISION, appeal=appeal)
    told_on = min((one.sent_on for one in letters if one.sent_on), default=appeal.new_notified_on)
    kind = new_kind_of(appeal)
    decided_on = appeal.new_decided_on or (letters[-1].paper_day if letters else told_on)
    if decided_on is None or on < decided_on:
        return Decision(outcome, "", None, None, appeal)
    return Decision(outcome, kind, decided_on, told_on if told_on and told_on <= on else None, appeal)


def new_kind_of(appeal: Appeal) -> str:
    """The result after its ruling; empty while there is none."""
    if appeal.new_kind or (letter := notice_of(appeal)) is None:
        return "" if appeal.has_draft else str(appeal.new_kind)
    return str(letter.layout_code).rpartition("-")[2]


@request_cached
def drafted_on(appeal: Appeal) -> date | None:
    """When the decision after its ruling was begun as a draft; None where its day was typed, or it was not entered."""
    entries = Appeal.history.filter(id=appeal.pk, action="redecide_appeal").order_by("history_id")
    days = list(entries.values_list("new_decided_on", "history_date")) if appeal.new_kind else []
    return localdate(min(at for day, at in days if not day)) if days and not days[-1][0] else None


def latest_day_of(appeal: Appeal) -> date:
    """The latest day that the decision after its ruling has had, as a draft or by a 決裁; date.min if it was typed."""
    if (drafted := drafted_on(appeal)) is None:
        return date.min
    return max([drafted, *filter(None, Appeal.history.filter(id=appeal.pk).values_list("new_decided_on", flat=True))])


def notice_of(appeal: Appeal) -> Letter | None:
    """The last letter that was issued about the decision after this ruling, and not cancelled."""
    return prefetches.last_issued(appeal.case, LetterKind.DECISION, appeal=appeal)


def documents_of(appeal: Appeal) -> list[Document]:
    """Those that its ruling is about, numbered as in the letter of its 審査庁."""
    if appeal.outcome is None:
        return []
    holders = ResponsibleOrgans(appeal.case)
    return holders.documents_held(appeal.outcome, holders.of_appeal(appeal)[0], is_overturned=True)


def parts_before(appeal: Appeal) -> list[DecryptedPart]:
    """What was withheld when this appeal was ruled upon."""
    if earlier := _earlier(appeal):
        return parts_after(earlier)
    documents = [document for document in documents_of(appeal) if not document.found_after_id]
    rows = prefetches.standing(appeal.case, "withholdings")
    return [
        DecryptedPart(document, row.opened("part"), row.ground, row.opened("reason"))
        for document in documents
        for row in rows
        if row.document_id == document.pk
    ]


def kind_before(appeal: Appeal) -> str:
    """The result that held then."""
    earlier = _earlier(appeal)
    return str(earlier.new_kind if earlier else cast(Outcome, appeal.outcome).kind)


def narrowed(part: str, opened: str) -> str:
    """The wording of a withheld part of which something is disclosed."""
    return f"{part}{_BUT[0]}{opened}{_BUT[1]}"


def parts_after(appeal: Appeal) -> list[DecryptedPart]:
    """What the entered decision after its ruling withholds."""
    rows = prefetches.of(appeal, "new_withholdings")
    kept = {one.current: one for one in documents_of(appeal)} if appeal.outcome and appeal.outcome.is_replaced else {}
    return [
        DecryptedPart(kept.get(row.document, row.document), row.opened("part"), row.ground, row.opened("reason"))
        for row in rows
    ]


def ruled_parts(case: DisclosureRequest) -> dict[Document, tuple[list[DecryptedPart], str]]:
    """For each document whose decision a ruling overturned: what is withheld of it now, and a sentence that says so."""
    found: dict[Document, tuple[list[DecryptedPart], str]] = {}
    rulings = filter(overturns, prefetches.standing(case, "appeals"))
    for appeal in sorted(rulings, key=lambda one: (one.ruled_on, one.pk)):
        kind, parts = new_kind_of(appeal), [] if appeal.has_draft else parts_after(appeal)
        if not kind or (kind == OutcomeKind.PARTIAL and not appeal.new_kind):  # a letter alone names no parts
            note = "裁決による見直し中です。新たな決定があるまで、写しを作成しないでください。"
        else:
            note = f"裁決に基づく決定：{result_words(cast(Outcome, appeal.outcome), kind)}"
        found |= {row: ([one for one in parts if one.document == row], note) for row in documents_of(appeal)}
    return found


def changes(appeal: Appeal) -> tuple[list[str], list[str]]:
    """What the entered decision newly discloses and what it newly withholds, a line each."""
    if appeal.outcome is None or not appeal.new_kind:
        return [], []
    documents = documents_of(appeal)
    found = [document for document in documents if document.found_after_id == appeal.pk]
    return _changes(appeal, appeal.new_kind, documents, found, parts_before(appeal), parts_after(appeal))


def changes_by(revision: Outcome, appeal: Appeal) -> tuple[list[str], list[str]]:
    """As `changes`, of the office's own decision that took the place of an earlier one and discloses something."""
    if revision.earlier is None or revision.revision == Revision.SUPPLEMENT or revision.kind not in SHOWING:
        return [], []
    before = _as_against(revision.earlier, appeal)
    after = _as_against(revision, appeal)
    # A replaced decision keeps copies of its documents' rows.
    documents = {row.current_id or row.pk: row for row in documents_of(after)}
    same: dict[Document | None, Document | None] = {
        row: documents.get(row.current_id or row.pk) for row in documents_of(before)
    }
    found = [row for row in documents.values() if row not in same.values()]
    parts = [part._replace(document=row) for part in parts_before(before) if (row := same.get(part.document))]
    return _changes(before, revision.kind, list(documents.values()), found, parts, parts_before(after))


def _as_against(outcome: Outcome, appeal: Appeal) -> Appeal:
    """Return a copy of the appeal, through which another decision's documents and parts are read."""
    appeal = copy(appeal)
    appeal.outcome = outcome
    outcome.case = appeal.case
    return appeal


def _changes(
    appeal: Appeal,
    kind: str,
    documents: list[Document],
    found: list[Document],
    old: list[DecryptedPart],
    new: list[DecryptedPart],
) -> tuple[list[str], list[str]]:
    """`found`: those of the documents that the earlier decision lacked. `old`, `new`: what the two withhold."""
    showed = kind_before(appeal) in SHOWING
    shows = kind in SHOWING
    titles = {one.pk: one.opened("title") for one in documents}
    partly = {part.document for part in new}
    named = {
        document: titles[document.pk] + ("（開示しない部分を除く。）" if document in partly else "")
        for document in documents
    }
    if showed == shows:
        if not shows:
            return [], []
        before = _by_words(old, titles)
        after = _by_words([part for part in new if part.document not in found], titles)
        # A third party can only win that more is withheld, the requester only that less is.
        if appeal.is_by_third_party:
            withheld, shown = _differences(after, before)
            return shown, withheld
        shown, withheld = _differences(before, after)
        return [*shown, *(named[document] for document in found)], withheld
    if showed:
        return [], list(titles.values())
    return list(named.values()), []


def _by_words(parts: list[DecryptedPart], titles: dict[int, str]) -> dict[str, DecryptedPart]:
    return {f"{titles[one.document.pk]}：{one.part}" if one.document else one.part: one for one in parts}


def _differences(wide: dict[str, DecryptedPart], narrow: dict[str, DecryptedPart]) -> tuple[list[str], list[str]]:
    """What only each of the two withholds. A row that was reworded under its ground is the rest of the wider one."""
    added = {words: one for words, one in narrow.items() if words not in wide}
    gone = [words for words in wide if words not in narrow]
    cut = {old: new for old in gone for new in added if new.startswith(old + _BUT[0]) and new.endswith(_BUT[1])}
    added = {words: one for words, one in added.items() if words not in cut.values()}
    dropped: list[str] = []
    rests: set[str] = set()
    for words, one in wide.items():
        if words in cut:
            dropped.append(f"{words}のうち、{cut[words].removeprefix(words + _BUT[0]).removesuffix(_BUT[1])}")
        elif words not in narrow:
            rest = {
                key: new.part for key, new in added.items() if (new.document, new.ground) == (one.document, one.ground)
            }
            dropped.append(narrowed(words, "、".join(rest.values())) if rest else words)
            rests |= rest.keys()
    return dropped, [words for words in added if words not in rests]


def _rulings(outcome: Outcome) -> list[Appeal]:
    """Those that overturned it, in their order."""
    rows = [one for one in prefetches.standing(outcome.case, "appeals") if one.outcome_id == outcome.pk]
    return sorted(filter(overturns, rows), key=lambda one: (one.ruled_on, one.pk))


def _earlier(appeal: Appeal) -> Appeal | None:
    """The last appeal before this one after which the same 実施機関 entered a new decision."""
    found = None
    if appeal.outcome is not None:
        appeal.outcome.case = appeal.case
        for one in _rulings(appeal.outcome):
            if one.pk == appeal.pk:
                break
            if one.new_decided_on and one.organ_id == appeal.organ_id:
                found = one
    return found
