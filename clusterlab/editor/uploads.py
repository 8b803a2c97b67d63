"""Decodes the files that learners add to a lab, so that they read the same as everywhere else. Nothing is stored."""

import msgspec
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import gettext
from django.views.decorators.http import require_POST

from simulation.scenarios.encodings import UnsupportedEncoding, decode_text


class Upload(msgspec.Struct):
    """A file, which JSON carries in base64."""

    content: bytes


@require_POST
def decode(request: HttpRequest) -> HttpResponse:
    """Return a file's text."""
    try:
        content = msgspec.json.decode(request.body, type=Upload).content
    except msgspec.DecodeError as problem:
        return _refuse(str(problem))
    try:
        text = decode_text(content)
    except UnsupportedEncoding:
        text = None
    if text is None and 0 not in content:
        return _refuse(
            gettext(
                "ClusterLab can’t tell which text encoding this file uses. Save it as UTF-8 and try again."
            )
        )
    if text is None or "\0" in text:
        return _refuse(gettext("Only text files can be added. If it’s text, save it as UTF-8."))
    return JsonResponse({"text": text.replace("\r\n", "\n").replace("\r", "\n")})


def _refuse(message: str) -> HttpResponse:
    return JsonResponse({"error": message}, status=400)
