"""The server for programs that learners write."""

import gc
from types import SimpleNamespace

import pytest

from simulation.containers import package_managers
from simulation.containers.apps import source
from simulation.containers.apps.protocol import AppRequest
from simulation.containers.images.profiles import Profile, parse_reference
from simulation.containers.languages.commands import is_source_program
from simulation.containers.languages.program import Program
from simulation.shell.coreutils.exec_context import ExecContext

FLASK = """\
import os
from flask import Flask, jsonify
app = Flask(__name__)
NAME = os.getenv("NAME", "world")

@app.route("/")
def home():
    return f"Hello, {NAME}"

@app.get("/health")
def health():
    return jsonify(status="down"), 503

@app.route("/count")
def count():
    database.increment()
    return "counted"

if __name__ == "__main__":
    app.run(host="0.0.0.0", port=int(os.environ.get("PORT", 8080)))
"""
EXPRESS = """\
const express = require('express') // app.listen(1)
const os = require('os')
const app = express()
const port = process.env.PORT || 3000
app.use(express.json())
app.use(express.static('public'))
app.get('/', (req, res) => {
  res.send(`Hello from ${os.hostname()}`)
})
app.get('/health', (req, res) => res.status(503).json({ status: 'down' }));
app.get('/count', async function (req, res) { await database.increment(); res.send('counted') })
app.listen(port, () => console.log('Listening on ' + port))
"""
NODE_HTTP = """\
import { createServer } from 'node:http';
const server = createServer((req, res) => {
  res.statusCode = 201;
  res.end('made\\n');
});
server.listen(3000, '127.0.0.1');
"""
PYTHON_HTTP = """\
from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"plain")
def main():
    HTTPServer(("", 81), Handler).serve_forever()
main()
"""
FASTAPI = 'from fastapi import FastAPI\napp = FastAPI()\n@app.get("/")\nasync def home():\n    return {"a": 1}\n'
FILES = {
    "app.py": FLASK,
    "api.py": FASTAPI,
    "plain.py": PYTHON_HTTP,
    "server.js": EXPRESS,
    "plain.mjs": NODE_HTTP,
    "public/about/index.html": "About us",
    "package.json": '{"scripts": {"dev": "PORT=4000 node server", "loop": "npm run loop"}, "dependencies": {"express": "4"}}',
}
INSTALLS = ("pip install Flask==3.0 gunicorn fastapi uvicorn[standard]", "npm install")


def an_app(command, files=FILES, installs=INSTALLS, image="python:3.13", **env):
    files = {f"/app/{name}": text for name, text in files.items()}
    for line in installs:
        place = ExecContext("", "debian", files, workdir="/app")
        files |= package_managers.run(place, line.split()).written
    return SimpleNamespace(
        words=tuple(command.split()),
        files=files,
        env={"PWD": "/app", **env},
        hostname="web-1",
        profile=Profile(0),
        reference=parse_reference(image),
    )


def start(app):
    assert is_source_program(app.words)
    return source.SERVER.start(app, None)


def get(app, path="/"):
    response = source.SERVER.handle(app, AppRequest(80, path), None)
    return response and (response.code, response.body)


@pytest.mark.parametrize(
    ("command", "env", "ports", "loopback_ports", "page"),
    [
        ("python -u app.py", {}, (8080,), (), "Hello, world"),
        ("python app.py", {"PORT": "90", "NAME": "you"}, (90,), (), "Hello, you"),
        ("flask run", {}, (), (5000,), "Hello, world"),
        ("python3 -m flask run --host=0.0.0.0 -p 91", {}, (91,), (), "Hello, world"),
        ("gunicorn -w 2 -b :80 app:app", {}, (80,), (), "Hello, world"),
        ("gunicorn app:app", {}, (), (8000,), "Hello, world"),
        ("uvicorn api:app --host 0.0.0.0", {}, (8000,), (), '{"a":1}'),
        ("python plain.py", {}, (81,), (), "plain"),
        ("python -m http.server 82 -d public/about", {}, (82,), (), "About us"),
        ("/usr/bin/tini -- node server.js", {}, (3000,), (), "Hello from web-1"),
        ("npm start", {"PORT": "92"}, (92,), (), "Hello from web-1"),
        ("npm run dev", {}, (4000,), (), "Hello from web-1"),
        ("node plain.mjs", {}, (), (3000,), "made\n"),
    ],
)
def test_a_program_listens_and_responds_as_its_source_says(
    command, env, ports, loopback_ports, page
):
    app = an_app(command, **env)

    startup = start(app)

    assert (startup.exit_code, startup.ports, startup.loopback_ports) == (
        None,
        ports,
        loopback_ports,
    )
    assert "ClusterLab" not in "".join(startup.changes.log)
    assert get(app)[1] == page


@pytest.mark.parametrize("command", ["python app.py", "node server.js"])
def test_each_route_has_its_own_response_unless_the_lab_cannot_follow_it(command):
    app = an_app(command)

    code, body = get(app, "/health?full=1")

    assert (code, body.strip()) == (503, '{"status":"down"}')
    assert get(app, "/other")[0] == 404
    assert "can't work out its response to /count" in get(app, "/count")[1]


@pytest.mark.parametrize(
    ("command", "files"),
    [
        ("python app.py", {"app.py": FLASK.replace("NAME =", "app.register_blueprint(x)\nNAME =")}),
        ("node server.js", {**FILES, "server.js": f"{EXPRESS}app.use('/other', router)"}),
    ],
)
def test_there_is_no_404_when_some_routes_are_unknown(command, files):
    app = an_app(command, files, INSTALLS[: len(files)])

    assert "ClusterLab note" in get(app, "/other")[1]
    assert "ClusterLab" in start(app).changes.log[-1]


@pytest.mark.parametrize(
    ("command", "text", "exit_code", "line"),
    [
        ("python main", FLASK, 1, "ModuleNotFoundError: No module named 'flask'"),
        ("python main", "if True\n  pass", 1, "SyntaxError: invalid syntax"),
        ("python main", "import os\nos.environ['DB']", 1, "KeyError: 'DB'"),
        ("python main", "import sys\nprint('no', 1)\nsys.exit(3)", 3, "no 1"),
        ("python other", "", 2, "python: can't open file '/app/other': [Errno 2] No such file or directory"),
        ("node main", EXPRESS, 1, "Error: Cannot find module 'express'"),
        ("node main", "require('./db')", 1, "Error: Cannot find module './db'"),
        ("node main", "if (!process.env.DB) { throw new Error('no DB') }", 1, "Error: no DB"),
        ("node main", "console.log('%d done', 2, 'ok')", 0, "2 done ok"),
        ("npm start", "", 254, "npm error code ENOENT"),
    ],
)  # fmt: skip
def test_a_program_that_exits_logs_why(command, text, exit_code, line):
    startup = start(an_app(command, {"main": text}, ()))

    assert startup.exit_code == exit_code
    assert line in startup.changes.log


@pytest.mark.parametrize(
    "app",
    [
        an_app("python other.py", image="example/app"),
        an_app("node dist/main.js", {".clusterlab-unknown": "npm run build"}, ()),
        an_app("npm run loop"),
        an_app("node main", {"main": "let x = [x, x]\n" * 99 + "x.listen(parseInt(x))"}, ()),
        an_app("python main", {"main": "import asyncio\nasyncio.run(work())"}, ()),
        an_app("node main", {"main": "require('./app')", "app.js": ""}, ()),
        an_app("python main", {"main": "def f():\n  f()\n  f()\nf()"}, ()),
        an_app("python main", {"main": "type Name = str"}, ()),
        an_app("node main", {"main": "function f() { f(); f() }\nf()"}, ()),
        an_app("node main", {"main": "(" * 5_000}, ()),
    ],
)
def test_a_program_that_the_lab_cannot_follow_gets_a_note_instead_of_an_error(app):
    startup = start(app)

    assert startup.exit_code is None
    assert "ClusterLab" in startup.changes.log[-1]


@pytest.mark.parametrize(
    "command", ["python", "python -c 1", "python -m pip list", "npm install", "node -v"]
)
def test_other_uses_of_an_interpreter_are_not_source_programs(command):
    assert not is_source_program(command.split())


def test_a_handler_logs_what_it_prints():
    handler = "console.log(req.method + ' ' + req.url); console.log(req.ip); res.end('hi')"
    code = f"require('http').createServer((req, res) => {{ {handler} }}).listen(80)"

    response = source.SERVER.handle(
        an_app("node server.js", {"server.js": code}), AppRequest(80, "/a?b"), None
    )

    assert response.body == "hi"
    assert response.changes.log[0] == "GET /a?b"
    assert "ClusterLab note" in response.changes.log[1]


@pytest.mark.parametrize(
    ("command", "code"),
    [
        ("python main", 'print("a\\ud800")'),
        ("python main", 'd = {"a": 1}\nprint(f"{d["a"]}")'),
        ("node main", "function f(){" + "if(1){" * 35 + "f()" + "}" * 35 + "}; f()"),
    ],
)
def test_code_that_the_lab_cannot_represent_gets_a_note(command, code):
    (line,) = start(an_app(command, {"main": code})).changes.log

    assert line.startswith("ClusterLab note")


def test_a_request_leaves_no_program_for_the_garbage_collector():
    app = an_app("flask run", {"app.py": FLASK}, INSTALLS[:1])
    gc.collect()
    # Earlier tests may have left programs in caches.
    cached = {id(each): each for each in gc.get_objects() if type(each) is Program}
    gc.disable()
    try:
        assert get(app)[0] == 200
        assert {id(each) for each in gc.get_objects() if type(each) is Program} == cached.keys()
    finally:
        gc.enable()


def test_the_log_says_that_calls_to_databases_are_not_checked():
    app = an_app("python a.py", {"a.py": "import redis", "lib/redis.dist-info/": ""})

    assert any("calls made with redis" in line for line in start(app).changes.log)
