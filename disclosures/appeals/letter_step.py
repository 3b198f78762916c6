"""The case page step for an appeal's letter.

Where letters share one approval (決裁), each form leads to the next, and the last one requests the approval.
"""

from typing import Any

from django.db import transaction
from django.forms import BaseForm

from disclosures.appeals import approval_bundles
from disclosures.appeals.services.redecisions import implied_decision
from disclosures.case_page.letter_step import LetterStep
from disclosures.letters.services import drafts, encrypted_texts, issuance
from disclosures.letters.services.bundled_drafts import draft_companions
from disclosures.letters.validation import why_barred, why_outdated
from disclosures.models import Letter, LetterKind, OutcomeKind
from disclosures.redaction.leak_check import has_originals
from nerima_core.dispatches.case_page import CHANGE
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.steps import SUBMIT

_NEXT = "next_paper"  # the name of the "next letter" submit button


class AppealLetterStep(LetterStep):
    template_name = "disclosures/desk/appeal_letter_step.html"

    @transaction.atomic
    def perform(self, form: BaseForm) -> None:
        super().perform(form)
        if _NEXT in self.sent:
            self.desk_url = self._draft_next()
        elif (
            self.stored
            and approval_bundles.why_early(self.stored)
            and (SUBMIT in self.sent or self.mode == Mode.RECORDED)
        ):
            self.desk_url = self.case.get_absolute_url()

    def _draft_next(self) -> str:
        """Draft an appeal's letters that are approved together with this one; return the next one's URL, or "" if none.

        This letter must be complete, because the next form submits both.
        """
        letter = self.stored or drafts.draft_letter(
            self.case, about=self.about, paper_day=self.paper_day, actor=self.user
        )
        issuance.require_ready(letter, self.today, self.user)
        bundle = draft_companions(letter, actor=self.user)
        if letter == bundle[-1]:
            return ""
        following = bundle[bundle.index(letter) + 1]
        url = f"{self.case.get_absolute_url()}?letter={following.pk}"
        return url if why_outdated(following, encrypted_texts.decrypt_letter(following)) else f"{url}&{CHANGE}=1"

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        context = super().page_context(form)
        letter = self.stored or self.letter
        if letter is None or self.mode == Mode.NONE or not approval_bundles.is_drafted_ahead(letter):
            return context
        bundle = approval_bundles.bundle_of(letter)
        next_kind = bundle[-1].kind if letter != bundle[-1] else _missing_companion(letter)
        return context | {
            "bundle_size": len(bundle),
            "next_kind": next_kind and LetterKind(next_kind).label,
            "omits_pages": next_kind == LetterKind.DECISION and _would_cite_pages(letter),
        }


def _would_cite_pages(ruling: Letter) -> bool:
    """Return whether the new decision's notice would cite pages if it were drafted after the ruling and the new copy.

    The first copy's pages cannot be cited instead: a part that the ruling discloses may have covered another one.
    """
    if ruling.appeal is None or not has_originals(ruling.case):
        return False
    implied = implied_decision(ruling.appeal)
    return (ruling.appeal.new_kind or (implied and implied[0])) == OutcomeKind.PARTIAL


def _missing_companion(lead: Letter) -> str:
    kind = approval_bundles.COMPANIONS.get(lead.kind)
    if lead.appeal is None or kind is None or why_barred(lead.case, kind):
        return ""
    if kind == LetterKind.DECISION:
        return kind if lead.appeal.new_kind or implied_decision(lead.appeal) else ""
    return kind if approval_bundles.parties_to_notify(lead.appeal) else ""
