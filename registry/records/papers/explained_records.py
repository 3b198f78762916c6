"""Finds the records (記録票) that a paper (資料) explains."""

from registry.records.models import Paper, RecordVersion
from registry.records.papers.layouts import Wording
from registry.records.sheets.kinds import KINDS, kind_of


def records_of(paper: Paper, wording: Wording) -> list[RecordVersion]:
    """Return the proposal's records of the paper's kinds. Of several papers of one kind, each has those it names."""
    kinds = [KINDS[code] for code in wording.get("records", ())]
    records = [record for record in paper.proposal.records() if kind_of(record) in kinds]
    beside = [other for other in paper.proposal.papers.in_use() if other.layout_code == paper.layout_code]
    if len(beside) < 2:
        return records
    texts = {other.pk: "".join([other.title, *other.sections.values_list("text", flat=True)]) for other in beside}
    named = [record for record in records if _names(texts[paper.pk], record)]
    if paper.pk == beside[0].pk:
        # What no paper names stays with the first.
        return [record for record in records if record in named or not any(_names(t, record) for t in texts.values())]
    return named


def _names(text: str, record: RecordVersion) -> bool:
    return bool(record.activity_name.strip()) and record.activity_name.strip() in text
