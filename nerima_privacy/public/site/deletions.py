"""Finds the changed public pages from which text was deleted that the uploaded site still shows.

An export stores only digests, so its text is reconstructed from the audit trail.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Set
from dataclasses import replace

from django.apps import apps
from django.utils import timezone

from nerima_core.history.point_in_time import tables_at
from nerima_privacy.public import activities, files
from nerima_privacy.public.entries import Ref
from nerima_privacy.public.models import SiteExport
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.site import catalog
from nerima_privacy.public.site.catalog import Item
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion


def pages_with_deletions(export: SiteExport, changed: Set[str], setting: Setting) -> set[str]:
    """Return the URLs among `changed` whose pages have had text deleted since the export.

    The request guide and the parts shared by many pages are not examined.
    """
    found: set[str] = set()
    if not changed:
        return found
    # Today's policy applies to both sides, because a field that was made private counts as a separate removal.
    then = replace(setting, today=timezone.localdate(export.exported_at))
    corrected = set(_corrected_entries(export))
    for source in catalog.PUBLICATIONS:
        if changed.isdisjoint(catalog.listing(setting, [source])):
            continue
        with tables_at(export.exported_at, apps.get_models(), subject=export):
            before = {item.url: item for item in source(then) if item.url in changed}
        for item in source(setting):
            if item.url in before and has_deleted_text(before[item.url], item, was_corrected=item.url in corrected):
                found.add(item.url)
    return found


def _corrected_entries(export: SiteExport) -> Iterator[str]:
    """Yield the URLs of the activity and file entries that were corrected since the export.

    A later version of the entry would otherwise hide the correction.
    """
    for kind, model, action, token in (
        (activities.KIND, ActivityVersion, "correct_activity", "activity__token"),
        (files.KIND, PersonalFileVersion, "correct_personal_file", "file__token"),
    ):
        corrections = model.history.filter(action=action, history_date__gte=export.exported_at)
        for key in model.objects.filter(pk__in=corrections.values("id")).values_list(token, flat=True):
            yield Ref(kind, key, "").url


def has_deleted_text(before: Item, after: Item, *, was_corrected: bool) -> bool:
    """Return whether text that a public page showed `before` has been deleted in `after`.

    Any correction counts unless it only adds text. A new version normally replaces text, so it counts only if a field
    was merely shortened.
    """
    if before.edition != after.edition and not was_corrected:
        fields = zip(map(_letters, before.texts), map(_letters, after.texts), strict=True)
        return any(new != old and _is_subsequence(new, old) for old, new in fields)
    old_texts = Counter(_texts_in([before.title, before.texts, before.facts]))
    new_texts = Counter(_texts_in([after.title, after.texts, after.facts]))
    added = new_texts - old_texts
    return not all(any(_is_subsequence(gone, text) for text in added) for gone in old_texts - new_texts if gone)


def _texts_in(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield _letters(value)
    elif isinstance(value, Mapping):
        yield from _texts_in(list(value.values()))
    elif isinstance(value, list | tuple):
        for part in value:
            yield from _texts_in(part)


def _letters(text: str) -> str:
    return re.sub(r"\W", "", text)


def _is_subsequence(shorter: str, longer: str) -> bool:
    remaining = iter(longer)
    return all(letter in remaining for letter in shorter)
