"""`curl`, run on the workstation or in a container.

A range in a URL, such as `http://cart/[1-8]`, sends several requests. curl reuses its connection, so a Service
routes them all to one pod. With `-H "Connection: close"`, each request opens a new connection.
"""

import re

import msgspec

from simulation.kernel.budget import charge
from simulation.kube.network.hops import (
    EMPTY_REPLY,
    NO_TLS,
    REFUSED,
    UNRESOLVED_HOST,
    Request,
    Trace,
)
from simulation.kube.network.ingress.certificates import (
    FAKE_CERTIFICATE,
    Certificate,
    is_trusted,
    matches_hostname,
)
from simulation.kube.objects.pod import Pod
from simulation.kubectl.api_http import response_body
from simulation.shell.output import Output
from simulation.terminal.limits import REQUEST_WORK
from simulation.terminal.programs.curl_options import CurlOptions, parse_curl_options, request_body
from simulation.terminal.programs.http_client import HttpClient, cluster_client
from simulation.terminal.programs.urls import expand_url_range, parse_url, redirect_target
from simulation.terminal.world import TerminalWorld

MAX_REDIRECTS = 50
"""curl's default for --max-redirs."""
KEEP_METHOD = (307, 308)
"""Redirects after which a POST is sent again, rather than turned into a GET."""
STANDARD_OUTPUT = ("-", "/dev/stdout")
UNTRUSTED_CERTIFICATE_HELP = """\
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.
"""

Exchange = tuple[Request, Trace]


def curl(words: list[str], client: HttpClient) -> Output:
    """Run curl."""
    options = parse_curl_options(words[1:])
    if not options.url:
        return Output("", "curl: (2) no URL specified\n", 2)
    transfers = _transfer_all(options, client)
    outputs = [_format_transfer(exchanges, options, client.shows_hops) for exchanges in transfers]
    duration_ms = sum(trace.duration_ms for exchanges in transfers for _, trace in exchanges)
    stdout = "".join(each.stdout for each in outputs)
    stderr = "".join(each.stderr for each in outputs)
    _, last_trace = transfers[-1][-1]
    saved_files = output_file(options.output_path, last_trace)
    header_blocks = "".join(
        f"{format_response_head(trace)}\n"
        for exchanges in transfers
        for _, trace in exchanges
        if trace.code
    )
    if options.header_file == "/dev/stderr":
        stderr += header_blocks
    elif options.header_file not in ("", *STANDARD_OUTPUT, "/dev/null"):
        saved_files[options.header_file] = header_blocks
    stderr += "".join(
        dict.fromkeys(client.note(trace) for exchanges in transfers for _, trace in exchanges)
    )
    return Output(stdout, stderr, outputs[-1].exit_code, took_ms=duration_ms, written=saved_files)


def responding_pods(world: TerminalWorld, options: CurlOptions, pod: Pod | None) -> list[str]:
    """Return the pod that serves each URL, or "" where curl gets no page or fails."""
    found = []
    client = HttpClient(cluster_client(world, pod, is_customer=False).send)
    for exchanges in _transfer_all(options, client):
        trace = exchanges[-1][1]
        has_page = trace.code == 200 and _transfer_error(exchanges, options) is None
        found.append(trace.pod.rpartition("/")[2] if has_page else "")
    return found


def _transfer_all(options: CurlOptions, client: HttpClient) -> list[list[Exchange]]:
    """Fetch each URL. Return each one's exchanges: a single request, plus one per redirect with -L."""
    found = []
    body = request_body(options, client.read)
    for number, url in enumerate(expand_url_range(options.url)):
        connection = number if options.closes_connection else 0
        exchanges = [_send(options, client, url, connection, options.method, body)]
        while (
            options.follows_redirects
            and "Location" in exchanges[-1][1].headers
            and not _transfer_error(exchanges, options)
        ):
            previous_request, trace = exchanges[-1]
            url = redirect_target(url, trace.headers["Location"])
            becomes_get = previous_request.method == "POST" and trace.code not in KEEP_METHOD
            method, next_body = (
                ("GET", "") if becomes_get else (previous_request.method, previous_request.body)
            )
            exchanges.append(_send(options, client, url, connection, method, next_body))
        found.append(exchanges)
    return found


def _send(
    options: CurlOptions, client: HttpClient, url: str, connection: int, method: str, body: str
) -> Exchange:
    """Trace one request, and apply its side effects unless curl rejects the server's certificate."""
    charge(REQUEST_WORK + len(body) // 16)
    target = parse_url(url)
    names = (f"{host}:{target.port}" for host in (target.host.lower(), "*"))
    request = msgspec.structs.replace(
        target,
        address=next(filter(None, map(options.addresses.get, names)), ""),
        host_header=options.host_header,
        connection=connection,
        headers=options.headers,
        method=method,
        body=body,
    )
    trace = client.send(request)
    # A failed TLS handshake ends the connection before the request is sent.
    if not _certificate_error(trace.certificate, request.host, options):
        client.commit(trace)
    return request, trace


def _transfer_error(exchanges: list[Exchange], options: CurlOptions) -> tuple[str, int] | None:
    """Return curl's error message and exit code for a failed transfer, or None if it succeeded."""
    request, trace = exchanges[-1]
    if options.timeout and trace.duration_ms >= options.timeout and trace.error != UNRESOLVED_HOST:
        return f"curl: (28) Connection timed out after {options.timeout} milliseconds", 28
    error = _certificate_error(trace.certificate, request.host, options)
    if error:
        return f"curl: (60) {error}\n{UNTRUSTED_CERTIFICATE_HELP}".rstrip(), 60
    if trace.code == 0:
        return connection_error(trace, request)
    if len(exchanges) > MAX_REDIRECTS:
        return f"curl: (47) Maximum ({MAX_REDIRECTS}) redirects followed", 47
    if options.fails_on_http_error and trace.code >= 400:
        return f"curl: (22) The requested URL returned error: {trace.code}", 22
    return None


def _certificate_error(certificate: Certificate | None, host: str, options: CurlOptions) -> str:
    """Return why certificate verification fails, or "" if it succeeds or is turned off."""
    if certificate is None or options.is_insecure or is_trusted(certificate, host):
        return ""
    if not options.ca_file or certificate.subject == FAKE_CERTIFICATE.subject:
        if certificate.is_self_signed:
            return "SSL certificate problem: self-signed certificate"
        return "SSL certificate problem: unable to get local issuer certificate"
    if matches_hostname(certificate, host):
        return ""
    return f"SSL: no alternative certificate subject name matches target host name '{host}'"


def _format_transfer(exchanges: list[Exchange], options: CurlOptions, shows_hops: bool) -> Output:
    """Return curl's output for one URL."""
    request, trace = exchanges[-1]
    error = _transfer_error(exchanges, options)
    # Exit code 22 is the only failure that still has an HTTP status to report (--fail).
    code = trace.code if error is None or error[1] == 22 else 0
    write_out = _write_out(options.write_out, request, trace, code)
    completed = exchanges[:-1] if error is not None else exchanges
    header_blocks = [format_response_head(each) for _, each in completed]
    progress = (
        [hop.format_line() for hop in trace.hops]
        if shows_hops
        else _connection_lines(request, trace)
    )
    progress_text = "".join(f"* {line}\n" for line in progress)
    certificate_text = _certificate_lines(trace.certificate) if trace.certificate else ""
    verbose_text = f"{progress_text}{certificate_text}" if options.is_verbose else ""
    if error is not None:
        error_text, exit_code = error
        text = "" if options.is_silent else f"{error_text}\n"
        header_text = "".join(f"{head}\n" for head in header_blocks) if options.head_only else ""
        return Output(header_text + write_out, verbose_text + text, exit_code)
    if options.is_verbose:
        verbose_text += "".join(f"< {line}\n" for line in header_blocks[-1].splitlines())
    if options.head_only:
        return Output("\n".join(header_blocks) + write_out, verbose_text)
    body = "" if options.hides_body else response_body(trace)
    with_head = options.includes_headers or options.header_file in STANDARD_OUTPUT
    head = "".join(f"{each}\n" for each in header_blocks) if with_head else ""
    return Output(head + body + write_out, verbose_text)


def _connection_lines(request: Request, trace: Trace) -> list[str]:
    """Return what a real `curl -v` prints about its connection."""
    if trace.error == UNRESOLVED_HOST and not trace.code:
        return [f"Could not resolve host: {request.host}"]
    lines = [f"  Trying {trace.address or request.host}:{request.port}..."]
    if trace.code or trace.error in (EMPTY_REPLY, NO_TLS):
        address = f" ({trace.address})" if trace.address else ""
        lines.append(f"Connected to {request.host}{address} port {request.port}")
    return lines


def _certificate_lines(certificate: Certificate) -> str:
    lines = [f"subject: {certificate.subject}"]
    if certificate.expires:
        lines += [f"start date: {certificate.not_before}", f"expire date: {certificate.expires}"]
    return "".join(f"*  {line}\n" for line in (*lines, f"issuer: {certificate.issuer}"))


def format_response_head(trace: Trace) -> str:
    """Return a response's status line and headers."""
    headers = "".join(f"{name}: {value}\n" for name, value in trace.headers.items())
    return f"{trace.status_line}\n{headers}"


VARIABLE = re.compile(r"%\{([a-z_]+)\}|%%|\\([nrt])")


def _write_out(text: str, request: Request, trace: Trace, code: int) -> str:
    """Expand the variables and escapes in a --write-out (-w) format."""
    seconds = f"{trace.duration_ms / 1000:.6f}"
    values = {
        "http_code": f"{code:03}",
        "response_code": f"{code:03}",
        "redirect_url": trace.headers.get("Location", ""),
        "remote_ip": trace.address,
        "remote_port": str(request.port),
        "scheme": request.protocol,
        "size_download": str(len(response_body(trace)) if code else 0),
        "time_connect": seconds,
        "time_starttransfer": seconds,
        "time_total": seconds,
        "url": _url(request),
        "url_effective": _url(request),
    }

    def expand(found: re.Match[str]) -> str:
        if found[2]:
            return {"n": "\n", "r": "\r", "t": "\t"}[found[2]]
        return values.get(found[1], "") if found[1] else "%"

    return VARIABLE.sub(expand, text)


def _url(request: Request) -> str:
    default_port = {"http": 80, "https": 443}[request.protocol]
    port = "" if request.port == default_port else f":{request.port}"
    return f"{request.protocol}://{request.host}{port}{request.path}{request.query}"


def output_file(name: str, trace: Trace) -> dict[str, str | None]:
    """Return the file that a response is saved to, if there is a response and it is saved."""
    if not name or name.startswith("/dev/") or not trace.code:
        return {}
    return {name: response_body(trace)}


def connection_error(trace: Trace, request: Request) -> tuple[str, int]:
    """Return curl's error message and exit code for a request that got no response."""
    if trace.error == UNRESOLVED_HOST:
        return f"curl: (6) Could not resolve host: {request.host}", 6
    if trace.error == NO_TLS:
        return "curl: (35) TLS connect error: error:0A00010B:SSL routines::wrong version number", 35
    if trace.error == EMPTY_REPLY and request.protocol == "https" and not trace.pod:
        return "curl: (35) Recv failure: Connection reset by peer", 35
    if trace.error == EMPTY_REPLY:
        return "curl: (52) Empty reply from server", 52
    if trace.error == REFUSED:
        endpoint = f"{request.host} port {request.port}"
        return (
            f"curl: (7) Failed to connect to {endpoint} after {trace.duration_ms} ms: Could not connect to server",
            7,
        )
    return f"curl: (28) Connection timed out after {trace.duration_ms} milliseconds", 28
