"""nginx: configuration errors, routing, proxying, logs and reloads."""

import pytest
from msgspec.structs import replace

from simulation.containers.apps.nginx.cli import run_nginx
from simulation.containers.apps.protocol import REFUSED, TIMED_OUT, AppRequest
from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from tests.support.engine.container_network import CLIENT, Container

SITE, MAIN = "/etc/nginx/conf.d/default.conf", "/etc/nginx/nginx.conf"
BROKEN = [
    ("server {\n root /a\n location / { } }", 'directive "root" is not terminated by ";"', 3),
    ("server { root /a\n index b; }", 'invalid number of arguments in "root" directive', 2),
    ("server { listen 80\n server_name a; }", 'invalid parameter "server_name"', 2),
    ("server { client_max_body_size 10MB; }", '"client_max_body_size" directive invalid value', 1),
    ("server { listen 80 }", 'unexpected "}"', 1),
    ("server { listen 80;\n", 'unexpected end of file, expecting "}"', 2),
    ("server { } }", 'unexpected "}"', 1),
    ("server { };", 'unexpected ";"', 1),
    ("anything", 'unexpected end of file, expecting ";" or "}"', 1),
    ('server { return 200 "a;\n}', 'unexpected end of file, expecting ";" or "}"', 2),
    ('server { return 200 "a"b; }', 'unexpected "b"', 1),
    ("server;", 'directive "server" has no opening "{"', 1),
    ("events { }", '"events" directive is not allowed here', 1),
    ("location / { }", '"location" directive is not allowed here', 1),
    ("server { proxy_pass http://a; }", '"proxy_pass" directive is not allowed here', 1),
    ("server { lisen 80; }", 'unknown directive "lisen"', 1),
    ("server { location / { proxy_passs http://a; } }", 'unknown directive "proxy_passs"', 1),
    ("gzip yes;", 'invalid value "yes" in "gzip" directive, it must be "on" or "off"', 1),
    ("server { root /a; root /b; }", '"root" directive is duplicate', 1),
    ("server { location / { } location / { } }", 'duplicate location "/"', 1),
    ("server { return ok; }", 'invalid return code "ok"', 1),
    ("server { if ($uri) { return ²; } }", 'invalid return code "²"', 1),
    ("server { listen ${PORT}; }", 'host not found in "${PORT}" of the "listen" directive', 1),
    ("server { listen 99999; }", 'invalid port in "99999" of the "listen" directive', 1),
    ("server { listen 80 default_server; }" * 2, "a duplicate default server for 0.0.0.0:80", 1),
    ("server { location / { proxy_pass api:80; } }", "invalid URL prefix", 1),
    ("server { location / {\n proxy_pass http://a:81; } }", 'host not found in upstream "a"', 2),
    ("upstream u { server a:81; }", 'host not found in upstream "a:81"', 1),
    ("upstream u { }", "no servers are inside upstream", 1),
    ("include /a.conf;", 'open() "/a.conf" failed (2: No such file or directory)', 1),
]
ROUTING = r"""
server {
  listen 80;
  root /www;
  location = /exact { return 200 "exact"; }
  location /e { return 200 "prefix $uri $arg_q"; }
  location /exa { return 200 'longer'; }
  location ~* \.PHP$ { return 200 "regex"; }
  location ^~ /raw/ { return 200 "raw"; }
  location ~ ^/user/(\d+)$ { return 200 "user $1"; }
  location /files/ { alias /www/docs/; index a.txt; }
  location /app { try_files $uri $uri/ /index.html; }
  location /strict { try_files $uri =404; }
  location /named { try_files $uri @other; }
  location @other { return 200 "named"; }
  location /loop { try_files $uri /loop; }
  location /old { rewrite ^/old/(.*) /user/$1 last; }
  location /moved { rewrite ^ /new permanent; }
  location /secret { deny all; }
  location /custom { error_page 404 /index.html; }
  location /if { if ($arg_a = 1) { return 200 "one"; } return 200 "other"; }
  location /api/ { proxy_pass http://back/; }
  location /v1/ { proxy_pass http://back/v2/; }
  location /whole { proxy_pass http://back; proxy_set_header Host $host; }
  location /cut/ { rewrite ^/cut(/.*) $1 break; proxy_pass http://back; }
}
server { listen 80; server_name blog.test *.blog.test; return 200 "blog"; }
"""
PAGES = {"/www/index.html": "home", "/www/docs/a.txt": "a"}
ROUTES = [
    ("/", 200, "home"),
    ("/exact", 200, "exact"),
    ("/exactly", 200, "longer"),
    ("/e/../e//x?q=1", 200, "prefix /e/x 1"),
    ("/exa.php", 200, "regex"),
    ("/raw/a.php", 200, "raw"),
    ("/user/7", 200, "user 7"),
    ("/files/", 200, "a"),
    ("/docs", 301, None),
    ("/docs/", 403, None),
    ("/none/", 404, None),
    ("/app/deep/link", 200, "home"),
    ("/strict", 404, None),
    ("/named", 200, "named"),
    ("/loop", 500, None),
    ("/old/8", 200, "user 8"),
    ("/moved", 301, None),
    ("/secret", 403, None),
    ("/custom", 404, "home"),
    ("/if?a=1", 200, "one"),
    ("/if", 200, "other"),
    ("/api", 301, None),
    ("/api/a?b=1", 200, "back /a?b=1"),
    ("/v1/a", 200, "back /v2/a"),
    ("/whole/a", 200, "shop.test /whole/a"),
    ("/cut/a", 200, "back /a"),
]
ECHO = 'server { listen 80; return 200 "$host $request_uri"; }'
PROXY = "server { listen 80; location / { proxy_pass http://back; } }"


def nginx(site: str, files=(), env=(), **network) -> Container:
    return Container("nginx:1.27", env, {SITE: site, **dict(files)}, network=network)


@pytest.mark.parametrize(("site", "error", "line"), BROKEN)
def test_a_broken_configuration_stops_nginx_with_its_real_error(site, error, line):
    server = nginx(site)

    assert server.startup.exit_code == 1
    assert server.log[-1] == f"nginx: [emerg] {error} in {SITE}:{line}"


@pytest.mark.parametrize(
    ("files", "error"),
    [
        ({MAIN: "server { }"}, f'"server" directive is not allowed here in {MAIN}:1'),
        ({MAIN: "http { }"}, 'no "events" section in configuration'),
        ({SITE: "server { proxy_set_header Host $hots; }"}, 'unknown "hots" variable'),
        ({SITE: PROXY.replace("back", "${API}")}, 'unknown "api" variable'),
    ],
)
def test_errors_outside_a_site_stop_nginx(files, error):
    assert nginx("", files).log[-1] == f"nginx: [emerg] {error}"


@pytest.mark.parametrize(("path", "code", "body"), ROUTES)
def test_a_request_goes_to_the_location_that_a_real_nginx_picks(path, code, body):
    response = nginx(ROUTING, PAGES, back=nginx(ECHO)).request(path, host="shop.test")

    assert (response.code, body and response.body) == (code, body)


def test_the_host_header_picks_the_server():
    server = nginx(ROUTING, PAGES, back=REFUSED)

    bodies = [server.request(host=each).body for each in ("blog.test:80", "a.blog.test", "x")]

    assert bodies == ["blog", "blog", "home"]


def test_a_stock_nginx_stores_nothing_and_logs_every_request():
    server = Container("nginx:1.27")

    assert "Welcome to nginx!" in server.request().body
    assert server.request("/prices", user_agent="Wget").code == 404
    assert not server.state
    assert 'open() "/usr/share/nginx/html/prices" failed' in server.log[1]
    assert server.log[2].startswith(
        f'{CLIENT} - - [01/Jan/1970:00:00:00 +0000] "GET /prices HTTP/1.1" 404'
    )
    assert server.log[2].endswith('"-" "Wget" "-"')


def test_a_volume_over_the_log_directory_gets_the_access_log():
    server = Container("nginx", mounts=("/var/log/nginx",))

    server.request()

    assert not server.log
    assert '"GET / HTTP/1.1" 200' in server.files["/var/log/nginx/access.log"]


@pytest.mark.parametrize(
    ("error", "code", "logged"),
    [(REFUSED, 502, "(111: Connection refused)"), (TIMED_OUT, 504, "upstream timed out")],
)
def test_a_failed_upstream_gives_a_gateway_error_and_a_log_line(error, code, logged):
    server = nginx(PROXY, back=error)

    assert server.request().code == code
    assert logged in server.log[0]
    assert [each.call.host for each in server.server.dependencies(server)] == ["back"]


def test_an_upstream_takes_turns_and_skips_a_failed_server():
    site = f"upstream back {{ server a; server b; server c; }} {PROXY}"
    a, b = (nginx(f"server {{ return 200 {name}; }}") for name in "ab")
    server = nginx(site, a=a, b=b, c=REFUSED)

    assert [server.request().body for _ in range(3)] == ["a", "b", "a"]


def test_a_variable_in_proxy_pass_delays_the_lookup_and_needs_a_resolver():
    server = nginx("server { location / { set $to back; proxy_pass http://$to; } }")

    assert server.request().code == 502
    assert "no resolver defined to resolve back" in server.log[0]


def test_templates_get_only_the_variables_that_are_set():
    template = {"/etc/nginx/templates/default.conf.template": ECHO.replace("80", "${PORT}")}
    server = nginx("", template, {"PORT": "8081"})

    assert server.startup.ports == (8081,)
    assert server.request("/a", port=8081, host="h").body == "h /a"


def test_a_changed_file_takes_effect_only_after_a_successful_reload():
    server = nginx("server { return 200 old; }")

    for text, code, body in (("server {", 1, "old"), ("server { return 200 new; }", 0, "new")):
        server.files[SITE] = text
        assert run_nginx(server, ["nginx", "-t"], server.connect)[0].exit_code == code
        assert server.request().body == "old"
        server.apply(run_nginx(server, ["nginx", "-s", "reload"], server.connect)[1])
        assert server.request().body == body


def test_a_built_image_uses_the_configuration_that_it_copied():
    server = Container("nginx:1.27")
    server.profile = replace(server.profile, files=server.files | {SITE: "server {"}, is_built=True)
    server.files = server.profile.files

    assert server.server.start(server, server.connect).exit_code == 1


def test_a_directive_that_is_not_simulated_gets_a_note_instead_of_an_error():
    server = nginx("server { gzip on; ssl_brand_new on; location /status { stub_status; } }")

    assert server.startup.exit_code is None
    assert server.log[0].endswith("nginx directives: ssl_brand_new, stub_status")
    assert server.request("/status").body is None
    assert '"GET /status HTTP/1.1" - -' in server.log[1]


@pytest.mark.parametrize(
    "site",
    [f"include {SITE};", "server { set $a x;" + "set $a $a$a;" * 60 + "return 200 $a; }"],
)
def test_a_configuration_that_never_ends_has_an_unknown_response(site):
    assert nginx(site).request() is None


def test_a_stream_server_listens_without_inventing_a_response():
    server = Container("nginx", files={MAIN: "events { } stream { server { listen 81; } }"})

    assert server.startup.ports == (81,)
    assert server.request(port=81) is None


def test_an_image_that_extends_nginx_checks_its_own_configuration():
    server = Container("gcr.io/google-samples/hello-frontend:1.0")

    assert 'host not found in upstream "hello"' in server.log[-1]


def test_a_line_break_in_a_uri_adds_no_header_or_log_line():
    server = nginx("server { location /go { return 302 $uri; } }")

    assert server.request("/go%0AX:1").headers["Location"] == "/go%0AX:1"
    server.request("/a%0Afake")
    assert "/a%0Afake" in server.log[1] and "\n" not in server.log[1]


@pytest.mark.parametrize(("allowed", "code"), [("10.0.0.0/8", 200), ("127.0.0.1", 403)])
def test_a_request_without_a_client_address_is_denied_only_if_that_is_certain(allowed, code):
    server = nginx(f"server {{ root /www; allow {allowed}; deny all; }}", PAGES)

    assert server.handle(AppRequest(80)).code == code


def test_checking_a_broken_configuration_is_charged():
    server = nginx("gzip on;" * 1000 + "}")

    with pytest.raises(BudgetExceeded), use_budget(Budget(10_000)):
        run_nginx(server, ["nginx", "-t"], server.connect)


@pytest.mark.parametrize(
    ("mounts", "files", "error"),
    [
        (("/var/log",), {}, 'open() "/var/log/nginx/error.log"'),
        (("/var/cache",), {}, 'mkdir() "/var/cache/nginx/client_temp"'),
        ((), {SITE: "access_log /logs/site.log;"}, 'open() "/logs/site.log"'),
        (("/logs",), {SITE: "access_log /logs/site.log;"}, ""),
        ((), {SITE: "access_log /tmp/site.log; error_log /dev/null;"}, ""),
        (("/var/log",), {"/var/log/nginx/": ""}, ""),
        (("/var/log", "/var/log/nginx"), {}, ""),
        (("/var/log",), {MAIN: "error_log stderr; events { } http { access_log off; }"}, ""),
    ],
)
def test_it_exits_if_a_directory_that_it_writes_to_is_missing(mounts, files, error):
    server = Container("nginx", files=files, mounts=mounts)

    assert server.startup.exit_code == (1 if error else None)
    assert not error or f"{error} failed (2: No such file or directory)" in server.log[-1]
