"""Proof that nothing was written, and a way to try many things on one set of rows."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from django.db import connection, transaction
from django.test import TestCase
from simple_history.signals import post_create_historical_record

_WRITE = re.compile(r'\s*(?:INSERT (?:OR \w+ )?INTO|UPDATE|DELETE FROM) "?(\w+)"?(?: SET "(\w+)" = %s WHERE)?')
# Signing in and looking at pages write these.
_NO_DATA = {"signin_session", "signin_sharednote", "last_login"}


class _Write:
    """A commit hook for one writing query. Django drops it when the query is rolled back."""

    def __init__(self, sql: str) -> None:
        self.sql, self.is_committed = sql, False

    def __call__(self) -> None:
        self.is_committed = True


@contextmanager
def kept_writes() -> Iterator[list[str]]:
    """After the block, the list has its writing queries that were not rolled back."""
    writes: list[_Write] = []
    kept: list[str] = []

    def note(execute, sql, params, many, context):
        result = execute(sql, params, many, context)
        found = _WRITE.match(sql)
        # SQLite counts the rows of an INSERT … RETURNING only once they are fetched.
        if found and _NO_DATA.isdisjoint(found.groups()) and ("INSERT" in found[0] or context["cursor"].rowcount):
            writes.append(write := _Write(sql[:200]))
            # Outside a block it is committed at once, or is one of the last acts of a commit.
            transaction.on_commit(write) if connection.in_atomic_block else write()
        return result

    with connection.execute_wrapper(note), TestCase.captureOnCommitCallbacks() as uncommitted:
        yield kept
    kept += [write.sql for write in writes if write.is_committed or write in uncommitted]


@contextmanager
def nothing_written() -> Iterator[None]:
    """The block leaves every table as it was: it runs no writing query, or each is rolled back."""
    with kept_writes() as kept:
        yield
    assert not kept, f"written: {kept}"


@contextmanager
def refused(refusal: type[Exception] | tuple, match: str | None = None) -> Iterator[pytest.ExceptionInfo]:
    """The block raises `refusal` and writes nothing."""
    with nothing_written(), pytest.raises(refusal, match=match) as caught:
        yield caught


@contextmanager
def trail_breaks(after: int = 1) -> Iterator[None]:
    """In the block the trail cannot take its `after`-th further row; nothing of the step may remain."""
    written = []

    def refuse(sender, **kwargs):
        written.append(sender)
        if len(written) >= after:
            raise OSError("the trail is full")

    post_create_historical_record.connect(refuse)
    try:
        with refused(OSError):
            yield
        assert len(written) == after
    finally:
        post_create_historical_record.disconnect(refuse)


@contextmanager
def rolled_back(case: object = "") -> Iterator[None]:
    """One turn of a loop over cases on the same rows: its writes are undone, and a failure names `case`.

    Objects that the block has changed in memory stay changed: pass it copies, or read them again.
    """
    try:
        with transaction.atomic():
            yield
            transaction.set_rollback(True)
    except BaseException as error:
        error.add_note(f"case: {case!r}")
        raise
