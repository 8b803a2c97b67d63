"""The mistakes in a beginner's first images, and the usual fixes for them."""

import pytest

from simulation.kernel.units import MINUTE
from tests.support.engine.docker_user import Person
from tests.support.engine.images import page, publish, run
from tests.support.engine.terminals import a_lab, typed

FILES = {
    "index.html": "my page\n",
    "main.js": 'require("http").createServer((q, r) => r.end("my page")).listen(80)',
    "app.py": "from flask import Flask\napp = Flask(__name__)\n@app.route('/')\n"
    "def home():\n    return 'my page'\napp.run(host='0.0.0.0', port=80)\n",
    "site.conf": "server { listen 80; root /srv; }\n",
    "libs/app.jar": "jar",
    "ignored/app.jar": "jar",
    "emptied/app.jar": "jar",
    ".dockerignore": "ignored\nemptied/*\n",
}
APT = "RUN apt-get update && apt-get install -y"
PIP = f"ubuntu:24.04\n{APT} python3-pip"
VENV = f"{PIP} python3-venv\nRUN python3 -m venv /venv"
FLASK, MANAGED = "RUN pip install flask", "error: externally-managed-environment"
FOREGROUND = 'CMD ["nginx", "-g", "daemon off;"]'
NGINX = f"ubuntu:24.04\n{APT} nginx\n{FOREGROUND}\nCOPY index.html /srv/"
ALPINE_NGINX = f"alpine\nRUN apk add nginx\n{FOREGROUND}\nCOPY index.html /srv/"
PAGE, SITES = "COPY index.html /var/www/html", "/etc/nginx/sites"


def build(dockerfile):
    person = Person()
    person.lab.world.outside.files = {**FILES, "Dockerfile": f"FROM {dockerfile}\n"}
    return person, person.types("docker build -q -t mine .")


def start(dockerfile, port=80):
    person, output = build(dockerfile)
    assert person.status == 0, output
    person.types(f"docker run -d --name app -p 81:{port} -p 82:82 mine")
    person.waits(10)
    return person


@pytest.mark.parametrize(
    ("dockerfile", "code", "log"),
    [
        ("node:22\nCMD ['node', 'main.js']", 127, "/bin/sh: 1: [node,: not found"),
        ("node:22-alpine\nRUN npm i express\nCMD [npm, start]", 127, "/bin/sh: [npm,: not found"),
        ("node:22\nCMD [ 'node', 'main.js' ]", 2, "node,"),
        ("python:3.12\nCMD [ 'python', '-u', 'app.py' ]", 2, "[: "),
        ("python:3.12\nCMD [ 'python', 'app.py']", 2, "missing"),
        ('node:22\nCMD ["node main.js"]', 1, "Cannot find module"),
        ('node:22\nCMD ["npm start"]', 1, "Cannot find module"),
        ('python:3.12\nCMD ["python" "app.py"]', 127, "[python: not found"),
        ("python:3.12\nCMD [“python”, “app.py”]", 127, "[“python”,: not found"),
        ('python:3.12\nCMD "python app.py"', 127, "python app.py: not found"),
        ("golang\nRUN go build\nENTRYPOINT ['./app']", 127, "[./app]: not found"),
        (f"{PIP}\nENTRYPOINT FLASK_APP = app.py flask run", 127, "1: FLASK_APP: not found"),
        ("ruby\nCMD port =80 rackup", 127, "port: not found"),
        ("golang\nCMD CMD ./app", 127, "CMD: not found"),
        ("tomcat\nCMD ['catalina.sh', 'run']", 127, "[catalina.sh,: not found"),
        ('nginx\nCMD ["-p", "80:80"]', 127, "/docker-entrypoint.sh: 47: exec: -p: not found"),
        ('nginx:alpine\nCMD ["-p"]', 2, "exec: line 47: illegal option -p"),
        (f'{NGINX}\nCMD ["nginx"]', 0, ""),
        (f"{NGINX}\nCMD service nginx start", 0, ""),
        (f'{NGINX}\nCMD ["nginx", "-g", "daemon off"]', 1, "unexpected end of parameter"),
        (f"{NGINX}\nCMD nginx -g daemon off;", 1, 'invalid option: "off"'),
        (f"{NGINX}\nCOPY site.conf /etc/nginx/nginx.conf", 1, "not allowed here"),
        (
            f'{VENV} && /venv/bin/pip install flask\nCOPY app.py .\nCMD ["python3", "app.py"]',
            1,
            "No module named 'flask'",
        ),
    ],
)
def test_a_wrong_command_exits(dockerfile, code, log):
    person = start(dockerfile)

    assert log in person.types("docker logs app")
    assert f"Exited ({code})" in person.types("docker ps -a --filter name=app")


@pytest.mark.parametrize(
    ("dockerfile", "error"),
    [
        (f"{PIP}\n{FLASK}", MANAGED),
        (f"{PIP}\nRUN python3 -m pip install --user flask", MANAGED),
        (f"{PIP} git\nRUN git init\n{FLASK}", MANAGED),
        (f"debian:12-slim\n{APT} python3 python3-pip\n{FLASK}", MANAGED),
        (f"node:22\n{APT} python3-pip\n{FLASK}", MANAGED),
        (f"alpine\nRUN apk add py3-pip\n{FLASK}", MANAGED),
        (f"{VENV}\nRUN . /venv/bin/activate\n{FLASK}", MANAGED),
        (f"{VENV}\nENV PATH=$PATH:/venv/bin\n{FLASK}", MANAGED),
        (f"{PIP}\nRUN python3 -m venv /venv", "ensurepip is not"),
        ("alpine\nSHELL bash", "JSON form"),
        ("alpine\nCOPY target/*.jar /app.jar", "lstat /target: no such file"),
        ("alpine\nARG JAR=./libs/new/app-*.jar\nADD ${JAR} /", "lstat /libs/new: no such file"),
        ("alpine\nCOPY ignored/*.jar /", "lstat /ignored: no such file"),
        ("alpine\nFROM alpine\nCOPY --from=0 /out/*.jar /", "lstat /out: no such file"),
    ],
)
def test_a_broken_dockerfile_does_not_build(dockerfile, error):
    person, output = build(dockerfile)

    assert error in output
    assert person.status == 1


@pytest.mark.parametrize(
    "dockerfile",
    [
        f"{PIP}\n{FLASK} --target /libs",
        f"{PIP}\nENV PIP_BREAK_SYSTEM_PACKAGES=1\n{FLASK}",
        f"{PIP}\nRUN pip config set global.break-system-packages true\n{FLASK}",
        f"{PIP}\nRUN rm /usr/lib/python3*/EXTERNALLY-MANAGED\n{APT} python3\n{FLASK}",
        f"{PIP}\nRUN find /usr/lib -name EXTERNALLY-MANAGED -delete\n{FLASK}",
        f"{PIP} virtualenv\nRUN virtualenv /v\nENV PATH=/v/bin:$PATH\n{FLASK}",
        f"{PIP} virtualenv\nRUN virtualenv /v && . /v/bin/activate && pip install flask",
        f'{VENV}\nSHELL ["/bin/bash", "-o", "pipefail", "-c"]\nRUN source /venv/bin/activate && pip install flask',
        f"debian:bullseye\n{APT} python3-pip\n{FLASK}",
        f"alpine:3.18\nRUN apk add py3-pip\n{FLASK}",
        "alpine\nRUN apk add python3 && python3 -m venv v && v/bin/pip install flask",
        f"python:3.12-bookworm\n{APT} python3-pip\n{FLASK} && python -m venv /v",
        "alpine\nCOPY libs/*.jar libs/*.war emptied/* yarn.lock* optional*/file /app/",
        "maven\nRUN mvn package\nFROM alpine\nCOPY --from=0 /target/*.jar /app.jar",
    ],
)
def test_a_fixed_dockerfile_builds(dockerfile):
    person, output = build(dockerfile)

    assert person.status == 0, output


def test_pip_is_only_assumed_to_work_on_an_unknown_release():
    assert "`pip install` isn't simulated" in build(f"ruby:3\n{APT} python3-pip\n{FLASK}")[1]


@pytest.mark.parametrize(
    ("dockerfile", "expected"),
    [
        ('node:22\nCOPY main.js .\nCMD ["node", "main.js"]', "my page"),
        (f"{PIP}\n{FLASK} --break-system-packages\nCOPY app.py .\nCMD python3 app.py", "my page"),
        (f"{PIP} python3-flask\nCOPY app.py .\nCMD python3 app.py", "my page"),
        (
            f'{VENV}\nENV PATH="/venv/bin:$PATH"\n{FLASK}\nCOPY app.py .\nCMD ["python", "app.py"]',
            "my page",
        ),
        (
            f'{VENV} && venv/bin/pip install flask\nCOPY app.py .\nCMD ["venv/bin/python", "app.py"]',
            "my page",
        ),
        (
            f"{VENV} && venv/bin/pip install flask\nCOPY app.py .\nCMD . venv/bin/activate && python app.py",
            "my page",
        ),
        (f"{NGINX}\n{PAGE}", "my page"),
        (f"{NGINX}\nCOPY index.html /usr/share/nginx/html/", "Welcome to nginx"),
        (f"{NGINX}\nRUN rm /var/www/html/*", "403 Forbidden"),
        (
            f"{NGINX}\n{PAGE}\nCMD service nginx restart && tail -f /var/log/nginx/access.log",
            "my page",
        ),
        (
            f'{NGINX}\n{PAGE}\nRUN echo "daemon off;" >> /etc/nginx/nginx.conf\nCMD /usr/sbin/nginx',
            "my page",
        ),
        (f"{NGINX}\nCOPY site.conf {SITES}-available/default", "my page"),
        (f"{NGINX}\nRUN sed -i s,/var/www/html,/srv, {SITES}-enabled/default", "my page"),
        (f"{NGINX}\nCOPY site.conf /etc/nginx/conf.d/", "Welcome to nginx"),
        (f"{NGINX}\nCOPY site.conf /etc/nginx/conf.d/\nRUN rm {SITES}-enabled/*", "my page"),
        (
            f"{NGINX}\nCOPY site.conf {SITES}-available/\nRUN unlink {SITES}-enabled/default && ln -s {SITES}-available/site.conf {SITES}-enabled/",
            "my page",
        ),
        (f"ubuntu\nCMD {APT[4:]} nginx && nginx -g 'daemon off;'", "Welcome to nginx"),
        (f"node:22\n{APT} nginx\n{PAGE}\n{FOREGROUND}", "my page"),
        (f"{ALPINE_NGINX}\n{PAGE}/", "404 Not Found"),
        (f"{ALPINE_NGINX}\nCOPY site.conf /etc/nginx/http.d/default.conf", "my page"),
    ],
)
def test_a_server_responds_only_on_its_own_port(dockerfile, expected):
    person = start(dockerfile)

    assert expected in person.types("curl -sS localhost:81"), person.types("docker logs app")
    person.types("curl -sS localhost:82")
    assert person.status != 0


@pytest.mark.parametrize("link", ["", "RUN ln -sf /dev/stdout /var/log/nginx/access.log"])
def test_an_installed_nginx_logs_to_the_output_only_through_a_link(link):
    person = start(f"{NGINX}\n{link}")
    person.begins(["curl", "localhost:81"])
    person.waits(1)

    assert ("GET /" in person.types("docker logs app")) == bool(link)


@pytest.mark.parametrize(
    ("dockerfile", "path", "expected"),
    [
        ("tomcat:10", "", "HTTP Status 404"),
        ("tomcat:8.0", "", "200 OK"),
        ("tomcat\nRUN cp -r webapps.dist/* webapps", "", "installed Tomcat"),
        ("tomcat\nRUN cp -aT $CATALINA_HOME/webapps.dist webapps", "", "installed Tomcat"),
        ("tomcat\nRUN mv webapps old && mv webapps.dist webapps", "", "installed Tomcat"),
        ("tomcat\nRUN cp -r webapps.dist webapps", "", "HTTP Status 404"),
        ("tomcat\nCMD cp -r webapps.dist/. webapps && catalina.sh run", "", "installed Tomcat"),
        ('tomcat\nCOPY index.html webapps/a/\nCMD ["catalina.sh", "run"]', "a/", "my page"),
        ("tomcat\nCOPY libs/app.jar webapps/a.war", "", "HTTP Status 404"),
        ("tomcat\nCOPY libs/app.jar webapps/a.war", "a/", "ClusterLab"),
        ("tomcat\nCOPY libs/app.jar $CATALINA_HOME/webapps/ROOT.war", "", "ClusterLab"),
    ],
)
def test_tomcat_serves_only_what_is_deployed(dockerfile, path, expected):
    assert expected in start(dockerfile, 8080).types(f"curl -si localhost:81/{path}")


@pytest.mark.parametrize(
    "fix", ["cp -r webapps.dist/* webapps/", "rm -r webapps && mv webapps.dist webapps"]
)
def test_a_running_tomcat_deploys_the_default_apps(fix):
    person, lab = start("tomcat", 8080), a_lab()
    run(lab, "cat", "tomcat:10")
    assert "404" in page(lab, "cat", 8080)

    assert person.types(f"docker exec app bash -c '{fix}'") == ""
    assert typed(lab, f"kubectl exec cat -- sh -c '{fix}'").text == ""

    assert "installed Tomcat" in person.types("curl -s localhost:81")
    assert "installed Tomcat" in page(lab, "cat", 8080)


@pytest.mark.parametrize(
    ("dockerfile", "command", "expected"),
    [
        ("python:3.12\nCMD ['python', 'app.py']", "logs app", "/bin/sh: 1: [python,: not found"),
        ("node:22\nCMD ['node', 'main.js']", "logs app", "/bin/sh: 1: [node,: not found"),
        ('node:22\nCMD ["npm start"]', "logs app", "Cannot find module"),
        ('redis\nCMD ["redis-server --port 80"]', "logs app", "--port 80: not found"),
        ("ruby\nCMD PORT = 80 rackup", "logs app", "PORT: not found"),
        ("golang\nENTRYPOINT ['./app']", "logs app", "[./app]: not found"),
        ('nginx\nCMD ["-p"]', "logs app", "47: exec: -p: not found"),
        (f"{NGINX}\n{PAGE}", "exec app -- curl -sS localhost", "my page"),
        (f"{NGINX}\nEXPOSE 82", "exec app -- curl -sS localhost:82", "(7)"),
        (NGINX, "exec app -- nginx -t", "test is successful"),
        (f'{NGINX}\nCMD ["nginx"]', "describe pod app", "Completed"),
        (f"{PIP}\nCMD sleep 999", "exec app -- pip install flask", MANAGED),
    ],
)
def test_an_image_does_the_same_in_a_pod(dockerfile, command, expected):
    lab = a_lab()
    publish(lab, "shop.local/app:1", {**FILES, "Dockerfile": f"FROM {dockerfile}\n"})
    run(lab, "app", "shop.local/app:1")
    lab.advance(lab.now + MINUTE)

    output = typed(lab, f"kubectl {command}").text
    assert expected in output
    assert "ClusterLab" not in output


def test_docker_copies_the_log_directory_into_a_new_volume():
    person = Person()

    person.types("docker run -d -p 81:80 -v logs:/var/log nginx")
    person.waits(10)

    assert "Welcome to nginx" in person.types("curl -s localhost:81")
