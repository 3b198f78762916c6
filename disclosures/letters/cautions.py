"""What may be wrong about letters and does not keep them from going out."""

import unicodedata
from collections.abc import Iterator, Sequence

from common import fiscal_year, municipality
from disclosures.holders import Holders
from disclosures.letters.drafting import CONTACT, Words
from disclosures.models import DisclosureRequest, Letter, LetterKind, LetterStatus
from organization.municipality import organ_name


def warnings_of(letter: Letter, words: Words) -> Iterator[str]:
    """About a draft, a sentence each."""
    written = "".join(one["text"] for one in words["sections"] if one["key"] == CONTACT)
    if absent := "と".join(label for label, text in _contact().items() if text not in written):
        yield f"問合せ先に、設定されている{absent}がありません。必要なときは、編集するか下書きを再作成してください。"
    if twin := _with_same_number(letter):
        yield f"同じ文書番号を、同じ実施機関が同じ年度に使用しています（{twin}）。番号を確認してください。"


def unsent(case: DisclosureRequest, letters: Sequence[Letter]) -> Iterator[str]:
    """The holders that have not told of a longer term that another holder has told of."""
    for kind, day in ((LetterKind.EXTENSION, case.extended_on), (LetterKind.MASS, case.mass_notified_on)):
        sent = {organ_name(one.organ) for one in letters if one.kind == kind and day and one.issued_on == day}
        holders = [organ_name(organ) for organ in Holders(case).of_case()] if sent else []
        if len(holders) > 1:
            yield from (f"{name}の{kind.label}が未発出です。" for name in holders if name not in sent)


def _contact() -> dict[str, str]:
    ours = municipality.current()
    return {"所在地": ours.address, "電話番号": ours.telephone}


def _with_same_number(letter: Letter) -> Letter | None:
    if not (number := _plain(letter.number)):
        return None
    year = fiscal_year.of(letter.paper_day)
    days = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    sent = Letter.objects.filter(status=LetterStatus.ISSUED, paper_day__range=days).exclude(pk=letter.pk)
    same = [pk for pk, other in sent.values_list("pk", "number") if _plain(other) == number]
    rows = Letter.objects.filter(pk__in=same).select_related("case", "organ")
    return next((one for one in rows if organ_name(one.organ) == organ_name(letter.organ)), None)


def _plain(number: str) -> str:
    return "".join(unicodedata.normalize("NFKC", number).split())
