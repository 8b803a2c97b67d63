"""Building an image in a cluster lab, pushing it and running it in pods."""

from msgspec import UNSET

from simulation.kernel.units import SECOND
from simulation.lab.lab import Lab
from tests.support.engine.images import page, publish, run
from tests.support.engine.terminals import a_lab, typed

SITE = 'FROM nginx:alpine\nCOPY index.html /usr/share/nginx/html/\nCMD ["nginx", "-g", "daemon off;"]\n'
NOTES = {
    "package.json": '{"scripts": {"start": "node notes.js"}, "dependencies": {"express": "4"}}',
    "notes.js": "const app = require('express')()\napp.get('/', (q, r) => r.send(process.env.TEXT))\napp.listen(3000)",
}


def test_a_container_runs_the_digest_that_its_node_pulled():
    lab = a_lab()
    publish(lab, "shop.local/site:1", {"Dockerfile": SITE, "index.html": "old"})
    run(lab, "first", "shop.local/site:1")

    publish(lab, "shop.local/site:1", {"Dockerfile": SITE, "index.html": "new"})
    run(lab, "cached", "shop.local/site:1")
    run(lab, "elsewhere", "shop.local/site:1", node="worker-2")
    run(lab, "always", "shop.local/site:1", policy="Always")
    lab = Lab.thaw(lab.genesis, lab.freeze())

    pages = [page(lab, pod) for pod in ("first", "cached", "elsewhere", "always")]
    assert pages == ["old", "old", "new", "new"]
    status = typed(
        lab, "kubectl get pod always -o jsonpath='{.status.containerStatuses[0]}'"
    ).stdout
    assert '"image":"shop.local/site:1"' in status
    assert lab.world.outside.pushed["shop.local/site:1"].digest in status


def test_a_node_can_only_pull_what_was_pushed():
    lab = a_lab()
    publish(lab, "alice/site:1", {"Dockerfile": SITE, "index.html": "hi"}, push=False)

    run(lab, "early", "alice/site:1")
    assert "Run: docker push alice/site:1" in typed(lab, "kubectl describe pod early").stdout

    typed(lab, "docker push alice/site:1")
    run(lab, "other", "alice/site:2")
    assert "docker.io/alice/site:2: not found" in typed(lab, "kubectl describe pod other").stdout
    lab.advance(lab.now + 60 * SECOND)
    assert page(lab, "early") == "hi"


def test_a_pod_serves_a_learners_program_or_logs_why_it_crashed():
    lab = a_lab()
    start = "FROM node:22-alpine\nWORKDIR /srv\nCOPY . .\nENV TEXT=mine\n"
    publish(lab, "shop.local/notes:1", {**NOTES, "Dockerfile": f'{start}CMD ["npm", "start"]'})
    publish(
        lab, "shop.local/notes:2", {**NOTES, "Dockerfile": f"{start}RUN npm install\nCMD npm start"}
    )
    publish(
        lab, "shop.local/notes:3", {**NOTES, "Dockerfile": f'{start}ENTRYPOINT ["nod", "notes.js"]'}
    )

    for tag in (1, 2, 3):
        run(lab, f"notes-{tag}", f"shop.local/notes:{tag}")

    assert "Error: Cannot find module 'express'" in typed(lab, "kubectl logs notes-1").stdout
    assert page(lab, "notes-2", 3000) == "mine"
    assert '"nod": executable file not found' in typed(lab, "kubectl describe pod notes-3").stdout


def test_the_workstation_has_no_state_until_it_is_used_and_runs_no_containers():
    lab = a_lab()

    assert typed(lab, "docker images").stdout.split()[:2] == ["REPOSITORY", "TAG"]
    assert "kubectl run" in typed(lab, "docker run nginx").stderr
    assert lab.world.outside.workstation is UNSET


def test_a_learners_user_name_has_only_the_repositories_that_they_pushed():
    lab = a_lab()
    publish(lab, "ann/hello:2", {"Dockerfile": "FROM alpine"})

    assert "repository does not exist" in typed(lab, "docker pull ann/helo:2").text
    assert "USER/hello:2" in typed(lab, "docker tag ann/hello:2 hello:2; docker push hello:2").text
