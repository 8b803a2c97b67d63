"""curl option parser."""

import base64
import re

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.terminal.programs.http_client import FORM, ReadFile

USER_AGENT = "curl/8.14.1"
LONG_OPTIONS = {
    "cacert": "cacert",
    "connect-timeout": "m",
    "cookie": "b",
    "data": "d",
    "data-ascii": "d",
    "dump-header": "D",
    "fail": "f",
    "head": "I",
    "header": "H",
    "include": "i",
    "insecure": "k",
    "location": "L",
    "max-time": "m",
    "output": "o",
    "request": "X",
    "show-error": "S",
    "silent": "s",
    "url": "url",
    "user": "u",
    "user-agent": "A",
    "verbose": "v",
    "write-out": "w",
}
"""Maps each long option to the option that it's treated as."""

BODY_OPTIONS = ("d", "data-binary", "data-raw", "json")
VALUE_OPTIONS = (
    "D",
    "H",
    "b",
    "m",
    "o",
    "u",
    "w",
    "X",
    "A",
    "cacert",
    "resolve",
    "url",
    *BODY_OPTIONS,
)
FLAGS = ("I", "L", "O", "S", "f", "i", "k", "s", "v")
IGNORED_FLAGS = (
    *"46Ngq#0",
    *("no-keepalive", "no-progress-meter", "progress-bar", "tcp-nodelay"),
    *("compressed", "globoff", "http1.0", "http1.1", "http2", "ipv4", "no-buffer", "path-as-is"),
)
IGNORED_VALUE_OPTIONS = ("max-redirs", "retry", "retry-delay", "retry-max-time")
"""Options that are accepted but have no effect in a lab."""
RESOLVE_ENTRY = re.compile(r"\+?([^:]+:\d+):((?:\d{1,3}\.){3}\d{1,3})(?:,.*)?", re.ASCII)

SUPPORTED = (*VALUE_OPTIONS, *FLAGS, *IGNORED_FLAGS, *IGNORED_VALUE_OPTIONS)
_NOT_SIMULATED = """
    1 2 3 B C E F G J K M P Q R T U V Y Z a c e h j l n p r t x y z anyauth aws-sigv4 basic capath cert
    cert-type ciphers config connect-to continue-at cookie-jar create-dirs data-urlencode digest dns-servers
    fail-early fail-with-body form form-string get help http2-prior-knowledge http3 interface ipv6
    keepalive-time key limit-rate local-port location-trusted max-filesize negotiate netrc next
    noproxy ntlm oauth2-bearer output-dir parallel parallel-max path-as-is post301 post302
    proto proxy proxy-user range rate raw referer remote-header-name remote-name request-target
    retry-all-errors retry-connrefused show-headers socks5 speed-limit speed-time stderr tls-max
    tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 trace trace-ascii trace-time unix-socket upload-file url-query version
"""
"""Real curl options that the lab doesn't support."""


class CurlOptions(Record):
    """A parsed curl command line."""

    url: str = ""
    host_header: str = ""
    closes_connection: bool = False
    """Each request opens a new connection."""
    is_verbose: bool = False
    head_only: bool = False
    includes_headers: bool = False
    is_silent: bool = False
    headers: dict[str, str] = {}
    """Request headers, by lowercase name."""
    follows_redirects: bool = False
    """Whether to follow redirects (-L)."""
    is_insecure: bool = False
    """Whether to skip certificate verification (-k)."""
    ca_file: str = ""
    """The file of trusted CA certificates (--cacert)."""
    hides_body: bool = False
    fails_on_http_error: bool = False
    """Whether a status of 400 or above is an error, with no body printed (-f)."""
    write_out: str = ""
    """The format to print after each transfer (-w)."""
    timeout: Duration = 0
    """The timeout (-m or --connect-timeout), or 0 for none."""
    output_path: str = ""
    """The file to save the response body to (-o or -O)."""
    method: str = "GET"
    data: tuple[tuple[str, str], ...] = ()
    """The parts of the request body, each with the option that gave it."""
    addresses: dict[str, str] = {}
    """Where to connect for each "HOST:PORT", from --resolve."""
    header_file: str = ""
    """The file that the response's headers are written to."""


def parse_curl_options(words: list[str]) -> CurlOptions:
    """Parse curl's arguments; raise CommandError for an unknown option."""
    values: dict[str, list[str]] = {}
    remaining = list(words)
    while remaining:
        word = remaining.pop(0)
        if word.startswith("--") and word != "--":
            _parse_option(values, LONG_OPTIONS.get(word[2:], word[2:]), "", remaining, word)
        elif word.startswith("-") and word != "-":
            _parse_short_options(values, word, remaining)
        else:
            values.setdefault("url", []).append(word)
    return _build_options(values)


def curl_output_path(words: list[str]) -> str:
    """Return the file that curl saves the response to, or "" if it prints it."""
    name = parse_curl_options(words[1:]).output_path
    return "" if name == "-" else name


def _parse_short_options(values: dict[str, list[str]], word: str, remaining: list[str]) -> None:
    """Parse a group of short options, as in -sSo FILE."""
    attached_text = word[1:]
    while attached_text:
        letter, attached_text = attached_text[0], attached_text[1:]
        if _parse_option(values, letter, attached_text, remaining, word):
            return


def _parse_option(
    values: dict[str, list[str]], name: str, attached_text: str, remaining: list[str], word: str
) -> bool:
    """Record one option. Return whether it takes a value, which ends a group of short options."""
    if name not in SUPPORTED:
        if name in _NOT_SIMULATED.split():
            raise not_simulated_error(f"curl {word if word.startswith('--') else '-' + name}")
        raise CommandError(
            f"curl: option {word}: is unknown\ncurl: try 'curl --help' for more information", 2
        )
    if name not in (*VALUE_OPTIONS, *IGNORED_VALUE_OPTIONS):
        values.setdefault(name, []).append("")
        return False
    if not attached_text and not remaining:
        raise CommandError(
            f"curl: option {word}: requires parameter\ncurl: try 'curl --help' for more information",
            2,
        )
    values.setdefault(name, []).append(attached_text or remaining.pop(0))
    return True


def _build_options(values: dict[str, list[str]]) -> CurlOptions:
    data = tuple((name, text) for name in BODY_OPTIONS for text in values.get(name, ()))
    headers = {"user-agent": values.get("A", [USER_AGENT])[-1], "accept": "*/*"}
    if data:
        headers["content-type"] = "application/json" if "json" in values else FORM
    for each in values.get("H", ()):
        name, _, value = each.partition(":")
        headers[name.strip().lower()] = value.strip()
    host = headers.pop("host", "")
    if "b" in values:
        headers["cookie"] = "; ".join(values["b"])
    if "u" in values:
        user = values["u"][-1]
        encoded = base64.b64encode((user if ":" in user else f"{user}:").encode()).decode()
        headers["authorization"] = f"Basic {encoded}"
    return CurlOptions(
        url=values.get("url", [""])[-1],
        host_header=host,
        closes_connection=headers.get("connection", "").lower() == "close",
        is_verbose="v" in values,
        head_only="I" in values,
        includes_headers="i" in values,
        is_silent="s" in values and "S" not in values,
        headers=headers,
        follows_redirects="L" in values,
        is_insecure="k" in values,
        ca_file=values.get("cacert", [""])[-1],
        hides_body="o" in values or "O" in values,
        fails_on_http_error="f" in values,
        write_out=values.get("w", [""])[-1],
        timeout=min((_seconds(each) for each in values.get("m", ())), default=0),
        output_path=_output_path(values),
        method=_method(values, has_body=bool(data)),
        data=data,
        addresses=dict(map(_parse_resolve, values.get("resolve", ()))),
        header_file=values.get("D", [""])[-1],
    )


def _output_path(values: dict[str, list[str]]) -> str:
    if "o" in values:
        return values["o"][-1]
    if "O" in values and "url" in values:
        return values["url"][-1].rpartition("/")[2]
    return ""


def _method(values: dict[str, list[str]], has_body: bool) -> str:
    if "X" in values:
        return values["X"][-1]
    if "I" in values:
        return "HEAD"
    return "POST" if has_body else "GET"


def _parse_resolve(entry: str) -> tuple[str, str]:
    found = RESOLVE_ENTRY.fullmatch(entry)
    if found is None:
        raise CommandError(f"curl: (49) Could not parse CURLOPT_RESOLVE entry '{entry}'", 49)
    return found[1].lower(), found[2]


def request_body(options: CurlOptions, read: ReadFile) -> str:
    """Return the body to send; raise CommandError if `@FILE` names a missing file."""
    parts = []
    for option, text in options.data:
        if text.startswith("@") and option != "data-raw":
            content = read(text[1:])
            if content is None:
                raise CommandError(f"curl: Failed to open {text[1:]}", 26)
            text = content.replace("\r", "").replace("\n", "") if option == "d" else content
        parts.append(text)
    return "&".join(parts)


def _seconds(text: str) -> Duration:
    try:
        found = round(float(text) * SECOND)
    except OverflowError, ValueError:
        found = -1
    if found < 0:
        raise CommandError(
            "curl: option -m: expected a proper numerical parameter\n"
            "curl: try 'curl --help' for more information",
            2,
        )
    return found
