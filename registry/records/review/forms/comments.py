"""コメントの入力らん: a tick beside each comment for the department."""

from collections.abc import Iterable

from django import forms
from django.forms.boundfield import BoundField

from registry.activities.cells.states import CommentState
from registry.records.models import ReviewComment

ANSWER = "answer_"  # begins the name of a tick box; the number of its comment follows


class AnswerField(forms.BooleanField):
    """対応済: a comment, with the tick that says that the department has seen to it."""

    def __init__(self, comment: ReviewComment) -> None:
        self.comment = comment
        super().__init__(
            label="対応済",
            required=False,
            initial=comment.state == CommentState.DONE,
            template_name="records/_field_answer.html",
        )


def offer_answers(form: forms.BaseForm, comments: Iterable[ReviewComment]) -> None:
    """Put each comment behind the field of the editor's `form` that it is about; at the end when there is none."""
    order = list(form.fields)
    for comment in comments:
        name = f"{ANSWER}{comment.pk}"
        form.fields[name] = AnswerField(comment)
        order.insert(order.index(comment.field) + 1 if comment.field in order else len(order), name)
    form.order_fields(order)


def answers_to(form: forms.BaseForm, name: str) -> list[BoundField]:
    """The comments on the field `name`, for an editor that places its fields itself."""
    return [
        form[key]
        for key, field in form.fields.items()
        if isinstance(field, AnswerField) and field.comment.field == name
    ]


def take_answers(form: forms.BaseForm) -> dict[int, bool]:
    """What was ticked and what was not, by the comments' pk, out of what the editor's own service is given."""
    boxes = {name: field.comment.pk for name, field in form.fields.items() if isinstance(field, AnswerField)}
    return {pk: form.cleaned_data.pop(name) for name, pk in boxes.items()}
