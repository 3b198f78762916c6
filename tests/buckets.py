"""A store that speaks S3 on this machine, for as long as a test needs one."""

from collections.abc import Iterator
from contextlib import contextmanager

import boto3
import pytest
from moto.server import DomainDispatcherApplication, ThreadedMotoServer

from tests.setup.ports import free_port


@contextmanager
def served(*names: str) -> Iterator[dict[str, str]]:
    """The buckets `names`, empty; gives the variables with which any program finds them, set here too."""
    port = free_port()
    server = ThreadedMotoServer("127.0.0.1", port, verbose=False)
    server.start()
    environment = {
        "AWS_ENDPOINT_URL_S3": f"http://127.0.0.1:{port}",
        "AWS_ACCESS_KEY_ID": "ward",
        "AWS_SECRET_ACCESS_KEY": "for tests only",
        "AWS_DEFAULT_REGION": "us-east-1",
    }
    with pytest.MonkeyPatch.context() as patched:
        for name, value in environment.items():
            patched.setenv(name, value)
        for name in names:
            boto3.client("s3").create_bucket(Bucket=name)
        try:
            yield environment
        finally:
            server.stop()


@contextmanager
def unavailable() -> Iterator[None]:
    """Meanwhile the store answers 503 to everything."""

    def refuse(application, environ, start_response):
        environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
        start_response("503 Service Unavailable", [("Content-Length", "0")])
        return []

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(DomainDispatcherApplication, "__call__", refuse)
        yield
