"""BusyBox `wget`, which most small images have (networking/wget.c)."""

import msgspec

from simulation.containers.apps.web_servers import REASON_PHRASES
from simulation.kernel.budget import charge
from simulation.kernel.units import SECOND
from simulation.kube.network.hops import NO_TLS, REFUSED, UNRESOLVED_HOST, Request, Trace
from simulation.kubectl.api_http import response_body
from simulation.shell.integers import is_unsigned_int
from simulation.shell.output import Output
from simulation.terminal.limits import REQUEST_WORK
from simulation.terminal.programs.curl import KEEP_METHOD, head_of, output_file
from simulation.terminal.programs.http_client import FORM, HttpClient
from simulation.terminal.programs.urls import parse_url, redirect_target

WITH_VALUE = {"O": "O", "T": "T", "U": "U", "P": "P", "Y": "Y", "t": "t"}
LONG_WITH_VALUE = {
    "output-document": "O",
    "timeout": "T",
    "user-agent": "U",
    "header": "header",
    "post-data": "post-data",
    "tries": "t",
}
LONG = {"quiet": "q", "spider": "spider", "no-check-certificate": "k", "server-response": "S"}
REDIRECTS_FOLLOWED = 5
STDOUT = "-"


def wget(words: list[str], client: HttpClient) -> Output:
    """Run wget."""
    given, urls, problem = _understood(words[1:])
    if problem:
        return Output("", f"wget: {problem}\n", 1)
    if not urls:
        return Output("", "wget: missing URL\n", 1)
    url, told = urls[-1], ""
    for _ in range(REDIRECTS_FOLLOWED + 1):
        request = _request(url, given)
        charge(REQUEST_WORK + len(request.body) // 16)
        done = client.send(request)
        client.commit(done)
        trouble = _trouble(done, request, given.get("T", ""))
        if trouble:
            return Output("", f"{told}wget: {trouble}\n", 1, took_ms=done.duration_ms)
        if "q" not in given:
            told += f"Connecting to {request.host} ({done.address}:{request.port})\n"
        told += client.note(done)
        if "S" in given:
            told += "".join(f"  {line}\n" for line in (*head_of(done).splitlines(), ""))
        if "Location" not in done.headers or done.code < 300:
            return _answered(done, given, told, request.path)
        url = redirect_target(url, done.headers["Location"])
        if done.code not in KEEP_METHOD:
            given.pop("post-data", None)
    return Output("", f"{told}wget: too many redirections\n", 1)


def _request(url: str, given: dict[str, str]) -> Request:
    is_post = "post-data" in given
    headers = {"user-agent": given.get("U", "Wget")} | ({"content-type": FORM} if is_post else {})
    headers |= dict(map(_header, given.get("header", "").splitlines()))
    return msgspec.structs.replace(
        parse_url(url),
        header=headers.pop("host", ""),
        headers=headers,
        method="POST" if is_post else "GET",
        body=given.get("post-data", ""),
    )


def wget_output_path(words: list[str]) -> str:
    """Return the file that wget saves the response to, or "" if it prints it."""
    given, urls, problem = _understood(words[1:])
    name = STDOUT if problem or not urls else _target(given, parse_url(urls[-1]).path)
    return "" if name == STDOUT or "spider" in given else name


def _target(given: dict[str, str], path: str) -> str:
    return given.get("O") or path.rpartition("/")[2] or "index.html"


def _understood(words: list[str]) -> tuple[dict[str, str], list[str], str]:
    """Return (options, URLs, what is wrong)."""
    given: dict[str, str] = {}
    urls: list[str] = []
    waiting = list(words)
    while waiting:
        word = waiting.pop(0)
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            if name in LONG_WITH_VALUE and (equals or waiting):
                option = LONG_WITH_VALUE[name]
                before = f"{given[option]}\n" if option == "header" and option in given else ""
                given[option] = before + (value if equals else waiting.pop(0))
            elif name in LONG and not equals:
                given[LONG[name]] = ""
            else:
                return {}, [], f"unrecognized option: {name}"
        elif word.startswith("-") and len(word) > 1:
            rest = word[1:]
            while rest:
                sign, rest = rest[0], rest[1:]
                if sign not in WITH_VALUE:
                    given[sign] = ""
                    continue
                if not rest and not waiting:
                    return {}, [], f"option requires an argument: {sign}"
                given[WITH_VALUE[sign]], rest = rest or waiting.pop(0), ""
        else:
            urls.append(word)
    return given, urls, ""


def _header(text: str) -> tuple[str, str]:
    name, _, value = text.partition(":")
    return name.strip().lower(), value.strip()


def _trouble(done: Trace, request: Request, wait: str) -> str:
    """Return what wget says of a request without an answer; it looks at no certificate."""
    if done.trouble == UNRESOLVED_HOST and done.code == 0:
        return f"bad address '{request.host}'"
    if is_unsigned_int(wait) and int(wait) and done.duration_ms >= int(wait) * SECOND:
        return "download timed out"
    if done.code:
        return ""
    if done.trouble == REFUSED:
        return f"can't connect to remote host ({done.address}): Connection refused"
    if done.trouble == NO_TLS:
        return "error getting response: Connection reset by peer"
    return "download timed out"


def _answered(done: Trace, given: dict[str, str], told: str, path: str) -> Output:
    if done.code >= 300:
        text = f"wget: server returned error: HTTP/1.1 {done.code} {REASON_PHRASES.get(done.code, '')}\n"
        return Output("", told + text, 1)
    is_quiet = "q" in given
    if "spider" in given:
        return Output("", told + ("" if is_quiet else "remote file exists\n"))
    name = _target(given, path)
    if name == STDOUT:
        return Output(response_body(done), told + ("" if is_quiet else "writing to stdout\n"))
    told += "" if is_quiet else f"saving to '{name}'\n'{name}' saved\n"
    return Output("", told, written=output_file(name, done))
