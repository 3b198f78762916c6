"""Merges many deadlines of one category into one calendar entry. Legal deadlines are never merged."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace

from nerima_core.web.tasks import Due
from nerima_core.web.tasks.sources import MANY


def grouped(
    dues: Sequence[Due], url_of: Callable[[Due, str], str], *, by_department: bool = False, most: int = MANY
) -> list[Due]:
    """Return `dues` with the legal deadlines first, and the others merged in each category that has over `most`.

    Such a category becomes one entry, or one per department with `by_department`; entries without a department then
    stay separate. `url_of(first, department)` returns the URL that lists a merged entry's members.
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
