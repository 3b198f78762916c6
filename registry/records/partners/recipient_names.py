"""Entry updates for partner names in a personal file's list of regular recipients (経常的提供先).

See `registry.activities.entry_updates`.
"""

import re
from collections.abc import Iterator
from datetime import date
from types import SimpleNamespace as Row

from django.db.models import Q

from nerima_core.common.row_fields import date_in
from registry.activities.entry_updates.sources import Cause, Outdated, ValueChange, register
from registry.file_register.entry_update_sources import FileSource
from registry.records.models import Partner
from registry.records.partners.names import PartnerIndex, partner_key

_SEPARATOR = re.compile(r"([、，,；;／/\r\n]+)")
# A name may follow a number or a bullet, and may be followed by a remark in brackets.
_LISTED = re.compile(r"\s*(?:[(（]?\d+[)）.．\s]|[・①-⑳])?\s*(.+?)\s*(?:[(（][^(（]*[)）])?\s*")


@register
class RecipientNames(FileSource):
    """Finds renamed or merged organizations in a personal data file's list of regular recipients.

    It supplies their new names for a bulk update (変更の一括反映). Only whole names match. A name inside a sentence or
    inside another name is treated as free text and left alone.
    """

    fields, saved_in = ["recipients"], [Partner]

    def __init__(self) -> None:
        # A name from an undone change is not in `former_names`, so read it from the audit trail.
        dropped = Partner.history.exclude(name__in=Partner.objects.values("name")).values_list("name", "id")
        self.earlier = {partner_key(name): pk for name, pk in dropped}
        successors = Partner.objects.filter(successor__isnull=False).values("successor")
        changed = ~Q(former_names=[]) | Q(successor__isnull=False) | Q(pk__in=successors)
        self.book = PartnerIndex(among=changed | Q(pk__in=self.earlier.values()))
        partners = self.book.by_pk.values()
        self.has_changed = bool(partners)
        self.days = [
            day for one in partners for day in (one.succeeded_on, *(end for _, end in _former_names(one))) if day
        ]

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        parts = _SEPARATOR.split(held.recipients)
        found: dict[Cause, dict[str, str]] = {}
        for part in parts[::2]:
            listed = _LISTED.fullmatch(part)
            names = [part.strip(), listed[1]] if listed else []
            name, partner = next(((name, one) for name in names if (one := self._named(name))), ("", None))
            if partner is not None and (change := self._change(partner, name, day)):
                found.setdefault(change[0], {})[name] = change[1]
        for cause, renamed in found.items():
            values = {"recipients": _replaced(parts, renamed)}
            yield from (
                Outdated(cause, values, ValueChange("記録情報の経常的提供先", *pair)) for pair in renamed.items()
            )

    def _named(self, name: str) -> Partner | None:
        return self.book.find(name) or self.book.by_pk.get(self.earlier.get(partner_key(name), 0))

    def _change(self, partner: Partner, written: str, day: date) -> tuple[Cause, str] | None:
        """Return (cause, new name) if a renaming or merger has outdated the name `written` by `day`, else None."""
        heir, since = partner, None
        while heir.successor_id and heir.succeeded_on and heir.succeeded_on <= day:
            heir, since = self.book.by_pk[heir.successor_id], heir.succeeded_on
        borne = [*(name for name, end in _former_names(heir) if end and end > day), heir.name]
        if partner_key(written) in map(partner_key, borne):
            return None
        if since:
            return Cause("partner", since, f"相手方「{partner}」の合併・承継", partner.pk), borne[0]
        return Cause("partner", _last_change(partner, day), f"相手方「{partner}」の名称の変更", partner.pk), borne[0]


def _former_names(partner: Partner) -> list[tuple[str, date | None]]:
    """Return the partner's former names, each with the date on which it was changed."""
    return [(row["name"], date_in(row, "until").start) for row in partner.former_names]


def _last_change(partner: Partner, day: date) -> date | None:
    return max((end for _, end in _former_names(partner) if end and end <= day), default=None)


def _replaced(parts: list[str], renamed: dict[str, str]) -> str:
    """Rebuild the recipient list with the `renamed` names replaced, without repeating a name already listed.

    `parts` alternates names and separators.
    """
    kept = {partner_key(part) for part in parts[::2]}
    written = []
    for separator, part in zip(["", *parts[1::2]], parts[::2], strict=True):
        listed = _LISTED.fullmatch(part)
        old = next((name for name in (part.strip(), listed and listed[1]) if name in renamed), None)
        new = part.replace(old, renamed[old], 1) if old else part
        if not old or partner_key(new) not in kept:
            kept.add(partner_key(new))
            written += [separator, new]
    return "".join(written[1:])
