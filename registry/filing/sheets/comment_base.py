"""The states and the interface shared by the two models for reviewers' comments."""

from datetime import date
from typing import Protocol, Self

from django.db import models

from nerima_core.history.write_context import Actor

SEE_COMMENTS = "様式の欄へのコメントのとおりです。"  # the reason stored for a return (差戻し) if none was entered


class CommentState(models.TextChoices):
    UNDER_REVIEW = "review", "確認中"  # only reviewers read it
    OPEN = "open", "未対応"
    DONE = "done", "対応済"
    KEPT = "kept", "参考"  # the filing was not returned, so nobody has to answer the comment


class Comment(Protocol):
    """The interface of a reviewer's comment: a `records.ReviewComment` or a `file_register.CellComment`."""

    pk: int
    text: str
    wording: str
    state: str
    reply: str
    written_by_id: int

    @property
    def written_on(self) -> date | None: ...

    @property
    def place(self) -> str: ...

    def store_as(self, actor: Actor, *, action: str, reason: str = "", **values: object) -> Self: ...
