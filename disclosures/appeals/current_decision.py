"""Computes the decision in force on a request, after rulings, new decisions and the office's own revisions.

It is never stored. A ruling counts here from its own date, so a ruling against a disclosure blocks it at once. What a
ruling allows must wait until the ruling is served (`effective_dates.py`).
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

_EXCEPT_AFFIX = ("（", "を除く。）")


class DecryptedPart(NamedTuple):
    """A withheld part, decrypted."""

    document: Document | None
    part: str
    ground: Ground | None
    reason: str


@dataclass(frozen=True)
class Decision:
    """The state of a decision on a request after any appeal rulings and revisions.

    `appeal` is the appeal whose ruling changed it last. `kind` is empty until the decision after that ruling is made.
    `successor` is what has replaced it: the office's change (変更決定) or revocation (職権取消し), or the decision
    after that.
    """

    outcome: Outcome
    kind: str
    decided_on: date | None
    told_on: date | None
    appeal: Appeal | None = None
    successor: Outcome | None = None

    @property
    def is_suspended(self) -> bool:
        """Whether a third party has won an appeal and the requester has not yet been notified of the new decision."""
        return self.appeal is not None and self.appeal.is_by_third_party and self.told_on is None

    @property
    def discloses(self) -> bool:
        """Whether the decision allows anything to be disclosed.

        What a ruling grants the requester may be disclosed before the new decision is made.
        """
        if self.is_suspended or self.successor:
            return False
        if self.appeal is None or self.kind:
            return self.kind in SHOWING
        return discloses_more(self.appeal)

    @property
    def corrects(self) -> bool:
        """Whether the decision grants the requested correction (訂正) or suspension of use (利用停止) of data.

        If an appeal ruling has overturned a refusal on the merits, this is true even before the new decision is made.
        """
        is_examined = self.outcome.kind in (OutcomeKind.DECLINED, OutcomeKind.PARTLY_ACCEPTED)
        return self.kind in ACCEPTING if self.kind else is_examined

    @property
    def words(self) -> str:
        """The label of the decision's result, such as 「部分開示」, or a note that the new decision is outstanding."""
        return (
            result_label_for(self.outcome, self.kind) if self.kind else "裁決により取消しまたは変更（新たな決定は未了）"
        )


def result_label_for(outcome: Outcome, kind: str) -> str:
    """Return the label of the result `kind` as it is worded under the law that governs the request."""
    return outcomes_of(outcome.case).get(OutcomeKind(kind), str(OutcomeKind(kind).label))


def decision_in_force(outcome: Outcome, on: date = date.max) -> Decision:
    """Return the state of the decision `outcome` on the day `on`, after rulings and revisions; by
    default the latest.
    """
    rows = prefetches.active_rows(outcome.case, "outcomes") if outcome.is_replaced else []
    further = [one for one in rows if one.earlier_id == outcome.pk and one.revision != Revision.SUPPLEMENT]
    successor = next((one for one in reversed(further) if one.decided_on <= on), None)
    return replace(_as_ruled(outcome, on), successor=successor)


def last_revision(outcome: Outcome, on: date = date.max) -> Outcome:
    """Return the office's latest decision that replaces `outcome` as of `on`, or `outcome` if none does."""
    while successor := decision_in_force(outcome, on).successor:
        outcome = successor
    return outcome


def revision_during(appeal: Appeal) -> Outcome | None:
    """Return the decision with which the office replaced the appealed one before the ruling, or None."""
    if (first := appeal.filed_against or appeal.outcome) is None:
        return None
    first.case = appeal.case
    last = last_revision(first, appeal.ruled_on or date.max)
    return None if last == first else last


def _as_ruled(outcome: Outcome, on: date) -> Decision:
    decision = Decision(outcome, outcome.kind, outcome.decided_on, outcome.notified_on)
    # Each organ (実施機関) of a joint decision gets its own ruling, which does not affect the other organs' documents.
    latest: dict[int | None, Decision] = {}
    for appeal in _overturning_appeals(outcome):
        if appeal.ruled_on and appeal.ruled_on <= on:
            before = latest.get(appeal.organ_id, decision)
            after = _decision_after_ruling(outcome, appeal, on)
            # The requester's win does not lift the suspension from a third party's win; only a notified decision does.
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
    """Return whether a third party's appeal has overturned the decision.

    The decision's own notice would then promise something that is not to be disclosed.
    """
    return any(appeal.is_by_third_party for appeal in _overturning_appeals(outcome))


def first_notified_on(outcome: Outcome) -> date | None:
    """Return the day on which the requester was notified of the decision, or None if not yet.

    If a third party's appeal overturned it before that, return the day on which the new decision was notified.
    """
    return outcome.notified_on or (decision_in_force(outcome).told_on if is_revoked(outcome) else None)


def decision_after(appeal: Appeal) -> Decision:
    """Return the decision that follows the appeal's ruling. The ruling must have overturned a decision."""
    return _decision_after_ruling(cast(Outcome, appeal.outcome), appeal, date.max)


def redecision_appealed(appeal: Appeal) -> Decision | None:
    """Return the decision made after an earlier ruling if this appeal contests it; None if it contests the original."""
    if (outcome := appeal.outcome) is None:
        return None
    outcome.case = appeal.case
    earlier = [one for one in _overturning_appeals(outcome) if one.pk < appeal.pk and one.organ_id == appeal.organ_id]
    made = [decision for one in earlier if (decision := _decision_after_ruling(outcome, one, appeal.filed_on)).kind]
    return made[-1] if made else None


def _decision_after_ruling(outcome: Outcome, appeal: Appeal, on: date) -> Decision:
    """Return the decision that follows the appeal's ruling as of `on`, from the entered data or else the
    issued letter.
    """
    letters = prefetches.issued(appeal.case, LetterKind.DECISION, appeal=appeal)
    told_on = min((one.sent_on for one in letters if one.sent_on), default=appeal.new_notified_on)
    kind = new_kind_of(appeal)
    decided_on = appeal.new_decided_on or (letters[-1].paper_day if letters else told_on)
    if decided_on is None or on < decided_on:
        return Decision(outcome, "", None, None, appeal)
    return Decision(outcome, kind, decided_on, told_on if told_on and told_on <= on else None, appeal)


def new_kind_of(appeal: Appeal) -> str:
    """Return the result (an OutcomeKind value) decided after the appeal's ruling, or "" while there is none."""
    if appeal.new_kind or (letter := notice_of(appeal)) is None:
        return "" if appeal.has_draft else str(appeal.new_kind)
    return str(letter.layout_code).rpartition("-")[2]


@request_cached
def drafted_on(appeal: Appeal) -> date | None:
    """Return the day on which the decision after the appeal's ruling was first saved as a draft.

    Returns None if the user entered the decision's date, or if there is no such decision.
    """
    entries = Appeal.history.filter(id=appeal.pk, action="redecide_appeal").order_by("history_id")
    days = list(entries.values_list("new_decided_on", "history_date")) if appeal.new_kind else []
    return localdate(min(at for day, at in days if not day)) if days and not days[-1][0] else None


def latest_redecision_date(appeal: Appeal) -> date:
    """Return the latest date that the decision after the ruling has ever had, as a draft or from an approval (決裁).

    Returns date.min if the user entered the date, or if there is no such decision.
    """
    if (drafted := drafted_on(appeal)) is None:
        return date.min
    return max([drafted, *filter(None, Appeal.history.filter(id=appeal.pk).values_list("new_decided_on", flat=True))])


def notice_of(appeal: Appeal) -> Letter | None:
    """Return the last issued, uncancelled notice of the decision after the appeal's ruling, or None."""
    return prefetches.last_issued(appeal.case, LetterKind.DECISION, appeal=appeal)


def documents_of(appeal: Appeal) -> list[Document]:
    """Return the appealed decision's documents that the reviewing authority (審査庁) holds.

    They include those found after a ruling. An appeal against inaction (不作為) has none.
    """
    if appeal.outcome is None:
        return []
    holders = ResponsibleOrgans(appeal.case)
    return holders.documents_held(appeal.outcome, holders.of_appeal(appeal)[0], is_overturned=True)


def parts_before(appeal: Appeal) -> list[DecryptedPart]:
    """Return the parts that were withheld just before the appeal's ruling."""
    if earlier := _previous_redecided_appeal(appeal):
        return parts_after(earlier)
    documents = [document for document in documents_of(appeal) if not document.found_after_id]
    rows = prefetches.active_rows(appeal.case, "withholdings")
    return [
        DecryptedPart(document, row.opened("part"), row.ground, row.opened("reason"))
        for document in documents
        for row in rows
        if row.document_id == document.pk
    ]


def kind_before(appeal: Appeal) -> str:
    """Return the result (an OutcomeKind value) that was in force just before the appeal's ruling."""
    earlier = _previous_redecided_appeal(appeal)
    return str(earlier.new_kind if earlier else cast(Outcome, appeal.outcome).kind)


def narrowed(part: str, opened: str) -> str:
    """Return the description of a withheld `part` with the disclosed portion `opened` excepted from it."""
    return f"{part}{_EXCEPT_AFFIX[0]}{opened}{_EXCEPT_AFFIX[1]}"


def parts_after(appeal: Appeal) -> list[DecryptedPart]:
    """Return the parts withheld by the decision that was entered after the appeal's ruling."""
    rows = prefetches.of(appeal, "new_withholdings")
    kept = {one.current: one for one in documents_of(appeal)} if appeal.outcome and appeal.outcome.is_replaced else {}
    return [
        DecryptedPart(kept.get(row.document, row.document), row.opened("part"), row.ground, row.opened("reason"))
        for row in rows
    ]


def ruled_parts(case: DisclosureRequest) -> dict[Document, tuple[list[DecryptedPart], str]]:
    """Return a dict from each document of an overturned decision to its withheld parts and a status note.

    The parts are those that the new decision withholds, so a draft decision gives none.
    """
    found: dict[Document, tuple[list[DecryptedPart], str]] = {}
    rulings = filter(overturns, prefetches.active_rows(case, "appeals"))
    for appeal in sorted(rulings, key=lambda one: (one.ruled_on, one.pk)):
        kind, parts = new_kind_of(appeal), [] if appeal.has_draft else parts_after(appeal)
        if appeal.has_draft:  # its letter cites the pages of the new copy
            note = "裁決による見直し中です。新たな決定は、決裁前の案です。"
        elif not kind or (kind == OutcomeKind.PARTIAL and not appeal.new_kind):  # a letter alone lists no parts
            note = "裁決による見直し中です。新たな決定があるまで、写しを作成しないでください。"
        else:
            note = f"裁決に基づく決定：{result_label_for(cast(Outcome, appeal.outcome), kind)}"
        found |= {row: ([one for one in parts if one.document == row], note) for row in documents_of(appeal)}
    return found


def changes(appeal: Appeal) -> tuple[list[str], list[str]]:
    """Return two lists of lines: what the decision after the ruling newly discloses, and what it newly withholds."""
    if appeal.outcome is None or not appeal.new_kind:
        return [], []
    documents = documents_of(appeal)
    found = [document for document in documents if document.found_after_id == appeal.pk]
    return _changes(appeal, appeal.new_kind, documents, found, parts_before(appeal), parts_after(appeal))


def changes_by(revision: Outcome, appeal: Appeal) -> tuple[list[str], list[str]]:
    """Return two lists of lines: what the office's own revised decision newly discloses, and what it newly withholds.

    Both are empty unless `revision` replaces an earlier decision and discloses something.
    """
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
    """Return an unsaved copy of the appeal that points at `outcome`, for reading that decision's
    documents and parts.
    """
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
    """Compare two decisions, and return lines for what is newly disclosed and lines for what is newly withheld.

    `kind` is the new result, and `found` the documents that the earlier decision lacked. `old` and `new` are the parts
    that each decision withholds.
    """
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
        before = _by_description(old, titles)
        after = _by_description([part for part in new if part.document not in found], titles)
        # A third party's win can only withhold more, and the requester's only less.
        if appeal.is_by_third_party:
            withheld, shown = _differences(after, before)
            return shown, withheld
        shown, withheld = _differences(before, after)
        return [*shown, *(named[document] for document in found)], withheld
    if showed:
        return [], list(titles.values())
    return list(named.values()), []


def _by_description(parts: list[DecryptedPart], titles: dict[int, str]) -> dict[str, DecryptedPart]:
    return {f"{titles[one.document.pk]}：{one.part}" if one.document else one.part: one for one in parts}


def _differences(wide: dict[str, DecryptedPart], narrow: dict[str, DecryptedPart]) -> tuple[list[str], list[str]]:
    """Return the descriptions of the parts withheld only in `wide`, and of those withheld only in `narrow`.

    A reworded part in `narrow` with the same document and ground counts as the remainder of the part in `wide`.
    """
    added = {words: one for words, one in narrow.items() if words not in wide}
    gone = [words for words in wide if words not in narrow]
    cut = {
        old: new
        for old in gone
        for new in added
        if new.startswith(old + _EXCEPT_AFFIX[0]) and new.endswith(_EXCEPT_AFFIX[1])
    }
    added = {words: one for words, one in added.items() if words not in cut.values()}
    dropped: list[str] = []
    rests: set[str] = set()
    for words, one in wide.items():
        if words in cut:
            dropped.append(
                f"{words}のうち、{cut[words].removeprefix(words + _EXCEPT_AFFIX[0]).removesuffix(_EXCEPT_AFFIX[1])}"
            )
        elif words not in narrow:
            rest = {
                key: new.part for key, new in added.items() if (new.document, new.ground) == (one.document, one.ground)
            }
            dropped.append(narrowed(words, "、".join(rest.values())) if rest else words)
            rests |= rest.keys()
    return dropped, [words for words in added if words not in rests]


def _overturning_appeals(outcome: Outcome) -> list[Appeal]:
    """Return the appeals whose ruling overturned the decision, ordered by ruling date."""
    rows = [one for one in prefetches.active_rows(outcome.case, "appeals") if one.outcome_id == outcome.pk]
    return sorted(filter(overturns, rows), key=lambda one: (one.ruled_on, one.pk))


def _previous_redecided_appeal(appeal: Appeal) -> Appeal | None:
    """Return the last earlier appeal after which the same organ (実施機関) entered a new decision, or None."""
    found = None
    if appeal.outcome is not None:
        appeal.outcome.case = appeal.case
        for one in _overturning_appeals(appeal.outcome):
            if one.pk == appeal.pk:
                break
            if one.new_decided_on and one.organ_id == appeal.organ_id:
                found = one
    return found
