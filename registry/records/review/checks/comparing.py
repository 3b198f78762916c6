"""資料と記録票の見くらべ: the items of a paper against those of the sheets of its kind."""

from collections.abc import Iterator
from dataclasses import dataclass

from registry.records.models import RecordVersion
from registry.records.review.checks.items import Item, missing, read_items, received_items
from registry.records.review.checks.reading import PaperReading, Reading
from registry.records.sheets.kinds import kind_of


@dataclass(frozen=True)
class Difference:
    """How one direction of one kind of sheets differs from the papers."""

    title: str
    line: str
    records: list[RecordVersion]


def differences(reading: Reading) -> Iterator[Difference]:
    """Yield the items that only the papers or only the sheets name. Sheets with the same list are one."""
    for kind in dict.fromkeys(kind_of(record).code for record in reading.records):
        records = reading.of_kinds([kind])
        for title, in_papers, in_records in _sides(reading.papers_on(kind), records):
            sides = {"資料": missing(in_papers, in_records), "記録票": missing(in_records, in_papers)}
            for place, items in sides.items():
                if texts := dict.fromkeys(item.text for item in items):
                    yield Difference(title, f"{title}：{place}のみに記載項目　{'、'.join(texts)}", records)


def _sides(papers: list[PaperReading], records: list[RecordVersion]) -> Iterator[tuple[str, list[Item], list[Item]]]:
    """Title, the items of the papers, the items of the sheets; nothing unless both have a list."""
    lists = [paper.items for paper in papers if paper.sections.get("items", "").strip()]
    if not lists:
        return
    distinct = {_typed(record): record for record in records if any(_typed(record))}
    for typed, record in distinct.items():
        several = f"（{record}）" if len(distinct) > 1 else ""
        sent, _, either = (read_items(text).all for text in typed)
        received = received_items(*typed[:2])
        if any(listed.sent or listed.received for listed in lists):
            yield f"提供する項目{several}", [item for listed in lists for item in listed.sent], sent + either
            yield f"提供を受ける項目{several}", [item for listed in lists for item in listed.received], received
        else:
            yield f"情報項目{several}", [item for listed in lists for item in listed.all], sent + received + either


def _typed(record: RecordVersion) -> tuple[str, str, str]:
    names = ("provided_items", "received_items", "items")
    return tuple((getattr(record, name, "") or "").strip() for name in names)  # type: ignore[return-value]
