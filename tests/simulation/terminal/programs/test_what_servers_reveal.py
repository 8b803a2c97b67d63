"""Echo apps show the whole request, and network tools say when an open port is an assumption."""

import json

import pytest

from tests.support.engine.terminals import a_lab, typed

IMAGES = {
    "who": ("traefik/whoami", 80),
    "echo": ("registry.k8s.io/echoserver:1.10", 8080),
    "kic": ("kicbase/echo-server", 8080),
    "ledger": ("ghcr.io/acme/ledger:2.1", 8080),
}


@pytest.fixture(scope="module")
def lab():
    lab = a_lab()
    for name, (image, port) in IMAGES.items():
        typed(lab, f"kubectl run {name} --image={image} --port={port} --expose")
    typed(lab, "kubectl expose pod ledger --name=undeclared --port=9000")
    typed(lab, "kubectl run client --image=curlimages/curl -- sleep 1d")
    lab.advance(lab.now + 60_000)
    return lab


def run(lab, command):
    return typed(lab, f"kubectl exec client -- {command}")


@pytest.mark.parametrize(
    ("host", "lines"),
    [
        ("who", ["POST /cart?id=7 HTTP/1.1", "X-Shop-Id: 4", "Accept: */*", "tea"]),
        ("echo:8080", ["\treal path=/cart?id=7", "\tx-shop-id=4", "\tcontent-length=3", "\ttea"]),
        ("kic:8080", ["HTTP/1.1 POST /cart?id=7", "X-Shop-Id: 4", "tea"]),
    ],
)
def test_an_echo_app_shows_the_query_headers_and_body(lab, host, lines):
    output = run(lab, f"curl -s -H 'x-shop-id: 4' -d tea '{host}/cart?id=7'")
    assert set(lines) <= set(output.stdout.splitlines())
    assert not output.stderr


def test_whoami_shows_the_address_of_its_client(lab):
    address = run(lab, "hostname -i").stdout.strip()
    assert f"RemoteAddr: {address}:" in run(lab, "curl -s who").stdout
    assert json.loads(run(lab, "curl -s who/api").stdout)["remoteAddr"].startswith(f"{address}:")


@pytest.mark.parametrize(
    "command", ["curl -so /dev/null {}:{}", "wget -qO- {}:{}", "nc -z {} {}", "wget -O- {}:{}"]
)
def test_a_tool_says_when_it_connects_only_because_the_image_is_unknown(lab, command):
    assert "Requests go to port 9000" in run(lab, command.format("undeclared", 9000)).stderr
    for host, port in (("ledger", 8080), ("who", 80)):
        assert "note" not in run(lab, command.format(host, port)).stderr
