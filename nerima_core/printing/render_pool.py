"""印刷機: documents laid out by as many processes as the machine has processors, for volumes of hundreds of sheets.

A child gets finished HTML and gives back a PDF. It knows neither the applications nor the database, so there is no
connection to share, and one that dies takes nothing with it but what it was laying out.
"""

import logging
import multiprocessing
import os
import signal
import threading
from collections.abc import Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from types import TracebackType
from typing import NamedTuple, Self

from nerima_core.printing import pdf, pdf_cache

logger = logging.getLogger("printing.press")

PROCESSES = len(os.sched_getaffinity(0))
LIFE = 20  # documents for each child; then others take their places, and what WeasyPrint has kept is given back
NICE = 10  # whoever waits for a page goes first


class _Document(NamedTuple):
    """What `pdf.write` is called with."""

    html: str
    pictures: pdf.Pictures


class Order:
    """注文: one document that was given to a press."""

    def __init__(self, key: str, document: _Document, made: bytes | Future[pdf.Printed]) -> None:
        self._key, self._document, self._made = key, document, made

    def result(self) -> bytes:
        """The PDF, once it is there. Raises BrokenProcessPool where no process survives it, and as laying out does."""
        if isinstance(self._made, bytes):
            return self._made
        try:
            printed = self._made.result()
        except BrokenProcessPool:
            # With one child all that was under way has fallen. Alone, a document shows whether it was the cause.
            with _children(1) as own:
                printed = own.submit(_write, self._document).result()
        if printed.refused:
            logger.error("refused while printing: %s", printed.refused)
        pdf_cache.keep(self._key, printed.pdf)
        self._made = printed.pdf
        return printed.pdf


class Press:
    """印刷機, for the length of a `with` block; its children are there from the first document that nobody has kept."""

    def __init__(self, processes: int | None = None) -> None:
        self._processes = processes or PROCESSES
        self._children = _children(self._processes)
        self._given = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self._children.shutdown(cancel_futures=True)

    def order(self, html: str, *, pictures: pdf.Pictures = None) -> Order:
        """Have a whole document printed, or taken from what was printed before."""
        document = _Document(html, pictures)
        key = pdf_cache.key_of_document(*document)
        return Order(key, document, pdf_cache.find(key) or self._begun(document))

    def render(self, fragments: Sequence[str], *, title: str, pictures: pdf.Pictures = None) -> Order:
        """As `printing.pdf_cache.render`, of which it takes the place where many parts are made."""
        return self.order(pdf.document(fragments, title), pictures=pictures)

    def _begun(self, document: _Document) -> Future[pdf.Printed]:
        # Not `max_tasks_per_child`: with it a pool may wait for ever (python/cpython#115634, up to Python 3.14).
        if self._given == self._processes * LIFE:
            self._renew()
        self._given += 1
        try:
            return self._children.submit(_write, document)
        except BrokenProcessPool:
            self._renew()
            return self._children.submit(_write, document)

    def _renew(self) -> None:
        """Other children; the old ones finish what they have."""
        self._children.shutdown(wait=False)
        self._children = _children(self._processes)
        self._given = 0


def _children(count: int) -> ProcessPoolExecutor:
    """Children of a server of their own: the worker itself has threads and connections that no fork should copy."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload([__name__, "weasyprint"])
    return ProcessPoolExecutor(count, mp_context=context, initializer=_begin)


def _begin() -> None:
    """In a child: let pages go first, leave Ctrl-C to the worker, and end with it when it was killed."""
    os.nice(NICE)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=_end_with_parent, daemon=True).start()


def _end_with_parent() -> None:
    parent = multiprocessing.parent_process()
    if parent is not None:
        parent.join()
        os._exit(1)


def _write(document: _Document) -> pdf.Printed:
    return pdf.write(*document)
