"""回答の確認: every answer of a sheet, printed or not, beside last time's."""

from dataclasses import dataclass
from typing import cast

from records.interview.script import pages_of
from records.interview.steps import applies, page_url
from records.models import RecordVersion
from records.proposals.progress import editor_url
from records.review.comparing import compared, text_of
from records.review.services.completeness import missing_fields
from records.sheets.data_categories import FIELDS as CATEGORIES
from records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS, UNCONFIRMED, items_of, unprinted
from records.sheets.forms.by_kind import FORMS
from records.sheets.kinds import kind_of
from records.sheets.kinds.base import is_empty

# The names printed beside these links say the same.
_LINKS = ("activity", "providing_activity", "providing_department")


@dataclass(frozen=True)
class Answer:
    """`text` is empty while it is unanswered; `before` is None unless last time's differs."""

    label: str
    text: str
    before: str | None
    url: str
    is_printed: bool = False
    doubt: str = ""  # a word among the sheet's items that speaks against it

    @property
    def is_open(self) -> bool:
        return self.text == UNCONFIRMED or not (self.text or self.before)


class Answers(list[Answer]):
    @property
    def unconfirmed(self) -> list[str]:
        """Their labels. Most stand below the window, and no check warns of them."""
        return [one.label for one in self if one.text == UNCONFIRMED]


def answers_of(record: RecordVersion, *, may_edit: bool) -> Answers:
    """The fields in the order of the sheet, then the choices. No query."""
    if record.is_end:
        return Answers()
    replaced = cast(RecordVersion | None, record.replaces)
    urls, choices = dict[str, str](), []
    for page in pages_of(record):
        url = f"{page_url(record, page)}?checking=1"
        for question in (one for one in page.questions if applies(one, record)):
            urls |= dict.fromkeys([*question.names(record), question.target(record)], url)
            answer = question.answer(record)
            # A sheet that was written in the editor says these things in its own words.
            if question.choices and (answer or may_edit or record.answers):
                earlier = question.answer(replaced) if replaced else []
                before = "、".join(earlier) if earlier and answer and earlier != answer else None
                choices.append(Answer(question.label, "、".join(answer), before, url))
    kind, changed = kind_of(record), compared(record)
    boxes = FORMS[kind.code].boxes | dict.fromkeys(unprinted(record), "")
    always = {*changed, *missing_fields(record), *CATEGORIES, "volume"}
    denied = {} if record.has_number_data else {"number_data": NUMBER_WORDS}
    denied |= {} if record.sensitive_data == "yes" else {"sensitive_data": SENSITIVE_WORDS}
    fields = [
        Answer(
            kind.label_of(name),
            text_of(record, name) or (UNCONFIRMED if name in CATEGORIES else ""),
            text_of(replaced, name) if replaced and name in changed else None,
            urls.get(name) or f"{editor_url(record)}?field={name}#id_{name}",
            is_printed=bool(boxes.get(name, name)),
            doubt=hit[0] if name in denied and (hit := denied[name].search(items_of(record))) else "",
        )
        for name in kind.editable
        if name not in _LINKS and (name in always or not is_empty(getattr(record, name)))
    ]
    return Answers(sorted([*fields, *choices], key=lambda one: not one.is_printed))
