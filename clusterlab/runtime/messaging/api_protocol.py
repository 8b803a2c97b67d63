"""Messages between web processes and hosts that carry real clients' requests and responses."""

import msgspec
from msgspec.structs import replace

from clusterlab.runtime import keys
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.messaging.publisher import EncodedMessage
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.status import error_response
from simulation.kube.store.writes import Refused

KIND = "api"


class Envelope(msgspec.Struct):
    """The body of an inbox message."""

    request: ApiRequest
    key: str
    """The name of the client's key, for rate limits."""
    deadline: float
    """The Unix time after which the host must not start a write."""


class Reply(msgspec.Struct):
    """A response, and the ID of the message that asked for it."""

    id: str
    response: ApiResponse


def request_message(id: str, actor: str, process: str, envelope: Envelope) -> Message:
    """Return the inbox message for a request from a web process."""
    return Message(KIND, id, actor, process, msgspec.to_builtins(envelope))


def encode_reply(process: str, id: str, response: ApiResponse) -> EncodedMessage:
    """Encode a response for the web process that sent the request."""
    return keys.api_channel(process), msgspec.msgpack.encode(Reply(id, response))


def too_many_requests(message: str) -> ApiResponse:
    """Return the response that tells a client to slow down."""
    return replace(error_response(Refused(429, "TooManyRequests", message)), retry_after_s=1)
