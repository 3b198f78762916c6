"""OpenID Connect as Entra ID and AD FS are documented to respond, from a provider on loopback with its own CA."""

import json
import ssl
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from time import time
from urllib.parse import parse_qs, urlsplit

import jwt
import pytest
from django.urls import reverse

from nerima_privacy.operations.diagnosis.connections import check_openid_connect
from tests.configuring import configure
from tests.signin.slapd import certificate

pytestmark = pytest.mark.django_db
DISCOVERY = "/tenant/v2.0/.well-known/openid-configuration"


class Provider(BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, body = self.server.responses.get(self.path, (404, {}))
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def do_POST(self):
        self.do_GET()

    def log_message(self, *args):
        pass


@pytest.fixture
def provider(settings, tmp_path):
    """Configured as an operator would, with the slash that a browser shows."""
    authority, context = certificate(tmp_path, "server"), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authority, tmp_path / "server.key")
    with HTTPServer(("127.0.0.1", 0), Provider) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        root = f"https://127.0.0.1:{server.server_port}"
        server.issuer = f"{root}/tenant/v2.0"
        document = {f"{name}_endpoint": f"{root}/{name}" for name in ("authorization", "token", "userinfo")}
        server.responses = {DISCOVERY: (200, document | {"issuer": server.issuer, "jwks_uri": f"{root}/keys"})}
        configure(
            settings,
            "OIDC_",
            "SOCIALACCOUNT_PROVIDERS",
            OIDC_SERVER=f"{server.issuer}/",
            OIDC_CLIENT_ID="ward",
            OIDC_SECRET="mihon",
            OIDC_CA_FILE=authority,
            OIDC_DOMAINS="city.example.jp",
        )
        Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


@pytest.fixture
def come(provider, client):
    """Signs in with these claims in the ID token; UserInfo has only `sub`. Gives back the application's response."""

    def sign_in(*, info=None, back=None, token=None, **claims):
        client.logout()
        claims = {"iss": provider.issuer, "aud": "ward", "exp": time() + 60, "sub": "one"} | claims
        tokens = {"access_token": "opaque", "id_token": jwt.encode(claims, jwt.Key.load("k" * 32, "HS256"))}
        provider.responses |= {"/token": token or (200, tokens), "/userinfo": (200, info or {"sub": "one"})}
        there = client.get(reverse("openid_connect_login", args=["directory"])).headers["Location"]
        (state,) = parse_qs(urlsplit(there).query)["state"]
        return client.get(
            reverse("openid_connect_callback", args=["directory"]), {"state": state} | (back or {"code": 1})
        )

    return sign_in


def test_the_name_in_the_id_token_signs_in_with_the_default_claim(come, clerk, client):
    for claims in (
        {"preferred_username": f"{clerk.username}@City.Example.jp"},  # Entra ID
        {"upn": f"{clerk.username}@city.example.jp", "unique_name": "CITY\\other"},  # AD FS
        {"preferred_username": clerk.username},
    ):
        assert come(**claims).status_code == 302
        assert client.session["_auth_user_id"] == str(clerk.pk)


def test_entra_id_signs_in_without_microsoft_graph(come, provider, clerk, client, settings):
    def options():
        return settings.SOCIALACCOUNT_PROVIDERS["openid_connect"]["APPS"][0]["settings"]

    assert options()["fetch_userinfo"]
    entra_id = {"OIDC_SERVER": "https://login.microsoftonline.com/tenant/v2.0", "OIDC_CLIENT_ID": "ward"}
    configure(settings, "SOCIALACCOUNT_PROVIDERS", **entra_id)
    options()["server_url"] = provider.issuer  # its settings, and the provider on loopback
    del provider.responses[DISCOVERY][1]["userinfo_endpoint"]
    assert come(preferred_username=clerk.username).status_code == 302
    assert client.session["_auth_user_id"] == str(clerk.pk)


def test_the_same_name_in_a_domain_that_was_not_named_is_somebody_else(come, clerk, client, settings):
    for domain in ("guest.example.jp", "sub.city.example.jp", "guest.example.jp@city.example.jp", ""):
        assert come(preferred_username=f"{clerk.username}@{domain}").status_code == 403
    settings.OIDC_DOMAINS = []
    response = come(preferred_username=f"{clerk.username}@city.example.jp")
    assert ("OIDC_DOMAINS" in response.text, "_auth_user_id" in client.session) == (True, False)


def test_each_refusal_signs_nobody_in_and_the_log_says_why(come, clerk, client, caplog, settings):
    name = {"preferred_username": clerk.username}
    for logged, given in {
        "differ in sub": name | {"info": {"sub": "another"}},
        "Audience": name | {"aud": "another"},
        "issuer": name | {"iss": "https://another.example.jp"},
        "expired": name | {"exp": 1},
        "is not among aud, exp, iss, name, sub": {"name": "見本"},
        "AADSTS50105": {"back": {"error": "access_denied", "error_description": "AADSTS50105: no role\nsecond line"}},
        "AADSTS7000222": {"token": (401, {"error": "invalid_client", "error_description": "AADSTS7000222: expired"})},
    }.items():
        caplog.clear()
        response = come(**given)
        assert (response.status_code, "None" in response.text, "_auth_user_id" in client.session) == (403, False, False)
        (line,) = (record.getMessage() for record in caplog.records if record.name == "signin.directory")
        assert (logged in line, "\n" in line) == (True, False), line
    settings.OIDC_USERNAME_CLAIM = "employee"  # a claim that the operator chose has no substitute
    assert come(upn=clerk.username, **name).status_code == 403


def test_doctor_fetches_the_discovery_document_as_a_sign_in_does(provider, settings, client, caplog):
    def said():
        return "".join(finding.message for finding in check_openid_connect())

    assert said() == ""
    provider.responses[DISCOVERY][1]["issuer"] = "https://127.0.0.1/{tenantid}/v2.0"
    assert "テナント ID" in said()
    provider.responses[DISCOVERY] = 200, []
    assert "token_endpoint" in said()
    for settings.OIDC_CA_FILE, cause in (("", "CERTIFICATE_VERIFY_FAILED"), ("/missing/ca.pem", "/missing/ca.pem")):
        assert (cause in said(), "OIDC_CA_FILE" in said()) == (True, True)
        assert client.get(reverse("openid_connect_login", args=["directory"])).status_code == 403
        assert cause in caplog.text
