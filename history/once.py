"""一度だけの送信: a page sent twice makes one row; of other words, it is neither lost nor taken for the first."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from django.db import models

from history.errors import DomainError


class AlreadySent(DomainError):
    """送信ずみの画面: `row` was made from the same page, of other words. A new token makes another one of them."""

    def __init__(self, row: models.Model) -> None:
        super().__init__(
            f"この画面からは、既に「{row}」が保存されています。修正する場合は、そのページを開いて編集してください。"
            "入力した内容を別に保存する場合は、もう一度ボタンを押してください。"
        )


def sent_before(model: type[Any], token: UUID, given: Mapping[str, Any]) -> Any:
    """The row of a tracked `model` that the page of `token` made; None while it has made none.

    `given`: the values of that page, by field. Raises AlreadySent where the row was first written with others.
    """
    row = model.objects.filter(token=token).first()
    if row is None:
        return None
    written, again = row.history.earliest("history_id"), model(**given)
    names = [model._meta.get_field(name).attname for name in given]
    if any(getattr(written, name) != getattr(again, name) for name in names):
        raise AlreadySent(row)
    return row
