"""Verifies launches and calls an LMS's services. This is the only module that imports pylti1p3.

The library's login and session handling isn't used, because it needs cookies in frames and never uses up a
nonce. launch_views.py does that part.
"""

import json
import ssl
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from http import HTTPStatus
from typing import Any

import jwt
import msgspec
import requests
import urllib3
from jwcrypto.common import JWException
from pylti1p3.deep_link import DeepLink
from pylti1p3.deep_link_resource import DeepLinkResource
from pylti1p3.exception import LtiException, LtiKeyException, LtiServiceException
from pylti1p3.lineitem import LineItem
from pylti1p3.message_launch import MessageLaunch
from pylti1p3.registration import Registration
from pylti1p3.service_connector import ServiceConnector

from clusterlab import clock
from clusterlab.lti import addresses, claims, limits, tool_keys
from clusterlab.lti.models import Context, Link, Platform
from clusterlab.lti.reasons import Failure
from clusterlab.runtime import keys

SCORE_SCOPE = f"{claims.LTI}-ags/scope/score"
LINEITEM_SCOPE = f"{claims.LTI}-ags/scope/lineitem.readonly"
ROSTER_SCOPE = f"{claims.LTI}-nrps/scope/contextmembership.readonly"
CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission"
MALFORMED = (
    ValueError,
    TypeError,
    KeyError,
    AttributeError,
    RecursionError,
    msgspec.ValidationError,
    JWException,
)
"""What the library raises when an LMS's JSON has the wrong shape."""
REFUSALS = {401: "unauthorized", 403: "forbidden", 404: "not-found", 409: "conflict"}


def _openssl_reason(error: BaseException) -> str:
    """Return why OpenSSL refused a connection. Both requests and urllib3 wrap its error in their own."""
    while not isinstance(error, ssl.SSLError) and (cause := error.__cause__ or error.__context__):
        error = cause
    return getattr(error, "verify_message", None) or getattr(error, "reason", None) or str(error)


class _Session(requests.Session):
    """Only uses https, follows no redirects, and limits each response's time and size."""

    def send(self, request: requests.PreparedRequest, **options: Any) -> requests.Response:
        if not addresses.https_origin(request.url or ""):
            raise Failure("not-https", request.url)
        deadline, body = clock.monotonic() + limits.TIMEOUT_S, bytearray()
        options |= {"timeout": limits.TIMEOUT_S, "stream": True}
        del options["allow_redirects"]
        request.headers["User-Agent"] = "ClusterLab"
        try:
            with self.get_adapter(str(request.url)).send(request, **options) as response:
                while chunk := response.raw.read1(2**16, decode_content=True):
                    body += chunk
                    if clock.monotonic() > deadline or len(body) > limits.RESPONSE_BYTES_MAX:
                        raise Failure("unreachable", addresses.https_origin(response.url))
        except requests.exceptions.SSLError as error:
            origin = addresses.https_origin(str(request.url))
            raise Failure("certificate", f"{origin} ({_openssl_reason(error)})") from None
        except requests.RequestException, urllib3.exceptions.HTTPError:
            raise Failure("unreachable", addresses.https_origin(str(request.url))) from None
        if response.is_redirect:
            raise Failure("redirect", response.headers["Location"])
        response._content = bytes(body)
        return response


def _registration(platform: Platform) -> Registration:
    key = tool_keys.published()[0]
    return (
        Registration()
        .set_issuer(platform.issuer)
        .set_client_id(platform.client_id)
        .set_auth_token_url(platform.token_url)
        .set_tool_private_key(key.private_pem)
        .set_tool_public_key(key.public_pem)
    )


def _issued_at() -> int:
    """Backdate our tokens, because Canvas refuses one that is more than 30 seconds ahead of its clock."""
    return int(datetime.now(UTC).timestamp()) - limits.LEEWAY_S


def public_keys() -> list[Mapping[str, Any]]:
    """Return this site's keys as JWKs, with the `alg` and `use` that Canvas requires."""
    return [Registration.get_jwk(key.public_pem) for key in tool_keys.published()]


class _Launch(MessageLaunch[Any, Any, Any, Any]):
    """Adds leeway for clocks, an audience check, and a key cache that notices new keys."""

    def __init__(self, platform: Platform, id_token: str) -> None:
        super().__init__(
            None, None, session_service=(), cookie_service=(), requests_session=_Session()
        )
        self.platform, self.id_token = platform, id_token
        self.set_auto_validation(False)

    def _get_request_param(self, key: str) -> str:
        return self.id_token

    def get_public_key(self) -> tuple[str, str]:
        cache = keys.lti("keys", self.platform.jwks_url)
        if cached := keys.connection().get(cache):
            self._registration = Registration().set_key_set(json.loads(cached))
            try:
                return super().get_public_key()
            except LtiKeyException:
                pass  # The LMS may have a new key.
        try:
            key_set = self.fetch_public_key(self.platform.jwks_url)
            self._registration = Registration().set_key_set({"keys": key_set["keys"]})
        except (LtiKeyException, *MALFORMED):
            raise Failure("no-key-set", self.platform.jwks_url) from None
        try:
            key = super().get_public_key()
        except LtiKeyException:
            raise Failure("unknown-key", self.platform.jwks_url) from None
        keys.connection().set(cache, json.dumps(key_set), ex=limits.CACHE_S)
        return key

    def validate_jwt_signature(self) -> _Launch:
        try:
            jwt.decode(
                self.id_token,
                self.get_public_key()[0],
                algorithms=["RS256"],
                audience=self.platform.client_id,
                issuer=self.platform.issuer,
                leeway=limits.LEEWAY_S,
                options={"require": ["exp", "iat"]},
            )
        except jwt.ExpiredSignatureError:
            raise Failure("expired") from None
        except jwt.ImmatureSignatureError:
            raise Failure("early") from None
        except jwt.InvalidAudienceError, jwt.InvalidIssuerError:
            raise Failure("other-registration") from None
        except jwt.InvalidSignatureError, jwt.InvalidAlgorithmError, jwt.InvalidKeyError:
            # The LMS may have replaced a key without changing its ID.
            keys.connection().delete(keys.lti("keys", self.platform.jwks_url))
            raise Failure("signature", self.platform.jwks_url) from None
        return self


def verify_launch(platform: Platform, id_token: str, nonce: str) -> claims.Launch:
    """Return the claims of a launch, or raise a Failure that says what's wrong with it."""
    message = _Launch(platform, id_token)
    try:
        message.validate_jwt_format().validate_jwt_signature().validate_message()
        body = message.get_launch_data()
        launch = msgspec.convert(body, claims.Launch)
    except (LtiException, jwt.PyJWTError, *MALFORMED) as problem:
        raise Failure("malformed", problem) from None
    if not (message.is_resource_launch() or message.is_deep_link_launch()):
        raise Failure("malformed", launch.message_type)
    if body.get("azp") not in (None, platform.client_id):
        raise Failure("other-registration")
    if body.get("nonce") != nonce:
        raise Failure("nonce")
    if launch.deployment_id not in platform.deployment_ids.splitlines():
        raise Failure("deployment", launch.deployment_id)
    return launch


def sign_answer(link: Link, url: str, deployment_id: str, data: Any) -> str:
    """Return the deep-linking answer that adds an activity and its grade column to the LMS."""
    title = link.assignment.title
    column = LineItem().set_score_maximum(link.assignment.points)
    resource = DeepLinkResource().set_title(title).set_url(url)
    resource.set_lineitem(column.set_label(title).set_resource_id(link.key))
    resource.set_custom_params({claims.ASSIGNMENT_PARAMETER: link.key})
    settings: Any = {"data": data}
    answer = DeepLink(_registration(link.context.platform), deployment_id, settings)
    message = answer.get_message_jwt([resource])
    message["iat"] = _issued_at()
    return str(answer.encode_jwt({name: v for name, v in message.items() if v is not None}))


class _Service(ServiceConnector):
    """One of a platform's services. Its access token is cached for each registration, not each issuer."""

    def __init__(self, platform: Platform, scope: str) -> None:
        super().__init__(_registration(platform), _Session())
        self.scope = scope
        self.cache = keys.lti("token", f"{platform.token_url} {platform.client_id} {scope}")

    def _get_cached_access_token(self, scope_key: str) -> str:
        return bytes(keys.connection().get(self.cache) or b"").decode()

    def _cache_access_token(self, scope_key: str, access_token: str, expires_in: float) -> None:
        seconds = min(int(expires_in) - limits.LEEWAY_S, limits.CACHE_S)
        if seconds > 0:
            keys.connection().set(self.cache, str(access_token), ex=seconds)

    def encode_jwt(self, message: Any, private_key: str, headers: Any) -> str:
        return super().encode_jwt(message | {"iat": _issued_at()}, private_key, headers)

    def get_access_token(self, scopes: Any) -> str:
        try:
            return super().get_access_token(scopes)
        except LtiServiceException as problem:
            if problem.response.status_code == HTTPStatus.NOT_FOUND:
                raise Failure("token-url", self._registration.get_auth_token_url()) from None
            raise _refusal(problem.response, "no-token") from None

    def call(self, url: str, **options: Any) -> Mapping[str, Any]:
        """Make a request, or raise a Failure."""
        try:
            return self.make_service_request([self.scope], url, **options)
        except LtiServiceException as problem:
            status = problem.response.status_code
            if status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
                keys.connection().delete(self.cache)
            raise _refusal(problem.response, REFUSALS.get(status, "refused")) from None
        except MALFORMED as problem:
            raise Failure("unreadable", problem) from None

    def pages[Page](self, url: str, media_type: str, shape: type[Page]) -> Iterator[Page]:
        """Yield the pages of a list. The access token is never sent to another site."""
        origin = addresses.https_origin(url)
        for _ in range(limits.PAGES_MAX):
            response = self.call(url, accept=f"application/vnd.ims.{media_type}+json")
            try:
                yield msgspec.convert(response["body"], shape)
            except msgspec.ValidationError as problem:
                raise Failure("unreadable", problem) from None
            url = response["next_page_url"]
            if not url:
                return
            if addresses.https_origin(url) != origin:
                break
        raise Failure("paging", url)


def _refusal(response: requests.Response, reason: str) -> Failure:
    status = response.status_code
    if status >= 500 or status in (HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.REQUEST_TIMEOUT):
        return Failure("busy", f"HTTP {status}")
    is_json = "json" in response.headers.get("Content-Type", "")
    return Failure(reason, f"HTTP {status} {_read_error(response) if is_json else ''}", status)


def _read_error(response: requests.Response) -> str:
    """Return the sentence in a JSON error, or the start of the JSON if its shape is unknown."""
    try:
        body = response.json()
    except MALFORMED:
        body = None
    match body:
        case {"reason": str(text)} | {"errors": {"message": str(text)}}:  # Moodle and Canvas
            return text[:200]
    return str(response.text[:200])


def roster_pages(context: Context) -> Iterator[claims.RosterPage]:
    """Yield the pages of a course's roster."""
    service = _Service(context.platform, ROSTER_SCOPE)
    return service.pages(context.roster_url, "lti-nrps.v2.membershipcontainer", claims.RosterPage)


def find_lineitem(link: Link) -> str:
    """Return the URL of the grade column that the picker asked for, or "" if the LMS has none."""
    origin = addresses.https_origin(link.context.lineitems_url)
    return next(
        (each for each in _list_lineitems(link) if addresses.https_origin(each) == origin), ""
    )


def is_lineitem_deleted(link: Link) -> bool:
    """Return whether a link's grade column is gone. The list rules out a proxy that answers 404 to everything."""
    if link.lineitem_url in _list_lineitems(link):
        return False
    service = _Service(link.context.platform, LINEITEM_SCOPE)
    try:
        service.call(link.lineitem_url, accept="application/vnd.ims.lis.v2.lineitem+json")
    except Failure as failure:
        if failure.reason == "not-found":
            return True
        raise
    return False


def _list_lineitems(link: Link) -> Iterator[str]:
    url = addresses.extend(link.context.lineitems_url, resource_id=link.key)
    service = _Service(link.context.platform, LINEITEM_SCOPE)
    pages = service.pages(url, "lis.v2.lineitemcontainer", list[claims.LineItem])
    return (item.id for page in pages for item in page if item.resource_id == link.key)


def describe_submission(worked_at: float | None, is_new: bool) -> dict[str, Any]:
    """Return the fields of a score that say when the work was done, and whether it uses up an attempt in Canvas."""
    if worked_at is None:
        return {CANVAS_SUBMISSION: {"new_submission": False}}
    at = _format_time(worked_at)
    canvas = {"new_submission": is_new, "submitted_at": at}
    return {"submission": {"submittedAt": at}, CANVAS_SUBMISSION: canvas}


def _format_time(timestamp: float) -> str:
    return datetime.fromtimestamp(timestamp, UTC).isoformat(timespec="milliseconds")


def send_score(link: Link, sub: str, score: dict[str, Any], timestamp: int) -> None:
    """Replace a student's score in a grade column."""
    _Service(link.context.platform, SCORE_SCOPE).call(
        addresses.extend(link.lineitem_url, "/scores"),
        is_post=True,
        data=json.dumps(score | {"userId": sub, "timestamp": _format_time(timestamp)}),
        content_type="application/vnd.ims.lis.v1.score+json",
    )
