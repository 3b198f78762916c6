"""Compute the progress of one document's redacted copy.

Only `findings` decrypts marks and pages, and no query is made per page.
"""

import json
from collections import Counter
from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

from django.db.models import Count
from django.urls import reverse
from django.utils import timezone

from disclosures.appeals.current_decision import decision_in_force
from disclosures.models import Copy, CopyPolicy, CopyState, Document, LetterKind, MarkState, Reading
from disclosures.models.redaction import HANDED
from disclosures.redaction.comparison import Finding, findings_of
from disclosures.redaction.marks import keyed_digest, marks_of, pages_of
from disclosures.redaction.withheld_parts import RedactionBasis, basis_of
from nerima_core.common import municipality
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.web.blockers import Blocker

READ, BURN = "read-originals", "burn-copy"  # job kinds


class PageSummary(NamedTuple):
    """A summary of one page of a document's originals.

    `place` is its position among all pages. `number` is its page number in the copy, or None if it is excluded.
    """

    pk: int
    place: int
    number: int | None
    is_checked: bool
    reading: str
    lock: int
    turn: int

    @property
    def label(self) -> str:
        """The page's display label.

        It uses the copy's page number, so that the editor, the letter and the copy agree.
        """
        return f"{self.number}ページ" if self.number else f"対象外（原本の{self.place}枚目）"

    @property
    def is_unread(self) -> bool:
        """Whether the page has no extracted text, so that nothing on it can be suggested or searched."""
        return self.reading in (Reading.WAITING, Reading.UNREAD)


class RedactionState:
    """The current redaction state of one document: its pages, marks, withheld parts and latest copy."""

    def __init__(self, document: Document) -> None:
        self.document, self.case = document, document.case

    @cached_property
    def basis(self) -> RedactionBasis:
        """The parts of the document that the decision in force withholds, and any reason why no copy can be made."""
        return basis_of(self.document)

    @cached_property
    def leaves(self) -> list[PageSummary]:
        """All pages of the document in order, including excluded ones."""
        ruling = self.basis.appeal.pk if self.basis.appeal else None
        found, number = [], 0
        columns = ("pk", "is_excluded", "is_checked", "checked_after", "reading", "lock", "turn")
        for place, row in enumerate(pages_of(self.document).values_list(*columns), 1):
            pk, is_excluded, is_checked, after, reading, lock, turn = row
            number += not is_excluded
            is_checked = is_checked and after == ruling
            found.append(PageSummary(pk, place, None if is_excluded else number, is_checked, reading, lock, turn))
        return found

    @cached_property
    def included(self) -> dict[int, PageSummary]:
        """The pages that go into the copy, as a dict by page id."""
        return {leaf.pk: leaf for leaf in self.leaves if leaf.number}

    @cached_property
    def _tallies(self) -> list[tuple[PageSummary, str, int, int]]:
        rows = marks_of(self.document).order_by().values_list("page", "state", "part_key").annotate(Count("pk"))
        found = [(self.included[page], state, key, count) for page, state, key, count in rows if page in self.included]
        return sorted(found, key=lambda row: row[0].place)

    def tally(self, state: MarkState) -> Counter[PageSummary]:
        """Count the marks in `state` on each page of the copy."""
        found: Counter[PageSummary] = Counter()
        for leaf, _, _, count in (row for row in self._tallies if row[1] == state):
            found[leaf] += count
        return found

    @cached_property
    def marked(self) -> dict[int, Counter[PageSummary]]:
        """A dict from each withheld part's key to the number of its accepted marks on each page."""
        found: dict[int, Counter[PageSummary]] = {}
        for leaf, state, key, count in self._tallies:
            if state == MarkState.ACCEPTED:
                found.setdefault(key, Counter())[leaf] = count
        return found

    @cached_property
    def orphans(self) -> dict[int, Counter[PageSummary]]:
        """The redaction marks that belong to items of withheld information that have since been changed or removed.

        It is a dict from each item's key to the number of its accepted marks on each page.
        """
        keys = {part.key for part in self.basis.parts}
        return {key: leaves for key, leaves in self.marked.items() if key not in keys}

    @cached_property
    def unfinished(self) -> list[Blocker]:
        """The clerk's unfinished work in the redaction editor, as messages with links.

        That is unchecked pages, undecided suggested redactions, and marks for withheld information that has since
        changed.
        """
        left = {
            "未確認の{}ページ": Counter(leaf for leaf in self.included.values() if not leaf.is_checked),
            "未処理の候補{}か所": self.tally(MarkState.SUGGESTED),
            "不開示部分が変わった墨塗り{}か所": sum(self.orphans.values(), Counter()),
        }
        return [
            Blocker(words.format(leaves.total()), f"?page={min(leaf.place for leaf in leaves)}")
            for words, leaves in left.items()
            if leaves
        ]

    @cached_property
    def obstacles(self) -> list[Blocker]:
        """The Blockers in the pages and marks that prevent making a copy. Callers must also check `basis.obstacle`."""
        if not self.included:
            return [Blocker("写しにするページの添付")]
        bare = [str(part.number) for part in self.basis.parts if part.key not in self.marked]
        found = [Blocker(f"墨塗りのない不開示部分{'、'.join(bare)}")] if bare else []
        return [*self.unfinished, *found, *self._letter_mismatches()]

    @cached_property
    def named_pages(self) -> list[list[int]]:
        """The pages on which each item of withheld information is blacked out, for citing in a letter.

        Each row is [document id, the item's key, page id, page number].
        """
        rows = (
            [self.document.pk, key, leaf.pk, leaf.number or 0] for key, some in self.marked.items() for leaf in some
        )
        return sorted(rows)

    @cached_property
    def notified_pages(self) -> list[list[int]]:
        """The pages that the issued notice of the decision in force cites for this document; [] if it cites none.

        Each row is [document id, part key, page id, page number].
        """
        if self.document.outcome_id is None:
            return []
        letters = self.case.letters.filter(kind=LetterKind.DECISION, status=PaperStatus.ISSUED)
        for letter in letters.filter(outcome=self.document.outcome_id, appeal=self.basis.appeal).order_by("-pk"):
            rows = json.loads(letter.opened("words")).get("marks", [])
            if own := [row for row in rows if row[0] == self.document.pk]:
                return own
        return []

    def _letter_mismatches(self) -> Iterator[Blocker]:
        numbers = {part.key: part.number for part in self.basis.parts}
        for _, key, page, _ in self.notified_pages:
            if key in numbers and (leaf := self.included.get(page)) and leaf not in self.marked.get(key, ()):
                yield Blocker(f"通知書に記載した{leaf.label}の不開示部分{numbers[key]}の墨塗り", f"?page={leaf.place}")
                return

    @cached_property
    def fingerprint(self) -> int:
        """A digest of the redaction state.

        It changes with every edit or undo of a page or mark, with the withheld parts and their reasons, and with a
        ruling that overturns the decision.
        """
        parts = [(part.key, part.reason) for part in self.basis.parts]
        pages = [(leaf.pk, leaf.lock) for leaf in self.leaves]
        return keyed_digest(self.case.key, "copy", self.basis.appeal and self.basis.appeal.pk, parts, pages)

    @cached_property
    def latest(self) -> Copy | None:
        """The document's latest Copy, even if it is outdated, or None."""
        found: Copy | None = self.document.copies.select_related("file", "maker", "checker").last()
        if found is not None:
            found.case, found.document = self.case, self.document
        return found

    @property
    def copy(self) -> Copy | None:
        """The document's latest Copy, or None if there is none or the pages, marks or decision have changed since.

        It is also None while `basis.obstacle` rules out a copy.
        """
        is_current = self.latest and self.latest.fingerprint == self.fingerprint and not self.basis.obstacle
        return self.latest if is_current else None

    @property
    def pending(self) -> Copy | None:
        """The document's up-to-date Copy, awaiting its check or approved; None if there is none or it was sent back."""
        return self.copy if self.copy and self.copy.state != CopyState.RETURNED else None

    @cached_property
    def findings(self) -> list[Finding]:
        """The places flagged by comparing the redacted copy with its original, using the whole request's current marks.

        Empty if there is no up-to-date copy, or if it was sent back.
        """
        return findings_of(self.pending) if self.pending else []

    @property
    def open_findings(self) -> str:
        """An error message if comparing the redacted copy with its original flagged unresolved places, otherwise ""."""
        left = [one for one in self.findings if not one.reason]
        about = f"原本との照合で、{left[0].number}ページなど{len(left)}か所に指摘があります。" if left else ""
        return about and f"{about}「写しの確認」の画面で、墨塗りを修正するか、理由を入力して確認済にしてください。"

    @property
    def is_begun(self) -> bool:
        """Whether redaction has started: the document has an edit or a copy, not just an attached original."""
        return self.latest is not None or self.document.edits.exists()

    @property
    def handed(self) -> list[Copy]:
        """The versions of the copy that were handed over to the requester."""
        return list(self.document.copies.filter(HANDED).distinct().select_related("execution"))

    @property
    def state(self) -> tuple[str, str]:
        """The copy's status badge, as (style code, label)."""
        if self.copy is None:
            return ("draft", "作成中") if self.leaves else ("draft", "原本なし")
        looks = {CopyState.WAITING: "submitted", CopyState.APPROVED: "decided", CopyState.RETURNED: "returned"}
        return looks[CopyState(self.copy.state)], self.copy.get_state_display()

    @property
    def return_reason(self) -> str:
        """The reason why the checker sent the latest copy back, or ""."""
        return self.latest.opened("return_reason") if self.latest else ""

    @property
    def url(self) -> str:
        """The URL at which work on the document continues: the copy check, the editor or the upload page."""
        page = "view_copy" if self.pending else "edit_redaction" if self.leaves else "view_document"
        return reverse(page, args=[self.document.pk])

    def job(self, kind: str) -> Job | None:
        """Return the document's latest background job of this kind with its current progress, or None."""
        found = Job.objects.filter(kind=kind, arguments__document=self.document.pk).first()
        return found and jobs.brought_up_to_date(found)

    def is_own_work(self, actor: Actor) -> bool:
        """Return whether `actor` submitted the latest copy, or is the only user who edited its redaction."""
        editors = set(self.document.edits.filter(is_undone=False).order_by().values_list("user", flat=True).distinct())
        return (self.latest is not None and self.latest.maker_id == actor.pk) or editors == {actor.pk}

    def may_approve(self, actor: Actor) -> bool:
        """Return whether the redacted copy awaits approval, and `actor` is not barred for having made it.

        That bar is lifted if the municipality has only one officer or waives the second person's check. The permission
        table is not checked here.
        """
        if self.copy is None or self.copy.state != CopyState.WAITING:
            return False
        if municipality.current().has_one_officer:
            return True
        policy = CopyPolicy.objects.as_of(timezone.localdate()).last()
        return bool(policy and policy.is_check_waived) or not self.is_own_work(actor)

    def why_not_deliverable(self) -> str:
        """Return a message that says why the copy cannot be handed over, or "" if it can."""
        if self.basis.obstacle:
            return self.basis.obstacle
        if self.copy is None and self.latest is not None:
            return "写しの作成後に、墨塗りまたは決定が変更されました。改めて写しを作成してください。"
        if self.copy is None or self.copy.state != CopyState.APPROVED:
            return "承認済みの写しがありません。"
        if (outcome := self.document.outcome) is None:
            return "写しは、この文書を開示する決定の後にダウンロードできます。"
        outcome.case = self.case
        if self.case.lapsed_on or not decision_in_force(outcome).discloses:
            return "現在の決定では開示を実施できないため、写しは交付できません。"
        return f"{self.obstacles[0].words}が残っています。" if self.obstacles else self.open_findings
