"""The case page step that edits a letter, with its decision and documents, as one form.

Only a submit button saves. The preview is built from unsaved rows.
"""

from collections.abc import Iterator
from copy import copy
from datetime import date
from functools import cached_property
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.forms import BaseForm
from django.http import QueryDict

from disclosures.case_page import sender_settings
from disclosures.case_page.forms import ROW_PREFIXES, DecisionForm, FoundDocumentsForm, NumberForm, RowsForm, plain_name
from disclosures.case_page.services import finish_letter
from disclosures.cases.prefetches import UNSAVED
from disclosures.decisions import decision_warnings as decision_cautions
from disclosures.decisions.outcomes import SHOWING
from disclosures.decisions.services.documents import edit_documents, preview_documents
from disclosures.decisions.services.drafts import compose_decision, draft_decision
from disclosures.letters import letter_warnings, refusal_reasons
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services import drafts, encrypted_texts
from disclosures.letters.services.decisions import compose_notice, draft_notice
from disclosures.letters.services.drafts import apply_edits, preview_letter
from disclosures.letters.validation import BLANK
from disclosures.letters.views import gaps_to_mend
from disclosures.models import Appeal, DisclosureRequest, Letter, LetterKind
from disclosures.requesters.services.people import note_visit, person_of
from nerima_core.common import submitted_input
from nerima_core.common.explicit_answers import served_values
from nerima_core.dispatches import layout_omissions
from nerima_core.dispatches.models import Dispatch, Mode, approval_mode
from nerima_core.dispatches.numbers import show_last_number
from nerima_core.dispatches.register import with_same_number
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.dispatches.steps import SUBMIT
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit, StalePage
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.service_views import FormStep

KIND = "kind"  # query parameter: open the decision form with this result
_WEAK_REASON = "理由の記載に注意点があります。通知書の欄の注意を確認し、このままでよいときは、もう一度押してください。"


class LetterStep(FormStep):
    """A form on a disclosure request's page that edits the `stored` draft letter, or a new one about `about`.

    With `decides` it also edits the request's draft decision.
    """

    template_name = "disclosures/desk/letter_step.html"
    case: DisclosureRequest
    stored: Letter | None
    about: str
    paper_day: date
    decides: bool

    def prepare(self) -> None:
        self.case, self.sent, self.mode = self.object, self.request.POST, approval_mode()
        self.sender_fields = {} if self.stored else sender_settings.fields_for(self.user)
        self.opened = self._form(None, {"kind": kind} if (kind := self.request.GET.get(KIND)) else None)
        self.form = self._form(self.sent or served_values(self.opened))
        self.found = FoundDocumentsForm(self.sent, case=self.case) if self.decides else None
        self.lock = str(self.stored.lock) if self.stored else ""
        # Another user has saved the letter since this page was opened.
        self.is_overtaken = bool(self.sent) and self.sent.get("lock", "") != self.lock
        super().prepare()
        if self.is_overtaken:
            raise StalePage(refusal=str(StaleEdit(self.stored)))

    def get_form(self, form_class: object = None) -> NumberForm:
        return self.form

    renewed_form = get_form

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[Difference]:
        raise conflict

    def _form(self, data: object, initial: dict[str, object] | None = None) -> NumberForm:
        initial = {"number": self.stored.number if self.stored else "", **(initial or {})}
        form: NumberForm
        if self.decides:
            form = DecisionForm(data, initial=initial, case=self.case, on=self.today, asks_day=self.mode == Mode.NONE)
        else:
            form = NumberForm(data, initial=initial)
        form.fields |= self.sender_fields
        return form

    @cached_property
    def previewed(self) -> NumberForm:
        """The form from which the letter's preview is built.

        Until the user chooses the decision's result, this may be a copy that assumes the full or partial disclosure
        implied by the request's documents and withheld parts. That copy is never saved.
        """
        form = self.form
        if not isinstance(form, DecisionForm) or form["kind"].data or form.suggested_kind not in SHOWING:
            return form
        return self._form(served_values(form) | {"kind": form.suggested_kind})

    def _forms(self) -> list[NumberForm | FoundDocumentsForm]:
        return [self.previewed, self.found] if self.found and self.found.is_bound else [self.previewed]

    def _rows(self, letter: Letter, sent: QueryDict) -> RowsForm:
        is_replacement = bool(self.stored_dispatch and self.stored_dispatch.replaces_id)
        return RowsForm(sent, letter, stored=self.stored, is_overtaken=self.is_overtaken, is_replacement=is_replacement)

    @cached_property
    def stored_dispatch(self) -> Dispatch | None:
        return dispatch_for_draft(LETTERS, self.stored) if self.stored else None

    @cached_property
    def letter(self) -> Letter | None:
        """The letter as this step would save it, without the user's edits to the letter's own fields. It is not saved.

        None if the request's decision, or another form of the step, is incomplete or invalid.
        """
        if all([form.is_valid() for form in self._forms()]):  # noqa: C419  each shows its errors
            with errors_to_form(self.previewed), sender_settings.previewed(self.previewed.cleaned_data):
                letter = self._unsaved_letter()
                sender_settings.preview_signer(letter, self.previewed.cleaned_data)
                return letter
        return None

    def validate(self, form: BaseForm) -> bool:
        is_complete = self.letter is not None and self._rows(self.letter, self.sent).is_valid()
        return form.is_valid() and is_complete

    @transaction.atomic
    def perform(self, form: BaseForm) -> None:
        # The user cannot have read a preview that arrived just before the click, so warnings count as seen only after a
        # full page load.
        if self.letter and (doubts := self._doubts(self.letter)) and self.sent.get("doubts_seen") != doubts:
            raise ValidationError(_WEAK_REASON)
        if self.sender_fields:
            sender_settings.remember_sender(form.cleaned_data, actor=self.user)
        rows = self._rows(letter := self._saved_letter(), self.sent)
        if not rows.is_valid():  # the letter has changed since it was validated
            raise StalePage
        edits, blanks = rows.arguments(), rows.filled_blanks
        finish_letter(letter, edits, blanks, submits=SUBMIT in self.sent, on=self.today, actor=self.user)

    def finish(self, result: None) -> None:
        messages.success(self.request, "決裁を依頼しました。" if SUBMIT in self.sent else "保存しました。")

    def _doubts(self, letter: Letter) -> str:
        """Return a digest of the warnings about the decision's reasons, or "" if there are none."""
        said = (
            "".join(refusal_reasons.reason_warnings(letter, encrypted_texts.decrypt_letter(letter)))
            if self.decides
            else ""
        )
        return said and self.case.key.digest(said.encode())

    def _saved_letter(self) -> Letter:
        if not self.found:
            return self.stored or drafts.draft_letter(
                self.case, about=self.about, paper_day=self.paper_day, actor=self.user
            )
        if self.found.is_bound:
            edit_documents(self.case, found=self.found.cleaned_data["found"], lock=self.case.lock, actor=self.user)
        draft = draft_decision(self.case, on=self.today, actor=self.user, **self.form.arguments())
        return draft_notice(draft, lock=self.stored.lock if self.stored else None, on=self.today, actor=self.user)

    def _unsaved_letter(self) -> Letter:
        """Build the letter that `_saved_letter` would save, without writing anything."""
        if not self.found:
            return copy(self.stored) or preview_letter(self.case, self.about, person_of(self.case), self.paper_day)
        case = preview_documents(self.case, self.found.cleaned_data["found"]) if self.found.is_bound else self.case
        draft = compose_decision(case, on=self.today, **self.previewed.arguments())
        draft.pk = draft.pk or UNSAVED
        return compose_notice(draft, person_of(self.case), self.today)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        preview = self._preview(self.letter) if self.letter else {}
        if (is_typing := not self.sent or "preview" in self.sent) and not preview:
            preview["why"] = "".join(
                str(words) for one in self._forms() for each in one.errors.values() for words in each
            )
        shown = self._form(None, {field.name: field.data for field in form}) if is_typing else form
        if self.letter:
            show_last_number(shown, "number", LETTERS, self.letter)
        if self.letter and self.letter.outcome and isinstance(shown, DecisionForm):
            preview["titles"] = shown.titles_to_check(self.letter.outcome)
        return preview | {
            "form": shown,
            "found": self.found, "letter": self.stored, "lock": self.lock,
            "differences": list(self._differences()) if self.stale else [],
            "special_notes": decision_cautions.notes_on(self.case) if self.decides else [],
            "asks_approval": self.mode == Mode.IN_APPLICATION,
            "dispatch": self.stored_dispatch,
            "carried": [(name, text) for name, text in self.sent.items() if name.startswith(ROW_PREFIXES)],
        }  # fmt: skip

    def _preview(self, letter: Letter) -> dict[str, object]:
        note_visit(self.case, purpose=f"{letter.get_kind_display()}の作成", actor=self.user)
        rows = self._rows(letter, self.sent)
        gaps = gaps_to_mend(letter, encrypted_texts.decrypt_letter(letter))
        if rows.is_valid():
            with errors_to_form(rows):
                apply_edits(letter, **{name: one for name, one in rows.arguments().items() if name != "lock"})
        words = encrypted_texts.decrypt_letter(letter)
        left = gaps_to_mend(letter, words)
        warnings = list(letter_warnings.warnings_of(letter, words))
        warnings += layout_omissions.omission_warnings(LETTERS, letter, {})
        if self.decides and (draft := letter.outcome):
            warnings += decision_cautions.warnings_of(letter.case, draft.kind, draft.decided_on)
        entries = rows.rows([*gaps, *left], has_all=letter.kind != LetterKind.DECISION)
        return {
            "fragment": LETTERS.page(letter, {}),
            "appeal": letter.appeal and appellants_case(letter.appeal),
            "title": letter.get_kind_display(),
            "rows_form": rows,
            "is_assumed": self.previewed is not self.form,
            "twin": with_same_number(LETTERS, letter, {}),
            "rows": entries,
            # The preview shows a notice's dates, place and costs, so their rows are expanded only if one needs
            # attention.
            "folds_rows": letter.kind == LetterKind.DECISION and not any(row.is_open for row in entries[1:]),
            "gaps": [one for one in left if one.code != BLANK],
            "warnings": warnings,
            "doubts_seen": self._doubts(letter),
        }

    def _differences(self) -> Iterator[Difference]:
        """Yield each difference between the user's input and what another user has saved meanwhile."""
        saved = {one.html_name: str(one.value() or "") for one in self.opened} if self.is_overtaken else {}
        if self.is_overtaken and self.stored:
            saved |= {plain_name(one.html_name): one.value() for one in self._rows(self.stored, QueryDict())}
        if self.found and self.found.is_replaced:
            saved |= self.found.saved_texts()
        for name, label, text in submitted_input.typed_in(self.sent):
            # A blank has no field once someone has filled it in.
            before = saved.get(plain_name(name), "（印刷プレビューのとおり）" if self.is_overtaken else text)
            is_of_table = self.found and name.startswith(f"{self.found.prefix}-")
            if before.split() != text.split() and (not is_of_table or name in saved):
                yield Difference(label, before, text)


def appellants_case(appeal: Appeal) -> list[tuple[str, str]]:
    """Return (label, text) pairs for the appeal's claim, its grounds and the review board's opinion, omitting empty
    ones.
    """
    said = {"審査請求の趣旨": "claim", "審査請求の理由": "grounds", "答申の要旨": "report_summary"}
    return [(label, text) for label, name in said.items() if (text := appeal.opened(name))]
