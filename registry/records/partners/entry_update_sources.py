"""Entry updates (変更の一括反映) that copy a partner's new name or address into accepted records.

See `registry.activities.entry_updates`. Drafts are handled by `registry.records.register.facts`.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date
from types import SimpleNamespace as Row
from typing import ClassVar, cast
from uuid import uuid4

from django.db.models import CharField, F, Q, QuerySet, Value
from django.db.models.functions import Coalesce, NullIf
from django.utils import timezone

from nerima_core.common.row_fields import date_in
from nerima_core.common.text import name_key
from nerima_core.common.wareki import BLANK, format_date
from nerima_core.organization.models.departments import successors_on
from registry.activities.entry_updates.sources import Cause, CopiedFactSource, Outdated, UpdateLog, register
from registry.filing.procedure.version_writes import validate_and_save
from registry.records.models import Partner, Proposal
from registry.records.models.parts import ChangeKind, WithPeriod
from registry.records.models.record_versions import OWNER
from registry.records.partners.names import is_same_name
from registry.records.partners.periods import Sheet, first_day_of, sheets_of
from registry.records.register.services.amending import copy_for_change
from registry.records.register.services.revisions import set_start
from registry.records.register.services.timelines import RecordTimeline
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, RecordKind, kind_of
from registry.records.states import Route, Status

Events = dict[int, list[tuple[date, dict[str, str]]]]  # partner pk -> (effective date, change)
_NOTE = "{day}に{user}が登録した、相手方の名称・住所の変更の一括反映です。承認を経ずに届出済となりました。"


def _read_events() -> Events:
    events: Events = defaultdict(list)
    for pk, changes in Partner.objects.exclude(detail_changes=[]).values_list("pk", "detail_changes"):
        events[pk] += [(cast(date, date_in(change, "since").start), change) for change in changes]
    return dict(events)


class PartnerDetailsSource(CopiedFactSource):
    """Base class that finds and updates the records of one kind that print an outside party's old name or address.

    An update adds an amended version (変更) from the effective date, without approval. A version that begins on or
    after that date is edited in place.
    """

    kind: ClassVar[RecordKind]
    fields = ["partner_name", "partner_address"]
    reads = ["partner_id"]
    saved_in = [Partner]
    owner_column = "transferred_to"

    def __init__(self) -> None:
        self.events = _read_events()
        self.days = [day for events in self.events.values() for day, _ in events]
        self.has_changed = bool(self.events)

    @classmethod
    def page(cls) -> str:
        return cls.kind.list_page

    @classmethod
    def url(cls, identity: int) -> str:
        versions = cls.kind.model.objects.filter(**{cls.kind.identity: identity}, valid_from__isnull=False)
        return str(versions.latest("valid_from", "pk").get_absolute_url())

    def rows(self, today: date) -> QuerySet:
        lasting = Q(~Q(valid_to__lte=today), valid_from__isnull=False, is_superseded=False)
        subject = NullIf("subject", Value("")) if self.kind is OUTSOURCING else Value(None)
        name = Coalesce(subject, F("activity_name"), output_field=CharField())
        rows: QuerySet = sheets_of(self.kind).filter(lasting, partner__in=self.events)
        return rows.annotate(name=name, department_id=OWNER)

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        begun = [(since, change) for since, change in self.events.get(held.partner_id, []) if since <= day]
        for position, (since, change) in enumerate(begun):
            later = [other for _, other in begun[position + 1 :]]
            title = (
                f"相手方「{change['old_name'] or held.partner_name}」の{'名称' if change['old_name'] else '住所'}の変更"
            )
            cause = Cause("partner", since, title, held.partner_id, reason=title)
            for part, is_same in (("name", is_same_name), ("address", _is_same_address)):
                old = change[f"old_{part}"]
                has_returned = any(is_same(other[f"new_{part}"], old) for other in later)
                if old and is_same(getattr(held, f"partner_{part}"), old) and not has_returned:
                    yield self.text(cause, held, f"partner_{part}", change[f"new_{part}"])

    @classmethod
    def update(cls, pk: int, values: Mapping[str, object], log: UpdateLog) -> None:
        version = sheets_of(cls.kind).get(pk=pk)
        if version.valid_to and version.valid_to <= log.on:
            return
        followers = list(version.replaced_by.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]))
        followers = [other for other in followers if (other.ends_on or first_day_of(other)) >= log.on]
        if version.valid_from < log.on:
            change = _split_version(version, values, log)
            for follower in followers:
                log.change(follower, replaces_id=change.pk)
        else:
            log.change(version, **values)
        for draft in (follower for follower in followers if follower.valid_from is None):
            if copied := {name: new for name, new in values.items() if getattr(draft, name) == getattr(version, name)}:
                log.change(draft, **copied)


def _is_same_address(address: str, other: str) -> bool:
    return name_key(address) == name_key(other)


def _split_version(version: Sheet, values: Mapping[str, object], log: UpdateLog) -> Sheet:
    """End `version` on `log.on`, and create and return a change version (変更) that continues it with `values`."""
    change = cast(Sheet, copy_for_change(version, _proposal_for(version, log), position=1))
    set_start(change, log.on)
    if isinstance(change, WithPeriod):
        change.change_kind = ChangeKind.DATED
        change.period_began = version.first_day
        # The stated period is over, and the record runs on under its continuation clause.
        if change.period_from and not change.period_to:
            change.continues_from = change.period_from
            change.period_from = BLANK
    kind_of(change).derive(change)
    days = {"valid_from": log.on, "valid_to": version.valid_to}
    log.change(version, valid_to=log.on)
    validate_and_save(change, log.write, **values, **days, status=Status.NOTIFIED, route=Route.NOTIFICATION)
    log.created(change, status=Status.WITHDRAWN, valid_from=None, valid_to=None)
    return change


def _proposal_for(version: Sheet, log: UpdateLog) -> Proposal:
    heirs = successors_on(version.owner, timezone.localdate())
    proposal = Proposal(
        title=f"{version.shown_title[:170]}（相手方の名称・住所の変更）",
        department=heirs[0] if len(heirs) == 1 else version.owner,
        status=Status.NOTIFIED,
        form_date=log.ordered_on,
        late_reason=log.write.reason if log.on < log.ordered_on else "",
        source_note=_NOTE.format(day=format_date(log.ordered_on), user=log.ordered_by[:100]),
        token=uuid4(),
    )
    log.created(validate_and_save(proposal, log.write), status=Status.WITHDRAWN)
    return proposal


@register
class OutsourcingPartners(PartnerDetailsSource):
    kind = OUTSOURCING
    register = RecordTimeline(OUTSOURCING)


@register
class LinkagePartners(PartnerDetailsSource):
    kind = LINKAGE
    register = RecordTimeline(LINKAGE)


@register
class ProvisionPartners(PartnerDetailsSource):
    kind = PROVISION
    register = RecordTimeline(PROVISION)
