"""Rules of 台帳の点検 for a company's move that one sheet has filed: the register of partners, and the other sheets."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import cast

from django.db.models import Exists, F, Q, QuerySet
from django.utils.http import urlencode

from nerima_core.common.wareki import format_date
from registry.activities.misfits.rules import Cause, Misfit, Remedy, lasts, remedy
from registry.records.contracts.partner_names import partner_key
from registry.records.filings.links import question_url
from registry.records.misfits import AUDITED_IN, RecordRule
from registry.records.models import OutsourcingVersion
from registry.records.register.facts import RECENT
from registry.records.register.present_names import has_other_address
from registry.records.sheets.kinds import RecordKind

Sheet = OutsourcingVersion  # or another kind with a partner, whose columns have the same names


class _MoveRule(RecordRule):
    name: str

    def __init__(self, kind: RecordKind) -> None:
        super().__init__(kind)
        self.code = f"{self.name}-{kind.code}"
        self.audited_in = AUDITED_IN[kind.code]

    def moves(self, day: date) -> QuerySet:
        """Return the accepted changes of the last year that gave the same company another address."""
        recent: QuerySet = self.model.objects.filter(valid_from__gt=day - RECENT, is_superseded=False).order_by()
        same_company = recent.filter(partner_name=F("replaces__partner_name"))
        return same_company.exclude(partner_address__in=["", F("replaces__partner_address")])


class MovedPartners(_MoveRule):
    """New sheets still get the old address, or none, from the register of partners."""

    name = "moved-partner"
    label = "相手方の台帳が未更新"
    columns = ["valid_from", "valid_to", "replaces", "partner"]

    def may_apply(self, row: Sheet, day: date) -> bool:
        return row.in_force(day) and row.is_change and row.partner_id is not None

    def rows(self, day: date) -> QuerySet:
        begun = self.moves(day).filter(Q(valid_to=None) | Q(valid_to__gt=day), valid_from__lte=day)
        return begun.filter(Q(partner__address=F("replaces__partner_address")) | Q(partner__address=""))

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows).select_related("partner")

    def misfits(self, rows: Sequence[Sheet], day: date) -> Iterator[Misfit]:
        for row in rows:
            if row.partner and (has_other_address(row.partner_address, row.partner) or not row.partner.address):
                words = (
                    f"「{row.partner}」の住所は「{row.partner_address}」に変わりましたが、相手方の台帳には反映されていません。"
                    "新しい記録票には、台帳の住所が入ります。"
                )
                cause = Cause(f"{self.name}-{row.partner.pk}", f"「{row.partner}」の住所が相手方の台帳と異なる記録票")
                query = "?" + urlencode({"address": row.partner_address})
                edit = remedy("相手方の住所を更新", "edit_partner", row.partner, query=query)
                yield Misfit(self, row, words, [row.partner_address], row.valid_from, [edit], cause=cause)


class FormerAddresses(_MoveRule):
    """A sheet of any department goes on printing the address that another sheet's change has replaced."""

    name = "former-address"
    label = "相手方の住所が移転前"
    is_foreseen = True
    columns = ["valid_from", "valid_to", "partner_address"]

    def may_apply(self, row: Sheet, day: date) -> bool:
        return lasts(row, day) and bool(row.partner_address)

    def rows(self, day: date) -> QuerySet:
        lasting: QuerySet = self.model.objects.filter(Q(valid_to=None) | Q(valid_to__gt=day), valid_from__isnull=False)
        printing = lasting.filter(partner_address__in=self.moves(day).values("replaces__partner_address"))
        is_last = ~Exists(self.followers().filter(valid_from__isnull=False))
        return printing.filter(is_last, is_superseded=False).exclude(partner_address="")

    def read(self, rows: QuerySet) -> QuerySet:
        """A sheet whose end is accepted needs no change. Not in `rows`, or each step of a proposal would renew it."""
        return super().read(rows.filter(self.not_ended(date.max)))

    def misfits(self, rows: Sequence[Sheet], day: date) -> Iterator[Misfit]:
        moves = self.moves(day).annotate(former=F("replaces__partner_address")).order_by("valid_from")
        by_former = {(partner_key(move.partner_name), move.former): move for move in moves}
        for row in rows:
            move = by_former.get((partner_key(row.partner_name), row.partner_address))
            if move is None or move.valid_from >= (row.valid_to or date.max):
                continue
            words = (
                f"別の記録票の変更によれば、「{row.partner_name}」の住所は、"
                f"{format_date(move.valid_from)}から「{move.partner_address}」です。この記録票は、以前の住所のままです。"
            )
            cause = Cause(f"{self.code}-{move.pk}", f"「{row.partner_name}」の移転前の住所が残る記録票")
            since = max(move.valid_from, cast(date, row.valid_from))
            misfit = self.offer_change(Misfit(self, row, words, [move.partner_address], since, cause=cause))
            if misfit.remedies:
                url = question_url(row, cell="partner", like=f"{self.kind.code}.{move.pk}")
                misfit.remedies = [Remedy("同じ内容に変更", "revise_record", row, url)]
            yield misfit
