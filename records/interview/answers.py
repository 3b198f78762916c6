"""回答の確認: every answer of a sheet, printed or not, beside last time's."""

from collections.abc import Sequence
from typing import cast

from records.interview.script import page_url, pages_of
from records.interview.steps import applies, follows
from records.models import RecordVersion
from records.proposals.progress import editor_url
from records.review.comparing import compared, text_of
from records.review.services.completeness import missing_fields
from records.sheets.data_categories import FIELDS as CATEGORIES
from records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS, UNCONFIRMED, items_of, unprinted
from records.sheets.kinds import kind_of
from records.sheets.kinds.base import is_empty
from web.interview import Answer

# The names printed beside these links say the same.
_LINKS = ("activity", "providing_activity", "providing_department")


def answers_of(record: RecordVersion, records: Sequence[RecordVersion], *, may_edit: bool) -> list[Answer]:
    """The fields in the order of the sheet, then the choices; not what it shares with an earlier one of `records`.

    Only a change of the company needs queries.
    """
    if record.is_end:
        return []
    replaced = cast(RecordVersion | None, record.replaces)
    boxes = {field.name: field.cell for field in kind_of(record).fields} | dict.fromkeys([*unprinted(record), ""], "")
    earlier = [] if replaced else records[: records.index(record)]
    urls, choices, shared = dict[str, str](), [], {*_LINKS}
    for page in pages_of(record):
        url = f"{page_url(record, page)}?checking=1"
        for question in (one for one in page.questions if applies(one, record, records)):
            target = question.target(record)
            urls |= dict.fromkeys([*question.names(record), target], url)
            if any(follows(record, one, question) for one in earlier):
                shared.update(question.names(record))
            # A sheet that was written in the editor says these things in its own words.
            elif question.choices and ((text := question.words(record)) or may_edit or record.answers):
                last = question.words(replaced) if replaced else ""
                before = last if last and text and last != text else None
                writes = bool(boxes.get(target, target) and question.sentences(question.answer(record)))
                choices.append(Answer(question.label, text, before, url, is_printed=bool(question.cell) or writes))
    kind, changed = kind_of(record), compared(record)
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
        if name not in shared and (name in always or not is_empty(getattr(record, name)))
    ]
    filled = {one.label for one in fields if one.text}
    choices = [one for one in choices if one.text or one.label not in filled]
    return sorted([*fields, *choices], key=lambda one: not one.is_printed)
