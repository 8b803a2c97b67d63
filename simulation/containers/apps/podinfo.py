"""podinfo: the pages that its Helm chart's tests request. Other responses are unknown."""

import json
from contextlib import suppress

from simulation.containers.apps.protocol import HTTP, App, AppRequest, AppResponse, Connect, Server
from simulation.containers.apps.tls import has_no_tls_settings


def _handle(app: App, request: AppRequest, connect: Connect) -> AppResponse | None:
    if request.protocol != HTTP:
        return None
    match request.method, request.path.partition("?")[0]:
        case "GET", "/" | "/api/info":
            version = app.reference.tag
            message = app.env.get("PODINFO_UI_MESSAGE") or f"greetings from podinfo v{version}"
            return _json(200, hostname=app.hostname, version=version, message=message)
        case "POST", "/token":
            # A real token is a signed JWT that expires. This one only carries the name.
            return _json(200, token=(request.body or "anonymous").encode(errors="replace").hex())
        case "GET", "/token/validate":
            return _validate(request.headers.get("authorization", ""))
    return None


def _validate(header: str) -> AppResponse:
    scheme, _, token = header.partition(" ")
    if scheme.lower() == "bearer" and token:
        with suppress(ValueError):
            return _json(200, token_name=bytes.fromhex(token).decode())
    return _json(401, message="a valid bearer token is required")


def _json(code: int, **fields: str) -> AppResponse:
    headers = {"Content-Type": "application/json; charset=utf-8"}
    return AppResponse(code, json.dumps(fields, indent=2, ensure_ascii=False), headers)


SERVER = Server(_handle, is_plain=has_no_tls_settings)
