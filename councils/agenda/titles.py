"""Chooses the title under which a proposal is listed on the agenda: that of its paper (資料), or else its own."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import datetime

from councils.models import AgendaItem
from registry.records.models import Paper, Proposal


@dataclass
class Titles:
    """The titles that a proposal and its papers have had."""

    of_proposal: set[str] = field(default_factory=set)
    of_papers: set[str] = field(default_factory=set)
    by_paper: dict[int, str] = field(default_factory=dict)  # the present title; "" for a removed paper
    papers_changed_at: datetime | None = None

    def for_agenda(self, proposal: Proposal) -> str:
        """Return the title that the papers share. If they have several, only the proposal's title covers them all."""
        # A paper begins with the proposal's title of that day, which is no title of its own.
        titles = {proposal.title if title in self.of_proposal else title for title in self.by_paper.values() if title}
        return titles.pop() if len(titles) == 1 else proposal.title

    def for_item(self, item: AgendaItem, proposal: Proposal) -> str:
        """Return the title that `item` should have now. One that the secretariat typed is kept."""
        title = self.for_agenda(proposal)
        if item.title == title or item.title not in self.of_proposal | self.of_papers:
            return item.title
        if item.title == proposal.title and self._was_titled_after_papers(item):
            return item.title
        return title

    def _was_titled_after_papers(self, item: AgendaItem) -> bool:
        """Return whether the item got its title when the papers already had theirs, so that it was a choice."""
        titled_at = None
        for title, written_at in item.history.order_by("-history_id").values_list("title", "history_date"):
            if title != item.title:
                break
            titled_at = written_at
        return bool(titled_at and self.papers_changed_at and self.papers_changed_at <= titled_at)


def titles_by_proposal(keys: Collection[int], trail: Iterable[tuple[int, str]]) -> dict[int, Titles]:
    """Return the titles of the proposals `keys`, with one query. `trail` has (key, title) from their history."""
    found: dict[int, Titles] = defaultdict(Titles)
    for key, title in trail:
        found[key].of_proposal.add(title)
    entries = Paper.history.filter(proposal__in=keys).order_by("history_id")
    for key, paper, typed, is_removed, at in entries.values_list(
        "proposal", "id", "title", "is_removed", "history_date"
    ):
        titles = found[key]
        title = "" if is_removed else "".join(typed.splitlines())
        if titles.by_paper.get(paper) != title:
            titles.by_paper[paper] = title
            titles.papers_changed_at = at
            titles.of_papers.add(title)
    return found


def agenda_title(proposal: Proposal) -> str:
    """Return the title for a new agenda item on `proposal`."""
    titles = titles_by_proposal([proposal.pk], proposal.history.values_list("id", "title"))
    return titles[proposal.pk].for_agenda(proposal)
