"""氏名のない記録: what stands in clear beside a request must not name anybody, for it outlasts the request's key.

`guard` is asked before every row of a request is saved, about each of its texts that is not encrypted, and about its
reasons, which are, but which an auditor reads without a logged look. A new column or step needs no line here.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models.signals import pre_save

from disclosures.models import AppealParty, DisclosureRequest, Look, RequesterIdentity, ThirdParty
from disclosures.models.requests import DISPOSAL_KIND, AboutRequest
from disclosures.requesters.services import name_patterns, trail_texts
from disclosures.requesters.services.name_patterns import NameMatchLevel
from nerima_core.history import actions
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.encrypted_texts import is_plaintext, keyed_columns
from nerima_core.history.errors import DomainError
from nerima_core.history.sealed import STAND_IN, SealedField
from nerima_core.history.write_context import current_write
from registry.disposal.models import DisposalItem

REASON = "reason"
# Texts that nobody types. A digest may well spell a name: Abe.
GENERATED = frozenset(
    {
        "Erasure.digest", "Erasure.items", "Erasure.remains", "Execution.copy_digest", "Letter.layout_code",
        "Copy.digest",
        "DisposalItem.kind", "DisposalItem.number", "DisposalItem.title", "DisposalItem.remains",
    }
)  # fmt: skip
_NAMED = (
    "「{label}」に、請求者や第三者の氏名（姓や名だけの場合を含む）、住所、電話番号、生年月日は入力しないでください。"
    "この欄の内容は、履歴に記録され、他の職員にも表示されます。「請求者」「第三者」などと言い換えてください。"
    "姓や名と同じ語を別の意味で使う場合は、「○○区」「○○地域」のように語を続けるか、別の語にしてください。"
)


def tables() -> list[Any]:
    """The tables with rows of a request."""
    return [model for model in apps.get_models() if issubclass(model, DisclosureRequest | AboutRequest | DisposalItem)]


@cache
def clear_columns(model: Any) -> dict[str, str]:
    """The labels, by name, of the columns in which a typed text stands in clear, or did in an earlier release."""
    return {
        field.name: str(field.verbose_name)
        for field in model._meta.concrete_fields
        if isinstance(field, models.CharField | models.TextField)
        and not (isinstance(field, SealedField) or field.choices or f"{model.__name__}.{field.name}" in GENERATED)
    }


def once_clear_columns(model: Any) -> dict[str, str]:
    """Those of `clear_columns` that only earlier releases left in clear."""
    return clear_columns(model) if model is Look else keyed_columns(model)


def register_guard() -> None:
    """Called once, while the application starts."""
    for model in tables():
        pre_save.connect(guard, sender=model)


def guard(sender: Any, instance: Any, **kwargs: Any) -> None:
    """Raise ValidationError, at its field, for each new text of the row that names somebody.

    A text that stands there already is in the trail, and hinders no later step: the certificate tells of it.
    After the erasure a person's new text raises DomainError.
    """
    write = current_write()
    given = {name: sender._meta.get_field(name).value_from_object(instance).strip() for name in clear_columns(sender)}
    texts = {name: text for name, text in given.items() if is_plaintext(text)}
    reason = write.reason if write and write.reason not in (actions.label(write.action), STAND_IN) else ""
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
        # Without the key no name is known, so no text can be checked.
        label = "」「".join(labels.values())
        raise DomainError(f"この請求の内容は消去済みで、氏名の有無を確認できないため、「{label}」は保存できません。")
    _refuse(labels)


def refuse_names(case: DisclosureRequest, **texts: str) -> None:
    """Raise ValidationError, at its field, for each text that names somebody; for what `guard` cannot see."""
    if (told := {name: text for name, text in texts.items() if text.strip()}) and case.key.erased_at is None:
        pattern, labels = pattern_of(case), clear_columns(DisclosureRequest)
        found = [name for name, text in told.items() if names_somebody(pattern, text)]
        _refuse({name: labels.get(name, "この欄") for name in found})


def refuse_in_purpose(case: DisclosureRequest, field: str, purpose: str) -> None:
    """A look's purpose is encrypted, but an auditor reads it without a look of their own. Raises ValidationError.

    A part of a name passes: many purposes are the program's, which nobody can reword.
    """
    if names_somebody(pattern_of(case, NameMatchLevel.TITLED), purpose):
        _refuse({field: "理由" if field == REASON else "目的"})


def clear_texts(case: DisclosureRequest) -> Iterator[tuple[str, str, bool]]:
    """What stands in the request's trail in clear: label, text, and whether it would be encrypted today."""
    for model in tables():
        rows = model.history.filter(**rows_of(model, case)).order_by()
        for row in rows.values(*clear_columns(model), "history_change_reason", "action_label").distinct():
            action, reason = row.pop("action_label"), row.pop("history_change_reason")
            if is_plaintext(reason) and reason != action:
                yield f"{action}の理由", reason, True
            for name, text in row.items():
                if is_plaintext(text):
                    yield clear_columns(model)[name], text, name in once_clear_columns(model)


def left_in_trail(case: DisclosureRequest) -> list[str]:
    """Which of 氏名, 住所 and 電話番号 of the request's people stand whole and in clear anywhere in the trail."""
    texts = trail_texts.keys()
    return sorted({what for person in _people(case) for what, key in name_patterns.whole_keys(person) if key in texts})


def names_somebody(pattern: re.Pattern[str] | None, text: str) -> bool:
    """Whatever its width, its kana, the forms of its kanji, and what stands between its letters."""
    return pattern is not None and pattern.search(name_patterns.searchable(text)) is not None


def pattern_of(case: DisclosureRequest, level: NameMatchLevel = NameMatchLevel.WORDS) -> re.Pattern[str] | None:
    """What names the requester, the person represented, a third party or a participant, now or before a correction.

    None without any, and once the request is erased. One statement.
    """
    try:
        words = {word for person in _people(case) for word in name_patterns.patterns(person, level)}
    except CaseKeyErased:
        return None
    return re.compile("|".join(sorted(words))) if words else None


def _people(case: DisclosureRequest) -> Iterator[dict[str, str]]:
    columns = (*name_patterns.NAMES, *name_patterns.ADDRESSES, "birth_date")
    first, *others = (
        model.history.filter(case=case.pk)
        .order_by()
        .values_list(*(name if hasattr(model, name) else models.Value("", models.TextField()) for name in columns))
        for model in (RequesterIdentity, ThirdParty, AppealParty)
    )
    for row in first.union(*others).order_by():
        yield {name: case.key.decrypt(token) for name, token in zip(columns, row, strict=True) if token}


def _case_of(row: Any) -> DisclosureRequest | None:
    """None for a request that has no person yet, and for the line of another kind of document."""
    if isinstance(row, DisposalItem):
        cases = DisclosureRequest.objects.select_related("key")
        return cases.filter(pk=row.document).first() if row.kind == DISPOSAL_KIND else None
    case: DisclosureRequest = row if isinstance(row, DisclosureRequest) else row.case
    return case if case.pk else None


def rows_of(model: Any, case: DisclosureRequest) -> dict[str, Any]:
    """The filter for the request's rows in one of `tables`, or in its history."""
    if model is DisposalItem:
        return {"kind": DISPOSAL_KIND, "document": case.pk}
    return {"id" if model is DisclosureRequest else "case": case.pk}


def _refuse(labels: Mapping[str, str]) -> None:
    if labels:
        raise ValidationError({name: _NAMED.format(label=label) for name, label in labels.items()})
