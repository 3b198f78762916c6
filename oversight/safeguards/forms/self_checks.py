"""Forms for answering a self-check and for reporting a remedy."""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.db.models import Model
from django.utils import timezone

from nerima_core.common.values.dates import DateDirection
from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import OptimisticLockForm, date_field, textarea_field
from oversight.audits.models import FindingStatus
from oversight.safeguards.models import CheckReply, SelfCheckAnswer
from oversight.safeguards.services.self_checks import PROOF, ItemAnswer


class AnswerForm(OptimisticLockForm):
    """The form for answering a self-check, with a reply, a remedial measure and a due date for each item.

    Until the first save, replies and measures are prefilled from `earlier`: last year's answers by item id. An answer
    that has been remedied since is not copied.
    """

    def __init__(
        self, *args: Any, answers: Sequence[SelfCheckAnswer], earlier: Mapping[int, SelfCheckAnswer], **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.keys, self.optional_notes = [row.item_id for row in answers], {}
        for place, row in enumerate(answers, start=1):
            key, first = row.item_id, row if row.pk else earlier.get(row.item_id, row)
            self.fields[f"reply_{key}"] = forms.ChoiceField(
                label=f"{place}. {row.text}", choices=CheckReply, required=False, widget=forms.RadioSelect
            )
            self.fields[f"measure_{key}"] = textarea_field(f"項目{place}の改善策", 2, required=False)
            self.fields[f"due_{key}"] = date_field(
                f"項目{place}の改善の期限", required=False, side=DateDirection.FUTURE
            )
            # Do not prefill last year's unmet (否) answer if it has been remedied since.
            if row.pk or first.status != FindingStatus.DONE:
                self.initial = dict(self.initial) | {
                    f"reply_{key}": first.reply,
                    f"measure_{key}": first.measure,
                    f"due_{key}": row.due_on,
                }
            self.optional_notes |= dict.fromkeys((f"measure_{key}", f"due_{key}"), "「否」の場合は必須")
        self.needed = frozenset(f"reply_{key}" for key in self.keys)

    def fields_of(self, key: int) -> list[forms.BoundField]:
        """Return the bound reply, measure and due date fields of the item with the id `key`."""
        return [self[f"{name}_{key}"] for name in ("reply", "measure", "due")]

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `answer_self_check`.

        Only an unmet (否) answer keeps its measure and due date.
        """
        said = {key: ItemAnswer(*(self.cleaned_data[field.name] for field in self.fields_of(key))) for key in self.keys}
        answers = {key: one if one.reply == CheckReply.UNMET else ItemAnswer(one.reply) for key, one in said.items()}
        return {"answers": answers, "lock": self.cleaned_data["lock"]}


class RemedyForm(OptimisticLockForm):
    """The form for reporting the remedy of an unmet self-check item (改善の報告)."""

    improvement = textarea_field("改善の内容")
    improved_on = date_field("改善した日", initial=timezone.localdate, side=DateDirection.PAST)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["proof"] = CheckedFileField(label="改善を示す資料", purpose=PROOF, required=False)

    @classmethod
    def of(cls, row: Model) -> dict[str, Any]:
        """Return the initial values: the previously reported remedy and the lock counter."""
        return {name: getattr(row, name) for name in ("improvement", "lock")}
