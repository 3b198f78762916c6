"""Idempotent form submission (二重送信の防止).

A page that creates a row carries a token, and its service is decorated with `once`. The same token and values again
give the first row back. Other values raise AlreadySent, so that they are neither lost nor taken for the first.
"""

import inspect
import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Set
from contextvars import ContextVar
from dataclasses import fields, is_dataclass
from functools import wraps
from hashlib import sha256
from typing import Any, ParamSpec, TypeVar, cast
from uuid import UUID

from django.db import models, transaction
from django.utils.functional import Promise

from nerima_core.common.contexts import set_to
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError
from nerima_core.history.submissions import Submission

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")

_NOT_TYPED = ("token", "actor", "on")  # `on` is today, and a page may be sent again after midnight
_running: ContextVar[UUID | None] = ContextVar("history_once_token", default=None)


class AlreadySent(DomainError):
    """送信ずみの画面: `row` was made from the same page, of other words. A new token makes another one of them."""

    def __init__(self, row: models.Model) -> None:
        super().__init__(
            f"この画面からは、既に「{row}」が保存されています。修正する場合は、そのページを開いて編集してください。"
            "入力した内容を別に保存する場合は、もう一度ボタンを押してください。"
        )


def once(*, ignoring: Collection[str] = ()) -> Callable[[Callable[Arguments, Result]], Callable[Arguments, Result]]:
    """Instead of `transaction.atomic`, for a service that takes a `token`: compares all its other arguments.

    The service itself finds the row of a token that it has seen, after its permission check, and returns it (or a list
    that begins with it). `ignoring`: arguments that a page no longer sends once the row exists.
    """

    def decorate(service: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
        signature, skipped = inspect.signature(service), {*_NOT_TYPED, *ignoring}

        @wraps(service)
        @transaction.atomic
        def run(*args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
            call = signature.bind(*args, **kwargs)
            call.apply_defaults()
            token = call.arguments.get("token", kwargs.get("token"))  # it may be among the `**` arguments
            if token in (None, _running.get()):  # a service that passes its token on has compared what was typed
                return service(*args, **kwargs)
            call.arguments |= {name: list(one) for name, one in call.arguments.items() if isinstance(one, Iterator)}
            given = dict(zip(signature.parameters, call.args, strict=False)) | call.kwargs
            typed = _plain({name: one for name, one in given.items() if name not in skipped})
            # Of two clicks at the same moment, the second waits here until the first is committed.
            submission, _ = Submission.objects.select_for_update().get_or_create(token=token)
            with set_to(_running, token):
                result = service(*call.args, **call.kwargs)
            row = cast(models.Model, result[0] if isinstance(result, list) else result)
            _compare(submission, row, json.dumps(typed, sort_keys=True))
            return result

        run.is_once = True  # type: ignore[attr-defined]
        return run

    return decorate


def _compare(submission: Submission, row: models.Model, typed: str) -> None:
    """Remember what made `row`, or raise AlreadySent where something else did."""
    key = getattr(row, "key", None)
    if isinstance(key, CaseKey) and key.erased_at:
        raise AlreadySent(row)
    # Under the key of an encrypted case, so that no guess can be tried against the digest after its erasure.
    digest = key.digest(typed.encode()) if isinstance(key, CaseKey) else sha256(typed.encode()).hexdigest()
    if submission.row != (name := f"{row._meta.label}:{row.pk}"):  # new, or the first was struck out
        submission.row, submission.digest = name, digest
        submission.save()
    elif submission.digest != digest:
        raise AlreadySent(row)


def _plain(value: object) -> object:
    """An argument as JSON that is the same in every process."""
    if isinstance(value, models.Model):
        return f"{value._meta.label}:{value.pk}"
    if isinstance(value, bytes):
        return sha256(value).hexdigest()
    if is_dataclass(value) and not isinstance(value, type):
        value = {field.name: getattr(value, field.name) for field in fields(value)}
    if isinstance(value, Mapping):
        return {str(_plain(name)): _plain(one) for name, one in value.items()}
    if isinstance(value, Set | models.QuerySet):
        return sorted(map(_plain, value), key=str)
    if isinstance(value, Iterable) and not isinstance(value, str | Promise | type):
        return [_plain(one) for one in value]
    return None if value is None else str(getattr(value, "__qualname__", value))


def sent_before(model: type[Any], token: UUID, given: Mapping[str, Any]) -> Any:
    """The row of a tracked `model` that the page of `token` made; None while it has made none.

    `given`: the values of that page, by field. Raises AlreadySent where the row was first written with others.
    That covers the rows of imports and of earlier releases, of which `once` has no digest.
    """
    row = model.objects.filter(token=token).first()
    if row is None:
        return None
    written, again = row.history.earliest("history_id"), model(**given)
    names = [model._meta.get_field(name).attname for name in given]
    if any(getattr(written, name) != getattr(again, name) for name in names):
        raise AlreadySent(row)
    return row
