"""What an undo leaves of a record that no longer fits (`registry.misfits`)."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from records.misfits import RecordRule
from records.models import OutsourcingVersion
from records.sheets.kinds import OUTSOURCING
from registry.misfits.rules import Misfit, register, remedy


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


register(CertificatesWithoutEnd, OUTSOURCING)
