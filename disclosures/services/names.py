"""氏名のない記録: what stands in clear beside a request must not name anybody, for it outlasts the request's key.

`guard` is asked before every row of a request is saved, about each of its texts that is not encrypted and about the
reason that goes into the trail. A new column or step is covered without a line here.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import permutations
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models.signals import pre_save

from disclosures.letters.naming import house_of, key_of
from disclosures.models import AppealParty, DisclosureRequest, Look, RequesterIdentity, ThirdParty
from disclosures.models.requests import DISPOSAL_KIND, AboutRequest
from disposal.models import DisposalItem
from history import actions
from history.casekeys import CaseKeyErased
from history.errors import DomainError
from history.sealed import SealedField
from history.writing import current_write

REASON = "reason"
# Texts that nobody types. A digest may well spell a name: Abe.
GENERATED = frozenset(
    {
        "Erasure.digest", "Erasure.items", "Erasure.remains", "Execution.copy_digest", "Letter.layout_code",
        "DisposalItem.kind", "DisposalItem.number", "DisposalItem.title", "DisposalItem.remains",
    }
)  # fmt: skip
_SHORTEST_NAME, _SHORTEST_ADDRESS = 2, 6  # characters; fewer stand in too many other words
_MOST_PARTS = 3  # of a name that is looked for in every order
_TITLES = (
    f"(?:{'|'.join(map(key_of, ('さん', 'さま', '殿', '君', 'くん', 'ちゃん', '宛', 'あて')))}|様(?![式々])|氏(?!名))"
)
# What is entered where a name is not known, and what the refusal asks to write instead.
_NO_NAMES = frozenset({"請求者", "本人", "代理人", "第三者", "参加人", "同上", "不明", "匿名"})
_NAMES, _ADDRESSES = ("name", "kana", "principal_name"), ("address", "principal_address", "phone")
_NAMED = (
    "「{label}」に、請求者や第三者の氏名、住所、電話番号は入力しないでください。"
    "この欄の内容は、暗号化されずに保存されます。「請求者」「第三者」などと言い換えてください。"
)


class TextAfterErasure(DomainError):
    """Without the key no name is known, so no text can be checked."""

    def __init__(self, label: str) -> None:
        super().__init__(f"この請求の内容は消去済みで、氏名の有無を確認できないため、「{label}」は保存できません。")


def tables() -> list[Any]:
    """The tables with rows of a request."""
    return [model for model in apps.get_models() if issubclass(model, DisclosureRequest | AboutRequest | DisposalItem)]


@cache
def clear_columns(model: Any) -> dict[str, str]:
    """The labels, by name, of the columns in which a typed text stands in clear."""
    return {
        field.name: str(field.verbose_name)
        for field in model._meta.concrete_fields
        if isinstance(field, models.CharField | models.TextField)
        and not (isinstance(field, SealedField) or field.choices or f"{model.__name__}.{field.name}" in GENERATED)
    }


def register_guard() -> None:
    """Called once, while the application starts."""
    for model in tables():
        pre_save.connect(guard, sender=model)


def guard(sender: Any, instance: Any, **kwargs: Any) -> None:
    """Raise ValidationError, at its field, for each new text of the row that names somebody.

    A text that stands there already is in the trail, and hinders no later step: `left_in_clear` tells of it.
    After the erasure a person's new text raises TextAfterErasure, and a look CaseKeyErased.
    """
    write = current_write()
    texts = {name: text for name in clear_columns(sender) if (text := getattr(instance, name).strip())}
    reason = write.reason if write and write.reason != actions.label(write.action) else ""
    if write is None or not (texts or reason) or (case := _case_of(instance)) is None:
        return
    is_erased = case.key.erased_at is not None
    if is_erased and write.actor.pk is None:
        return
    pattern = re.compile("") if is_erased else pattern_of(case)
    named = {name: text for name, text in texts.items() if names_somebody(pattern, text) and text != reason}
    if named and (stored := sender.objects.filter(pk=instance.pk).values(*named).first()):
        named = {name: text for name, text in named.items() if text != stored[name].strip()}
    labels = {name: clear_columns(sender)[name] for name in named}
    if reason and names_somebody(pattern, reason):
        labels[REASON] = "理由"
    if labels and is_erased:
        raise CaseKeyErased if sender is Look else TextAfterErasure("」「".join(labels.values()))
    _refuse(labels)


def refuse_names(case: DisclosureRequest, **texts: str) -> None:
    """Raise ValidationError, at its field, for each text that names somebody; for what `guard` cannot see."""
    if (told := {name: text for name, text in texts.items() if text.strip()}) and case.key.erased_at is None:
        pattern, labels = pattern_of(case), clear_columns(DisclosureRequest)
        found = [name for name, text in told.items() if names_somebody(pattern, text)]
        _refuse({name: labels.get(name, "この欄") for name in found})


def left_in_clear(case: DisclosureRequest, pattern: re.Pattern[str] | None) -> list[str]:
    """The columns whose trail names somebody of the request: typed before the name was known, or before the guard."""
    found = []
    for model in tables():
        labels = clear_columns(model) | {"history_change_reason": "操作の理由"}
        for row in model.history.filter(**_rows_of(model, case)).order_by().values(*labels, "action_label").distinct():
            typed = {name: row[name] for name in labels if row[name] and row[name] != row["action_label"]}
            found += [labels[name] for name, text in typed.items() if names_somebody(pattern, text)]
    return sorted(set(found))


def names_somebody(pattern: re.Pattern[str] | None, text: str) -> bool:
    """Whatever its width, its kana, the forms of its kanji, and what stands between its letters."""
    return pattern is not None and pattern.search(key_of(text)) is not None


def pattern_of(case: DisclosureRequest) -> re.Pattern[str] | None:
    """What names the requester, the person represented, a third party or a participant, now or before a correction.

    None without any, and once the request is erased. One statement.
    """
    try:
        people = [{name: case.key.decrypt(token) for name, token in row.items() if token} for row in _people(case)]
    except CaseKeyErased:
        return None
    words = {word for person in people for word in _words(person)}
    return re.compile("|".join(sorted(words))) if words else None


def _people(case: DisclosureRequest) -> Iterator[dict[str, str]]:
    columns = (*_NAMES, *_ADDRESSES)
    first, *others = (
        model.history.filter(case=case.pk)
        .order_by()
        .values_list(*(name if hasattr(model, name) else models.Value("", models.TextField()) for name in columns))
        for model in (RequesterIdentity, ThirdParty, AppealParty)
    )
    return (dict(zip(columns, row, strict=True)) for row in first.union(*others))


def _words(person: Mapping[str, str]) -> Iterator[str]:
    """Keys hold letters and figures alone, and need no escaping.

    A part of a name counts only before a title (「見本さん」): 「中野」 alone may be a place.
    """
    for name in (person.get(column, "") for column in _NAMES):
        whole, parts = key_of(name), [key for part in re.split(r"[\s・･,，、]", name) if (key := key_of(part))]
        if len(whole) < _SHORTEST_NAME or whole in _NO_NAMES:
            continue
        yield from map("".join, permutations(parts)) if len(parts) <= _MOST_PARTS else [whole]
        if len(parts) == 1:  # where the family name ends is not known
            parts = [part for at in range(1, len(whole)) for part in (whole[:at], whole[at:]) if len(part) > 1]
        yield from (part + _TITLES for part in parts)
    for address in (person.get(column, "") for column in _ADDRESSES):
        if len(whole := key_of(address)) >= _SHORTEST_ADDRESS:
            yield whole
            yield from filter(None, [house_of(address)])


def _case_of(row: Any) -> DisclosureRequest | None:
    """None for a request that has no person yet, and for the line of another kind of document."""
    if isinstance(row, DisposalItem):
        cases = DisclosureRequest.objects.select_related("key")
        return cases.filter(pk=row.document).first() if row.kind == DISPOSAL_KIND else None
    case: DisclosureRequest = row if isinstance(row, DisclosureRequest) else row.case
    return case if case.pk else None


def _rows_of(model: Any, case: DisclosureRequest) -> dict[str, Any]:
    if model is DisposalItem:
        return {"kind": DISPOSAL_KIND, "document": case.pk}
    return {"id" if model is DisclosureRequest else "case": case.pk}


def _refuse(labels: Mapping[str, str]) -> None:
    if labels:
        raise ValidationError({name: _NAMED.format(label=label) for name, label in labels.items()})
