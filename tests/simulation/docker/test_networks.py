"""Docker networks, and apps that call each other over them."""

import json

import pytest

from simulation.lab.terminal_input import handle_line
from tests.support.engine.docker_user import Person

WORDPRESS = (
    "-e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root -e WORDPRESS_DB_PASSWORD=secret wordpress"
)
PROXY = "server { listen 80; location / { proxy_pass http://backend; } }"


@pytest.fixture(scope="module")
def person() -> Person:
    """A lab with nginx on a network, and a shell on each of three networks."""
    person = Person()
    for line in (
        "docker network create app",
        "docker network create other",
        "docker run -d --name api --network app --network-alias backend -p 81:80 nginx",
        "docker run -dit --name inside --network app busybox",
        "docker run -dit --name elsewhere --network other busybox",
        "docker run -dit --name plain busybox",
    ):
        person.types(line)
        assert person.status == 0, line
    person.waits(1)
    return person


def test_names_resolve_only_on_a_shared_user_defined_network(person: Person):
    for name in ("api", "backend"):
        assert "Welcome to nginx!" in person.types(f"docker exec inside wget -qO- {name}")
    assert "Name:\tbackend\nAddress: 172.18.0.2\n" in person.types(
        "docker exec inside nslookup backend"
    )
    assert person.types("docker exec elsewhere wget -qO- api") == "wget: bad address 'api'\n"
    assert person.types("docker exec plain ping -c 1 web") == "ping: bad address 'web'\n"


def test_an_ip_address_works_only_within_its_network(person: Person):
    assert "open" in person.types("docker exec plain nc -zv 172.17.0.2 8080")
    assert "Connection refused" in person.types("docker exec plain nc -zv 172.17.0.2 80")
    assert "timed out" in person.types("docker exec plain nc -zv 172.18.0.2 80")
    assert "100% packet loss" in person.types("docker exec elsewhere ping -c 1 172.18.0.2")


def test_another_server_reaches_only_published_ports(person: Person):
    script = "wget -qO- api; nc -z 172.18.0.2 80; wget -qO- server-a:81"
    output = person.types(f"docker -c server-b run --rm busybox sh -c '{script}'")
    assert "bad address 'api'" in output and "timed out" in output and "Welcome to nginx!" in output


def test_link_and_add_host_add_names_on_the_default_bridge(person: Person):
    options = "--link web:shop --add-host home:host-gateway"
    output = person.types(
        f"docker run --rm {options} busybox sh -c 'nc -zv shop 8080; nc -zv home 81'"
    )
    assert output == "shop (172.17.0.2:8080) open\nhome (172.17.0.1:81) open\n"


def test_connect_and_disconnect_change_what_a_running_container_reaches(person: Person):
    person.types("docker network connect --alias guest app plain")
    members = json.loads(person.types("docker network inspect app"))[0]["Containers"].values()
    assert {each["Name"] for each in members} == {"api", "inside", "plain"}
    assert "inet 172.18.0.4/16 brd 172.18.255.255 scope global eth1" in person.types(
        "docker exec plain ip a"
    )
    assert " 0% packet loss" in person.types("docker exec inside ping -c 1 guest")

    person.types("docker network disconnect app plain")
    assert "bad address" in person.types("docker exec inside ping -c 1 guest")


def test_exec_reports_a_program_that_the_image_lacks(person: Person):
    assert '"curl": executable file not found in $PATH' in person.types(
        "docker exec inside curl api"
    )
    assert person.status == 127


def test_the_internet_gets_a_note_instead_of_a_dns_error(person: Person):
    assert "not simulated" in person.types("docker exec inside wget -qO- example.com")


def test_curl_gets_the_apps_response_and_only_a_session_logs_it(person: Person):
    assert person.types("curl -I localhost:81/unlogged").startswith("HTTP/1.1 404")
    person.begins(["curl", "localhost:81/logged"])
    person.waits(1)
    log = person.types("docker logs api")
    assert '"GET /logged HTTP/1.1" 404' in log and "unlogged" not in log


def test_nginx_proxies_to_a_container_by_name(person: Person):
    command = (
        f"sh -c \"echo '{PROXY}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'\""
    )
    assert 'host not found in upstream "backend"' in person.types(
        f"docker run --rm nginx {command}"
    )
    assert person.status == 1

    person.types(f"docker run -d --name proxy --network app -p 82:80 nginx {command}")
    person.waits(1)
    assert "Welcome to nginx!" in person.types("curl localhost:82")
    person.types("docker network disconnect app api")
    assert "Gateway" in person.types("curl localhost:82")
    person.types("docker rm -f proxy")
    person.types("docker network connect --alias backend app api")


def test_wordpress_needs_to_share_a_network_with_its_database():
    person = Person()
    person.types("docker network create blog")
    person.types(
        "docker run -d --name db --network blog -e MYSQL_ROOT_PASSWORD=secret -e MYSQL_DATABASE=wordpress mysql:8"
    )
    person.types(f"docker run -d --name blog -p 80:80 {WORDPRESS}")
    person.waits(30)
    assert "Error establishing a database connection" in person.types("curl localhost")
    assert "db" in person.types("docker logs --tail 1 blog")

    person.types("docker network connect blog blog")
    assert "Error establishing" not in person.types("curl -fL localhost")
    assert person.status == 0


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("docker network create app", "network with name app already exists"),
        ("docker network create --subnet 172.18.5.0/24 net", "Pool overlaps with other one"),
        ("docker network create --subnet nope net", "invalid CIDR address: nope"),
        ("docker network rm other", 'network other has active endpoints (name:"elsewhere" id:"'),
        ("docker network rm bridge", "bridge is a pre-defined network and cannot be removed"),
        ("docker network inspect nope", "network nope not found"),
        ("docker network connect app inside", "endpoint with name inside already exists in network app"),
        ("docker network disconnect other inside", "is not connected to network other"),
        ("docker run --rm --network nope busybox", "failed to set up container networking: network nope not found"),
        ("docker run --network-alias x busybox", "aliases are only supported for user-defined networks"),
        ("docker run --network app --ip 10.0.0.9 busybox", "no configured subnet or ip-range contain the IP address"),
        ("docker run --network host busybox", "--network host is not simulated"),
    ],
)  # fmt: skip
def test_invalid_network_commands_fail_with_dockers_errors(person: Person, line: str, error: str):
    assert error in person.types(line)
    assert person.status != 0


def test_a_read_only_line_changes_nothing(person: Person):
    before = person.lab.freeze()
    for line in (
        "curl localhost:81",
        "docker exec inside wget -qO- api",
        "docker exec inside touch /x",
    ):
        handle_line(person.lab, line)
    assert person.lab.freeze() == before
