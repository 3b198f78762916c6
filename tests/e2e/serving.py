"""The application served for real, on a port of its own, on the test database."""

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from axe_playwright_python.base import AXE_SCRIPT
from django.conf import settings
from django.core.handlers.wsgi import WSGIHandler
from django.core.servers.basehttp import ThreadedWSGIServer, WSGIRequestHandler
from django.db import connections
from django.test import override_settings

A_DAY = 24 * 60 * 60  # seconds
KEEPER = "/keeper-of-a-profile/"
# Given no window, as in Node.js, axe takes that of the element to be checked.
AXE_FOR_OTHER_WINDOWS = f"""const module = {{exports: {{}}}};
(function (window) {{ {AXE_SCRIPT}\n}}).call({{}});
const axe = module.exports;
{Path(__file__).with_name("keeper.js").read_text()}"""
# Served beside the application, as (type, text).
BESIDE = {
    KEEPER: ("text/html", '<!doctype html><link rel="icon" href="data:,"><script src="axe.js"></script>'),
    f"{KEEPER}axe.js": ("text/javascript", AXE_FOR_OTHER_WINDOWS),
}


class QuietHandler(WSGIRequestHandler):
    """Writes no lines about requests: a test looks at them in the browser."""

    disable_nagle_algorithm = True  # else each answer's body waits 40 ms for the receipt of its head

    def log_message(self, *args):
        """Nothing."""


class CountedApplication:
    """The application, which knows how many requests it is still answering (an autosave outlives its page).

    As in production a few threads answer and keep their connections: a new connection costs more than a page.
    """

    def __init__(self):
        with override_settings(WHITENOISE_MAX_AGE=A_DAY):
            self._application = WSGIHandler()
        self._open = 0
        self._changed = threading.Condition()
        self._connections = []
        self._threads = self._new_threads()
        self.has_let_a_page_be_kept = False

    def __call__(self, environ, start_response):
        """Answer one request, whole, so that the database is left alone once it is counted as answered."""
        path = environ["PATH_INFO"]
        if path in BESIDE:
            kind, text = BESIDE[path]
            headers = {"Content-Type": f"{kind}; charset=utf-8", "Cache-Control": f"max-age={A_DAY}"}
            headers["Cross-Origin-Opener-Policy"] = settings.SECURE_CROSS_ORIGIN_OPENER_POLICY  # else cut off from them
            start_response("200 OK", [*headers.items()])
            return [text.encode()]
        if path.startswith(settings.STATIC_URL):
            return self._answer(environ, start_response)[0]
        with self._changed:
            self._open += 1
            answered = self._threads.submit(self._answer, environ, start_response)
        try:
            body, caching = answered.result()
            self.has_let_a_page_be_kept |= "max-age" in caching and "no-store" not in caching
            return body
        finally:
            with self._changed:
                self._open -= 1
                self._changed.notify_all()

    def _answer(self, environ, start_response):
        response = self._application(environ, start_response)
        body = list(response)
        response.close()
        return body, getattr(response, "headers", {}).get("Cache-Control", "")  # a file comes without them

    def _new_threads(self):
        return ThreadPoolExecutor(4, initializer=self._keep_the_connection)

    def _keep_the_connection(self):
        own = connections["default"]
        own.settings_dict = own.settings_dict | {"CONN_MAX_AGE": None}
        own.inc_thread_sharing()  # the test's thread closes it
        self._connections.append(own)

    def wait_until_idle(self):
        """Return when nothing is being answered; at most 30 seconds."""
        with self._changed:
            assert self._changed.wait_for(lambda: self._open == 0, timeout=30), "a request does not end"

    def leave_the_database(self):
        """Finish what was asked; the next request connects to the database that the test has then."""
        with self._changed:
            self.wait_until_idle()
            self._threads.shutdown()
            while self._connections:
                own = self._connections.pop()
                if own.connection:
                    own.close()
            self._threads = self._new_threads()
            self.has_let_a_page_be_kept = False


@contextmanager
def served() -> Iterator[tuple[str, CountedApplication]]:
    """The address of the running application, and the application."""
    application = CountedApplication()
    server = ThreadedWSGIServer(("127.0.0.1", 0), QuietHandler)
    server.set_app(application)
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}", application
    application.leave_the_database()
    server.shutdown()
    server.server_close()
    thread.join()
