"""A tiny LMS on loopback whose launches and responses a test controls completely.

It tests our own rules. The tests in against_lms/ check the protocol against code that we didn't write.
"""

import json
import re
import ssl
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from django.test import Client

from clusterlab.lti.claims import LTI, MEMBERSHIP
from clusterlab.lti.models import Platform
from tests.lms.tls import Certificates

INSTRUCTOR, LEARNER = f"{MEMBERSHIP}#Instructor", f"{MEMBERSHIP}#Learner"
ASSISTANT = f"{MEMBERSHIP}/Instructor#TeachingAssistant"
KEY = rsa.generate_private_key(65537, 2048)


def hidden(response, name):
    return re.search(f'name="{name}" value="([^"]*)"', response.text)[1]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, answer, headers = self.server.lms.respond(urlsplit(self.path), body)
        self.send_response(status)
        for header in {"Content-Type": "application/json", **headers}.items():
            self.send_header(*header)
        content = json.dumps(answer).encode()
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Lms:
    def __init__(self, url):
        self.url = url
        self.scores, self.roster, self.columns = [], [], []
        self.statuses = {}
        """The status to respond with, by the end of the path and query."""
        self.error, self.assertions = {}, []
        self.platform = self.register("client")

    def register(self, client_id):
        urls = {f"{name}_url": f"{self.url}/{name}" for name in ("auth", "token", "jwks")}
        return Platform.objects.create(
            name="School LMS",
            issuer="https://lms.test",
            client_id=client_id,
            deployment_ids="1",
            **urls,
        )

    def respond(self, url, body):
        for end, status in self.statuses.items():
            if url.geturl().endswith(end):
                return status, self.error, {"Location": f"{self.url}/moved"}
        if url.path == "/jwks":
            key = jwt.algorithms.RSAAlgorithm.to_jwk(KEY.public_key(), as_dict=True)
            return 200, {"keys": [key | {"kid": "1"}]}, {}
        if url.path == "/token":
            self.assertions.append(dict(parse_qsl(body.decode()))["client_assertion"])
            return 200, {"access_token": "token", "expires_in": 3600}, {}
        if url.path == "/columns":
            return 200, self.columns, {}
        if not body and url.path.startswith("/columns/"):
            return 200, {"id": self.url + url.path}, {}
        if url.path == "/roster":
            page = int(url.query or 0)
            more = {"Link": f'<{self.url}/roster?{page + 1}>; rel="next"'}
            return (
                200,
                {"members": self.roster[page : page + 1]},
                more if self.roster[page + 1 :] else {},
            )
        self.scores.append(json.loads(body) | {"column": url.path.split("/")[2]})
        return 200, {}, {}

    def points(self):
        return [each.get("scoreGiven") for each in self.scores]

    def cells(self):
        """Return each student's latest score."""
        return {each["userId"]: each.get("scoreGiven") for each in self.scores}

    def launch(
        self, sub, *roles, key="", course="c1", activity="a1", browser=None, platform=None, **claims
    ):
        """Log in and launch in a frame that gets no cookies, and return the response."""
        platform = platform or self.platform
        login = {"iss": platform.issuer, "client_id": platform.client_id, "login_hint": sub}
        asked = dict(parse_qsl(urlsplit(Client().get("/lti/login", login, secure=True).url).query))
        body = {
            "iss": platform.issuer,
            "aud": platform.client_id,
            "sub": sub,
            "name": sub,
            "email": "shared@school.example",
            "nonce": asked["nonce"],
            "iat": int(time.time()),
            "exp": int(time.time()) + 3600,
            f"{LTI}/claim/version": "1.3.0",
            f"{LTI}/claim/message_type": "LtiResourceLinkRequest",
            f"{LTI}/claim/deployment_id": "1",
            f"{LTI}/claim/roles": roles,
            f"{LTI}/claim/context": {"id": course, "title": "Cloud Computing"},
            f"{LTI}/claim/resource_link": {"id": activity},
            f"{LTI}/claim/custom": {"clusterlab_assignment": key} if key else [],
            f"{LTI}-ags/claim/endpoint": {
                "lineitems": f"{self.url}/columns",
                "lineitem": f"{self.url}/columns/{activity}",
            },
        }
        if self.roster:
            body[f"{LTI}-nrps/claim/namesroleservice"] = {
                "context_memberships_url": f"{self.url}/roster"
            }
        token = jwt.encode(body | claims, KEY, "RS256", {"kid": "1"})
        return (browser or Client()).post(
            "/lti/launch", {"state": asked["state"], "id_token": token}, secure=True
        )

    def sign_in(self, sub, *roles, browser=None, **more):
        """Launch, open the window and continue. Return the browser."""
        browser = browser or Client()
        ticket = hidden(self.launch(sub, *roles, **more), "ticket")
        page = browser.post("/lti/open", {"ticket": ticket}, follow=True)
        assert f"Continue as {sub}" in page.text
        assert browser.post("/lti/continue", {"ticket": hidden(page, "ticket")}).status_code == 302
        return browser

    def open_picker(self, sub="Instructor 01", *roles, **more):
        settings = {
            "deep_link_return_url": f"{self.url}/return",
            "accept_types": ["ltiResourceLink"],
            "accept_presentation_document_targets": ["iframe"],
        }
        claims = {
            f"{LTI}/claim/message_type": "LtiDeepLinkingRequest",
            f"{LTI}-dl/claim/deep_linking_settings": settings,
        }
        return self.launch(sub, *roles or [INSTRUCTOR], **claims, **more)

    def pick(self, assignment, **more):
        """Link an existing assignment, and return its key."""
        data = {"ticket": hidden(self.open_picker(**more), "ticket"), "existing": assignment.pk}
        answer = hidden(Client().post("/lti/pick", data), "JWT")
        items = jwt.decode(answer, options={"verify_signature": False})[
            f"{LTI}-dl/claim/content_items"
        ]
        return items[0]["custom"]["clusterlab_assignment"]


@pytest.fixture(name="lms")
def small_lms(db, tmp_path, monkeypatch, request):
    certificates = Certificates(tmp_path, **getattr(request, "param", {}))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificates.server)
    for name, value in certificates.environ.items():
        monkeypatch.setenv(name, value)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        server.lms = Lms(f"https://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server.lms
        server.shutdown()
