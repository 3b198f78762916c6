"""What an undo or a check of the contractor leaves open of an outsourcing (`registry.misfits`)."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from common.wareki import format_date
from records.contracts.contractor_checks import unmet_checks
from records.misfits import RecordRule
from records.models import OutsourcingVersion
from records.models.supervision import REPORT, UNMET, SupervisionEntry
from records.sheets.kinds import OUTSOURCING
from registry.misfits.rules import Misfit, register, remedy
from registry.misfits.shapes import quoted


class CertificatesWithoutEnd(RecordRule):
    """The 返還・廃棄の証明書 was entered for an end that has been undone since."""

    code, label, audited_in, is_supervision = "undone-end", "終了の取消し", "outsourcings", True

    def rows(self, day: date) -> QuerySet:
        entered = OutsourcingVersion.history.filter(
            id=OuterRef("pk"), action="record_contract", return_certificate_on=OuterRef("return_certificate_on")
        )
        ended = entered.filter(valid_to__isnull=False)
        goes_on = Q(Exists(ended), valid_to=None) | Q(Exists(ended.filter(valid_to__lt=OuterRef("valid_to"))))
        return (
            OutsourcingVersion.objects.as_of(day)
            .exclude(return_certificate_on__start="")
            .filter(goes_on, self.not_ended(day))
        )

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        for row in rows:
            words = "委託の終了が取り消されましたが、返還・廃棄の証明書が登録されたままです。"
            certified, undo = (
                row.return_certificate_on.start,
                remedy("契約内容の取消し", "undo_contract", row, self.kind),
            )
            yield Misfit(self, row, words, [certified], certified, [undo])


class UnmetChecks(RecordRule):
    """A check of the contractor was answered 否, and no later entry answers it otherwise."""

    code, label, audited_in, is_supervision = "unmet-checks", "改善が未確認", "outsourcings", True

    def rows(self, day: date) -> QuerySet:
        same = Q(outsourcing=OuterRef("outsourcing"))
        failed = SupervisionEntry.objects.as_of(day).filter(same, checks__icontains=UNMET)
        lasting = OutsourcingVersion.objects.filter(
            ~Q(valid_to__lte=day), valid_from__isnull=False, is_superseded=False
        )
        return lasting.filter(Exists(failed), ~Exists(lasting.filter(same, valid_from__lt=OuterRef("valid_from"))))

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        unmet = unmet_checks(row.outsourcing_id for row in rows)
        for row in rows:
            if items := unmet[row.outsourcing_id]:
                since = min(items.values())
                words = (
                    f"委託先の確認（{format_date(since)}以後）で、{quoted([*items])}が否のままです。"
                    "改善を確認し、実地検査または書面報告で、その項目を「適」と記録してください。"
                )
                enter = remedy("改善の確認を記録", "add_supervision", row, self.kind, query=f"?kind={REPORT}")
                yield Misfit(self, row, words, sorted(items.items()), since, [enter])


register(CertificatesWithoutEnd, OUTSOURCING)
register(UnmetChecks, OUTSOURCING)
