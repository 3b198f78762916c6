"""Renders PDFs in parallel, with one process per CPU, for volumes of hundreds of sheets.

A child process receives finished HTML and returns a PDF. It uses neither the Django apps nor the database, so there is
no connection to share, and its death loses only the renders in progress.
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
DOCUMENTS_PER_CHILD = (
    20  # documents per child before the pool is replaced, which frees the memory that WeasyPrint retains
)
NICE = 10  # low priority, so that web requests go first


class _Document(NamedTuple):
    """The arguments for `pdf.write`."""

    html: str
    pictures: pdf.Pictures


class RenderJob:
    """A handle for the PDF of one document that was submitted to the render pool."""

    def __init__(self, key: str, document: _Document, made: bytes | Future[pdf.Printed]) -> None:
        self._key, self._document, self._made = key, document, made

    def result(self) -> bytes:
        """Wait for the PDF, cache it and return it.

        Rendering errors propagate. Raises BrokenProcessPool if the document also kills the process that retries it.
        """
        if isinstance(self._made, bytes):
            return self._made
        try:
            printed = self._made.result()
        except BrokenProcessPool:
            # One dead child fails all pending jobs. Retrying this document alone shows whether it was the cause.
            with _new_executor(1) as own:
                printed = own.submit(_write, self._document).result()
        if printed.refused:
            logger.error("refused while printing: %s", printed.refused)
        pdf_cache.keep(self._key, printed.pdf)
        self._made = printed.pdf
        return printed.pdf


class RenderPool:
    """A context manager for a pool of processes that render PDFs.

    They start with the first document that is not cached.
    """

    def __init__(self, processes: int | None = None) -> None:
        self._processes = processes or PROCESSES
        self._children = _new_executor(self._processes)
        self._given = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self._children.shutdown(cancel_futures=True)

    def order(self, html: str, *, pictures: pdf.Pictures = None) -> RenderJob:
        """Submit a complete HTML document for rendering, unless its PDF is cached, and return a handle
        for the result.
        """
        document = _Document(html, pictures)
        key = pdf_cache.key_of_document(*document)
        return RenderJob(key, document, pdf_cache.find(key) or self._begun(document))

    def render(self, fragments: Sequence[str], *, title: str, pictures: pdf.Pictures = None) -> RenderJob:
        """Submit HTML fragments for rendering as part of a packet, and return a handle for the PDF.

        This is the parallel version of `printing.pdf_cache.render`.
        """
        return self.order(pdf.document(fragments, title), pictures=pictures)

    def _begun(self, document: _Document) -> Future[pdf.Printed]:
        # Not `max_tasks_per_child`: with it a pool may wait for ever (python/cpython#115634, up to Python 3.14).
        if self._given == self._processes * DOCUMENTS_PER_CHILD:
            self._renew()
        self._given += 1
        try:
            return self._children.submit(_write, document)
        except BrokenProcessPool:
            self._renew()
            return self._children.submit(_write, document)

    def _renew(self) -> None:
        """Replace the process pool with a new one. The old processes finish their pending jobs."""
        self._children.shutdown(wait=False)
        self._children = _new_executor(self._processes)
        self._given = 0


def _new_executor(count: int) -> ProcessPoolExecutor:
    """Create a process pool that uses a fork server, so that the worker's threads and connections are not copied."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload([__name__, "weasyprint"])
    return ProcessPoolExecutor(count, mp_context=context, initializer=_init_child)


def _init_child() -> None:
    """Initialize a child process: lower its priority, ignore Ctrl-C, and make it exit when its parent dies."""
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
