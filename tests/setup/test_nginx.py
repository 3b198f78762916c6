"""deploy/nginx.conf under real nginx, in front of the application; only ports and paths are changed."""

import http.client
import re
import socket
import subprocess
from urllib.parse import quote, urlsplit

import pytest
from django.conf import settings

from tests.e2e.serving import served
from tests.setup.ports import free_port
from tests.waiting import eventually

pytestmark = pytest.mark.django_db(transaction=True)
TEMPORARY = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture
def proxy(tmp_path):
    port = free_port()
    with served() as (application, _):
        site = (settings.BASE_DIR / "deploy/nginx.conf").read_text().replace("http://127.0.0.1:8000", application)
        site = site.replace("443 ssl http2", f"127.0.0.1:{port}").replace("listen 80", f"listen unix:{tmp_path}/80")
        site = re.sub(r"(ssl_certificate|error_log).*\n", "\n", site)
        paths = "".join(f"{name}_temp_path {tmp_path}/{name};" for name in TEMPORARY)
        main = f"daemon off; master_process off; pid {tmp_path}/pid; events {{}} http {{ {paths} {site} }}"
        (tmp_path / "nginx.conf").write_text(main)
        with subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", tmp_path / "nginx.conf"]) as nginx:
            try:
                eventually(lambda: listens(port))
                yield http.client.HTTPConnection("127.0.0.1", port, timeout=20)
            finally:
                nginx.terminate()


def test_an_upload_over_the_limit_gets_the_applications_page(proxy):
    proxy.request("POST", "/requests/redaction-check/", b"0" * (settings.UPLOAD_LIMIT + 1))
    response = proxy.getresponse()
    assert (response.status, "64MB" in response.read().decode()) == (413, True)


def test_a_long_japanese_search_leads_to_the_sign_in_page(proxy):
    proxy.request("GET", f"/search/?q={quote('個' * 400)}")
    response = proxy.getresponse()
    response.read()
    assert (response.status, urlsplit(response.headers["Location"]).path) == (302, "/login/")
    proxy.request("GET", response.headers["Location"])
    assert proxy.getresponse().status == 200
