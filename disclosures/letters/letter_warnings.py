"""Warnings about letters. None of them blocks issuing or sending."""

from collections.abc import Iterator, Sequence

from django.utils import timezone

from disclosures.appeals import letter_facts
from disclosures.cases.responsible_organs import ResponsibleOrgans, is_outside_the_act
from disclosures.deadlines.notice_dates import is_of_earlier_term
from disclosures.letters import execution_terms, fact_snapshots, layout_omissions, refusal_reasons, values
from disclosures.letters.drafting import CONTACT, Words, has_address, tells_disclosure
from disclosures.letters.naming import house_of, key_of
from disclosures.letters.objection_period import EXECUTION
from disclosures.letters.value_warnings import value_warning_messages
from disclosures.models import DisclosureRequest, Letter, LetterKind
from disclosures.redaction import page_references as redaction
from disclosures.requesters.services.people import person_of
from nerima_core.common import municipality
from nerima_core.common.regime import Regime
from nerima_core.organization.municipality import organ_name


def warnings_of(letter: Letter, words: Words) -> Iterator[str]:
    """Yield warning messages about a draft letter's content, such as its reasons, dates and contact details."""
    yield from refusal_reasons.reason_warnings(letter, words)
    yield from fact_snapshots.rewording_warnings(words)
    yield from value_warning_messages(letter, words)
    yield from _short_period_warnings(letter)
    yield from _principal_address_warnings(letter, words)
    yield from layout_omissions.missing_text_warnings(letter, words)
    yield from letter_facts.third_party_name_warnings(letter, words)
    yield from letter_facts.revision_cautions(letter)
    yield from redaction.cautions(letter, words)
    written = "".join(one["text"] for one in words["sections"] if one["key"] == CONTACT)
    if absent := "と".join(label for label, text in _contact().items() if text not in written):
        yield f"問合せ先に、設定されている{absent}がありません。必要なときは、編集するか下書きを再作成してください。"
    if absent := "」「".join(_absent_items(letter, words)):
        yield f"開示の実施に「{absent}」の語句がありません。令第24条第1項の事項を記載しているか確認してください。"


def unsent_extension_warnings(case: DisclosureRequest, letters: Sequence[Letter]) -> Iterator[str]:
    """Yield a warning for each organ that has not sent its deadline extension notice although another organ has."""
    for kind in (LetterKind.EXTENSION, LetterKind.MASS):
        current = [one for one in letters if one.kind == kind and not is_of_earlier_term(case, one)]
        sent = {organ_name(one.organ) for one in current if one.sent_on}
        holders = [organ_name(organ) for organ in ResponsibleOrgans(case).of_notices()] if sent else []
        if len(holders) > 1:
            yield from (f"{name}の{kind.label}が未発出です。" for name in holders if name not in sent)


def _short_period_warnings(letter: Letter) -> Iterator[str]:
    """Yield a warning with the days left to reply, if a letter that sets a reply deadline is unsent after its planned
    date.

    No source defines how long a reasonable period (相当の期間) is, so a short one does not block sending.
    """
    row, today = letter.correction or letter.third_party, timezone.localdate()
    if row and row.is_notice_unsent and row.due_on and row.asked_on < today:
        left = max((row.due_on - today).days, 0)
        yield f"本日送付すると、回答の期間は{left}日です。足りないときは、「期限・送付日を登録」で定め直してください。"


def _principal_address_warnings(letter: Letter, words: Words) -> Iterator[str]:
    """Yield a warning for each section that reveals the data subject's address to a representative who lives elsewhere.

    That address may be exactly what the representative must not learn.
    """
    if not (refusal_reasons.is_to_representative(words) and has_address(letter)):
        return
    person = person_of(letter.case)
    house = house_of(person["principal_address"])
    if house and house != house_of(person["address"]):
        for section in words["sections"]:
            if section["key"] != CONTACT and house in key_of(section["text"]):
                yield f"「{section['heading']}」に、本人の住所があります。代理人に知らせてよいか確認してください。"


def _absent_items(letter: Letter, words: Words) -> list[str]:
    """Return the captions of the required items that the letter's disclosure section (開示の実施) does not mention.

    Only notices of disclosure under the Act are checked, so not the assembly's. This only leads to a warning, because
    the writer may have used other wording.
    """
    if not tells_disclosure(letter) or letter.case.regime != Regime.ACT:
        return []
    written = "".join(one["text"] for one in words["sections"] if one["key"] == EXECUTION)
    printed = {execution_terms.ITEM_OF.get(name) for line in values.lines_of(words) for name in line.names}
    absent = [item for item in execution_terms.ITEMS if item not in written and item not in printed]
    return [] if absent and is_outside_the_act(letter.case, letter.organ) else absent


def _contact() -> dict[str, str]:
    ours = municipality.current()
    return {"所在地": ours.address, "電話番号": ours.telephone}
