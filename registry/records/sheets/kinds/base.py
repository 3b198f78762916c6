"""記録票の種類の形: what one kind of record says about itself, and what several kinds do alike."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cached_property
from typing import Any

from django.db import models
from django.db.models import Q

from nerima_core.common import business_number
from nerima_core.common.text import name_key
from nerima_core.common.wareki import PartialDate
from registry.activities.models import Activity
from registry.filing.checkbox_explanations import Explanation
from registry.records.models import ActGround, Ground, Partner, RecordVersion
from registry.records.models.grounds import NEED_LAW, NEED_REASON, ForeignBasis
from registry.records.models.parts import WithPeriod
from registry.records.partners.names import is_same_name, partner_key, partner_named
from registry.records.sheets.fields import Owner, SheetField
from registry.records.states import SETTLED, WAITING

# First day in force and first day no longer in force; None: not written yet, and no end.
Period = tuple[date | None, date | None]
_REQUIRED_TEXTS = (
    Explanation("kinds_other", {"kinds": ["other"]}),
    Explanation("use_forms_other", {"use_forms": ["other"]}),
    Explanation("ground_law", {"grounds": [Ground.LAW, *NEED_LAW]}),
    Explanation("ground_reason", {"grounds": NEED_REASON}),
)
_EXPLANATIONS = (
    *_REQUIRED_TEXTS,
    Explanation("criterion_article", {"grounds": [Ground.PREAPPROVED]}),
    Explanation("criterion_type", {"grounds": [Ground.PREAPPROVED]}),
    Explanation("foreign_information", {"foreign_basis": [ForeignBasis.CONSENT]}),
)


def nothing(record: RecordVersion) -> Iterator[str]:
    """A kind without conditions of its own."""
    yield from ()


@dataclass(frozen=True)
class RecordKind:
    """One kind of record: its tables, its fields in the order of the paper, its sheet, its pages, and its rules."""

    code: str
    label: str
    short: str
    sheet_code: str
    model: type[RecordVersion]
    identity: str
    identity_model: type[models.Model]
    list_page: str
    # What the department writes, in the order of the paper.
    fields: tuple[SheetField, ...] = field(compare=False)
    # What tells two sheets of one business apart: the partner, or the business whose data is used.
    counterpart: tuple[str, ...]
    required: tuple[str, ...]
    derive: Callable[[RecordVersion], None]
    # From the dates on the paper.
    period: Callable[[RecordVersion], Period]
    # Another record in force that says the same as this one; None where nothing can be said.
    same_pair: Callable[[RecordVersion], Q | None]
    # Names of fields that are needed because of what stands in others.
    also_missing: Callable[[RecordVersion], Iterator[str]] = nothing
    # Sentences on what does not fit together.
    contradictions: Callable[[RecordVersion], Iterator[str]] = nothing
    # The fields of the bracket that the decision about a 変更 fills, where it is not that of the first decision.
    change_bracket: tuple[str, str] | None = None
    # What a 変更 does not take over: the day of the last change, the day of application.
    not_copied: tuple[str, ...] = ()
    # The other rows that the record's page and sheet read.
    related: tuple[str, ...] = ("activity", "replaces")
    # The long texts that no list shows.
    long_texts: tuple[str, ...] = ()
    # The boxes of the Act that this kind may tick; empty for a kind without 根拠.
    act_grounds: tuple[ActGround, ...] = ()
    # Those of clinics, of the assembly and for 特定個人情報; records.grounds says which apply.
    other_grounds: tuple[models.TextChoices, ...] = ()
    # The boxes that only identify: a wrong word there is an obvious slip (decision 0011). Everything else was asked.
    slips: frozenset[str] = frozenset()
    # Which criteria it may cite.
    criterion_scope: str = ""
    # What this kind's editor calls a field, where that is not its column's name.
    labels: Mapping[str, str] = field(default_factory=dict, compare=False)

    @cached_property
    def editable(self) -> tuple[str, ...]:
        """The names of its fields."""
        return tuple(declared.name for declared in self.fields)

    @cached_property
    def explanations(self) -> list[Explanation]:
        """The texts of its sheet that belong to a box."""
        return [explanation for explanation in _EXPLANATIONS if explanation.text in self.editable]

    def owned_by(self, *owners: Owner) -> tuple[str, ...]:
        """Return the names of the fields that hold for one of `owners`."""
        return tuple(declared.name for declared in self.fields if declared.owner in owners)

    @cached_property
    def own_fields(self) -> frozenset[str]:
        """What differs between the sheets that one proposal has for several activities."""
        return frozenset(self.owned_by(Owner.ACTIVITY))

    def label_of(self, name: str) -> str:
        """The label of a field, in the editor and wherever it is named."""
        return self.labels.get(name) or str(self.model._meta.get_field(name).verbose_name)

    @property
    def shared_fields(self) -> tuple[str, ...]:
        """The fields that a further sheet starts with, and that sheets may share (収納課: three sheets, one text)."""
        return tuple(name for name in self.editable if name not in self.own_fields)

    @property
    def box_labels(self) -> set[str]:
        """What the boxes of its sheet are called."""
        labels = {str(self.model._meta.get_field(name).verbose_name) for name in self.editable}
        return labels.union(self.model.TRAIL_LABELS.values())

    @property
    def view_page(self) -> str:
        """The URL name of a record's own page; also the line of the permission table."""
        return f"view_{self.model._meta.model_name}"

    @property
    def has_grounds(self) -> bool:
        """Whether its sheet asks for 根拠."""
        return bool(self.act_grounds)


# What names the business and the department; the register knows it anyway.
NAMES = frozenset({"activity_number", "activity_name", "department_name", "responsible"})


def is_empty(value: object) -> bool:
    """Whether a field of a sheet says nothing; a date template says nothing either."""
    if isinstance(value, PartialDate):
        return value.is_blank
    if isinstance(value, str):
        return not value.strip()
    return not value


def find_activity(number: str) -> Activity | None:
    """The business of a typed 業務登録番号; None when none is given, or none has it yet."""
    return Activity.objects.filter(number=business_number.parse(number).number).first() if number.strip() else None


def own_activity(record: RecordVersion) -> Activity | None:
    """The business of the sheet: that of the number typed; without a number, the one chosen that has none yet."""
    if record.activity_number.strip():
        return find_activity(record.activity_number)
    return record.activity if record.activity is not None and record.activity.number is None else None


def derive_partner(record: RecordVersion) -> None:
    """A draft points to the partner that it goes on with, or to the one that it names. Acceptance settles the link."""
    former = record.replaces
    if record.valid_from or record.status in (*WAITING, *SETTLED):
        return
    if former and is_same_name(former.partner_name, record.partner_name):
        record.partner_turn = former.partner_turn
        record.partner_id = former.partner_id
        return
    record.partner = partner_named(record.partner_name)
    if former and record.partner is None and record.partner_turn == former.partner_turn:
        record.partner_id = former.partner_id


def derive_sides(record: RecordVersion) -> None:
    record.activity = own_activity(record)
    derive_partner(record)


def partner_spelt_like(name: str, *, but: int | None) -> Partner | None:
    """The partner whose name is the same but for its spelling (㈱, blanks, widths), other than the one of key `but`."""
    others = Partner.objects.exclude(pk=but).order_by("pk")
    return next((partner for partner in others if partner_key(partner.name) == partner_key(name)), None)


def period_of_lines(record: WithPeriod) -> Period:
    """「…から…まで」, the last day included, or 「…以降継続」."""
    first = record.period_from or record.continues_from
    return first.start, record.period_to.end + timedelta(days=1) if record.period_to else None


def missing_period(record: WithPeriod) -> Iterator[str]:
    """The first line of the period is needed, unless the second is written."""
    if record.continues_from.is_blank:
        yield from (name for name in ("period_from", "period_to") if getattr(record, name).is_blank)


# A box 「その他（　）」 that is ticked says what it means.
OTHERS = (("kinds", "kinds_other"), ("use_forms", "use_forms_other"))


def missing_period_or_grounds(record: Any) -> Iterator[str]:
    """The period, and the words that a ticked box asks for."""
    yield from missing_period(record)
    for explanation in _REQUIRED_TEXTS:
        if explanation.ticked(record) and is_empty(getattr(record, explanation.text)):
            yield explanation.text
    if Ground.PREAPPROVED in record.grounds:
        yield from (name for name in ("criterion_type", "applied_on") if is_empty(getattr(record, name)))


def applied_outside(record: RecordVersion, words: str) -> Iterator[str]:
    """適用日 lies in the period that the paper names."""
    first = (record.period_from or record.continues_from).start
    last = record.period_to.end if record.period_to else None
    applied = record.applied_on.start if record.applied_on and Ground.PREAPPROVED in record.grounds else None
    if applied is not None and (applied < first or (last is not None and applied > last)):
        yield f"適用日は、{words}の期間内の日にしてください。"


def from_applied_day(record: RecordVersion) -> Period:
    """A case under the criteria is in force from its 適用日, else from the first day of its period."""
    first, end = period_of_lines(record)
    if Ground.PREAPPROVED in record.grounds and record.applied_on:
        first = record.applied_on.start
    return first, end


def same_partner(record: RecordVersion) -> Q | None:
    """The other records of the same business with the same partner, in any spelling; None while one is not known.

    A business without a number yet is known by its name and the department of the file.
    """
    name, business = record.partner_name.strip(), record.activity_name.strip()
    if not name or record.partner_is_open or (record.activity_id is None and not business):
        return None
    rows = type(record).objects.order_by()
    if record.activity_id is not None:
        same_business = Q(activity=record.activity_id)
        spelt = set(rows.filter(same_business).values_list("partner_name", flat=True))
    else:
        unnumbered = Q(activity=None, proposal__department=record.proposal.department_id)
        names = set(rows.filter(unnumbered).values_list("activity_name", "partner_name"))
        alike = {one for one, _ in names if name_key(one) == name_key(business)}
        same_business = unnumbered & Q(activity_name__in=sorted(alike))
        spelt = {partner for one, partner in names if one in alike}
    partner = Q(partner_name__in=[one for one in spelt if partner_key(one) == partner_key(name)])
    if record.partner_id is not None:
        partner |= Q(partner=record.partner_id)
    return same_business & partner
