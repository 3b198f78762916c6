"""応答の速さ: what every request pays before its view begins, over HTTP, against a bare WSGI application."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from http.client import HTTPConnection
from threading import Thread
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, make_server

from django.core.handlers.wsgi import WSGIHandler
from django.urls import reverse

from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, timed
from nerima_privacy.bench.visitors import UnexpectedAnswer

ROUNDS = 50
TO_BARE = 3.0  # chosen: no design names it
LIVE = b"live\n"


def answer_line(ward: BenchWard, host: str) -> Line:
    """A page whose view only says a word, through all middleware."""
    with _served(WSGIHandler(), host) as ours, _served(_bare, host) as floor:
        return timed("中身のない応答／素のWSGI", ours, floor, target=TO_BARE, rounds=min(ROUNDS, ward.most_rounds))


def _bare(environ: dict[str, Any], start_response: Callable[..., Any]) -> Iterable[bytes]:
    start_response("200 OK", [("Content-Type", "text/plain"), ("Content-Length", str(len(LIVE)))])
    return [LIVE]


class _Quiet(WSGIRequestHandler):
    def log_message(self, format: str, *args: Any) -> None:
        """Nothing: a line for each request would be measured too."""


@contextmanager
def _served(application: Any, host: str) -> Iterator[Callable[[], None]]:
    """`application` on a port of its own; gives a call that asks it once."""
    with make_server("127.0.0.1", 0, application, handler_class=_Quiet) as server:
        thread = Thread(target=server.serve_forever)
        thread.start()

        def ask() -> None:
            asked = HTTPConnection("127.0.0.1", server.server_port)
            asked.request("GET", reverse("health_live"), headers={"Host": host})
            answer = asked.getresponse()
            if answer.read() != LIVE:
                raise UnexpectedAnswer(f"health_live: {answer.status}")
            asked.close()

        try:
            yield ask
        finally:
            server.shutdown()
            thread.join()
