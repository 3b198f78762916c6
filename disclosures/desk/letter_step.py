"""The decision, its documents and its letter as one form. Only a button saves; the preview is of unsaved rows."""

from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass
from functools import cached_property

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import QueryDict
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone

from common import municipality
from disclosures.cases.related_rows import UNSAVED
from disclosures.decisions import cautions as decision_cautions
from disclosures.decisions.services.documents import edit_documents, preview_documents
from disclosures.decisions.services.drafts import compose_decision, draft_decision
from disclosures.desk import senders
from disclosures.desk.forms import ROW_PREFIXES, DecisionForm, FoundForm, NumberForm, RowsForm, plain_name
from disclosures.desk.services import finish_letter
from disclosures.letters import cautions, reasons, services
from disclosures.letters.gaps import BLANK
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services.decisions import compose_notice, draft_notice
from disclosures.letters.services.drafts import apply_edits, preview_letter
from disclosures.letters.views import gaps_to_mend
from disclosures.models import DisclosureRequest, Letter
from disclosures.requesters.services.people import note_visit, person_of
from dispatches.models import Mode, approval_mode
from dispatches.register import with_same_number
from dispatches.services.rows import of_draft
from dispatches.steps import SUBMIT
from history.conflicts import Difference, tell
from history.errors import DomainError, StaleEdit, StalePage
from organization.http import SignedInRequest
from web import page_versions, typed_texts
from web.inline_steps import InlineResult
from web.refusals import refusals_in
from web.routes import Route

KIND = "kind"  # in the desk's query: the decision with which the form opens, whichever step is next
_WEAK_REASON = "理由の記載に注意点があります。通知書の欄の注意を確認し、このままでよいときは、もう一度押してください。"


@dataclass
class LetterStep:
    """For a `stored` draft or a new letter `about` a decision; with `decides`, for the decision's draft too."""

    request: SignedInRequest
    case: DisclosureRequest
    posts_to: str
    stored: Letter | None = None
    about: str = ""
    decides: bool = False

    def __post_init__(self) -> None:
        self.today, self.sent, self.actor = timezone.localdate(), self.request.POST, self.request.user
        self.route = Route.of(reverse("decide_request", args=[self.case.pk])) if self.decides else None
        self.paper = self.why = ""
        self.ours = municipality.current()  # as stored: a saving that is refused leaves what was typed in its place
        self.sender_fields = {} if self.stored else senders.fields_for(self.actor)
        self.opened = self._form(None, {"kind": kind} if (kind := self.request.GET.get(KIND)) else None)
        self.form = self._form(self.sent or {one.name: one.value() for one in self.opened})
        self.found = FoundForm(self.sent, case=self.case) if self.decides else None
        # Another user has saved the letter since this page was opened.
        self.is_overtaken = self.sent.get("lock", self.lock) != self.lock

    @property
    def lock(self) -> str:
        """Of the stored letter."""
        return str(self.stored.lock) if self.stored else ""

    @cached_property
    def mode(self) -> Mode:
        """How the municipality approves."""
        return approval_mode()

    def respond(self) -> InlineResult:
        """The form with its preview, unless a button was pressed and all could be saved."""
        is_final, stale, refusal = bool(self.sent) and "preview" not in self.sent, None, None
        try:
            page_versions.check(self.request, [self.case], self.route)
            if self.is_overtaken:
                raise StalePage(refusal=str(StaleEdit(self.stored)))
            if is_final and self._is_valid() and self._save():
                messages.success(self.request, "決裁を依頼しました。" if SUBMIT in self.sent else "保存しました。")
                return InlineResult(status=303, next_url=self.case.get_absolute_url())
        except StalePage as changed:
            stale = changed
        except (DomainError, ValidationError) as refused:
            refusal = refused
        context = self._preview(refusal)
        if not is_final:  # what is not typed yet is no error
            self.why = "".join(str(words) for form in self._forms() for one in form.errors.values() for words in one)
            self.form = self._form(None, {one.name: one.data for one in self.form})
        context |= {
            "form": self.form, "found": self.found, "letter": self.stored, "lock": self.lock, "inline": self.posts_to,
            "route": self.route, "stale_page": stale, "differences": list(self._differences()) if stale else [],
            "special_notes": decision_cautions.notes_on(self.case) if self.decides else [],
            "asks_approval": self.mode == Mode.IN_APPLICATION,
            "dispatch": self.stored and of_draft(LETTERS, self.stored),
            "carried": [(name, text) for name, text in self.sent.items() if name.startswith(ROW_PREFIXES)],
        }  # fmt: skip
        html = render_to_string("disclosures/desk/letter_step.html", context, self.request)
        return InlineResult(html, 409 if stale else 422 if is_final else 200)

    def _form(self, data: object, initial: dict[str, object] | None = None) -> NumberForm:
        initial = {"number": self.stored.number if self.stored else "", **(initial or {})}
        form: NumberForm
        if self.decides:
            form = DecisionForm(data, initial=initial, case=self.case, on=self.today, asks_day=self.mode == Mode.NONE)
        else:
            form = NumberForm(data, initial=initial)
        form.fields |= self.sender_fields
        return form

    def _forms(self) -> list[NumberForm | FoundForm]:
        return [self.form, self.found] if self.found and self.found.is_bound else [self.form]

    def _is_valid(self) -> bool:
        return all([form.is_valid() for form in self._forms()])  # noqa: C419  each shows its errors

    def _rows(self, letter: Letter, sent: QueryDict) -> RowsForm:
        return RowsForm(sent, letter, stored=self.stored, is_overtaken=self.is_overtaken)

    def _save(self) -> bool:
        """All or nothing. The errors of the letter's fields are left to the preview, which finds the same."""
        with page_versions.guard(self.request, lambda: [self.case], self.route), transaction.atomic():
            if self.sender_fields:
                senders.remember_sender(self.form.cleaned_data, actor=self.actor)
            rows = self._rows(letter := self._saved_letter(), self.sent)
            if not rows.is_valid():
                transaction.set_rollback(True)
                return False
            # A preview that arrives just before the click is not read, so only a whole page counts as seen.
            if (doubts := self._doubts(letter)) and self.sent.get("doubts_seen", doubts) != doubts:
                raise ValidationError(_WEAK_REASON)
            edits, blanks = rows.arguments(), rows.filled_blanks
            finish_letter(letter, edits, blanks, submits=SUBMIT in self.sent, on=self.today, actor=self.actor)
        return True

    def _doubts(self, letter: Letter) -> str:
        """A digest of the warnings about the decision's reasons; empty where there are none."""
        said = "".join(reasons.doubts(letter, services.words_of(letter))) if self.decides else ""
        return said and self.case.key.digest(said.encode())

    def _saved_letter(self) -> Letter:
        if not self.found:
            return self.stored or services.draft_letter(
                self.case, about=self.about, paper_day=self.today, actor=self.actor
            )
        if self.found.is_bound:
            edit_documents(self.case, found=self.found.cleaned_data["found"], lock=self.case.lock, actor=self.actor)
        draft = draft_decision(self.case, on=self.today, actor=self.actor, **self.form.arguments())
        return draft_notice(draft, lock=self.stored.lock if self.stored else None, on=self.today, actor=self.actor)

    def _unsaved_letter(self) -> Letter:
        """What `_saved_letter` would give."""
        if not self.found:
            return copy(self.stored) or preview_letter(self.case, self.about, person_of(self.case), self.today)
        case = preview_documents(self.case, self.found.cleaned_data["found"]) if self.found.is_bound else self.case
        draft = compose_decision(case, on=self.today, **self.form.arguments())
        draft.pk = draft.pk or UNSAVED
        return compose_notice(draft, person_of(self.case), self.today)

    def _preview(self, refusal: DomainError | ValidationError | None) -> dict[str, object]:
        """The letter's part of the template's context. `refusal`: why it was not saved."""
        letter = None
        if self._is_valid():
            with refusals_in(self.form), senders.previewed(self.form.cleaned_data, self.ours):
                letter = self._unsaved_letter()
        if letter is None:
            return {}
        note_visit(self.case, purpose=f"{letter.get_kind_display()}の作成", actor=self.actor)
        senders.preview_signer(letter, self.form.cleaned_data)
        rows, gaps = self._rows(letter, self.sent), gaps_to_mend(letter, services.words_of(letter))
        if rows.is_valid():
            with refusals_in(rows):
                apply_edits(letter, **{name: one for name, one in rows.arguments().items() if name != "lock"})
        if refusal and not rows.errors:
            tell(self.form, refusal)
        words = services.words_of(letter)
        left, self.paper = gaps_to_mend(letter, words), LETTERS.page(letter, {})
        warnings = list(cautions.warnings_of(letter, words))
        if self.decides:
            day = self.form.cleaned_data.get("decided_on", self.today)
            warnings += decision_cautions.warnings_of(letter.case, self.form.cleaned_data["kind"], day)
        return {
            "rows_form": rows,
            "twin": with_same_number(LETTERS, letter, {}),
            "rows": rows.rows([*gaps, *left]),
            "gaps": [one for one in left if one.code != BLANK],
            "warnings": warnings,
            "doubts_seen": self._doubts(letter),
        }

    def _differences(self) -> Iterator[Difference]:
        """What was typed beside what another user has saved meanwhile."""
        saved = {one.html_name: str(one.value() or "") for one in self.opened} if self.is_overtaken else {}
        if self.is_overtaken and self.stored:
            saved |= {plain_name(one.html_name): one.value() for one in self._rows(self.stored, QueryDict())}
        if self.found and self.found.is_replaced:
            saved |= self.found.saved_texts()
        for name, label, text in typed_texts.typed_in(self.sent):
            # A blank has no field once somebody has filled it.
            before = saved.get(plain_name(name), "（印刷プレビューのとおり）" if self.is_overtaken else text)
            is_of_table = self.found and name.startswith(f"{self.found.prefix}-")
            if before.split() != text.split() and (not is_of_table or name in saved):
                yield Difference(label, before, text)
