"""Shop v2's settings, pages and faults, and the page of shop v1."""

import pytest

from simulation.containers.apps.protocol import REFUSED, TIMED_OUT, Changes
from simulation.kernel.units import MIB, SECOND
from tests.support.engine.container_network import Container

ENV = {"CART_URL": "http://cart", "PAY_URL": "http://pay:80", "DB_HOST": "db", "DB_PASSWORD": "a"}
HTML = "text/html,*/*"


def shop(tag="2.0", files=(), **env) -> Container:
    network = {name: Container(f"shop.local/v2/{name}:2.0") for name in ("cart", "pay")}
    network["db"] = Container("postgres:18", {"POSTGRES_USER": "shop", "POSTGRES_PASSWORD": "a"})
    return Container(f"shop.local/v2/web:{tag}", ENV | env, files, network=network)


def test_an_order_is_listed_with_the_customers_text_escaped():
    web = shop()

    placed = web.request("/orders", "POST", "item=cap&name=<b>O'Neil');--")

    assert (placed.code, placed.headers["Location"]) == (303, "/orders")
    assert web.request("/orders").body.endswith("#1 Cap for <b>O'Neil');--\n")
    page = web.request("/orders", accept=HTML, accept_language="ko-KR").body
    assert "<td>모자<td>&lt;b&gt;O&#x27;Neil" in page
    assert web.request("/orders", "POST", "item=socks").code == 400


def test_each_version_has_its_own_page():
    old, new = (shop(tag).request(accept=HTML).body for tag in ("2.0", "2.1"))

    assert "pod-1" in old and "Socks" not in old and "Socks" in new


@pytest.mark.parametrize(
    ("host", "error", "path", "code", "name"),
    [
        ("cart", REFUSED, "/", 502, "cart"),
        ("pay", TIMED_OUT, "/", 504, "pay"),
        ("db", REFUSED, "/orders", 503, "database"),
    ],
)
def test_a_failing_dependency_is_named_on_the_page_and_in_the_log(host, error, path, code, name):
    web = shop()
    web.network[host] = error

    page = web.request(path)

    assert page.code == code and f"use its {name} " in page.body
    assert f"{code} {name}: dial tcp {host}" in web.log[-1]
    assert web.request("/healthz").code == 200
    assert web.request("/ready").code == (503 if host == "db" else 200)


@pytest.mark.parametrize(
    ("env", "logged"),
    [
        ({"CART_URL": ""}, "missing required setting CART_URL"),
        ({"DB_PASSWORD": ""}, "missing required setting DB_PASSWORD"),
        ({"DB_PASSWORD_FILE": "/nope"}, "open /nope: no such file"),
        ({"PAY_URL": "pay"}, "PAY_URL must look like http://HOST:PORT"),
        ({"HANG_AFTER": "soon"}, "HANG_AFTER must be a duration"),
        ({"DB_USER": "x" * 2000}, "DB_USER must be at most 1000 characters"),
        ({"LEAK_PER_SECOND": "much"}, "LEAK_PER_SECOND must be a size"),
    ],
)
def test_a_bad_setting_stops_the_shop_with_a_clear_line(env, logged):
    web = shop(**env)

    assert web.startup.exit_code == 1 and logged in web.log[0]


def test_settings_come_from_files_and_only_the_banner_follows_their_changes():
    files = {"/etc/shop/DB_HOST": "db\n", "/etc/shop/BANNER": "Hello", "/secret": "a\n"}
    web = shop(files=files, DB_HOST="", DB_PASSWORD="", DB_PASSWORD_FILE="/secret")

    web.files |= {"/etc/shop/DB_HOST": "other", "/etc/shop/BANNER": "Sale"}

    assert web.request("/ready").code == 200
    assert "\nSale\n" in web.request().body


@pytest.mark.parametrize("name", ["web", "cart", "pay"])
def test_a_service_can_be_made_to_hang_start_slowly_and_leak(name):
    faults = {
        "HANG_AFTER": "1m",
        "HANG_FILE": "/tmp/x",
        "STARTUP_DELAY": "30",
        "LEAK_PER_SECOND": "2Mi",
    }
    late, touched = (Container(f"shop.local/v2/{name}", ENV | faults) for _ in range(2))
    assert late.request("/healthz").code == 200

    late.now = late.startup.changes_after
    touched.apply(Changes(written={"/tmp/x": ""}))

    assert late.request("/healthz").error == touched.request("/healthz").error == TIMED_OUT
    assert (late.startup.ready_after, late.startup.leak_per_second) == (30 * SECOND, 2 * MIB)


def test_the_first_shop_has_a_page_only_for_browsers():
    cart = Container("shop.local/cart:1.4")

    assert cart.request().body is None
    assert "version 1.4 of the cart service" in cart.request(accept=HTML).body


@pytest.mark.parametrize("image", ["shop.local/v2/cart", "shop.local/cart:1.4", "httpd"])
def test_a_web_server_does_not_pass_for_the_database(image):
    web = shop()
    web.network["db"] = Container(image)

    assert web.request("/ready").code == 503


def test_orders_that_are_too_large_to_list_are_not_shown_as_none():
    web = shop()
    for _ in range(10):
        web.request("/orders", "POST")
    insert = f"INSERT INTO orders (customer) VALUES ('{'x' * 30_000}')"
    web.network["db"].run("psql -U shop", insert)

    assert web.request("/orders").code == 507
