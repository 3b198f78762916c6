"""Consistency rules that compare records with activities, files and other records.

See `registry.activities.consistency.relations`.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from django.db.models import Exists, Min, Model, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.common.wareki import format_date
from registry.activities.consistency.relation_types import (
    Among,
    AmongAlsoAdded,
    Answer,
    Breach,
    Changes,
    Implies,
    Open,
    PrefixAnswer,
    SensitiveItems,
    Shape,
    Within,
)
from registry.activities.consistency.relations import FiledRelation, Relation, move_date_remedies
from registry.activities.consistency.rules import Cause, Inconsistency, Remedy, register, remedy
from registry.activities.consistency.sources import NOTICE, RegisterSnapshot, RelatedVersions, Version, activity_of
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.consistency_rules import (
    ACTIVITIES_OF_FILE,
    FILES_OF_ACTIVITY,
    SENSITIVE_SINCE,
    FileRelation,
)
from registry.file_register.models import PersonalFileVersion
from registry.records.consistency_rules import AUDITED_IN, RecordRule, partner_names
from registry.records.models.grounds import SensitiveData
from registry.records.models.parts import ChangeKind
from registry.records.models.record_versions import end_in_effect
from registry.records.partners.names import PartnerIndex, partner_key
from registry.records.partners.undecided_partners import may_be_named
from registry.records.planning.recipient_lists import is_listed, is_made_once
from registry.records.register.expired_records import LapsedRecords
from registry.records.register.facts import RECENT
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind
from registry.records.states import Route


class RecordRelation(Relation, RecordRule):
    """A consistency rule that checks one constraint (`shape`) on the records of one kind, such as outsourcing."""

    def __init__(self, kind: RecordKind, name: str, shape: Shape) -> None:
        RecordRule.__init__(self, kind)
        Relation.__init__(self, f"{name}-{kind.code}", shape)
        self.identity, self.audited_in = kind.identity, AUDITED_IN[kind.code]

    def read(self, rows: QuerySet) -> QuerySet:
        """Prepare the record versions for checking, leaving out records whose termination has been accepted.

        They stay in if the constraint applies to every version. The filter is not in `rows`, because every step of a
        proposal would then invalidate the cached result.
        """
        return super().read(rows if self.shape.of_every_version else rows.filter(self.not_ended(date.max)))

    def period(self, pending: Version, day: date) -> tuple[date | None, date | None]:
        return self.kind.period(pending)

    def settle(self, misfit: Inconsistency, breach: Breach) -> None:
        if breach.is_early:  # the acceptance can be undone on the proposal's page
            proposal = misfit.row.proposal
            misfit.remedies = [
                *move_date_remedies(misfit.row),
                Remedy("案件を開く", "view_proposal", proposal, proposal.get_absolute_url()),
            ]
        elif breach.lacking:
            misfit.remedies = [remedy("業務登録の変更を起案", "revise_activity", breach.lacking)]
        else:
            self.add_change_remedies(misfit)


class UnconfirmedCategories(RecordRelation):
    """A consistency rule that finds recent records that leave open whether they cover sensitive or My Number data.

    Migrated and older records are skipped, because a column of the record list and the yearly safeguards (安全管理措置)
    count them.
    """

    def may_apply(self, row: Version, day: date) -> bool:
        return super().may_apply(row, day) and row.valid_from > day - RECENT

    def subjects(self, day: date) -> QuerySet:
        return super().subjects(day).filter(valid_from__gt=day - RECENT).exclude(route=Route.MIGRATION)

    def foreseen(self, reading: RegisterSnapshot) -> list[Breach]:
        """Return no advance warnings, because the review pages already list unconfirmed (未確認) answers among the
        checks.
        """
        return []

    def settle(self, misfit: Inconsistency, breach: Breach) -> None:
        misfit.remedies = [remedy("取扱いを確認", "confirm_data_categories", misfit.row, self.kind)]


class UndecidedPartner(RecordRelation):
    """A consistency rule that finds records whose partner is still undecided (未定).

    Where the record allows it, the first remedy is to name the partner directly, without a proposal.
    """

    def settle(self, misfit: Inconsistency, breach: Breach) -> None:
        super().settle(misfit, breach)
        if misfit.remedies and may_be_named(misfit.row):
            misfit.remedies = [remedy("相手方を登録", "record_contract", misfit.row, self.kind), *misfit.remedies]


class ActivityRelation(FiledRelation):
    """A consistency rule that checks one constraint on business activities, and reports on the activity's page."""

    noun, model, case_field, identity = "業務登録", ActivityVersion, "activity", "activity"
    related = ["department__parent"]

    def pages(self) -> Mapping[type[Model], str]:
        return {Activity: "activity"}

    def url_of(self, row: Version) -> str:
        return reverse("view_activity", args=[row.activity_id])


class AmongRecipients(Among):
    """A check for personal data files that still list a regular recipient to whom data is no longer provided.

    Only recurring provisions of data (外部提供) that ended while the municipality held the file count.
    """

    label = "提供の終了"

    def suspects(self, day: date) -> Q:
        return ~Q(recipients="") & self.source.exists(Q(valid_to__lte=day + NOTICE))

    def breaches(self, rows: Sequence[Version], reading: RegisterSnapshot) -> Iterator[Breach]:
        book = PartnerIndex()
        files = PersonalFileVersion.objects.filter(file__in=[row.file_id for row in rows], valid_from__isnull=False)
        held_from = dict(files.order_by().values_list("file").annotate(Min("valid_from")))
        for row, entries in zip(rows, reading.entries(self.source, rows, None), strict=True):
            versions = [one for its in entries for one in its if not is_made_once(one)]
            lasting = [one for one in versions if not reading.is_over(one)]
            served = {partner_key(name) for one in lasting for name in partner_names(one, book)}
            ended: dict[str, tuple[str, Version]] = {}
            for one in sorted({*versions} - {*lasting}, key=lambda one: (one.valid_to, one.pk)):
                names = partner_names(one, book)
                is_gone = served.isdisjoint(map(partner_key, names))
                if is_gone and held_from.get(row.file_id, date.max) < one.valid_to < (row.valid_to or date.max):
                    ended |= {partner_key(name): (name, one) for name in names if is_listed(name, row.recipients)}
            if ended:
                words = "".join(
                    f"「{name}」への外部提供は{format_date(one.last_day)}までですが、経常的提供先に残っています。"
                    for name, one in ended.values()
                )
                last = max((one for _, one in ended.values()), key=lambda one: one.valid_to)
                cause = Cause(f"end-{self.source.key(last)}", f"「{last.partner_name}」が経常的提供先に残るファイル")
                yield Breach(row, words, sorted(ended), last.valid_to, cause)


def _records(kind: RecordKind, here: str = "activity", there: str = "activity") -> RelatedVersions:
    title = ("subject", "activity_name") if kind is OUTSOURCING else ("activity_name",)
    return RelatedVersions(kind.short, kind.model, kind.identity, here, there, title, ends=end_in_effect())


def _handled_sensitive(source: RelatedVersions) -> Answer:
    """Return the check condition that an activity handles sensitive data because a record of it in `source` says so.

    This holds after the record ends too, because the activity keeps the data, unless it ended by `SENSITIVE_SINCE`. But
    if the activity declared such data then or later, its later "no" (なし) is trusted.
    """
    declared = ActivityVersion.objects.filter(
        activity=OuterRef(source.there), has_sensitive=True, valid_to__gte=OuterRef("valid_to")
    )
    undeclared = replace(source, condition=~Q(valid_to__lte=SENSITIVE_SINCE) & Q(~Exists(declared)))
    return Answer("sensitive_data", SensitiveData.YES, "は「含む」です", undeclared, outlasts=True)


_ACTIVITY, _PROVIDER = activity_of(), activity_of("providing_activity", "提供する業務")
_UNCONFIRMED = Cause("unconfirmed", "要配慮個人情報・特定個人情報が未確認の記録票")

for _kind in KINDS.values():
    register(RecordRelation, _kind, "within-activity", Within(_ACTIVITY))
    _answers = [Answer(name, "", "が未確認です") for name in CATEGORIES]
    register(UnconfirmedCategories, _kind, "open-categories", Open(*_answers, cause=_UNCONFIRMED))
for _kind in (OUT_OF_PURPOSE, PROVISION, LINKAGE):
    register(LapsedRecords, _kind)
for _kind in (OUTSOURCING, LINKAGE):
    register(UndecidedPartner, _kind, "open-partner", Open(PrefixAnswer("partner_name", "未定", "が未定です")))

register(RecordRelation, OUT_OF_PURPOSE, "within-provider", Within(_PROVIDER))
_CARRIER = replace(_records(OUTSOURCING, "over_outsourcing", "outsourcing"), noun="経由する外部委託")
register(RecordRelation, LINKAGE, "within-outsourcing", Within(_CARRIER, to_the_end=True))

_ITEMS = [(OUTSOURCING, ["items"]), (LINKAGE, ["provided_items", "received_items"]), (PROVISION, ["items"])]
for _kind, _fields in _ITEMS:
    _no_renewal = Q() if _kind is LINKAGE else ~Q(change_kind=ChangeKind.RENEWAL)
    _changes = Changes(_kind.model.objects.filter(_no_renewal), _kind.identity, RECENT)
    register(RecordRelation, _kind, "among-items", AmongAlsoAdded(_fields, _ACTIVITY, "items", _changes))
register(RecordRelation, PROVISION, "among-kinds", Among(["kinds"], _ACTIVITY, "item_kinds"))
register(RecordRelation, OUT_OF_PURPOSE, "among-kinds", Among(["kinds"], _PROVIDER, "item_kinds"))
_PROVISIONS = replace(_records(PROVISION, "pk", ACTIVITIES_OF_FILE.there), condition=ACTIVITIES_OF_FILE.condition)
register(FileRelation, "among-recipients-file", AmongRecipients(["recipients"], _PROVISIONS, "partner_name"))

_HANDLING = [*map(_records, KINDS.values()), _records(OUT_OF_PURPOSE, there="providing_activity")]
_SIGNS = [
    SensitiveItems(),
    Answer("has_sensitive", True, "は「含む」です", FILES_OF_ACTIVITY),
    *map(_handled_sensitive, _HANDLING),
]
register(ActivityRelation, "implies-sensitive-activity", Implies(_SIGNS, "has_sensitive", "あり", SENSITIVE_SINCE))
