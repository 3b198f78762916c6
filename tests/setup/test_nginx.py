"""deploy/nginx.conf under real nginx, in front of the application; only ports and paths are changed."""

import http.client
import re
import socket
import subprocess
from base64 import b64encode
from contextlib import contextmanager
from hashlib import sha256
from urllib.parse import quote, urlsplit

import pytest
from django.conf import settings

from tests.e2e.serving import served
from tests.setup.ports import free_port
from tests.signin.slapd import certificate
from tests.waiting import eventually

pytestmark = pytest.mark.django_db(transaction=True)
SITE = (settings.BASE_DIR / "deploy/nginx.conf").read_text()
TEMPORARY = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def nginx(folder, site, port, process="master_process off;"):
    site = re.sub(r"error_log.*\n", "\n", site.replace("listen 80", f"listen unix:{folder}/80"))
    paths = "".join(f"{name}_temp_path {folder}/{name};" for name in TEMPORARY)
    main = f"daemon off; {process} pid {folder}/pid; events {{}} http {{ {paths} {site} }}"
    (folder / "nginx.conf").write_text(main)
    with subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", folder / "nginx.conf"]) as server:
        try:
            eventually(lambda: listens(port))
            yield
        finally:
            server.terminate()


@pytest.fixture
def proxy(tmp_path):
    port = free_port()
    with served() as (application, _):
        site = SITE.replace("http://127.0.0.1:8000", application).replace("443 ssl http2", f"127.0.0.1:{port}")
        with nginx(tmp_path, re.sub(r"ssl_certificate.*\n", "\n", site), port):
            yield http.client.HTTPConnection("127.0.0.1", port, timeout=20)


def test_tls_before_1_2_is_refused_where_the_machine_would_allow_it(tmp_path):
    port, weak = free_port(), "DEFAULT:@SECLEVEL=0"
    certificate(tmp_path, "privacy.example.jp")
    site = re.sub("/etc/ssl(/private)?", str(tmp_path), SITE).replace("listen 443", f"listen 127.0.0.1:{port}")
    client = ["openssl", "s_client", "-connect", f"127.0.0.1:{port}", "-cipher", weak]
    with nginx(tmp_path, f"ssl_protocols TLSv1.1 TLSv1.2 TLSv1.3; ssl_ciphers {weak}; {site}", port):
        tried = [subprocess.run([*client, f"-tls1_{at}"], input=b"", capture_output=True, check=False) for at in "123"]
    assert [one.returncode == 0 for one in tried] == [False, True, True]


def test_an_upload_over_the_limit_gets_the_applications_page(proxy):
    proxy.request("POST", "/requests/redaction-check/", b"0" * (settings.UPLOAD_LIMIT + 1))
    response = proxy.getresponse()
    assert (response.status, "64MB" in response.read().decode()) == (413, True)


def test_a_form_is_taken_on_any_port(proxy):
    proxy.request("GET", "/login/")
    page = proxy.getresponse()
    token = re.search('name="csrfmiddlewaretoken" value="([^"]+)"', page.read().decode())[1]
    headers = {
        "Origin": f"http://127.0.0.1:{proxy.port}",
        "Cookie": "; ".join(cookie.partition(";")[0] for cookie in page.headers.get_all("Set-Cookie")),
        "Content-Type": "application/x-www-form-urlencoded",
    }
    proxy.request("POST", "/login/", f"csrfmiddlewaretoken={token}", headers)
    assert proxy.getresponse().status in (200, 422)  # the form again, which asks for a name


def test_a_long_japanese_search_leads_to_the_sign_in_page(proxy):
    proxy.request("GET", f"/search/?q={quote('個' * 400)}")
    response = proxy.getresponse()
    response.read()
    assert (response.status, urlsplit(response.headers["Location"]).path) == (302, "/login/")
    proxy.request("GET", response.headers["Location"])
    assert proxy.getresponse().status == 200


def test_a_japanese_page_answers_while_the_application_is_stopped(tmp_path):
    port = free_port()
    site = SITE.replace("127.0.0.1:8000", f"unix:{tmp_path}/stopped").replace("443 ssl http2", f"127.0.0.1:{port}")
    too_large = {"Content-Length": str(settings.UPLOAD_LIMIT + 1)}
    with nginx(tmp_path, re.sub(r"ssl_certificate.*\n", "\n", site), port):
        for method, path, headers in [("GET", "/a.jpg", {}), ("POST", "/login/", {}), ("POST", "/", too_large)]:
            browser = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
            browser.request(method, path, headers=headers)
            response = browser.getresponse()
            page = response.read().decode()
            assert (response.status, response.headers["Content-Type"]) == (502, "text/html; charset=utf-8")
            assert "現在、システムを利用できません" in page
    style = re.search("<style>(.*)</style>", page)[1]
    assert b64encode(sha256(style.encode()).digest()).decode() in response.headers["Content-Security-Policy"]
