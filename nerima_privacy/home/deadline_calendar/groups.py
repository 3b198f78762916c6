"""Many alike are one entry of the calendar. A legal deadline always has its own."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace

from nerima_core.web.tasks import Due
from nerima_core.web.tasks.sources import MANY


def grouped(
    dues: Sequence[Due], url_of: Callable[[Due, str], str], *, by_department: bool = False, most: int = MANY
) -> list[Due]:
    """`dues` with the legal ones first; of a category with more than `most`, one entry, or one for each department.

    `url_of(first, department)`: where such an entry's members are listed.
    """
    counts = Counter(due.category for due in dues)
    groups: dict[Hashable, list[Due]] = defaultdict(list)
    for nth, due in enumerate(dues):
        is_alone = due.is_legal or counts[due.category] <= most or (by_department and not due.departments)
        groups[nth if is_alone else (due.category, due.departments[0] if by_department else "")].append(due)
    entries = []
    for first, *others in groups.values():
        if others:
            names = sorted({name for due in (first, *others) for name in due.departments})
            department = first.departments[0] if by_department else ""
            shown = [department] if department else [f"{len(names):,}課"] if len(names) > 1 else names
            title = f"{len(others) + 1:,}件の{first.category.label}"
            url = url_of(first, department)
            entries.append(replace(first, title=title, outside_title=title, url=url, departments=shown, part=""))
        else:
            entries.append(first)
    return sorted(entries, key=lambda due: not due.is_legal)
